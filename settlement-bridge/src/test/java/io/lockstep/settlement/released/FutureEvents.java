package io.lockstep.settlement.released;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rewrites a stream as a later release might have written it. */
public final class FutureEvents
{
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int UNKNOWN_TEMPLATE_ID = 999;
    private static final int APPENDED_LENGTH = 13;

    private FutureEvents()
    {
    }

    /** Appends a field to every event. */
    static List<byte[]> extended(final List<byte[]> events)
    {
        final List<byte[]> result = new ArrayList<>();
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(EventStream.MAX_EVENT_LENGTH));
        long hash = chainId(events);
        for (final byte[] event : events)
        {
            final int length = EventChain.extendedLength(event.length + APPENDED_LENGTH);
            buffer.setMemory(0, length, (byte)0x55);
            buffer.putBytes(0, event);
            new MessageHeaderEncoder().wrap(buffer, 0).blockLength(length - BODY).version(1);
            hash = EventChain.sealExtended(hash, buffer.addressOffset(), length, hashOffset(event));
            result.add(new byte[length]);
            buffer.getBytes(0, result.getLast());
        }
        return result;
    }

    /** Puts an event of an unknown template after every event, so that each command also ends with one. */
    public static List<byte[]> withUnknown(final List<byte[]> events, final boolean isSkippable)
    {
        final List<byte[]> result = new ArrayList<>();
        long hash = chainId(events);
        for (final byte[] event : events)
        {
            final EventHeaderDecoder header = new EventView().wrap(new UnsafeBuffer(event), 0).header();
            final byte[] unknown = Arrays.copyOf(event, BODY + EventHeaderEncoder.ENCODED_LENGTH + Long.BYTES);
            new MessageHeaderEncoder().wrap(new UnsafeBuffer(unknown), 0)
                .templateId(UNKNOWN_TEMPLATE_ID).blockLength(unknown.length - BODY).version(2);
            header(unknown).indexInCommand(2 * header.indexInCommand() + 1).reserved1((short)(isSkippable ? 1 : 0));
            final byte[] known = event.clone();
            header(known).indexInCommand(2 * header.indexInCommand()).lastOfCommand((short)0);
            for (final byte[] next : List.of(known, unknown))
            {
                result.add(next);
                header(next).eventSeq(result.size());
                hash = seal(hash, next, next == unknown ? next.length - EventChain.HASH_LENGTH : hashOffset(event));
            }
        }
        return result;
    }

    private static long seal(final long previousHash, final byte[] event, final int hashOffset)
    {
        if (hashOffset == event.length - EventChain.HASH_LENGTH)
        {
            final long hash = EventChain.next(previousHash, new UnsafeBuffer(event), 0, event.length);
            new UnsafeBuffer(event).putLong(hashOffset, hash);
            return hash;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(event.length));
        buffer.putBytes(0, event);
        final long hash = EventChain.sealExtended(previousHash, buffer.addressOffset(), event.length, hashOffset);
        buffer.getBytes(0, event);
        return hash;
    }

    /** The field chainHash is the first place that has the value of the last eight bytes. */
    private static int hashOffset(final byte[] event)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(event);
        int offset = MessageHeaderDecoder.ENCODED_LENGTH;
        while (buffer.getLong(offset) != buffer.getLong(event.length - EventChain.HASH_LENGTH))
        {
            offset++;
        }
        return offset;
    }

    private static EventHeaderEncoder header(final byte[] event)
    {
        return new EventHeaderEncoder().wrap(new UnsafeBuffer(event), BODY);
    }

    private static long chainId(final List<byte[]> events)
    {
        return new EventView().wrap(new UnsafeBuffer(events.get(0)), 0).genesis().chainId();
    }
}
