package io.lockstep.deploy.chaos.payout;

/** One request for a payout. Its copies are equal to it, and a retry has a later time. */
record Withdrawal(String id, long accountId, long amount, Route route, long requestTimeMs)
{
    enum Route
    {
        HOLD, HTTP, KAFKA
    }

    Withdrawal retry(final long nowMs)
    {
        return new Withdrawal(id, accountId, amount, route, Math.max(requestTimeMs + 1, nowMs));
    }
}
