package io.lockstep.deploy.chaos.disk;

import org.agrona.IoUtil;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The files of a small data directory in memory, so that thousands of cases can each start from the same bytes. */
record FolderImage(Map<Path, Content> files)
{
    /** No file of a small node has data beyond this. */
    private static final int MAX_USED_LENGTH = 256 * 1024;

    /** @param used the bytes up to the last one that is not zero. */
    record Content(byte[] used, long length)
    {
    }

    /** The node may be running. The files are read in an order in which none is ahead of those that it describes. */
    static FolderImage of(final Path dataDir) throws IOException
    {
        final Map<Path, Content> files = new LinkedHashMap<>();
        for (final FileKind kind : List.of(FileKind.WATERMARK, FileKind.METADATA_COPY, FileKind.RESTORE_MANIFEST,
            FileKind.NODE_STATE, FileKind.RECORDING_LOG, FileKind.CATALOG, FileKind.SNAPSHOT, FileKind.EVENTS,
            FileKind.LOG))
        {
            for (final Path file : kind.files(dataDir))
            {
                files.put(dataDir.relativize(file), new Content(used(file), Files.size(file)));
            }
        }
        return new FolderImage(files);
    }

    static byte[] used(final Path file) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            final byte[] bytes = in.readNBytes(MAX_USED_LENGTH);
            int length = bytes.length;
            while (length > 0 && 0 == bytes[length - 1])
            {
                length--;
            }
            return Arrays.copyOf(bytes, length);
        }
    }

    Path writeTo(final Path dataDir) throws IOException
    {
        IoUtil.delete(dataDir.toFile(), false);
        for (final Map.Entry<Path, Content> each : files.entrySet())
        {
            final Path path = dataDir.resolve(each.getKey());
            Files.createDirectories(path.getParent());
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
            {
                file.write(each.getValue().used);
                file.setLength(each.getValue().length);
            }
        }
        return dataDir;
    }
}
