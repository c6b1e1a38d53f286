package io.lockstep.deploy.checker;

import java.util.List;

/**
 * The bytes that a client signs. A copy is the same request again; a retry is a new one with the same actions.
 *
 * @param hasBinanceRule whether its API key frees a client order id when the order closes.
 * @param timestampMs    by the client's clock.
 * @param actions        several for a batch, and for a cancel with a new order.
 */
record Request(
    long id, Way way, Kind kind, boolean hasBinanceRule, long timestampMs, List<Action> actions, Target target)
{
    /** How the request names the order or list that it changes or reads: by the exchange's id, unless that is 0. */
    record Target(long orderId, String clientId)
    {
        static final Target NONE = new Target(0, "");
    }

    long accountId()
    {
        return actions.get(0).accountId();
    }
}
