package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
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

    private final Instance instance;
    private final NodeStatusClient nodes;

    public SnapshotRequester(final Instance instance)
    {
        this.instance = instance;
        this.nodes = new NodeStatusClient(instance);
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
        final int leader = nodes.leader();
        if (NodeStatusClient.NO_LEADER == leader)
        {
            throw new CommandFailure("cannot take a snapshot: no node is the leader; see " +
                instance.command("status"));
        }
        final long startNs = System.nanoTime();
        final long[] before = positions();
        for (int i = 0; i < before.length; i++)
        {
            final int node = (leader + i) % before.length;
            if (position(node) <= before[node])
            {
                ask(node);
                Await.until(timeoutMs / before.length, () -> position(node) > before[node]);
            }
        }
        final List<String> missing = new ArrayList<>();
        final long leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final boolean everywhere = Await.until(leftMs, () ->
        {
            missing.clear();
            final long[] now = positions();
            IntStream.range(0, now.length).filter((node) -> now[node] <= before[node])
                .forEach((node) -> missing.add(Instance.node(node)));
            return missing.isEmpty();
        });
        if (!everywhere)
        {
            throw new CommandFailure("after " + timeoutMs / 1000 + " s there is no new snapshot on " +
                String.join(", ", missing) + "; see " + instance.command("status"));
        }
        return IntStream.range(0, before.length).mapToLong(this::position).min().orElse(NONE);
    }

    private void ask(final int node)
    {
        try
        {
            Files.write(instance.data(Instance.node(node)).resolve("take-snapshot"), new byte[0]);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure(Instance.node(node) + ": cannot write the snapshot trigger file: " + ex);
        }
    }

    private long[] positions()
    {
        return IntStream.range(0, instance.settings().ports().nodes().size()).mapToLong(this::position).toArray();
    }

    /** Requests a snapshot from every node without waiting. Skips a node whose trigger file cannot be written. */
    public void begin()
    {
        for (int node = 0; node < instance.settings().ports().nodes().size(); node++)
        {
            try
            {
                ask(node);
            }
            catch (final CommandFailure ex)
            {
                // Its disk may be full; the other nodes still take their snapshots.
            }
        }
    }

    private long position(final int node)
    {
        return nodes.status(node).snapshotLogPosition();
    }
}
