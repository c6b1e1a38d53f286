package io.lockstep.settlement.verify;

import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.ConfigurationLoader;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The parsed arguments of verify.
 *
 * @param leftOut ids of the nodes to exclude.
 * @param firstSeq first event to compare with the stores.
 * @param lastSeq reading stops at the end of this event's command.
 * @param metricsFile where to write the result, or null.
 * @param checkpointDir where checkpoints are read and written, or null.
 * @param checkpointBeforeSeq only a checkpoint before this event may be used.
 */
record VerifyCommandLine(
    SettlementConfiguration configuration,
    Set<Integer> leftOut,
    long firstSeq,
    long lastSeq,
    Path metricsFile,
    Path checkpointDir,
    long checkpointBeforeSeq)
{
    private static final String WITHOUT_NODE = "--without-node";
    private static final String FROM_EVENT = "--from-event";
    private static final String TO_EVENT = "--to-event";
    private static final String METRICS_FILE = "--metrics-file";
    private static final List<String> OPTIONS =
        List.of(WITHOUT_NODE, FROM_EVENT, TO_EVENT, METRICS_FILE, CheckpointFolder.OPTION);
    static final int EXIT_USAGE = 2;

    /** Parses the arguments. Exits the process after --help or a usage error. */
    static VerifyCommandLine read(final String[] args)
    {
        final Map<String, String> options = new HashMap<>();
        int next = 0;
        while (next + 1 < args.length && OPTIONS.contains(args[next]))
        {
            options.put(args[next], args[next + 1]);
            next += 2;
        }
        final SettlementConfiguration configuration = ConfigurationLoader.load(
            "Verify [OPTIONS]",
            """
            Compares the recorded events of all nodes, Kafka and the CQL store; exits 1 on a difference, and when a node
            cannot be read or has not recorded as much as the others. Exits 2 when a store or all nodes cannot be read.
              --without-node ID[,ID...]   exclude these nodes; the report names them
              --from-event N              compare the stores only from event N on
              --to-event N                stop after event N
              --checkpoints DIR           begin at the newest checkpoint in DIR, and leave one there
              --metrics-file FILE         write the result in the Prometheus text format""",
            List.of(args).subList(next, args.length).toArray(String[]::new));
        try
        {
            return of(configuration, options);
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            System.exit(EXIT_USAGE);
            throw ex;
        }
    }

    private static VerifyCommandLine of(final SettlementConfiguration configuration, final Map<String, String> options)
    {
        final String leftOut = options.get(WITHOUT_NODE);
        final String metricsFile = options.get(METRICS_FILE);
        final String checkpointDir = options.get(CheckpointFolder.OPTION);
        final long firstSeq = event(FROM_EVENT, options.getOrDefault(FROM_EVENT, "1"));
        final long lastSeq = event(TO_EVENT, options.getOrDefault(TO_EVENT, Long.toString(Long.MAX_VALUE)));
        if (lastSeq < firstSeq)
        {
            throw new ConfigurationException(TO_EVENT + ": must be at least " + firstSeq + ", not " + lastSeq);
        }
        return new VerifyCommandLine(configuration,
            null == leftOut ? Set.of() : nodes(leftOut, configuration.clusterArchives().split(",").length),
            firstSeq, lastSeq, null == metricsFile ? null : Path.of(metricsFile),
            null == checkpointDir ? null : Path.of(checkpointDir),
            options.containsKey(FROM_EVENT) ? firstSeq : lastSeq);
    }

    /** Parses an option's value as an eventSeq. */
    static long event(final String option, final String text)
    {
        try
        {
            final long eventSeq = Long.parseLong(text);
            if (eventSeq >= 1)
            {
                return eventSeq;
            }
        }
        catch (final NumberFormatException ignore)
        {
            // Reported below.
        }
        throw new ConfigurationException(option + ": must be a whole number, at least 1, not " + text);
    }

    /**
     * Parses comma-separated node ids.
     *
     * @throws ConfigurationException when an id is out of range, or all nodes are excluded.
     */
    static Set<Integer> nodes(final String text, final int nodeCount)
    {
        final Set<Integer> ids = new TreeSet<>();
        for (final String id : text.split(",", -1))
        {
            if (!id.matches("\\d{1,3}") || Integer.parseInt(id) >= nodeCount)
            {
                throw new ConfigurationException(
                    WITHOUT_NODE + ": must be ids from 0 to " + (nodeCount - 1) + " but is: " + text);
            }
            ids.add(Integer.parseInt(id));
        }
        if (ids.size() == nodeCount)
        {
            throw new ConfigurationException(WITHOUT_NODE + ": leaves no node to read");
        }
        return ids;
    }
}
