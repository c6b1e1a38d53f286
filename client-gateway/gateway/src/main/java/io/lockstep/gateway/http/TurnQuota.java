package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;

import java.util.concurrent.TimeUnit;

/**
 * Bounds the requests of one connection that an event loop serves in a row. The rest waits until the loop has looked at
 * its other connections. Lives on the event loop.
 */
public final class TurnQuota
{
    /** Requests in a turn. */
    public static final int REQUESTS = 8;

    private int used;
    private boolean isWaiting;

    /**
     * Take the turn for one request.
     *
     * @param context of the connection.
     * @param resume  runs when the next turn begins, if this one is over.
     * @return false when this turn is over.
     */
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

    /** The loop goes on to other connections. */
    public void onReadComplete()
    {
        if (!isWaiting)
        {
            used = 0;
        }
    }
}
