package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.lockstep.idle.AgentIdleStrategy;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.nio.file.Path;

/**
 * Provides the Aeron client: a shared one, its own on an external media driver, or its own on an embedded driver. It
 * closes only the resources that it created. One thread opens and closes it.
 */
final class AeronConnection implements AutoCloseable
{
    /** The number of bytes that counts as one message for {@link #onReceived}. */
    static final int MESSAGE_BYTES = 512;

    /**
     * The driver sends a status message when a quarter of the receiver window has been consumed. This many messages
     * fill less than that quarter, so the driver is woken in time.
     */
    private static final int MESSAGES_PER_WAKEUP = 32;
    private static final int EGRESS_STREAM_ID = AeronCluster.Configuration.egressStreamId();

    private final Aeron sharedAeron;
    private final String aeronDirectoryName;
    private final String clientName;
    private final ErrorHandler errorHandler;
    private MediaDriver mediaDriver;
    private DriverFolder folder;
    private Aeron aeron;
    private WakeupGroup wakeups = new WakeupGroup();
    /** Null until the caller first idles in the current group. */
    private AgentIdleStrategy idleStrategy;
    private boolean hasIdledSincePoll;
    private int messagesSinceWakeup;

    AeronConnection(
        final Aeron sharedAeron,
        final String aeronDirectoryName,
        final String clientName,
        final ErrorHandler errorHandler)
    {
        this.sharedAeron = sharedAeron;
        this.aeronDirectoryName = aeronDirectoryName;
        this.clientName = clientName;
        this.errorHandler = errorHandler;
    }

    /**
     * Returns the client, and connects if needed. Aeron closes a client whose process was paused for longer than the
     * driver timeout; that client is replaced here.
     */
    Aeron aeron()
    {
        if (null != sharedAeron)
        {
            if (sharedAeron.isClosed())
            {
                throw new IllegalStateException("the shared Aeron client is closed");
            }
            return sharedAeron;
        }
        if (null == aeron || aeron.isClosed())
        {
            close();
            open();
        }
        return aeron;
    }

    /** Whether there is currently no usable client. */
    boolean isClosed()
    {
        return null != sharedAeron ? sharedAeron.isClosed() : null == aeron || aeron.isClosed();
    }

    /** Wakes an embedded driver after an offer. A sleeping driver would not notice the new message. */
    void onOffered()
    {
        wakeups.wakeDriver();
    }

    /** Wakes the driver periodically: the sender stalls unless the driver advances the receiver window. */
    void onReceived(final int messageCount)
    {
        messagesSinceWakeup += messageCount;
        if (messagesSinceWakeup >= MESSAGES_PER_WAKEUP)
        {
            messagesSinceWakeup = 0;
            wakeups.wakeDriver();
        }
    }

    /** Makes the driver poll, since Aeron offers handshake messages internally, without a wake-up. */
    void onHandshake()
    {
        wakeups.startPolling();
    }

    /** Sleeps until a response arrives, if there was no work. On few cores the caller also runs an embedded driver. */
    void idle(final int workCount)
    {
        if (null == idleStrategy)
        {
            idleStrategy = wakeups.newAgent((streamId) -> EGRESS_STREAM_ID == streamId);
            if (WakeupGroup.HAS_FEW_CORES)
            {
                idleStrategy.borrowDriver();
            }
        }
        hasIdledSincePoll = true;
        idleStrategy.idle(workCount);
    }

    /**
     * Returns a borrowed media driver to its own thread if the caller polls without idling. The caller runs the driver
     * only while idling, so its messages would otherwise wait until the loan expires.
     */
    void onPoll()
    {
        if (null != idleStrategy && !hasIdledSincePoll)
        {
            wakeups.recallDriver();
        }
        hasIdledSincePoll = false;
    }

    private void open()
    {
        String directoryName = aeronDirectoryName;
        if (null == directoryName)
        {
            mediaDriver = MediaDriver.launch(MediaDrivers.context(null, new WakeupGroup(), errorHandler));
            directoryName = mediaDriver.aeronDirectoryName();
            folder = new DriverFolder(Path.of(directoryName));
        }

        try
        {
            wakeups = WakeupGroup.of(directoryName);
            idleStrategy = null;
            aeron = wakeups.connect(new Aeron.Context()
                .aeronDirectoryName(directoryName)
                .clientName(clientName)
                .errorHandler(errorHandler)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        }
        catch (final Exception ex)
        {
            close();
            throw ex;
        }
    }

    public void close()
    {
        wakeups.startPolling();
        CloseHelper.quietCloseAll(aeron, mediaDriver, folder);
        folder = null;
        aeron = null;
        mediaDriver = null;
    }
}
