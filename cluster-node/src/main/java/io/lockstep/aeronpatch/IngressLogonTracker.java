package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.nio.ByteOrder;

/**
 * Tells the allocator which ingress images belong to open sessions, so that those are evicted later. Only the first
 * image that names a session counts as its image, so guessing a session id protects at most one image. Confined to the
 * consensus module's thread.
 */
final class IngressLogonTracker
{
    /** A session message and a keep-alive have the session id at the same offset. */
    private static final int SESSION_ID_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + SessionMessageHeaderDecoder.clusterSessionIdEncodingOffset();

    private final Long2LongHashMap imageIdBySessionId = new Long2LongHashMap(Aeron.NULL_VALUE);
    private final Long2ObjectHashMap<?> openSessionById;
    private final LogBufferAllocator buffers;

    IngressLogonTracker(final Long2ObjectHashMap<?> openSessionById, final LogBufferAllocator buffers)
    {
        this.openSessionById = openSessionById;
        this.buffers = buffers;
    }

    void onRequest(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long imageId)
    {
        if (SessionMessageHeaderDecoder.TEMPLATE_ID != templateId &&
            SessionKeepAliveDecoder.TEMPLATE_ID != templateId || length < SESSION_ID_OFFSET + Long.BYTES)
        {
            return;
        }
        final long sessionId = buffer.getLong(offset + SESSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final long knownImageId = imageIdBySessionId.get(sessionId);
        // A session may change its image once the old image is gone, as happens when this node becomes the leader
        // again.
        if (knownImageId != imageId && openSessionById.containsKey(sessionId) && !buffers.exists(knownImageId))
        {
            imageIdBySessionId.keySet().removeIfLong((id) -> !openSessionById.containsKey(id));
            imageIdBySessionId.put(sessionId, imageId);
            buffers.onAuthenticated(imageId);
        }
    }
}
