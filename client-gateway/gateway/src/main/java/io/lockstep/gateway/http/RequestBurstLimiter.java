package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;

import java.util.concurrent.TimeUnit;

/**
 * Bounds the requests of one connection that an event loop serves in a row. The rest wait until the loop has polled its
 * other connections. Confined to the event loop.
 */
public final class RequestBurstLimiter
{
    /** Requests per turn. */
    public static final int REQUESTS = 8;

    private int used;
    private boolean isWaiting;

    /** Takes quota for one request. If the turn is used up, returns false and runs {@code resume} in the next turn. */
    public boolean tryTake(final ChannelHandlerContext context, final Runnable resume)
    {
        if (used < REQUESTS)
        {
            used++;
            return true;
        }
        if (!isWaiting)
        {
            isWaiting = true;
            // Scheduled, because a plain task would run before the loop polls its sockets again.
            context.executor().schedule(() ->
            {
                isWaiting = false;
                used = 0;
                resume.run();
            }, 0, TimeUnit.NANOSECONDS);
        }
        return false;
    }

    /** Resets the quota, because the event loop now moves on to other connections. */
    public void onReadComplete()
    {
        if (!isWaiting)
        {
            used = 0;
        }
    }
}
