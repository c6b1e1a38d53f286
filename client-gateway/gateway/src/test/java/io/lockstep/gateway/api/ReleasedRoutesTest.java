package io.lockstep.gateway.api;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every route of every release is still there. */
class ReleasedRoutesTest
{
    @TempDir
    private Path directory;

    static List<Path> releasedRoutes() throws IOException
    {
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            return files.filter((file) -> file.endsWith("http-routes.txt")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedRoutes")
    void shouldAnswerOnEveryReleasedRoute(final Path released) throws IOException
    {
        final List<String> routes = Files.readAllLines(released);
        assertTrue(routes.size() > 50, "routes: " + routes.size());
        final List<String> gone = new ArrayList<>();
        try (HttpFixture http = new HttpFixture(directory))
        {
            for (final String route : routes)
            {
                if (!isThere(http, route))
                {
                    gone.add(route);
                }
            }
        }
        assertEquals(List.of(), gone);
    }

    @Test
    void shouldSeeThatARouteIsNotThere() throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory))
        {
            assertFalse(isThere(http, "GET /api/v3/nothing"));
            assertFalse(isThere(http, "POST /api/v3/ping"));
        }
    }

    /** Without a key most answer that they want one, which is enough. */
    private static boolean isThere(final HttpFixture http, final String route)
    {
        final String[] methodAndPath = route.split(" ");
        final int status = http.send(methodAndPath[0], methodAndPath[1], null, null, null).statusCode();
        return 404 != status && 405 != status;
    }
}
