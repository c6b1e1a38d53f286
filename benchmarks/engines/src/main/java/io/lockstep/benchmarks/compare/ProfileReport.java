package io.lockstep.benchmarks.compare;

import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Summarises a Flight Recorder profile by method. Stateless. */
final class ProfileReport
{
    private static final String SAMPLE = "jdk.ExecutionSample";
    private static final String TIMED_LOOP = "io.lockstep.benchmarks.replay.CoreRun.execute";
    private static final String OURS = "io.lockstep.";
    private static final int ROWS = 25;

    private ProfileReport()
    {
    }

    /** Returns each method's percentage of the samples inside the timed loop, highest first. */
    static Map<String, String> read(final Path samples) throws IOException
    {
        final Map<String, Integer> countByMethod = new HashMap<>();
        try (RecordingFile file = new RecordingFile(samples))
        {
            while (file.hasMoreEvents())
            {
                final RecordedEvent event = file.readEvent();
                if (SAMPLE.equals(event.getEventType().getName()) && null != event.getStackTrace())
                {
                    final List<String> methods =
                        event.getStackTrace().getFrames().stream().map(ProfileReport::name).toList();
                    if (methods.contains(TIMED_LOOP))
                    {
                        countByMethod.merge(methods.get(0).replace(OURS, ""), 1, Integer::sum);
                    }
                }
            }
        }
        final int count = countByMethod.values().stream().mapToInt(Integer::intValue).sum();
        final Map<String, String> percentByMethod = new LinkedHashMap<>();
        percentByMethod.put("samples", Integer.toString(count));
        countByMethod.entrySet().stream()
            .sorted((left, right) -> Integer.compare(right.getValue(), left.getValue()))
            .limit(ROWS)
            .forEach((entry) -> percentByMethod.put(
                entry.getKey(), String.format(Locale.ROOT, "%.1f", 100.0 * entry.getValue() / count)));
        return percentByMethod;
    }

    private static String name(final RecordedFrame frame)
    {
        return frame.getMethod().getType().getName() + "." + frame.getMethod().getName();
    }
}
