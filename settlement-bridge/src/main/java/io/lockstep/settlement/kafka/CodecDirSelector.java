package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import org.agrona.IoUtil;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Chooses the directory into which the snappy and zstd codecs unpack their native libraries. They default to the
 * temporary directory, which hardened hosts and containers mount noexec. The lz4 codec falls back to pure Java.
 */
public final class CodecDirSelector
{
    private static final Logger LOG = LoggerFactory.getLogger(CodecDirSelector.class);
    private static final List<String> FOLDER_PROPERTIES = List.of("org.xerial.snappy.tempdir", "ZstdTempFolder");
    private static final long LIBRARY_BYTES = 2L << 20;
    /** The version of Kafka's record format. */
    private static final byte MAGIC = 2;

    private CodecDirSelector()
    {
    }

    /**
     * Prefers a directory under journal.dir, and empties it first, because a killed bridge leaves its libraries behind.
     * The libraries are unpacked at once: the disk may be full by the first deposit that needs one.
     */
    public static void prepareBridge(final SettlementConfiguration configuration)
    {
        final Path ownDir = configuration.journalDir().resolve("native");
        IoUtil.delete(ownDir.toFile(), true);
        ownDir.toFile().mkdirs();
        choose(List.of(ownDir, temporaryDir(), Path.of(configuration.aeronDir())));
        List.of("snappy", "zstd").forEach(CodecDirSelector::load);
    }

    private static void load(final String codec)
    {
        try (OutputStream out = Compression.of(codec).build().wrapForOutput(new ByteBufferOutputStream(0), MAGIC))
        {
            out.write(0);
        }
        catch (final IOException | RuntimeException | LinkageError ex)
        {
            LOG.warn("records in {} are unreadable: {}", codec, ex.toString());
        }
    }

    /** Prefers the temporary directory: a tool exits normally, and so deletes its libraries. */
    public static void prepareTool(final SettlementConfiguration configuration)
    {
        choose(List.of(temporaryDir(), configuration.journalDir(), Path.of(configuration.aeronDir())));
    }

    private static Path temporaryDir()
    {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Uses the first candidate that has room and allows execution, unless the operator has set the system property. */
    private static void choose(final List<Path> candidates)
    {
        final Path folder = candidates.stream().filter((it) -> it.toFile().getUsableSpace() >= LIBRARY_BYTES)
            .filter(CodecDirSelector::allowsExecution).findFirst().orElse(null);
        for (final String property : FOLDER_PROPERTIES)
        {
            if (null != System.getProperty(property))
            {
                continue;
            }
            if (null == folder)
            {
                LOG.warn("compressed records may be unreadable: none of {} has room and allows execution; set -D{}",
                    candidates, property);
            }
            else
            {
                System.setProperty(property, folder.toString());
            }
        }
    }

    /** On a noexec mount, access(2) denies execution regardless of the file's mode. */
    private static boolean allowsExecution(final Path folder)
    {
        try
        {
            final Path file = Files.createTempFile(folder, "probe", null);
            try
            {
                return file.toFile().setExecutable(true) && Files.isExecutable(file);
            }
            finally
            {
                Files.delete(file);
            }
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
