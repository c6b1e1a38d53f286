package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * A flyweight over one order's off-heap record. {@link #at} moves it to another order.
 * <p>
 * A record takes two cache lines. The first has the fields that moves, cancels and fills read. Rare fields are in an
 * extension record: stop price, expiry, display quantity, quote quantity, trailing state, options, counters, and client
 * order ids of more than 16 characters. Options that do not fit there are in a third record while the order is open.
 * <p>
 * Prices are in ticks, quantities in lots, amounts in minor units.
 */
public final class Order extends OffHeapRecord
{
    /** The {@link #ref} that stands for no order. */
    public static final int NONE = 0;

    static final int LENGTH = 128;
    /**
     * Orders and price levels begin with the same two links, so a level can be the sentinel node in the linked list of
     * its orders.
     */
    static final int NEXT = 0;
    static final int PREVIOUS = 4;

    private static final int ACCOUNT_INDEX = 8;
    private static final int CODES = 12;
    private static final int ORDER_ID = 16;
    private static final int PRICE_TICKS = 24;
    private static final int LEAVES_LOTS = 32;
    /** A closed order reuses this field for the key of its client order id. */
    private static final int HELD_AMOUNT = 40;
    private static final int REQUEST_TIME_NS = 48;
    /** A closed order reuses this field for its status, close reason, chain role and place in a list. */
    private static final int PAY_HANDLE = 56;
    private static final int LEVEL = 60;

    static final int CUM_LOTS = 64;
    private static final int CUM_QUOTE_AMOUNT = 72;
    private static final int FINGERPRINT = 80;
    private static final int ID_WORD_0 = 88;
    /** An order with an extension record stores the reference to that record here. */
    private static final int ID_WORD_1 = 96;
    private static final int CREATE_TIME_NS = 104;
    /** A closed order reuses this field for the index of its steps. */
    private static final int RECEIVE_HANDLE = 112;
    private static final int NEXT_BY_ID = 116;
    private static final int NEXT_OF_ACCOUNT = 120;
    private static final int PREVIOUS_OF_ACCOUNT = 124;

    private final RequestId clientOrderId = new RequestId();
    private final OrderFieldValues fields = new OrderFieldValues();
    private final ReferenceData referenceData;
    private final Account account;
    private int ref;

    Order(final OffHeapMemory memory, final UBSCore ubs, final ReferenceData referenceData)
    {
        super(memory, LENGTH);
        this.referenceData = referenceData;
        this.account = ubs.newView();
    }

    /** Moves this flyweight to the record with the given reference, and returns it. */
    public Order at(final int ref)
    {
        this.ref = ref;
        moveTo(BookAllocator.offset(ref));
        return this;
    }

    /** Returns the reference to this order's record; see {@link BookAllocator}. */
    public int ref()
    {
        return ref;
    }

    /** Writes the record of a new order. {@code extension} is the reference to its extension record, or 0. */
    Order create(final OrderDraft draft, final int extension)
    {
        final boolean isByQuote = NULL_VALUE == draft.quantityLots;
        final boolean hasStop = NULL_VALUE != draft.stopTicks || 0 != draft.trailingBps;
        // New memory is not zeroed, and prefetching follows the links even of an order that was never in a list.
        link(NONE, NONE);
        putInt(ACCOUNT_INDEX, draft.accountIndex);
        // Do not extract this expression. C2 would inline the shorter method into OrderCommandHandler.place, and then
        // reach its inlining limit before the code that encodes the acceptance event.
        putInt(CODES, Books.sideNumber(draft.instrument.instrumentId(), draft.side) |
            draft.orderType.code() << OrderCodes.TYPE_SHIFT |
            draft.timeInForce.code() << OrderCodes.TIME_IN_FORCE_SHIFT |
            draft.selfTradePrevention.code() << OrderCodes.SELF_TRADE_PREVENTION_SHIFT |
            (isByQuote ? OrderCodes.BY_QUOTE : 0) | (hasStop ? OrderCodes.HAS_STOP | OrderCodes.WAITING : 0) |
            (0 == extension ? 0 : OrderCodes.EXTENDED));
        putLong(ORDER_ID, draft.orderId);
        putLong(PRICE_TICKS, draft.priceTicks);
        putLong(LEAVES_LOTS, isByQuote ? 0 : draft.quantityLots);
        putLong(HELD_AMOUNT, draft.holdAmount);
        putLong(REQUEST_TIME_NS, draft.requestTimeNs);
        putInt(PAY_HANDLE, draft.payHandle);
        putInt(LEVEL, NONE);
        putLong(CUM_LOTS, 0);
        putLong(CUM_QUOTE_AMOUNT, 0);
        putLong(FINGERPRINT, draft.fingerprint);
        putLong(ID_WORD_0, draft.clientOrderId.word0());
        putLong(ID_WORD_1, 0 == extension ? draft.clientOrderId.word1() : extension);
        putLong(CREATE_TIME_NS, draft.createTimeNs);
        putInt(RECEIVE_HANDLE, draft.receiveHandle);
        nextById(NONE);
        nextOfAccount(NONE);
        previousOfAccount(NONE);
        if (0 != extension)
        {
            final long second = BookAllocator.offset(extension);
            OrderExtensionCodec.putId(memory, second, draft.clientOrderId);
            OrderExtensionCodec.put(memory, second, draft.quoteQuantity, draft.stopTicks, draft.displayLots,
                draft.expireTimeNs, draft.trailingBps);
        }
        return this;
    }

