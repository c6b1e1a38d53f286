package io.lockstep.deploy.chaos;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import java.util.concurrent.TimeUnit;

/**
 * Reads one node's recorded events, verifies their hash chain, and marks the applied commands in a history. Not
 * thread-safe.
 */
final class NodeEventReader
{
    private static final int FRAGMENTS = 256;
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(5);

    private final Instance instance;
    private final EventView event = new EventView();

    NodeEventReader(final Instance instance)
    {
        this.instance = instance;
    }

    /** Reads the events after {@code from} up to and including {@code toSeq}, and returns the last one's checkpoint. */
    Checkpoint read(final int node, final Checkpoint from, final long toSeq, final CommandHistory history)
    {
        final PortLayout ports = instance.settings().ports();
        final EventTail.Context context = new EventTail.Context()
            .archives(ports.clusterArchives().split(",")[node])
            .responseHost(ports.clientHost())
            .keyFile(instance.clusterKeyFile(Instance.GATEWAY))
            .checkpoint(from)
            .chainId(instance.settings().chainId())
            .handler((buffer, offset, length, eventSeq, endPosition, chainHash) ->
                onEvent(event.wrap(buffer, offset), eventSeq, history));
        try (EventTail tail = EventTail.launch(context))
        {
            if (!Await.until(TIMEOUT_MS, () -> pollTo(tail, toSeq)))
            {
                throw new CommandFailure(
                    Instance.node(node) + " served events up to " +
                        "eventSeq " + tail.eventSeq() + ", expected " + toSeq);
            }
            return tail.checkpoint();
        }
        catch (final TailHaltedException ex)
        {
            throw new CommandFailure("the events of " + Instance.node(node) + " cannot be read: " + ex.getMessage(),
                ex);
        }
    }

    private static boolean pollTo(final EventTail tail, final long toSeq)
    {
        // Drain without pausing, or a long history would take minutes.
        while (tail.eventSeq() < toSeq && tail.poll((int)Math.min(FRAGMENTS, toSeq - tail.eventSeq())) > 0)
        {
            Thread.onSpinWait();
        }
        return tail.eventSeq() >= toSeq;
    }

    private static void onEvent(final EventView event, final long eventSeq, final CommandHistory history)
    {
        if (OrderAcceptedDecoder.TEMPLATE_ID == event.templateId())
        {
            final OrderAcceptedDecoder order = event.accepted();
            history.onRecorded(order.clientOrderId(), eventSeq, order.orderId());
        }
        else if (BalanceChangedDecoder.TEMPLATE_ID == event.templateId())
        {
            final BalanceChangedDecoder balance = event.balance();
            // A transfer emits an event for each side; count it once.
            if (BalanceReason.TRANSFER_IN != balance.reason())
            {
                history.onRecorded(balance.transferId(), eventSeq, 0);
            }
        }
    }
}
