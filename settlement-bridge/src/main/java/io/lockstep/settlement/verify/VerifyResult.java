package io.lockstep.settlement.verify;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Collects the checks of all ranges into the report, the exit code and the metrics file. Single-threaded. */
final class VerifyResult
{
    static final int EXIT_DIFFERENCE = 1;
    /** Nothing differs, but not everything was compared. */
    static final int EXIT_INCOMPLETE = 2;

    static final MetricList LIST = new MetricList();

    private static final Metric OK = LIST.gauge(
        "lockstep_verify_ok", "1 if the recorded events, Kafka and the CQL store agreed in the last run.");
    private static final Metric FAILED_CHECKS =
        LIST.gauge("lockstep_verify_failed_checks", "Checks that failed in the last run.");
    private static final Metric FIRST_EVENT =
        LIST.gauge("lockstep_verify_first_event", "First event that was compared.");
    private static final Metric LAST_EVENT = LIST.gauge("lockstep_verify_last_event", "Last event that was compared.");
    private static final Metric TIME =
        LIST.gauge("lockstep_verify_time_seconds", "End of the last run, in seconds since the epoch.");
    private static final Metric DURATION = LIST.gauge("lockstep_verify_duration_seconds", "Duration of the last run.");

    private final Map<String, Check> checks = new LinkedHashMap<>();
    private final Map<String, String> unreadable = new LinkedHashMap<>();

    /** Merges checks by name. */
    void add(final Collection<Check> more)
    {
        for (final Check check : more)
        {
            final Check before = checks.putIfAbsent(check.name(), check);
            if (null != before && before != check)
            {
                before.add(check);
            }
        }
    }

    void addUnreadable(final String source, final String reason)
    {
        unreadable.putIfAbsent(source, reason);
    }

    boolean isReadable(final String source)
    {
        return !unreadable.containsKey(source);
    }

    boolean isOk()
    {
        return 0 == exitCode();
    }

    int exitCode()
    {
        if (!checks.values().stream().allMatch(Check::isOk))
        {
            return EXIT_DIFFERENCE;
        }
        return unreadable.isEmpty() && checks.values().stream().anyMatch((check) -> check.count() > 0) ?
            0 : EXIT_INCOMPLETE;
    }

    List<String> lines()
    {
        final List<String> lines = new ArrayList<>(checks.values().stream().map(Check::line).toList());
        unreadable.forEach((source, reason) -> lines.add("FAIL  " + source + " readable: " + reason));
        return lines;
    }

    /** Returns the summary line's suffix that names the unreadable sources, or an empty string. */
    String notCompared()
    {
        return unreadable.isEmpty() ? "" : ", NOT compared: " + String.join(", ", unreadable.keySet());
    }

    Collection<Check> checks()
    {
        return checks.values();
    }

    /**
     * Writes the result in the Prometheus text format.
     *
     * @param firstSeq first event that was compared with the stores.
     * @param lastSeq last event that was read.
     */
    void write(final Path file, final long firstSeq, final long lastSeq, final long tookMs) throws IOException
    {
        new Scrape(LIST)
            .add(OK, isOk())
            .add(FAILED_CHECKS, unreadable.size() + checks.values().stream().filter((check) -> !check.isOk()).count())
            .add(FIRST_EVENT, firstSeq)
            .add(LAST_EVENT, lastSeq)
            .add(TIME, TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()))
            .add(DURATION, TimeUnit.MILLISECONDS.toSeconds(tookMs))
            .write(file);
    }
}
