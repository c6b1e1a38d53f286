package io.lockstep.node;

import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.ErrorClassifier;
import io.lockstep.service.snapshot.SnapshotFailedException;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.ErrorHandler;

import java.util.function.BooleanSupplier;

/**
 * The error handler of all of a node's agents. It logs every error and counts those that indicate a fault. Thread-safe.
 */
final class NodeErrorHandler implements ErrorHandler
{
    private final ServiceStatus status;
    private final BooleanSupplier isClosing;
    private final BooleanSupplier hasStartedEmpty;

    /**
     * @param isClosing true during shutdown, when errors are expected because the agents stop one by one.
     * @param hasStartedEmpty true if this process found no log.
     */
    NodeErrorHandler(final ServiceStatus status, final BooleanSupplier isClosing, final BooleanSupplier hasStartedEmpty)
    {
        this.hasStartedEmpty = hasStartedEmpty;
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
        else if (error instanceof AeronException event && AeronException.Category.WARN == event.category())
        {
            NodeLog.LOG.warn(error.getMessage().replace("WARN - ", ""));
        }
        else if (ErrorClassifier.isCatchUpRetry(error, hasStartedEmpty.getAsBoolean()))
        {
            // Aeron puts its category into the message.
            NodeLog.LOG.warn("retrying to catch up with the leader: {}", error.getMessage().replace("ERROR - ", ""));
        }
        else
        {
            status.onError();
            NodeLog.LOG.error("error in an agent", error);
        }
    }
}
