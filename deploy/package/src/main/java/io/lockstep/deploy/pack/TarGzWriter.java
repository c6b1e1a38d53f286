package io.lockstep.deploy.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Writes a directory as a reproducible tar.gz, independent of file order, timestamps, owners and permissions.
 * Stateless.
 */
final class TarGzWriter
{
    private static final int PROGRAM = 0100755;
    private static final int FILE = 0100644;
    private static final int FOLDER = 040755;

    private TarGzWriter()
    {
    }

    static void write(final Path folder, final Instant time, final Path archive) throws IOException
    {
        final GzipParameters parameters = new GzipParameters();
        // Jars are already compressed, so a higher level would gain little.
        parameters.setCompressionLevel(Deflater.BEST_SPEED);
        final List<Path> paths;
        try (Stream<Path> all = Files.walk(folder))
        {
            paths = all.sorted().toList();
        }
        try (OutputStream file = Files.newOutputStream(archive);
            OutputStream gzip = new GzipCompressorOutputStream(file, parameters);
            TarArchiveOutputStream tar = new TarArchiveOutputStream(gzip, "UTF-8"))
        {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (final Path path : paths)
            {
                add(tar, path, folder.getParent().relativize(path).toString(), time);
            }
        }
    }

    private static void add(
        final TarArchiveOutputStream tar, final Path path, final String name, final Instant time) throws IOException
    {
        final boolean isFolder = Files.isDirectory(path);
        final TarArchiveEntry entry = new TarArchiveEntry(isFolder ? name + "/" : name);
        entry.setModTime(time.toEpochMilli());
        entry.setMode(isFolder ? FOLDER : "bin".equals(path.getParent().getFileName().toString()) ? PROGRAM : FILE);
        if (!isFolder)
        {
            entry.setSize(Files.size(path));
        }
        tar.putArchiveEntry(entry);
        if (!isFolder)
        {
            Files.copy(path, tar);
        }
        tar.closeArchiveEntry();
    }
}
