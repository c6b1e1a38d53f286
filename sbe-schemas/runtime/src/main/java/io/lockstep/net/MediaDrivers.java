package io.lockstep.net;

import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clock.SlewedClock;
import io.lockstep.idle.WakeupGroup;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.DatagramChannel;

import static java.net.StandardSocketOptions.SO_RCVBUF;

/** The contexts of embedded media drivers. Each driver has one thread, and owns its directory. */
public final class MediaDrivers
{
    private static final int WINDOWS_PER_RECEIVE_BUFFER = 4;
    private static final int WIDE_WINDOW_LENGTH = 1 << 20;
    /**
     * The flow control window for another site. One window arrives per round trip, so this carries 84 MB/s at a round
     * trip of 50 ms.
     */
    private static final int DISTANT_WINDOW_LENGTH = 4 << 20;

    private MediaDrivers()
    {
    }

    /**
     * A driver that polls. It deletes its directory when it starts and when it stops.
     *
     * @param directory null or empty for a new one in shared memory.
     */
    public static MediaDriver.Context context(final String directory)
    {
        return new MediaDriver.Context()
            .aeronDirectoryName(
                null == directory || directory.isEmpty() ? CommonContext.generateRandomDirName() : directory)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .socketRcvbufLength(receiveBufferLength(Configuration.INITIAL_WINDOW_LENGTH_DEFAULT))
            .threadingMode(ThreadingMode.SHARED);
    }

    /**
     * Returns the socket receive buffer length. Aeron's default equals its flow control window, but the kernel adds
     * overhead to each datagram, and so would drop part of a full window. This asks for more, but stays within the
     * kernel's limit, because Aeron warns about a larger request.
     */
    private static int receiveBufferLength(final int windowLength)
    {
        final int configured = Configuration.socketRcvbufLength();
        if (null != System.getProperty(Configuration.SOCKET_RCVBUF_LENGTH_PROP_NAME))
        {
            return configured;
        }
        try (DatagramChannel probe = DatagramChannel.open())
        {
            probe.setOption(SO_RCVBUF, WINDOWS_PER_RECEIVE_BUFFER * windowLength);
            return Math.max(configured, probe.getOption(SO_RCVBUF));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Widens the flow control window of a driver that follows the events, as far as the kernel allows. Aeron's default
     * holds 500 events, and on a busy host each window costs a round trip through four threads that wait for a core.
     */
    public static MediaDriver.Context withWideWindow(final MediaDriver.Context context)
    {
        return withWindow(context, WIDE_WINDOW_LENGTH);
    }

    /** Widens the window of a driver that copies from another site, as far as the kernel allows. */
    public static MediaDriver.Context withDistantWindow(final MediaDriver.Context context)
    {
        return withWindow(context, DISTANT_WINDOW_LENGTH);
    }

    private static MediaDriver.Context withWindow(final MediaDriver.Context context, final int windowLength)
    {
        if (null != System.getProperty(Configuration.INITIAL_WINDOW_LENGTH_PROP_NAME))
        {
            return context;
        }
        final int bufferLength = receiveBufferLength(windowLength);
        return context.socketRcvbufLength(bufferLength)
            .initialWindowLength(Math.max(context.initialWindowLength(), bufferLength / WINDOWS_PER_RECEIVE_BUFFER));
    }

    /** A driver that sleeps until the group wakes it, and that survives steps of the system clock. */
    public static MediaDriver.Context context(
        final String directory, final WakeupGroup wakeups, final ErrorHandler errorHandler)
    {
        return wakeups.configure(context(directory)).epochClock(SlewedClock.INSTANCE).errorHandler(errorHandler);
    }
}
