package io.lockstep.benchmarks.replay;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.MakerProtection;
import io.lockstep.core.SiteState;
import io.lockstep.core.StateVisitor;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Collects the final books from Lockstep's state, and computes the corresponding balances by exchange-core's formulas.
 * The results are digests, sums and the rows of {@code expected-*.csv}. They are sorted by symbol id, asks then bids,
 * best price first. Other state is ignored.
 */
final class FinalStateCollector implements StateVisitor
{
    private static final Comparator<Long> BIDS = Comparator.reverseOrder();

    private final CommandStream stream;
    private final StreamTranslator translation;
    private final StreamDigests digests;
    private final boolean hasRows;
    private final Map<Integer, TreeMap<Long, List<StreamOrder>>> asks = new TreeMap<>();
    private final Map<Integer, TreeMap<Long, List<StreamOrder>>> bids = new TreeMap<>();
    private final TreeMap<Integer, Long> sumFree = new TreeMap<>();
    private final TreeMap<Integer, Long> sumLocked = new TreeMap<>();
    private final TreeMap<Long, TreeMap<Integer, Long>> locked = new TreeMap<>();
    private final List<String> l2Rows = new ArrayList<>(List.of("symbol,side,level,price,volume,orders"));
    private final List<String> l3Rows =
        new ArrayList<>(List.of("symbol,side,pos,orderId,uid,price,size,filled,reserveBidPrice"));
    private final List<String> balanceRows = new ArrayList<>(List.of("uid,currency,free,lockedInOrders"));
    private long orderCount;
    private long levelCount;

    /** {@code hasRows} selects whether the CSV rows are built, which takes memory. */
    FinalStateCollector(
        final CommandStream stream,
        final StreamTranslator translation,
        final StreamDigests digests,
        final boolean hasRows)
    {
        this.digests = digests;
        this.hasRows = hasRows;
        this.stream = stream;
        this.translation = translation;
        final ExchangeStateMachine machine = translation.machine();
        machine.visit(this);
        for (final int symbol : translation.market().symbolsById())
        {
            addSide(symbol, 0, asks.getOrDefault(symbol, new TreeMap<>()));
            addSide(symbol, 1, bids.getOrDefault(symbol, new TreeMap<>(BIDS)));
        }
        addBalances(translation.ledger());
    }

    private void addSide(final int symbol, final int side, final TreeMap<Long, List<StreamOrder>> levels)
    {
        final int symbolId = stream.symbolId(symbol);
        final String prefix = symbolId + (0 == side ? ",A," : ",B,");
        int level = 0;
        int position = 0;
        for (final Map.Entry<Long, List<StreamOrder>> entry : levels.entrySet())
        {
            final long price = entry.getKey();
            final List<StreamOrder> orders = entry.getValue();
            final long lots = orders.stream().mapToLong(StreamOrder::leaves).sum();
            digests.onLevel(symbolId, side, price, lots, orders.size());
            addRow(l2Rows, prefix, level++, price, lots, orders.size());
            for (final StreamOrder order : orders)
            {
                digests.onOrder(symbolId, side, order.theirOrderId, order.uid, price,
                    order.size, order.filled, order.reserveBidPrice);
                addRow(l3Rows, prefix, position++, order.theirOrderId, order.uid, price,
                    order.size, order.filled, order.reserveBidPrice);
                lock(order);
            }
            orderCount += orders.size();
            levelCount++;
        }
    }

    private void addRow(final List<String> rows, final String prefix, final long... values)
    {
        if (hasRows)
        {
            rows.add(prefix + LongStream.of(values).mapToObj(Long::toString).collect(Collectors.joining(",")));
        }
    }

    private void lock(final StreamOrder order)
    {
        final int currency = translation.ledger().lockedCurrency(order);
        final long amount = translation.ledger().locked(order);
        locked.computeIfAbsent(order.uid, (uid) -> new TreeMap<>()).merge(currency, amount, Long::sum);
        sumLocked.merge(currency, amount, Long::sum);
    }

    private void addBalances(final ExchangeCoreLedger ledger)
    {
        final TreeMap<Long, TreeMap<Integer, Long>> free = ledger.freeByUid();
        // A suspended user has no profile, but its orders may still rest.
        locked.keySet().forEach((uid) -> free.computeIfAbsent(uid, (absent) -> new TreeMap<>()));
        free.forEach((uid, freeByCurrency) ->
        {
            final TreeMap<Integer, Long> lockedByCurrency = locked.getOrDefault(uid, new TreeMap<>());
            final TreeMap<Integer, Long> both = new TreeMap<>(freeByCurrency);
            lockedByCurrency.forEach((currency, amount) -> both.putIfAbsent(currency, 0L));
            both.forEach((currency, freeAmount) ->
                addBalance(uid, currency, freeAmount, lockedByCurrency.getOrDefault(currency, 0L)));
        });
    }

    private void addBalance(final long uid, final int currency, final long freeAmount, final long lockedAmount)
    {
        sumFree.merge(currency, freeAmount, Long::sum);
        digests.onBalance(uid, currency, freeAmount, lockedAmount);
        if (0 != freeAmount || 0 != lockedAmount)
        {
            addRow(balanceRows, "", uid, currency, freeAmount, lockedAmount);
        }
    }

    void addTo(final Map<String, String> results)
    {
        results.put("final.orders", Long.toString(orderCount));
        results.put("final.levels", Long.toString(levelCount));
        results.put("fees", translation.ledger().fees().toString());
        results.put("adjustments", translation.ledger().adjustments().toString());
        results.put("sumFree", sumFree.toString());
        results.put("sumLocked", sumLocked.toString());
    }

    /** Returns the rows by the name of the file with their expected values. */
    Map<String, List<String>> tables()
    {
        final Map<String, List<String>> tables = new LinkedHashMap<>();
        tables.put("expected-l2.csv", l2Rows);
        tables.put("expected-l3.csv", l3Rows);
        tables.put("expected-balances.csv", balanceRows);
        return tables;
    }

    @Override
    public void onOrder(final Order order)
    {
        final boolean isBid = Side.BUY == order.side();
        (isBid ? bids : asks)
            .computeIfAbsent(order.instrument().instrumentId() - 1, (symbol) ->
                isBid ? new TreeMap<>(BIDS) : new TreeMap<>())
            .computeIfAbsent(order.priceTicks(), (price) -> new ArrayList<>())
            .add(checked(order, translation.listener().orderOf(order.orderId())));
    }

    /** Checks that the quantity tracked from events matches the order in the core's state. */
    private static StreamOrder checked(final Order ours, final StreamOrder theirs)
    {
        if (null == theirs || theirs.leaves() != ours.leavesLots())
        {
            throw new IllegalStateException("order " + ours.orderId() + " rests with " + ours.leavesLots() +
                " lots, its events left it with " + (null == theirs ? "none" : theirs.leaves()));
        }
        return theirs;
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
    }

    @Override
    public void onAccount(final Account account)
    {
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long held, final long version)
    {
        // {@link BalanceComparison} compares Lockstep's own balances.
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
    }

    @Override
    public void onTransfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
    }

    @Override
    public void onDiskFull()
    {
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
    }

    @Override
    public void onSite(final SiteState site)
    {
    }

    @Override
    public void onApproval(final Approval approval)
    {
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
    }

    @Override
    public void onFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
    }
}
