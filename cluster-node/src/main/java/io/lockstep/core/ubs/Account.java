package io.lockstep.core.ubs;

import io.lockstep.core.memory.Memory;
import io.lockstep.core.memory.MemoryRecord;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;

/**
 * A view of one account's record. {@link #at} moves the view to another account. The record takes two cache lines; the
 * first has the fields that every order needs.
 */
public final class Account extends MemoryRecord
{
    /** In place of a limit on its orders: it has that of all accounts. */
    public static final int LIMIT_OF_ALL = -1;

    static final int LENGTH = 128;

    private static final int ACCOUNT_ID = 0;
    private static final int ACCOUNT_SEQ = 8;
    private static final int FORGOTTEN_REQUEST_TIME_NS = 16;
    private static final int GREATEST_ID_HIGH = 24;
    private static final int GREATEST_ID_LOW = 32;
    private static final int FEE_GROUP_ID = 40;
    /** The code of its status, and the flag {@link #INDEXED}. */
    private static final int STATUS = 44;
    private static final int FIRST_ORDER = 48;
    private static final int LAST_ORDER = 52;
    private static final int OPEN_ORDER_COUNT = 56;
    private static final int RECENT_ORDER_COUNT = 60;
    private static final int LATEST_BALANCE = 64;
    private static final int FIRST_KEPT_ORDER = 68;
    private static final int KEPT_ORDER_COUNT = 72;
    /** Two records of limit, number of the span, and orders in it. */
    private static final int ORDER_RATES = 76;
    private static final int ORDER_RATE_LENGTH = 12;
    private static final int ORDER_RATE_COUNT = 2;
    private static final int SPAN = 4;
    private static final int ORDERS_IN_SPAN = 8;

    private static final int INDEXED = 1 << 8;
    private static final int ACTIVE = AccountStatus.ACTIVE.code();

    private int accountIndex;

    Account(final Memory memory)
    {
        super(memory, LENGTH);
    }

    /**
     * @param accountIndex of an account that exists.
     * @return this.
     */
    public Account at(final int accountIndex)
    {
        this.accountIndex = accountIndex;
        moveTo((long)accountIndex * LENGTH);
        return this;
    }

