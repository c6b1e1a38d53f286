package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

import java.nio.ByteOrder;

/**
 * Checks one copy of the event stream: gapless sequence numbers, correct positions and an unbroken hash
 * chain. It keeps the hashes of the current range, because an equal hash means equal bytes up to and including that
 * event. Single-threaded.
 */
public final class StreamCheck
{
    private final String name;
    private final Check sequence;
    private final Check chain;
    private final EventView view = new EventView();
    private final LongArrayList hashes = new LongArrayList();
    private final LongArrayList positions = new LongArrayList();
    private long sizeBefore;
    private long hashBefore;
    private long position;
    private long chainId;
    private long hash;

    public StreamCheck(final String name)
    {
        this.name = name;
        sequence = new Check(name + " sequence");
        chain = new Check(name + " chain");
    }

    /** Continues a copy whose events up to the checkpoint were checked earlier. */
    StreamCheck(final String name, final long chainId, final Checkpoint last)
    {
        this(name);
        continueAfter(chainId, last);
    }

    private void continueAfter(final long itsChainId, final Checkpoint last)
    {
        chainId = itsChainId;
        sizeBefore = last.eventSeq();
        position = last.position();
        hash = last.chainHash();
        hashBefore = hash;
    }

    /**
     * @param offset of the event's SBE message header.
     * @param endPosition the stream's position after the event, or 0 if this copy has no positions.
     */
    public void onEvent(final DirectBuffer buffer, final int offset, final int length, final long endPosition)
    {
        view.wrap(buffer, offset);
        final long eventSeq = view.header().eventSeq();
        final long expectedSeq = size() + 1;
        sequence.require(eventSeq == expectedSeq, () -> "expected event " + expectedSeq + ", found " + eventSeq);
        position = EventStream.positionAfter(position, length);
        if (0 != endPosition)
        {
            final long expectedPosition = position;
            sequence.require(endPosition == expectedPosition,
                () -> "event " + eventSeq + " ends at " + endPosition + ", not at " + expectedPosition);
            position = endPosition;
        }
        if (1 == expectedSeq && GenesisRecordedDecoder.TEMPLATE_ID == view.templateId())
        {
            chainId = view.genesis().chainId();
            hash = chainId;
        }
        final long expectedHash = EventChain.next(hash, buffer, offset, length);
        hash = buffer.getLong(offset + length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final long actualHash = hash;
        chain.require(actualHash == expectedHash, () -> "event " + eventSeq + " breaks the hash chain");
        hashes.addLong(actualHash);
        positions.addLong(position);
    }

    /** Lets an empty range skip the events of another copy's range that begin before a position. */
    void skipTo(final long startPosition, final StreamCheck other)
    {
        for (long eventSeq = size() + 1; position < startPosition && eventSeq <= other.size(); eventSeq++)
        {
            continueAfter(other.chainId, new Checkpoint(eventSeq, other.position(eventSeq), other.hash(eventSeq)));
        }
    }

    /** Starts a new range after the last event, and drops the earlier hashes. */
    public void beginRange()
    {
        sizeBefore = size();
        hashBefore = hash;
        hashes.clear();
        positions.clear();
    }

    /** Returns the number of events in all ranges so far. */
    public long size()
    {
        return sizeBefore + hashes.size();
    }

    /** Returns the first eventSeq of the current range. */
    public long firstSeq()
    {
        return sizeBefore + 1;
    }

    /** Returns the chain hash of an event from {@link #firstSeq()} - 1 to {@link #size()}. For 0 it is the chain id. */
    public long hash(final long eventSeq)
    {
        return eventSeq == sizeBefore ? 0 == sizeBefore ? chainId : hashBefore :
            hashes.getLong((int)(eventSeq - sizeBefore - 1));
    }

    boolean isInRange(final long eventSeq)
    {
        return eventSeq >= firstSeq() && eventSeq <= size();
    }

    /** Returns the position after an event of the current range. */
    long position(final long eventSeq)
    {
        return positions.getLong((int)(eventSeq - firstSeq()));
    }

    /** Returns the unsigned chain id from the genesis event. */
    public long chainId()
    {
        return chainId;
    }

    /** Returns the position after the last event. */
    public long position()
    {
        return position;
    }

    /** Returns the checkpoint from which to resume reading. */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(size(), position, hash);
    }

    /** Checks that another copy has the same length and the same hashes. */
    public void compare(final StreamCheck other, final Check check)
    {
        check.require(size() == other.size(),
            () -> other.name + " ends at event " + other.size() + ", " + name + " at " + size());
        final long common = Math.min(size(), other.size());
        for (long eventSeq = Math.max(firstSeq(), other.firstSeq()); eventSeq <= common; eventSeq++)
        {
            final long seq = eventSeq;
            check.require(hash(eventSeq) == other.hash(eventSeq),
                () -> other.name + " differs from " + name + " from event " + seq + " on");
            if (hash(eventSeq) != other.hash(eventSeq))
            {
                // All later hashes differ too, and reporting them would crowd out findings about a third copy.
                break;
            }
        }
    }

    public java.util.List<Check> checks()
    {
        return java.util.List.of(sequence, chain);
    }
}
