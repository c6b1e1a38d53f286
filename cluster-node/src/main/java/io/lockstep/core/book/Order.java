package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.memory.Memory;
import io.lockstep.core.memory.MemoryRecord;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * A view of one order's record. {@link #at} moves the view to another order.
 * <p>
 * A record takes two cache lines. The first has the fields that moves, cancels and fills read. Rare fields are in a
 * second record: stop price, expiry, display quantity, quote quantity, what follows the price, and client order ids of
 * more than 16 characters.
 * <p>
 * Prices are in ticks, quantities in lots, amounts in minor units.
 */
public final class Order extends MemoryRecord
{
    /** No order. */
    public static final int NONE = 0;

    static final int LENGTH = 128;
    /** Orders and price levels begin with the same two links, so a level can be the end of its own list. */
    static final int NEXT = 0;
    static final int PREVIOUS = 4;

    private static final int ACCOUNT_INDEX = 8;
    private static final int CODES = 12;
    private static final int ORDER_ID = 16;
    private static final int PRICE_TICKS = 24;
    private static final int LEAVES_LOTS = 32;
    private static final int HELD_AMOUNT = 40;
    private static final int REQUEST_TIME_NS = 48;
    /** An ended order has its status and close reason here. */
    private static final int PAY_HANDLE = 56;
    private static final int LEVEL = 60;

    private static final int CUM_LOTS = 64;
    private static final int CUM_QUOTE_AMOUNT = 72;
    private static final int FINGERPRINT = 80;
    private static final int ID_WORD_0 = 88;
    /** An order with a second record has the place of that record here. */
    private static final int ID_WORD_1 = 96;
    private static final int CREATE_TIME_NS = 104;
    private static final int RECEIVE_HANDLE = 112;
    private static final int NEXT_BY_ID = 116;
    private static final int NEXT_OF_ACCOUNT = 120;
    private static final int PREVIOUS_OF_ACCOUNT = 124;

    /** The lowest bits are the number of its side in {@link Books}: the instrument's id, then this flag. */
    private static final int SELL = 1;
    private static final int BOOK_SIDE_MASK = (1 << 14) - 1;
    private static final int TYPE_SHIFT = 14;
    private static final int TIME_IN_FORCE_SHIFT = 18;
    private static final int SELF_TRADE_PREVENTION_SHIFT = 21;
    private static final int BY_QUOTE = 1 << 24;
    private static final int HAS_STOP = 1 << 25;
    private static final int WAITING = 1 << 26;
    private static final int LISTED = 1 << 27;
    private static final int ENDED = 1 << 28;
    private static final int HAS_MORE = 1 << 29;
    private static final int IN_LIST = 1 << 30;
    /** It waits too: for the working order of its list. */
    private static final int PENDING = 1 << 31;

    private static final int BUY_CODE = Side.BUY.code();
    private static final int SELL_CODE = Side.SELL.code();
    private static final int LIMIT_MAKER = OrderType.LIMIT_MAKER.code() << TYPE_SHIFT;
    private static final int GTC = TimeInForce.GTC.code() << TIME_IN_FORCE_SHIFT;
    private static final int GTD = TimeInForce.GTD.code() << TIME_IN_FORCE_SHIFT;

    private final RequestId clientOrderId = new RequestId();
    private final ReferenceData referenceData;
    private final Account account;
    private int place;

    Order(final Memory memory, final UBSCore ubs, final ReferenceData referenceData)
    {
        super(memory, LENGTH);
        this.referenceData = referenceData;
        this.account = ubs.newView();
    }

    /**
     * @param place of an order.
     * @return this.
     */
    public Order at(final int place)
    {
        this.place = place;
        moveTo(BookMemory.offset(place));
        return this;
    }

    /** @return place of its record. */
    public int place()
    {
        return place;
    }

