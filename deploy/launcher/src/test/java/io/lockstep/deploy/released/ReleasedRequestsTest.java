package io.lockstep.deploy.released;

import static io.lockstep.deploy.released.ReleasedFiles.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The instance that release e7cff65d left opens at its own feature level, and answers the recorded requests as that
 * release did, also at the latest level. Its exports, proofs, event archive and backup stay valid.
 */
@Tag("system")
@Timeout(900)
class ReleasedRequestsTest extends ReleasedExchangeFixture
{
    private static final long EXPIRY_MARGIN_MS = Duration.ofMinutes(2).toMillis();

    @BeforeEach
    void unpack() throws IOException
    {
        ReleasedFiles.requireCassandra();
        try (InputStream in =
            new GZIPInputStream(Files.newInputStream(ReleasedFiles.FOLDER.resolve("e7cff65d/answers.json.gz"))))
        {
            unpack("e7cff65d/instance.tar.xz", new String(in.readAllBytes(), UTF_8));
        }
    }

    @Test
    void shouldOpenTradeOnAndRestore() throws Exception
    {
        run("up", "--dir", instance.dir(), "--event-archive", dir.resolve("event-archive"), "--no-warm-up");
        assertAnswers("at opening");
        assertAnswers("state of levels 5 to 7");
        assertAnswers("from the store");
        assertEquals(7, client.featureLevel());

        run("admin", "feature-level", "--dir", instance.dir());
        client.awaitFeatureLevel(FeatureLevel.LATEST);
        assertAnswers("reopening");
        assertAnswers("trading on at levels 5 to 7");
        assertAnswers("trading on");
        assertAnswersByAge("listen keys", Duration.ofHours(1));
        assertAnswersByAge("approvals", Duration.ofDays(1));
        assertAnswersByAge("verdicts", Duration.ofDays(7));
        assertRecords();

        exchange.down();
        IoUtil.delete(instance.dir().resolve("data").toFile(), false);
        run("restore", dir.resolve("backup"), "--dir", instance.dir());
        assertAnswers("restored from the backup");
    }

    private void assertRecords()
    {
        run("verify", "--dir", instance.dir());
        run("archive", "check", "--dir", instance.dir());
        for (final Object proof : (List<?>)plan.get("proofs"))
        {
            run("export", "check", dir.resolve("records").resolve((String)proof), "--dir", instance.dir());
        }
        final Path renewed = dir.resolve("balance-5003.json");
        run("verify-balance", dir.resolve("balance-4002.json"), "--root", plan.get("root"));
        run("prove-balance", 5003, "--from", dir.resolve("liabilities"), "--out", renewed);
        run("verify-balance", renewed, "--root", plan.get("root"));
    }

    /** Both states were recorded. In the minutes in which the state expires, neither is certain. */
    private void assertAnswersByAge(final String part, final Duration lifetime) throws Exception
    {
        final long bornMs = System.currentTimeMillis() - lifetime.toMillis();
        if (bornMs < Json.number(plan.get("filled")) - EXPIRY_MARGIN_MS)
        {
            assertAnswers(part + " in force");
        }
        else if (bornMs > Json.number(plan.get("ended")) + EXPIRY_MARGIN_MS)
        {
            assertAnswers(part + " expired");
        }
    }

    private void assertAnswers(final String part) throws Exception
    {
        final List<Map<String, Object>> steps = ((List<?>)recorded.get(part)).stream().map(Json::asObject).toList();
        assertFalse(steps.isEmpty(), part);
        final List<String> names = IntStream.range(0, steps.size()).mapToObj((i) -> part + ", " + i + ": " +
            steps.get(i).get("request") + '?' + steps.get(i).getOrDefault("query", "")).toList();

        final Map<String, Object> expected = new HashMap<>();
        for (int i = 0; i < steps.size(); i++)
        {
            final Map<String, Object> answer = new HashMap<>(steps.get(i));
            answer.keySet().retainAll(List.of("status", "body"));
            expected.put(names.get(i), answer);
        }
        final RecordedAnswers answers = new RecordedAnswers(expected);
        for (int i = 0; i < steps.size(); i++)
        {
            answers.compare(names.get(i), answer(steps.get(i)));
        }
        answers.assertEqualBut(List.of());
    }

    private Map<String, Object> answer(final Map<String, Object> step) throws Exception
    {
        final PortLayout ports = instance.settings().ports();
        if (step.get("server") instanceof String server)
        {
            final int index = server.charAt(server.length() - 1) - '0';
            return Map.of(
                "body", client.status(server.startsWith("node") ? ports.nodeHttp(index) : ports.feedHttp(index)));
        }
        final String[] request = ((String)step.get("request")).split(" ");
        final var reply = client.ask((String)step.get("key"), (String)step.get("signs"), request[0], request[1],
            (String)step.getOrDefault("query", ""));
        return Map.of("status", Json.parse(Integer.toString(reply.code())),
            "body", step.containsKey("paged") ? reply.json().getOrDefault("items", reply.body()) : reply.body());
    }
}
