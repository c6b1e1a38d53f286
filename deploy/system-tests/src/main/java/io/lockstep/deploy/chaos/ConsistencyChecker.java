package io.lockstep.deploy.chaos;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.NodeStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Compares the clients' history with each node's events since the last comparison, and the nodes' state hashes with
 * each other. Not thread-safe.
 */
final class ConsistencyChecker
{
    private static final long AGREED_WITHIN_MS = TimeUnit.MINUTES.toMillis(2);

    private final Instance instance;
    private final Consumer<String> progress;
    private final Checkpoint[] checked;

    ConsistencyChecker(final Instance instance, final Consumer<String> progress)
    {
        this.instance = instance;
        this.progress = progress;
        checked = new Checkpoint[instance.settings().ports().nodes().size()];
        Arrays.fill(checked, Checkpoint.START);
    }

    /**
     * Returns the discrepancies over all nodes.
     *
     * @param history whose clients have stopped sending.
     * @throws CommandFailure if the nodes diverge or one cannot be read.
     */
    Discrepancies compare(final CommandHistory history)
    {
        final long eventSeq = agreedEventSeq();
        final NodeEventReader records = new NodeEventReader(instance);
        Discrepancies found = Discrepancies.NONE;
        for (int node = 0; node < checked.length; node++)
        {
            history.forgetRecords();
            checked[node] = records.read(node, checked[node], eventSeq, history);
            final Discrepancies ofNode = history.compare();
            if (!ofNode.isNone())
            {
                progress.accept("FAIL " + Instance.node(node) + ": " + ofNode);
                found = found.most(ofNode);
            }
            if (!checked[node].equals(checked[0]))
            {
                throw new CommandFailure(Instance.node(node) + " has events that diverge " +
                    "from " + Instance.node(0) + ": " +
                    checked[node] + ", " + checked[0]);
            }
        }
        return found;
    }

    /**
     * Has all nodes hash their state at one log position, requires equal hashes, and returns the eventSeq at that
     * position.
     */
    private long agreedEventSeq()
    {
        final Reply reply;
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            reply = client.send(ExchangeClient::requestStateHash);
        }
        if (!reply.applied())
        {
            throw new CommandFailure("no state hash: " + reply.code());
        }
        final NodeStatus nodes = new NodeStatus(instance);
        final String hash = Long.toUnsignedString(reply.stateHash());
        for (int node = 0; node < checked.length; node++)
        {
            final int id = node;
            if (!Await.until(AGREED_WITHIN_MS, () -> isAt(nodes.of(id), reply.logPosition())))
            {
                throw new CommandFailure(Instance.node(node) + " did not reach log " +
                    "position " + reply.logPosition() + ": " +
                    nodes.of(node));
            }
            if (!hash.equals(nodes.of(node).get("stateHash")))
            {
                throw new CommandFailure("the state hash of " + Instance.node(node) + " is not " + hash + " at " +
                    reply.logPosition() + ": " + nodes.of(node));
            }
        }
        return reply.eventSeq();
    }

    private static boolean isAt(final Map<String, Object> status, final long logPosition)
    {
        return status.get("stateHashLogPosition") instanceof Number at && at.longValue() == logPosition;
    }
}
