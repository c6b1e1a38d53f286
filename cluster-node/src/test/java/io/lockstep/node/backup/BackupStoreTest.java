package io.lockstep.node.backup;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.settings.SettingsException;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BackupStoreTest
{
    private static final String NAME = "2026-03-01T00-00-00Z";
    private static final EventSegment FIRST = new EventSegment(0, 64, 0, -1);
    private static final EventSegment SECOND = new EventSegment(64, 128, -1, 7);

    @TempDir
    private Path dir;

    @Test
    void shouldKeepAnInterruptedBackupsSegmentsUnlessRoomIsShort() throws IOException
    {
        final FolderStore store = new FolderStore(dir, false, true);
        store.add(FIRST, Files.writeString(store.begin(NAME).resolve("0.rec"), "first"));
        store.commit(NAME, Map.of("0.rec", FIRST), 1, null);
        store.add(SECOND, Files.writeString(store.begin("2026-03-02T00-00-00Z").resolve("64.rec"), "second"));
        store.cleanUp(false);
        assertEquals(List.of(FIRST, SECOND), store.segments());
        store.cleanUp(true);
        assertEquals(List.of(FIRST), store.segments());
    }

    @Test
    void shouldCopyWhereAHardLinkFails() throws IOException
    {
        final Path otherDisk = Files.createTempDirectory(Path.of("/dev/shm"), "lockstep-test-");
        try
        {
            Files.writeString(otherDisk.resolve(FIRST.name()), "first");
            Files.createSymbolicLink(dir.resolve(".segments"), otherDisk);
            final FolderStore store = new FolderStore(dir, false, true);
            final Path backup = store.begin(NAME);
            store.reuse(FIRST, backup.resolve("0.rec"));
            store.add(SECOND, Files.writeString(backup.resolve("64.rec"), "second"));
            assertEquals("first", Files.readString(backup.resolve("0.rec")));
            assertEquals("second", Files.readString(backup.resolve("64.rec")));
        }
        finally
        {
            IoUtil.delete(otherDisk.toFile(), false);
        }
    }

    @Test
    void shouldRejectEveryChangeOfAManifest() throws IOException
    {
        final SegmentManifest manifest = new SegmentManifest(Map.of("3-0.rec", FIRST, "3-64.rec", SECOND));
        final byte[] bytes = manifest.text().getBytes(StandardCharsets.UTF_8);
        assertEquals(manifest, SegmentManifest.parse("m", bytes));
        for (int i = 0; i < bytes.length; i++)
        {
            final byte[] truncated = Arrays.copyOf(bytes, i);
            final byte[] flipped = bytes.clone();
            flipped[i] ^= 1;
            assertThrows(DamagedFileException.class, () -> SegmentManifest.parse("m", truncated));
            assertThrows(DamagedFileException.class, () -> SegmentManifest.parse("m", flipped));
        }
    }

    @Test
    void shouldNameAMissingVariableAndHideASecretInALocation() throws IOException
    {
        final Path file = Files.writeString(dir.resolve("s3.env"), "LOCKSTEP_S3_ACCESS_KEY_ID=id\n");
        final Map<String, String> variables =
            Map.of("LOCKSTEP_S3_FILE", file.toString(), "LOCKSTEP_S3_ENDPOINT", "http://127.0.0.1:1");
        final String missing = assertThrows(SettingsException.class, () -> new S3Client("s3://b/p", variables))
            .getMessage();
        assertTrue(missing.startsWith("LOCKSTEP_S3_SECRET_ACCESS_KEY: is missing"), missing);
        final String invalid = assertThrows(SettingsException.class, () -> new S3Client("s3://id:hush@b", variables))
            .getMessage();
        assertTrue(invalid.startsWith("FOLDER: must be s3://BUCKET/PREFIX"), invalid);
        assertFalse(invalid.contains("hush"), invalid);
    }
}
