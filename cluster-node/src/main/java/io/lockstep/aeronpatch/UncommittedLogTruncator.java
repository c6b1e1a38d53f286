package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Truncates uncommitted entries from the log of a node that is starting. A crashed leader may hold log entries that
 * were never replicated. Until they are truncated, Aeron Cluster 1.51 counts them as acknowledgements of the new
 * leader's entries at the same positions (Aeron issue 2147).
 * <p>
 * The next leadership term starts where the new leader's log ended, so entries beyond that were never committed.
 */
public final class UncommittedLogTruncator
{
    private static final Logger LOG = LoggerFactory.getLogger(UncommittedLogTruncator.class);

    private UncommittedLogTruncator()
    {
    }

    /** Returns the base log position of each leadership term in the recording log; empty if the node has no log. */
    public static Map<Long, Long> terms(final File clusterDir)
    {
        final Map<Long, Long> terms = new TreeMap<>();
        if (RecordingLogFile.exists(clusterDir))
        {
            try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
            {
                recordingLog.entries().stream()
                    .filter((entry) -> RecordingLog.ENTRY_TYPE_TERM == entry.type && entry.isValid)
                    .forEach((entry) -> terms.put(entry.leadershipTermId, entry.termBaseLogPosition));
            }
        }
        return terms;
    }

    /**
     * Returns the log position at which a term ended, which is the base position of the next one.
     *
     * @param terms base positions by leadership term.
     * @return {@link Long#MAX_VALUE} if there is no later term.
     */
    public static long end(final Map<Long, Long> terms, final long term)
    {
        return terms.entrySet().stream().filter((each) -> each.getKey() > term)
            .mapToLong(Map.Entry::getValue).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Truncates the log if a peer knows a later leadership term. Call this before the consensus module starts.
     *
     * @param others the {@link #terms} of each peer; empty for a peer that does not answer.
     * @param accepted a peer that has not reached this term may lack entries that its leader has committed.
     * @return the number of bytes removed.
     */
    public static long truncate(
        final File clusterDir, final AeronArchive archive, final List<Map<Long, Long>> others,
        final AcceptedTerm accepted)
    {
        final long recordingId = lastRecordingId(clusterDir);
        if (Aeron.NULL_VALUE == recordingId)
        {
            return 0;
        }
        final long stopPosition = archive.getStopPosition(recordingId);
        final Map<Long, Long> own = terms(clusterDir);
        final long lastTerm = own.keySet().stream().mapToLong(Long::longValue).max().orElse(Long.MAX_VALUE);
        // A peer with no term in common belongs to another cluster that uses this address by mistake.
        final long end = others.stream().filter((terms) -> !Collections.disjoint(terms.entrySet(), own.entrySet()))
            .filter((terms) -> Collections.max(terms.keySet()) >= accepted.termIdAt(stopPosition))
            .mapToLong((terms) -> end(terms, lastTerm)).min().orElse(Long.MAX_VALUE);
        final long length = Long.MAX_VALUE == end ? 0 : stopPosition - end;
        if (length > 0)
        {
            archive.truncateRecording(recordingId, end);
            LOG.info("truncated {} uncommitted bytes from the log", length);
        }
        return Math.max(0, length);
    }

    private static long lastRecordingId(final File clusterDir)
    {
        if (!RecordingLogFile.exists(clusterDir))
        {
            return Aeron.NULL_VALUE;
        }
        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            return recordingLog.findLastTermRecordingId();
        }
    }
}
