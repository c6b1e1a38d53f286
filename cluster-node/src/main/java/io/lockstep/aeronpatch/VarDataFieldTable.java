package io.lockstep.aeronpatch;

import io.aeron.archive.codecs.AuthConnectRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.ConnectRequestDecoder;
import io.aeron.archive.codecs.ExtendRecordingRequest2Decoder;
import io.aeron.archive.codecs.ExtendRecordingRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingSubscriptionsRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.ReplicateRequest2Decoder;
import io.aeron.archive.codecs.ReplicateRequestDecoder;
import io.aeron.archive.codecs.StartRecordingRequest2Decoder;
import io.aeron.archive.codecs.StartRecordingRequestDecoder;
import io.aeron.archive.codecs.StopRecordingRequestDecoder;
import io.aeron.archive.codecs.TaggedReplicateRequestDecoder;
import io.aeron.archive.codecs.UpdateChannelRequestDecoder;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.HeartbeatRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;

import java.lang.reflect.Method;

/** The variable-length fields of Aeron's requests, read from their generated SBE decoders. Immutable. */
final class VarDataFieldTable
{
    static final VarDataFieldTable CLUSTER = new VarDataFieldTable(
        SessionConnectRequestDecoder.class, ChallengeResponseDecoder.class, AdminRequestDecoder.class,
        BackupQueryDecoder.class, HeartbeatRequestDecoder.class, CatchupPositionDecoder.class);
    static final VarDataFieldTable ARCHIVE = new VarDataFieldTable(
        ConnectRequestDecoder.class, AuthConnectRequestDecoder.class,
        io.aeron.archive.codecs.ChallengeResponseDecoder.class, StartRecordingRequestDecoder.class,
        StartRecordingRequest2Decoder.class, StopRecordingRequestDecoder.class, ExtendRecordingRequestDecoder.class,
        ExtendRecordingRequest2Decoder.class, ReplayRequestDecoder.class, BoundedReplayRequestDecoder.class,
        ListRecordingsForUriRequestDecoder.class, FindLastMatchingRecordingRequestDecoder.class,
        ListRecordingSubscriptionsRequestDecoder.class, ReplicateRequestDecoder.class, ReplicateRequest2Decoder.class,
        TaggedReplicateRequestDecoder.class, UpdateChannelRequestDecoder.class);

    /** SBE generates a method with this suffix for each variable-length field, and for no other. */
    private static final String SUFFIX = "HeaderLength";

    private final Int2ObjectHashMap<int[]> sinceVersionsByTemplateId = new Int2ObjectHashMap<>();

    private VarDataFieldTable(final Class<?>... decoders)
    {
        try
        {
            for (final Class<?> decoder : decoders)
            {
                sinceVersionsByTemplateId.put(decoder.getField("TEMPLATE_ID").getInt(null), sinceVersions(decoder));
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("not a decoder that SBE has generated", ex);
        }
    }

    private static int[] sinceVersions(final Class<?> decoder) throws ReflectiveOperationException
    {
        final IntArrayList versions = new IntArrayList();
        for (final Method method : decoder.getMethods())
        {
            if (method.getName().endsWith(SUFFIX))
            {
                versions.addInt((int)decoder.getMethod(method.getName().replace(SUFFIX, "SinceVersion")).invoke(null));
            }
        }
        return versions.toIntArray();
    }

    /** The number of length prefixes that the decoder reads from a request of this schema version. */
    int count(final int templateId, final int version)
    {
        final int[] sinceVersions = sinceVersionsByTemplateId.get(templateId);
        int count = 0;
        for (int i = 0; null != sinceVersions && i < sinceVersions.length; i++)
        {
            count += sinceVersions[i] <= version ? 1 : 0;
        }
        return count;
    }
}
