package io.lockstep.node.standby;

import io.lockstep.node.CommandSession;
import io.lockstep.node.security.Principals;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Tells the leader how far the copy has fsynced the log, whenever the result of a withdrawal waits for that. It has a
 * thread of its own, because connecting to a failing cluster takes seconds.
 */
final class LogAcknowledger implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(LogAcknowledger.class);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Thread thread = new Thread(this::run, "log-acknowledger");
    private final Thread copier = Thread.currentThread();
    private final StandbyConfiguration configuration;
    private final StandbyFolder folder;
    private volatile Progress progress = new Progress(null, 0);
    private volatile boolean isClosed;

    private record Progress(NodeReport leader, long logPosition)
    {
    }

    /** Call it on the thread that calls {@link #onCopied}, and close it before the copy's media driver. */
    LogAcknowledger(final StandbyConfiguration configuration, final StandbyFolder folder)
    {
        this.configuration = configuration;
        this.folder = folder;
        thread.start();
    }

    /** @param leader null unless the copy follows its history. */
    void onCopied(final NodeReport leader, final long logPosition)
    {
        final boolean hasGrown = logPosition != progress.logPosition();
        progress = new Progress(leader, logPosition);
        if (hasGrown)
        {
            LockSupport.unpark(thread);
        }
    }

    private void run()
    {
        while (!isClosed)
        {
            final NodeReport leader = progress.leader();
            if (null != leader && (leader.isFenced() || leader.canBeFenced() && folder.isFenceDue()))
            {
                try (CommandSession session = LeaderConnector.connect(configuration, configuration.aeronDirectoryName(),
                    Principals.read(configuration.principalsFile()).nodeCredentials(), leader.nodeId()))
                {
                    serve(session, leader.termId());
                }
                catch (final RuntimeException ex)
                {
                    LOG.warn("cannot acknowledge withdrawals to node {}: {}", leader.nodeId(), ex.getMessage());
                }
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private void serve(final CommandSession session, final long termId)
    {
        final long connectedNs = System.nanoTime();
        boolean isFenceDue = folder.isFenceDue();
        long ackedPosition = 0;
        for (Progress now = progress; !isClosed && (null == now.leader() || termId == now.leader().termId());
            now = progress)
        {
            final long requestedPosition = session.poll();
            // Trust only a report requested after this session connected. An older one may describe a cluster that
            // another one has replaced at the same address.
            final boolean isFollowed = null != now.leader() && now.leader().requestedNs() - connectedNs > 0;
            if (isFollowed && isFenceDue)
            {
                setFence(session);
                isFenceDue = false;
            }
            if (isFollowed && requestedPosition > ackedPosition)
            {
                if (now.logPosition() > ackedPosition && session.acknowledge(now.logPosition()))
                {
                    ackedPosition = now.logPosition();
                }
                LockSupport.unpark(copier);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void setFence(final CommandSession session)
    {
        final RejectCode code = session.setPayoutFence();
        if (RejectCode.NONE != code)
        {
            throw new IllegalStateException("SetPayoutFence was rejected with " + code);
        }
        folder.isFenceDue(false);
        LOG.info("the payout fence is set: the results of withdrawals now wait for this standby");
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread);
    }
}
