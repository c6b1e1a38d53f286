package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.RequestId;

/**
 * Hashes an account id and a client order id for order look-ups. The hash is salted with a secret, because a trader
 * could otherwise choose colliding ids and slow down every order (hash flooding).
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
        return narrow(wide(accountId, clientId));
    }

    static int narrow(final long wideHash)
    {
        return (int)(wideHash >>> Integer.SIZE);
    }

    /** Returns all 64 bits, of which {@link #of} is the upper half. A traded id is matched by this hash alone. */
    long wide(final long accountId, final RequestId clientId)
    {
        return clientId.digest(accountId, secret);
    }

    int of(final Order order)
    {
        return of(order.accountId(), order.clientOrderId());
    }
}
