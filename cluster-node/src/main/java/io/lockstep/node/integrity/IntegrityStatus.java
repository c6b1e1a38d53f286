package io.lockstep.node.integrity;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** What the checks of one process have found and repaired. It logs each change. Thread-safe. */
public final class IntegrityStatus
{
    private static final Logger LOG = LoggerFactory.getLogger(IntegrityStatus.class);
    private static final MetricList LIST = new MetricList();
    private static final Metric REPAIRS = LIST.counter(
        "lockstep_storage_repairs_total", "Repairs of damaged or lost files, including those at the start.");
    private static final Metric REPAIR_AGE = LIST.gauge(
        "lockstep_storage_repair_age_seconds", "Time since the last repair. Absent if this process has made none.");
    private static final Metric DAMAGED = LIST.gauge(
        "lockstep_storage_damaged_ranges", "Damaged files or ranges that are known, and not yet repaired.");
    private static final Metric SCRUBBED =
        LIST.counter("lockstep_storage_scrubbed_bytes_total", "Stored bytes that the scrub has verified.");
    private static final Metric PASSES =
        LIST.counter("lockstep_storage_scrub_passes_total", "Completed passes of the scrub over all events.");
    private static final Metric MISSING_HISTORY = LIST.gauge(
        "lockstep_history_missing_bytes", "Older events that this process has yet to fetch in the background.");

    private final Map<String, String> damageByFile = new ConcurrentHashMap<>();
    private final AtomicLong repairCount = new AtomicLong();
    private final AtomicLong scrubbedBytes = new AtomicLong();
    private final AtomicLong passCount = new AtomicLong();
    private volatile long repairedNs;
    private volatile long missingHistoryBytes;

    public static List<Metric> metrics()
    {
        return LIST.all();
    }

    public void onRepair(final String description)
    {
        LOG.warn("repaired: {}", description);
        repairedNs = System.nanoTime();
        repairCount.incrementAndGet();
    }

    /** Notes the damage that remains in a file. */
    public void onDamage(final String file, final String description)
    {
        if (!description.equals(damageByFile.put(file, description)))
        {
            LOG.error("damaged: {}", description);
        }
    }

    /** Notes that a file is intact again, or gone. */
    public void onIntact(final String file)
    {
        damageByFile.remove(file);
    }

    Set<String> damagedFiles()
    {
        return Set.copyOf(damageByFile.keySet());
    }

    void onScrubbed(final long bytes)
    {
        scrubbedBytes.addAndGet(bytes);
    }

    void onScrubPass()
    {
        passCount.incrementAndGet();
    }

    void onMissingHistory(final long bytes)
    {
        missingHistoryBytes = bytes;
    }

    public long missingHistoryBytes()
    {
        return missingHistoryBytes;
    }

    public long repairCount()
    {
        return repairCount.get();
    }

    public int damageCount()
    {
        return damageByFile.size();
    }

    public long scrubPassCount()
    {
        return passCount.get();
    }

    public Scrape addTo(final Scrape scrape)
    {
        scrape.add(REPAIRS, repairCount()).add(MISSING_HISTORY, missingHistoryBytes);
        if (repairCount() > 0)
        {
            scrape.add(REPAIR_AGE, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - repairedNs));
        }
        return scrape.add(DAMAGED, damageCount()).add(SCRUBBED, scrubbedBytes.get()).add(PASSES, passCount.get());
    }
}
