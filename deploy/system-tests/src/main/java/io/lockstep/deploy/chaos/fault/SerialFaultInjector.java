package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.InstalledTopology;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Injects one fault at a time, waits for the full recovery, and records how long the clients waited. */
public final class SerialFaultInjector implements FaultInjector
{
    private static final long STARVATION_MS = 60_000;
    private static final int BUSY_LOOPS = 2;
    /** All hosts share the cores, so a node may lag, or starve in its first second as the leader. */
    private static final int MOVE_ATTEMPTS = 3;
    /** Enough log lines to include those before the restart of a process that has exited. */
    private static final int LOG_LINES = 1_000;

    private final Topology topology;
    private final Workload workload;
    private final FaultJournal journal;
    private final Random random;
    private final RecoveryMonitor recovery;
    private final NodeFaultExecutor nodes;
    private final DiskFaultExecutor disks;
    private final Deque<ChaosFault> faults;
    private final int count;

    public SerialFaultInjector(
        final Topology topology, final Workload workload, final FaultJournal journal, final List<ChaosFault> faults,
        final Random random)
    {
        this.topology = topology;
        this.workload = workload;
        this.journal = journal;
        this.faults = new ArrayDeque<>(faults);
        this.random = random;
        count = faults.size();
        recovery = new RecoveryMonitor(topology, workload, journal.progress());
        nodes = new NodeFaultExecutor(topology, workload, recovery, journal.progress(), random);
        disks = new DiskFaultExecutor(topology, workload, recovery, journal, random);
    }

    @Override
    public boolean step(final long nowMs)
    {
        if (faults.isEmpty())
        {
            return false;
        }
        workload.awaitTurn(count - faults.size(), count);
        final ChaosFault fault = faults.remove();
        if (topology.prepare(fault.facility()) || count == faults.size() + 1)
        {
            recovery.awaitRecovery();
        }
        final long termBefore = term();
        workload.meters().values().forEach(ResponseMeter::takeLongestGapMs);
        final Map<String, Optional<Long>> pids = new HashMap<>();
        topology.statusPages().keySet().forEach((process) -> pids.put(process, topology.pid(process)));
        journal.onBegin(fault);
        pids.keySet().removeAll(execute(fault));
        recovery.awaitRecovery();
        pids.keySet().stream().filter((process) -> !pids.get(process).equals(topology.pid(process)))
            .forEach((process) -> journal.onUnprovokedExit(process, topology.logTail(process, LOG_LINES)));
        final Map<String, Long> waitsMs = new TreeMap<>();
        workload.meters().forEach((way, meter) -> waitsMs.put(way, meter.takeLongestGapMs()));
        journal.onRecovered(fault, waitsMs, term() - termBefore);
        return true;
    }

    private long term()
    {
        return Topology.NODES.stream().map(topology::status).mapToLong(Topology::term).max().orElseThrow();
    }

    /** Returns the processes that may have exited. */
    private Collection<String> execute(final ChaosFault fault)
    {
        return switch (fault)
        {
            case GATEWAY_KILLED -> kill(List.of(Instance.gateway(1)));
            case SECOND_GATEWAY_KILLED -> kill(List.of(Instance.gateway(2)));
            case FEED_KILLED -> kill(List.of(Instance.FEEDS.get(random.nextInt(Instance.FEEDS.size()))));
            case BOTH_FEEDS_KILLED -> kill(Instance.FEEDS);
            case CONNECTIONS_CUT -> withoutExit(() -> workload.onFault(fault));
            case CPU_STARVED -> withoutExit(SerialFaultInjector::starve);
            case OVERLOAD -> withoutExit(this::overload);
            case LEADER_MOVED -> withoutExit(() -> moveLeader((InstalledTopology)topology));
            case NODE_REPLACED -> replaceFollower((InstalledTopology)topology);
            case SETTING_CHANGED -> ((InstalledTopology)topology).changes().changeSetting();
            case CUSTOMER_ADMITTED -> ((InstalledTopology)topology).changes().admitCustomer();
            case CERTIFICATE_RENEWED -> ((InstalledTopology)topology).changes().renewCertificate();
            case SECRETS_ROTATED -> ((InstalledTopology)topology).changes().rotateSecrets();
            case CHANGE_REJECTED -> ((InstalledTopology)topology).changes().changeWithNodeDown();
            case ROLLED_BACK -> ((InstalledTopology)topology).upgradeAndRollBack(recovery::awaitRecovery);
            // The preset injects this fault after the checks, because its restore ends the history that this round
            // checks.
            case FATAL_COMMAND -> List.of();
            case UPGRADED ->
            {
                ((InstalledTopology)topology).upgrade(recovery::awaitRecovery);
                yield topology.statusPages().keySet();
            }
            default -> (DiskFaultExecutor.executes(fault) ? disks.execute(fault, nodes.awaitLeader()) :
                nodes.execute(fault)).stream().map(Instance::node).toList();
        };
    }

    private List<String> kill(final List<String> processes)
    {
        processes.forEach(topology::kill);
        return processes;
    }

    private static List<String> withoutExit(final Runnable fault)
    {
        fault.run();
        return List.of();
    }

    private List<String> replaceFollower(final InstalledTopology installed)
    {
        final String follower = Instance.node((topology.leader() + 1) % Topology.NODES.size());
        installed.lockstep(follower, "cluster replace");
        return List.of(follower);
    }

    private void overload()
    {
        final List<String> findings = workload.overload();
        if (!findings.isEmpty())
        {
            throw new ViolationException(String.join("; ", findings));
        }
    }

    private static void starve()
    {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STARVATION_MS);
        for (int i = 0; i < BUSY_LOOPS; i++)
        {
            final Thread loop = new Thread(() -> LongStream.generate(System::nanoTime).anyMatch((ns) -> ns > endNs));
            loop.setDaemon(true);
            loop.start();
        }
        RecoveryMonitor.pause(STARVATION_MS);
    }

    private void moveLeader(final InstalledTopology installed)
    {
        final int leader = topology.leader();
        final int next = (leader + 1 + random.nextInt(2)) % Topology.NODES.size();
        for (int attempt = 1; next != topology.leader(); attempt++)
        {
            if (attempt > MOVE_ATTEMPTS)
            {
                throw new CommandFailure(
                    "after " + MOVE_ATTEMPTS + " runs of move-leader --to " + next + ", node " + topology.leader() +
                    " leads");
            }
            try
            {
                installed.lockstep(Instance.node(leader), "node move-leader --to " + next);
            }
            catch (final CommandFailure ex)
            {
                journal.progress().say("move " + attempt + " has failed: " + ex.getMessage());
            }
            recovery.awaitRecovery();
        }
    }

    @Override
    public void cancelPending()
    {
        faults.clear();
    }
}
