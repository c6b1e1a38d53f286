package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Writes histograms as an HdrHistogram log with one tagged line each, in nanoseconds. HdrHistogram's tools can merge
 * and plot such files.
 */
final class HistogramLogFile
{
    private static final double UNIT = 1.0;
    private static final double MILLIS_PER_SECOND = 1_000.0;

    private HistogramLogFile()
    {
    }

    /**
     * Overwrites the file. The run's start and end are in milliseconds since the epoch, and the map's keys become the
     * tags.
     */
    static void write(
        final Path file,
        final String comment,
        final long startMs,
        final long endMs,
        final Map<String, Histogram> histograms) throws IOException
    {
        final HistogramLogWriter writer = new HistogramLogWriter(file.toFile());
        try
        {
            writer.outputComment("[" + comment + "; values in nanoseconds]");
            writer.outputLogFormatVersion();
            writer.outputStartTime(startMs);
            writer.outputLegend();
            for (final Map.Entry<String, Histogram> entry : histograms.entrySet())
            {
                final Histogram tagged = entry.getValue().copy();
                tagged.setTag(entry.getKey());
                writer.outputIntervalHistogram(
                    startMs / MILLIS_PER_SECOND, endMs / MILLIS_PER_SECOND, tagged, UNIT);
            }
        }
        finally
        {
            writer.close();
        }
    }
}
