package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.FaultInjector;
import io.lockstep.deploy.chaos.fault.FaultJournal;
import io.lockstep.deploy.chaos.fault.RecoveryMonitor;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.tools.ToolException;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The control experiment: each round cuts the power of nodes that do not fsync, starting from empty disks. Some round
 * must lose acknowledged commands, or else the power cuts of the other runs prove nothing.
 */
final class PowerCutControl implements Workload, FaultInjector
{
    /** Short, because the kernel writes dirty pages back after a few seconds even without fsync. */
    private static final int LEAST_TRAFFIC_MS = 4_000;
    private static final long BACK_WITHIN_MS = TimeUnit.MINUTES.toMillis(5);
    /**
     * Nodes that detect their loss wait for a restore, unless a peer has the entries. This is the time allowed for
     * repair from a peer.
     */
    private static final long REPAIRED_WITHIN_MS = 20_000;
    /** On a busy machine a timeout may abort the first start; a second failure means that the files are unreadable. */
    private static final int STARTS = 2;

    private final Topology topology;
    private final FaultJournal journal;
    private final Progress progress;
    private final Runnable startNodes;
    private final List<String> nodes = Topology.NODES.stream().map(Instance::node).toList();
    private OrderWorkload orders;
    private Random random;
    private int lossCount;

    PowerCutControl(
        final Topology topology, final FaultJournal journal, final Progress progress, final Runnable startNodes)
    {
        this.topology = topology;
        this.journal = journal;
        this.progress = progress;
        this.startNodes = startNodes;
    }

    @Override
    public void start(final int round, final long seed)
    {
        if (round > 0)
        {
            nodes.forEach(topology::halt);
            Topology.NODES.forEach(topology::erase);
            startNodes.run();
        }
        random = new Random(seed);
        orders = new OrderWorkload(topology, progress, false);
        orders.start(0, seed);
    }

    @Override
    public Map<String, ResponseMeter> meters()
    {
        return orders.meters();
    }

    @Override
    public boolean step(final long nowMs)
    {
        RecoveryMonitor.pause(LEAST_TRAFFIC_MS + random.nextInt(LEAST_TRAFFIC_MS));
        topology.cutPower(Topology.NODES);
        // Stop the clients now, because a resend would apply a lost command again and hide the loss.
        orders.close();
        topology.restorePower();
        journal.onRecovered(ChaosFault.POWER_CUT);
        return false;
    }

    @Override
    public void cancelPending()
    {
        // A round has one fault, which starts at once.
    }

    @Override
    public boolean check(final boolean isLast)
    {
        final String loss = loss();
        lossCount += loss.isEmpty() ? 0 : 1;
        progress.say("control: acknowledged commands lost: " + (loss.isEmpty() ? "none" : loss));
        return !isLast || lossCount > 0;
    }

    /** Describes the lost commands; empty if there are none. */
    private String loss()
    {
        for (int i = 0; i < STARTS; i++)
        {
            nodes.stream().filter((node) -> !topology.isRunning(node)).forEach(topology::start);
            Await.until(BACK_WITHIN_MS, () -> areBack() || isAnyDamaged() || !areRunning());
            Await.until(REPAIRED_WITHIN_MS, () -> areBack() || !areRunning());
        }
        if (!areBack())
        {
            return "all, because the nodes do not start";
        }
        try
        {
            final long lost = orders.compare().lost();
            return 0 == lost ? "" : Long.toString(lost);
        }
        catch (final ToolException ex)
        {
            return "some, because " + ex.getMessage();
        }
    }

    private boolean areRunning()
    {
        return nodes.stream().allMatch(topology::isRunning);
    }

    private boolean isAnyDamaged()
    {
        return nodes.stream().map((node) -> StatusPageClient.get(topology.statusPages().get(node), "/readyz").body())
            .anyMatch((reason) -> reason.contains("cannot prove its data"));
    }

    private boolean areBack()
    {
        return Topology.NODES.stream().allMatch(topology::isNodeReady) && Topology.NO_LEADER != topology.leader();
    }

    @Override
    public List<String> summary()
    {
        return List.of("control with profile fast, of which " + lossCount + " lost acknowledged commands" +
            (lossCount > 0 ? "" : ". At least one must, or the simulated power cuts prove nothing"));
    }

    @Override
    public void close()
    {
        CloseHelper.close(orders);
    }
}