    /**
     * Attaches an extension record. The caller must then write the client order id again, because the reference to the
     * extension record overwrites the id's second word.
     */
    void addExtension(final int ref)
    {
        OrderExtensionCodec.put(memory, BookAllocator.offset(ref), NULL_VALUE, NULL_VALUE, NULL_VALUE, NULL_VALUE, 0);
        putLong(ID_WORD_1, ref);
        set(OrderCodes.EXTENDED, true);
    }

    void rename(final RequestId id)
    {
        putLong(ID_WORD_0, id.word0());
        if (!is(OrderCodes.EXTENDED))
        {
            putLong(ID_WORD_1, id.word1());
            return;
        }
        OrderExtensionCodec.putId(memory, BookAllocator.offset(extension()), id);
    }

    /**
     * Copies a closed order's records, without its optional fields.
     *
     * @param copy flyweight positioned on a free record.
     * @param extension free record that receives the extension record.
     */
    void copyTo(final Order copy, final int extension)
    {
        copyTo(copy);
        if (is(OrderCodes.EXTENDED))
        {
            memory.copyTo(BookAllocator.offset(extension()), copy.memory, BookAllocator.offset(extension), LENGTH);
            copy.putLong(ID_WORD_1, extension);
            OrderExtensionCodec.clearFields(copy.memory, BookAllocator.offset(extension));
        }
    }

    private int codes()
    {
        return getInt(CODES);
    }

    private boolean is(final int flag)
    {
        return (codes() & flag) != 0;
    }

    private void set(final int flag, final boolean isSet)
    {
        putInt(CODES, isSet ? codes() | flag : codes() & ~flag);
    }

    /** Whether the order has no extension record. It then has no rare field, and a short client order id. */
    public boolean isPlain()
    {
        return !is(OrderCodes.EXTENDED);
    }

    /** Returns the reference to the extension record, or 0. */
    int extension()
    {
        return is(OrderCodes.EXTENDED) ? getInt(ID_WORD_1) : 0;
    }

    private long getExtended(final int field)
    {
        return is(OrderCodes.EXTENDED) ? memory.getLong(BookAllocator.offset(extension()) + field) : NULL_VALUE;
    }

    private int getExtendedInt(final int field)
    {
        return is(OrderCodes.EXTENDED) ? memory.getInt(BookAllocator.offset(extension()) + field) : 0;
    }

    public long orderId()
    {
        return getLong(ORDER_ID);
    }

    public long accountId()
    {
        return owner().accountId();
    }

    /** Returns a flyweight over the order's account, valid until this {@code Order} moves to another order. */
    public Account owner()
    {
        return account.at(accountIndex());
    }

    public int accountIndex()
    {
        return getInt(ACCOUNT_INDEX);
    }

    public int instrumentId()
    {
        return sideNumber() >>> 1;
    }

    /** Returns the number of the order's book side in {@link Books}. */
    int sideNumber()
    {
        return codes() & OrderCodes.BOOK_SIDE_MASK;
    }

    public Instrument instrument()
    {
        return referenceData.knownInstrument(instrumentId());
    }

