package io.lockstep.gateway.api;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The trading page as it is served. Its behaviour in a browser is tested with the live market. */
class PageTest
{
    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final Pattern LINK = Pattern.compile("(?:src|href)=\"([^\"#]+)\"");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .* from '\\./([^']+)';$");
    private static final Path SOURCES = Path.of(
        "src", "main", "resources", "io", "lockstep", "gateway", "api", "page");

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private HttpResponse<String> front(final String accept)
    {
        return http.send("GET", "/", null, null, null, "Accept", accept);
    }

    private static String header(final HttpResponse<String> response, final String name)
    {
        return response.headers().firstValue(name).orElse("");
    }

    /** Supervisors and scripts have read this line since the first release. */
    @ParameterizedTest
    @ValueSource(strings = {"*/*", "application/json", "text/plain"})
    void shouldTellProgramsHowItIs(final String accept)
    {
        final HttpResponse<String> answer = front(accept);

        assertEquals("Lockstep gateway: ready\n", answer.body());
        assertEquals("text/plain;charset=UTF-8", header(answer, "Content-Type"));
        http.cluster.notReady = "no session with the cluster";
        assertEquals("Lockstep gateway: not ready: no session with the cluster\n", front(accept).body());
    }

    @Test
    void shouldLetThePageRunItsOwnFilesOnly()
    {
        final HttpResponse<String> page = front(BROWSER);

        assertEquals(200, page.statusCode());
        assertEquals("text/html;charset=UTF-8", header(page, "Content-Type"));
        final String policy = header(page, "Content-Security-Policy");
        assertTrue(policy.startsWith("default-src 'none'; script-src 'self'; style-src 'self';"), policy);
        assertFalse(policy.contains("unsafe"), policy);
        assertEquals("no-store", header(page, "Cache-Control"));
    }

    /** From the page through all imports: each file is there, and no file is there that nothing needs. */
    @Test
    void shouldServeEveryFileThatThePageNeeds() throws IOException
    {
        final Deque<String> open = new ArrayDeque<>();
        final Matcher links = LINK.matcher(front(BROWSER).body() + http.get("/operations").body());
        while (links.find())
        {
            if (!".".equals(links.group(1)))
            {
                open.add(links.group(1));
            }
        }
        final Set<String> served = new HashSet<>();
        while (!open.isEmpty())
        {
            final String path = open.remove();
            final String folder = path.substring(0, path.lastIndexOf('/') + 1);
            if (served.add(path.substring(folder.length())))
            {
                final HttpResponse<String> file = http.get('/' + path);
                assertEquals(200, file.statusCode(), path);
                assertEquals("public, max-age=31536000, immutable", header(file, "Cache-Control"), path);
                assertEquals("nosniff", header(file, "X-Content-Type-Options"), path);
                final Matcher imports = IMPORT.matcher(file.body());
                while (imports.find())
                {
                    open.add(folder + imports.group(1));
                }
            }
        }

        try (Stream<Path> files = Files.list(SOURCES))
        {
            served.addAll(List.of("index.html", "keys.html", "operations.html"));
            assertEquals(files.map((file) -> file.getFileName().toString()).collect(Collectors.toSet()), served);
        }
    }
}
