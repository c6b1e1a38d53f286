package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;

/**
 * One slice, as the client saw it.
 *
 * @param latencies from an order's scheduled time to its first report, in nanoseconds.
 * @param ratePerSecond of answered orders.
 * @param lost orders that were rejected, never answered, or sent again.
 */
public record BenchResult(Histogram latencies, double ratePerSecond, long lost)
{
    /** Reads {@link #toLine}. */
    public static BenchResult parse(final String line) throws IOException
    {
        final String[] words = line.split(" ");
        try
        {
            return new BenchResult(
                Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(Base64.getDecoder().decode(words[0])), 0),
                Double.parseDouble(words[1]), Long.parseLong(words[2]));
        }
        catch (final DataFormatException ex)
        {
            throw new IOException("the client answered " + line, ex);
        }
    }

    public String toLine()
    {
        final ByteBuffer bytes = ByteBuffer.allocate(latencies.getNeededByteBufferCapacity());
        final int length = latencies.encodeIntoCompressedByteBuffer(bytes, Deflater.BEST_SPEED);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length)) + ' ' + ratePerSecond + ' ' +
            lost;
    }

    public long orders()
    {
        return latencies.getTotalCount();
    }

    public double micros(final double percentile)
    {
        return latencies.getValueAtPercentile(percentile) / 1e3;
    }
}
