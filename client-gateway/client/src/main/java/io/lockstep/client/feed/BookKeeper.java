package io.lockstep.client.feed;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import io.lockstep.sbe.feed.PacketKind;
import org.agrona.DirectBuffer;

import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the order books from the packets of the public feed. It has no transport and no clock. Give it the increments
 * and heartbeats of any number of feeds, and their snapshots while it is not {@link #isLive() live}. It drops
 * duplicates, and buffers what comes after a gap until another feed or a snapshot closes the gap.
 * <p>
 * It applies only whole commands and whole snapshots, so between two packets the books show a state that the exchange
 * had. It allocates only for instrument definitions, and when the books or its buffers outgrow their largest size so
 * far. Not thread-safe.
 */
public final class BookKeeper
{
    /** A full buffer is dropped. The next snapshot replaces it. */
    static final int MAX_BUFFERED_BYTES = 64 * 1024 * 1024;

    private final FeedListener listener;
    private final BookUpdater updater;
    private final List<Book> books;
    private final PacketValidator validator = new PacketValidator();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private final PacketStore increments = new PacketStore();
    private final SnapshotAssembler snapshots = new SnapshotAssembler();
    private long sessionId;
    private long timeNs;
    private long appliedSequence;
    /** The end of the gapless packets. Those after {@link #appliedSequence} wait for the end of their command. */
    private long gaplessSequence;
    private long highestSequence;
    private long signOfLifeSequence;
    /** Whether the books are those of {@link #appliedSequence} in this session. */
    private boolean hasBooks;
    private boolean isSilent;
    private boolean isLive;

    public BookKeeper(final FeedListener listener)
    {
        this.listener = Objects.requireNonNull(listener, "listener must be given");
        this.updater = new BookUpdater(listener);
        this.books = Collections.unmodifiableList(updater.books);
    }

    /**
     * Takes one packet: an Aeron message, or a binary WebSocket message. The listener must not call this method.
     *
     * @return true for a sign of life: an increment or heartbeat of the current session, at its highest sequence.
     * @throws IllegalArgumentException if the packet is malformed.
     * @throws IllegalStateException    if it contradicts the books. They are then stale until the next snapshot.
     */
    public boolean onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        validator.wrap(packet, buffer, offset, length);
        final PacketKind kind = packet.kind();
        final boolean isFromStream = PacketKind.INCREMENT == kind || PacketKind.HEARTBEAT == kind;
        if (!isFromStream && PacketKind.SNAPSHOT != kind)
        {
            return false;
        }
        if (packet.sessionId() > sessionId || packet.sessionId() < sessionId && isSilent && isFromStream)
        {
            beginSession(packet.sessionId());
        }
        final long sequence = packet.sequence();
        if (packet.sessionId() == sessionId && sequence < highestSequence && isSilent && isFromStream)
        {
            forgetHighestSequence();
        }
        if (packet.sessionId() != sessionId || sequence < appliedSequence)
        {
            return false;
        }

        // Packets below the highest sequence are no sign of life. So a bogus high sequence that no feed repeats ends in
        // the silence timeout.
        final boolean isSignOfLife = isFromStream && sequence >= highestSequence;
        if (isSignOfLife)
        {
            isSilent = false;
            signOfLifeSequence = sequence;
        }
        highestSequence = Math.max(highestSequence, sequence);
        if (sequence > gaplessSequence + (PacketKind.INCREMENT == kind ? 1 : 0))
        {
            setLive(false);
        }
        try
        {
            if (PacketKind.INCREMENT == kind && sequence > gaplessSequence)
            {
                onIncrement(buffer, offset, length);
            }
            else if (PacketKind.SNAPSHOT == kind && (!hasBooks || sequence > gaplessSequence))
            {
                onSnapshotChunk(buffer, offset, length);
            }
        }
        finally
        {
            setLive(hasBooks && !isSilent && gaplessSequence >= highestSequence);
        }
        return isSignOfLife;
    }

    /**
     * Call this when the transport is disconnected, or has had no sign of life for some heartbeats. The books are stale
     * until the next sign of life. That packet is accepted even if it is from an earlier session, or has a lower
     * sequence than the packets buffered after a gap. So one bogus packet cannot keep the books stale.
     */
    public void onSilence()
    {
        isSilent = true;
        setLive(false);
    }

    /** Whether the books are current. It is false until the first snapshot. */
    public boolean isLive()
    {
        return isLive;
    }

    /** The scope of sequences and public order ids, or 0 before the first packet. */
    public long sessionId()
    {
        return sessionId;
    }

    /** The sequence of the last increment that the books include, or 0 before the session's first snapshot. */
    public long sequence()
    {
        return appliedSequence;
    }

    /** The cluster time of the last command that the books include, since the epoch. */
    public long timeNs()
    {
        return timeNs;
    }

    /** While the exchange is closed nothing trades, whatever the status of a book. */
    public boolean isExchangeOpen()
    {
        return updater.isExchangeOpen;
    }

    /** A read-only view of all books. */
    public List<Book> books()
    {
        return books;
    }

    /** Returns null for an unknown instrument. */
    public Book book(final int instrumentId)
    {
        return updater.find(instrumentId);
    }

    /** Searches all books, and returns null for an unknown symbol. */
    public Book book(final CharSequence symbol)
    {
        for (int i = 0; i < books.size(); i++)
        {
            if (books.get(i).symbol().contentEquals(symbol))
            {
                return books.get(i);
            }
        }
        return null;
    }

    private void beginSession(final long newSessionId)
    {
        sessionId = newSessionId;
        appliedSequence = 0;
        gaplessSequence = 0;
        highestSequence = 0;
        signOfLifeSequence = 0;
        hasBooks = false;
        increments.clear();
        snapshots.clear();
        setLive(false);
    }

    /**
     * Discards sequences that may be bogus. Books that increments or heartbeats have confirmed are kept, so that a
     * lagging feed cannot roll them back.
     */
    private void forgetHighestSequence()
    {
        if (appliedSequence > signOfLifeSequence)
        {
            beginSession(sessionId);
        }
        else if (highestSequence > gaplessSequence)
        {
            increments.clear();
            gaplessSequence = appliedSequence;
            highestSequence = appliedSequence;
        }
    }

    private void onIncrement(final DirectBuffer buffer, final int offset, final int length)
    {
        if (hasBooks && packet.sequence() == appliedSequence + 1 && Bool.TRUE == packet.last())
        {
            beginCommand(packet);
            updater.apply(packet);
            endCommand();
        }
        else
        {
            if (increments.usedBytes() + length > MAX_BUFFERED_BYTES)
            {
                increments.clear();
                gaplessSequence = appliedSequence;
            }
            increments.put(packet.sequence(), buffer, offset, length);
        }
        applyBuffered();
    }

    private void onSnapshotChunk(final DirectBuffer buffer, final int offset, final int length)
    {
        final PacketStore chunks = snapshots.add(packet, buffer, offset, length);
        if (null == chunks)
        {
            return;
        }
        beginCommand(packet);
        try
        {
            updater.beginSnapshot();
            FeedPacketDecoder chunk;
            int index = 0;
            do
            {
                chunk = chunks.get(index++);
                updater.apply(chunk);
            }
            while (Bool.TRUE != chunk.last());
        }
        finally
        {
            snapshots.clear();
        }
        increments.removeUpTo(appliedSequence);
        endCommand();
        applyBuffered();
    }

    private void applyBuffered()
    {
        FeedPacketDecoder next;
        while (hasBooks && null != (next = increments.get(gaplessSequence + 1)))
        {
            gaplessSequence++;
            if (Bool.TRUE == next.last())
            {
                final long firstSequence = appliedSequence + 1;
                beginCommand(next);
                for (long sequence = firstSequence; sequence <= appliedSequence; sequence++)
                {
                    updater.apply(increments.remove(sequence));
                }
                endCommand();
            }
        }
    }

    /** The books count as lost until {@link #endCommand()}, so an exception in between leads to a new snapshot. */
    private void beginCommand(final FeedPacketDecoder lastPacket)
    {
        hasBooks = false;
        appliedSequence = lastPacket.sequence();
        gaplessSequence = appliedSequence;
        timeNs = lastPacket.timeNs();
    }

    private void endCommand()
    {
        updater.endCommand(appliedSequence);
        hasBooks = true;
    }

    private void setLive(final boolean isNowLive)
    {
        if (isLive != isNowLive)
        {
            isLive = isNowLive;
            if (isNowLive)
            {
                listener.onLive();
            }
            else
            {
                listener.onStale();
            }
        }
    }
}
