package io.lockstep.settlement.loss;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes the files of a record into a temporary folder. The folder gets its name only when all of them are on disk,
 * with their checksums. Single-threaded.
 */
final class RecordFiles implements AutoCloseable
{
    private final Path unfinished;
    private final Map<String, DigestOutputStream> files = new TreeMap<>();

    RecordFiles(final Path lossDir) throws IOException
    {
        unfinished = Files.createDirectory(lossDir.resolve("unfinished-" + UUID.randomUUID()));
    }

    /** Appends to a file, which is created at first use. */
    void write(final String file, final byte[] bytes)
    {
        try
        {
            if (!files.containsKey(file))
            {
                files.put(file, new DigestOutputStream(
                    new BufferedOutputStream(Files.newOutputStream(unfinished.resolve(file))), Digests.sha256()));
            }
            files.get(file).write(bytes);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void line(final String file, final String line)
    {
        write(file, (line + '\n').getBytes(StandardCharsets.UTF_8));
    }

    /** @param hasCorrections whether the record starts with open corrections. */
    void finish(final Path folder, final boolean hasCorrections) throws IOException
    {
        final StringBuilder sums = new StringBuilder();
        for (final Map.Entry<String, DigestOutputStream> file : files.entrySet())
        {
            file.getValue().close();
            sums.append(HexFormat.of().formatHex(file.getValue().getMessageDigest().digest()))
                .append("  ").append(file.getKey()).append('\n');
        }
        Files.writeString(unfinished.resolve(LossRecord.SUMS), sums);
        Files.copy(unfinished.resolve(LossRecord.PROPOSED), unfinished.resolve(LossRecord.CORRECTIONS));
        if (hasCorrections)
        {
            Files.createFile(unfinished.resolve(LossRecord.OPEN));
        }
        DurableFiles.commit(unfinished, folder);
    }

    /** Deletes the files unless they were finished. */
    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(files.values());
        IoUtil.delete(unfinished.toFile(), true);
    }
}
