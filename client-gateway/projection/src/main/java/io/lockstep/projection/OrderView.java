package io.lockstep.projection;

import io.lockstep.sbe.CloseReasons;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.nio.charset.StandardCharsets;

/**
 * An order as projected from the events. Only its {@link OrderProjection} changes it. There may be millions, so enums
 * are stored as ordinals, the client order id as bytes, and the fields that a plain limit order lacks in a second
 * object.
 */
public final class OrderView implements OrderInfo
{
    /** The value of {@code replacedOrderId} if this order is not a replacement. */
    public static final long NO_ORDER = 0;

    private static final long AT_CREATION = -1;
    private static final RareFields DEFAULTS = new RareFields();
    private static final OrderStatus[] STATUSES = OrderStatus.values();
    private static final CloseReason[] CLOSE_REASONS = CloseReason.values();
    private static final Side[] SIDES = Side.values();
    private static final OrderType[] ORDER_TYPES = OrderType.values();
    private static final TimeInForce[] TIMES_IN_FORCE = TimeInForce.values();
    private static final SelfTradePrevention[] SELF_TRADE_MODES = SelfTradePrevention.values();

    /** Links of {@link LinkedOrders}. */
    OrderView previous;
    OrderView next;

    private final long orderId;
    private final long accountId;
    private final long createTimeNs;
    private final long replacedOrderId;
    private final int instrumentId;
    private final byte side;
    private final byte orderType;
    private final byte timeInForce;
    private final byte selfTradePrevention;
    private byte[] clientOrderId;
    private RareFields rare = DEFAULTS;
    private long price;
    private long quantity;
    private long leavesQuantity;
    private long displayedQuantity;
    private long cumQuantity;
    private long cumQuoteAmount;
    private long updateTimeNs;
    private long updateEventSeq;
    private byte status = (byte)OrderStatus.NEW.ordinal();
    private byte closeReason = (byte)CloseReason.NONE.ordinal();
    private boolean isOpen = true;

    private static final class RareFields implements Cloneable
    {
        private long quoteQuantity = NONE;
        private long stopPrice = NONE;
        private long displayQuantity = NONE;
        private long expireTimeNs = NONE;
        private long workingTimeNs = AT_CREATION;
        private long orderListId = NO_LIST;
        private long trailingTimeNs = NONE;
        private int trailingDelta;
        private String oldClientOrderId = "";
        private String cancelClientOrderId = "";
        private boolean isCancelledByStaff;
        private OrderExtras extras = OrderExtras.NONE;

