package io.lockstep.deploy.chaos;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.event.EventView;
import io.lockstep.deploy.chaos.topology.NodeEventReader;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares the nodes' state hashes and events with each other, and each node's events since the last comparison with
 * the clients' histories. Not thread-safe.
 */
final class ReplicaChecker
{
    private static final long AGREED_WITHIN_MS = TimeUnit.MINUTES.toMillis(2);

    private final Topology topology;
    private final Progress progress;
    private final Map<Integer, NodeEventReader> readers = new HashMap<>();

    ReplicaChecker(final Topology topology, final Progress progress)
    {
        this.topology = topology;
        this.progress = progress;
    }

    /** Requires equal nodes, and returns the eventSeq up to which they were compared. */
    long requireEqual()
    {
        final long eventSeq = agreedEventSeq();
        compare(eventSeq, List.of());
        return eventSeq;
    }

    /**
     * Returns the discrepancies over all nodes.
     *
     * @param histories whose clients have stopped sending.
     * @throws CommandFailure if the nodes diverge or one cannot be read.
     */
    Discrepancies compare(final List<CommandHistory> histories)
    {
        return compare(agreedEventSeq(), histories);
    }

    private Discrepancies compare(final long eventSeq, final List<CommandHistory> histories)
    {
        final List<Checkpoint> ends = new ArrayList<>();
        Discrepancies found = Discrepancies.NONE;
        for (final int node : Topology.NODES)
        {
            histories.forEach(CommandHistory::forgetRecords);
            if (readers.containsKey(node))
            {
                // Read from the first event again, because a fault in this round may have destroyed events that an
                // earlier round checked.
                ends.add(new NodeEventReader(topology.endpoints(), List.of(node)).read(eventSeq, (event) -> {}));
            }
            ends.add(readers.computeIfAbsent(node, (id) -> new NodeEventReader(topology.endpoints(), List.of(id)))
                .read(eventSeq, (event) -> onEvent(event, histories)));
            for (final CommandHistory history : histories)
            {
                final Discrepancies ofNode = history.compare();
                if (!ofNode.isNone())
                {
                    progress.say("FAIL " + Instance.node(node) + ": " + ofNode);
                    found = found.most(ofNode);
                }
            }
        }
        if (1 != Set.copyOf(ends).size())
        {
            throw new CommandFailure("the events of the nodes diverge: " + ends);
        }
        return found;
    }

    private static void onEvent(final EventView event, final List<CommandHistory> histories)
    {
        final long eventSeq = event.header().eventSeq();
        if (OrderAcceptedDecoder.TEMPLATE_ID == event.templateId())
        {
            final OrderAcceptedDecoder order = event.accepted();
            final String id = order.clientOrderId();
            histories.forEach((history) -> history.onRecorded(id, eventSeq, order.orderId()));
        }
        // A transfer emits an event for each side; count it once.
        else if (BalanceChangedDecoder.TEMPLATE_ID == event.templateId() &&
            BalanceReason.TRANSFER_IN != event.balance().reason())
        {
            final String id = event.balance().transferId();
            histories.forEach((history) -> history.onRecorded(id, eventSeq, 0));
        }
    }

    /**
     * Has all nodes hash their state at one log position, requires equal hashes, and returns the eventSeq at that
     * position.
     */
    private long agreedEventSeq()
    {
        final Reply reply;
        try (BlockingClient client = topology.endpoints().connect("admin"))
        {
            reply = client.send(ExchangeClient::requestStateHash);
        }
        if (!reply.applied())
        {
            throw new CommandFailure("no state hash: " + reply.code());
        }
        final String hash = Long.toUnsignedString(reply.stateHash());
        for (final int node : Topology.NODES)
        {
            Await.require(AGREED_WITHIN_MS, () ->
            {
                final Map<String, Object> status = topology.status(node);
                return reply.logPosition() == Json.number(status.get("stateHashLogPosition")) &&
                    hash.equals(status.get("stateHash"));
            }, () -> "the state hash of " + Instance.node(node) + " is not " + hash + " at log position " +
                reply.logPosition() + ": " + topology.status(node));
        }
        return reply.eventSeq();
    }
}
