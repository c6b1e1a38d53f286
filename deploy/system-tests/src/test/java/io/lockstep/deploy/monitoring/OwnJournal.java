package io.lockstep.deploy.monitoring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A private systemd journal in a test directory, visible only to programs that this class starts. Needs root. */
final class OwnJournal
{
    static final String WRITER = "/lib/systemd/systemd-journal-remote";
    static final Path MACHINE = Path.of("/etc/machine-id");

    private final Path folder;
    private final Path file;
    private long timeUs = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());

    OwnJournal(final Path folder) throws IOException
    {
        this.folder = folder;
        Files.createDirectories(folder.resolve("run"));
        file = Files.createDirectories(folder.resolve("log/journal").resolve(Files.readString(MACHINE).strip()))
            .resolve("system.journal");
    }

    /** In front of a command: it finds this journal in place of the machine's. */
    List<String> seenBy()
    {
        return List.of("unshare", "--mount", "sh", "-ec",
            "mount --bind '" + folder + "/log' /var/log; mount --bind '" + folder + "/run' /run; exec \"$@\"", "sh");
    }

    void write(final String unit, final List<String> lines) throws IOException, InterruptedException
    {
        final StringBuilder entries = new StringBuilder();
        for (final String line : lines)
        {
            timeUs++;
            entries.append("__REALTIME_TIMESTAMP=").append(timeUs).append("\n__MONOTONIC_TIMESTAMP=").append(timeUs)
                .append("\n_BOOT_ID=").append("1".repeat(32)).append("\n_SYSTEMD_UNIT=").append(unit)
                .append("\nPRIORITY=6\nMESSAGE=").append(line).append("\n\n");
        }
        final Path log = folder.resolve("writer.log");
        final Path input = Files.writeString(folder.resolve("entries"), entries, StandardCharsets.UTF_8);
        final Process writer = new ProcessBuilder(WRITER, "--output=" + file, input.toString())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        assertEquals(0, writer.waitFor(), () -> "see " + log);
    }
}
