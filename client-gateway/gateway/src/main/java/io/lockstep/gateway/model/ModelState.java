package io.lockstep.gateway.model;

import io.lockstep.gateway.model.candle.CandleEvictor;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.ReferenceDataCodec;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.ReferenceData;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The data of a {@link ReadModel}, held in one object so that it can be swapped at once. {@link EventApplier} updates
 * it. Not thread-safe.
 */
final class ModelState
{
    /** The instrument id under which a fee group's default rates are stored. */
    static final int EVERYWHERE = 0;

    final OrderStore orders;
    final OrderRateTracker orderRates = new OrderRateTracker();
    final ApprovalRegistry approvals = new ApprovalRegistry();
    final FundingHistory.Pools moneyPools = new FundingHistory.Pools();
    final SealedKeys apiKeys = new SealedKeys();
    final WaitingWithdrawals withdrawals = new WaitingWithdrawals();
    final RecentEvents recentEvents = new RecentEvents();
    /** In creation order. Accounts are never removed. */
    final List<AccountView> accounts = new ArrayList<>();
    /** The collectors of the mass cancels in progress, by account id. */
    final Long2ObjectHashMap<List<MassCancelCollector>> cancelCollectors = new Long2ObjectHashMap<>();
    ModelListener listener = ModelListener.NONE;
    ReferenceData referenceData = ReferenceData.EMPTY;
    /** The open orders that a {@link ModelWriter} has yet to write; null while there are none. */
    OpenOrderCursor cursor;
    /** Null unless a second model follows this one's orders. */
    OrderFork fork;
    /** Whether this state belongs to such a second model, which tracks only orders. */
    boolean hasOnlyOrders;
    /** Whether this model collects only public trades, for another model whose gap is {@link #missing}. */
    boolean hasOnlyTrades;
    HistoryGap missing;
    /** The seed of the candles before each market's first trade. It is configured, and never saved. */
    OptionalLong pastSeed = OptionalLong.empty();
    long revenueAccountId;
    long chainId;
    long siteEpoch;
    boolean isFenced;
    long eventSeq;
    long clusterTimeNs;
    int templateId;
    long versionGapCount;
    long balanceCount;
    /**
     * The latest event in any part of the saved model, whose accounts and books were saved at different events. A
     * loaded model is consistent once replay reaches this event.
     */
    long restoredEventSeq;
    boolean isAtCommandBoundary = true;

    private final KeyedSet<AccountView> accountsById = new KeyedSet<>(AccountView::accountId);
    private final Int2ObjectHashMap<BookView> books = new Int2ObjectHashMap<>();
    private final CandleEvictor candles = new CandleEvictor(Candles.MAX_CANDLES);
    /** Sorted, so that equal models serialize to the same bytes. */
    private final NavigableMap<FeeKey, FeeRates> fees =
        new TreeMap<>(Comparator.comparingInt(FeeKey::feeGroupId).thenComparingInt(FeeKey::instrumentId));
    private final int maxTrades;
    /** An event looks its account up several times. */
    private AccountView lastAccount;

    private record FeeKey(int feeGroupId, int instrumentId)
    {
    }

    ModelState(final int maxClosedOrders, final int maxTrades)
    {
        this.maxTrades = maxTrades;
        this.orders = new OrderStore(this, maxClosedOrders, maxTrades);
    }

    AccountView account(final long accountId)
    {
        return accountsById.get(accountId);
    }

    /** Creates the account on first use. */
    AccountView accountOf(final long accountId)
    {
        if (null != lastAccount && accountId == lastAccount.accountId())
        {
            return lastAccount;
        }
        AccountView account = accountsById.get(accountId);
        if (null == account)
        {
            account = new AccountView(accountId, orders);
            accountsById.add(account);
            accounts.add(account);
        }
        lastAccount = account;
        return account;
    }

    BookView book(final int instrumentId)
    {
        return books.get(instrumentId);
    }

    /** Creates the book on first use. */
    BookView bookOf(final int instrumentId)
    {
        BookView book = books.get(instrumentId);
        if (null == book)
        {
            book = new BookView(maxTrades, candles);
            books.put(instrumentId, book);
        }
        return book;
    }

    /**
     * Moves this state's book contents into the other state's {@link BookView} objects and adopts those objects, so
     * that existing references to them stay valid.
     */
    void keepBooks(final ModelState other)
    {
        other.books.forEach((instrumentId, book) ->
        {
            book.take(bookOf(instrumentId));
            books.put(instrumentId, book);
        });
    }

