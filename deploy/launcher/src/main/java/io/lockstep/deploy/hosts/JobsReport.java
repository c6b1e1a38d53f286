package io.lockstep.deploy.hosts;

import io.lockstep.metrics.ScheduledJob;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The last backup and the last {@code verify}, as the nodes' and the bridges' metrics report them. Immutable. */
public final class JobsReport
{
    /** As in the alerts. */
    private static final Duration MAX_AGE = Duration.ofDays(2);

    private final Map<String, String> pages;

    /** @param pages the metrics of each process that has answered, by its name. */
    JobsReport(final Map<String, String> pages)
    {
        this.pages = pages;
    }

    /** Prints nothing for a trial exchange on loopback. */
    public void print(final PrintWriter out, final Instant now)
    {
        if (pages.values().stream().anyMatch((page) -> page.contains("\nlockstep_node_trial 0\n")))
        {
            out.println();
            out.println(line(ScheduledJob.BACKUP, now, "the loss of the nodes' disks loses all data; see " +
                "docs/operating/backup.md"));
            out.println(line(ScheduledJob.VERIFY, now, "wrong data in a store goes unnoticed; see " +
                "docs/operating/monitoring.md#scheduled-verification"));
        }
    }

    private String line(final ScheduledJob job, final Instant now, final String risk)
    {
        final String title = "last " + job.word() + ": ";
        final OptionalLong timeS = timeSeconds(job);
        if (timeS.isEmpty())
        {
            return title + "NONE is reported. Unsafe: " + risk;
        }
        final Duration age = Duration.between(Instant.ofEpochSecond(timeS.getAsLong()), now);
        final boolean hasFailed = pages.values().stream().anyMatch((page) -> 0 == job.parse(page, "ok").orElse(1));
        return title + age.toHours() + " h ago" + (hasFailed ? ", FAILED" : "") +
            (age.compareTo(MAX_AGE) > 0 ? ", OVERDUE" : "");
    }

    private OptionalLong timeSeconds(final ScheduledJob job)
    {
        return pages.values().stream().flatMapToLong((page) -> job.parse(page, "time_seconds").stream()).max();
    }

    /** The fields of {@code status --json}. */
    public Map<String, Object> toMap()
    {
        final Map<String, Object> fields = new LinkedHashMap<>();
        for (final ScheduledJob job : ScheduledJob.values())
        {
            final OptionalLong timeS = timeSeconds(job);
            fields.put(job.word() + "TimeSeconds", timeS.isPresent() ? timeS.getAsLong() : null);
        }
        return fields;
    }
}
