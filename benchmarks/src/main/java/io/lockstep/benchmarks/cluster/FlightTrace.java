package io.lockstep.benchmarks.cluster;

import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import jdk.jfr.StackTrace;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Records a JVM's safepoints, fsyncs and slow file writes with Flight Recorder, and reads such a recording. All times
 * that it returns are {@link System#nanoTime} values, which the processes of one machine share.
 */
final class FlightTrace
{
    private static final Duration THRESHOLD = Duration.ofNanos(100_000);
    private static final Map<String, Cause> CAUSES = Map.of(
        "jdk.SafepointBegin", Cause.SAFEPOINT,
        "jdk.ExecuteVMOperation", Cause.SAFEPOINT,
        "jdk.FileForce", Cause.FSYNC,
        "jdk.FileWrite", Cause.FILE_WRITE);

    private final Recording recording = new Recording();

    /** Relates Flight Recorder's clock to the monotonic clock. */
    @StackTrace(false)
    static final class ClockSample extends Event
    {
        long nanoTime;
    }

    /** An order on the leader: when it was appended to the log, and when the service began and ended it. */
    @StackTrace(false)
    static final class OrderApplied extends Event
    {
        long appendedNs;
        long beginNs;
        long endNs;
    }

    /** Starts recording. Call it before the warm-up, because it deoptimises the JDK's file classes. */
    FlightTrace()
    {
        CAUSES.keySet().forEach((name) -> recording.enable(name).withThreshold(THRESHOLD).withoutStackTrace());
        // Registering now keeps the instrumentation, which takes a safepoint, out of the measurement.
        FlightRecorder.register(OrderApplied.class);
        recording.enable(ClockSample.class);
        recording.enable(OrderApplied.class);
        recording.start();
    }

    void finish(final Path file) throws IOException
    {
        // Record many samples. The reader uses the one with the least delay between the readings of the two clocks.
        for (int i = 0; i < 100; i++)
        {
            final ClockSample sample = new ClockSample();
            sample.nanoTime = System.nanoTime();
            sample.commit();
        }
        recording.stop();
        recording.dump(file);
        recording.close();
    }

    /**
     * Adds a recording's events to the lists.
     *
     * @param threadNames returns the name of a thread by its kernel id.
     * @param orders receives the three times of each {@link OrderApplied}.
     */
    static void read(
        final Path file,
        final LongFunction<Activity.ThreadName> threadNames,
        final List<Activity> activities,
        final List<long[]> orders) throws IOException
    {
        final List<RecordedEvent> events = RecordingFile.readAllEvents(file);
        final long offsetNs = events.stream().filter((event) -> event.hasField("nanoTime"))
            .mapToLong((event) -> epochNs(event) - event.getLong("nanoTime")).min().orElseThrow();
        for (final RecordedEvent event : events)
        {
            final Cause cause = CAUSES.get(event.getEventType().getName());
            if (event.hasField("appendedNs"))
            {
                orders.add(new long[]{event.getLong("appendedNs"), event.getLong("beginNs"), event.getLong("endNs")});
            }
            else if (null != cause && (!event.hasField("safepoint") || event.getBoolean("safepoint")))
            {
                final long beginNs = epochNs(event) - offsetNs;
                activities.add(new Activity(cause, threadNames.apply(event.getThread().getOSThreadId()),
                    beginNs, beginNs + event.getDuration().toNanos()));
            }
        }
    }

    private static long epochNs(final RecordedEvent event)
    {
        return Duration.between(Instant.EPOCH, event.getStartTime()).toNanos();
    }
}
