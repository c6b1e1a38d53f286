package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Triggers snapshots by creating a file in each node's data directory. File permissions thus authorise the request, and
 * no port is needed. Not thread-safe.
 */
public final class SnapshotRequester
{
    private static final long NONE = -1;

    private final List<Node> nodes;
    private final String statusCommand;

    /** @param request creates the node's trigger file; null if this machine cannot. */
    public record Node(Endpoint status, Runnable request)
    {
    }

    public SnapshotRequester(final Instance instance)
    {
        this(nodesOf(instance), instance.command("status"));
    }

    /** @param nodes all of the cluster, in the order of their ids. */
    public SnapshotRequester(final List<Node> nodes, final String statusCommand)
    {
        this.nodes = nodes;
        this.statusCommand = statusCommand;
    }

    private static List<Node> nodesOf(final Instance instance)
    {
        final PortLayout ports = instance.settings().ports();
        return IntStream.range(0, ports.nodes().size())
            .mapToObj((id) -> new Node(new Endpoint(ports.nodeHost(id), ports.nodeHttp(id)), () -> ask(instance, id)))
            .toList();
    }

    /** The ids of the nodes that this machine can ask. */
    public List<Integer> askable()
    {
        return IntStream.range(0, nodes.size()).filter((id) -> null != nodes.get(id).request).boxed().toList();
    }

    public boolean canAskAll()
    {
        return askable().size() == nodes.size();
    }

    /**
     * Snapshots one node at a time, leader first, so that the other two keep trading. With {@code snapshot.mode=pause},
     * the request to the leader makes all nodes take a snapshot at once. If a node exceeds its share of the timeout,
     * the next node is asked without waiting further.
     *
     * @param timeoutMs for all nodes together.
     * @return the consensus log position of the oldest new snapshot.
     * @throws CommandFailure if there is no leader, or a node has no new snapshot at the timeout.
     */
    public long take(final long timeoutMs)
    {
        final int leader = NodeStatus.leadershipById(IntStream.range(0, nodes.size()).mapToObj(this::status).toList())
            .likeliest().orElseThrow(
            () -> new CommandFailure("cannot take a snapshot: no node is the leader; see " + statusCommand));
        final List<Integer> askable = askable();
        final long startNs = System.nanoTime();
        final long[] before = positions();
        for (int i = 0; i < before.length; i++)
        {
            final int node = (leader + i) % before.length;
            if (askable.contains(node) && position(node) <= before[node])
            {
                nodes.get(node).request.run();
                Await.until(timeoutMs / askable.size(), () -> position(node) > before[node]);
            }
        }
        final List<String> missing = new ArrayList<>();
        final long leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final boolean everywhere = Await.until(leftMs, () ->
        {
            missing.clear();
            final long[] now = positions();
            askable.stream().filter((node) -> now[node] <= before[node])
                .forEach((node) -> missing.add(Instance.node(node)));
            return missing.isEmpty();
        });
        if (!everywhere)
        {
            throw new CommandFailure("after " + timeoutMs / 1000 + " s there is no new snapshot on " +
                String.join(", ", missing) + "; a busy node may still finish it; see " + statusCommand);
        }
        return askable.stream().mapToLong(this::position).min().orElse(NONE);
    }

    public static Path triggerFile(final Instance instance, final int node)
    {
        return instance.data(Instance.node(node)).resolve("take-snapshot");
    }

    private static void ask(final Instance instance, final int node)
    {
        try
        {
            Files.write(triggerFile(instance, node), new byte[0]);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure(Instance.node(node) + ": cannot write the snapshot trigger file: " + ex);
        }
    }

    private long[] positions()
    {
        return IntStream.range(0, nodes.size()).mapToLong(this::position).toArray();
    }

    /** Requests a snapshot from every node without waiting. Skips a node whose trigger file cannot be written. */
    public void begin()
    {
        for (final int node : askable())
        {
            try
            {
                nodes.get(node).request.run();
            }
            catch (final CommandFailure ex)
            {
                // Its disk may be full; the other nodes still take their snapshots.
            }
        }
    }

    private long position(final int node)
    {
        return status(node).snapshotLogPosition();
    }

    private NodeStatus status(final int node)
    {
        return StatusPageClient.node(nodes.get(node).status.host(), nodes.get(node).status.port());
    }
}
