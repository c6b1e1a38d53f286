package io.lockstep.node;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.StorageRepairer;
import io.lockstep.restore.testing.TarExtractor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The files of every release pass the checks, although they have no seals, no watermark and no copy. */
class ReleasedStorageTest
{
    private static final Path RESOURCES = Path.of(System.getProperty("basedir", ""), "src/test/resources/released");

    static List<Path> archives() throws IOException
    {
        try (Stream<Path> files = Files.walk(RESOURCES))
        {
            return files.filter((file) -> file.getFileName().toString().matches("(node|instance)\\.tar\\..z"))
                .sorted().toList();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @MethodSource("archives")
    void shouldFindNoDamageInAnyFrame(final Path archive, @TempDir final Path dir) throws IOException
    {
        final List<Path> catalogs;
        try (Stream<Path> files = Files.walk(TarExtractor.extract(archive, dir)))
        {
            catalogs = files.filter((file) -> file.endsWith(CatalogImage.FILE)).toList();
        }
        assertFalse(catalogs.isEmpty());

        for (final Path catalog : catalogs)
        {
            final Path dataDir = catalog.getParent().getParent();
            final IntegrityStatus status = new IntegrityStatus();
            final Finding finding = new StorageRepairer(dataDir, List.of(), status).repair();
            assertEquals(Finding.State.INTACT, finding.state(), dataDir + ": " + finding);
            assertEquals(finding, new StorageRepairer(dataDir, List.of(), status).repair(), "a second start");
            assertEquals(0, status.repairCount() + status.damageCount(), dataDir.toString());

            for (final StoredRecording recording :
                new CatalogImage(catalog.getParent(), Files.readAllBytes(catalog)).recordings())
            {
                assertEquals(recording.stopPosition(), new FrameScanner(recording)
                    .scan(recording.startPosition(), recording.stopPosition(), FrameScanner.FrameHandler.NONE),
                    recording.toString());
            }
        }
    }
}
