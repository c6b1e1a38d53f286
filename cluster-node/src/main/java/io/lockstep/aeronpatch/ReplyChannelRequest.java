package io.lockstep.aeronpatch;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** A copy of a request of Aeron Cluster or Aeron Archive whose first field of variable length is a reply channel. */
final class ReplyChannelRequest
{
    /** A request may omit the lengths of its last fields, which its decoder then reads from the padding. */
    private static final int PADDING = 32;

    private final UnsafeBuffer request;
    private final int channelOffset;
    private final int channelLength;

    /** @throws IndexOutOfBoundsException if the reply channel exceeds the request. */
    ReplyChannelRequest(final DirectBuffer buffer, final int offset, final int length)
    {
        request = new UnsafeBuffer(new byte[length + PADDING]);
        request.putBytes(0, buffer, offset, length);
        final int lengthOffset =
            MessageHeaderDecoder.ENCODED_LENGTH + new MessageHeaderDecoder().wrap(request, 0).blockLength();
        channelLength = request.getInt(lengthOffset, ByteOrder.LITTLE_ENDIAN);
        channelOffset = lengthOffset + Integer.BYTES;
        if (channelLength < 0 || channelLength > request.capacity() - channelOffset)
        {
            throw new IndexOutOfBoundsException(
                "reply channel of length " + channelLength + " in " + length + " bytes");
        }
    }

    /** Replaces other bytes than ASCII as {@link #withChannel} does, so that Aeron gets the names that were checked. */
    String channel()
    {
        return request.getStringWithoutLengthAscii(channelOffset, channelLength).replaceAll("\\P{ASCII}", "?");
    }

    /** Returns a new buffer, which the changed request and its padding fill. */
    UnsafeBuffer withChannel(final String channel)
    {
        final byte[] bytes = channel.getBytes(StandardCharsets.US_ASCII);
        final int restLength = request.capacity() - channelOffset - channelLength;
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[channelOffset + bytes.length + restLength]);
        copy.putBytes(0, request, 0, channelOffset);
        copy.putInt(channelOffset - Integer.BYTES, bytes.length, ByteOrder.LITTLE_ENDIAN);
        copy.putBytes(channelOffset, bytes);
        copy.putBytes(channelOffset + bytes.length, request, channelOffset + channelLength, restLength);
        return copy;
    }
}
