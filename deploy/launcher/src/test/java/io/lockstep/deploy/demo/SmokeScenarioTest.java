package io.lockstep.deploy.demo;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.tools.ApiKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SmokeScenarioTest
{
    @TempDir
    private Path keys;

    /** A stub gateway fails every request below a path. */
    @ParameterizedTest
    @CsvSource({"/, all are ready", "/api, asset SMOKEA", "/api/v3/order, an order rests"})
    void shouldReportOnlyTheFirstCause(final String failing, final String check) throws IOException
    {
        new ApiKey("admin", "secret").write(keys.resolve("api-admin.key"));
        new ApiKey("cashier", "secret").write(keys.resolve("api-cashier.key"));
        final HttpServer gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        gateway.createContext("/", (exchange) ->
        {
            try (exchange)
            {
                final String path = exchange.getRequestURI().getPath();
                final String page = "/metrics".equals(path) ? "\nlockstep_ready 1\n" :
                    "{\"apiKey\":\"k\",\"secret\":\"s\"}";
                exchange.sendResponseHeaders(path.startsWith(failing) ? 400 : 200, 0);
                exchange.getResponseBody().write((path.startsWith(failing) ? "planted" : page).getBytes(UTF_8));
            }
        });
        gateway.start();
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final CheckReporter checks = new CheckReporter(new PrintStream(output, true, UTF_8), 0);
        try
        {
            final URI uri = URI.create("http://127.0.0.1:" + gateway.getAddress().getPort());
            new SmokeScenario(checks, new RemoteSmokeTarget(
                new GatewayAddress(uri), List.of(), RemoteSmokeTarget.keysIn(keys), null))
                .run();
        }
        finally
        {
            gateway.stop(0);
        }

        final List<String> failures = output.toString(UTF_8).lines().filter((line) -> line.startsWith("FAIL")).toList();
        assertEquals(1, failures.size(), output.toString(UTF_8));
        assertTrue(failures.get(0).contains(check) && failures.get(0).contains("planted"), failures.get(0));
        assertFalse(checks.allPassed());
    }
}
