package io.lockstep.settlement.kafka;

import io.lockstep.settlement.SettlementConfiguration;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Chooses the folder into which the snappy and zstd codecs unpack their native libraries. Their default is the
 * temporary folder, which hardened hosts and containers mount noexec. The lz4 codec falls back to Java by itself.
 */
public final class NativeCodecs
{
    private static final Logger LOG = LoggerFactory.getLogger(NativeCodecs.class);
    private static final List<String> FOLDER_PROPERTIES = List.of("org.xerial.snappy.tempdir", "ZstdTempFolder");

    private NativeCodecs()
    {
    }

    /**
     * For the process that owns journal.dir. Its folder there is emptied, because a killed bridge leaves its libraries
     * behind.
     *
     * @param configuration with the folders.
     * @throws IOException when journal.dir cannot be written.
     */
    public static void prepareBridge(final SettlementConfiguration configuration) throws IOException
    {
        final Path ownDir = configuration.journalDir().resolve("native");
        IoUtil.delete(ownDir.toFile(), true);
        choose(List.of(Files.createDirectories(ownDir), temporaryDir(), Path.of(configuration.aeronDir())));
    }

    /**
     * For a process that exits normally, and so deletes its libraries.
     *
     * @param configuration with the folders.
     */
    public static void prepareTool(final SettlementConfiguration configuration)
    {
        choose(List.of(temporaryDir(), configuration.journalDir(), Path.of(configuration.aeronDir())));
    }

    private static Path temporaryDir()
    {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** A folder that the operator has set stays. */
    private static void choose(final List<Path> candidates)
    {
        final Path folder = candidates.stream().filter(NativeCodecs::allowsExecution).findFirst().orElse(null);
        for (final String property : FOLDER_PROPERTIES)
        {
            if (null != System.getProperty(property))
            {
                continue;
            }
            if (null == folder)
            {
                LOG.warn("compressed records may be unreadable: none of {} allows execution; set -D{}",
                    candidates, property);
            }
            else
            {
                System.setProperty(property, folder.toString());
            }
        }
    }

    /** On a noexec mount, access(2) denies execution whatever the file's mode. */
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
