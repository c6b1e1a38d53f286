package io.lockstep.deploy.installers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** The files and directories that a package would install, by absolute path. */
final class Archive
{
    private static final int PROGRAM = 0755;
    private static final int LONGEST_TEXT = 1024 * 1024;

    /**
     * @param mode the nine bits of the rights.
     * @param text empty when it is longer than any text here.
     */
    private record Entry(int mode, String text)
    {
    }

    private final Map<String, Entry> entries = new TreeMap<>();

    /** Add what a tar.gz holds. */
    void addTarGz(final InputStream archive) throws IOException
    {
        final TarArchiveInputStream tar =
            new TarArchiveInputStream(new GzipCompressorInputStream(new BufferedInputStream(archive)));
        for (TarArchiveEntry entry = tar.getNextEntry(); null != entry; entry = tar.getNextEntry())
        {
            final String path = entry.getName().replaceFirst("^[./]*", "/").replaceFirst("(.)/$", "$1");
            final String text =
                entry.getSize() > LONGEST_TEXT ? "" : new String(tar.readAllBytes(), StandardCharsets.UTF_8);
            entries.put(path, new Entry(entry.getMode() & 0777, text));
        }
    }

    /** The processes start from it: the program, and every jar on their class paths. */
    void assertRunsFrom(final String home)
    {
        for (final String program : List.of("run", "ready", "lockstep"))
        {
            assertEquals(PROGRAM, mode(home + "/bin/" + program), program);
        }
        for (final String module : List.of("cluster-node", "gateway", "settlement-bridge", "market", "launcher"))
        {
            text(home + "/classpath/" + module).lines().forEach((jar) -> mode(home + "/" + jar));
        }
        assertTrue(paths(home + "/lib/servers/").isEmpty(), "Kafka and Cassandra are for the tar.gz");
    }

    int mode(final String path)
    {
        return entry(path).mode();
    }

    String text(final String path)
    {
        return entry(path).text();
    }

    List<String> paths(final String prefix)
    {
        return entries.keySet().stream().filter((path) -> path.startsWith(prefix)).toList();
    }

    private Entry entry(final String path)
    {
        assertTrue(entries.containsKey(path), () -> path + " is missing");
        return entries.get(path);
    }
}
