package io.lockstep.settlement.verify;

import io.aeron.driver.MediaDriver;
import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import io.lockstep.settlement.source.MediaDriverLauncher;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The main class of verify. It only reads, and prints one line per check. Exit codes: 0 when all checks pass, 1 on a
 * difference, 2 when it could not compare everything.
 */
public final class Verify
{
    private static final long NODE_SILENCE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    /** A range can end only at a command boundary, so the range before --from-event is cut this many events early. */
    private static final long COMMAND_MARGIN_EVENTS = 1_000;
    private static final int SURPLUS_PACE = 4;

    private final VerifyCommandLine commandLine;
    private final Set<Integer> leftOut;
    private final NodesCheck nodes;
    private final VerifyResult result = new VerifyResult();
    private final StoreVerifier stores;
    private final long startedMs = System.currentTimeMillis();
    private final Map<String, Long> stageMs = new LinkedHashMap<>();
    private long stageStartedMs = startedMs;
    private long printedNs = System.nanoTime();
    private long firstSeq;
    private Boolean hasLaterEvents;
    private CheckpointFolder checkpoints;
    /** The checkpoint that this run has written last, or null. */
    private Path checkpoint;

    private Verify(final VerifyCommandLine commandLine, final Set<Integer> leftOut, final String aeronDir)
    {
        this.commandLine = commandLine;
        this.leftOut = leftOut;
        final SettlementConfiguration configuration = commandLine.configuration;
        stores = new StoreVerifier(configuration, result);
        nodes = new NodesCheck(Arrays.stream(configuration.clusterArchives().split(","))
            .map((archive) -> new NodeArchiveReader(
                archive.strip(), configuration.eventArchive(), configuration.clusterEgressHost(),
                configuration.clusterKeyFile(), aeronDir)).toList(),
            leftOut, NODE_SILENCE_NS, EventRangeSizer.rangeBytes(Runtime.getRuntime().maxMemory()),
            commandLine.lastSeq, this::printProgress);
    }

    /** Prints progress at most every ten seconds. */
    private void printProgress(final String progress)
    {
        if (System.nanoTime() - printedNs > PROGRESS_NS)
        {
            printedNs = System.nanoTime();
            System.err.println("verify: " + progress);
        }
    }

    public static void main(final String[] args)
    {
        System.exit(ToolCommandLine.of(new VerifyCommandLine(), Exception::toString).execute(args));
    }

    /** @param leftOut ids of the nodes to exclude. */
    static int execute(final VerifyCommandLine commandLine, final Set<Integer> leftOut)
    {
        // Use a private media driver, because the bridge's may stop at any time.
        final String aeronDir = commandLine.configuration.aeronDir() + "-verify-" + ProcessHandle.current().pid();
        int exitCode = VerifyResult.EXIT_INCOMPLETE;
        MediaDriver driver = null;
        try
        {
            driver = MediaDriverLauncher.launchUnlessRunning(aeronDir, commandLine.configuration.udp());
            final Verify verify = new Verify(commandLine, leftOut, aeronDir);
            verify.run();
            exitCode = verify.report();
        }
        catch (final ConfigurationException ex)
        {
            System.err.println("verify: " + ex.getMessage());
        }
        catch (final Exception | OutOfMemoryError ex)
        {
            System.out.println("FAIL  verify: " + ex);
        }
        finally
        {
            CloseHelper.quietClose(driver);
        }
        return exitCode;
    }

    private int report() throws IOException
    {
        System.err.println("verify: read " + nodes.reads() + ", " + stores.reads());
        result.lines().forEach(System.out::println);
        final long tookMs = System.currentTimeMillis() - startedMs;
        System.out.println((result.isOk() ? "ok    " : "FAIL  ") + "all: " + result.checks().size() + " checks, " +
            nodes.model().events() + " events" + (firstSeq > 1 ? ", stores from event " + firstSeq + " on" : "") +
            ", " + tookMs + " ms (" + stageMs.toString().replace("=", " ").replaceAll("[{}]", "") + ")" +
            nodes.notChecked() + result.notCompared());
        if (null != commandLine.metricsFile)
        {
            result.write(commandLine.metricsFile, firstSeq, nodes.model().events(), tookMs);
        }
        return result.exitCode();
    }

    private static void beginStage(final String what)
    {
        System.err.println("verify: reading " + what + " …");
    }

    private void endStage(final String name)
    {
        final long nowMs = System.currentTimeMillis();
        stageMs.merge(name, nowMs - stageStartedMs, Long::sum);
        stageStartedMs = nowMs;
    }

    private void run() throws IOException
    {
        if (null != commandLine.checkpoints.dir())
        {
            checkpoints = folder("verify");
            nodes.useCheckpoints(checkpoints, commandLine.checkpointBeforeSeq());
        }
        if (!commandLine.isOnlySurplus)
        {
            verifyRanges();
        }
        else if (!nodes.loadCheckpoint())
        {
            result.addUnreadable("checkpoints", "no checkpoint in " + commandLine.checkpoints.dir() + " is continued " +
                "by the nodes' events; run verify --checkpoints first. " + nodes.failures());
            return;
        }
        if (commandLine.isOnlySurplus || commandLine.hasSurplusPass() && result.isOk() && null != checkpoint)
        {
            findSurplus();
        }
    }

