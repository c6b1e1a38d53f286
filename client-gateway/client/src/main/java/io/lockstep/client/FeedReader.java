package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.lockstep.client.feed.BookKeeper;
import io.lockstep.client.feed.FeedListener;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the public feed over Aeron UDP into a {@link BookKeeper}. It follows all its feeds at once, and subscribes to
 * their snapshots only while the books are stale. It needs no key.
 * <p>
 * The reader has no thread. One thread owns it, and calls {@link #poll()} in its duty cycle. Polling does not allocate
 * in steady state.
 */
public final class FeedReader implements AutoCloseable
{
    static final int INCREMENT_STREAM_ID = 201;
    static final int SNAPSHOT_STREAM_ID = 202;

    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+]):(\\d{1,5})");
    /** One below the highest port, because a feed's snapshots use the next port up. */
    private static final int MAX_PORT = 65_534;

    private final BookKeeper keeper;
    private final ErrorHandler errorHandler;
    private final NanoClock nanoClock;
    private final long silenceTimeoutNs;
    private final AeronConnection connection;
    private final FeedSubscription[] increments;
    private final FeedSubscription[] snapshots;
    private final FragmentHandler incrementHandler = this::onIncrement;
    private final FragmentHandler snapshotHandler = this::onSnapshot;
    private Aeron aeron;
    private long signOfLifeTimeNs;
    private boolean hasSignOfLife;
    private boolean isSilent = true;
    private boolean isClosed;

    private FeedReader(final Context context)
    {
        keeper = new BookKeeper(context.listener);
        errorHandler = context.errorHandler;
        nanoClock = context.nanoClock;
        silenceTimeoutNs = context.silenceTimeoutNs;
        final String[] feeds = context.feeds.split(",", -1);
        increments = new FeedSubscription[feeds.length];
        snapshots = new FeedSubscription[feeds.length];
        for (int i = 0; i < feeds.length; i++)
        {
            final Matcher address = ADDRESS.matcher(feeds[i].strip());
            if (!address.matches())
            {
                throw new IllegalArgumentException("feeds must be HOST:PORT, separated by commas: " + context.feeds);
            }
            final int port = Integer.parseInt(address.group(2));
            Arguments.range("the port of a feed", port, 1, MAX_PORT);
            increments[i] = subscription(context, address.group(1) + ":" + port, INCREMENT_STREAM_ID);
            snapshots[i] = subscription(context, address.group(1) + ":" + (port + 1), SNAPSHOT_STREAM_ID);
        }
        connection = new AeronConnection(context.aeron, context.aeronDirectoryName, "lockstep-feed", errorHandler);
        aeron = connection.aeron();
    }

    /**
     * Starts a reader. It does not wait for a feed: poll until the keeper is live.
     *
     * @throws IllegalArgumentException if the configuration is incomplete or invalid.
     */
    public static FeedReader launch(final Context context)
    {
        context.validate();
        return new FeedReader(context);
    }

    /** The books. Only the reader may give it packets. */
    public BookKeeper keeper()
    {
        return keeper;
    }

    /**
     * Applies the packets that have arrived, calls the listener, and recovers. The listener must not poll or close.
     *
     * @return the number of packets read; at 0 the caller may idle.
     */
    public int poll()
    {
        if (isClosed)
        {
            return 0;
        }
        if (aeron.isClosed())
        {
            onSilence();
            unsubscribe();
            aeron = connection.aeron();
        }

        final long nowNs = nanoClock.nanoTime();
        int packetCount = 0;
        for (final FeedSubscription subscription : increments)
        {
            packetCount += subscription.poll(aeron, true, incrementHandler, nowNs);
        }
        if (hasSignOfLife)
        {
            hasSignOfLife = false;
            isSilent = false;
            signOfLifeTimeNs = nowNs;
        }
        else if (!isSilent && nowNs - signOfLifeTimeNs > silenceTimeoutNs)
        {
            onSilence();
        }
        for (final FeedSubscription subscription : snapshots)
        {
            // Subscribe to snapshots only while increments arrive, because a snapshot is useless without those that
            // follow it.
            packetCount += subscription.poll(aeron, !isSilent && !keeper.isLive(), snapshotHandler, nowNs);
        }
        connection.onReceived(packetCount);
        return packetCount;
    }

    /** Unsubscribes. The books stay readable, and become stale. */
    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            onSilence();
            unsubscribe();
            connection.close();
        }
    }

    private FeedSubscription subscription(final Context context, final String control, final int streamId)
    {
        final String host = context.responseHost.isEmpty() ? RouteResolver.localHost(control) : context.responseHost;
        return new FeedSubscription(new ChannelUriStringBuilder().media(CommonContext.UDP_MEDIA)
            .controlEndpoint(control).controlMode(CommonContext.MDC_CONTROL_MODE_DYNAMIC)
            .endpoint(host + ":0").build(), streamId, errorHandler);
    }

    private void onIncrement(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        try
        {
            hasSignOfLife |= keeper.onPacket(buffer, offset, length);
        }
        catch (final RuntimeException ex)
        {
            errorHandler.onError(ex);
        }
    }

    private void onSnapshot(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        // Ignore snapshots once live: the other feed's may be ahead of the increments, and would make the books stale
        // again.
        if (!keeper.isLive())
        {
            onIncrement(buffer, offset, length, header);
        }
    }

    private void onSilence()
    {
        isSilent = true;
        try
        {
            keeper.onSilence();
        }
        catch (final RuntimeException ex)
        {
            errorHandler.onError(ex);
        }
    }

    private void unsubscribe()
    {
        for (int i = 0; i < increments.length; i++)
        {
            increments[i].close(aeron);
            snapshots[i].close(aeron);
        }
    }

    /** The configuration of a {@link FeedReader}. */
    public static final class Context
    {
        private String feeds;
        private FeedListener listener = new FeedListener()
        {
        };
        private String responseHost = "";
        private long silenceTimeoutNs = TimeUnit.SECONDS.toNanos(1);
        private String aeronDirectoryName;
        private Aeron aeron;
        private ErrorHandler errorHandler = new PrintingErrorHandler();
        private NanoClock nanoClock = SystemNanoClock.INSTANCE;

        /** Sets the feeds of one exchange, as {@code HOST:PORT,HOST:PORT}. Required. */
        public Context feeds(final String feeds)
        {
            this.feeds = feeds;
            return this;
        }

        /** Sets the listener. Without one, read the books between polls. */
        public Context listener(final FeedListener listener)
        {
            this.listener = listener;
            return this;
        }

        /** Sets the host at which the feeds can reach this process. Default: the address that routes to them. */
        public Context responseHost(final String responseHost)
        {
            this.responseHost = responseHost;
            return this;
        }

        /** Sets how long all feeds may be silent before the books are stale. Default: 1 s, or four heartbeats. */
        public Context silenceTimeoutNs(final long silenceTimeoutNs)
        {
            this.silenceTimeoutNs = silenceTimeoutNs;
            return this;
        }

        /** Sets the directory of a running media driver. The default, null, launches an embedded driver. */
        public Context aeronDirectoryName(final String aeronDirectoryName)
        {
            this.aeronDirectoryName = aeronDirectoryName;
            return this;
        }

        /** Sets an Aeron client to share, which the reader does not close. The default, null, creates a new one. */
        public Context aeron(final Aeron aeron)
        {
            this.aeron = aeron;
            return this;
        }

        /**
         * Sets the handler for non-fatal errors: unknown hosts, malformed packets, and exceptions from the listener. It
         * is called on the polling thread or on one of Aeron's.
         */
        public Context errorHandler(final ErrorHandler errorHandler)
        {
            this.errorHandler = errorHandler;
            return this;
        }

        /** Sets the monotonic clock for timeouts. */
        public Context nanoClock(final NanoClock nanoClock)
        {
            this.nanoClock = nanoClock;
            return this;
        }

        private void validate()
        {
            JvmOptionsChecker.check(UnsafeBuffer.class.getModule());
            Arguments.given("feeds", feeds, null);
            Arguments.given("listener", listener, null);
            Arguments.given("responseHost", responseHost, null);
            Arguments.given("errorHandler", errorHandler, null);
            Arguments.given("nanoClock", nanoClock, null);
            Arguments.range("silenceTimeoutNs", silenceTimeoutNs, 1, Long.MAX_VALUE / 4);
        }
    }
}
