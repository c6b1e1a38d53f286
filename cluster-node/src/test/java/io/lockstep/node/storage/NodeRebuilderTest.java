package io.lockstep.node.storage;

import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.status.NodeStatus;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeRebuilderTest
{
    private static final NodeStatus READY = NodeStatus.parse("{\"ready\":true,\"snapshotLogPosition\":64}");
    private static final NodeStatus ELECTING = NodeStatus.parse("{\"ready\":false,\"snapshotLogPosition\":64}");
    private static final NodeStatus NO_SNAPSHOT = NodeStatus.parse("{\"ready\":true,\"snapshotLogPosition\":-1}");

    @Test
    void shouldFailWhileNoNodeRuns() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(3))
        {
            Files.createDirectories(cluster.dataDir(0));
            try (DetachedArchive archive =
                new DetachedArchive(NodeConfiguration.of(cluster.properties(0)), Throwable::printStackTrace))
            {
                final String message = assertThrows(IllegalStateException.class,
                    () -> NodeRebuilder.copy(archive.storage(), Duration.ofMillis(100))).getMessage();
                assertTrue(message.startsWith("copying the snapshot made no progress"), message);
            }
            assertTrue(NodeRebuilder.isIncomplete(cluster.dataDir(0)));
        }
    }

    @Test
    void shouldPreferASourceWithAllEvents()
    {
        final NodeStatus fetching = NodeStatus.parse("{\"ready\":true,\"missingHistoryBytes\":64}");
        assertEquals("b,b", NodeRebuilder.chooseSources("a,b", List.of(fetching, READY)));
        assertEquals("a,b", NodeRebuilder.chooseSources("a,b", List.of(READY, NodeStatus.SILENT)));
        assertEquals("a,b", NodeRebuilder.chooseSources("a,b", List.of(fetching, NodeStatus.SILENT)));
    }

    @Test
    void shouldCountOnlyANewMaximumAsProgress()
    {
        final AtomicLong nowNs = new AtomicLong();
        final ProgressMonitor progress = new ProgressMonitor("copying", nowNs::incrementAndGet);
        assertEquals(0, progress.update(10, 20).toNanos());
        assertEquals(1, progress.update(0, 20).toNanos());
        assertEquals(2, progress.update(10, 20).toNanos());
        assertEquals(0, progress.update(11, 20).toNanos());
    }

    @Test
    void shouldCopyFromPeersThatCanServeASnapshotWithoutThisNode()
    {
        assertTrue(NodeRebuilder.canCopy(List.of(READY, NodeStatus.SILENT)));
        assertTrue(NodeRebuilder.canCopy(List.of(ELECTING, ELECTING)));
        assertFalse(NodeRebuilder.canCopy(List.of(ELECTING, NodeStatus.SILENT)));
        assertFalse(NodeRebuilder.canCopy(List.of(NO_SNAPSHOT, NO_SNAPSHOT)));
    }

    @Test
    void shouldNeedRoomForTheLeadersEventsHoweverSmallTheStaleCopyIs(@TempDir final Path dataDir) throws IOException
    {
        Files.write(Files.createDirectory(dataDir.resolve(StorageContext.ARCHIVE_FOLDER)).resolve("a"), new byte[100]);
        final NodeStatus leader = NodeStatus.parse("{\"eventPosition\":9000000}");

        assertEquals(8_000_000, NodeRebuilder.sizeOfCopy(dataDir, leader, "1000000\n"));
        assertEquals(100, NodeRebuilder.sizeOfCopy(dataDir, leader, "8999990\n"));
        assertEquals(100, NodeRebuilder.sizeOfCopy(dataDir, leader, ""));
    }
}
