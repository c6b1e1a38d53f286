package io.lockstep.benchmarks.exchange;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the bridge and the stores of a running exchange have used so far. */
record SettlementUsage(long bridgeNs, long cassandraNs, long kafkaNs, long kafkaBytes)
{
    /** @param dir the exchange's directory. */
    static SettlementUsage of(final Path dir) throws IOException
    {
        return new SettlementUsage(
            processorNs(dir, "bridge"), processorNs(dir, "cassandra"), processorNs(dir, "kafka"), topicBytes(dir));
    }

    SettlementUsage minus(final SettlementUsage earlier)
    {
        return new SettlementUsage(bridgeNs - earlier.bridgeNs, cassandraNs - earlier.cassandraNs,
            kafkaNs - earlier.kafkaNs, kafkaBytes - earlier.kafkaBytes);
    }

    private static long processorNs(final Path dir, final String process) throws IOException
    {
        final long pid = Long.parseLong(Files.readAllLines(dir.resolve("pids/" + process + ".pid")).get(0));
        return ProcessHandle.of(pid).flatMap((handle) -> handle.info().totalCpuDuration())
            .orElseThrow(() -> new IOException(process + " of " + dir + " is not running")).toNanos();
    }

    private static long topicBytes(final Path dir) throws IOException
    {
        long bytes = 0;
        try (DirectoryStream<Path> partitions =
            Files.newDirectoryStream(dir.resolve("data/kafka"), "{engine.outputs,balance.events}-*"))
        {
            for (final Path partition : partitions)
            {
                try (DirectoryStream<Path> segments = Files.newDirectoryStream(partition, "*.log"))
                {
                    for (final Path segment : segments)
                    {
                        bytes += Files.size(segment);
                    }
                }
            }
        }
        return bytes;
    }
}
