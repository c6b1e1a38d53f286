package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.RejectCode;

/** Decides whether the events that a lagging read model lacks can change where an order id leads. */
final class ChainLagChecker
{
    /** The core remembers the last 262,144 closed orders, and an event closes at most two. */
    private static final long REMEMBERED_EVENTS = 262_144 / 2;

    private ChainLagChecker()
    {
    }

    /**
     * Whether the model already has the last word on the chain with this id, or on there being none.
     *
     * @param verdict the core's answer to the account's command or query.
     */
    static boolean isFinal(final ReadModel model, final long accountId, final long orderId, final Outcome verdict)
    {
        if (model.eventSeq() < model.restoredEventSeq())
        {
            // The parts of a loaded model are at different events.
            return false;
        }
        // The core would still know an order that had been replaced within the lag.
        final boolean wasNotReplacedSince = RejectCode.UNKNOWN_ORDER == verdict.reject() &&
            verdict.eventSeq() - model.eventSeq() < REMEMBERED_EVENTS;
        final OrderInfo latest = model.latestOfChain(orderId);
        if (null == latest)
        {
            return wasNotReplacedSince || orderId <= model.highestOrderId();
        }
        if (accountId != latest.accountId() || orderId != latest.chainOrderId())
        {
            return true;
        }
        if (((OrderView)latest).isOpen())
        {
            return wasNotReplacedSince && orderId == latest.orderId();
        }
        // The replacement of an iceberg or of a GTD order is accepted by a later event of the command.
        return model.isAtCommandBoundary() || CloseReason.REPLACED != latest.closeReason();
    }
}
