package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;

/** An order as the event stream tells it. Mutable; only the read model's thread touches it. */
final class OrderView implements OrderState, HistoryEntry
{
    private static final long NO_ORDER = 0;

    private final long orderId;
    private final long accountId;
    private final int instrumentId;
    private final long quoteQuantity;
    private final long stopPrice;
    private final long displayQuantity;
    private final long expireTimeNs;
    private final Side side;
    private final OrderType orderType;
    private final TimeInForce timeInForce;
    private final SelfTradePrevention selfTradePrevention;
    private final long createTimeNs;
    private final long replacedOrderId;
    private String clientOrderId;
    private String oldClientOrderId = "";
    private long price;
    private long quantity;
    private long leavesQuantity;
    private long shownQuantity;
    private long cumQuantity;
    private long cumQuoteAmount;
    private long workingTimeNs;
    private long updateTimeNs;
    private long updateEventSeq;
    private OrderStatus status = OrderStatus.NEW;
    private CloseReason closeReason = CloseReason.NONE;
    private boolean open = true;
    private long orderListId = NO_LIST;
    private int trailingDelta;
    private long trailingTimeNs = NONE;

    OrderView(final OrderAcceptedDecoder accepted, final long timeNs, final long eventSeq)
    {
        orderId = accepted.orderId();
        accountId = accepted.accountId();
        instrumentId = accepted.instrumentId();
        clientOrderId = accepted.clientOrderId();
        price = accepted.price();
        quantity = accepted.quantity();
        quoteQuantity = accepted.quoteQuantity();
        stopPrice = accepted.stopPrice();
        displayQuantity = accepted.displayQuantity();
        expireTimeNs = accepted.expireTimeNs();
        side = accepted.side();
        orderType = accepted.orderType();
        timeInForce = accepted.timeInForce();
        selfTradePrevention = accepted.selfTradePrevention();
        replacedOrderId = NO_ORDER;
        createTimeNs = timeNs;
        begin(isConditional(), timeNs, eventSeq);
    }

    OrderView(final OrderPendingDecoder pending, final long timeNs, final long eventSeq)
    {
        this(new OrderTerms(
            pending.orderId(), pending.accountId(), pending.instrumentId(), pending.clientOrderId(), pending.price(),
            pending.quantity(), NONE, pending.stopPrice(), pending.displayQuantity(), NONE, pending.side(),
            pending.orderType(), pending.timeInForce(), pending.selfTradePrevention(), timeNs, NO_ORDER));
        trailingDelta = pending.trailingDelta();
        leavesQuantity = quantity;
        pend();
        updated(timeNs, eventSeq);
    }

    OrderView(final OrderReplacedDecoder replaced, final long timeNs, final long eventSeq)
    {
        orderId = replaced.orderId();
        accountId = replaced.accountId();
        instrumentId = replaced.instrumentId();
        clientOrderId = replaced.clientOrderId();
        price = replaced.price();
        quantity = replaced.quantity();
        quoteQuantity = NONE;
        stopPrice = NONE;
        displayQuantity = NONE;
        expireTimeNs = NONE;
        side = replaced.side();
        orderType = replaced.orderType();
        timeInForce = replaced.timeInForce();
        selfTradePrevention = replaced.selfTradePrevention();
        replacedOrderId = replaced.replacedOrderId();
        createTimeNs = timeNs;
        begin(false, timeNs, eventSeq);
    }

    /** As it is known from elsewhere than from its events; {@link #image} or a snapshot has the rest. */
    OrderView(final OrderTerms terms)
    {
        orderId = terms.orderId();
        accountId = terms.accountId();
        instrumentId = terms.instrumentId();
        clientOrderId = terms.clientOrderId();
        price = terms.price();
        quantity = terms.quantity();
        quoteQuantity = terms.quoteQuantity();
        stopPrice = terms.stopPrice();
        displayQuantity = terms.displayQuantity();
        expireTimeNs = terms.expireTimeNs();
        side = terms.side();
        orderType = terms.orderType();
        timeInForce = terms.timeInForce();
        selfTradePrevention = terms.selfTradePrevention();
        createTimeNs = terms.createTimeNs();
        replacedOrderId = terms.replacedOrderId();
    }

