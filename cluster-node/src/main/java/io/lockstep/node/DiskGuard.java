package io.lockstep.node;

import io.lockstep.node.security.Principals;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.StoppableLoop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Makes the exchange reject new orders while no majority of the nodes has room on its disk. The leader decides, and
 * sends SetDiskGuard through the log. It compares its verdict with the replicated state, so a new leader continues
 * where the previous one stopped.
 */
final class DiskGuard extends StoppableLoop
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** A peer's last answer counts for this long, so that one timeout does not stop trading. */
    private static final long ANSWER_LIFETIME_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long COMMAND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final NodeConfiguration configuration;
    private final Principals principals;
    private final ServiceStatus status;
    private final DiskMonitor disk;
    private final BooleanSupplier isReadyLeader;
    private final IngressThrottle throttle;
    private final DiskSpace[] answers;
    private final long[] answeredNs;

    DiskGuard(
        final NodeConfiguration configuration,
        final Principals principals,
        final ServiceStatus status,
        final DiskMonitor disk,
        final BooleanSupplier isReadyLeader,
        final IngressThrottle throttle)
    {
        super("disk-guard");
        this.configuration = configuration;
        this.principals = principals;
        this.status = status;
        this.disk = disk;
        this.isReadyLeader = isReadyLeader;
        this.throttle = throttle;
        answers = new DiskSpace[configuration.members().size()];
        answeredNs = new long[answers.length];
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            try
            {
                disk.sample();
                guard();
            }
            catch (final RuntimeException ex)
            {
                if (!isStopped())
                {
                    NodeLog.LOG.warn("the disk guard failed and will retry: {}", ex.toString());
                }
            }
            pause(INTERVAL_NS);
        }
    }

    private void guard()
    {
        final boolean wasFull = status.isDiskFull();
        // A leader that is configured without a reserve never sets the guard, but still lifts it.
        final boolean hasReserve = 0 != configuration.diskReservePercent();
        final boolean isInCharge =
            isReadyLeader.getAsBoolean() && status.featureLevel() >= CommandKind.SET_DISK_GUARD.featureLevel;
        final List<DiskSpace> disks = isInCharge && hasReserve ? poll() : List.of();
        throttle.enable(wasFull && DiskSpace.isCritical(disks, answers.length));

        final boolean isFull = DiskSpace.isFull(disks, answers.length, wasFull);
        if (isInCharge && isFull != wasFull && !isStopped())
        {
            try (CommandSession session = CommandSession.connect(configuration.aeronDirectoryName(),
                configuration.ingressEndpoints(), configuration.self().host(), principals.nodeCredentials(),
                COMMAND_TIMEOUT_NS))
            {
                // A node that was deposed meanwhile must not overrule its successor.
                if (isReadyLeader.getAsBoolean())
                {
                    session.setDiskGuard(isFull);
                    NodeLog.LOG.warn(isFull ? "the disks are nearly full, and new orders are rejected: {}" :
                        "new orders are accepted again: {}", disks);
                }
            }
        }
    }

    private List<DiskSpace> poll()
    {
        final List<DiskSpace> disks = new ArrayList<>(List.of(disk.space()));
        for (int id = 0; id < answers.length && !isStopped(); id++)
        {
            final NodeStatus peer = id == configuration.nodeId() ?
                NodeStatus.SILENT : PeerHttpClient.status(configuration.members().get(id));
            if (peer.hasAnswered())
            {
                answers[id] = DiskSpace.of(peer);
                answeredNs[id] = System.nanoTime();
            }
            if (null != answers[id] && System.nanoTime() - answeredNs[id] < ANSWER_LIFETIME_NS)
            {
                disks.add(answers[id]);
            }
        }
        return disks;
    }
}
