package io.lockstep.benchmarks.load;

import io.lockstep.json.Json;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Reads one process's status page. A process that does not answer keeps its last page, so its lag grows. */
final class StatusReader
{
    private static final int TIMEOUT_MS = 1_000;

    private final URI url;
    private Map<String, Object> page = Map.of();
    private long askedNs;

    StatusReader(final URI baseUrl)
    {
        url = baseUrl.resolve("/status");
    }

    /** Returns whether the process answered. */
    boolean read()
    {
        askedNs = System.nanoTime();
        try
        {
            final URLConnection connection = url.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            try (InputStream body = connection.getInputStream())
            {
                page = Json.asObject(Json.parse(new String(body.readAllBytes(), StandardCharsets.UTF_8)));
            }
            return true;
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            return false;
        }
    }

    long askedNs()
    {
        return askedNs;
    }

    /** Returns {@link Json#NO_NUMBER} if the page lacks the field. */
    long number(final String name)
    {
        return Json.number(page.get(name));
    }

    long number(final String part, final String name)
    {
        return Json.number(Json.asObject(page.get(part)).get(name));
    }

    boolean isLeader()
    {
        return "LEADER".equals(page.get("role"));
    }

    @Override
    public String toString()
    {
        return url.toString();
    }
}