    /** Take what a snapshot has. Of the times of its changes it has but the first; others count as its own time. */
    void restore(
        final long leaves,
        final long shown,
        final long filled,
        final long filledAmount,
        final boolean isWaiting,
        final MissingHistory missing)
    {
        leavesQuantity = leaves;
        shownQuantity = shown;
        cumQuantity = filled;
        cumQuoteAmount = filledAmount;
        status = isWaiting ? OrderStatus.PENDING_TRIGGER :
            0 == filled ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
        workingTimeNs = isWaiting ? NONE : createTimeNs;
        updated(0 == filled ? createTimeNs : missing.timeNs(), missing.eventSeq());
    }

    /** Writes what is known, or makes another. */
    static OrderView image(final ModelImage image, final OrderView known)
    {
        final OrderTerms terms = (image.isReading() ? OrderTerms.NONE : known.terms()).image(image);
        final OrderView order = image.isReading() ? new OrderView(terms) : known;
        order.leavesQuantity = image.value(order.leavesQuantity);
        order.shownQuantity = image.value(order.shownQuantity);
        order.cumQuantity = image.value(order.cumQuantity);
        order.cumQuoteAmount = image.value(order.cumQuoteAmount);
        order.workingTimeNs = image.value(order.workingTimeNs);
        order.updateTimeNs = image.value(order.updateTimeNs);
        order.updateEventSeq = image.value(order.updateEventSeq);
        order.status = OrderStatus.get(image.code(order.status.value()));
        order.closeReason = CloseReason.get(image.code(order.closeReason.value()));
        order.open = image.value(order.open);
        order.orderListId = image.value(order.orderListId);
        order.trailingDelta = image.isSince(2) ? image.value(order.trailingDelta) : 0;
        order.trailingTimeNs = image.isSince(5) ? image.value(order.trailingTimeNs) : NONE;
        return order;
    }

    private OrderTerms terms()
    {
        return new OrderTerms(
            orderId, accountId, instrumentId, clientOrderId, price, quantity, quoteQuantity, stopPrice,
            displayQuantity, expireTimeNs, side, orderType, timeInForce, selfTradePrevention, createTimeNs,
            replacedOrderId);
    }

    private void begin(final boolean isWaiting, final long timeNs, final long eventSeq)
    {
        leavesQuantity = NONE == quantity ? 0 : quantity;
        status = isWaiting ? OrderStatus.PENDING_TRIGGER : OrderStatus.NEW;
        workingTimeNs = isWaiting ? NONE : timeNs;
        shownQuantity = nextShown();
        updated(timeNs, eventSeq);
    }

    /** It waits for the working order of its list. */
    void pend()
    {
        status = OrderStatus.PENDING_NEW;
        workingTimeNs = NONE;
    }

    /** The working order of its list was filled. */
    void place(final long timeNs, final long eventSeq)
    {
        begin(isConditional(), timeNs, eventSeq);
    }

    /** It changed. */
    void updated(final long timeNs, final long eventSeq)
    {
        updateTimeNs = timeNs;
        updateEventSeq = eventSeq;
    }

    /** Whether what it does not trade at once stands in the book. */
    private boolean canRest()
    {
        return (TimeInForce.GTC == timeInForce || TimeInForce.GTD == timeInForce) && NONE != price &&
            NONE != quantity && OrderStatus.PENDING_TRIGGER != status;
    }

    /** What it shows when it comes to rest, or when all that it showed is gone. */
    private long nextShown()
    {
        if (!canRest())
        {
            return 0;
        }
        return NONE == displayQuantity ? leavesQuantity : Math.min(displayQuantity, leavesQuantity);
    }

    /** The last trade has reached its stop price. */
    void trigger(final long timeNs)
    {
        status = OrderStatus.NEW;
        workingTimeNs = timeNs;
        shownQuantity = nextShown();
    }

    /**
     * A fill. A resting order is filled out of what it shows; one that has just arrived, or is in an auction, out of
     * all that it has.
     */
    void fill(
        final long fillQuantity,
        final long cumQuantity,
        final long cumQuoteAmount,
        final long leavesQuantity,
        final boolean isWhole)
    {
        this.cumQuantity = cumQuantity;
        this.cumQuoteAmount = cumQuoteAmount;
        this.leavesQuantity = leavesQuantity;
        shownQuantity = isWhole ? nextShown() : shownAfter(fillQuantity);
        if (0 == leavesQuantity)
        {
            // A market order by quote amount may go on after this; then the next fill or its close corrects the status.
            status = OrderStatus.FILLED;
            open = false;
        }
        else
        {
            status = OrderStatus.PARTIALLY_FILLED;
        }
    }

