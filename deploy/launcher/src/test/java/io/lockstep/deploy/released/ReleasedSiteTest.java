package io.lockstep.deploy.released;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.deploy.parts.CqlSessions;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.deploy.released.ReleasedFiles.run;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The site that release f9d01ff7 left, with its standby, feeds and FIX sessions, opens at its own feature level and has
 * the recorded rows and answers. At the latest level it goes on as that release did, also for that release's SBE
 * client. Its exports, proofs, event archive, loss record and backup stay valid.
 */
@Tag("system")
@Tag("slow")
@Timeout(1200)
class ReleasedSiteTest extends RecordedRequestsFixture
{
    private static final Path JARS =
        Path.of("..", "..", "client-gateway", "client", "src", "test", "resources", "released", "f9d01ff7");
    private static final long TRADER_TIMEOUT_MS = 300_000;
    /** Asked for the OrderID that FIX reports for a chain, 0.7.0 returned its first order instead of its last. */
    private static final List<String> CORRECTED_CHAINS = Stream.concat(
        corrected(40, 259,
        "orderId: was 259, is 261",
        "clientOrderId: was a-chain-1, is a-chain-2",
        "price: was 98.00, is 99.00",
        "origQty: was 10.000, is 8.000",
        "executedQty: was 4.000, is 0.000",
        "cummulativeQuoteQty: was 392.00000000, is 0.00000000",
        "time: was 1798800814247, is 1798800814843",
        "updateTime: was 1798800814843, is 1798800814953",
        "workingTime: was 1798800814247, is 1798800814843"),
        corrected(78, 31575653554084L,
        "orderId: was 31575653554084, is 31575653554086",
        "clientOrderId: was b-chain-1, is b-chain-2",
        "price: was 98.00, is 99.00",
        "origQty: was 10.000, is 8.000",
        "executedQty: was 4.000, is 0.000",
        "cummulativeQuoteQty: was 392.00000000, is 0.00000000",
        "time: was 1798801329478, is 1798801329720",
        "updateTime: was 1798801329720, is 1798801329802",
        "workingTime: was 1798801329478, is 1798801329720")).toList();

    private static Stream<String> corrected(final int step, final long orderId, final String... fields)
    {
        return Stream.of(fields).map((field) ->
            "from the store, " + step + ": GET /api/v3/order?symbol=HISUSDT&orderId=" + orderId + " body " + field);
    }

    @Test
    void shouldOpenTradeOnAndRestore() throws Exception
    {
        unpack("f9d01ff7");
        touchReportsAndSessions();
        up();
        // A start is slow, so one run reports the differences of all parts.
        assertAll(
            this::assertTables,
            () -> assertAnswers("from the store", CORRECTED_CHAINS),
            () -> assertAnswers("at opening"),
            () -> assertAnswers("state of levels 5 to 7"),
            () -> assertAnswers("state of level 8"),
            this::raiseLevel,
            () -> assertAnswers("reopening"),
            this::assertFixSessions,
            this::assertSbeClients,
            // The payout fence is set, so the withdrawals also show that the standby has continued its copy.
            () -> assertAnswers("trading on at level 8"),
            () -> assertAnswers("trading on at levels 5 to 7"),
            () -> assertAnswers("trading on"),
            () -> assertAnswersByAge("listen keys", Duration.ofHours(1)),
            () -> assertAnswersByAge("approvals and intervals", Duration.ofDays(1)),
            () -> assertAnswersByAge("verdicts", Duration.ofDays(7)),
            () -> assertRecords(7011, 8011),
            () -> run("loss", "status", "--dir", instance.dir()),
            this::assertBackup);
    }

    private void raiseLevel() throws Exception
    {
        run("admin", "feature-level", "--dir", instance.dir());
        client.awaitFeatureLevel(FeatureLevel.LATEST);
    }

    private void assertBackup() throws Exception
    {
        restoreBackup();
        run("open", "--no-trading", "--force", "--dir", instance.dir());
        assertAnswers("restored from the backup");
    }

