package io.lockstep.gateway.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import static io.lockstep.gateway.http.Router.sync;

/** Serves the OpenAPI and AsyncAPI documents. */
final class ApiSpecResource
{
    void addTo(final Router router)
    {
        for (final String name : new String[]{"openapi.json", "asyncapi.json"})
        {
            final String document = read(name);
            router.open("GET", '/' + name, sync((call) -> call.replyJson(document)));
        }
    }

    private static String read(final String name)
    {
        try (InputStream document = ApiSpecResource.class.getResourceAsStream(name))
        {
            return new String(document.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
