package io.lockstep.system;

import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.types.Invariants;
import io.lockstep.node.BackupPreparer;
import io.lockstep.node.BarLifter;
import io.lockstep.node.ReplicaReplayer;
import io.lockstep.node.standby.StandbyPromoter;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import io.lockstep.util.UncheckedIo;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A log entry stops the node, and a restore ends before it. */
@Tag("system")
@Timeout(180)
class FatalCommandTest
{
    /** So many that the batch's entry is fragmented. */
    private static final int EARLIER = 40;
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2048]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @TempDir
    private Path dir;

    @Test
    void shouldKeepTheEarlierCommandsOfTheBatchAndBarTheFatalOne() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            startFailingAt(cluster, "onFeesChanged");
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            final long eventSeq = cluster.node(0).status().eventSeq();
            final BatchWriter batch = batchWithFees();
            cluster.connectWithProof(TestPrincipals.GATEWAY).send(batch.buffer(), batch.length());
            final LogPoint point = awaitReport(cluster, "SET_FEES correlationId=900|feeGroupId=7");
            assertEquals(EARLIER, point.index());
            assertRefused(new LogPoint(point.position(), point.termId() + 1, EARLIER), "uncommitted");
            assertRefused(new LogPoint(point.position() + (1 << 20), point.termId(), 0), "may be behind");
            assertRefused(LogPoint.parse("" + point.position()), "for a batch");

            final RestoreManifest manifest =
                BackupPreparer.prepare(dir.resolve("old"), cluster.dataDir(0), point, System.out::println);

            assertEquals(eventSeq + EARLIER, manifest.lastCommonEventSeq());
            final List<String> dropped = Files.readAllLines(cluster.dataDir(0).resolve(PreparedBackup.DROPPED));
            assertEquals(List.of("SET_FEES", "DEPOSIT", "PUT_API_KEY"),
                dropped.stream().map((line) -> line.split(" ")[4]).toList());
            assertTrue(dropped.get(2).endsWith("correlationId=901, and fields that are secret"), dropped.get(2));
            assertBarredAfterAStart(cluster);

            // Without the snapshot, the node replays the shortened batch and compares its events with the recorded.
            cluster.kill(0);
            try (RecordingLog log = RecordingLogFile.open(cluster.dataDir(0).resolve("cluster").toFile()))
            {
                assertTrue(log.invalidateLatestSnapshot());
            }
            final TestTrading trading = assertBarredAfterAStart(cluster);

            BarLifter.lift(cluster.node(0).configuration(), TestPrincipals.ADMIN);
            assertEquals(RejectCode.EXCHANGE_CLOSED, trading.setFees(7, TestTrading.INSTRUMENT, 1, 2));
        }
    }

    /** The preparation runs with a class in which that close reason does not exist. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"BulkCancelHandler, GTD_EXPIRED, a timer", "ExchangeStateMachine, DISCONNECT, the end of session"})
    void shouldCancelTheOrdersWhoseEndStopsTheNode(final String type, final String reason, final String entry)
        throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            startFailingAt(cluster, "onOrderClosed");
            final TestTrading old = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            old.setUp();
            old.limit(1001, Side.SELL, PRICE + 1, QUANTITY, "stays");
            if ("DISCONNECT".equals(reason))
            {
                old.limit(1002, Side.BUY, PRICE, QUANTITY, "goes");
                cluster.connect(TestPrincipals.LEAVING_1002).close();
            }
            else
            {
                old.limitUntil(1002, Side.BUY, PRICE, QUANTITY, nowNs() + TimeUnit.SECONDS.toNanos(3), "goes");
            }
            final LogPoint point = awaitReport(cluster, entry);
            patch("io/lockstep/core/" + type + ".class", reason);

            assertPreparerSays("add --before " + point, cluster.dataDir(0).toString());
            assertPreparerSays("Cancelling all orders", cluster.dataDir(0).toString(), "--before=" + point);

            startFailingAt(cluster, "onOrderClosed");
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            assertEquals(OrderStatus.NEW, TestClient.report(trading.query(1001, "stays")).orderStatus());
            assertEquals(OrderStatus.CANCELED, TestClient.report(trading.query(1002, "goes")).orderStatus());
        }
    }

    @Tag("slow")
    @Test
    void shouldReadAndCutTheCopyOfAStandbyBeforeItsSnapshot() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1); TestStandby standby = new TestStandby(cluster))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            standby.awaitLog();
            final StateHashReportDecoder cut = TestClient.stateHashReport(trading.stateHash());
            standby.copySnapshot(client);
            new TestTrading(cluster.connect(TestPrincipals.LEAVING_1002)).limit(1002, Side.BUY, PRICE, QUANTITY, "a");
            standby.awaitLog();
            standby.stop();
            final List<byte[]> events = cluster.recordedEvents(0);
            cluster.kill(0);

            ReplicaReplayer.replay(
                standby.configuration().dataDir().resolve("replica"), dir.resolve("replayed"), System.out::println);
            StandbyPromoter.promoteInto(standby.configuration(), dir.resolve("promoted"),
                LogPoint.parse("" + cut.logPosition()), System.out::println);

            final List<byte[]> replayed = new ArrayList<>();
            RecordedSegment.list(dir.resolve("replayed/archive"), EventStream.STREAM_ID)
                .forEach((segment) -> segment.find(0, (frame) -> !replayed.add(frame.payload().byteArray())));
            assertArrayEquals(events.toArray(), replayed.toArray());
            assertEquals(
                cut.eventSeq() - 1, PreparedBackup.open(dir.resolve("promoted")).manifest().lastCommonEventSeq());
        }
    }

    private BatchWriter batchWithFees()
    {
        final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
        IntStream.range(0, EARLIER).forEach((i) -> batch.add(buffer, 0, deposit(i)));
        batch.add(buffer, 0, new SetFeesEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(900)
            .feeGroupId(7).instrumentId(TestTrading.INSTRUMENT).makerFeePpm(1).takerFeePpm(2).limit());
        batch.add(buffer, 0, deposit(EARLIER));
        batch.add(buffer, 0, new PutApiKeyEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(901).limit());
        return batch;
    }

    private int deposit(final int number)
    {
        return new DepositEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(number).accountId(1001)
            .amount(1).requestTimeNs(nowNs()).assetId(TestTrading.BTC).transferId("in-" + number).limit();
    }

    private static long nowNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    private static void startFailingAt(final TestCluster cluster, final String event)
    {
        cluster.start(0, (status) -> new ExchangeClusteredService(status, (events) ->
            (ExchangeEvents)Proxy.newProxyInstance(
            ExchangeEvents.class.getClassLoader(), new Class<?>[]{ExchangeEvents.class}, (proxy, method, arguments) ->
            {
                Invariants.require(!event.equals(method.getName()), "planted");
                return method.invoke(events, arguments);
            })));
        cluster.awaitReady();
    }

    /** Moves the failed node's data away, and returns the position that its report names. */
    private LogPoint awaitReport(final TestCluster cluster, final String entry) throws IOException
    {
        Await.until("the node fails", cluster.node(0)::hasFailed);
        cluster.stop(0);
        final String report = Files.readString(UncheckedIo.list(Files.move(cluster.dataDir(0), dir.resolve("old")))
            .stream().filter((file) -> file.toFile().getName().startsWith("fatal-")).findAny().orElseThrow());
        assertTrue(report.contains(entry) && report.contains("planted"), report);
        return LogPoint.parse(report.lines().findFirst().orElseThrow().replaceFirst(".* --before ", ""));
    }

    private void assertRefused(final LogPoint point, final String reason)
    {
        final String message = assertThrows(IllegalStateException.class, () ->
            BackupPreparer.prepare(dir.resolve("old"), dir.resolve("no"), point, System.out::println)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    /** A gateway's SetFees that reaches the closed core gets EXCHANGE_CLOSED. */
    private static TestTrading assertBarredAfterAStart(final TestCluster cluster)
    {
        startFailingAt(cluster, "onFeesChanged");
        final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        assertEquals(RejectCode.INVALID_COMBINATION, trading.setFees(7, TestTrading.INSTRUMENT, 1, 2));
        assertEquals(RejectCode.EXCHANGE_CLOSED, trading.setFees(7, TestTrading.INSTRUMENT, 1, 3));
        return trading;
    }

    private void patch(final String file, final String name) throws IOException
    {
        try (InputStream in = getClass().getResourceAsStream("/" + file))
        {
            DurableFiles.writeWithoutFsync(dir.resolve("patched/" + file), new String(in.readAllBytes(), ISO_8859_1)
                .replace(name, name.toLowerCase(Locale.ROOT)).getBytes(ISO_8859_1));
        }
    }

    private void assertPreparerSays(final String text, final String... arguments) throws Exception
    {
        final Process process = new ProcessBuilder(Stream.concat(Stream.of(
            System.getProperty("java.home") + "/bin/java", "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "-cp", dir.resolve("patched") + ":" + System.getProperty("java.class.path"), BackupPreparer.class.getName(),
            dir.resolve("old").toString()), Stream.of(arguments)).toList()).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
        assertTrue(output.contains(text) && (0 == process.waitFor()) == (arguments.length > 1), output);
    }
}
