package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.CommandRunner;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;

import java.util.List;

/** Destroys all nodes under load and promotes the standby, with the commands that an operator would run. */
public final class SiteFaultInjector implements FaultInjector
{
    private static final long LOAD_MS = 5_000;

    private final Topology topology;
    private final Workload workload;
    private final FaultJournal journal;
    private final long blindMs;

    /** @param blindMs how long before the nodes the standby is killed; 0 to leave it running. */
    public SiteFaultInjector(
        final Topology topology, final Workload workload, final FaultJournal journal, final long blindMs)
    {
        this.topology = topology;
        this.workload = workload;
        this.journal = journal;
        this.blindMs = blindMs;
    }

    @Override
    public boolean step(final long nowMs)
    {
        RecoveryMonitor.pause(LOAD_MS);
        if (blindMs > 0)
        {
            topology.kill(Instance.STANDBY);
            RecoveryMonitor.pause(blindMs);
        }
        final List<String> nodes = Topology.NODES.stream().map(Instance::node).toList();
        // Freeze all nodes first, so that none outlives the others long enough to send its data.
        nodes.parallelStream().forEach(topology::freeze);
        nodes.forEach(topology::kill);
        workload.onFault(ChaosFault.SITE_LOST);
        Topology.NODES.stream().map(topology::dataDir).forEach(DirectoryTree::delete);
        journal.progress().say("the nodes and their data are destroyed");

        final Instance instance = topology.endpoints().instance();
        final CommandRunner commands = new CommandRunner(instance.log("commands"));
        commands.lockstep("promote", "--dir", instance.dir().toString());
        commands.lockstep("loss", "apply", "--dir", instance.dir().toString());
        commands.lockstep("open", "--no-wait", "--dir", instance.dir().toString());
        journal.onRecovered(ChaosFault.SITE_LOST);
        return false;
    }

    @Override
    public void cancelPending()
    {
        // A round has one fault, which starts at once.
    }
}
