package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.client.RecordingDescriptorPoller;
import io.aeron.archive.codecs.ControlResponseCode;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NoOpLock;

/**
 * One attempt to continue the event stream from one node. It connects to the node's archive, finds the recording,
 * starts a replay at the checkpoint, and watches it for stalls. It never blocks, and throws {@link
 * NodeFailoverException} when the node is unusable. Not thread-safe.
 */
final class ArchiveReplayer implements AutoCloseable
{
    private static final int MAX_RECORDINGS = 1024;
    private static final int CONTROL_TERM_LENGTH = 64 * 1024;
    private static final long NULL_ID = Aeron.NULL_VALUE;

    private enum Step
    {
        CONNECT,
        LIST,
        POSITION,
        SUBSCRIBE,
        REPLAY,
        IMAGE,
        FOLLOW
    }

    private final EventTail.Context context;
    private final Aeron aeron;
    private final int replayStreamId;
    private long startPosition;
    private Step step = Step.CONNECT;
    private long stepDeadlineNs;
    private AeronArchive.AsyncConnect asyncConnect;
    private AeronArchive archive;
    private long requestId = NULL_ID;
    private boolean isAnswered;
    private long answer;
    private long replayRequestId = NULL_ID;
    private long subscriptionId = NULL_ID;
    private Subscription subscription;
    private Image image;
    private long recordingId = NULL_ID;
    private long candidateStopPosition;
    private long latestPosition = NULL_ID;
    /** The active recording, if it starts after the checkpoint. */
    private long laterRecordingId = NULL_ID;
    private long laterStartPosition;
    private boolean isAhead;
    private boolean needsAnchor;
    private boolean hasOtherGeometry;
    private long progressNs;
    private long stallDeadlineNs;
    private boolean isStallKnown;

    ArchiveReplayer(
        final EventTail.Context context,
        final Aeron aeron,
        final PrincipalKey key,
        final String controlEndpoint,
        final long startPosition,
        final int replayStreamId,
        final long nowNs)
    {
        this.replayStreamId = replayStreamId;
        this.context = context;
        this.aeron = aeron;
        this.startPosition = startPosition;
        needsAnchor = null != context.eventArchive();
        step(Step.CONNECT, nowNs);
        asyncConnect = AeronArchive.asyncConnect(new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .lock(NoOpLock.INSTANCE)
            .controlRequestChannel("aeron:udp?endpoint=" + controlEndpoint)
            .controlRequestStreamId(context.controlStreamId())
            .controlResponseChannel("aeron:udp?endpoint=" + context.responseHost() + ":0")
            .controlTermBufferLength(CONTROL_TERM_LENGTH)
            .messageTimeoutNs(context.nodeTimeoutNs())
            .errorHandler(context.errorHandler())
            .credentialsSupplier(key));
    }

    /** Whether the replay is running, so that {@link #image()} is available. */
    boolean isFollowing()
    {
        return Step.FOLLOW == step;
    }

    /**
     * Whether the node has deleted the events right after the checkpoint, so that the replay starts at a later event.
     * The event archive must then supply the missing events, unless they are skipped.
     */
    boolean isAhead()
    {
        return isAhead;
    }

    /**
     * Whether a replay that {@link #isAhead} starts at a term boundary. That term's first event is the anchor: its hash
     * selects the current history among the event archive's files.
     */
    boolean needsAnchor()
    {
        return needsAnchor;
    }

    /** Makes a replay that is ahead start at the node's oldest event. */
    void ignoreEventArchive()
    {
        needsAnchor = false;
    }

    /** The position of the oldest event of a node that is ahead. */
    long oldestPosition()
    {
        return laterStartPosition;
    }

    /** Whether the node records events, but has deleted those at the start position. */
    boolean hasDeletedStart()
    {
        return NULL_ID == recordingId && NULL_ID != laterRecordingId;
    }

    /** Whether the replay has delivered all that the node had recorded when it was last asked. */
    boolean isCaughtUp()
    {
        return isFollowing() && !isAhead && image.position() >= latestPosition;
    }

    /** The position at which the replay starts. */
    long startPosition()
    {
        return startPosition;
    }

    Image image()
    {
        return image;
    }

    /** Advances the steps that lead up to the replay. */
    int poll(final long nowNs)
    {
        if (nowNs - stepDeadlineNs > 0)
        {
            throw new NodeFailoverException(NodeFailureReason.UNREACHABLE, "timed out at step " + step);
        }
        if (Step.CONNECT == step)
        {
            return pollConnect(nowNs);
        }

        if (Step.LIST == step)
        {
            return pollList(nowNs);
        }

        int workCount = pollResponses();
        switch (step)
        {
            case POSITION:
                workCount += pollPosition(nowNs);
                break;

            case SUBSCRIBE:
                workCount += pollSubscribe(nowNs);
                break;

            case REPLAY:
                workCount += pollReplay(nowNs);
                break;

            case IMAGE:
                workCount += pollImage(nowNs);
                break;

            default:
                break;
        }
        return workCount;
    }

