package io.lockstep.restore;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * A copy of a backup in which the exchange is closed, and from which all nodes start. It has a list of its files'
 * checksums, because it is copied between machines. That list also distinguishes it from a backup of a restored
 * exchange, which has a manifest too but is open.
 */
public record PreparedBackup(Path folder, RestoreManifest manifest)
{
    /** Lists the log entries that a restore up to a {@link LogPoint} has left out. */
    public static final String DROPPED = "dropped-commands.txt";

    private static final String CHECKSUMS = "prepared.crc32c";

    public static boolean isPrepared(final Path folder)
    {
        return Files.exists(folder.resolve(CHECKSUMS)) && Files.exists(folder.resolve(RestoreManifest.FILE));
    }

    /** Opens a folder that {@link #isPrepared}. */
    public static PreparedBackup open(final Path folder)
    {
        return new PreparedBackup(folder, RestoreManifest.read(folder).orElseThrow());
    }

    /** Marks the node data in a folder as prepared, and fsyncs it. */
    public static void seal(final Path folder, final RestoreManifest manifest)
    {
        manifest.write(folder);
        DurableFiles.write(folder.resolve(CHECKSUMS), String.join("\n", checksums(folder)) + "\n");
        DurableFiles.syncTree(folder);
    }

    /**
     * Copies the node data and the manifest into a new folder, and fsyncs it.
     *
     * @throws IllegalStateException if a file is missing or has changed since the preparation.
     */
    public void copyTo(final Path target, final Consumer<String> progress)
    {
        NodeDataCopier.copy(folder, target, progress);
        final List<String> lacking = new ArrayList<>(expectedChecksums());
        lacking.removeAll(new HashSet<>(checksums(target)));
        if (!lacking.isEmpty())
        {
            throw new IllegalStateException(folder + " is damaged: " + lacking.get(0).replaceFirst("\\S* ", "") +
                " is missing or has changed since the preparation; copy the folder again");
        }
        if (Files.exists(folder.resolve(DROPPED)))
        {
            UncheckedIo.run(() -> Files.copy(folder.resolve(DROPPED), target.resolve(DROPPED)));
        }
        manifest.write(target);
        DurableFiles.syncTree(target);
    }

    private List<String> expectedChecksums()
    {
        return UncheckedIo.get(() -> Files.readAllLines(folder.resolve(CHECKSUMS)));
    }

    private static List<String> checksums(final Path dir)
    {
        return NodeDataCopier.paths(dir).stream().filter(Files::isRegularFile)
            .map((file) -> Long.toHexString(checksum(file)) + " " + dir.relativize(file)).toList();
    }

    private static long checksum(final Path file)
    {
        final CRC32C crc = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), crc))
        {
            in.transferTo(OutputStream.nullOutputStream());
            return crc.getValue();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
