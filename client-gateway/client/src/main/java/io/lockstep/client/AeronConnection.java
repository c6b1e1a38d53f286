package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.driver.MediaDriver;
import io.lockstep.idle.WakeupGroup;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;

import java.io.File;

/**
 * An Aeron client to use: somebody else's, an own one at a running media driver, or an own one with a media driver in
 * this process. Only what is own is closed. Opened and closed by one thread.
 */
final class AeronConnection implements AutoCloseable
{
    /** Fewer messages than fill a quarter of a receiver window, at which the driver sends a status message. */
    private static final int MESSAGES_PER_WAKEUP = 32;

    private final Aeron sharedAeron;
    private final String aeronDirectoryName;
    private final String clientName;
    private final ErrorHandler errorHandler;
    private MediaDriver mediaDriver;
    private Thread folderRemoval;
    private Aeron aeron;
    private WakeupGroup wakeups = new WakeupGroup();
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
     * The client, opened when it is not. A process that was stopped for longer than the driver's timeout finds its own
     * client closed by Aeron; this opens a new one.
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

    /** Is there no usable client at the moment? */
    boolean isClosed()
    {
        return null != sharedAeron ? sharedAeron.isClosed() : null == aeron || aeron.isClosed();
    }

    /** A driver in this process sleeps until it is told of an offer. */
    void onOffered()
    {
        wakeups.wakeDriver();
    }

    /** The sender stalls unless the driver sees that the receiver window has moved. */
    void onReceived(final int messageCount)
    {
        messagesSinceWakeup += messageCount;
        if (messagesSinceWakeup >= MESSAGES_PER_WAKEUP)
        {
            messagesSinceWakeup = 0;
            wakeups.wakeDriver();
        }
    }

    /** Aeron offers the messages of a handshake itself, so the driver has to poll for them. */
    void onHandshake()
    {
        wakeups.startPolling();
    }

    private void open()
    {
        String directoryName = aeronDirectoryName;
        if (null == directoryName)
        {
            mediaDriver = MediaDriver.launch(new WakeupGroup().configure(new MediaDriver.Context())
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .errorHandler(errorHandler));
            directoryName = mediaDriver.aeronDirectoryName();
            removeAtExit(new File(directoryName));
        }

        try
        {
            wakeups = WakeupGroup.of(directoryName);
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

    /**
     * The folder takes tens of megabytes of shared memory. A program that ends by a signal does not close its client,
     * so the folder is removed then, too. Only the files go: whoever still sends at that moment can go on.
     */
    private void removeAtExit(final File folder)
    {
        folderRemoval = new Thread(() -> IoUtil.delete(folder, true), "lockstep-folder-removal");
        try
        {
            Runtime.getRuntime().addShutdownHook(folderRemoval);
        }
        catch (final IllegalStateException ex)
        {
            folderRemoval = null; // the process is ending already
        }
    }

    private void forgetRemoval()
    {
        try
        {
            if (null != folderRemoval)
            {
                Runtime.getRuntime().removeShutdownHook(folderRemoval);
            }
        }
        catch (final IllegalStateException ex)
        {
            // The process is ending, and the folder with it.
        }
        folderRemoval = null;
    }

    /** {@inheritDoc} */
    public void close()
    {
        wakeups.startPolling();
        CloseHelper.quietCloseAll(aeron, mediaDriver);
        forgetRemoval();
        aeron = null;
        mediaDriver = null;
    }
}