    /** Writes the record of a new order. {@code more} is the place of its second record, or 0. */
    Order create(final OrderDraft draft, final int more)
    {
        final boolean isByQuote = NULL_VALUE == draft.quantityLots;
        final boolean hasStop = NULL_VALUE != draft.stopTicks || 0 != draft.trailingBps;
        // New memory is not zeroed. Readers follow the links of an order that never was in a list, too.
        link(NONE, NONE);
        putInt(ACCOUNT_INDEX, draft.accountIndex);
        putInt(CODES, Books.sideNumber(draft.instrument.instrumentId(), draft.side) |
            draft.orderType.code() << TYPE_SHIFT | draft.timeInForce.code() << TIME_IN_FORCE_SHIFT |
            draft.selfTradePrevention.code() << SELF_TRADE_PREVENTION_SHIFT | (isByQuote ? BY_QUOTE : 0) |
            (hasStop ? HAS_STOP | WAITING : 0) | (0 == more ? 0 : HAS_MORE));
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
        putLong(ID_WORD_1, 0 == more ? draft.clientOrderId.word1() : more);
        putLong(CREATE_TIME_NS, draft.createTimeNs);
        putInt(RECEIVE_HANDLE, draft.receiveHandle);
        nextById(NONE);
        nextOfAccount(NONE);
        previousOfAccount(NONE);
        if (0 != more)
        {
            final long second = BookMemory.offset(more);
            SecondRecord.putId(memory, second, draft.clientOrderId);
            SecondRecord.put(memory, second, draft.quoteQuantity, draft.stopTicks, draft.displayLots,
                draft.expireTimeNs, draft.trailingBps);
        }
        return this;
    }

    /** Give a plain order a second record. Its client order id must be written again. */
    void addMore(final int place)
    {
        SecondRecord.put(memory, BookMemory.offset(place), NULL_VALUE, NULL_VALUE, NULL_VALUE, NULL_VALUE, 0);
        putLong(ID_WORD_1, place);
        set(HAS_MORE, true);
    }

    void rename(final RequestId id)
    {
        putLong(ID_WORD_0, id.word0());
        if (!is(HAS_MORE))
        {
            putLong(ID_WORD_1, id.word1());
            return;
        }
        SecondRecord.putId(memory, BookMemory.offset(more()), id);
    }

