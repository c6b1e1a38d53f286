package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.RequestId;

/**
 * Hashes an owner and a client's id, by which orders are found. A secret is part of each hash. A trader who knew it
 * could choose ids that all collide, which slows every order.
 */
final class ClientIdHash
{
    private long secret;

    void secret(final long secret)
    {
        this.secret = secret;
    }

    int of(final long accountId, final RequestId clientId)
    {
        return (int)(clientId.hash(accountId ^ secret) >>> Integer.SIZE);
    }

    int of(final Order order)
    {
        return of(order.accountId(), order.clientOrderId());
    }
}
