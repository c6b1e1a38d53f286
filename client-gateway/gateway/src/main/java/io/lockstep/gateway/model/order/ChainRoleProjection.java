package io.lockstep.gateway.model.order;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayQueue;

/**
 * Derives from the events the chain role of each closed order that the core remembers. The core itself records these
 * roles only from feature level 9 on. Not thread-safe.
 */
public final class ChainRoleProjection
{
    /**
     * The core remembers 262,144 closed orders. The extra capacity covers orders that close after the core has sent its
     * report.
     */
    static final int CAPACITY = 327_680;

    private final EventView view = new EventView();
    private final OrderFieldValues fields = new OrderFieldValues();
    /** The open orders that have continued a chain. */
    private final Long2ObjectHashMap<ChainRole> openRoles = new Long2ObjectHashMap<>();
    /** The latest closed orders that were of a chain, or were replaced. */
    private final Long2ObjectHashMap<ChainRole> closedRoles = new Long2ObjectHashMap<>();
    private final LongArrayQueue closingOrder = new LongArrayQueue();
    /** The orders from this id to the highest were placed since the last gap. */
    private long lowestOrderId;
    private long highestOrderId;
    private boolean isSkippingCommand;
    /**
     * Whether the current command has not placed an order yet: it has emitted no event, or only events that announce
     * its order.
     */
    private boolean isCommandsFirstOrder = true;
    /** The replaced order and the chain id of the current command. Their events may arrive in either order. */
    private long replacedOrderId = OrderInfo.NONE;
    private long chainOrderId = OrderInfo.NONE;

    public void apply(final DirectBuffer buffer, final int offset)
    {
        view.wrap(buffer, offset);
        if (isSkippingCommand)
        {
            isSkippingCommand = 0 == view.header().lastOfCommand();
            return;
        }
        switch (view.templateId())
        {
            case OrderOptionsSetDecoder.TEMPLATE_ID -> onOptions(view.options());
            case OrderPendingDecoder.TEMPLATE_ID -> onPlaced(view.pending().orderId());
            case OrderAcceptedDecoder.TEMPLATE_ID -> onPlaced(view.accepted().orderId());
            case OrderReplacedDecoder.TEMPLATE_ID ->
            {
                onReplaced(view.replaced().replacedOrderId());
                onPlaced(view.replaced().orderId());
            }
            case OrderClosedDecoder.TEMPLATE_ID -> onClosed(view.closed());
            case TradeDecoder.TEMPLATE_ID -> onTrade(view.trade());
            default -> view.requireKnownOrSkippable();
        }
        isCommandsFirstOrder &= OrderOptionsSetDecoder.TEMPLATE_ID == view.templateId() ||
            OrderListCreatedDecoder.TEMPLATE_ID == view.templateId();
        if (0 != view.header().lastOfCommand())
        {
            onCommandEnd();
        }
    }

    /** Events are missing before the next one, which may be in the middle of a command. */
    public void onGap()
    {
        // Forget the role of the order that the interrupted command replaced, because it may have begun a chain.
        closedRoles.remove(replacedOrderId);
        replacedOrderId = OrderInfo.NONE;
        chainOrderId = OrderInfo.NONE;
        openRoles.clear();
        lowestOrderId = Long.MAX_VALUE;
        isSkippingCommand = true;
        isCommandsFirstOrder = true;
    }

    /**
     * Returns {@link ChainRole#UNKNOWN} until the events have decided the role of this closed order. For a replaced
     * order that was placed in a gap, {@link ChainRole#NONE} says only that it began no chain.
     */
    public ChainRole roleOf(final OrderInfo closed)
    {
        final long orderId = closed.orderId();
        if (orderId > highestOrderId || orderId == replacedOrderId)
        {
            return ChainRole.UNKNOWN;
        }
        // Whether an order began a chain is known only from its replacement. Any other role is fixed when the order is
        // placed.
        final boolean mayBeFirst = CloseReason.REPLACED == closed.closeReason();
        final boolean isUndecided = mayBeFirst || orderId < lowestOrderId;
        final ChainRole ofOpen = openRoles.getOrDefault(orderId, isUndecided ? ChainRole.UNKNOWN : ChainRole.NONE);

        return closedRoles.getOrDefault(orderId, ofOpen);
    }

    /** The orders that it holds. */
    int size()
    {
        return openRoles.size() + closedRoles.size();
    }

    private void onOptions(final OrderOptionsSetDecoder event)
    {
        final ChainRole role = ChainRole.of(OrderFieldsCodec.get(event, fields));
        if (ChainRole.NONE != role)
        {
            openRoles.put(event.orderId(), role);
            chainOrderId = fields.get(OrderField.CHAIN_ORDER_ID);
        }
    }

    private void onPlaced(final long orderId)
    {
        // A pending order of a list is accepted long after it was placed, so only a command's first order counts.
        if (isCommandsFirstOrder && orderId > highestOrderId)
        {
            lowestOrderId = Math.min(lowestOrderId, orderId);
        }
        highestOrderId = Math.max(highestOrderId, orderId);
    }

    private void onClosed(final OrderClosedDecoder event)
    {
        if (CloseReason.REPLACED == event.closeReason())
        {
            onReplaced(event.orderId());
        }
        else
        {
            close(event.orderId());
        }
    }

    private void onTrade(final TradeDecoder event)
    {
        if (0 == event.buyerLeavesQuantity())
        {
            close(event.buyerOrderId());
        }
        if (0 == event.sellerLeavesQuantity())
        {
            close(event.sellerOrderId());
        }
    }

    private void onReplaced(final long orderId)
    {
        replacedOrderId = orderId;
        openRoles.putIfAbsent(orderId, ChainRole.NONE);
        close(orderId);
    }

    private void onCommandEnd()
    {
        if (OrderInfo.NONE != replacedOrderId && replacedOrderId == chainOrderId)
        {
            closedRoles.put(replacedOrderId, ChainRole.FIRST);
        }
        isCommandsFirstOrder = true;
        replacedOrderId = OrderInfo.NONE;
        chainOrderId = OrderInfo.NONE;
    }

    private void close(final long orderId)
    {
        final ChainRole role = openRoles.remove(orderId);
        if (null != role)
        {
            closedRoles.put(orderId, role);
            closingOrder.addLong(orderId);
            if (closingOrder.size() > CAPACITY)
            {
                closedRoles.remove(closingOrder.pollLong());
            }
        }
    }
}
