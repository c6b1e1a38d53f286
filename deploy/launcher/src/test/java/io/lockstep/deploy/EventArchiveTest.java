package io.lockstep.deploy;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.PrincipalKey;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.probe.BridgeStatusClient;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.SinkControlClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.json.Json;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.CommandRejectedEncoder;
import io.lockstep.tools.BlockingClient;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

/**
 * The tools give the same results after the nodes have deleted their first events. The exchange is one that a release
 * has left, because an export can begin only at a checkpoint of an earlier day.
 */
@Timeout(1_800)
class EventArchiveTest
{
    private static final Path RELEASED =
        Path.of("..", "..", "cluster-node", "src", "test", "resources", "released", "089c10d9", "instance.tar.gz");
    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 12, 25);
    private static final List<String> EXPORTS = List.of("trades", "order-records", "order-book", "changes");
    private static final long SEGMENT_LENGTH = 64 * 1024 * 1024;
    /** Begins the names of the events' segment files. */
    private static final String EVENT_RECORDING = "0-";
    private static final int UNLISTED_INSTRUMENT = 3_333;
    private static final long TIMEOUT_MS = 240_000;

    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private final long startMs = System.currentTimeMillis();
    @TempDir
    private Path dir;
    private Instance instance;
    private Path checkpoints;

    @BeforeEach
    void unpack() throws IOException
    {
        assertEquals(0, Foreground.run("tar",
            new ProcessBuilder("tar", "-xzf", RELEASED.toString(), "-C", dir.toString(), "run"), TIMEOUT_MS));
        instance = new Instance(dir.resolve("run"));
        final InstanceSettings released = instance.settings();
        instance.save(new InstanceSettings(Ports.pickFree(), InstanceSettings.Profile.FAST, released.chainId(),
            released.kafkaClusterId(), OptionalLong.empty(), released.stores(), false));
        Files.writeString(instance.ownSettings(Instance.NODE), "\nevents.keep.minutes=1\nsnapshot.mode=pause\n",
            StandardOpenOption.APPEND);
        checkpoints = dir.resolve("checkpoints");
    }

    @AfterEach
    void purge()
    {
        if (null != instance)
        {
            exitCode("down", "--purge");
        }
    }

    /** Runs only the nodes, because the stores take minutes for a segment of events. */
    @Test
    @Tag("system")
    @Tag("slow")
    void shouldReadDeletedEventsFromTheArchive() throws IOException
    {
        run("up", "--only", "node0,node1,node2", "--event-archive", dir.resolve("events"));
        // The tools read the bridge's configuration.
        new ExchangeParts(SourceTree.find(), instance).writeBridgeConfig();
        trade();
        fillSegment();
        trade();
        final long lastSeq = status("eventSeq");
        final List<String> trades = List.of("trades");
        final Map<String, String> results = exportAndProve(trades, "kept", FIRST_DAY, today, lastSeq);
        assertTrue(results.get("trades-" + today + ".csv").lines().count() > 2, "both orders have traded");
        try (BlockingClient bridge = ClusterClients.connect(instance, Instance.BRIDGE))
        {
            // The nodes keep every event that the bridge has not acknowledged.
            await("the acknowledgement is sent", () -> bridge.session().settlementAck(lastSeq, SEGMENT_LENGTH) >= 0);
        }

        deleteFirstSegments();

        assertEquals(results, exportAndProve(trades, "deleted", FIRST_DAY, today, lastSeq));
        run("archive", "check");
        flipBit(new EventArchive(dir.resolve("events")).files().get(1));
        assertEquals(1, exitCode("archive", "check"));
        assertEquals(1, exitCode("prove-liabilities", "--out", dir.resolve("late")));
    }

    @Test
    @Tag("long")
    void shouldLoseNoFunctionWhenTheNodesDeleteTheirFirstEvents() throws IOException
    {
        try
        {
            JavaHomes.cassandra(System.getenv());
        }
        catch (final CommandFailure ex)
        {
            abort(ex.getMessage());
        }
        run("up", "--no-warm-up", "--event-archive", dir.resolve("events"));
        final long checkpointSeq = verify("--checkpoints", checkpoints).get("last_event");
        trade();
        fillSegment();
        replaceJournal();
        final long lastSeq = status("eventSeq");
        final Map<String, String> results = exportAndProve(EXPORTS, "kept", FIRST_DAY, today, lastSeq);
        assertTrue(results.get("trades-" + today + ".csv").lines().count() > 2, "both orders have traded");
        awaitStores(lastSeq);

        deleteFirstSegments();

        assertEquals(results, exportAndProve(EXPORTS, "deleted", FIRST_DAY, today, lastSeq));
        exportAndProve(EXPORTS, "resumed", FIRST_DAY, FIRST_DAY, checkpointSeq, "--checkpoints", checkpoints);
        assertEquals(results,
            exportAndProve(EXPORTS, "resumed", FIRST_DAY.plusDays(1), today, lastSeq, "--checkpoints", checkpoints));
        rebuildStores(lastSeq);
        assertEquals(Map.of("first_event", 1L, "last_event", lastSeq), verify());
        resetDatabase(lastSeq);
        assertEquals(
            Map.of("first_event", checkpointSeq + 1, "last_event", lastSeq), verify("--checkpoints", checkpoints));
        run("archive", "check");

        assertOnlyACheckpointGetsPastAChangedFile();
        replaceNodeAndGatewayAndAddMarket();
    }

    /** The new journal begins after the first segment, so the bridge can refill a store only from the archive. */
    private void replaceJournal()
    {
        awaitStores(status("eventSeq"));
        stop(Instance.BRIDGE);
        DirectoryTree.delete(instance.data("journal"));
        trade();
        run("up", "--no-warm-up");
    }

    private void rebuildStores(final long lastSeq)
    {
        run("settlement", "rebuild-topic", "--yes");
        run("settlement", "rebuild-db", "--yes");
        awaitLog(Instance.BRIDGE, "sink kafka replays from the nodes at event 1,");
        awaitLog(Instance.BRIDGE, "sink cql replays from the nodes at event 1,");
        awaitStores(lastSeq);
    }

    private void resetDatabase(final long lastSeq)
    {
        run("settlement", "reset", "cql", "--to-seq", lastSeq - 50_000, "--yes");
        await("the reset ends", () -> !new SinkControlClient(instance).isPending("cql", "reset"));
        awaitStores(lastSeq);
        final List<String> refills =
            log(Instance.BRIDGE).lines().filter((line) -> line.contains("sink cql replays from the nodes")).toList();
        assertTrue(refills.getLast().matches(".* at event \\d{6},.*"), "from a checkpoint: " + refills);
    }

    /** Also shows that the earlier results came from the archive. */
    private void assertOnlyACheckpointGetsPastAChangedFile() throws IOException
    {
        final Path file = new EventArchive(dir.resolve("events")).files().get(1);
        flipBit(file);
        trade();

        assertEquals(1, exitCode("archive", "check"));
        assertEquals(1, exitCode("prove-liabilities", "--out", dir.resolve("late")));
        run("prove-liabilities", "--out", dir.resolve("late"), "--checkpoints", checkpoints);
        final int logLength = log(Instance.BRIDGE).length();
        final SinkControlClient requests = new SinkControlClient(instance);
        requests.give("cql", "rebuild", "");
        awaitLog(Instance.BRIDGE, "rebuild rejected.*" + file.getFileName());
        assertFalse(requests.isPending("cql", "rebuild"));

        flipBit(file);
        run("settlement", "resume", "cql");
        awaitStores(status("eventSeq"));
        assertFalse(log(Instance.BRIDGE).substring(logLength).contains("dropping table"));
    }

    private static void flipBit(final Path file) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);
    }

    /** Buys from orders that have rested since the first day, so a checkpoint must hold them. */
    private void trade()
    {
        try (BlockingClient client = ClusterClients.connect(instance, Instance.GATEWAY))
        {
            assertEquals(RejectCode.NONE, client.send((session) -> session.newOrder(new OrderRequest()
                .accountId(1002).instrumentId(1).side(Side.BUY).orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC)
                .quoteQuantity(600 * 100_000_000L).clientOrderId("archive-" + status("eventSeq")))).rejectCode());
        }
    }

    /**
     * Rejected commands that concern no account are the events that cost the stores the least. The client library would
     * send them one at a time.
     */
    private void fillSegment()
    {
        final UnsafeBuffer command =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SetInstrumentStatusEncoder.BLOCK_LENGTH]);
        final SetInstrumentStatusEncoder encoder = new SetInstrumentStatusEncoder()
            .wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .instrumentId(UNLISTED_INSTRUMENT).instrumentStatus(InstrumentStatus.HALT);
        final long[] answered = {0};
        try (MediaDriver driver = MediaDriver.launchEmbedded(
            new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
            AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .ingressChannel("aeron:udp?term-length=1m")
                .ingressEndpoints(instance.settings().ports().clusterIngress())
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=4m")
                .credentialsSupplier(PrincipalKey.read(instance.clusterKeyFile("admin")))
                .messageTimeoutNs(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
                .egressListener((sessionId, timestamp, buffer, offset, length, header) -> answered[0]++)))
        {
            final long count = SEGMENT_LENGTH / EventStream.positionAfter(
                0, MessageHeaderEncoder.ENCODED_LENGTH + CommandRejectedEncoder.amountEncodingOffset()) + 1;
            long sent = 0;
            while (answered[0] < count)
            {
                encoder.correlationId(sent + 1);
                if (sent < Math.min(count, answered[0] + 2_000) && cluster.offer(command, 0, command.capacity()) > 0)
                {
                    sent++;
                }
                else
                {
                    BlockingClient.parkIfIdle(cluster.pollEgress());
                }
            }
        }
    }

    private void deleteFirstSegments()
    {
        run("snapshot");
        run("snapshot");
        for (int node = 0; node < 3; node++)
        {
            final File first = instance.data(Instance.node(node)).resolve("archive").resolve(EVENT_RECORDING + "0.rec")
                .toFile();
            first.setLastModified(0);
            await(first + " is deleted", () -> !first.exists());
            awaitLog(Instance.node(node), "the recording now starts at position " + SEGMENT_LENGTH);
        }
    }

    /** The market finds its assets' names taken, so it reads the reference data from the first event. */
    private void replaceNodeAndGatewayAndAddMarket()
    {
        final String follower = Instance.node((new NodeStatusClient(instance).leader() + 1) % 3);
        stop(Instance.GATEWAY, follower);
        DirectoryTree.delete(instance.data(follower));
        DirectoryTree.delete(instance.data(Instance.GATEWAY).resolve("read-model"));
        run("up", "--no-warm-up", "--market");
        awaitLog(Instance.GATEWAY, "snapshot is backfilled");
        awaitLog(Instance.MARKET, "replaying the events to read the reference data");
    }

    private Map<String, Long> verify(final Object... options) throws IOException
    {
        final Path file = dir.resolve("verify.prom");
        run("verify", "--metrics-file", file, options);
        final Map<String, Long> range = new TreeMap<>();
        Files.readAllLines(file).stream().filter((line) -> line.matches("lockstep_verify_\\w+_event .*"))
            .map((line) -> line.substring("lockstep_verify_".length()).split(" "))
            .forEach((sample) -> range.put(sample[0], Long.parseLong(sample[1])));
        return range;
    }

    /** Returns the content of every file, by name. A proof's hashes depend on a random secret, and are left out. */
    private Map<String, String> exportAndProve(
        final List<String> exports,
        final String folder,
        final LocalDate from,
        final LocalDate to,
        final long atEvent,
        final Object... options) throws IOException
    {
        final Path records = dir.resolve(folder + "-records");
        final Path proof = dir.resolve(folder + "-proof");
        Stream.concat(
            exports.stream().map((kind) -> List.of("export", kind, "--from", from, "--to", to, "--out", records)),
            Stream.of(List.of("prove-liabilities", "--at-event", atEvent, "--out", proof)))
            .map((words) -> CompletableFuture.runAsync(
                () -> run(words.toArray(), options), (task) -> new Thread(task).start()))
            .toList().forEach(CompletableFuture::join);

        final Map<String, String> files = new TreeMap<>();
        for (final File file : records.toFile().listFiles())
        {
            files.put(file.getName(), Files.readString(file.toPath()));
        }
        for (final String name : List.of("liabilities.json", "balances.private.csv"))
        {
            files.put(name, Files.readString(proof.resolve(name)).replaceAll("[0-9a-f]{64}|[\\w+/]{43}=", "")
                .lines().sorted().toList().toString());
        }
        return files;
    }

    private void stop(final String... processes)
    {
        final Supervisor supervisor = new Supervisor(instance.pids(), new Progress(System.out));
        Stream.of(processes).forEach((name) -> supervisor.stop(name, TIMEOUT_MS));
    }

    private long status(final String field)
    {
        final NodeStatusClient nodes = new NodeStatusClient(instance);
        return Json.number(nodes.of(Math.max(0, nodes.leader())).get(field));
    }

    private void awaitStores(final long eventSeq)
    {
        await("the stores have event " + eventSeq, () ->
            Arrays.stream(new BridgeStatusClient(instance).storedSeqs("kafka", "cql"))
                .allMatch((seq) -> seq >= eventSeq));
    }

    private void awaitLog(final String process, final String regex)
    {
        await(process + " logs " + regex, () -> Pattern.compile(regex).matcher(log(process)).find());
    }

    private static void await(final String what, final BooleanSupplier condition)
    {
        assertTrue(Await.until(TIMEOUT_MS, condition), what);
    }

    private String log(final String process)
    {
        try
        {
            return Files.readString(instance.log(process));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void run(final Object... arguments)
    {
        assertEquals(0, exitCode(arguments), Arrays.deepToString(arguments));
    }

    private int exitCode(final Object... arguments)
    {
        final List<String> words = Stream.of(arguments)
            .flatMap((argument) -> argument instanceof Object[] more ? Stream.of(more) : Stream.of(argument))
            .map(String::valueOf).toList();
        System.out.println((System.currentTimeMillis() - startMs) / 1000 + " s: " + String.join(" ", words));
        return Lockstep.commandLine().execute(
            Stream.concat(words.stream(), Stream.of("--dir", instance.dir().toString())).toArray(String[]::new));
    }
}