    /**
     * Copy its records.
     *
     * @param copy view of a free record. It shows the copy afterwards.
     * @param more free record for the copy of its second record.
     */
    void copyTo(final Order copy, final int more)
    {
        copyTo(copy);
        if (is(HAS_MORE))
        {
            memory.copyTo(BookMemory.offset(more()), copy.memory, BookMemory.offset(more), LENGTH);
            copy.putLong(ID_WORD_1, more);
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

    /** Place of its second record, or 0. */
    int more()
    {
        return is(HAS_MORE) ? getInt(ID_WORD_1) : 0;
    }

    private long getMore(final int field)
    {
        return is(HAS_MORE) ? memory.getLong(BookMemory.offset(more()) + field) : NULL_VALUE;
    }

    /** @return id assigned by the core. */
    public long orderId()
    {
        return getLong(ORDER_ID);
    }

    /** @return owner. */
    public long accountId()
    {
        return owner().accountId();
    }

    /** @return the owner's account, valid until the next call of this view. */
    public Account owner()
    {
        return account.at(accountIndex());
    }

    /** @return index of the owner's account. */
    public int accountIndex()
    {
        return getInt(ACCOUNT_INDEX);
    }

    /** @return id of the traded instrument. */
    public int instrumentId()
    {
        return sideNumber() >>> 1;
    }

    /** Number of its side in {@link Books}. */
    int sideNumber()
    {
        return codes() & BOOK_SIDE_MASK;
    }

    /** @return traded instrument. */
    public Instrument instrument()
    {
        return referenceData.knownInstrument(instrumentId());
    }

    /** @return the client's id, valid until the next call of this view. */
    public RequestId clientOrderId()
    {
        final long word0 = getLong(ID_WORD_0);
        if (!is(HAS_MORE))
        {
            return clientOrderId.set(word0, getLong(ID_WORD_1), 0, 0, 0);
        }
        return SecondRecord.getId(memory, BookMemory.offset(more()), word0, clientOrderId);
    }

    /**
     * @param accountIndex  of an account.
     * @param clientOrderId the client's id of an order.
     * @return whether this is that account's order with that id.
     */
    public boolean isOf(final int accountIndex, final RequestId clientOrderId)
    {
        return accountIndex() == accountIndex && getLong(ID_WORD_0) == clientOrderId.word0() &&
            clientOrderId().isSame(clientOrderId);
    }

    /** @return the price level that it is in, while it rests or waits for its stop price. */
    public int level()
    {
        return getInt(LEVEL);
    }

    void level(final int level)
    {
        putInt(LEVEL, level);
    }

    /** @return hash of the business fields of the command that placed it. */
    public long fingerprint()
    {
        return getLong(FINGERPRINT);
    }

    /** @return cluster time when it was accepted. */
    public long createTimeNs()
    {
        return getLong(CREATE_TIME_NS);
    }

    /** @return time of the latest request that placed or moved it, by the client's clock. */
    public long requestTimeNs()
    {
        return getLong(REQUEST_TIME_NS);
    }

    /** @return side. */
    public Side side()
    {
        return is(SELL) ? Side.SELL : Side.BUY;
    }

    /** @return code of its side on the wire. */
    public int sideCode()
    {
        return BUY_CODE + (codes() & SELL) * (SELL_CODE - BUY_CODE);
    }

    /** @return type. */
    public OrderType orderType()
    {
        return OrderType.of(codes() >>> TYPE_SHIFT & 0xF);
    }

    /** @return how long it stays active. */
    public TimeInForce timeInForce()
    {
        return TimeInForce.of(codes() >>> TIME_IN_FORCE_SHIFT & 0x7);
    }

    /** @return whether it is a LIMIT_MAKER order, which must not take. */
    public boolean isMakerOnly()
    {
        return (codes() & 0xF << TYPE_SHIFT) == LIMIT_MAKER;
    }

    /** @return whether it has an expiry time. */
    public boolean isGoodTillDate()
    {
        return (codes() & 0x7 << TIME_IN_FORCE_SHIFT) == GTD;
    }

    /** @return whether what does not trade at once stays in the book. */
    public boolean mayRest()
    {
        return hasLimit() && ((codes() & 0x7 << TIME_IN_FORCE_SHIFT) == GTC || isGoodTillDate());
    }

    /** @return what happens when it would trade with an order of its owner. */
    public SelfTradePrevention selfTradePrevention()
    {
        return SelfTradePrevention.of(codes() >>> SELF_TRADE_PREVENTION_SHIFT & 0x7);
    }

    /** @return side, type, time in force and self-trade prevention as the codes of the wire, one byte each. */
    public int wireCodes()
    {
        final int codes = codes();
        return sideCode() | (codes >>> TYPE_SHIFT & 0xF) << 8 |
            (codes >>> TIME_IN_FORCE_SHIFT & 0x7) << 16 | (codes >>> SELF_TRADE_PREVENTION_SHIFT & 0x7) << 24;
    }

    /** @return limit price, NULL_VALUE for a market order. */
    public long priceTicks()
    {
        return getLong(PRICE_TICKS);
    }

    /** @return whether it has a limit price. */
    public boolean hasLimit()
    {
        return NULL_VALUE != priceTicks();
    }

    /** @return stop price, NULL_VALUE for none. */
    public long stopPriceTicks()
    {
        return getMore(SecondRecord.STOP_TICKS);
    }

    /** @return distance in basis points at which it follows the price, 0 for all others. */
    public int trailingBps()
    {
        return is(HAS_MORE) ? memory.getInt(BookMemory.offset(more()) + SecondRecord.TRAILING_BPS) : 0;
    }

    /** @return for an order with a stop price: true when it waits for a rise, false when it waits for a fall. */
    public boolean isRising()
    {
        return orderType().isRising(side());
    }

    /** @return whether it still waits for its stop price. Such an order is not in the book. */
    public boolean isWaiting()
    {
        return is(WAITING);
    }

    /** @return whether it has a stop price that was reached. */
    public boolean isTriggered()
    {
        return (codes() & (HAS_STOP | WAITING)) == HAS_STOP;
    }

    /** @param isWaiting whether it waits for its stop price. */
    public void isWaiting(final boolean isWaiting)
    {
        set(WAITING, isWaiting);
    }

    /** @return cluster time when it expires, NULL_VALUE for never. */
    public long expireTimeNs()
    {
        return getMore(SecondRecord.EXPIRE_TIME_NS);
    }

    /** Index in the {@link ExpiryQueue}, or NOT_QUEUED. Only orders with an expiry time have this field. */
    int expiryIndex()
    {
        return memory.getInt(BookMemory.offset(more()) + SecondRecord.EXPIRY_INDEX);
    }

    void expiryIndex(final int index)
    {
        memory.putInt(BookMemory.offset(more()) + SecondRecord.EXPIRY_INDEX, index);
    }

    /** @return ordered quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots()
    {
        return isByQuote() ? NULL_VALUE : cumLots() + getLong(LEAVES_LOTS);
    }

    /** @return quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity()
    {
        return getMore(SecondRecord.QUOTE_QUANTITY);
    }

    /** @return whether only a quote amount limits its size. */
    public boolean isByQuote()
    {
        return is(BY_QUOTE);
    }

    /** @return open quantity. For an order by quote quantity: what the rest of that amount buys at the last price. */
    public long leavesLots()
    {
        return getLong(LEAVES_LOTS);
    }

    /** @param leavesLots open quantity. */
    public void leavesLots(final long leavesLots)
    {
        putLong(LEAVES_LOTS, leavesLots);
    }

    /** @return most that an iceberg shows at a time, NULL_VALUE for other orders. */
    public long displayLots()
    {
        return getMore(SecondRecord.DISPLAY_LOTS);
    }

    /** Open quantity that an iceberg hides. It is 0 for all other orders. */
    long hiddenLots()
    {
        return is(HAS_MORE) ? getMore(SecondRecord.HIDDEN_LOTS) : 0;
    }

    void hiddenLots(final long hiddenLots)
    {
        memory.putLong(BookMemory.offset(more()) + SecondRecord.HIDDEN_LOTS, hiddenLots);
    }

    /** @return open quantity that others can see. */
    public long shownLots()
    {
        return leavesLots() - hiddenLots();
    }

    /** Shows the next part of an iceberg. */
    void showPart()
    {
        if (NULL_VALUE != displayLots())
        {
            hiddenLots(Math.max(0, leavesLots() - displayLots()));
        }
    }

    /** @return filled quantity. */
    public long cumLots()
    {
        return getLong(CUM_LOTS);
    }

    /** @return quote amount that a buyer paid, or that a seller received before fees. */
    public long cumQuoteAmount()
    {
        return getLong(CUM_QUOTE_AMOUNT);
    }

    /** @return amount that is still reserved for it. */
    public long heldAmount()
    {
        return getLong(HELD_AMOUNT);
    }

    /** @param heldAmount amount that is still reserved for it. */
    public void heldAmount(final long heldAmount)
    {
        putLong(HELD_AMOUNT, heldAmount);
    }

    /** @return handle of the balance that it pays from. */
    public int payHandle()
    {
        return getInt(PAY_HANDLE);
    }

    /** @return handle of the balance that it is paid into. */
    public int receiveHandle()
    {
        return getInt(RECEIVE_HANDLE);
    }

    /**
     * Add a fill to its totals. The book updates the open quantity.
     *
     * @param lots        filled quantity.
     * @param quoteAmount paid or received.
     * @param spentHold   reserved amount that the fill used up, refund included.
     */
    public void onFill(final long lots, final long quoteAmount, final long spentHold)
    {
        putLong(CUM_LOTS, cumLots() + lots);
        // Money that goes round can overflow this sum. It is only reported, so it stays at the highest value.
        final long cumQuoteAmount = cumQuoteAmount();
        putLong(CUM_QUOTE_AMOUNT,
            quoteAmount > Long.MAX_VALUE - cumQuoteAmount ? Long.MAX_VALUE : cumQuoteAmount + quoteAmount);
        heldAmount(heldAmount() - spentHold);
    }

    /**
     * Restore the progress of a new record from a snapshot.
     *
     * @param leavesLots     open quantity.
     * @param cumLots        filled quantity.
     * @param cumQuoteAmount paid or received.
     * @param shownLots      visible part of the open quantity.
     * @param isTriggered    whether it has a stop price that was reached.
     */
    public void restore(
        final long leavesLots,
        final long cumLots,
        final long cumQuoteAmount,
        final long shownLots,
        final boolean isTriggered)
    {
        Invariants.require(!isTriggered || is(HAS_STOP), "a triggered order has a stop price");
        leavesLots(leavesLots);
        putLong(CUM_LOTS, cumLots);
        putLong(CUM_QUOTE_AMOUNT, cumQuoteAmount);
        isWaiting(is(HAS_STOP) && !isTriggered);
        if (shownLots != leavesLots)
        {
            Invariants.require(NULL_VALUE != displayLots(), "an order that hides something is an iceberg");
            hiddenLots(leavesLots - shownLots);
        }
    }

    /**
     * Reduce its open quantity.
     *
     * @param lots           removed quantity.
     * @param releasedAmount reserved amount that becomes available.
     */
    public void onReduce(final long lots, final long releasedAmount)
    {
        leavesLots(leavesLots() - lots);
        heldAmount(heldAmount() - releasedAmount);
    }

    /**
     * Record a request that the order followed. An older request must not change the order any more.
     *
     * @param requestTimeNs time of the request by the client's clock.
     */
    public void requestTimeNs(final long requestTimeNs)
    {
        putLong(REQUEST_TIME_NS, requestTimeNs);
    }

    /**
     * Change its price. The order must not be in a book.
     *
     * @param priceTicks    new limit price.
     * @param addedAmount   change of the reserved amount; negative when some of it becomes available.
     * @param requestTimeNs time of the request by the client's clock.
     */
    public void onMove(final long priceTicks, final long addedAmount, final long requestTimeNs)
    {
        putLong(PRICE_TICKS, priceTicks);
        heldAmount(heldAmount() + addedAmount);
        requestTimeNs(requestTimeNs);
    }

    /** @return whether it can be looked up. That begins when it first rests in the book or waits for its stop price. */
    public boolean isListed()
    {
        return is(LISTED);
    }

    /** @param isListed whether it can be looked up. */
    public void isListed(final boolean isListed)
    {
        set(LISTED, isListed);
    }

    /** @return whether it was placed with others in an order list. */
    public boolean isInList()
    {
        return is(IN_LIST);
    }

    /** Record that it belongs to an order list. */
    public void joinList()
    {
        set(IN_LIST, true);
    }

    /** @return whether it waits for the working order of its list. */
    public boolean isPending()
    {
        return is(PENDING);
    }

    /** @param isPending whether it waits for the working order of its list. */
    public void isPending(final boolean isPending)
    {
        set(PENDING, isPending);
        set(WAITING, isPending || is(HAS_STOP));
        link(NONE, NONE);
    }

    /**
     * Record how it ended. This overwrites {@link #payHandle}, which only an open order has.
     *
     * @param status FILLED, CANCELED or EXPIRED.
     * @param reason why.
     */
    public void onEnded(final OrderStatus status, final CloseReason reason)
    {
        set(ENDED, true);
        putInt(PAY_HANDLE, status.code() | reason.code() << 8);
    }

    /** @return whether it has ended. */
    public boolean isEnded()
    {
        return is(ENDED);
    }

    /** @return status. */
    public OrderStatus status()
    {
        return isEnded() ? OrderStatus.of(getInt(PAY_HANDLE) & 0xFF) :
            isWaiting() ? isPending() ? OrderStatus.PENDING_NEW : OrderStatus.PENDING_TRIGGER :
            0 == cumLots() ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    /** @return why it ended, NONE while it is open or when it was filled. */
    public CloseReason closeReason()
    {
        return isEnded() ? CloseReason.of(getInt(PAY_HANDLE) >>> 8) : CloseReason.NONE;
    }

    /** @return the next order in time at its price. The last order links to its level. */
    public int next()
    {
        return getInt(NEXT);
    }

    /** Sets its neighbours at its price. */
    void link(final int previous, final int next)
    {
        putInt(PREVIOUS, previous);
        putInt(NEXT, next);
    }

    /** The previous order at its price. The first order links to its level. */
    int previous()
    {
        return getInt(PREVIOUS);
    }

    /** @param next the next order in the same list. */
    public void next(final int next)
    {
        putInt(NEXT, next);
    }

    /** @return the next order in the same bucket or chain by order id, or 0. */
    public int nextById()
    {
        return getInt(NEXT_BY_ID);
    }

    /** @param next order, or 0. */
    public void nextById(final int next)
    {
        putInt(NEXT_BY_ID, next);
    }

    /**
     * @return for an open order: its owner's open order with the next higher id, or 0. For an ended order: the next
     *         order in its chain by client order id, or 0.
     */
    public int nextOfAccount()
    {
        return getInt(NEXT_OF_ACCOUNT);
    }

    /** @param next order, or 0. */
    public void nextOfAccount(final int next)
    {
        putInt(NEXT_OF_ACCOUNT, next);
    }

    /** @return its owner's open order with the next lower id, or 0. */
    public int previousOfAccount()
    {
        return getInt(PREVIOUS_OF_ACCOUNT);
    }

    /** @param previous order, or 0. */
    public void previousOfAccount(final int previous)
    {
        putInt(PREVIOUS_OF_ACCOUNT, previous);
    }
}
