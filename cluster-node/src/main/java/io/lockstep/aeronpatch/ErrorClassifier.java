package io.lockstep.aeronpatch;

import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterException;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells which Aeron errors a node survives. Aeron gives them no type or code, so their messages are matched. */
public final class ErrorClassifier
{
    private static final Pattern BROKEN_RECORDING =
        Pattern.compile("recording stopped unexpectedly|publication is (not connected|closed)");
    private static final Pattern FAILED_SEGMENT = Pattern.compile("segmentFile=(\\d+-\\d+\\.rec)");

    private ErrorClassifier()
    {
    }

    /**
     * Whether an error of the service container means that the archive rejected or aborted a snapshot's recording. Any
     * other archive failure in the service stops the node before it gets here.
     */
    public static boolean isSnapshotFailure(final Throwable serviceError)
    {
        return serviceError instanceof ArchiveException || serviceError instanceof ClusterException &&
            BROKEN_RECORDING.matcher(serviceError.getMessage()).find();
    }

    /**
     * Whether the service container has failed to join the log. It does not try again, and the consensus module waits
     * for it forever. Only a restart of the node ends that.
     * <p>
     * Call it from the error handler. An error that is reported from within the join, such as that of one session's
     * reply channel, has not ended the join.
     */
    public static boolean isFailedJoin(final Throwable serviceError)
    {
        return isThrownIn("joinActiveLog", serviceError) && !isThrownIn("joinActiveLog", new Throwable());
    }

    /**
     * Aeron Cluster reuses one session id for a follower's catch-up replay. If a busy follower times out and retries,
     * the retry is rejected until the earlier stream has closed. This is harmless.
     * <p>
     * A node without data does not note the empty terms with which a log may begin. If its replication of the next term
     * is interrupted, Aeron truncates the partial copy and then fails to find the empty term. A retry follows.
     */
    public static boolean isCatchUpRetry(final Throwable error, final boolean hasStartedEmpty)
    {
        final String message = String.valueOf(error.getMessage());
        return message.contains("clashing sessionId") && message.contains("alias=catchup") ||
            hasStartedEmpty && message.contains("unknown leadershipTermId") && isThrownIn("truncateLogEntry", error);
    }

    /** The name of the segment file in which a replay has failed. */
    public static Optional<String> failedSegment(final Throwable error)
    {
        return FAILED_SEGMENT.matcher(String.valueOf(error.getMessage())).results().map((it) -> it.group(1)).findAny();
    }

    /** Whether a replay has read an intact frame of another position. The error does not name the file. */
    public static boolean isMisplacedFrame(final Throwable error)
    {
        return isThrownIn("checkFirstFrame", error);
    }

    private static boolean isThrownIn(final String method, final Throwable error)
    {
        return Arrays.stream(error.getStackTrace()).anyMatch((at) -> method.equals(at.getMethodName()));
    }

    /** Whether the archive has rejected the purge of a segment because a replay has yet to pass it. */
    public static boolean isBlockedByReplay(final Throwable error)
    {
        return String.valueOf(error.getMessage()).contains("invalid detach: replay in progress");
    }
}
