package io.lockstep.deploy.checker;

import java.util.List;

/**
 * One signed request. A copy resends the same bytes; a retry is a new request with the same actions.
 *
 * @param hasBinanceRule true if its API key frees a client order id when the order closes.
 * @param timestampMs from the client's skewed clock.
 * @param actions more than one for a batch, and for a cancel with a new order.
 */
record Request(
    long id, Protocol protocol, RequestKind kind, boolean hasBinanceRule, long timestampMs, List<Action> actions,
    Target target)
{
    /**
     * Identifies the order or list to change or read: by {@code orderId}, or by {@code clientId} if {@code orderId} is
     * 0.
     */
    record Target(long orderId, String clientId)
    {
        static final Target NONE = new Target(0, "");
    }

    long accountId()
    {
        return actions.get(0).accountId();
    }
}
