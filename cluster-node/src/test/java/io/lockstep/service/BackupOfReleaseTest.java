package io.lockstep.service;

import io.lockstep.core.types.ClosureReason;
import io.lockstep.node.BackupPreparer;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The data of each release restores, although no release could close an exchange. */
@Tag("system")
class BackupOfReleaseTest
{
    @ParameterizedTest
    @CsvSource({"node.tar.gz, ., 5736", "089c10d9/instance.tar.gz, run/data/node1, 739"})
    void shouldStartClosed(
        final String archive, final String folder, final long lastEventSeq, @TempDir final Path dir)
        throws IOException
    {
        final Path backup = ReleasedNode.unpack(archive, dir).resolve(folder);
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final RestoreManifest manifest = BackupPreparer.prepare(backup, cluster.dataDir(0), System.out::println);
            assertEquals(lastEventSeq, manifest.lastCommonEventSeq());
            cluster.start(0);
            cluster.awaitReady();
            assertEquals(ClosureReason.RESTORE, cluster.node(0).status().closure());
        }
    }
}
