package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.RejectCode;

/**
 * Decides whether the events that a lagging read model has not applied yet can change which order an id resolves to.
 */
final class ChainLagChecker
{
    /** The core remembers the last 262,144 closed orders, and an event closes at most two. */
    private static final long REMEMBERED_EVENTS = 262_144 / 2;

    private ChainLagChecker()
    {
    }

    /**
     * Whether later events can no longer change the model's view of the chain with this id, or its view that no such
     * chain exists.
     *
     * @param verdict the core's answer to the account's command or query.
     */
    static boolean isFinal(final ReadModel model, final long accountId, final long orderId, final Outcome verdict)
    {
        if (model.eventSeq() < model.restoredEventSeq())
        {
            // A model that was just loaded from its file is not consistent yet: its parts are at different events.
            return false;
        }
        // The core remembers recently closed orders. If it does not know this one, it was not replaced during the lag.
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
        // An iceberg or GTD order is closed by one event, and its replacement is accepted by a later one. So a replaced
        // order only counts as the chain's end between commands.
        return model.isAtCommandBoundary() || CloseReason.REPLACED != latest.closeReason();
    }
}
