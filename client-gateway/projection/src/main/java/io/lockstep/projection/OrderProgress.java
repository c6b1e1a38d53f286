package io.lockstep.projection;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;

/**
 * Everything about an order beyond its {@link OrderTerms}, to save and restore it. See {@link OrderState}.
 *
 * @param displayedQuantity the part of the leaves quantity that the book shows.
 * @param updateEventSeq    the last event that changed the order.
 */
public record OrderProgress(
    long leavesQuantity,
    long displayedQuantity,
    long cumQuantity,
    long cumQuoteAmount,
    long workingTimeNs,
    long updateTimeNs,
    long updateEventSeq,
    OrderStatus status,
    CloseReason closeReason,
    boolean isOpen,
    long orderListId,
    int trailingDelta,
    long trailingTimeNs)
{
}
