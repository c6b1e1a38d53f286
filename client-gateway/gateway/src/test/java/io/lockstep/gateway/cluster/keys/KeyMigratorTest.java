package io.lockstep.gateway.cluster.keys;

import io.lockstep.gateway.api.FakeCluster;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.DoubtPolicy;
import io.lockstep.gateway.security.TestReplica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

class KeyMigratorTest
{
    @Test
    void shouldServeButNotImportANewKeyThatTheJournalCannotTake(@TempDir final Path directory) throws IOException
    {
        final Path journal = Files.createFile(directory.resolve("keys.journal"));
        final ApiKeyStore keys = new ApiKeyStore(
            TestReplica.write(directory.resolve("keys"), "key.k.secret=s\n"), TestReplica.SEALER, new TestReplica(),
            TestReplica.MAX_AGE_NS);
        // Not even root can append to a folder.
        Files.delete(journal);
        Files.createDirectory(journal);

        try (FakeCluster cluster = new FakeCluster())
        {
            cluster.script.reference();
            cluster.notReady = ApiKeyStore.NOT_RECONCILED;
            new KeyMigrator(cluster, keys, DoubtPolicy.STOP).poll();
            assertNull(keys.whyStale());
            assertNotNull(keys.find("k"));

            cluster.notReady = null;
            new KeyMigrator(cluster, keys, DoubtPolicy.STOP).poll();
            assertEquals(0, cluster.commands.size());
        }
    }
}