    /** Returns the units of the order's ticks and lots. A closed order keeps those that it closed with. */
    public Steps steps()
    {
        return isClosed() ? instrument().steps(getInt(RECEIVE_HANDLE)) : instrument().steps();
    }

    /** Sets the units of a closed order that is restored from a snapshot. */
    public void restoreSteps(final Steps steps)
    {
        putInt(RECEIVE_HANDLE, instrument().indexOf(steps));
    }

    /** Returns a reused object, valid until the next call on this order. */
    public RequestId clientOrderId()
    {
        return isPlain() ? plainClientOrderId() :
            OrderExtensionCodec.getId(memory, BookAllocator.offset(extension()), getLong(ID_WORD_0), clientOrderId);
    }

    /** Returns the client order id of a plain order. C2 then knows that its last three words are 0. */
    public RequestId plainClientOrderId()
    {
        assert isPlain();
        return clientOrderId.set(getLong(ID_WORD_0), getLong(ID_WORD_1), 0, 0, 0);
    }

    /** Whether this order has the given account and client order id. */
    public boolean isOf(final int accountIndex, final RequestId clientOrderId)
    {
        return accountIndex() == accountIndex && getLong(ID_WORD_0) == clientOrderId.word0() &&
            clientOrderId().isSame(clientOrderId);
    }

    /** Returns the order's price level. Valid only while it rests or is an untriggered stop. */
    public int level()
    {
        return getInt(LEVEL);
    }

    void level(final int level)
    {
        putInt(LEVEL, level);
    }

    /** Returns the hash of the business fields of the command that placed the order. */
    public long fingerprint()
    {
        return getLong(FINGERPRINT);
    }

    /** Returns the cluster time when the order was accepted. */
    public long createTimeNs()
    {
        return getLong(CREATE_TIME_NS);
    }

    /** Returns the time of the latest request that placed or moved the order, by the client's clock. */
    public long requestTimeNs()
    {
        return getLong(REQUEST_TIME_NS);
    }

    public Side side()
    {
        return is(OrderCodes.SELL) ? Side.SELL : Side.BUY;
    }

    /** Returns the SBE code of the side. */
    public int sideCode()
    {
        return OrderCodes.BUY_CODE + (codes() & OrderCodes.SELL) * (OrderCodes.SELL_CODE - OrderCodes.BUY_CODE);
    }

    public OrderType orderType()
    {
        return OrderType.of(codes() >>> OrderCodes.TYPE_SHIFT & 0xF);
    }

    public TimeInForce timeInForce()
    {
        return TimeInForce.of(codes() >>> OrderCodes.TIME_IN_FORCE_SHIFT & 0x7);
    }

    /** Whether this is a LIMIT_MAKER (post-only) order. */
    public boolean isMakerOnly()
    {
        return (codes() & 0xF << OrderCodes.TYPE_SHIFT) == OrderCodes.LIMIT_MAKER;
    }

    public boolean isGoodTillDate()
    {
        return (codes() & 0x7 << OrderCodes.TIME_IN_FORCE_SHIFT) == OrderCodes.GTD;
    }

    /** Whether an unfilled remainder rests in the book. */
    public boolean mayRest()
    {
        return hasLimit() && ((codes() & 0x7 << OrderCodes.TIME_IN_FORCE_SHIFT) == OrderCodes.GTC || isGoodTillDate());
    }

    public SelfTradePrevention selfTradePrevention()
    {
        return SelfTradePrevention.of(codes() >>> OrderCodes.SELF_TRADE_PREVENTION_SHIFT & 0x7);
    }

    /** Returns the SBE codes of side, type, time in force and self-trade prevention, one byte each, lowest first. */
    public int wireCodes()
    {
        final int codes = codes();
        return sideCode() | (codes >>> OrderCodes.TYPE_SHIFT & 0xF) << 8 |
            (codes >>> OrderCodes.TIME_IN_FORCE_SHIFT & 0x7) << 16 |
            (codes >>> OrderCodes.SELF_TRADE_PREVENTION_SHIFT & 0x7) << 24;
    }

    /** Returns the limit price, NULL_VALUE for a market order. */
    public long priceTicks()
    {
        return getLong(PRICE_TICKS);
    }

    public boolean hasLimit()
    {
        return NULL_VALUE != priceTicks();
    }

