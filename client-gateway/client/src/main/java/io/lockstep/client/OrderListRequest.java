package io.lockstep.client;

import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.SelfTradePrevention;

/**
 * The fields for {@link ExchangeClient#newOrderList(OrderListRequest)}. A request is mutable, and is not retained after
 * the call, so it can be reused. Setters return {@code this}. Not thread-safe.
 * <p>
 * The list's account, instrument and self-trade prevention apply to all of its orders; their own values are ignored.
 */
public final class OrderListRequest
{
    long accountId;
    long requestTimeNs;
    int instrumentId;
    ContingencyType contingencyType;
    SelfTradePrevention selfTradePrevention;
    CharSequence clientListId;
    final OrderRequest first = new OrderRequest();
    final OrderRequest second = new OrderRequest();
    final OrderRequest third = new OrderRequest();
    int firstTrailingDelta;
    int secondTrailingDelta;
    int thirdTrailingDelta;

    /** Creates an empty request; see {@link #reset()}. */
    public OrderListRequest()
    {
        reset();
    }

    /** Resets the list to OCO with the default self-trade prevention, and clears all other fields and the orders. */
    public OrderListRequest reset()
    {
        accountId = 0;
        requestTimeNs = ExchangeCommands.NOW;
        instrumentId = 0;
        contingencyType = ContingencyType.OCO;
        selfTradePrevention = SelfTradePrevention.NULL_VAL;
        clientListId = null;
        first.reset();
        second.reset();
        third.reset();
        return trailingDeltas(0, 0, 0);
    }

    /** Sets the account: 1 to 2^53 - 1. */
    public OrderListRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the instrument: 1 or greater. */
    public OrderListRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /**
     * Sets the list type. Default: OCO. OPO and OPOCO are as OTO and OTOCO, but their pending orders have no quantity:
     * they sell what the working order has bought.
     */
    public OrderListRequest contingencyType(final ContingencyType contingencyType)
    {
        this.contingencyType = contingencyType;
        return this;
    }

    /** Sets the self-trade prevention mode. The default, NULL_VAL, means the exchange's default: EXPIRE_TAKER. */
    public OrderListRequest selfTradePrevention(final SelfTradePrevention selfTradePrevention)
    {
        this.selfTradePrevention = selfTradePrevention;
        return this;
    }

    /**
     * Sets the client list id: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . : /}. It must be unique among the
     * account's open lists.
     */
    public OrderListRequest clientListId(final CharSequence clientListId)
    {
        this.clientListId = clientListId;
        return this;
    }

    /**
     * Returns the first order, for the caller to fill in. In an OCO it is the take-profit leg: LIMIT_MAKER, TAKE_PROFIT
     * or TAKE_PROFIT_LIMIT. In other lists it is the working order: LIMIT or LIMIT_MAKER.
     */
    public OrderRequest first()
    {
        return first;
    }

    /**
     * Returns the second order, for the caller to fill in. In an OCO it is the stop-loss leg: STOP_LOSS or
     * STOP_LOSS_LIMIT. In an OTO it is placed when the first order is filled. In an OTOCO it is the take-profit leg,
     * placed together with the third order.
     */
    public OrderRequest second()
    {
        return second;
    }

    /** Returns the third order, for the caller to fill in. Only an OTOCO or OPOCO has one: the stop-loss leg. */
    public OrderRequest third()
    {
        return third;
    }

    /**
     * Turns the list's stop orders into trailing stops, as in {@link ExchangeClient#newTrailingStop}. Each argument is
     * the trailing delta of the corresponding order, in basis points; 0 means that the order does not trail.
     */
    public OrderListRequest trailingDeltas(final int first, final int second, final int third)
    {
        firstTrailingDelta = first;
        secondTrailingDelta = second;
        thirdTrailingDelta = third;
        return this;
    }

    /** Whether this is an OCO without trailing stops, which fits the original NewOrderList message. */
    boolean isPlainPair()
    {
        return ContingencyType.OCO == contingencyType && 0 == (firstTrailingDelta | secondTrailingDelta);
    }

    boolean hasThird()
    {
        return ContingencyType.OTOCO == contingencyType || ContingencyType.OPOCO == contingencyType;
    }

    public ContingencyType contingencyType()
    {
        return contingencyType;
    }

    public CharSequence clientListId()
    {
        return clientListId;
    }

    /** See {@link OrderRequest#requestTimeNs(long)}. */
    public OrderListRequest requestTimeNs(final long requestTimeNs)
    {
        Arguments.range("requestTimeNs", requestTimeNs, 0, Long.MAX_VALUE);
        this.requestTimeNs = requestTimeNs;
        return this;
    }
}
