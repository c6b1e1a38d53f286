package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.security.Permission;

import static io.lockstep.gateway.api.Router.sync;

/** The routes for listen keys, with which older clients open their account's stream. */
public final class ListenKeyResource
{
    private static final String PATH = "/api/v3/userDataStream";
    private static final String NAME = "listenKey";

    private final ListenKeyRegistry listenKeys;
    private final ApiKeyFile keys;

    public ListenKeyResource(final ListenKeyRegistry listenKeys, final ApiKeyFile keys)
    {
        this.listenKeys = listenKeys;
        this.keys = keys;
        keys.whenVoid(listenKeys::close);
    }

    public void addTo(final Router router)
    {
        router.unsigned("POST", PATH, Permission.READ, sync((call) ->
        {
            call.params().requireAllRead();
            call.reply(new JsonWriter().beginObject().field(NAME, open(call.key())).endObject());
        }));
        router.unsigned("PUT", PATH, Permission.READ, sync((call) ->
        {
            listenKeys.keepAlive(ownName(call));
            call.reply(new JsonWriter().beginObject().endObject());
        }));
        router.unsigned("DELETE", PATH, Permission.READ, sync((call) ->
        {
            listenKeys.close(ownName(call));
            call.reply(new JsonWriter().beginObject().endObject());
        }));
    }

    private String open(final ApiKey key)
    {
        final String name = listenKeys.open(key);
        // The API key may have been revoked after the request was admitted, but before this listen key existed.
        if (key != keys.find(key.key()))
        {
            listenKeys.close(name);
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key was revoked or changed");
        }
        return name;
    }

    private String ownName(final HttpCall call)
    {
        final String name = call.params().mandatory(NAME);
        call.params().requireAllRead();
        if (listenKeys.accountOf(name) != call.accountId())
        {
            throw ApiErrors.noListenKey();
        }
        return name;
    }
}