    /** Returns the stop price, NULL_VALUE for none. */
    public long stopPriceTicks()
    {
        return getExtended(OrderExtensionCodec.STOP_TICKS);
    }

    /** Returns the trailing distance in basis points, 0 unless this is a trailing stop. */
    public int trailingBps()
    {
        return getExtendedInt(OrderExtensionCodec.TRAILING_BPS);
    }

    /** Returns the mantissa of the price that reached this stop, while it is queued to trigger; otherwise 0. */
    public long reachedPrice()
    {
        return is(OrderCodes.EXTENDED) ? getExtended(OrderExtensionCodec.REACHED_PRICE) : 0;
    }

    void reachedPrice(final long price)
    {
        memory.putLong(BookAllocator.offset(extension()) + OrderExtensionCodec.REACHED_PRICE, price);
    }

    /** Returns a reused object, valid until the next call on this order. */
    public OrderFieldValues fields()
    {
        return is(OrderCodes.EXTENDED) ?
            OrderExtensionCodec.getFields(memory, BookAllocator.offset(extension()), fields) : fields.clear();
    }

    public PegPriceType pegPriceType()
    {
        return PegPriceType.of((int)fields().get(OrderField.PEG_PRICE_TYPE));
    }

    public int pegOffset()
    {
        return (int)fields().get(OrderField.PEG_OFFSET);
    }

    /** Whether this is a pegged order that has no price yet. */
    public boolean awaitsPeg()
    {
        return !hasLimit() && PegPriceType.NONE != pegPriceType();
    }

    /** Sets the limit price of an order that is not in a book. */
    public void priceTicks(final long priceTicks)
    {
        putLong(PRICE_TICKS, priceTicks);
    }

    /** Returns the quantity by which self-trade prevention has reduced the order, from feature level 6 on. */
    public long decrementedLots()
    {
        return is(OrderCodes.EXTENDED) ? getExtended(OrderExtensionCodec.DECREMENTED_LOTS) : 0;
    }

    /** Returns the number of amendments while the instrument had a limit on them. */
    public int amendmentCount()
    {
        return getExtendedInt(OrderExtensionCodec.AMENDMENT_COUNT);
    }

    /** Whether the order has an option, or a counter that is not 0. */
    public boolean hasExtras()
    {
        return is(OrderCodes.EXTENDED) && (!fields().isEmpty() || 0 != (amendmentCount() | decrementedLots()));
    }

    /** Whether this stop order triggers on a rising price rather than a falling one. */
    public boolean isRising()
    {
        return orderType().isRising(side());
    }

    /** Whether this is an untriggered stop or a pending order. Neither is in the order book. */
    public boolean isWaiting()
    {
        return is(OrderCodes.WAITING);
    }

    /** Whether this is a stop order that has triggered. */
    public boolean isTriggered()
    {
        return (codes() & (OrderCodes.HAS_STOP | OrderCodes.WAITING)) == OrderCodes.HAS_STOP;
    }

    public void isWaiting(final boolean isWaiting)
    {
        set(OrderCodes.WAITING, isWaiting);
    }

    /** Returns the cluster time when the order expires, NULL_VALUE for never. */
    public long expireTimeNs()
    {
        return getExtended(OrderExtensionCodec.EXPIRE_TIME_NS);
    }

    /** Index in the {@link ExpiryQueue}, or NOT_QUEUED. Only orders with an expiry time have this field. */
    int expiryIndex()
    {
        return memory.getInt(BookAllocator.offset(extension()) + OrderExtensionCodec.EXPIRY_INDEX);
    }

    void expiryIndex(final int index)
    {
        memory.putInt(BookAllocator.offset(extension()) + OrderExtensionCodec.EXPIRY_INDEX, index);
    }

    /** Returns the ordered quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots()
    {
        return isByQuote() ? NULL_VALUE : cumLots() + getLong(LEAVES_LOTS);
    }

    /** Returns the quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity()
    {
        return getExtended(OrderExtensionCodec.QUOTE_QUANTITY);
    }

    /** Whether the order is sized by a quote amount alone. */
    public boolean isByQuote()
    {
        return is(OrderCodes.BY_QUOTE);
    }

    /**
     * Returns the open quantity. For an order that is sized by a quote amount, returns the lots that its remaining
     * amount buys at the price of its last fill.
     */
    public long leavesLots()
    {
        return getLong(LEAVES_LOTS);
    }

