package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.keys.KeyCommands;
import io.lockstep.gateway.cluster.keys.KeyImporter;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.security.Permission;
import io.lockstep.sbe.common.ListenKeyAction;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The routes for listen keys, with which older clients open their account's stream. If the cluster stores an API key,
 * it also stores its listen key, which then works at every gateway.
 */
public final class ListenKeyResource
{
    private static final String PATH = "/api/v3/userDataStream";
    private static final String NAME = "listenKey";

    private final ClusterFacade cluster;
    private final ListenKeyRegistry listenKeys;
    private final ApiKeyStore keys;
    private final KeyImporter importer;

    public ListenKeyResource(final AsyncClusterClient port, final ListenKeyRegistry listenKeys, final ApiKeyStore keys)
    {
        this.cluster = new ClusterFacade(port);
        this.listenKeys = listenKeys;
        this.keys = keys;
        this.importer = new KeyImporter(port, keys);
    }

    public void addTo(final Router router)
    {
        router.unsigned("POST", PATH, Permission.READ, this::open);
        router.unsigned("PUT", PATH, Permission.READ, (call) -> change(call, ListenKeyAction.KEEP_ALIVE));
        router.unsigned("DELETE", PATH, Permission.READ, (call) -> change(call, ListenKeyAction.CLOSE));
    }

    private CompletableFuture<Void> open(final HttpCall call)
    {
        call.params().requireAllRead();
        final ApiKey key = call.key();
        return importer.ensure(call.caller(), key)
            .thenCompose((ignore) ->
                keys.canOpen(key.digest()) ? openInCluster(call) : completedFuture(listenKeys.open(key)))
            .thenAccept((name) ->
            {
                // The API key may have been revoked after the request was admitted, but before this listen key existed.
                if (key != keys.find(key.digest()))
                {
                    listenKeys.close(key);
                    throw keyChanged();
                }
                call.reply(new JsonWriter().beginObject().field(NAME, name).endObject());
            });
    }

    private CompletableFuture<String> openInCluster(final HttpCall call)
    {
        final SealedKey sealed = keys.sealed(call.key().digest());
        if (call.key() != keys.find(sealed.digest()))
        {
            throw keyChanged();
        }
        return send(call, ListenKeyAction.OPEN, sealed, ListenKeyResource::keyChanged).thenApply((ignore) ->
        {
            final String name = keys.listenKeyOf(call.key());
            if (null == name)
            {
                throw ApiErrors.busy("another request has just closed the listen key");
            }
            return name;
        });
    }

    private CompletableFuture<Void> change(final HttpCall call, final ListenKeyAction action)
    {
        final String name = call.params().mandatory(NAME);
        call.params().requireAllRead();
        // Another gateway may have created this listen key a moment ago, so catch up before reporting it as unknown.
        final boolean mayBeNew = keys.isReplicated() && listenKeys.accountOf(name) != call.accountId();
        final CompletableFuture<Void> known = mayBeNew ? cluster.catchUpKeys(call) : completedFuture(null);
        return known
            .thenCompose((ignore) -> change(call, action, name))
            .thenRun(() -> call.reply(new JsonWriter().beginObject().endObject()));
    }

    private CompletableFuture<Void> change(final HttpCall call, final ListenKeyAction action, final String name)
    {
        if (listenKeys.accountOf(name) != call.accountId())
        {
            throw ApiErrors.noListenKey();
        }
        final SealedKey sealed = keys.findByListenKey(name);
        if (null != sealed)
        {
            return send(call, action, sealed, ApiErrors::noListenKey);
        }
        if (ListenKeyAction.CLOSE == action)
        {
            listenKeys.close(name);
        }
        else
        {
            listenKeys.keepAlive(name);
        }
        return completedFuture(null);
    }

    /** Completes once the change is in force at this gateway. */
    private CompletableFuture<Void> send(
        final HttpCall call, final ListenKeyAction action, final SealedKey key, final Supplier<ApiException> reject)
    {
        return cluster.submitUnsigned(call, KeyCommands.changeListenKey(action, key)).thenCompose((outcome) ->
        {
            if (ClusterFacade.isRejected(outcome))
            {
                throw reject.get();
            }
            return cluster.readKeys(call, () -> null, ClusterFacade::outcomeUnknown);
        });
    }

    private static ApiException keyChanged()
    {
        return ApiErrors.notPermitted("X-MBX-APIKEY: the key was revoked or changed");
    }
}
