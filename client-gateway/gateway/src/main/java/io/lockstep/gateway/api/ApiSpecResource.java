package io.lockstep.gateway.api;

import io.lockstep.util.UncheckedIo;

import static io.lockstep.gateway.api.Router.sync;

/** Serves the OpenAPI and AsyncAPI documents, and the FIX dictionaries. */
public final class ApiSpecResource
{
    public void addTo(final Router router)
    {
        final String streams = read("asyncapi.json");
        final String routes = OpenApiDocument.text();
        router.open("GET", "/openapi.json", sync((call) -> call.replyJson(routes)));
        router.open("GET", "/asyncapi.json", sync((call) -> call.replyJson(streams)));
        for (final String path : new String[]{"/fix/binance.xml", "/fix/fix44.xml"})
        {
            final String dictionary = read(path);
            router.open("GET", path, sync((call) -> call.reply("application/xml", dictionary)));
        }
    }

    private static String read(final String name)
    {
        return UncheckedIo.resource(ApiSpecResource.class, name);
    }
}