    /** They expire by the age of their files. */
    private void touchReportsAndSessions() throws IOException
    {
        try (Stream<Path> files = Files.walk(instance.dir().resolve("data/gateway/read-model.reports")))
        {
            for (final Path file : files.toList())
            {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            }
        }
    }

    /** Reads every released column as a user's query does. Of a table that each start rewrites, any row is enough. */
    private void assertTables() throws Exception
    {
        final Map<String, Object> expected = Json.asObject(recorded.get("tables"));
        final RecordedAnswers answers = new RecordedAnswers(expected);
        try (CqlSession session = CqlSessions.open(instance.settings().ports().cql()))
        {
            for (final Map.Entry<String, Object> table : Json.asObject(plan.get("tables")).entrySet())
            {
                final String columns =
                    ((List<?>)table.getValue()).stream().map(String::valueOf).collect(Collectors.joining(","));
                final List<String> rows = PagedRowReader.rows(PagedRowReader.await(
                    session.executeAsync("SELECT JSON " + columns + " FROM trading." + table.getKey())), Long.MAX_VALUE)
                    .stream().map((row) -> JsonDigest.text(Json.parse(row.getString(0)))).sorted().toList();
                answers.compare(table.getKey(),
                    expected.get(table.getKey()) instanceof Boolean ? !rows.isEmpty() : JsonDigest.ofTexts(rows));
            }
        }
        answers.assertEqualBut(List.of());
    }

    private List<Map<String, Object>> halves()
    {
        return ((List<?>)plan.get("halves")).stream().map(Json::asObject).toList();
    }

    private void assertFixSessions() throws Exception
    {
        final RecordedAnswers answers = new RecordedAnswers(recorded.get("FIX sessions"));
        final Map<String, String> missedFill = Map.of("11", "second", "150", "F");
        for (final Map<String, Object> half : halves())
        {
            final Object who = half.get("fixer");
            try (ReleasedFixClient replay = new ReleasedFixClient(instance, "REPLAY", 0))
            {
                answers.compare(
                    who + " reports from the start", replay.logOn(who, "141=Y|8016=Y|8014=0-0|").until(missedFill));
            }
            try (ReleasedFixClient desk = new ReleasedFixClient(instance, "DESK", Json.number(half.get("lastSent"))))
            {
                answers.compare(who + " session continues", desk.logOn(who, "8016=Y|").until(missedFill));
                answers.compare(who + " resend", desk.send("2", "7=2|16=4|").until(Map.of("34", "4")));
                desk.send("G", "11=third|55=" + half.get("CHN") + "|54=1|40=2|38=15|44=98|60=" +
                    ReleasedFixClient.now() + "|41=second|");
                answers.compare(who + " chain continues", desk.until(Map.of("11", "third")));
            }
        }
        answers.assertEqualBut(List.of());
    }

    private void assertSbeClients() throws Exception
    {
        // No class of today's product is on this path.
        final String classpath = Stream.concat(
            Stream.of("client.jar", "runtime.jar", "sbe-schemas.jar").map((jar) -> JARS.resolve(jar).toString()),
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter((entry) -> Path.of(entry).getFileName().toString().matches("(aeron|agrona).*|test-classes")))
            .collect(Collectors.joining(File.pathSeparator));
        final List<String> command = new ArrayList<>(List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", classpath, ReleasedTrader.class.getName(),
            instance.settings().ports().clusterIngress(), instance.apiKeysFile().resolveSibling("fixture").toString()));
        halves().forEach((half) -> command.add(half.get("quoter") + ":" + half.get("batchMarket")));
        final Path output = dir.resolve("trader.txt");
        assertEquals(0, Foreground.run("the released trader", new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.INHERIT).redirectOutput(output.toFile()), TRADER_TIMEOUT_MS));

        final RecordedAnswers answers = new RecordedAnswers(recorded.get("SBE clients"));
        Files.readAllLines(output).stream().map((line) -> line.split(": ", 2))
            .forEach((line) -> answers.compare(line[0], List.of(line[line.length - 1])));
        answers.assertEqualBut(List.of());
    }
}
