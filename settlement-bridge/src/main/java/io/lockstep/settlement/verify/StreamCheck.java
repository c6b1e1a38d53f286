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
 * One copy of the event stream, from its first event: gapless sequence, positions as computed, unbroken chain. Keeps
 * the hashes of one range: equal hash means equal bytes, of that event and of all before it. Single-threaded.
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

    /**
     * @param name of the copy.
     */
    public StreamCheck(final String name)
    {
        this.name = name;
        sequence = new Check(name + " sequence");
        chain = new Check(name + " chain");
    }

    /**
     * @param buffer      that holds the event.
     * @param offset      of its SBE message header.
     * @param length      of the event.
     * @param endPosition of the stream after it; 0 when the copy has none.
     */
    public void onEvent(final DirectBuffer buffer, final int offset, final int length, final long endPosition)
    {
        view.wrap(buffer, offset);
        final long eventSeq = view.header().eventSeq();
        final long expectedSeq = size() + 1;
        sequence.require(eventSeq == expectedSeq, () -> "event " + eventSeq + " where " + expectedSeq + " should be");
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
        chain.require(actualHash == expectedHash, () -> "event " + eventSeq + " does not follow from the one before");
        hashes.addLong(actualHash);
        positions.addLong(position);
    }

    /** Begin the next range after the last event; what is older is forgotten. */
    public void beginRange()
    {
        sizeBefore = size();
        hashBefore = hash;
        hashes.clear();
        positions.clear();
    }

    /**
     * @return number of events, of all ranges.
     */
    public long size()
    {
        return sizeBefore + hashes.size();
    }

    /**
     * @return first event of the range.
     */
    public long firstSeq()
    {
        return sizeBefore + 1;
    }

    /**
     * @param eventSeq from the one before {@link #firstSeq()} to {@link #size()}.
     * @return hash of the event; before the first of all the chain's id.
     */
    public long hash(final long eventSeq)
    {
        return eventSeq == sizeBefore ? 0 == sizeBefore ? chainId : hashBefore :
            hashes.getLong((int)(eventSeq - sizeBefore - 1));
    }

    boolean isInRange(final long eventSeq)
    {
        return eventSeq >= firstSeq() && eventSeq <= size();
    }

    /** The position after an event of the range. */
    long position(final long eventSeq)
    {
        return positions.getLong((int)(eventSeq - firstSeq()));
    }

    /**
     * @return chain that the first event named, unsigned.
     */
    public long chainId()
    {
        return chainId;
    }

    /**
     * @return position after the last event.
     */
    public long position()
    {
        return position;
    }

    /**
     * @return where to read on after the last event.
     */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(size(), position, hash);
    }

    /**
     * Compare with another copy, which must go as far and be the same.
     *
     * @param other copy.
     * @param check to report to.
     */
    public void compare(final StreamCheck other, final Check check)
    {
        check.require(size() == other.size(),
            () -> other.name + " ends at event " + other.size() + ", " + name + " at " + size());
        final long common = Math.min(size(), other.size());
        for (long eventSeq = firstSeq(); eventSeq <= common; eventSeq++)
        {
            final long seq = eventSeq;
            check.require(hash(eventSeq) == other.hash(eventSeq),
                () -> other.name + " differs from " + name + " from event " + seq + " on");
            if (hash(eventSeq) != other.hash(eventSeq))
            {
                // All later events differ too. Reporting them would hide what is wrong with a third copy.
                break;
            }
        }
    }

    /**
     * @return the checks.
     */
    public java.util.List<Check> checks()
    {
        return java.util.List.of(sequence, chain);
    }
}
