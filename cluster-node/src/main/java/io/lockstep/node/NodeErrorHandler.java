package io.lockstep.node;

import io.aeron.exceptions.AeronException;
import io.lockstep.service.NodeStatus;
import io.lockstep.service.SnapshotFailedException;
import org.agrona.ErrorHandler;

import java.util.function.BooleanSupplier;

/**
 * The error handler of all of a node's agents. It logs every error and counts those that indicate a fault. Thread-safe.
 */
final class NodeErrorHandler implements ErrorHandler
{
    private final NodeStatus status;
    private final BooleanSupplier isClosing;

    /** @param isClosing true during shutdown, when errors are expected because the agents stop one by one. */
    NodeErrorHandler(final NodeStatus status, final BooleanSupplier isClosing)
    {
        this.status = status;
        this.isClosing = isClosing;
    }

    @Override
    public void onError(final Throwable error)
    {
        if (isClosing.getAsBoolean())
        {
            NodeLog.LOG.debug("agent error during shutdown", error);
        }
        else if (error instanceof SnapshotFailedException)
        {
            status.onSnapshotFailed();
            NodeLog.LOG.error("snapshot failed; the node continues without it: {}", error.getMessage());
        }
        else if (error instanceof AeronException event && AeronException.Category.WARN == event.category() ||
            isCatchUpBegunAgain(error))
        {
            NodeLog.LOG.warn(error.getMessage());
        }
        else
        {
            status.onError();
            NodeLog.LOG.error("error in an agent", error);
        }
    }

    /**
     * Aeron Cluster reuses one session id for a follower's catch-up replay. If a busy follower times out and retries,
     * the retry is rejected until the earlier stream has closed. This is harmless.
     */
    private static boolean isCatchUpBegunAgain(final Throwable error)
    {
        final String message = String.valueOf(error.getMessage());
        return message.contains("clashing sessionId") && message.contains("alias=catchup");
    }
}
