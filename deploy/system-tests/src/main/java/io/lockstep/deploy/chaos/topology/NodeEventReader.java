package io.lockstep.deploy.chaos.topology;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads recorded events and verifies their hash chain. Each call resumes where the last one ended. Not thread-safe. */
public final class NodeEventReader
{
    private static final int FRAGMENTS = 256;
    private static final int MAX_EMPTY_POLLS = 100;
    private static final IdleStrategy IDLE = new SleepingIdleStrategy(TimeUnit.MICROSECONDS.toNanos(200));
    private static final long STALL_TIMEOUT_MS = 90_000;

    private final Endpoints endpoints;
    private final String archives;
    private final EventView event = new EventView();
    private Checkpoint checkpoint = Checkpoint.START;

    /** @param nodes the nodes from which it may read. */
    public NodeEventReader(final Endpoints endpoints, final List<Integer> nodes)
    {
        this.endpoints = endpoints;
        archives = nodes.stream().map((node) -> endpoints.nodes().clusterArchives().split(",")[node])
            .collect(Collectors.joining(","));
    }

    /** Reads up to and including {@code toSeq}, and returns that event's checkpoint. */
    public Checkpoint read(final long toSeq, final Consumer<EventView> handler)
    {
        try (EventTail tail = EventTail.launch(new EventTail.Context()
            .archives(archives)
            .responseHost(endpoints.nodes().clientHost())
            // The faults are deliberate.
            .errorHandler((error) -> {})
            .keyFile(endpoints.gatewayKeyFile())
            .checkpoint(checkpoint)
            .chainId(endpoints.chainId())
            .handler((buffer, offset, length, eventSeq, position, hash) -> handler.accept(event.wrap(buffer, offset)))))
        {
            while (tail.eventSeq() < toSeq)
            {
                final long fromSeq = tail.eventSeq();
                Await.require(STALL_TIMEOUT_MS, () -> pollTo(tail, toSeq) > fromSeq,
                    () -> archives + " served events up to " + tail.eventSeq() + ", expected " + toSeq);
            }
            checkpoint = tail.checkpoint();
            return checkpoint;
        }
        catch (final TailHaltedException ex)
        {
            throw new CommandFailure("the events of " + archives + " cannot be read: " + ex.getMessage(), ex);
        }
    }

    private static long pollTo(final EventTail tail, final long toSeq)
    {
        // Keep polling here. Returning to the caller's longer pause after each receiver window would limit the read to
        // 5 MB/s.
        for (int emptyPolls = 0; tail.eventSeq() < toSeq && emptyPolls < MAX_EMPTY_POLLS; )
        {
            final int workCount = tail.poll((int)Math.min(FRAGMENTS, toSeq - tail.eventSeq()));
            emptyPolls = workCount > 0 ? 0 : emptyPolls + 1;
            IDLE.idle(workCount);
        }
        return tail.eventSeq();
    }
}