    public void leavesLots(final long leavesLots)
    {
        putLong(LEAVES_LOTS, leavesLots);
    }

    /** Returns an iceberg's slice size, NULL_VALUE for other orders. */
    public long displayLots()
    {
        return getExtended(OrderExtensionCodec.DISPLAY_LOTS);
    }

    /** Returns an iceberg's hidden open quantity, 0 for other orders. */
    long hiddenLots()
    {
        return is(OrderCodes.EXTENDED) ? getExtended(OrderExtensionCodec.HIDDEN_LOTS) : 0;
    }

    void hiddenLots(final long hiddenLots)
    {
        memory.putLong(BookAllocator.offset(extension()) + OrderExtensionCodec.HIDDEN_LOTS, hiddenLots);
    }

    /** Returns the open quantity that is currently displayed. */
    public long shownLots()
    {
        return leavesLots() - hiddenLots();
    }

    /** Displays the next slice of an iceberg. */
    void showPart()
    {
        if (NULL_VALUE != displayLots())
        {
            hiddenLots(Math.max(0, leavesLots() - displayLots()));
        }
    }

    public long cumLots()
    {
        return getLong(CUM_LOTS);
    }

    /** Returns the quote amount that a buyer paid, or that a seller received before fees. */
    public long cumQuoteAmount()
    {
        return getLong(CUM_QUOTE_AMOUNT);
    }

    /** Returns the amount that is still held for an open order. */
    public long heldAmount()
    {
        return getLong(HELD_AMOUNT);
    }

    public void heldAmount(final long heldAmount)
    {
        putLong(HELD_AMOUNT, heldAmount);
    }

    /** Returns the handle of the balance that the order pays from. */
    public int payHandle()
    {
        return getInt(PAY_HANDLE);
    }

    /** Returns the handle of the balance that receives an open order's proceeds. */
    public int receiveHandle()
    {
        return getInt(RECEIVE_HANDLE);
    }

    /**
     * Adds a fill to the order's totals. The book updates the open quantity.
     *
     * @param spentHold held amount that the fill consumed, refund included.
     */
    public void onFill(final long lots, final long quoteAmount, final long spentHold)
    {
        putLong(CUM_LOTS, cumLots() + lots);
        // The same funds can trade repeatedly and overflow this sum. It appears only in reports, so a cap is safe.
        final long cumQuoteAmount = cumQuoteAmount();
        putLong(CUM_QUOTE_AMOUNT,
            quoteAmount > Long.MAX_VALUE - cumQuoteAmount ? Long.MAX_VALUE : cumQuoteAmount + quoteAmount);
        heldAmount(heldAmount() - spentHold);
    }

    /**
     * Restores the fill state of a new record from a snapshot.
     *
     * @param shownLots displayed part of the open quantity.
     * @param isTriggered whether it is a stop order that has triggered.
     */
    public void restore(
        final long leavesLots,
        final long cumLots,
        final long cumQuoteAmount,
        final long shownLots,
        final boolean isTriggered)
    {
        Invariants.require(!isTriggered || is(OrderCodes.HAS_STOP), "a triggered order has a stop price");
        leavesLots(leavesLots);
        putLong(CUM_LOTS, cumLots);
        putLong(CUM_QUOTE_AMOUNT, cumQuoteAmount);
        isWaiting(is(OrderCodes.HAS_STOP) && !isTriggered);
        if (shownLots != leavesLots)
        {
            Invariants.require(NULL_VALUE != displayLots(), "only an iceberg has hidden quantity");
            hiddenLots(leavesLots - shownLots);
        }
    }

    /** Reduces the open quantity and the hold. */
    public void onReduce(final long lots, final long releasedAmount)
    {
        leavesLots(leavesLots() - lots);
        heldAmount(heldAmount() - releasedAmount);
    }

    /** Records the client's time of the latest applied request. Older requests must no longer move the order. */
    public void requestTimeNs(final long requestTimeNs)
    {
        putLong(REQUEST_TIME_NS, requestTimeNs);
    }

    /**
     * Changes the price of an order that is not in a book.
     *
     * @param addedAmount change of the hold; negative when funds are released.
     */
    public void onMove(final long priceTicks, final long addedAmount, final long requestTimeNs)
    {
        putLong(PRICE_TICKS, priceTicks);
        heldAmount(heldAmount() + addedAmount);
        requestTimeNs(requestTimeNs);
    }

