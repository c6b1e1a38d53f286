package io.lockstep.gateway.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import static io.lockstep.gateway.api.Router.sync;

/** Serves the OpenAPI and AsyncAPI documents. */
public final class ApiSpecResource
{
    public void addTo(final Router router)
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
