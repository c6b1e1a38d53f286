package io.lockstep.gateway.model;

import io.lockstep.client.event.EventType;
import io.lockstep.projection.OrderView;

/**
 * Lets a second model start from the first model's open orders as of one event. The second model applies each later
 * event after the first model has. Orders are copied on write, so the fork starts in constant time. Confined to the
 * thread that runs both models.
 *
 * @param follower the state of the second model.
 * @param eventSeq the last event before the fork.
 */
record OrderFork(ModelState follower, long eventSeq)
{
    /**
     * Whether the second model applies events of this type. It skips all other types, because it lacks the state that
     * they change.
     */
    static boolean concerns(final EventType type)
    {
        return switch (type)
        {
            case ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, TRADE, ORDER_REPLACED, ORDER_MOVED,
                ORDER_LIST_CREATED, ORDER_PENDING, ORDER_RENAMED, ORDER_FOLLOWING, COMMAND_ATTRIBUTED,
                ORDER_OPTIONS_SET, ORDER_PEGGED, SELF_TRADE_PREVENTED, CANCEL_REQUESTED -> true;
            case GENESIS_RECORDED, ASSET_CREATED, INSTRUMENT_CREATED, ACCOUNT_CREATED, BALANCE_CHANGED,
                COMMAND_REJECTED, STATE_HASH_TAKEN, ACCOUNT_CHANGED, INSTRUMENT_STATUS_CHANGED, INSTRUMENT_UPDATED,
                FEES_CHANGED, ORDER_HOLD_RAISED, ORDER_RATES_CHANGED, CLOSURE_CHANGED, APPROVAL_RULE_CHANGED,
                APPROVAL_CHANGED, ORDER_LIMITS_CHANGED, API_KEY_CHANGED, API_KEY_REVOKED, LISTEN_KEY_CHANGED,
                SKIPPABLE -> false;
        };
    }

    /** @param order of the first model; null if it is not open. */
    void beforeChange(final OrderView order)
    {
        if (null != order && order.updateEventSeq() <= eventSeq && null == follower.orders.order(order.orderId()))
        {
            follower.orders.restore((OrderView)OrderView.snapshotOf(order));
        }
    }
}