    /** Whether the order is in the open-order indexes, which it enters when it first rests or waits. */
    public boolean isListed()
    {
        return is(OrderCodes.LISTED);
    }

    public void isListed(final boolean isListed)
    {
        set(OrderCodes.LISTED, isListed);
    }

    /** Whether the order belongs to an order list. */
    public boolean isInList()
    {
        return is(OrderCodes.IN_LIST);
    }

    public void joinList()
    {
        set(OrderCodes.IN_LIST, true);
    }

    /** Whether the order waits for the working order of its list to fill. */
    public boolean isPending()
    {
        return is(OrderCodes.PENDING);
    }

    public void isPending(final boolean isPending)
    {
        set(OrderCodes.PENDING, isPending);
        set(OrderCodes.WAITING, isPending || is(OrderCodes.HAS_STOP));
        link(NONE, NONE);
    }

    /** Records the final status: FILLED, CANCELED or EXPIRED. It overwrites the handles and the held amount. */
    public void onClosed(final OrderStatus status, final CloseReason reason, final ChainRole role, final long idKey)
    {
        set(OrderCodes.CLOSED, true);
        putInt(PAY_HANDLE, status.code() | reason.code() << 8 | role.code() << 16);
        putInt(RECEIVE_HANDLE, instrument().stepsIndex());
        putLong(HELD_AMOUNT, idKey);
    }

    /** Returns the key by which a closed order's client order id is remembered after its eviction. */
    public long closedIdKey()
    {
        return getLong(HELD_AMOUNT);
    }

    public boolean isClosed()
    {
        return is(OrderCodes.CLOSED);
    }

    public OrderStatus status()
    {
        if (isClosed())
        {
            return OrderStatus.of(getInt(PAY_HANDLE) & 0xFF);
        }
        return OrderStatus.ofOpen(isPending(), isWaiting(), 0 != cumLots());
    }

    /** Returns why the order closed; NONE while it is open or if it was completely filled. */
    public CloseReason closeReason()
    {
        return isClosed() ? CloseReason.of(getInt(PAY_HANDLE) >>> 8 & 0xFF) : CloseReason.NONE;
    }

    public ChainRole chainRole()
    {
        return isClosed() ? ChainRole.of(getInt(PAY_HANDLE) >>> 16 & 0xFF) : ChainRole.UNKNOWN;
    }

    /** Returns a closed order's place in its list, from 1. Returns 0 if none was recorded, or if the order is open. */
    public int placeInList()
    {
        return isClosed() ? getInt(PAY_HANDLE) >>> 24 : 0;
    }

    /** Call it after {@link #onClosed}. */
    public void placeInList(final int place)
    {
        assert isClosed() && 0 == placeInList();
        putInt(PAY_HANDLE, getInt(PAY_HANDLE) | place << 24);
    }

    /** Returns the next order in time priority at this price. The last order links to its level. */
    public int next()
    {
        return getInt(NEXT);
    }

    /** Sets the order's neighbours in its price level. */
    void link(final int previous, final int next)
    {
        putInt(PREVIOUS, previous);
        putInt(NEXT, next);
    }

    /** Returns the previous order at this price. The first order links to its level. */
    int previous()
    {
        return getInt(PREVIOUS);
    }

    public void next(final int next)
    {
        putInt(NEXT, next);
    }

    /** Returns the next order in the same order id hash chain, or 0. */
    public int nextById()
    {
        return getInt(NEXT_BY_ID);
    }

    public void nextById(final int next)
    {
        putInt(NEXT_BY_ID, next);
    }

    /**
     * For an open order, returns the account's open order with the next higher id. For a closed order, returns the next
     * order in its client order id hash chain. 0 ends both.
     */
    public int nextOfAccount()
    {
        return getInt(NEXT_OF_ACCOUNT);
    }

    public void nextOfAccount(final int next)
    {
        putInt(NEXT_OF_ACCOUNT, next);
    }

    /** Returns the account's open order with the next lower id, or 0. */
    public int previousOfAccount()
    {
        return getInt(PREVIOUS_OF_ACCOUNT);
    }

    public void previousOfAccount(final int previous)
    {
        putInt(PREVIOUS_OF_ACCOUNT, previous);
    }
}
