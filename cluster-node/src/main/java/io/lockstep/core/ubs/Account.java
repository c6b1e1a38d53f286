package io.lockstep.core.ubs;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;

/**
 * A flyweight over one account's off-heap record. {@link #at} moves it to another account. The record takes two cache
 * lines; the first has the fields that every order needs.
 */
public final class Account extends OffHeapRecord
{
    /** Sentinel order rate limit: the account uses the exchange-wide limit. */
    public static final int EXCHANGE_WIDE = -1;

    static final int LENGTH = 128;

    private static final int ACCOUNT_ID = 0;
    private static final int ACCOUNT_SEQ = 8;
    private static final int FORGOTTEN_REQUEST_TIME_NS = 16;
    private static final int GREATEST_ID_HIGH = 24;
    private static final int GREATEST_ID_LOW = 32;
    private static final int FEE_GROUP_ID = 40;
    /** Holds the status code and the flag {@link #INDEXED}. */
    private static final int STATUS = 44;
    private static final int FIRST_ORDER = 48;
    private static final int LAST_ORDER = 52;
    private static final int OPEN_ORDER_COUNT = 56;
    private static final int RECENT_ORDER_COUNT = 60;
    private static final int LATEST_BALANCE = 64;
    private static final int FIRST_KEPT_ORDER = 68;
    private static final int KEPT_ORDER_COUNT = 72;
    /** Two entries (ten seconds, one day) of three ints each: limit, window number, and orders in that window. */
    private static final int ORDER_RATES = 76;
    private static final int ORDER_RATE_LENGTH = 12;
    private static final int ORDER_RATE_COUNT = 2;
    private static final int SPAN = 4;
    private static final int ORDERS_IN_SPAN = 8;

    private static final int LAST_KEPT_ORDER = 100;
    /** One byte of the hashed client order id of each of the last eight kept orders. */
    private static final int KEPT_ID_TAGS = 104;
    private static final long EVERY_BYTE = 0x0101_0101_0101_0101L;
    private static final int INDEXED = 1 << 8;
    private static final int ACTIVE = AccountStatus.ACTIVE.code();

    private int accountIndex;

    static
    {
        Invariants.require(ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT <= Long.BYTES, "each kept order has a tag");
    }

    Account(final OffHeapMemory memory)
    {
        super(memory, LENGTH);
    }

    /** Moves this flyweight to an existing account, and returns it. */
    public Account at(final int accountIndex)
    {
        this.accountIndex = accountIndex;
        moveTo(Integer.toUnsignedLong(accountIndex) * LENGTH);
        return this;
    }

    Account create(final long accountId, final int feeGroupId)
    {
        putLong(ACCOUNT_ID, accountId);
        putLong(ACCOUNT_SEQ, 0);
        putLong(FORGOTTEN_REQUEST_TIME_NS, Quantities.NULL_VALUE);
        putLong(GREATEST_ID_HIGH, 0);
        putLong(GREATEST_ID_LOW, 0);
        putInt(FIRST_ORDER, 0);
        putInt(LAST_ORDER, 0);
        putInt(OPEN_ORDER_COUNT, 0);
        putInt(RECENT_ORDER_COUNT, 0);
        putInt(LATEST_BALANCE, UBSCore.NO_BALANCE);
        putInt(FIRST_KEPT_ORDER, 0);
        putInt(KEPT_ORDER_COUNT, 0);
        putInt(LAST_KEPT_ORDER, 0);
        putLong(KEPT_ID_TAGS, 0);
        for (int span = 0; span < ORDER_RATE_COUNT; span++)
        {
            orderLimit(span, EXCHANGE_WIDE);
            orderCount(span, 0, 0);
        }
        feeGroupId(feeGroupId);
        putInt(STATUS, ACTIVE);
        return this;
    }

    public long accountId()
    {
        return getLong(ACCOUNT_ID);
    }

    /** Returns the account's dense index, assigned from 0 in order of creation. */
    public int accountIndex()
    {
        return accountIndex;
    }

    /** Returns the fee group; 0 pays each instrument's own rates. */
    public int feeGroupId()
    {
        return getInt(FEE_GROUP_ID);
    }

    public void feeGroupId(final int feeGroupId)
    {
        putInt(FEE_GROUP_ID, feeGroupId);
    }

    public AccountStatus status()
    {
        return AccountStatus.of(getInt(STATUS) & ~INDEXED);
    }

    public void status(final AccountStatus status)
    {
        putInt(STATUS, getInt(STATUS) & INDEXED | status.code());
    }

    /** Whether the account may place and move orders. */
    public boolean isActive()
    {
        return (getInt(STATUS) & ~INDEXED) == ACTIVE;
    }

    /** Whether the account's open orders are indexed by client order id and counted per instrument. */
    public boolean isIndexed()
    {
        return (getInt(STATUS) & INDEXED) != 0;
    }

    /** This flag may differ between nodes, so it is not part of snapshots. */
    public void isIndexed(final boolean isIndexed)
    {
        putInt(STATUS, getInt(STATUS) & ~INDEXED | (isIndexed ? INDEXED : 0));
    }

    /** Returns the sequence number of the account's latest execution report; 0 before the first. */
    public long accountSeq()
    {
        return getLong(ACCOUNT_SEQ);
    }

    /** Increments and returns the sequence number for a new execution report. */
    public long nextAccountSeq()
    {
        final long accountSeq = accountSeq() + 1;
        accountSeq(accountSeq);
        return accountSeq;
    }

    void accountSeq(final long accountSeq)
    {
        putLong(ACCOUNT_SEQ, accountSeq);
    }

