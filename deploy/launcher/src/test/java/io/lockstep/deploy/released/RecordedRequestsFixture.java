package io.lockstep.deploy.released;

import io.lockstep.deploy.demo.HttpApi;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.json.Json;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

import static io.lockstep.deploy.released.ReleasedFiles.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** A released instance whose record lists the requests with their answers. The README of the data has the format. */
abstract class RecordedRequestsFixture extends ReleasedExchangeFixture
{
    private static final long EXPIRY_MARGIN_MS = Duration.ofMinutes(2).toMillis();

    void unpack(final String release) throws IOException
    {
        ReleasedFiles.requireCassandra();
        try (InputStream in =
            new GZIPInputStream(Files.newInputStream(ReleasedFiles.FOLDER.resolve(release + "/answers.json.gz"))))
        {
            unpack(release + "/instance.tar.xz", new String(in.readAllBytes(), UTF_8));
        }
    }

    void up()
    {
        run("up", "--dir", instance.dir(), "--event-archive", dir.resolve("event-archive"), "--no-warm-up");
    }

    /** As after the loss of every disk: only the keys, the settings, the event archive and the backup are left. */
    void restoreBackup()
    {
        exchange.down();
        IoUtil.delete(instance.dir().resolve("data").toFile(), false);
        run("restore", dir.resolve("backup"), "--dir", instance.dir());
    }

    /**
     * @param provenAccountId has a proof of its balance in the archive.
     * @param otherAccountId gets one now.
     */
    void assertRecords(final long provenAccountId, final long otherAccountId)
    {
        run("verify", "--dir", instance.dir());
        run("archive", "check", "--dir", instance.dir());
        for (final Object proof : (List<?>)plan.get("proofs"))
        {
            run("export", "check", dir.resolve("records").resolve((String)proof), "--dir", instance.dir());
        }
        final Path renewed = dir.resolve("balance-" + otherAccountId + ".json");
        run("verify-balance", dir.resolve("balance-" + provenAccountId + ".json"), "--root", plan.get("root"));
        run("prove-balance", otherAccountId, "--from", dir.resolve("liabilities"), "--out", renewed);
        run("verify-balance", renewed, "--root", plan.get("root"));
    }

    /** Both states were recorded. In the minutes in which the state expires, neither is certain. */
    void assertAnswersByAge(final String part, final Duration lifetime) throws Exception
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

    void assertAnswers(final String part) throws Exception
    {
        assertAnswers(part, List.of());
    }

    /** @param corrections the differences that correct a wrong answer of the release. */
    void assertAnswers(final String part, final List<String> corrections) throws Exception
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
        answers.assertEqualBut(corrections);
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
        if (step.get("walk") instanceof List<?> names)
        {
            return Map.of("body", digest(step, walk(step, names.get(0), names.get(1))));
        }
        final HttpApi.Reply reply = ask(step, "");
        Object body = reply.body();
        if (200 == reply.code() && step.containsKey("paged"))
        {
            body = pages(step, reply.json());
        }
        if (body instanceof List<?> items && step.containsKey("before"))
        {
            body = items.stream()
                .filter((item) -> Json.number(Json.asObject(item).get("time")) < Json.number(step.get("before")))
                .toList();
        }
        if (body instanceof List<?> items && step.containsKey("digestOf"))
        {
            body = digest(step, items);
        }
        return Map.of("status", (long)reply.code(), "body", body);
    }

    private static Object digest(final Map<String, Object> step, final List<?> items) throws Exception
    {
        items.forEach((item) -> Json.asObject(item).keySet().retainAll((List<?>)step.get("digestOf")));
        return JsonDigest.of(items);
    }

    private HttpApi.Reply ask(final Map<String, Object> step, final String moreQuery) throws Exception
    {
        final String[] request = ((String)step.get("request")).split(" ");
        return client.ask((String)step.get("key"), (String)step.get("signs"), request[0], request[1],
            step.getOrDefault("query", "") + moreQuery);
    }

    private List<Object> pages(final Map<String, Object> step, final Map<?, ?> first) throws Exception
    {
        Map<?, ?> page = first;
        final List<Object> items = new ArrayList<>((List<?>)page.get("items"));
        while (null != page.get("next"))
        {
            page = ask(step, "&cursor=" + URLEncoder.encode((String)page.get("next"), UTF_8)).json();
            items.addAll((List<?>)page.get("items"));
        }
        return items;
    }

    /** Each request starts after the last item so far. */
    private List<Object> walk(final Map<String, Object> step, final Object parameter, final Object idField)
        throws Exception
    {
        final List<Object> items = new ArrayList<>();
        long nextId = 0;
        while (items.addAll(ask(step, "&" + parameter + '=' + nextId).list()))
        {
            nextId = Json.number(Json.asObject(items.getLast()).get(idField)) + 1;
        }
        return items;
    }
}
