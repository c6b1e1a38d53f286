package io.lockstep.gateway.api.order;

import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Generates client order ids for orders that have none. They are unique across gateways and restarts. Thread-safe. */
public final class ClientOrderIdGenerator
{
    private static final int RADIX = 36;

    private final String prefix = "lk" + Long.toString(new SecureRandom().nextLong() >>> 1, RADIX) + '-';
    private final AtomicLong count = new AtomicLong();

    public String next()
    {
        return prefix + Long.toString(count.incrementAndGet(), RADIX);
    }
}