    /**
     * Checks a running replay for its end, an error or a stall.
     *
     * @param position the stream position up to which events were delivered.
     * @param received the number of events in this duty cycle.
     */
    int pollFollowing(final long nowNs, final long position, final int received)
    {
        if (received > 0)
        {
            progressNs = nowNs;
            isStallKnown = false;
        }
        final int workCount = pollResponses();
        if (image.isClosed() || image.isEndOfStream())
        {
            throw new NodeFailoverException(NodeFailureReason.UNREACHABLE, "the replay ended");
        }
        if (nowNs - progressNs >= context.stallTimeoutNs())
        {
            watchForStall(nowNs, position);
        }
        return workCount;
    }

    private void watchForStall(final long nowNs, final long position)
    {
        if (isStallKnown)
        {
            if (nowNs - stallDeadlineNs > 0)
            {
                throw new NodeFailoverException(
                    NodeFailureReason.UNREACHABLE, "the replay stalled, the recording is at " + latestPosition);
            }
        }
        else if (NULL_ID == requestId)
        {
            if (requestPosition())
            {
                stallDeadlineNs = nowNs + context.stallTimeoutNs();
            }
        }
        else if (isAnswered)
        {
            requestId = NULL_ID;
            latestPosition = answer;
            if (AeronArchive.NULL_POSITION == answer)
            {
                throw new NodeFailoverException(NodeFailureReason.STOPPED, "the recording is no longer active");
            }
            // The recording is ahead of the replay. The data may be in flight, so allow one more timeout.
            isStallKnown = answer > position;
            stallDeadlineNs = nowNs + context.stallTimeoutNs();
            if (!isStallKnown)
            {
                progressNs = nowNs;
            }
        }
        else if (nowNs - stallDeadlineNs > 0)
        {
            throw new NodeFailoverException(NodeFailureReason.UNREACHABLE, "the archive stopped responding");
        }
    }

    private int pollConnect(final long nowNs)
    {
        final int before = asyncConnect.step();
        archive = asyncConnect.poll();
        if (null == archive)
        {
            return asyncConnect.step() - before;
        }
        asyncConnect = null;
        step(Step.LIST, nowNs);
        return 1;
    }

    private int pollList(final long nowNs)
    {
        final RecordingDescriptorPoller poller = archive.recordingDescriptorPoller();
        if (NULL_ID == requestId)
        {
            final long correlationId = aeron.nextCorrelationId();
            if (archive.archiveProxy().listRecordingsForUri(
                0, MAX_RECORDINGS, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID, correlationId,
                archive.controlSessionId()))
            {
                requestId = correlationId;
                poller.reset(correlationId, MAX_RECORDINGS, (controlSessionId, descriptorCorrelationId,
                    descriptorRecordingId, startTimestamp, stopTimestamp, recordingStart, recordingStop, initialTermId,
                    segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                    originalChannel, sourceIdentity) ->
                {
                    if (EventStream.TERM_LENGTH != termBufferLength || EventStream.MTU_LENGTH != mtuLength ||
                        EventStream.INITIAL_TERM_ID != initialTermId)
                    {
                        hasOtherGeometry = true;
                    }
                    else
                    {
                        onRecording(descriptorRecordingId, recordingStart, recordingStop);
                    }
                });
            }
            return 0;
        }
        final int workCount = poller.poll();
        if (!poller.isDispatchComplete())
        {
            return workCount;
        }
        if (NULL_ID != laterRecordingId && (null != context.eventArchive() || context.skipsDeletedEvents()))
        {
            isAhead = true;
            recordingId = laterRecordingId;
            candidateStopPosition = AeronArchive.NULL_POSITION;
            startPosition =
                needsAnchor ? BitUtil.align(laterStartPosition, (long)EventStream.TERM_LENGTH) : laterStartPosition;
        }
        if (NULL_ID == recordingId)
        {
            throw noRecording();
        }
        if (AeronArchive.NULL_POSITION != candidateStopPosition)
        {
            throw candidateStopPosition < startPosition ?
                new NodeFailoverException(
                    NodeFailureReason.BEHIND, "the recording stopped at " + candidateStopPosition) :
                new NodeFailoverException(NodeFailureReason.STOPPED, "the recording is not active");
        }
        step(Step.POSITION, nowNs);
        return 1;
    }

    private NodeFailoverException noRecording()
    {
        if (hasOtherGeometry)
        {
            return new NodeFailoverException(
                NodeFailureReason.REJECTED, "its recording has a different term length, initial term id or MTU");
        }
        if (NULL_ID != latestPosition)
        {
            return new NodeFailoverException(NodeFailureReason.REJECTED, "its recording starts at " + latestPosition);
        }
        return new NodeFailoverException(
            0 == startPosition ? NodeFailureReason.STOPPED : NodeFailureReason.BEHIND, "it has no recording of events");
    }

