package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.Activity.ThreadName;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Samples Linux's scheduler statistics of every thread of some processes, on a thread of its own. Time on a core, time
 * in the run queue and page faults become {@link Activity} intervals that end at the sample.
 */
final class SchedulerSampler
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long MIN_ACTIVITY_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** A thread that faults at least this often spends its time on faults. */
    private static final long RUN_NS_PER_FAULT = TimeUnit.MICROSECONDS.toNanos(20);
    /** Indexes of minflt and majflt among the fields after the thread's name. */
    private static final int MINOR_FAULTS = 7;
    private static final int MAJOR_FAULTS = 9;

    private final Map<Long, SampledThread> threads = new LinkedHashMap<>();
    private final List<Activity> activities = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1024);
    private final CompletableFuture<Void> sampling;
    private volatile boolean isStopped;

    /** Starts sampling. The map has the name of each process by its id. */
    SchedulerSampler(final Map<Long, String> processes) throws IOException
    {
        for (final Map.Entry<Long, String> process : processes.entrySet())
        {
            try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + process.getKey() + "/task")))
            {
                for (final Path task : tasks)
                {
                    final long id = Long.parseLong(task.getFileName().toString());
                    threads.put(id, new SampledThread(task, process.getValue(), id));
                }
            }
        }
        sampling = CompletableFuture.runAsync(this::run, (task) -> new Thread(task, "sampler").start());
    }

    ThreadName threadName(final long kernelId)
    {
        return threads.containsKey(kernelId) ? threads.get(kernelId).name : new ThreadName("a", "new thread", kernelId);
    }

    List<Activity> stop()
    {
        isStopped = true;
        sampling.join();
        threads.values().forEach((thread) -> CloseHelper.closeAll(thread.schedstat, thread.stat));
        return activities;
    }

    private void run()
    {
        while (!isStopped)
        {
            threads.values().forEach(SampledThread::sample);
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    private final class SampledThread
    {
        private final FileChannel schedstat;
        private final FileChannel stat;
        private final ThreadName name;
        private boolean hasExited;
        private long runNs = -1;
        private long waitNs;
        private long faults;

        SampledThread(final Path task, final String process, final long id) throws IOException
        {
            final String comm = Files.readString(task.resolve("comm")).strip();
            // Aeron names a media driver's thread after its directory.
            name = new ThreadName(process, comm.startsWith("/") ? "media-driver" : comm, id);
            schedstat = FileChannel.open(task.resolve("schedstat"));
            stat = FileChannel.open(task.resolve("stat"));
        }

        void sample()
        {
            try
            {
                if (!hasExited)
                {
                    update(read(schedstat).split(" "), System.nanoTime());
                }
            }
            catch (final IOException ex)
            {
                hasExited = true;
            }
        }

        private void update(final String[] times, final long nowNs) throws IOException
        {
            final long newRunNs = Long.parseLong(times[0]);
            if (newRunNs == runNs)
            {
                return;
            }
            final long newWaitNs = Long.parseLong(times[1]);
            final String line = read(stat);
            final String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", MAJOR_FAULTS + 2);
            final long newFaults = Long.parseLong(fields[MINOR_FAULTS]) + Long.parseLong(fields[MAJOR_FAULTS]);
            if (runNs >= 0)
            {
                final boolean isFaulting = (newFaults - faults) * RUN_NS_PER_FAULT >= newRunNs - runNs;
                add(name.name().contains("Compiler") ? Cause.COMPILATION :
                    isFaulting ? Cause.PAGE_FAULT : Cause.RUNNING, newRunNs - runNs, nowNs);
                add(Cause.SCHEDULER, newWaitNs - waitNs, nowNs);
            }
            runNs = newRunNs;
            waitNs = newWaitNs;
            faults = newFaults;
        }

        private void add(final Cause cause, final long durationNs, final long nowNs)
        {
            if (durationNs >= MIN_ACTIVITY_NS)
            {
                activities.add(new Activity(cause, name, nowNs - durationNs, nowNs));
            }
        }

        private String read(final FileChannel file) throws IOException
        {
            file.read(buffer.clear(), 0);
            return StandardCharsets.ISO_8859_1.decode(buffer.flip()).toString();
        }
    }
}
