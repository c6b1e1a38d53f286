package io.lockstep.deploy.chaos.fault;

import io.lockstep.client.NoOpListener;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.chaos.topology.TestClocks;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import io.lockstep.tools.NotAppliedException;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Starts a node with a wrong clock, offers it the leadership, and checks cluster time as a client. Not thread-safe. */
final class ClockFaultExecutor
{
    private static final List<Duration> ERRORS =
        List.of(Duration.ofDays(365), Duration.ofDays(1), Duration.ofHours(1), Duration.ofMinutes(2));
    private static final Duration NEAR = Duration.ofSeconds(30);
    private static final String OFFSET_METRIC = "lockstep_clock_offset_seconds ";
    private static final int MOVE_ATTEMPTS = 5;
    private static final long ELECTION_TIMEOUT_MS = 30_000;

    private final Topology topology;
    private final RecoveryMonitor recovery;
    private final Random random;

    ClockFaultExecutor(final Topology topology, final RecoveryMonitor recovery, final Random random)
    {
        this.topology = topology;
        this.recovery = recovery;
        this.random = random;
    }

    /** The node must not lead, and cluster time must be right after it has gone. */
    void startAhead(final int node)
    {
        restart(node, randomError());
        offerLeadership(node);
        final boolean hasLed = node == topology.leader();
        topology.kill(Instance.node(node));
        TestClocks.set(node, 0);
        recovery.awaitServiceWithout(node);
        requireRightTime();
        if (hasLed)
        {
            throw new ViolationException(Instance.node(node) + " has led with a clock that was ahead");
        }
    }

    /** The node must show its offset, and must lead with the right time once its clock is stepped. */
    void startSlow(final int node)
    {
        restart(node, randomError().negated());
        awaitOffset(node, true);
        TestClocks.set(node, 0);
        awaitOffset(node, false);
        for (int attempt = 0; node != topology.leader(); attempt++)
        {
            if (MOVE_ATTEMPTS == attempt)
            {
                throw new ViolationException(Instance.node(node) + " does not lead, although its clock is right again");
            }
            offerLeadership(node);
        }
        requireRightTime();
    }

    /** Half of the clock errors are one year, because only that error exceeds the retention of transfer ids. */
    private Duration randomError()
    {
        return ERRORS.get(random.nextBoolean() ? 0 : 1 + random.nextInt(ERRORS.size() - 1));
    }

    private void restart(final int node, final Duration error)
    {
        topology.kill(Instance.node(node));
        TestClocks.set(node, (int)error.toSeconds());
        recovery.awaitRecovery();
    }

    private void offerLeadership(final int node)
    {
        final long term = Topology.term(topology.status(node));
        TextFile.write(topology.dataDir(node).resolve("move-leader-to-" + node), "");
        Await.require(ELECTION_TIMEOUT_MS, () -> Topology.term(topology.status(node)) > term,
            () -> "no election has followed the move of the leader to " + Instance.node(node));
        recovery.awaitRecovery();
    }

    /** Waits for the metric that the clock alert is based on. */
    private void awaitOffset(final int node, final boolean isOff)
    {
        Await.require(ELECTION_TIMEOUT_MS,
            () -> StatusPageClient.get(topology.statusPages().get(Instance.node(node)), "/metrics").body().lines()
                .filter((line) -> line.startsWith(OFFSET_METRIC))
                .mapToDouble((line) -> Double.parseDouble(line.substring(OFFSET_METRIC.length())))
                .anyMatch((seconds) -> isOff == Math.abs(seconds) > NEAR.toSeconds()),
            () -> "the clock offset of " + Instance.node(node) + " does not show that its clock is " +
                (isOff ? "wrong" : "right"));
    }

    /** Two deposits must be accepted, at cluster times that advance and are near the real time. */
    private void requireRightTime()
    {
        final List<Instant> times = new ArrayList<>();
        final NoOpListener observer = new NoOpListener()
        {
            @Override
            public void onCommandResult(final CommandResultDecoder result)
            {
                times.add(Instant.EPOCH.plusNanos(result.clusterTimeNs()));
            }
        };
        try (BlockingClient client = ClusterClients.connect(topology.endpoints().instance(), "admin", observer))
        {
            for (int i = 0; i < 2; i++)
            {
                new MarketSetup(client).deposit(
                    new MarketSetup.Deposit(new Markets(0).accountId(0), Markets.BASE, 1, "" + UUID.randomUUID()));
            }
        }
        catch (final NotAppliedException ex)
        {
            throw new ViolationException(ex.getMessage() + "; cluster time is " + times + " at " + Instant.now());
        }
        final Instant last = times.getLast();
        if (!last.isAfter(times.get(0)) || Duration.between(last, Instant.now()).abs().compareTo(NEAR) > 0)
        {
            throw new ViolationException("cluster time stands still or is wrong: " + times + " at " + Instant.now());
        }
    }
}