    private int pollPosition(final long nowNs)
    {
        if (NULL_ID == requestId)
        {
            requestPosition();
            return 0;
        }
        if (!isAnswered)
        {
            return 0;
        }
        latestPosition = answer;
        if (AeronArchive.NULL_POSITION == answer)
        {
            throw new NodeFailoverException(NodeFailureReason.STOPPED, "the recording is not active");
        }
        if (isAhead && answer <= startPosition && context.skipsDeletedEvents())
        {
            // The recording has not reached a new term yet.
            needsAnchor = false;
            startPosition = laterStartPosition;
        }
        if (isAhead && answer <= startPosition)
        {
            throw new NodeFailoverException(
                NodeFailureReason.REJECTED, "its recording starts at " + laterStartPosition);
        }
        if (answer < startPosition)
        {
            throw new NodeFailoverException(NodeFailureReason.BEHIND, "the recording is at " + answer);
        }
        step(Step.SUBSCRIBE, nowNs);
        return 1;
    }

    private int pollSubscribe(final long nowNs)
    {
        if (NULL_ID == subscriptionId)
        {
            // With rejoin=false, a lost image ends the stream instead of resuming after a gap.
            subscriptionId = aeron.asyncAddSubscription(
                "aeron:udp?endpoint=" + context.responseHost() + ":0|rejoin=false", replayStreamId);
        }
        if (null == subscription)
        {
            subscription = aeron.getSubscription(subscriptionId);
        }
        if (null == subscription || null == subscription.tryResolveChannelEndpointPort())
        {
            return 0;
        }
        step(Step.REPLAY, nowNs);
        return 1;
    }

    private int pollReplay(final long nowNs)
    {
        if (NULL_ID == requestId)
        {
            final long correlationId = aeron.nextCorrelationId();
            if (archive.archiveProxy().replay(
                recordingId, startPosition, AeronArchive.REPLAY_ALL_AND_FOLLOW,
                subscription.tryResolveChannelEndpointPort(), replayStreamId, correlationId,
                archive.controlSessionId()))
            {
                requestId = correlationId;
                replayRequestId = correlationId;
            }
            return 0;
        }
        if (!isAnswered)
        {
            return 0;
        }
        step(Step.IMAGE, nowNs);
        return 1;
    }

    private int pollImage(final long nowNs)
    {
        // The low 32 bits of the replay session id are the Aeron session id of the replay's publication.
        image = subscription.imageBySessionId((int)answer);
        if (null == image)
        {
            return 0;
        }
        step(Step.FOLLOW, nowNs);
        progressNs = nowNs;
        return 1;
    }

    private boolean requestPosition()
    {
        final long correlationId = aeron.nextCorrelationId();
        isAnswered = false;
        if (archive.archiveProxy().getRecordingPosition(recordingId, correlationId, archive.controlSessionId()))
        {
            requestId = correlationId;
            return true;
        }
        return false;
    }

    private int pollResponses()
    {
        final ControlResponsePoller poller = archive.controlResponsePoller();
        final int workCount = poller.poll();
        if (poller.isPollComplete() && archive.controlSessionId() == poller.controlSessionId())
        {
            final long correlationId = poller.correlationId();
            if (ControlResponseCode.ERROR == poller.code() &&
                (correlationId == requestId || correlationId == replayRequestId))
            {
                throw new NodeFailoverException(NodeFailureReason.REJECTED, poller.errorMessage());
            }
            if (correlationId == requestId)
            {
                isAnswered = true;
                answer = poller.relevantId();
            }
        }
        return workCount;
    }

    private void onRecording(final long id, final long recordingStart, final long recordingStop)
    {
        if (recordingStart > startPosition)
        {
            latestPosition = recordingStart;
            if (AeronArchive.NULL_POSITION == recordingStop)
            {
                laterRecordingId = id;
                laterStartPosition = recordingStart;
            }
        }
        else if (NULL_ID == recordingId || AeronArchive.NULL_POSITION == recordingStop ||
            AeronArchive.NULL_POSITION != candidateStopPosition && recordingStop > candidateStopPosition)
        {
            // Prefer the active recording, else the one with the highest stop position.
            recordingId = id;
            candidateStopPosition = recordingStop;
        }
    }

    private void step(final Step nextStep, final long nowNs)
    {
        step = nextStep;
        requestId = NULL_ID;
        isAnswered = false;
        stepDeadlineNs = nowNs + context.nodeTimeoutNs();
    }

    public void close()
    {
        CloseHelper.quietCloseAll(asyncConnect, subscription, archive);
        if (null == subscription && NULL_ID != subscriptionId && !aeron.isClosed())
        {
            aeron.asyncRemoveSubscription(subscriptionId);
        }
    }
}
