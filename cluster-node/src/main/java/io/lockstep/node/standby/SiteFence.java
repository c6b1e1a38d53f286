package io.lockstep.node.standby;

import io.aeron.driver.MediaDriver;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.UdpSettings;
import io.lockstep.node.CommandSession;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Closes the old cluster as superseded whenever it has a leader and is not closed for that reason. It runs on a thread
 * of its own, because connecting to a failing cluster takes seconds.
 */
final class SiteFence implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(SiteFence.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread = new Thread(this::run, "site-fence");
    private final StandbyConfiguration configuration;
    private final StandbyFolder folder;
    private final SiteMonitor site;
    private volatile boolean isClosed;

    SiteFence(final StandbyConfiguration configuration, final StandbyFolder folder, final SiteMonitor site)
    {
        this.configuration = configuration;
        this.folder = folder;
        this.site = site;
    }

    /** Starts fencing, unless it has started. */
    void start()
    {
        if (Thread.State.NEW == thread.getState())
        {
            thread.start();
        }
    }

    /** The nodes that answer, without those of the promoted cluster, which may have taken over the old host names. */
    SitePoll oldNodes()
    {
        return UncheckedIo.get(() ->
        {
            final String successor = folder.successor();
            return site.latest().filter((node) -> !node.restoreId().equals(successor));
        });
    }

    private void run()
    {
        int attempts = 0;
        while (!isClosed)
        {
            long pauseNs = INTERVAL_NS;
            try
            {
                final List<NodeReport> open =
                    oldNodes().claimants().stream().filter((node) -> !node.isSuperseded()).toList();
                if (!open.isEmpty())
                {
                    pauseNs = RETRY_NS;
                    // Try the nodes in rotation, because a stale leader cannot commit the closure.
                    report(closeCluster(open.get(attempts++ % open.size()).nodeId()));
                }
            }
            catch (final RuntimeException ex)
            {
                LOG.error("cannot close the old cluster; retrying: {}", ex.getMessage());
                pauseNs = RETRY_NS;
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private static void report(final RejectCode code)
    {
        if (RejectCode.NONE == code)
        {
            LOG.warn("the old cluster was running, and is now closed as superseded");
        }
        else
        {
            LOG.error("the old cluster rejects its closure with {}, and trades on; stop its nodes. A closure needs " +
                "feature level 7", code);
        }
    }

    private RejectCode closeCluster(final int leaderId)
    {
        final UdpSettings udp = configuration.asMember(configuration.dataDir()).udp();
        try (MediaDriver driver =
            MediaDriver.launch(udp.configure(MediaDrivers.context(configuration.aeronDirectoryName() + "-fence")));
            CommandSession session = LeaderConnector.connect(
                configuration, driver.aeronDirectoryName(), configuration.fenceCredentials(), leaderId))
        {
            return session.closeAsSuperseded();
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread);
    }
}
