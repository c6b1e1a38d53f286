package io.lockstep.projection;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;

/**
 * An order's execution state. With its {@link OrderTerms}, it is enough to save and restore the order. See {@link
 * OrderInfo}.
 *
 * @param displayedQuantity the part of the leaves quantity that is visible in the book.
 * @param updateEventSeq the last event that changed the order.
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
