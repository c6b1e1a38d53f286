package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.admin.OperationsResource.Watched;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.settings.Endpoint;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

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
            http.gate.addRoutes(new OperationsResource(() -> List.of(at(http.port(), null), at(silent, "Node 1")),
                () -> "own 1\n", Runnable::run, () -> 7_000)::addTo);

            assertEquals(401, http.signed("GET", "/api/v1/admin/overview", "", http.alice).statusCode());
            assertEquals("{\"time\":7,\"processes\":[" +
                "{\"address\":\"127.0.0.1:" + http.port() + "\",\"metrics\":" +
                "{\"lockstep_ready\":\"1\",\"lockstep_size{of=\\\"accounts\\\"}\":\"3\"}}," +
                "{\"address\":\"127.0.0.1:" + silent + "\",\"name\":\"Node 1\",\"problem\":\"does not answer\"}," +
                "{\"address\":\"of this page\",\"metrics\":{\"own\":\"1\"}}]}",
                http.signed("GET", "/api/v1/admin/overview", "", http.admin).body());
        }
    }

    @Test
    void shouldWatchEachFeedOnceAndNameTheNodesByTheirIds()
    {
        assertEquals(
            List.of(at(20_106, "Node 1"), at(20_006, "Node 0"), at(3_011, null), at(20_008, "Feed"), at(9, "Feed")),
            OperationsResource.watched(
                endpoints(20_106, 20_006, 3_011, 20_008), endpoints(20_008, 9), endpoints(20_001, 20_101)));
    }

    private static Watched at(final int port, final String name)
    {
        return new Watched(new Endpoint("127.0.0.1", port), name);
    }

    private static List<Endpoint> endpoints(final int... ports)
    {
        return IntStream.of(ports).mapToObj((port) -> new Endpoint("127.0.0.1", port)).toList();
    }

    /** It may be full before the list of processes is read, or after they have answered. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldAnswerWhenTheExecutorIsFull(final int acceptedTasks) throws IOException
    {
        final AtomicInteger tasks = new AtomicInteger();
        final Executor full = (task) ->
        {
            if (tasks.getAndIncrement() >= acceptedTasks)
            {
                throw new RejectedExecutionException("full");
            }
            task.run();
        };
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.gate.addRoutes(new OperationsResource(() -> List.of(at(http.port(), null)),
                () -> "own 1\n", full, () -> 7_000)::addTo);

            assertEquals(500, http.signed("GET", "/api/v1/admin/overview", "", http.admin).statusCode());
        }
    }
}
