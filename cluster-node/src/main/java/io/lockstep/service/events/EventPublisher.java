package io.lockstep.service.events;

import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.GenesisRecordedEncoder;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.snapshot.EventStreamState;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.ServiceCounters;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import static io.lockstep.service.codec.EventWordPacker.join;
import static org.agrona.UnsafeApi.putLong;

/**
 * Writes the event stream, which is byte-identical on every node. {@link EventEncoder} fills in the events.
 * <p>
 * An event has a flag that marks the last one of its command. So each event stays open until the next one begins or the
 * command ends. It is then added to the chain hash and committed.
 * <p>
 * After a restart the node replays commands whose events it has already recorded. Those events are computed and hashed
 * again, but not written. The hash of the last one must equal the recorded hash.
 * <p>
 * Allocates nothing per event.
 */
public final class EventPublisher implements EventStreamState
{
    public static final int BODY_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int INDEX_IN_COMMAND_OFFSET = BODY_OFFSET + EventHeaderEncoder.indexInCommandEncodingOffset();
    /** The schema id, and version 0, which an event without appended fields keeps for good. */
    private static final int SCHEMA = GenesisRecordedEncoder.SCHEMA_ID;

    private final UnsafeBuffer scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(EventStream.MAX_EVENT_LENGTH));
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final CommandContext command;
    private final ServiceStatus status;
    private final ServiceCounters counters;

    private EventChannel channel;
    private RecordedTail recorded = RecordedTail.emptyAt(0);
    private long recordedPosition;
    private long eventSeq;
    private long eventPosition;
    private long chainHash;
    private long leadershipTermId = RecordedTail.NONE;
    private long ackedEventSeq;
    private long ackedPosition;
    private long clusterTimeNs;
    private int indexInCommand;

    private long address;
    private int length;
    /** Where the open event has its field chainHash, if fields follow that; otherwise 0. */
    private int innerHashOffset;
    private boolean isOpen;
    private boolean hasEnded;
    private boolean isClaimed;
    private boolean isReplaying;

    static
    {
        Invariants.require(ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN, "the platform is little-endian");
    }

    public EventPublisher(final CommandContext command, final ServiceStatus status)
    {
        this.command = command;
        this.status = status;
        counters = status.counters();
    }

    @Override
    public void restore(
        final long eventSeq, final long eventPosition, final long chainHash, final long leadershipTermId)
    {
        this.eventSeq = eventSeq;
        this.eventPosition = eventPosition;
        this.chainHash = chainHash;
        this.leadershipTermId = leadershipTermId;
        status.onLeadershipTerm(leadershipTermId);
    }

    @Override
    public void restoreAcknowledged(final long ackedEventSeq, final long ackedPosition)
    {
        this.ackedEventSeq = ackedEventSeq;
        this.ackedPosition = ackedPosition;
        status.onEventsStored(ackedPosition);
    }

    /** Sets the output stream and the end of the existing recording. Call this before the first command. */
    public void start(final EventChannel channel, final RecordedTail recorded)
    {
        this.channel = channel;
        this.recorded = recorded;
        recordedPosition = recorded.position();
        Invariants.require(eventPosition <= recordedPosition, "the event recording reaches the snapshot");
        if (eventPosition == recordedPosition)
        {
            requireRecordedHash();
        }
        publishStatus();
    }

    /**
     * Starts a leadership term, and checks that the log still has every command whose events were recorded. Until log
     * replay has regenerated all recorded events, no term may begin that is later than the term of the last recorded
     * event. Such a term would mean that the log has lost commands.
     */
    public void onNewLeadershipTerm(final long leadershipTermId)
    {
        Invariants.require(
            eventPosition >= recordedPosition || leadershipTermId <= recorded.leadershipTermId(),
            "the log holds every command whose events were recorded");
        this.leadershipTermId = leadershipTermId;
        status.onLeadershipTerm(leadershipTermId);
    }

    public void beginCommand(final long clusterTimeNs)
    {
        Invariants.require(!isOpen, "the last command was ended");
        this.clusterTimeNs = clusterTimeNs;
        indexInCommand = 0;
        hasEnded = false;
        isReplaying = eventPosition < recordedPosition;
    }

    /** Counts a rejected command, unless it is being replayed after a restart. */
    public void countReject(final RejectCode code)
    {
        if (RejectCode.NONE != code && !isReplaying)
        {
            counters.onReject(code);
        }
    }

    /** Counts a dropped message, unless it is being replayed after a restart. */
    public void countProofFailure(final ProofFailure failure)
    {
        if (!isReplaying)
        {
            counters.onProofFailure(failure);
        }
    }

    public void endCommand()
    {
        hasEnded = true;
        if (isOpen)
        {
            finish(true);
            publishStatus();
        }
    }

    private void publishStatus()
    {
        status.onEvents(eventSeq, eventPosition, chainHash);
    }

    /** Records the bridge's acknowledgement. Values that go backwards or beyond the last event are ignored. */
    public void acknowledge(final long ackedEventSeq, final long ackedPosition)
    {
        if (ackedEventSeq > this.ackedEventSeq && ackedEventSeq <= eventSeq && ackedPosition <= eventPosition)
        {
            restoreAcknowledged(ackedEventSeq, ackedPosition);
        }
    }

    @Override
    public long eventSeq()
    {
        return eventSeq;
    }

    @Override
    public long eventPosition()
    {
        return eventPosition;
    }

    @Override
    public long chainHash()
    {
        return chainHash;
    }

    @Override
    public long leadershipTermId()
    {
        return leadershipTermId;
    }

    @Override
    public long ackedEventSeq()
    {
        return ackedEventSeq;
    }

    @Override
    public long ackedPosition()
    {
        return ackedPosition;
    }

    void beginChain(final long chainId)
    {
        Invariants.require(0 == eventSeq, "genesis is the first event");
        chainHash = chainId;
    }

    /**
     * Starts the next event and writes its headers.
     *
     * @return the address of its body. The memory is not zeroed, so the caller must write every field, even reserved
     *     ones.
     */
    public long open(final int templateId, final int blockLength)
    {
        assert !hasEnded : "no event follows the reply of its command";
        if (isOpen)
        {
            finishPrevious();
        }
        length = BODY_OFFSET + blockLength;
        final long endPosition = EventStream.positionAfter(eventPosition, length);
        isClaimed = endPosition > recordedPosition;
        if (isClaimed)
        {
            Invariants.require(eventPosition >= recordedPosition, "no event straddles the end of the recording");
            address = channel.claim(endPosition, length);
            counters.onEvent(templateId);
        }
        else
        {
            address = scratch.addressOffset();
        }
        isOpen = true;
        eventSeq++;
        eventPosition = endPosition;

        final long body = address + BODY_OFFSET;
        putLong(address, join(blockLength | templateId << Short.SIZE, SCHEMA));
        putLong(body + EventHeaderEncoder.eventSeqEncodingOffset(), eventSeq);
        putLong(body + EventHeaderEncoder.logPositionEncodingOffset(), command.logPosition);
        putLong(body + EventHeaderEncoder.clusterTimeNsEncodingOffset(), clusterTimeNs);
        putLong(body + EventHeaderEncoder.leadershipTermIdEncodingOffset(), leadershipTermId);
        return body;
    }

    /**
     * Starts an event with the fields that the schema appends after its {@code chainHash}. These begin as zeros.
     * Without them the event is opened by {@link #open}, with a block that ends after {@code chainHash}.
     *
     * @param version the highest {@code sinceVersion} among the fields, which the feature level must allow.
     * @param blockLength through the last field of that version.
     * @param chainHashOffset the encoder's {@code chainHashEncodingOffset()}.
     */
    public long openExtended(final int templateId, final int version, final int blockLength, final int chainHashOffset)
    {
        final int paddedLength = EventChain.extendedLength(BODY_OFFSET + blockLength) - BODY_OFFSET;
        final long body = open(templateId, paddedLength);
        UnsafeApi.putShort(address + MessageHeaderEncoder.versionEncodingOffset(), (short)version);
        UnsafeApi.setMemory(body + chainHashOffset, paddedLength - chainHashOffset, (byte)0);
        innerHashOffset = BODY_OFFSET + chainHashOffset;
        return body;
    }

    /** The open event, whose body begins at {@link #BODY_OFFSET}. */
    public MutableDirectBuffer buffer()
    {
        buffer.wrap(address, length);
        return buffer;
    }

    /** A compilation unit of its own, so that C2 does not inline the hash into the code of every event. */
    private void finishPrevious()
    {
        finish(false);
    }

    private void finish(final boolean isLastOfCommand)
    {
        isOpen = false;
        // The word covers indexInCommand, lastOfCommand and three reserved bytes.
        putLong(address + INDEX_IN_COMMAND_OFFSET, join(indexInCommand++, isLastOfCommand ? 1 : 0));
        if (0 == innerHashOffset)
        {
            chainHash = EventChain.next(chainHash, address, length);
            putLong(address + length - EventChain.HASH_LENGTH, chainHash);
        }
        else
        {
            chainHash = EventChain.sealExtended(chainHash, address, length, innerHashOffset);
            innerHashOffset = 0;
        }
        if (isClaimed)
        {
            channel.commit();
        }
        else if (eventPosition == recordedPosition)
        {
            requireRecordedHash();
        }
    }

    private void requireRecordedHash()
    {
        Invariants.require(
            !recorded.hasEvent() || chainHash == recorded.chainHash(), "replayed events match the recording");
    }
}