    /** Write the record of a new account. */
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
        for (int span = 0; span < ORDER_RATE_COUNT; span++)
        {
            orderLimit(span, LIMIT_OF_ALL);
            orderCount(span, 0, 0);
        }
        feeGroupId(feeGroupId);
        putInt(STATUS, ACTIVE);
        return this;
    }

    /** @return id on the wire. */
    public long accountId()
    {
        return getLong(ACCOUNT_ID);
    }

    /** @return place among all accounts, from 0 in order of creation. */
    public int accountIndex()
    {
        return accountIndex;
    }

    /** @return fee group; 0 pays the instrument's own rates. */
    public int feeGroupId()
    {
        return getInt(FEE_GROUP_ID);
    }

    /** @param feeGroupId new fee group; 0 pays the instrument's own rates. */
    public void feeGroupId(final int feeGroupId)
    {
        putInt(FEE_GROUP_ID, feeGroupId);
    }

    /** @return what it may do. */
    public AccountStatus status()
    {
        return AccountStatus.of(getInt(STATUS) & ~INDEXED);
    }

    /** @param status new status. */
    public void status(final AccountStatus status)
    {
        putInt(STATUS, getInt(STATUS) & INDEXED | status.code());
    }

    /** @return whether it may place and move orders. */
    public boolean isActive()
    {
        return (getInt(STATUS) & ~INDEXED) == ACTIVE;
    }

    /** @return whether its open orders are indexed by client order id and counted by instrument. */
    public boolean isIndexed()
    {
        return (getInt(STATUS) & INDEXED) != 0;
    }

    /** @param isIndexed whether its open orders are indexed. Nodes may differ in this, so it is in no snapshot. */
    public void isIndexed(final boolean isIndexed)
    {
        putInt(STATUS, getInt(STATUS) & ~INDEXED | (isIndexed ? INDEXED : 0));
    }

    /** @return sequence number of the account's latest report; 0 before the first. */
    public long accountSeq()
    {
        return getLong(ACCOUNT_SEQ);
    }

    /**
     * Take the next sequence number.
     *
     * @return sequence number for a new report.
     */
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
     * @return latest request time among its forgotten orders, NULL_VALUE for none. An unknown order that is not newer
     *         may be a repeat of one of them.
     */
    public long forgottenRequestTimeNs()
    {
        return getLong(FORGOTTEN_REQUEST_TIME_NS);
    }

    /** @param requestTimeNs of an order that is no longer remembered. */
    public void onOrderForgotten(final long requestTimeNs)
    {
        putLong(FORGOTTEN_REQUEST_TIME_NS, Math.max(forgottenRequestTimeNs(), requestTimeNs));
    }

    /**
     * Recognise a new client order id without a look-up. An id that is greater than all before it must be new.
     *
     * @param id with at least one character.
     * @return true when the id is new; false when only a look-up can tell.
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

    /** @param id of a new order of this account. */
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

    /** @return its open order with the lowest id, or 0. */
    public int firstOrder()
    {
        return getInt(FIRST_ORDER);
    }

    /** @param order its open order with the lowest id, or 0. */
    public void firstOrder(final int order)
    {
        putInt(FIRST_ORDER, order);
    }

    /** @return its open order with the highest id, or 0. */
    public int lastOrder()
    {
        return getInt(LAST_ORDER);
    }

    /** @param order its open order with the highest id, or 0. */
    public void lastOrder(final int order)
    {
        putInt(LAST_ORDER, order);
    }

    /** @return number of its open orders, over all instruments. */
    public int openOrderCount()
    {
        return getInt(OPEN_ORDER_COUNT);
    }

    /** @param change of that number. */
    public void addOpenOrders(final int change)
    {
        putInt(OPEN_ORDER_COUNT, openOrderCount() + change);
    }

    /** @return number of its orders in the window of ended orders, which all accounts share. */
    public int recentOrderCount()
    {
        return getInt(RECENT_ORDER_COUNT);
    }

    /** @param change of that number. */
    public void addRecentOrders(final int change)
    {
        putInt(RECENT_ORDER_COUNT, recentOrderCount() + change);
    }

    /** @return the oldest ended order that it keeps beyond the window, or 0. */
    public int firstKeptOrder()
    {
        return getInt(FIRST_KEPT_ORDER);
    }

    /** @return number of ended orders that it keeps beyond the window. */
    public int keptOrderCount()
    {
        return getInt(KEPT_ORDER_COUNT);
    }

    /**
     * @param firstOrder the oldest ended order that it keeps beyond the window, or 0.
     * @param count      number of such orders.
     */
    public void keptOrders(final int firstOrder, final int count)
    {
        putInt(FIRST_KEPT_ORDER, firstOrder);
        putInt(KEPT_ORDER_COUNT, count);
    }

    /**
     * @param span 0 or 1.
     * @return most orders that it may place in such a span of time; 0 for any, or {@link #LIMIT_OF_ALL}.
     */
    public int orderLimit(final int span)
    {
        return getInt(orderRate(span));
    }

    /**
     * @param span  0 or 1.
     * @param limit most orders that it may place in such a span of time; 0 for any, or {@link #LIMIT_OF_ALL}.
     */
    public void orderLimit(final int span, final int limit)
    {
        putInt(orderRate(span), limit);
    }

    /**
     * @param span   0 or 1.
     * @param number of the span that is now.
     * @return orders that it has placed in it.
     */
    public int orderCount(final int span, final int number)
    {
        return number == getInt(orderRate(span) + SPAN) ? getInt(orderRate(span) + ORDERS_IN_SPAN) : 0;
    }

    /**
     * @param span   0 or 1.
     * @param number of the span that is now.
     * @param count  of the orders that it has placed in it.
     */
    public void orderCount(final int span, final int number, final int count)
    {
        putInt(orderRate(span) + SPAN, number);
        putInt(orderRate(span) + ORDERS_IN_SPAN, count);
    }

    private static int orderRate(final int span)
    {
        return ORDER_RATES + span * ORDER_RATE_LENGTH;
    }

    /** Handle of its newest balance, which links to the one before. */
    int latestBalance()
    {
        return getInt(LATEST_BALANCE);
    }

    void latestBalance(final int handle)
    {
        putInt(LATEST_BALANCE, handle);
    }
}
