package io.lockstep.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A job that exits, and leaves its metrics in a file. A process on the same host serves those metrics with its own. */
public enum ScheduledJob
{
    BACKUP,
    VERIFY;

    private static final int MAX_FILE_BYTES = 64 * 1024;

    private final String prefix = "lockstep_" + word() + "_";
    /** One malformed line would make Prometheus reject the whole page. */
    private final Pattern line = Pattern.compile("(?m)^(# HELP " + prefix + "\\w+ [ -~]*|# TYPE " + prefix +
        "\\w+ (gauge|counter)|" + prefix + "\\w+ -?\\d+(\\.\\d+)?(E-?\\d+)?)\n");

    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The metrics in {@code backup.prom} or {@code verify.prom} beside a folder. Empty if the file is unreadable. */
    public String textBeside(final Path folder)
    {
        try (InputStream in = Files.newInputStream(folder.toAbsolutePath().resolveSibling(word() + ".prom")))
        {
            return line.matcher(new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8)).results()
                .map(MatchResult::group).collect(Collectors.joining());
        }
        catch (final IOException ex)
        {
            // The failure is not reported here, because the missing metrics raise an alert.
            return "";
        }
    }

    /** The value of one of its metrics on a page, such as {@code time_seconds}. */
    public OptionalLong parse(final String page, final String suffix)
    {
        return Pattern.compile("(?m)^" + prefix + suffix + " (\\d{1,18})$").matcher(page).results()
            .mapToLong((sample) -> Long.parseLong(sample.group(1))).findFirst();
    }
}
