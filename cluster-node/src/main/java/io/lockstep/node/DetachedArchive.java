package io.lockstep.node;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.lockstep.aeronpatch.ArchiveRequestGuard;
import io.lockstep.aeronpatch.DriverConnector;
import io.lockstep.net.MediaDrivers;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.node.tuning.AgentThreadTracker;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/** A node's media driver and archive without a consensus module, for a process that copies the nodes' data. */
public final class DetachedArchive implements AutoCloseable
{
    private final AgentThreadTracker threads = new AgentThreadTracker();
    private final NodeContexts contexts;
    private final MediaDriver mediaDriver;
    private final Archive archive;

    /**
     * Starts the driver and the archive.
     *
     * @param member describes the process as an extra member, which talks to the nodes but never joins them.
     */
    public DetachedArchive(final NodeConfiguration member, final ErrorHandler errorHandler)
    {
        contexts = new NodeContexts(member, Principals.read(member.principalsFile()), threads, errorHandler, () ->
        {
        });
        mediaDriver = MediaDriver.launch(MediaDrivers.withDistantWindow(contexts.mediaDriver()));
        try
        {
            archive = contexts.launchArchive(ArchiveRequestGuard.Policies.NONE);
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(mediaDriver);
            throw ex;
        }
    }

    public StorageContext storage()
    {
        return contexts;
    }

    /** Connects to a node's archive. The timeout applies to the connection and to each request. */
    public AeronArchive connect(final NodeConfiguration.Member node, final long timeoutNs)
    {
        return DriverConnector.connect(contexts.remoteArchive(node.archiveEndpoint()).messageTimeoutNs(timeoutNs));
    }

    /** Leaves only the driver, so that the archive's files may be changed. */
    void closeArchive()
    {
        archive.close();
    }

    /** Whether an agent has terminated. */
    public boolean hasFailed()
    {
        return null != threads.findEnded();
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(archive, mediaDriver);
    }
}
