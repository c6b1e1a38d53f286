package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.storage.StorageContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WatermarkTest
{
    @TempDir
    private Path dataDir;

    @Test
    void shouldLeaveNoFileIfItsCreationFails() throws IOException
    {
        final Path part = dataDir.resolve(Watermark.FILE + ".part");
        final Path obstacle = Files.createDirectories(part.resolve("obstacle"));
        assertThrows(UncheckedIOException.class, () -> Watermark.open(dataDir));
        assertFalse(Files.exists(dataDir.resolve(Watermark.FILE)));

        Files.delete(obstacle);
        Files.delete(part);
        Files.write(part, new byte[1]);
        Watermark.open(dataDir).close();
        assertTrue(Watermark.read(dataDir).isIntact());
        assertFalse(Files.exists(part));
    }

    @Test
    void shouldSkipTermsOnlyIfTheVoteIsLostTogetherWithIt() throws IOException
    {
        final Path clusterDir = Files.createDirectory(dataDir.resolve(StorageContext.CLUSTER_FOLDER));
        final MetadataRepairer repairer = new MetadataRepairer(dataDir, new IntegrityStatus());

        repairer.repairVote(Watermark.read(dataDir), false, 5);
        assertFalse(VoteFile.exists(clusterDir), "the node has never voted");

        repairer.repairVote(Watermark.read(dataDir), true, 5);
        assertEquals(13, VoteFile.readTermId(clusterDir));
    }
}
