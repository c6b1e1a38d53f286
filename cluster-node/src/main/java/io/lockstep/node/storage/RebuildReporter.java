package io.lockstep.node.storage;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how far a node that started without data has replayed the log, until it is rebuilt. Not thread-safe. */
public final class RebuildReporter
{
    private static final Logger LOG = LoggerFactory.getLogger(RebuildReporter.class);

    private final ProgressMonitor progress = new ProgressMonitor("replaying the log", System::nanoTime);
    private final int nodeId;
    private final long endPosition;
    private boolean isDone;

    /** @param endPosition the peers' log position when the replay began; 0 if there is nothing to rebuild. */
    RebuildReporter(final int nodeId, final long endPosition)
    {
        this.nodeId = nodeId;
        this.endPosition = endPosition;
        isDone = 0 == endPosition;
    }

    /** Call it regularly, with the position up to which the service has applied the log. */
    public void onPosition(final long logPosition)
    {
        if (isDone)
        {
            return;
        }
        isDone = logPosition >= endPosition;
        if (isDone)
        {
            LOG.info("node {} is rebuilt up to log position {}", nodeId, logPosition);
        }
        else
        {
            progress.update(logPosition, endPosition);
        }
    }
}
