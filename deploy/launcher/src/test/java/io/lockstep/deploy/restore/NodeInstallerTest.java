package io.lockstep.deploy.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeInstallerTest
{
    /** Each rename of an installation, in order. */
    private static final List<List<String>> RENAMES = List.of(
        List.of("incoming.part", "incoming"),
        List.of("archive", "before-a.part/archive"),
        List.of("cluster", "before-a.part/cluster"),
        List.of("before-a.part", "before-a"),
        List.of("incoming/archive", "archive"),
        List.of("incoming/cluster", "cluster"),
        List.of("incoming/dropped-commands.txt", "dropped-commands.txt"),
        List.of("incoming/restore.properties", "restore.properties"));

    @TempDir
    private Path dir;
    private Path node;

    @BeforeEach
    void createNode() throws IOException
    {
        node = data(dir.resolve("node"), "old");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
    void shouldResumeAfterACrash(final int renamesDone) throws IOException
    {
        final PreparedBackup prepared = prepared("a");
        prepared.copyTo(node.resolve("incoming.part"), System.out::println);
        for (final List<String> rename : RENAMES.subList(0, renamesDone))
        {
            Files.createDirectories(node.resolve(rename.get(1)).getParent());
            Files.move(node.resolve(rename.get(0)), node.resolve(rename.get(1)));
        }

        install(prepared);
        assertData(node, "a");
        assertEquals("a", Files.readString(node.resolve(PreparedBackup.DROPPED)));
        assertData(node.resolve("before-a"), "old");
        assertEquals(Optional.of(prepared.manifest()), RestoreManifest.read(node));
        assertFalse(Files.exists(node.resolve(RestoreManifest.INCOMING_FOLDER)));
    }

    @Test
    void shouldKeepEveryHistory() throws IOException
    {
        final PreparedBackup first = prepared("a");
        install(first);
        data(node, "traded");
        install(first);
        assertData(node, "traded");

        install(prepared("b"));
        assertTrue(assertThrows(CommandFailure.class, () -> install(first)).getMessage().contains("replaced since"));
        assertData(node, "b");
        assertData(node.resolve("before-b"), "traded");
        assertData(node.resolve("before-a"), "old");
    }

    @Test
    void shouldChangeNothingIfThePreparedBackupIsDamaged() throws IOException
    {
        final PreparedBackup prepared = prepared("a");
        Files.writeString(prepared.folder().resolve("cluster/file"), "b");
        assertTrue(assertThrows(CommandFailure.class, () -> install(prepared)).getMessage().contains("cluster/file"));
        Files.delete(prepared.folder().resolve("archive/file"));
        assertTrue(assertThrows(CommandFailure.class, () -> install(prepared)).getMessage().contains("archive/file"));
        assertData(node, "old");
        assertEquals(Set.of("archive", "cluster", "node.lock"), Set.of(node.toFile().list()));
    }

    @Test
    void shouldNameEarlierDataOnlyIfThereIsAny() throws IOException
    {
        node = dir.resolve("empty");
        assertFalse(install(prepared("a")).contains("before-a"));
        assertTrue(install(prepared("b")).contains("before-b"));
    }

    private String install(final PreparedBackup prepared)
    {
        final ByteArrayOutputStream said = new ByteArrayOutputStream();
        new NodeInstaller(node, new Progress(new PrintStream(said, true, StandardCharsets.UTF_8))).install(prepared);
        return said.toString(StandardCharsets.UTF_8);
    }

    private PreparedBackup prepared(final String id) throws IOException
    {
        final Path folder = data(dir.resolve(id), id);
        Files.writeString(folder.resolve(PreparedBackup.DROPPED), id);
        PreparedBackup.seal(folder, new RestoreManifest(id, "/backups/a b\\ä", 7, -8, 9, 10));
        return PreparedBackup.open(folder);
    }

    /** The zeros at the end become a hole in a copy. */
    private static String content(final String text)
    {
        return text + "\0".repeat(600_000);
    }

    private static Path data(final Path folder, final String text) throws IOException
    {
        for (final String part : List.of("archive", "cluster"))
        {
            Files.writeString(Files.createDirectories(folder.resolve(part)).resolve("file"), content(text));
        }
        return folder;
    }

    private static void assertData(final Path folder, final String text) throws IOException
    {
        for (final String part : List.of("archive", "cluster"))
        {
            assertTrue(content(text).equals(Files.readString(folder.resolve(part).resolve("file"))), folder + part);
        }
    }
}
