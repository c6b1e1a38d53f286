package io.lockstep.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The JVM, memory and disk metrics that every process exports. The {@code jvm_} and {@code process_} names match
 * Prometheus' own Java client, so that its dashboards work.
 */
public final class ProcessMetrics
{
    private static final MetricList LIST = new MetricList();
    private static final Metric MEMORY_USED =
        LIST.gauge("jvm_memory_used_bytes", "JVM memory in use, heap or nonheap.", "area");
    private static final Metric MEMORY_MAX =
        LIST.gauge("jvm_memory_max_bytes", "Limit of JVM memory; absent for an area without a limit.", "area");
    private static final Metric GC = LIST.add(new Metric(
        "jvm_gc_collection_seconds", Metric.Type.SUMMARY,
        "Time spent in garbage collection. The process is paused for most of it.", List.of("gc")));
    private static final Metric THREADS = LIST.gauge("jvm_threads_current", "Threads of the JVM.");
    private static final Metric CPU = LIST.counter("process_cpu_seconds_total", "CPU time used.");
    private static final Metric STARTED =
        LIST.gauge("process_start_time_seconds", "When the process started, in seconds since the epoch.");
    private static final Metric OPEN_FILES = LIST.gauge("process_open_fds", "Open files and sockets.");
    private static final Metric MAX_FILES = LIST.gauge("process_max_fds", "Limit of open files and sockets.");
    private static final Metric RESIDENT =
        LIST.gauge("process_resident_memory_bytes", "Resident memory, off-heap memory included.");
    private static final Metric DISK_FREE =
        LIST.gauge("lockstep_disk_free_bytes", "Free space on the file system of a data folder.", "folder");
    private static final Metric DISK_SIZE =
        LIST.gauge("lockstep_disk_size_bytes", "Size of the file system of a data folder.", "folder");
    private static final Metric FOLDER_SIZE =
        LIST.gauge("lockstep_folder_bytes", "Total size of the files in a data folder.", "folder");

    private static final Path MEMORY_PAGES = Path.of("/proc/self/statm");
    private static final int PAGE_BYTES = 4096;

    private final Map<String, Path> folders;

    /** {@code folders} has the folders whose disks are monitored, keyed by the name of their setting. */
    public ProcessMetrics(final Map<String, Path> folders)
    {
        this.folders = new TreeMap<>(folders);
    }

    public static List<Metric> all()
    {
        return LIST.all();
    }

    public void addTo(final Scrape scrape)
    {
        addMemory(scrape, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage(), "heap");
        addMemory(scrape, ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage(), "nonheap");
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
        {
            scrape.addSummary(
                GC, collector.getCollectionCount(), collector.getCollectionTime() / 1e3, collector.getName());
        }
        scrape.add(THREADS, ManagementFactory.getThreadMXBean().getThreadCount());
        scrape.add(STARTED, ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system)
        {
            scrape.add(CPU, system.getProcessCpuTime() / 1e9);
            scrape.add(OPEN_FILES, system.getOpenFileDescriptorCount());
            scrape.add(MAX_FILES, system.getMaxFileDescriptorCount());
        }
        try
        {
            scrape.add(RESIDENT, Long.parseLong(Files.readString(MEMORY_PAGES).split(" ")[1]) * PAGE_BYTES);
        }
        catch (final IOException ex)
        {
            // Not Linux: the value is left out.
        }
        folders.forEach((name, folder) -> addDisk(scrape, name, folder));
    }

    private static void addMemory(final Scrape scrape, final MemoryUsage usage, final String area)
    {
        scrape.add(MEMORY_USED, usage.getUsed(), area);
        if (usage.getMax() >= 0)
        {
            scrape.add(MEMORY_MAX, usage.getMax(), area);
        }
    }

    private static void addDisk(final Scrape scrape, final String name, final Path folder)
    {
        try
        {
            final FileStore store = Files.getFileStore(folder);
            scrape.add(DISK_FREE, store.getUsableSpace(), name);
            scrape.add(DISK_SIZE, store.getTotalSpace(), name);
            scrape.add(FOLDER_SIZE, UncheckedIo.sizeBytes(folder), name);
        }
        catch (final IOException | UncheckedIOException ex)
        {
            // The folder does not exist: the value is left out.
        }
    }
}