    private long shownAfter(final long taken)
    {
        final long left = shownQuantity - taken;
        return left > 0 ? left : nextShown();
    }

    /** At another price, where it arrives whole. */
    void move(final long newPrice)
    {
        price = newPrice;
        shownQuantity = nextShown();
    }

    /**
     * It shrank. Its owner takes from what is hidden first; self-trade prevention takes from a resting order what it
     * shows, from one that has just arrived anything.
     */
    void reduce(final OrderReducedDecoder reduced, final boolean isWhole)
    {
        quantity = reduced.quantity();
        leavesQuantity = reduced.leavesQuantity();
        if (isWhole)
        {
            shownQuantity = nextShown();
        }
        else if (CloseReason.SELF_TRADE == reduced.closeReason())
        {
            shownQuantity = shownAfter(reduced.reducedQuantity());
        }
        else
        {
            shownQuantity = Math.min(shownQuantity, leavesQuantity);
        }
    }

    void rename(final String newClientOrderId)
    {
        oldClientOrderId = clientOrderId;
        clientOrderId = newClientOrderId;
    }

    /** All were told of its other id. */
    void forgetOldId()
    {
        oldClientOrderId = "";
    }

    @Override
    public String oldClientOrderId()
    {
        return oldClientOrderId;
    }

    void close(
        final long cumQuantity, final long cumQuoteAmount, final OrderStatus status, final CloseReason closeReason)
    {
        this.cumQuantity = cumQuantity;
        this.cumQuoteAmount = cumQuoteAmount;
        end(status, closeReason);
    }

    void end(final OrderStatus status, final CloseReason closeReason)
    {
        this.status = status;
        this.closeReason = closeReason;
        shownQuantity = 0;
        open = false;
    }

    /** What stands in the book for everybody to see. */
    long shownQuantity()
    {
        return shownQuantity;
    }

    boolean isOpen()
    {
        return open;
    }

    @Override
    public long eventSeq()
    {
        return updateEventSeq;
    }

    /** The order whose place it took; 0 for none. */
    long replacedOrderId()
    {
        return replacedOrderId;
    }

    /** It was placed with others. */
    void join(final OrderListView list)
    {
        orderListId = list.orderListId();
    }

    @Override
    public int trailingDelta()
    {
        return trailingDelta;
    }

    void trailingDelta(final int trailingDelta)
    {
        this.trailingDelta = trailingDelta;
    }

    @Override
    public long trailingTimeNs()
    {
        return trailingTimeNs;
    }

    /** It follows the price from now on. */
    void follow(final long timeNs)
    {
        trailingTimeNs = timeNs;
    }

    @Override
    public long orderListId()
    {
        return orderListId;
    }

    @Override
    public long orderId()
    {
        return orderId;
    }

    @Override
    public long entryId()
    {
        return orderId;
    }

    @Override
    public long timeNs()
    {
        return updateTimeNs;
    }

    @Override
    public long accountId()
    {
        return accountId;
    }

    @Override
    public int instrumentId()
    {
        return instrumentId;
    }

    @Override
    public String clientOrderId()
    {
        return clientOrderId;
    }

    @Override
    public long price()
    {
        return price;
    }

    @Override
    public long quantity()
    {
        return quantity;
    }

    @Override
    public long quoteQuantity()
    {
        return quoteQuantity;
    }

    @Override
    public long stopPrice()
    {
        return stopPrice;
    }

    @Override
    public long displayQuantity()
    {
        return displayQuantity;
    }

    @Override
    public long expireTimeNs()
    {
        return expireTimeNs;
    }

    @Override
    public long cumQuantity()
    {
        return cumQuantity;
    }

    @Override
    public long cumQuoteAmount()
    {
        return cumQuoteAmount;
    }

    @Override
    public OrderStatus status()
    {
        return status;
    }

    @Override
    public CloseReason closeReason()
    {
        return closeReason;
    }

    @Override
    public Side side()
    {
        return side;
    }

    @Override
    public OrderType orderType()
    {
        return orderType;
    }

    @Override
    public TimeInForce timeInForce()
    {
        return timeInForce;
    }

    @Override
    public SelfTradePrevention selfTradePrevention()
    {
        return selfTradePrevention;
    }

    @Override
    public long createTimeNs()
    {
        return createTimeNs;
    }

    @Override
    public long workingTimeNs()
    {
        return workingTimeNs;
    }

    @Override
    public long updateTimeNs()
    {
        return updateTimeNs;
    }
}
