package io.lockstep.deploy.chaos.disk;

import io.aeron.archive.CatalogView;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.UncheckedIo;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All that a node reads from its folder when it starts or serves a peer, as Aeron's own classes see it. It shares no
 * code with the node's checks, so that it can judge them.
 *
 * @param snapshots the entries of the valid snapshots, the newest first.
 */
record RecoveryInput(
    Map<Long, Recorded> recordings, List<String> terms, List<RecordingLog.Entry> snapshots, long voteTermId,
    String manifest)
{
    /** @param descriptor the catalog's fields, apart from the stop position. */
    record Recorded(int streamId, String descriptor, byte[] bytes)
    {
    }

    static RecoveryInput of(final Path dataDir) throws IOException
    {
        final Map<Long, Recorded> recordings = new TreeMap<>();
        CatalogView.listRecordings(dataDir.resolve("archive").toFile(), (controlSessionId, correlationId, id,
            startTimestamp, stopTimestamp, start, stop, initialTermId, segmentLength, termLength, mtuLength, sessionId,
            streamId, strippedChannel, originalChannel, sourceIdentity) ->
            recordings.put(id, new Recorded(streamId,
            List.of(start, initialTermId, segmentLength, termLength, mtuLength, originalChannel).toString(),
            read(dataDir.resolve("archive/" + id + "-0.rec"), stop))));

        final File clusterDir = dataDir.resolve("cluster").toFile();
        try (RecordingLog log = new RecordingLog(clusterDir, false);
            NodeStateFile state = new NodeStateFile(clusterDir, false, 0))
        {
            final List<RecordingLog.Entry> snapshots = new ArrayList<>(log.entries().stream()
                .filter((entry) -> RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type && entry.isValid).toList());
            Collections.reverse(snapshots);
            final Path manifest = dataDir.resolve(RestoreManifest.FILE);
            return new RecoveryInput(recordings,
                log.entries().stream().filter((entry) -> RecordingLog.ENTRY_TYPE_TERM == entry.type)
                .map(Object::toString).toList(),
                snapshots, state.candidateTerm().candidateTermId(),
                Files.exists(manifest) ? Files.readString(manifest) : "");
        }
    }

    private static byte[] read(final Path segment, final long length)
    {
        return !Files.exists(segment) ? new byte[0] : UncheckedIo.get(() ->
        {
            try (InputStream in = Files.newInputStream(segment))
            {
                return in.readNBytes((int)length);
            }
        });
    }

    /**
     * Describes how a start from these files would differ from one with the original's; empty if it would not. It may
     * start from an older snapshot, regenerate events after its snapshot, and skip terms.
     *
     * @param snapshotEventPosition where the events ended at the original's newest snapshot.
     * @param isReported whether the node knows that it has damage which it does not use.
     */
    String difference(final RecoveryInput original, final long snapshotEventPosition, final boolean isReported)
    {
        if (!terms.equals(original.terms) || !manifest.equals(original.manifest) || voteTermId < original.voteTermId ||
            !original.snapshots.containsAll(snapshots) || !isReported && !snapshots.equals(original.snapshots))
        {
            return "terms, snapshots, vote or manifest: " + terms + snapshots + voteTermId + manifest;
        }

        for (final Map.Entry<Long, Recorded> each : original.recordings.entrySet())
        {
            final Recorded before = each.getValue();
            final Recorded now = recordings.get(each.getKey());
            final boolean isEvents = EventStream.STREAM_ID == before.streamId;
            final boolean isUsed = isEvents || ConsensusModule.Configuration.logStreamId() == before.streamId ||
                snapshots.stream().limit(2).anyMatch((entry) -> entry.recordingId == each.getKey());
            final int length = null == now ? 0 : now.bytes.length;
            final boolean isEqual = null != now && now.descriptor.equals(before.descriptor) &&
                Arrays.equals(now.bytes, isEvents && length >= snapshotEventPosition ?
                Arrays.copyOf(before.bytes, Math.min(length, before.bytes.length)) : before.bytes);
            if (!isEqual && (isUsed || !isReported))
            {
                return "recording " + each.getKey() + " of stream " + before.streamId;
            }
        }
        return "";
    }
}
