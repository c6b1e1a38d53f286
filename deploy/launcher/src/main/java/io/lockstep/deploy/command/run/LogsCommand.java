package io.lockstep.deploy.command.run;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.LogTail;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code logs} command: prints the last lines of process logs, and optionally follows them. */
@Command(
    name = "logs",
    sortOptions = false,
    description = "Print the last lines of one process's log, or of all.")
public final class LogsCommand extends InstanceCommand
{
    private static final int MAX_CHUNK_LENGTH = 64 * 1024;

    @Parameters(arity = "0..1", paramLabel = "PROCESS",
        description = "cassandra, kafka, node0, node1, node2, bridge, gateway, market, feed-a, feed-b or standby. " +
            "Default: all, or all of this host")
    private String process;

    @Option(names = {"-n", "--lines"}, paramLabel = "N", defaultValue = "20",
        description = "Lines to print from each log. Default: ${DEFAULT-VALUE}")
    private int lineCount;

    @Option(names = {"-f", "--follow"}, description = "Keep printing new lines until Ctrl-C.")
    private boolean follow;

    @Override
    public Integer call() throws IOException
    {
        if (deployment() instanceof ClusterDeployment cluster)
        {
            return new JournalPrinter(cluster, lineCount, follow, out()).print(processesOf(cluster)) ? 0 : 1;
        }

        final Instance instance = instance();
        final List<String> all = instance.processNames();
        require(null == process || all.contains(process),
            "unknown process " + process + "; expected one of " + String.join(", ", all));
        final List<String> names = null == process ? all : List.of(process);
        final PrintWriter out = out();
        final Map<String, Long> offsets = new LinkedHashMap<>();
        for (final String name : names)
        {
            final Path log = instance.log(name);
            offsets.put(name, Files.exists(log) ? Files.size(log) : 0L);
            LogTail.lastLines(log, lineCount).forEach((line) -> out.println(prefix(name, names) + line));
        }
        out.flush();
        while (follow)
        {
            for (final String name : names)
            {
                offsets.put(name, printFrom(instance.log(name), offsets.get(name), prefix(name, names), out));
            }
            Await.pause();
        }
        return 0;
    }

    private List<ClusterProcess> processesOf(final ClusterDeployment cluster)
    {
        if (null == process)
        {
            return cluster.reachable();
        }
        // A cluster numbers its feeds, as it does its gateways.
        final String name = Map.of("feed-a", "feed", "feed-b", "feed2").getOrDefault(process, process);
        return List.of(cluster.reachable(name, "each host keeps the logs of its own processes"));
    }

    private static String prefix(final String name, final List<String> names)
    {
        return 1 == names.size() ? "" : prefix(name);
    }

    static String prefix(final String name)
    {
        return String.format("%-9s | ", name);
    }

    /** Prints complete lines only, and returns the offset after the last one. */
    private static long printFrom(final Path log, final long offset, final String prefix, final PrintWriter out)
        throws IOException
    {
        if (!Files.exists(log) || Files.size(log) <= offset)
        {
            return Files.exists(log) ? Math.min(offset, Files.size(log)) : 0;
        }
        try (RandomAccessFile reader = new RandomAccessFile(log.toFile(), "r"))
        {
            reader.seek(offset);
            final byte[] bytes = new byte[(int)Math.min(MAX_CHUNK_LENGTH, reader.length() - offset)];
            reader.readFully(bytes);
            int length = bytes.length;
            while (0 < length && '\n' != bytes[length - 1])
            {
                length--;
            }
            if (0 == length && MAX_CHUNK_LENGTH == bytes.length)
            {
                length = bytes.length;
            }
            new String(bytes, 0, length, StandardCharsets.UTF_8).lines().forEach((line) -> out.println(prefix + line));
            out.flush();
            return offset + length;
        }
    }
}
