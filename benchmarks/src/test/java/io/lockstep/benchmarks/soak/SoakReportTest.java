package io.lockstep.benchmarks.soak;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SoakReportTest
{
    private static final Path DASHBOARDS = Path.of("../deploy/monitoring/dashboards");
    private static final double MEGABYTE = 1 << 20;

    @TempDir
    private Path folder;
    private HttpServer prometheus;
    private volatile String alert = "Some";
    /** Value by the part of the run that has gone, for expressions that contain the key. */
    private final Map<String, DoubleUnaryOperator> answers = new HashMap<>();

    @BeforeEach
    void before() throws IOException
    {
        prometheus = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        prometheus.createContext("/api/v1/query_range", (exchange) ->
        {
            final Map<String, String> query = new HashMap<>();
            for (final String part : new String(
                exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).split("&"))
            {
                final String[] nameAndValue = part.split("=", 2);
                query.put(nameAndValue[0], URLDecoder.decode(nameAndValue[1], StandardCharsets.UTF_8));
            }
            final byte[] body = answer(query).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        prometheus.start();
        for (final String expression : new String[]{
            "jvm_memory_used_bytes", "process_resident", "jvm_threads", "process_open_fds", "lockstep_folder_bytes"})
        {
            answers.put(expression, (part) -> 100 * MEGABYTE);
        }
    }

    @AfterEach
    void after()
    {
        prometheus.stop(0);
    }

    private String answer(final Map<String, String> query)
    {
        final long from = Long.parseLong(query.get("start"));
        final long to = Long.parseLong(query.get("end"));
        final long step = Long.parseLong(query.get("step"));
        final StringBuilder series = new StringBuilder();
        answers.forEach((key, value) ->
        {
            if (query.get("query").contains(key))
            {
                series.append("{\"metric\":{\"instance\":\"<b>\",\"alertname\":\"").append(alert)
                    .append("\",\"severity\":\"critical\"},\"values\":[");
                for (long at = from; at <= to; at += step)
                {
                    series.append(at == from ? "" : ",").append(String.format(
                        Locale.ROOT, "[%d,\"%f\"]", at, value.applyAsDouble((double)(at - from) / (to - from))));
                }
                series.append("]}");
            }
        });
        return "{\"status\":\"success\",\"data\":{\"result\":[" + series + "]}}";
    }

    private int report(final ByteArrayOutputStream out, final String... more)
    {
        final List<String> arguments = new ArrayList<>(List.of(
            "--prometheus", "http://127.0.0.1:" + prometheus.getAddress().getPort(),
            "--dashboards", DASHBOARDS.toString(), "--minutes", "120", "--out", folder.toString()));
        arguments.addAll(List.of(more));
        return new CommandLine(new SoakReport(new PrintStream(out))).execute(arguments.toArray(new String[0]));
    }

    @Test
    void shouldAskForNoTimeBeyondTheRun()
    {
        assertEquals(5, new PrometheusClient(URI.create("http://127.0.0.1:1"), 0, 300).minutes());
    }

    @Test
    void shouldDrawEveryDashboardAndBeContentWhenNothingGrew() throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(0, report(out), out::toString);
        assertTrue(out.toString().contains("alert: none"), out::toString);
        for (final String name : new String[]{"overview", "cluster", "settlement", "gateway"})
        {
            assertTrue(Files.exists(folder.resolve(name + ".svg")), name);
        }
        assertTrue(Files.readString(folder.resolve("soak.svg")).contains("<polyline "));
        assertTrue(Files.readString(folder.resolve("machine.svg")).contains("&lt;b&gt;"));
    }

    @Test
    void shouldFailWhenMemoryGrows()
    {
        answers.put("process_resident", (part) -> (100 + 100 * part) * MEGABYTE);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(1, report(out), out::toString);
        assertTrue(out.toString().contains("GREW: memory of"), out::toString);
    }

    @Test
    void shouldFailWhenAFigureIsMissingInTheEnd()
    {
        answers.put("jvm_threads", (part) -> part > 0.5 ? Double.NaN : 1);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(1, report(out), out::toString);
        assertTrue(out.toString().contains("GREW: threads of"), out::toString);
    }

    @Test
    void shouldFailWhenACriticalAlertFired()
    {
        answers.put("ALERTS{", (part) -> 1);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(1, report(out), out::toString);
        assertTrue(out.toString().contains("alert: critical Some for 12"), out::toString);
    }

    @Test
    void shouldOnlyTellOfAnAlertInTheFirstQuarter()
    {
        answers.put("ALERTS{", (part) -> part > 0.1 && part < 0.2 ? 1 : Double.NaN);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(0, report(out), out::toString);
        assertTrue(out.toString().contains("alert: critical Some for 12 min, from minute 13 to 24"), out::toString);
    }

    @Test
    void shouldOnlyTellOfAnUnsafeDefault()
    {
        alert = "LockstepUnsafeDefault";
        answers.put("ALERTS{", (part) -> 1);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(0, report(out, "--steady"), out::toString);
        assertTrue(out.toString().contains(alert), out::toString);
    }

    @Test
    void shouldFailOnAnyAlertOfASteadyRunAndOnlyTellWhatGrew()
    {
        answers.put("process_resident", (part) -> (100 + 100 * part) * MEGABYTE);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(0, report(out, "--steady"), out::toString);
        assertTrue(out.toString().contains("GREW: memory of"), out::toString);
        answers.put("ALERTS{", (part) -> part > 0.1 && part < 0.2 ? 1 : Double.NaN);
        assertEquals(1, report(out, "--steady"), out::toString);
    }
}
