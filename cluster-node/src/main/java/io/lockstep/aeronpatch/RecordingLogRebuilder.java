package io.lockstep.aeronpatch;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Makes the leadership terms in a backup's recording log match the copied log. Aeron's {@code ClusterBackup} notes the
 * node's current term at each query. So it misses the terms that began since, and the term of an older snapshot. A copy
 * that was still catching up also names a term that starts beyond its end.
 */
public final class RecordingLogRebuilder
{
    private static final int REPLAY_STREAM_ID = 512;
    private static final int FRAGMENT_LIMIT = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int SYNC_METADATA = 2;

    private record Term(long basePosition, long timestamp)
    {
    }

    private RecordingLogRebuilder()
    {
    }

    /** Replaces the recording log atomically. The log's recording must have stopped. Returns the end of the log. */
    public static long rebuild(final File clusterDir, final AeronArchive archive) throws IOException
    {
        final long recordingId;
        final List<RecordingLog.Entry> snapshots;
        final RecordingLog.Entry latest;
        try (RecordingLog old = RecordingLogFile.open(clusterDir))
        {
            recordingId = old.findLastTermRecordingId();
            latest = old.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            snapshots = old.entries().stream().filter((entry) ->
                RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type && entry.isValid &&
                null != latest && entry.logPosition <= latest.logPosition).toList();
        }
        final Map<Long, Term> terms = new TreeMap<>();
        snapshots.forEach((entry) ->
            terms.putIfAbsent(entry.leadershipTermId, new Term(entry.termBaseLogPosition, entry.timestamp)));
        readTerms(archive, recordingId, null == latest ? 0 : latest.logPosition, terms);

        final File scratch = new File(clusterDir, "rebuilt");
        IoUtil.ensureDirectoryIsRecreated(scratch, "recording log", (path, label) ->
        {
        });
        try (RecordingLog rebuilt = new RecordingLog(scratch, true))
        {
            terms.forEach((id, term) -> rebuilt.appendTerm(recordingId, id, term.basePosition, term.timestamp));
            snapshots.forEach((entry) -> rebuilt.appendSnapshot(entry.recordingId, entry.leadershipTermId,
                entry.termBaseLogPosition, entry.logPosition, entry.timestamp, entry.serviceId));
            rebuilt.force(SYNC_METADATA);
        }
        DurableFiles.rename(scratch.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME),
            clusterDir.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        Files.delete(scratch.toPath());
        return archive.getStopPosition(recordingId);
    }

    private static void readTerms(
        final AeronArchive archive, final long recordingId, final long from, final Map<Long, Term> terms)
    {
        final long to = archive.getStopPosition(recordingId);
        if (to <= from)
        {
            return;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final NewLeadershipTermEventDecoder event = new NewLeadershipTermEventDecoder();
        final FragmentHandler handler = (buffer, offset, length, frame) ->
        {
            if (0 != (frame.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) &&
                NewLeadershipTermEventDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId())
            {
                event.wrapAndApplyHeader(buffer, offset, header);
                terms.put(event.leadershipTermId(), new Term(event.termBaseLogPosition(), event.timestamp()));
            }
        };
        final IdleStrategy idleStrategy = new BackoffIdleStrategy();
        try (Subscription replay = archive.replay(recordingId, from, to - from, "aeron:ipc", REPLAY_STREAM_ID))
        {
            long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            Image image = null;
            while (null == image || image.position() < to)
            {
                image = null == image && replay.imageCount() > 0 ? replay.imageAtIndex(0) : image;
                final int fragments = null == image ? 0 : image.poll(handler, FRAGMENT_LIMIT);
                deadlineNs = fragments > 0 ? System.nanoTime() + TIMEOUT_NS : deadlineNs;
                archive.checkForErrorResponse();
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new IllegalStateException("the replay of the log has stalled before position " + to);
                }
                idleStrategy.idle(fragments);
            }
        }
    }
}
