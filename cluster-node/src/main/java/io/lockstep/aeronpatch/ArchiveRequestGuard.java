package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.ConnectRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestEncoder;
import io.aeron.archive.codecs.ReplayTokenRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.archive.codecs.TruncateRecordingRequestDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthorisationService;
import io.lockstep.sbe.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;

/**
 * Authorises archive requests by their arguments and their sender, which Aeron's {@link AuthorisationService} does not
 * see. It runs on the archive's conductor thread, in front of Aeron's handler.
 * <ul>
 * <li>A request must come from the image that opened its session, because session ids are consecutive.</li>
 * <li>A reader replays only events and the core's part of a snapshot. The log and the snapshot's sessions have the keys
 * for proof of sender.</li>
 * <li>A reader stops only its own replays.</li>
 * <li>Readers cannot use up the replays, because elections, catch-ups and snapshots need them too.</li>
 * <li>The node chooses the buffers for its responses, and for a reader's replays, and rejects a request for which
 * it has no room.</li>
 * <li>A node truncates, and replays of its log, only what its {@link Policies} permit.</li>
 * </ul>
 */
public final class ArchiveRequestGuard implements AuthorisationService
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SNAPSHOT_STREAM_ID = ClusteredServiceContainer.Configuration.snapshotStreamId();
    private static final int RESERVED_REPLAYS = 8;
    /**
     * Extra replay slots for history checks. Gateways and bridges send nothing to a new leader before they have checked
     * its history, so other readers must not use up these slots.
     */
    private static final int RESERVED_CHECKS = 4;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplyChannelFilter channelFilter = new ReplyChannelFilter("");
    private final AuthorisationService byAction;
    private final Predicate<byte[]> isNode;
    private final Path archiveDir;
    private final Policies policies;
    private final LogBufferAllocator buffers;
    private final ReplyHostResolver replyHosts;
    private Object conductor;
    private FragmentHandler adapter;
    private Archive.Context context;
    private int maxReplays;
    private boolean areArgumentsAllowed;
    private boolean isFromNode;

    /** Decides on a request of a node, by the recording and the position that it names. */
    public interface PositionPolicy
    {
        boolean permits(long recordingId, long position);
    }

    /** The policies for a truncation, and for a replay of the log. */
    public record Policies(PositionPolicy truncation, PositionPolicy logReplay)
    {
        public static final Policies NONE = new Policies((id, position) -> true, (id, position) -> true);
    }

    /** @param isNode tests an encoded principal. All others are readers. */
    public ArchiveRequestGuard(
        final AuthorisationService byAction, final Predicate<byte[]> isNode, final Path archiveDir,
        final Policies policies, final LogBufferAllocator buffers, final ReplyHostResolver replyHosts)
    {
        this.replyHosts = replyHosts;
        this.buffers = buffers;
        this.policies = policies;
        this.byAction = byAction;
        this.isNode = isNode;
        this.archiveDir = archiveDir;
    }

    /**
     * Installs the guard before the archive conductor's thread starts. A guard that is not installed rejects every
     * request.
     */
    public ThreadFactory installingBefore(final ThreadFactory factory)
    {
        return (task) ->
        {
            try
            {
                conductor = ((AgentRunner)task).agent();
                context = (Archive.Context)ofConductor("ctx");
                maxReplays = context.maxConcurrentReplays();
                adapter = (FragmentHandler)ofConductor("controlSessionAdapter");
                Reflection.field(adapter.getClass(), "fragmentAssembler")
                    .set(adapter, new FragmentAssembler(this::onMessage));
                return factory.newThread(task);
            }
            catch (final ReflectiveOperationException ex)
            {
                throw Reflection.unreachable(ex);
            }
        };
    }

    /** Wraps the archive conductor's idle strategy, so that it handles the requests that have waited for DNS. */
    public IdleStrategy runWith(final IdleStrategy idleStrategy)
    {
        return new DutyCycleHook(replyHosts, idleStrategy);
    }

    @Override
    public boolean isAuthorised(final int protocolId, final int actionId, final Object type, final byte[] principal)
    {
        return areArgumentsAllowed && byAction.isAuthorised(protocolId, actionId, type, principal);
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (isConnect(templateId) || isReplay(templateId))
        {
            replyHosts.submit(buffer, offset, length, frame, this::onRequest);
        }
        else
        {
            onRequest(buffer, offset, length, frame);
        }
    }

    private static boolean isConnect(final int templateId)
    {
        return ConnectRequestDecoder.TEMPLATE_ID == templateId || AuthConnectRequestDecoder.TEMPLATE_ID == templateId;
    }

    private static boolean isReplay(final int templateId)
    {
        return ReplayRequestDecoder.TEMPLATE_ID == templateId || BoundedReplayRequestDecoder.TEMPLATE_ID == templateId;
    }

    /** Works on a copy, so that Aeron reads the very bytes that were checked. */
    private void onRequest(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final UnsafeBuffer request = new UnsafeBuffer(new byte[length + BoundedReplayRequestDecoder.BLOCK_LENGTH]);
        request.putBytes(0, buffer, offset, length);
        context.maxConcurrentReplays(maxReplays);
        isFromNode = false;
        try
        {
            areArgumentsAllowed = AuthConnectRequestDecoder.TEMPLATE_ID != header.wrap(request, 0).templateId() &&
                check(request, (Image)frame.context());
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
        final int templateId = header.templateId();
        final long imageId = ((Image)frame.context()).correlationId();
        if (isConnect(templateId))
        {
            if (buffers.admitsRequest(imageId))
            {
                forwardFiltered(request, length, frame);
            }
        }
        else if (!isFromNode && isReplay(templateId))
        {
            if (!buffers.admitsReplay(imageId))
            {
                // With a limit of 0, Aeron rejects this request with its usual error for too many replays.
                context.maxConcurrentReplays(0);
            }
            forwardFiltered(request, length, frame);
        }
        else
        {
            adapter.onFragment(request, 0, length, frame);
        }
    }

    private void forwardFiltered(final DirectBuffer request, final int length, final Header frame)
    {
        final DirectBuffer filtered = channelFilter.filterRequest(request, 0, length);
        adapter.onFragment(filtered, 0, filtered.capacity(), frame);
    }

    private boolean check(final UnsafeBuffer request, final Image sender) throws ReflectiveOperationException
    {
        // Every request of a session begins with its id.
        final Object info = ((Map<?, ?>)Reflection.read(adapter, "controlSessionByIdMap"))
            .get(request.getLong(BODY, ByteOrder.LITTLE_ENDIAN));
        if (null == info)
        {
            return false;
        }
        if (sender.correlationId() != ((Image)Reflection.read(info, "image")).correlationId())
        {
            // The request names another sender's session. Erase the session id, because a reject would go to the
            // session's owner, who may take it for a fatal error.
            request.putLong(BODY, Aeron.NULL_VALUE);
            return false;
        }
        final Object session = Reflection.read(info, "controlSession");
        final byte[] principal = (byte[])Reflection.read(session, "encodedPrincipal");
        if (null != principal)
        {
            buffers.onAuthenticated(sender.correlationId());
        }
        isFromNode = isNode.test(principal);
        if (isFromNode)
        {
            context.maxConcurrentReplays(maxReplays + RESERVED_CHECKS + RESERVED_REPLAYS);
            return checkNode(request);
        }
        return checkReader(request, session);
    }

    private boolean checkNode(final UnsafeBuffer request) throws ReflectiveOperationException
    {
        // Both requests begin with the same fields.
        final ReplayRequestDecoder asked = new ReplayRequestDecoder().wrap(request, BODY, 0, 0);
        return switch (header.templateId())
        {
            case TruncateRecordingRequestDecoder.TEMPLATE_ID ->
                policies.truncation().permits(asked.recordingId(), asked.position());
            case ReplayRequestDecoder.TEMPLATE_ID ->
                !isOfStream(summaryOf(asked.recordingId()), StoredRecording.LOG_STREAM_ID) ||
                policies.logReplay().permits(asked.recordingId(), asked.position());
            default -> true;
        };
    }

    private boolean checkReader(final UnsafeBuffer request, final Object session) throws ReflectiveOperationException
    {
        // All four requests below have the id of their recording or replay at the same offset.
        final long id =
            request.getLong(BODY + ReplayRequestDecoder.recordingIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        return switch (header.templateId())
        {
            case StopReplayRequestDecoder.TEMPLATE_ID ->
            {
                final Object replay = ((Map<?, ?>)ofConductor("replaySessionByIdMap")).get(id);
                yield null == replay || session == Reflection.read(replay, "controlSession");
            }
            case ReplayRequestDecoder.TEMPLATE_ID, BoundedReplayRequestDecoder.TEMPLATE_ID -> checkReplay(request, id);
            // Aeron does not authorise a replay that presents a token, so the request for the token must be checked.
            case ReplayTokenRequestDecoder.TEMPLATE_ID -> isOfStream(summaryOf(id), EventStream.STREAM_ID);
            default -> true;
        };
    }

    private boolean checkReplay(final UnsafeBuffer request, final long recordingId) throws ReflectiveOperationException
    {
        if (ReplayRequestDecoder.TEMPLATE_ID == header.templateId() &&
            EventStream.CHECK_STREAM_ID == new ReplayRequestDecoder().wrap(request, BODY, 0, 0).replayStreamId())
        {
            context.maxConcurrentReplays(maxReplays + RESERVED_CHECKS);
        }

        final Object summary = summaryOf(recordingId);
        if (!isOfStream(summary, SNAPSHOT_STREAM_ID))
        {
            // An unknown recording is let through, because Aeron's own error for it is clearer.
            return null == summary || isOfStream(summary, EventStream.STREAM_ID);
        }
        final SegmentFiles files = new SegmentFiles(archiveDir, recordingId,
            (Long)Reflection.read(summary, "startPosition"), (Integer)Reflection.read(summary, "segmentFileLength"),
            (Integer)Reflection.read(summary, "termBufferLength"));
        final ReplayRequestDecoder asked = new ReplayRequestDecoder().wrap(request, BODY, 0, 0);
        final long from = AeronArchive.NULL_POSITION == asked.position() ? files.startPosition() : asked.position();
        final long sessionsEnd = SnapshotSessionSkipper.endOfSessions(files);
        if (from < 0 || AeronArchive.NULL_POSITION == sessionsEnd)
        {
            return false;
        }
        // Readers of earlier releases ask for the whole snapshot and ignore Aeron's session records, so start the
        // replay after those records.
        final long skipped = Math.max(0, sessionsEnd - from);
        final long length = asked.length();
        new ReplayRequestEncoder().wrap(request, BODY)
            .position(from + skipped).length(length < 0 ? length : length - skipped);
        return length < 0 || length > skipped;
    }

    private static boolean isOfStream(final Object summary, final int streamId) throws ReflectiveOperationException
    {
        return null != summary && streamId == (Integer)Reflection.read(summary, "streamId");
    }

    /** Null for an unknown recording. */
    private Object summaryOf(final long recordingId) throws ReflectiveOperationException
    {
        final Object catalog = ofConductor("catalog");
        final Object summary = ofConductor("recordingSummary");
        final Class<?> type = catalog.getClass();
        return !(Boolean)Reflection.method(type, "hasRecording", long.class).invoke(catalog, recordingId) ? null :
            Reflection.method(type, "recordingSummary", long.class, summary.getClass())
                .invoke(catalog, recordingId, summary);
    }

    private Object ofConductor(final String name) throws ReflectiveOperationException
    {
        return Reflection.field(conductor.getClass().getSuperclass(), name).get(conductor);
    }
}
