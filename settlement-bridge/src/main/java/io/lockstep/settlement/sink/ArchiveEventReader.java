package io.lockstep.settlement.sink;

import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Reads events directly from the nodes' archives, for a sink whose position is older than the journal's first event.
 * The other sinks keep reading the journal. Single-threaded.
 */
final class ArchiveEventReader implements AutoCloseable
{
    private static final int FRAGMENT_LIMIT = 256;

    private final Queue<SettlementEvent> events = new ArrayDeque<>();
    private final EventView view = new EventView();
    private final EventSource.Tail tail;
    private long chainId;

    /** Starts with the first event after the given position. */
    ArchiveEventReader(final EventSource source, final SinkPosition after) throws Exception
    {
        chainId = after.chainId();
        tail = source.open(chainId, after.checkpoint(), this::onEvent);
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash)
    {
        view.wrap(buffer, offset);
        if (1 == eventSeq && GenesisRecordedDecoder.TEMPLATE_ID == view.templateId())
        {
            chainId = view.genesis().chainId();
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        events.add(new SettlementEvent(eventSeq, endPosition, chainHash, chainId, bytes));
    }

    /** Returns the next event, or null if none is available yet. */
    SettlementEvent next()
    {
        if (events.isEmpty())
        {
            tail.poll(FRAGMENT_LIMIT);
        }
        return events.poll();
    }

    /**
     * For a caller that stops waiting. While one node is down the tail never halts by itself, even if the others reject
     * the replay.
     *
     * @throws TailHaltedException if a node has refused to supply the next event.
     */
    void requireNoRefusal()
    {
        final String refusal = tail.refusal();
        if (null != refusal)
        {
            throw new TailHaltedException(refusal);
        }
    }

    @Override
    public void close()
    {
        tail.close();
    }
}
