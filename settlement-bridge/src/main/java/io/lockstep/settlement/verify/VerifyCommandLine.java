package io.lockstep.settlement.verify;

import io.lockstep.settlement.ConfigurationException;
import io.lockstep.settlement.SettlementBridge;
import io.lockstep.settlement.SettlementConfiguration;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the verifier is asked for.
 *
 * @param configuration of the bridge.
 * @param leftOut       ids of nodes that are not to be read.
 * @param firstSeq      first event that the stores are asked for.
 * @param lastSeq       event after which nothing more is read than the rest of its command.
 * @param metricsFile   to write the result to, or null.
 */
record VerifyCommandLine(
    SettlementConfiguration configuration, Set<Integer> leftOut, long firstSeq, long lastSeq, Path metricsFile)
{
    private static final String WITHOUT_NODE = "--without-node";
    private static final String FROM_EVENT = "--from-event";
    private static final String TO_EVENT = "--to-event";
    private static final String METRICS_FILE = "--metrics-file";
    private static final List<String> OPTIONS = List.of(WITHOUT_NODE, FROM_EVENT, TO_EVENT, METRICS_FILE);
    static final int EXIT_USAGE = 2;

    /**
     * Read the command line; does not return when there is nothing to run.
     *
     * @param args of the process.
     * @return what it says.
     */
    static VerifyCommandLine read(final String[] args)
    {
        final Map<String, String> options = new HashMap<>();
        int next = 0;
        while (next + 1 < args.length && OPTIONS.contains(args[next]))
        {
            options.put(args[next], args[next + 1]);
            next += 2;
        }
        final SettlementConfiguration configuration = SettlementBridge.CommandLine.configuration(
            "Verify [OPTIONS]",
            """
            Compares the recorded events of all nodes, Kafka and the CQL store; exits 1 on a difference, and when a node
            cannot be read or has not recorded as much as the others. Exits 2 when a store or all nodes cannot be read.
              --without-node ID[,ID...]   leave these nodes out, and say so
              --from-event N              ask the stores for events from this one on only
              --to-event N                read no further than this event
              --metrics-file FILE         write the result as metrics, in the text format of Prometheus""",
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
        final long firstSeq = event(FROM_EVENT, options.getOrDefault(FROM_EVENT, "1"));
        final long lastSeq = event(TO_EVENT, options.getOrDefault(TO_EVENT, Long.toString(Long.MAX_VALUE)));
        if (lastSeq < firstSeq)
        {
            throw new ConfigurationException(TO_EVENT + ": must be at least " + firstSeq + ", not " + lastSeq);
        }
        return new VerifyCommandLine(configuration,
            null == leftOut ? Set.of() : nodes(leftOut, configuration.clusterArchives().split(",").length),
            firstSeq, lastSeq, null == metricsFile ? null : Path.of(metricsFile));
    }

    /**
     * @param option that has the value.
     * @param text   of an event's sequence.
     * @return the sequence.
     * @throws ConfigurationException when it is none.
     */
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
            // Told below.
        }
        throw new ConfigurationException(option + ": must be a whole number, at least 1, not " + text);
    }

    /**
     * @param text      ids with commas between them.
     * @param nodeCount of the cluster.
     * @return the ids.
     * @throws ConfigurationException when one is no node, or when no node would be left.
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