    /**
     * Returns the latest request time among the account's evicted orders, NULL_VALUE for none. A new order whose
     * request time is not later than this may be a resend of an evicted order.
     */
    public long forgottenRequestTimeNs()
    {
        return getLong(FORGOTTEN_REQUEST_TIME_NS);
    }

    public void onOrderForgotten(final long requestTimeNs)
    {
        putLong(FORGOTTEN_REQUEST_TIME_NS, Math.max(forgottenRequestTimeNs(), requestTimeNs));
    }

    /**
     * Whether a non-empty client order id sorts above all earlier ids of the account, which proves it new without a
     * look-up. False means that a look-up is needed.
     */
    public boolean isGreatestId(final RequestId id)
    {
        return isGreatest(id.orderHigh(), id.orderLow());
    }

    private boolean isGreatest(final long high, final long low)
    {
        return high > getLong(GREATEST_ID_HIGH) ||
            (high == getLong(GREATEST_ID_HIGH) && low > getLong(GREATEST_ID_LOW));
    }

    /** Records a new order's client order id for {@link #isGreatestId}. */
    public void onClientOrderId(final RequestId id)
    {
        final long high = id.orderHigh();
        final long low = id.orderLow();
        if (isGreatest(high, low))
        {
            putLong(GREATEST_ID_HIGH, high);
            putLong(GREATEST_ID_LOW, low);
        }
    }

    /** Returns the account's open order with the lowest id, or 0. */
    public int firstOrder()
    {
        return getInt(FIRST_ORDER);
    }

    public void firstOrder(final int order)
    {
        putInt(FIRST_ORDER, order);
    }

    /** Returns the account's open order with the highest id, or 0. */
    public int lastOrder()
    {
        return getInt(LAST_ORDER);
    }

    public void lastOrder(final int order)
    {
        putInt(LAST_ORDER, order);
    }

    /** Returns the number of open orders over all instruments. */
    public int openOrderCount()
    {
        return getInt(OPEN_ORDER_COUNT);
    }

    public void addOpenOrders(final int change)
    {
        putInt(OPEN_ORDER_COUNT, openOrderCount() + change);
    }

    /** Returns the number of the account's orders in the shared window of closed orders. */
    public int recentOrderCount()
    {
        return getInt(RECENT_ORDER_COUNT);
    }

    public void addRecentOrders(final int change)
    {
        putInt(RECENT_ORDER_COUNT, recentOrderCount() + change);
    }

    /**
     * Returns the oldest closed order that the account has kept after its eviction from the shared window of recently
     * closed orders, or 0.
     */
    public int firstKeptOrder()
    {
        return getInt(FIRST_KEPT_ORDER);
    }

    /**
     * Returns how many closed orders the account has kept after their eviction from the shared window of recently
     * closed orders.
     */
    public int keptOrderCount()
    {
        return getInt(KEPT_ORDER_COUNT);
    }

    public void keptOrders(final int firstOrder, final int count)
    {
        putInt(FIRST_KEPT_ORDER, firstOrder);
        putInt(KEPT_ORDER_COUNT, count);
    }

    /** Returns the latest kept order. Valid only while there is one. */
    public int lastKeptOrder()
    {
        return getInt(LAST_KEPT_ORDER);
    }

    /** Records the latest kept order, also for {@link #mayHaveKept}. */
    public void onOrderKept(final int order, final RequestId clientOrderId)
    {
        putInt(LAST_KEPT_ORDER, order);
        putLong(KEPT_ID_TAGS, getLong(KEPT_ID_TAGS) << Byte.SIZE | tag(clientOrderId));
    }

    /** Returns false if no kept order has this id. That saves reading them, which is a cache miss for each. */
    public boolean mayHaveKept(final RequestId clientOrderId)
    {
        if (0 == keptOrderCount())
        {
            return false;
        }
        // A byte of the difference is 0 where a tag matches.
        final long difference = getLong(KEPT_ID_TAGS) ^ tag(clientOrderId) * EVERY_BYTE;
        return 0 != (difference - EVERY_BYTE & ~difference & EVERY_BYTE << 7);
    }

    /** It needs no salt, because a collision costs only the reads of the account's few kept orders. */
    private static long tag(final RequestId clientOrderId)
    {
        return clientOrderId.hash(0) & 0xFF;
    }

    /**
     * Returns the order rate limit for a span (0: ten seconds, 1: one day): a count, 0 for unlimited, or
     * {@link #EXCHANGE_WIDE}.
     */
    public int orderLimit(final int span)
    {
        return getInt(orderRate(span));
    }

    public void orderLimit(final int span, final int limit)
    {
        putInt(orderRate(span), limit);
    }

    /**
     * Returns the number of orders placed in one rate limit window, or 0 if the stored count belongs to another window.
     *
     * @param span 0 for ten seconds, 1 for one day.
     * @param number the window's number: cluster time divided by the length of the span.
     */
    public int orderCount(final int span, final int number)
    {
        return number == getInt(orderRate(span) + SPAN) ? getInt(orderRate(span) + ORDERS_IN_SPAN) : 0;
    }

    public void orderCount(final int span, final int number, final int count)
    {
        putInt(orderRate(span) + SPAN, number);
        putInt(orderRate(span) + ORDERS_IN_SPAN, count);
    }

    private static int orderRate(final int span)
    {
        return ORDER_RATES + span * ORDER_RATE_LENGTH;
    }

    /** Returns the handle of the account's newest balance, the head of a linked list of all its balances. */
    int latestBalance()
    {
        return getInt(LATEST_BALANCE);
    }

    void latestBalance(final int handle)
    {
        putInt(LATEST_BALANCE, handle);
    }
}