    boolean hasBooks()
    {
        return !books.isEmpty();
    }

    /** Replaces a book that has no candles yet. */
    void renewBook(final int instrumentId)
    {
        books.remove(instrumentId);
        bookOf(instrumentId);
    }

    /** Takes the public trades of each market for which the other state has earlier ones. */
    void takeTrades(final ModelState other)
    {
        other.books.forEach((instrumentId, book) ->
        {
            if (book.hasTrades())
            {
                bookOf(instrumentId).takeTrades(book);
            }
        });
    }

    /** Gives every market a synthetic past, if a seed is configured. */
    void enablePast()
    {
        pastSeed.ifPresent((seed) -> referenceData.instruments().forEach(
            (instrument) -> bookOf(instrument.instrumentId()).candles().enablePast(seed, instrument)));
    }

    FeeRates fees(final int feeGroupId, final int instrumentId)
    {
        return fees.get(new FeeKey(feeGroupId, instrumentId));
    }

    List<GroupFees> feesAfter(final int feeGroupId, final int instrumentId, final int limit)
    {
        final List<GroupFees> found = new ArrayList<>();
        Map.Entry<FeeKey, FeeRates> next = fees.higherEntry(new FeeKey(feeGroupId, instrumentId));
        for (; null != next && found.size() < limit; next = fees.higherEntry(next.getKey()))
        {
            found.add(new GroupFees(next.getKey().feeGroupId(), next.getKey().instrumentId(), next.getValue()));
        }
        return found;
    }

    void changeFees(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        fees.put(new FeeKey(feeGroupId, instrumentId), new FeeRates(makerFeePpm, takerFeePpm));
    }

    long heapBytes()
    {
        long bytes = orders.heapBytes() + accounts.size() * HeapEstimator.ACCOUNT_BYTES +
            balanceCount * HeapEstimator.BALANCE_BYTES + candles.count() * HeapEstimator.CANDLE_BYTES +
            (moneyPools.entryCount() + orderRates.entryCount()) * HeapEstimator.HISTORY_ENTRY_BYTES;
        bytes += apiKeys.size() * HeapEstimator.API_KEY_BYTES;
        bytes += withdrawals.size() * HeapEstimator.WAITING_WITHDRAWAL_BYTES + recentEvents.heapBytes();
        for (final BookView book : books.values())
        {
            bytes += book.heapBytes();
        }
        return bytes;
    }

    /** Saves or loads the state that belongs to no account and no book. */
    void image(final ModelSerializer image)
    {
        eventSeq = image.value(eventSeq);
        clusterTimeNs = image.value(clusterTimeNs);
        versionGapCount = image.value(versionGapCount);
        chainId = image.value(chainId);
        revenueAccountId = image.value(revenueAccountId);
        missing = HistoryGap.image(image, missing);
        referenceData = ReferenceDataCodec.image(image, referenceData);
        approvals.image(image);
        orderRates.image(image);
        final List<Map.Entry<FeeKey, FeeRates>> known = new ArrayList<>(fees.entrySet());
        image.each(known, Map.entry(new FeeKey(0, 0), new FeeRates(0, 0)), (fee) -> Map.entry(
            new FeeKey(image.value(fee.getKey().feeGroupId()), image.value(fee.getKey().instrumentId())),
            new FeeRates(image.value(fee.getValue().makerPpm()), image.value(fee.getValue().takerPpm()))));
        known.forEach((fee) -> fees.put(fee.getKey(), fee.getValue()));
        orders.amendments.image(image);
        withdrawals.image(image);
        if (image.isSince(ModelSerializer.SINCE_SITES))
        {
            siteEpoch = image.value(siteEpoch);
            isFenced = image.value(isFenced);
            apiKeys.areLocked(image.value(apiKeys.areLocked()));
        }
    }

    AccountView imageOfAccount(final ModelSerializer image, final long accountId, final boolean hasOpenOrders)
    {
        final AccountView account = accountOf(image.value(accountId));
        account.image(image, moneyPools, eventSeq);
        balanceCount += image.isReading() ? account.balanceCount() : 0;
        orderRates.image(image, account.accountId());
        orders.image(image, account, hasOpenOrders);
        withdrawals.image(image, account);
        return account;
    }

    BookView imageOfBook(final ModelSerializer image, final int instrumentId)
    {
        final BookView book = bookOf(image.value(instrumentId));
        book.image(image, eventSeq);
        return book;
    }
}
