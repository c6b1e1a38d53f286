package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.util.concurrent.TimeUnit;

/** One stream of one feed. It subscribes without blocking, and tries again after a failure such as an unknown host. */
final class FeedSubscription
{
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int FRAGMENT_LIMIT = 64;

    private final String channel;
    private final int streamId;
    private final ErrorHandler errorHandler;
    private long registrationId = Aeron.NULL_VALUE;
    private Subscription subscription;
    private boolean hasFailed;
    private long failureTimeNs;

    FeedSubscription(final String channel, final int streamId, final ErrorHandler errorHandler)
    {
        this.channel = channel;
        this.streamId = streamId;
        this.errorHandler = errorHandler;
    }

    /** Subscribes or unsubscribes as wanted, and returns the number of packets read. */
    int poll(final Aeron aeron, final boolean isWanted, final FragmentHandler handler, final long nowNs)
    {
        if (null == subscription)
        {
            subscribe(aeron, isWanted, nowNs);
            return 0;
        }
        if (isWanted)
        {
            return subscription.poll(handler, FRAGMENT_LIMIT);
        }
        close(aeron);
        return 0;
    }

    /** @param aeron the client of the last poll; it may be closed. */
    void close(final Aeron aeron)
    {
        if (Aeron.NULL_VALUE != registrationId && !aeron.isClosed())
        {
            aeron.asyncRemoveSubscription(registrationId);
        }
        CloseHelper.quietClose(subscription);
        subscription = null;
        registrationId = Aeron.NULL_VALUE;
    }

    private void subscribe(final Aeron aeron, final boolean isWanted, final long nowNs)
    {
        try
        {
            if (Aeron.NULL_VALUE != registrationId)
            {
                subscription = aeron.getSubscription(registrationId);
                registrationId = null == subscription ? registrationId : Aeron.NULL_VALUE;
            }
            else if (isWanted && (!hasFailed || nowNs - failureTimeNs >= RETRY_INTERVAL_NS))
            {
                registrationId = aeron.asyncAddSubscription(channel, streamId);
            }
        }
        catch (final AeronException ex)
        {
            registrationId = Aeron.NULL_VALUE;
            hasFailed = true;
            failureTimeNs = nowNs;
            errorHandler.onError(ex);
        }
    }
}
