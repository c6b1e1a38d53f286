package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.raft.Leadership;
import io.lockstep.raft.RaftStatus;
import io.lockstep.status.NodeStatus;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Sets the data of this host's node aside, so that the node copies it anew from the others. */
public final class NodeResetter
{
    private static final String SYSTEMCTL = "systemctl";

    private final HostSystem system;
    private final Function<List<ClusterProcess>, SystemStatus> poller;

    public NodeResetter(final HostSystem system, final Function<List<ClusterProcess>, SystemStatus> poller)
    {
        this.system = system;
        this.poller = poller;
    }

    /**
     * @param label distinguishes the folder of the old data from earlier ones.
     * @return that folder, unless the node had no data.
     * @throws CommandFailure unless the other nodes serve without this one, which may have the only good copy.
     */
    public Optional<Path> reset(final String label)
    {
        final InstalledHost host = new InstalledHost(system.root());
        final Map<String, String> settings = host.settings(Role.NODE);
        if (!host.isInUse(Role.NODE, settings))
        {
            throw new CommandFailure("this host runs no node; run this command on the node's host, or give a node a " +
                "new host with: lockstep cluster replace --dir DIR --node NAME");
        }
        final int id = Integer.parseInt(settings.get("node.id"));
        final List<ClusterProcess> peers =
            host.processes().stream().filter((it) -> Role.NODE == it.role() && id != it.index()).toList();
        requireServing(peers, "Nothing was changed");
        system.require(SYSTEMCTL, "stop", Role.NODE.unit());
        // A peer may have failed while this node was stopping.
        requireServing(peers, "This node is stopped and has its data; start it with: systemctl start lockstep-node");

        final Path dataDir = HostFiles.at(system.root(), settings.get(Role.NODE.dataKey));
        final Optional<SetAsideFolder> old = Optional.of(dataDir).filter(Files::exists)
            .map((dir) -> new SetAsideFolder(dir, label));
        old.ifPresent((folder) -> folder.fill((name) -> !"lost+found".equals(name)));
        system.run(SYSTEMCTL, "reset-failed", Role.NODE.unit());
        system.activate("start", Role.NODE.unit(), "");
        return old.filter((folder) -> !folder.isEmpty()).map(SetAsideFolder::path);
    }

    /** A leader has every committed command, so this node then has none that the others lack. */
    private void requireServing(final List<ClusterProcess> peers, final String outcome)
    {
        final SystemStatus status = poller.apply(peers);
        if (!status.allReady())
        {
            throw new CommandFailure("this node may have the only good copy, because these are not ready: " +
                status.notReady() + ". Repair them first. " + outcome);
        }
        if (status.entries().stream().allMatch((peer) -> new NodeStatus(peer.page()).lacksHistory()))
        {
            throw new CommandFailure("this node may have the only copy of older events, because the others are " +
                "still fetching them; wait until one has missingHistoryBytes 0. " + outcome);
        }
        if (!Leadership.of(status.entries(), (peer) -> RaftStatus.of(peer.page()), peers.size() + 1).isConfirmed())
        {
            throw new CommandFailure("another node must be the leader, with a majority that does not need this one; " +
                "wait for an election to end, or first run: lockstep node move-leader. " + outcome);
        }
    }
}
