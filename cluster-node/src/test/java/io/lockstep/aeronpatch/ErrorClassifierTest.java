package io.lockstep.aeronpatch;

import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterException;
import org.junit.jupiter.api.Test;

import static io.lockstep.aeronpatch.ErrorClassifier.isSnapshotFailure;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ErrorClassifierTest
{
    @Test
    void shouldTellAFailedSnapshotFromOtherErrors()
    {
        assertTrue(isSnapshotFailure(new ArchiveException("no space", ArchiveException.STORAGE_SPACE)));
        assertTrue(isSnapshotFailure(new ClusterException("recording stopped unexpectedly: 2")));
        assertTrue(isSnapshotFailure(new ClusterException("publication is not connected")));
        assertFalse(isSnapshotFailure(new ClusterException("unexpected close")));
        assertFalse(isSnapshotFailure(new IllegalStateException()));
    }
}