        private RareFields copy()
        {
            try
            {
                return (RareFields)clone();
            }
            catch (final CloneNotSupportedException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    }

    OrderView(final OrderTerms terms)
    {
        orderId = terms.orderId();
        accountId = terms.accountId();
        instrumentId = terms.instrumentId();
        clientOrderId = terms.clientOrderId().getBytes(StandardCharsets.ISO_8859_1);
        price = terms.price();
        quantity = terms.quantity();
        leavesQuantity = NONE == quantity ? 0 : quantity;
        side = (byte)terms.side().ordinal();
        orderType = (byte)terms.orderType().ordinal();
        timeInForce = (byte)terms.timeInForce().ordinal();
        selfTradePrevention = (byte)terms.selfTradePrevention().ordinal();
        createTimeNs = terms.createTimeNs();
        replacedOrderId = terms.replacedOrderId();
        rareTerms(terms.quoteQuantity(), terms.stopPrice(), terms.displayQuantity(), terms.expireTimeNs());
    }

    /** Nearly every order is created by this constructor, so it allocates no temporary objects. */
    OrderView(final OrderAcceptedDecoder event)
    {
        orderId = event.orderId();
        accountId = event.accountId();
        instrumentId = event.instrumentId();
        clientOrderId = clientOrderIdOf(event);
        price = event.price();
        quantity = event.quantity();
        leavesQuantity = NONE == quantity ? 0 : quantity;
        side = (byte)event.side().ordinal();
        orderType = (byte)event.orderType().ordinal();
        timeInForce = (byte)event.timeInForce().ordinal();
        selfTradePrevention = (byte)event.selfTradePrevention().ordinal();
        createTimeNs = event.eventHeader().clusterTimeNs();
        replacedOrderId = NO_ORDER;
        rareTerms(event.quoteQuantity(), event.stopPrice(), event.displayQuantity(), event.expireTimeNs());
    }

    private OrderView(final OrderView other)
    {
        orderId = other.orderId;
        accountId = other.accountId;
        createTimeNs = other.createTimeNs;
        replacedOrderId = other.replacedOrderId;
        instrumentId = other.instrumentId;
        side = other.side;
        orderType = other.orderType;
        timeInForce = other.timeInForce;
        selfTradePrevention = other.selfTradePrevention;
        clientOrderId = other.clientOrderId;
        rare = DEFAULTS == other.rare ? DEFAULTS : other.rare.copy();
        price = other.price;
        quantity = other.quantity;
        leavesQuantity = other.leavesQuantity;
        displayedQuantity = other.displayedQuantity;
        cumQuantity = other.cumQuantity;
        cumQuoteAmount = other.cumQuoteAmount;
        updateTimeNs = other.updateTimeNs;
        updateEventSeq = other.updateEventSeq;
        status = other.status;
        closeReason = other.closeReason;
        isOpen = other.isOpen;
    }

    private static byte[] clientOrderIdOf(final OrderAcceptedDecoder event)
    {
        int length = 0;
        while (length < OrderAcceptedDecoder.clientOrderIdLength() && 0 != event.clientOrderId(length))
        {
            length++;
        }
        final byte[] id = new byte[length];
        event.buffer().getBytes(event.offset() + OrderAcceptedDecoder.clientOrderIdEncodingOffset(), id);
        return id;
    }

    private void rareTerms(
        final long quoteQuantity, final long stopPrice, final long displayQuantity, final long expireTimeNs)
    {
        if (NONE != quoteQuantity || NONE != stopPrice || NONE != displayQuantity || NONE != expireTimeNs)
        {
            rare = new RareFields();
            rare.quoteQuantity = quoteQuantity;
            rare.stopPrice = stopPrice;
            rare.displayQuantity = displayQuantity;
            rare.expireTimeNs = expireTimeNs;
        }
    }

    /** Restores a saved order. */
    public OrderView(final OrderTerms terms, final OrderProgress progress)
    {
        this(terms);
        leavesQuantity = progress.leavesQuantity();
        displayedQuantity = progress.displayedQuantity();
        cumQuantity = progress.cumQuantity();
        cumQuoteAmount = progress.cumQuoteAmount();
        status(progress.status());
        closeReason = (byte)progress.closeReason().ordinal();
        isOpen = progress.isOpen();
        workingTimeNs(progress.workingTimeNs());
        updated(progress.updateTimeNs(), progress.updateEventSeq());
        join(progress.orderListId());
        trail(progress.trailingDelta(), progress.trailingTimeNs());
    }

    /** Restores a saved order. */
    public OrderView(final OrderTerms terms, final OrderProgress progress, final OrderExtras extras)
    {
        this(terms, progress);
        extras(extras);
    }

    /**
     * Returns a copy for another thread. Other implementations of {@link OrderInfo} are immutable and are not copied.
     */
    public static OrderInfo snapshotOf(final OrderInfo order)
    {
        return order instanceof OrderView view ? new OrderView(view) : order;
    }

    /** Gives a copy the trailing distance and time that a later event has set. */
    public OrderView withTrailOf(final OrderInfo later)
    {
        trail(later.trailingDelta(), later.trailingTimeNs());
        return this;
    }

    public OrderView cancelledByStaff(final boolean isByStaff)
    {
        if (isByStaff != isCancelledByStaff())
        {
            writableRare().isCancelledByStaff = isByStaff;
        }
        return this;
    }

    @Override
    public boolean isCancelledByStaff()
    {
        return rare.isCancelledByStaff;
    }

    /** Gives a copy the ids that an order has only during the event that cancels or renames it. Either may be empty. */
    public OrderView withRequestIds(final String cancelId, final String oldId)
    {
        cancelClientOrderId(cancelId);
        if (!oldId.isEmpty())
        {
            writableRare().oldClientOrderId = oldId;
        }
        return this;
    }

    public OrderTerms terms()
    {
        return new OrderTerms(
            orderId, accountId, instrumentId, clientOrderId(), price, quantity, quoteQuantity(), stopPrice(),
            displayQuantity(), expireTimeNs(), side(), orderType(), timeInForce(), selfTradePrevention(), createTimeNs,
            replacedOrderId);
    }

    public OrderProgress progress()
    {
        return new OrderProgress(
            leavesQuantity, displayedQuantity, cumQuantity, cumQuoteAmount, workingTimeNs(), updateTimeNs,
            updateEventSeq, status(), closeReason(), isOpen, orderListId(), trailingDelta(), trailingTimeNs());
    }

    private RareFields writableRare()
    {
        if (DEFAULTS == rare)
        {
            rare = new RareFields();
        }
        return rare;
    }

    private void status(final OrderStatus newStatus)
    {
        status = (byte)newStatus.ordinal();
    }

    private void workingTimeNs(final long timeNs)
    {
        if (timeNs != workingTimeNs())
        {
            writableRare().workingTimeNs = timeNs;
        }
    }

    void join(final long orderListId)
    {
        if (orderListId != orderListId())
        {
            writableRare().orderListId = orderListId;
        }
    }

    void trail(final int trailingDelta, final long trailingTimeNs)
    {
        if (trailingDelta != trailingDelta() || trailingTimeNs != trailingTimeNs())
        {
            writableRare().trailingDelta = trailingDelta;
            rare.trailingTimeNs = trailingTimeNs;
        }
    }

    void extras(final OrderExtras extras)
    {
        if (extras != extras() && !extras.equals(extras()))
        {
            writableRare().extras = extras;
        }
    }

    void cancelClientOrderId(final String id)
    {
        if (!id.equals(cancelClientOrderId()))
        {
            writableRare().cancelClientOrderId = id;
        }
    }

    /** Sets the terms that become known when a pending order is placed, or when a pegged stop triggers. */
    void resolve(final long newPrice, final long newQuantity)
    {
        price = newPrice;
        quantity = newQuantity;
        leavesQuantity = newQuantity;
    }

    void updated(final long timeNs, final long eventSeq)
    {
        updateTimeNs = timeNs;
        updateEventSeq = eventSeq;
    }

    /** Marks the order as pending until the working order of its list is filled. */
    void pend()
    {
        status(OrderStatus.PENDING_NEW);
        workingTimeNs(NONE);
    }

    void accept(final long timeNs)
    {
        if (isConditional())
        {
            status(OrderStatus.PENDING_TRIGGER);
            workingTimeNs(NONE);
        }
        else
        {
            startWorking(timeNs);
        }
    }

    void startWorking(final long timeNs)
    {
        status(OrderStatus.NEW);
        workingTimeNs(timeNs);
        displayedQuantity = nextDisplayed();
    }

    /** The quantity to display when the order enters the book, or when an iceberg's peak is replenished. */
    private long nextDisplayed()
    {
        final boolean canRest = (TimeInForce.GTC == timeInForce() || TimeInForce.GTD == timeInForce()) &&
            NONE != price && NONE != quantity && OrderStatus.PENDING_TRIGGER != status() &&
            OrderStatus.PENDING_NEW != status();
        if (!canRest)
        {
            return 0;
        }
        return NONE == displayQuantity() ? leavesQuantity : Math.min(displayQuantity(), leavesQuantity);
    }

    private long displayedAfter(final long taken)
    {
        final long left = displayedQuantity - taken;
        return left > 0 ? left : nextDisplayed();
    }

    /** A maker fills from its displayed quantity; a taker, or an order in an auction, from its whole quantity. */
    void fill(final TradeDecoder trade, final boolean isMaker)
    {
        final boolean isBuyer = Side.BUY == side();
        cumQuantity = isBuyer ? trade.buyerCumQuantity() : trade.sellerCumQuantity();
        cumQuoteAmount = isBuyer ? trade.buyerCumQuoteAmount() : trade.sellerCumQuoteAmount();
        leavesQuantity = isBuyer ? trade.buyerLeavesQuantity() : trade.sellerLeavesQuantity();
        displayedQuantity = isMaker ? displayedAfter(trade.quantity()) : nextDisplayed();
        // In older events, the leaves quantity of an order by quote quantity may have overflowed, even to 0. Such an
        // order is still open if its remaining budget covers another fill of this size. Orders in those events were
        // never decremented.
        isOpen = 0 != leavesQuantity || (NONE == quantity && 0 == extras().decrementedQuantity() &&
            quoteQuantity() - cumQuoteAmount >= trade.quoteAmount());
        status(isOpen ? OrderStatus.PARTIALLY_FILLED : OrderStatus.FILLED);
    }

    void move(final long newPrice)
    {
        price = newPrice;
        displayedQuantity = nextDisplayed();
    }

    /** An amendment reduces the hidden quantity first. Self-trade prevention reduces a maker's displayed quantity. */
    void reduce(final OrderReducedDecoder reduced, final boolean isTaker)
    {
        quantity = reduced.quantity();
        leavesQuantity = reduced.leavesQuantity();
        if (CloseReason.SELF_TRADE == reduced.closeReason())
        {
            extras(extras().decrementedBy(reduced.reducedQuantity()));
        }
        if (isTaker)
        {
            displayedQuantity = nextDisplayed();
        }
        else if (CloseReason.SELF_TRADE == reduced.closeReason())
        {
            displayedQuantity = displayedAfter(reduced.reducedQuantity());
        }
        else
        {
            displayedQuantity = Math.min(displayedQuantity, leavesQuantity);
        }
    }

    void rename(final String newClientOrderId)
    {
        writableRare().oldClientOrderId = clientOrderId();
        clientOrderId = newClientOrderId.getBytes(StandardCharsets.ISO_8859_1);
    }

    void clearOldClientOrderId()
    {
        if (DEFAULTS != rare)
        {
            rare.oldClientOrderId = "";
        }
    }

    void close(final OrderClosedDecoder closed)
    {
        cumQuantity = closed.cumQuantity();
        cumQuoteAmount = closed.cumQuoteAmount();
        close(closed.orderStatus(), CloseReasons.exact(closed));
    }

    void close(final OrderStatus finalStatus, final CloseReason reason)
    {
        status(finalStatus);
        closeReason = (byte)reason.ordinal();
        displayedQuantity = 0;
        isOpen = false;
    }

    public boolean isOpen()
    {
        return isOpen;
    }

    /** The quantity currently visible in the book. */
    public long displayedQuantity()
    {
        return displayedQuantity;
    }

    /** As {@link OrderProgress#leavesQuantity}. */
    public long leavesQuantity()
    {
        return leavesQuantity;
    }

    /** The {@link #clientOrderId} in ISO 8859-1, without a copy. Do not change the array. */
    public byte[] clientOrderIdBytes()
    {
        return clientOrderId;
    }

    /** The last event that changed the order. */
    public long updateEventSeq()
    {
        return updateEventSeq;
    }

    /** The order that this one replaced, or {@link #NO_ORDER}. */
    public long replacedOrderId()
    {
        return replacedOrderId;
    }

    @Override
    public long orderId()
    {
        return orderId;
    }

    @Override
    public long accountId()
    {
        return accountId;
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
    public long createTimeNs()
    {
        return createTimeNs;
    }

    @Override
    public long updateTimeNs()
    {
        return updateTimeNs;
    }

    @Override
    public int instrumentId()
    {
        return instrumentId;
    }

    @Override
    public String clientOrderId()
    {
        return new String(clientOrderId, StandardCharsets.ISO_8859_1);
    }

    @Override
    public String oldClientOrderId()
    {
        return rare.oldClientOrderId;
    }

    @Override
    public String cancelClientOrderId()
    {
        return rare.cancelClientOrderId;
    }

    @Override
    public OrderExtras extras()
    {
        return rare.extras;
    }

    @Override
    public long quoteQuantity()
    {
        return rare.quoteQuantity;
    }

    @Override
    public long stopPrice()
    {
        return rare.stopPrice;
    }

    @Override
    public long displayQuantity()
    {
        return rare.displayQuantity;
    }

    @Override
    public long expireTimeNs()
    {
        return rare.expireTimeNs;
    }

    @Override
    public long orderListId()
    {
        return rare.orderListId;
    }

    @Override
    public long trailingTimeNs()
    {
        return rare.trailingTimeNs;
    }

    @Override
    public int trailingDelta()
    {
        return rare.trailingDelta;
    }

    @Override
    public long workingTimeNs()
    {
        return AT_CREATION == rare.workingTimeNs ? createTimeNs : rare.workingTimeNs;
    }

    @Override
    public OrderStatus status()
    {
        return STATUSES[status];
    }

    @Override
    public CloseReason closeReason()
    {
        return CLOSE_REASONS[closeReason];
    }

    @Override
    public Side side()
    {
        return SIDES[side];
    }

    @Override
    public OrderType orderType()
    {
        return ORDER_TYPES[orderType];
    }

    @Override
    public TimeInForce timeInForce()
    {
        return TIMES_IN_FORCE[timeInForce];
    }

    @Override
    public SelfTradePrevention selfTradePrevention()
    {
        return SELF_TRADE_MODES[selfTradePrevention];
    }
}
