package io.lockstep.settlement.verify;

import io.lockstep.settlement.checkpoint.CheckpointOptions;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** The command line of verify. */
@Command(name = "Verify", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Compare the recorded events of all nodes, Kafka and the CQL store. Exit code 1 on a difference, " +
        "and when a node cannot be read or has not recorded as much as the others. Exit code 2 when a store or all " +
        "nodes cannot be read.")
final class VerifyCommandLine implements Callable<Integer>
{
    private static final String WITHOUT_NODE = "--without-node";

    @Parameters(paramLabel = ToolCommandLine.CONFIG)
    SettlementConfiguration configuration;

    @Option(names = WITHOUT_NODE, paramLabel = "ID[,ID...]", description = "Exclude these nodes, and report it.")
    private String leftOut;

    @Option(names = "--from-event", paramLabel = "N", description = "Compare the stores only from event N on.")
    private Long firstSeq;

    @Option(names = "--to-event", paramLabel = "N", description = "Stop after the command of event N.")
    long lastSeq = Long.MAX_VALUE;

    @Mixin
    final CheckpointOptions checkpoints = new CheckpointOptions();

    @Option(names = "--surplus", paramLabel = "ROWS",
        description = "Also continue the pass for surplus rows, for about this many rows. Needs --checkpoints.")
    Long surplusRows;

    @Option(names = "--only-surplus", description = "Do nothing but that pass, from the newest checkpoint.")
    boolean isOnlySurplus;

    @Option(names = "--scan", description = "Scan the whole tables for each range, to name its surplus rows.")
    boolean scansEachRange;

    @Option(names = "--metrics-file", paramLabel = "FILE", description = "Write the result for Prometheus.")
    Path metricsFile;

    @Override
    public Integer call()
    {
        if (lastSeq < firstSeq())
        {
            throw new ConfigurationException("--to-event: must be at least " + firstSeq + ", not " + lastSeq);
        }
        checkpoints.validate();
        if (null != surplusRows && surplusRows < 1)
        {
            throw new ConfigurationException("--surplus: must be at least 1, not " + surplusRows);
        }
        if (hasSurplusPass() &&
            (null == checkpoints.dir() || null != firstSeq || Long.MAX_VALUE != lastSeq || null != leftOut))
        {
            throw new ConfigurationException("--surplus and --only-surplus: need --checkpoints, and exclude " +
                "--from-event, --to-event and " + WITHOUT_NODE);
        }
        return Verify.execute(this,
            null == leftOut ? Set.of() : nodes(leftOut, configuration.clusterArchives().split(",").length));
    }

    boolean hasSurplusPass()
    {
        return isOnlySurplus || null != surplusRows;
    }

    /** Whether the run is asked for less than the whole history. */
    boolean isPartial()
    {
        return null != checkpoints.dir() || null != firstSeq;
    }

    /** The first event to compare with the stores. */
    long firstSeq()
    {
        return null == firstSeq ? 1 : firstSeq;
    }

    /** Only a checkpoint before this event may be used. */
    long checkpointBeforeSeq()
    {
        return null == firstSeq ? lastSeq : firstSeq;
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
