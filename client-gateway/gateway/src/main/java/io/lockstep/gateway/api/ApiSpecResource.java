package io.lockstep.gateway.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import static io.lockstep.gateway.api.Router.sync;

/** Serves the OpenAPI and AsyncAPI documents, and the FIX dictionaries. */
public final class ApiSpecResource
{
    public void addTo(final Router router)
    {
        for (final String name : new String[]{"openapi.json", "asyncapi.json"})
        {
            final String document = read(name);
            router.open("GET", '/' + name, sync((call) -> call.replyJson(document)));
        }
        for (final String path : new String[]{"/fix/binance.xml", "/fix/fix44.xml"})
        {
            final String dictionary = read(path);
            router.open("GET", path, sync((call) -> call.reply("application/xml", dictionary)));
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