    private void verifyRanges() throws IOException
    {
        nodes.endRangeAt(commandLine.firstSeq() - COMMAND_MARGIN_EVENTS);
        boolean hasMore = true;
        while (hasMore)
        {
            beginStage("the events of every node");
            hasMore = nodes.next();
            endStage("nodes");
            final StreamCheck truth = nodes.truth();
            if (null == truth)
            {
                result.addUnreadable("nodes", nodes.failures());
                return;
            }

            result.add(nodes.checks());
            result.add(nodes.model().checks());
            if (truth.size() >= commandLine.firstSeq())
            {
                firstSeq = 0 == firstSeq ? truth.firstSeq() : firstSeq;
                hasLaterEvents = hasMore ? Boolean.TRUE : null;
                verifyStores(truth, nodes.model(), mode(hasMore));
                if (hasMore)
                {
                    saveCheckpoint();
                }
            }
        }

        if (0 == firstSeq)
        {
            result.addUnreadable(
                "stores", "--from-event: the nodes have recorded events up to " + nodes.truth().size() + " only");
        }
        // Skip this check for a range in the past, where it would read every later event.
        if (1 == commandLine.firstSeq() || !nodes.isCut())
        {
            requireStoredEventsRecorded();
        }
        saveCheckpoint();
        if (null != checkpoint)
        {
            checkpoints.keepLast(commandLine.checkpoints.keptCount());
        }
    }

    /**
     * Chooses how much of the stores to read. A run from event 1 already reads as much as a full scan, so its last
     * range scans for the surplus rows of all ranges.
     */
    private RangeMode mode(final boolean hasMore)
    {
        if (commandLine.scansEachRange)
        {
            return RangeMode.SCAN;
        }
        if (hasMore)
        {
            return RangeMode.INNER;
        }
        if (commandLine.configuration.doesVerifyScan() && !commandLine.hasSurplusPass())
        {
            return RangeMode.SCAN;
        }
        if (nodes.isCut() && commandLine.isPartial())
        {
            return RangeMode.CUT;
        }
        return 1 == firstSeq ? RangeMode.SCAN : RangeMode.LAST;
    }

    private void requireStoredEventsRecorded()
    {
        if (stores.newestSeq() > 0)
        {
            final Check phantoms = new Check("stored events are recorded");
            final long recorded = recordedEvent(stores.newestSeq());
            phantoms.require(stores.newestSeq() <= recorded,
                () -> "a store holds event " + stores.newestSeq() + ", the cluster has recorded " + recorded);
            result.add(List.of(phantoms));
        }
    }

    /** Each range replaces the checkpoint of the one before, so that an interrupted run resumes. */
    private void saveCheckpoint() throws IOException
    {
        // Save only if every event was compared and matched, because a later run skips these events.
        final Path saved =
            result.isOk() && firstSeq == nodes.firstSeq() && leftOut.isEmpty() ? nodes.saveCheckpoint() : null;
        if (null != saved && null != checkpoint && !saved.equals(checkpoint))
        {
            Files.deleteIfExists(checkpoint);
        }
        checkpoint = saved;
    }

    private CheckpointFolder folder(final String kind) throws IOException
    {
        return new CheckpointFolder(commandLine.checkpoints.dir(), kind, commandLine.configuration.clusterKeyFile());
    }

    private void findSurplus() throws IOException
    {
        beginStage("the database for surplus rows");
        final CheckpointFolder folder = folder("surplus");
        final CheckpointFolder.Found found = nodes.newestOf(folder);
        final SurplusPass pass =
            null == found ? new SurplusPass(nodes.model()) : folder.restore(found, new SurplusPass(new EventModel()));
        // Scale the row budget with the rows of this run. A fixed budget would fall ever further behind growing tables.
        final long maxRows = null == commandLine.surplusRows ? Long.MAX_VALUE :
            Math.max(commandLine.surplusRows, 1 == firstSeq ? 0 : SURPLUS_PACE * stores.rowCount());
        if (stores.findSurplus(pass, maxRows))
        {
            requireStoredEventsRecorded();
            // Save under the newest mark, which can still be verified after the events of the pass's first mark are
            // purged.
            if (!pass.isComplete())
            {
                folder.save(nodes.lastMark(), pass);
            }
            folder.keepLast(pass.isComplete() ? 0 : 1);
        }
        endStage("surplus");
    }

    private void verifyStores(final StreamCheck truth, final EventModel model, final RangeMode mode)
    {
        final String range = "events " + truth.firstSeq() + " to " + truth.size();
        beginStage(range + " in Kafka");
        stores.verifyKafka(truth, model, mode);
        endStage("kafka");

        beginStage(range + " in the database");
        stores.verifyTables(truth, model, () ->
        {
            if (null == hasLaterEvents)
            {
                hasLaterEvents = recordedEvent(truth.size() + 1) > truth.size();
            }
            return hasLaterEvents;
        }, mode);
        endStage("cql");
    }

    /** If the node fails now, report the node as unreadable rather than blame the store. */
    private long recordedEvent(final long wanted)
    {
        try
        {
            return nodes.recordedEvent(wanted);
        }
        catch (final Exception ex)
        {
            result.addUnreadable("nodes", ex.toString());
            return wanted;
        }
    }
}
