package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.settings.Endpoint;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The data of the operations page. The page itself is tested in a browser with the live market. */
class OverviewTest
{
    private static final String METRICS = """
        # HELP lockstep_ready Ready.
        lockstep_ready 1
        lockstep_size{of="accounts"} 3
        driver_bytes_sent 4
        lockstep_gateway_command_seconds_bucket{le="1"} 5
        """;

    @TempDir
    private Path directory;

    @Test
    void shouldTellAdministratorsOfAllProcesses() throws IOException
    {
        final int silent = TestPorts.findPort();
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.gate.serveMetrics(AddressAllowList.ANYWHERE, Runnable::run, () -> METRICS);
            http.gate.addRoutes(new OperationsResource(
                List.of(new Endpoint("127.0.0.1", http.port()), new Endpoint("127.0.0.1", silent)),
                () -> "own 1\n", Runnable::run, () -> 7_000)::addTo);

            assertEquals(401, http.signed("GET", "/api/v1/admin/overview", "", http.alice).statusCode());
            assertEquals("{\"time\":7,\"processes\":[" +
                "{\"address\":\"127.0.0.1:" + http.port() + "\",\"metrics\":" +
                "{\"lockstep_ready\":\"1\",\"lockstep_size{of=\\\"accounts\\\"}\":\"3\"}}," +
                "{\"address\":\"127.0.0.1:" + silent + "\",\"problem\":\"does not answer\"}," +
                "{\"address\":\"of this page\",\"metrics\":{\"own\":\"1\"}}]}",
                http.signed("GET", "/api/v1/admin/overview", "", http.admin).body());
        }
    }

    @Test
    void shouldAnswerWhenTheExecutorIsFull() throws IOException
    {
        final Executor full = (task) ->
        {
            throw new RejectedExecutionException("full");
        };
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.gate.addRoutes(new OperationsResource(List.of(new Endpoint("127.0.0.1", http.port())),
                () -> "own 1\n", full, () -> 7_000)::addTo);

            assertEquals(500, http.signed("GET", "/api/v1/admin/overview", "", http.admin).statusCode());
        }
    }
}
