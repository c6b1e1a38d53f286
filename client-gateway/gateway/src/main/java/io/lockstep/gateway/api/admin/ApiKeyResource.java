package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ClientOrderIdRule;
import io.lockstep.gateway.security.KeyOptions;
import io.lockstep.gateway.security.Permission;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;

import static io.lockstep.gateway.api.Router.sync;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** The admin routes that list, create, configure, rotate and revoke this gateway's API keys. */
public final class ApiKeyResource
{
    private static final String PATH = "/api/v1/admin/api-keys";
    private static final String STEP = "ChangeKey";
    private static final long MAX_ID = (1L << 53) - 1;
    private static final String ANYWHERE = "ANY";
    private static final String ID_RULE = "clientOrderIdRule";
    private static final String ROUTE_SIGNATURE = "requireRouteSignature";
    private static final List<String> OPTIONS = List.of("addresses", ID_RULE, ROUTE_SIGNATURE);

    private final ClusterFacade cluster;
    private final ApiKeyFile keys;
    private final Executor fileExecutor;
    private final KeyChangeDeduplicator changes = new KeyChangeDeduplicator();

    /** A change of the key file. It blocks, and returns the response. */
    private interface Change
    {
        Changed make() throws IOException;
    }

    private record Changed(String apiKey, JsonWriter answer)
    {
    }

    public ApiKeyResource(final AsyncClusterClient port, final ApiKeyFile keys, final Executor fileExecutor)
    {
        this.cluster = new ClusterFacade(port);
        this.keys = keys;
        this.fileExecutor = fileExecutor;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", PATH, Permission.ADMIN, sync(this::list));
        router.signed("POST", PATH, Permission.ADMIN, once(this::create));
        router.signed("PUT", PATH, Permission.ADMIN, once(sync(this::configure)));
        router.signed("DELETE", PATH, Permission.ADMIN, once(sync(this::revoke)));
        router.signed("POST", PATH + "/rotation", Permission.ADMIN, once(sync(this::rotate)));
    }

    private void list(final HttpCall call)
    {
        final long accountId = call.params().optionalId("accountId", -1);
        call.params().requireAllRead();
        final JsonWriter json = new JsonWriter().beginArray();
        keys.all().stream().filter((key) -> accountId < 0 || accountId == key.accountId()).forEach((key) ->
            write(json.beginObject().field("apiKey", key.key()), key).endObject());
        call.reply(json.endArray());
    }

    private CompletableFuture<Void> create(final HttpCall call)
    {
        final Params params = call.params();
        final long accountId = params.mandatoryLong("accountId", 0, MAX_ID);
        final Set<Permission> permissions = EnumSet.noneOf(Permission.class);
        for (final String name : params.mandatoryList("permissions"))
        {
            permissions.add(permissionOf(name));
        }
        final KeyOptions options = sentOptions(params).apply(KeyOptions.DEFAULT);
        final String publicKey = params.optional("publicKey");
        params.requireAllRead();
        if (0 == accountId && (permissions.contains(Permission.READ) || permissions.contains(Permission.TRADE)))
        {
            throw ApiErrors.invalid("accountId", "READ and TRADE need an account");
        }
        return requireAccount(call, accountId).thenRun(() -> change(call, () ->
        {
            if (null == publicKey)
            {
                return created(keys.create(accountId, permissions, options));
            }
            final String created = keys.create(publicKey, accountId, permissions, options);
            if (null == created)
            {
                throw badPublicKey();
            }
            return described(created);
        }));
    }

    /** A key created before its account would belong to whichever customer later gets that id. */
    private CompletableFuture<Void> requireAccount(final HttpCall call, final long accountId)
    {
        if (ApiKey.NO_ACCOUNT == accountId)
        {
            return completedFuture(null);
        }
        return cluster.read(call, (model) -> null != model.account(accountId))
            .thenCompose((exists) -> exists ? completedFuture(null) : requireNewAccount(call, accountId));
    }

    /**
     * Checks again for an account that another cluster session may just have created. Any query to the cluster will do:
     * after its reply, a read waits until the model has caught up with that reply.
     */
    private CompletableFuture<Void> requireNewAccount(final HttpCall call, final long accountId)
    {
        return cluster.submit(call, new QueryOrder(accountId, 1, 1, null))
            .thenCompose((outcome) ->
            {
                if (Outcome.Kind.APPLIED != outcome.kind() && Outcome.Kind.REJECTED != outcome.kind())
                {
                    throw ApiErrors.busy("the exchange has not said whether account " + accountId + " exists");
                }
                return cluster.read(call, (model) -> null != model.account(accountId));
            })
            .thenAccept((exists) ->
            {
                if (!exists)
                {
                    throw ApiErrors.invalid("accountId", "no account has the id " + accountId);
                }
            });
    }

    private void rotate(final HttpCall call)
    {
        final ApiKey key = mandatoryKey(call.params());
        final String publicKey = call.params().optional("publicKey");
        call.params().requireAllRead();
        change(call, () ->
        {
            if (null == publicKey)
            {
                final ApiKeyFile.NewKey rotated = keys.rotate(key.key());
                requireThere(null != rotated);
                return created(rotated);
            }
            if (!keys.rotate(key.key(), publicKey))
            {
                throw badPublicKey();
            }
            return described(key.key());
        });
    }

    private void configure(final HttpCall call)
    {
        final ApiKey key = mandatoryKey(call.params());
        if (OPTIONS.stream().noneMatch(call.params()::has))
        {
            throw ApiErrors.mandatory("addresses");
        }
        final UnaryOperator<KeyOptions> update = sentOptions(call.params());
        call.params().requireAllRead();
        change(call, () ->
        {
            requireThere(keys.configure(key.key(), update));
            return described(key.key());
        });
    }

    private void revoke(final HttpCall call)
    {
        final ApiKey key = mandatoryKey(call.params());
        call.params().requireAllRead();
        if (call.isSignedBy(key))
        {
            throw ApiErrors.invalid("apiKey", "signs this request; revoke it with another ADMIN key");
        }
        change(call, () ->
        {
            requireThere(keys.revoke(key.key()));
            return new Changed(key.key(), new JsonWriter().beginObject().field("apiKey", key.key()).endObject());
        });
    }

    private void change(final HttpCall call, final Change change)
    {
        try
        {
            fileExecutor.execute(() -> call.run(() ->
            {
                try
                {
                    // The executor has one thread, so two copies of a request cannot both pass this check.
                    if (!answerCopy(call))
                    {
                        final Changed changed = change.make();
                        changes.add(call.requestKey(STEP), changed.apiKey());
                        call.reply(changed.answer());
                    }
                }
                catch (final IOException ex)
                {
                    throw new UncheckedIOException("api keys file cannot be written", ex);
                }
            }));
        }
        catch (final RejectedExecutionException ex)
        {
            throw ApiErrors.busy("too many keys are being written");
        }
    }

    private Router.Handler once(final Router.Handler handler)
    {
        return (call) -> answerCopy(call) ? completedFuture(null) : handler.handle(call);
    }

    /**
     * If the request is a copy of an earlier one, replies with the key's current state and returns true. The response
     * omits the secret, because anyone who saw the request can replay it.
     */
    private boolean answerCopy(final HttpCall call)
    {
        final String name = changes.find(call.requestKey(STEP));
        if (null != name)
        {
            final ApiKey key = keys.find(name);
            final JsonWriter json = new JsonWriter().beginObject().field("apiKey", name).field("duplicate", true);
            call.reply((null == key ? json : write(json, key)).endObject());
        }
        return null != name;
    }

    private ApiKey mandatoryKey(final Params params)
    {
        final ApiKey key = keys.find(params.mandatory("apiKey"));
        requireThere(null != key);
        return key;
    }

    private static void requireThere(final boolean isThere)
    {
        if (!isThere)
        {
            throw ApiErrors.invalid("apiKey", "this gateway has no such key");
        }
    }

    /** Replaces the options that the request names, and keeps the others. */
    private static UnaryOperator<KeyOptions> sentOptions(final Params params)
    {
        final AddressAllowList addresses = params.has("addresses") ? addresses(params) : null;
        final ClientOrderIdRule rule = params.has(ID_RULE) ? clientOrderIdRule(params.mandatory(ID_RULE)) : null;
        final Boolean isRequired = params.has(ROUTE_SIGNATURE) ? params.optionalBoolean(ROUTE_SIGNATURE) : null;
        return (old) -> new KeyOptions(
            null == addresses ? old.addresses() : addresses,
            null == rule ? old.clientOrderIdRule() : rule,
            null == isRequired ? old.requiresRouteSignature() : isRequired);
    }

    private static ClientOrderIdRule clientOrderIdRule(final String name)
    {
        final ClientOrderIdRule rule = ClientOrderIdRule.named(name);
        if (null == rule)
        {
            throw ApiErrors.invalid(ID_RULE, "must be " + ClientOrderIdRule.CHOICES);
        }
        return rule;
    }

    private static AddressAllowList addresses(final Params params)
    {
        final List<String> texts = params.mandatoryList("addresses");
        final AddressAllowList addresses =
            List.of(ANYWHERE).equals(texts) ? AddressAllowList.ANYWHERE : AddressAllowList.of(texts);
        if (null == addresses)
        {
            throw ApiErrors.invalid("addresses", "must be " + ANYWHERE + ", or " + AddressAllowList.RULE);
        }
        return addresses;
    }

    private static ApiException badPublicKey()
    {
        return ApiErrors.invalid(
            "publicKey", "must be an Ed25519 public key, or an RSA public key of 2048 to 4096 bits, in PEM");
    }

    private Changed created(final ApiKeyFile.NewKey created)
    {
        return new Changed(created.key(), write(
            new JsonWriter().beginObject().field("apiKey", created.key()).field("secret", created.secret()),
            keys.find(created.key())).endObject());
    }

    private Changed described(final String name)
    {
        return new Changed(
            name, write(new JsonWriter().beginObject().field("apiKey", name), keys.find(name)).endObject());
    }

    private static JsonWriter write(final JsonWriter json, final ApiKey key)
    {
        json.field("accountId", key.accountId()).beginArray("permissions");
        key.permissions().forEach((permission) -> json.value(permission.name()));
        json.endArray().beginArray("addresses");
        key.addresses().texts().forEach(json::value);
        return json.endArray()
            .field("signature", key.type().name())
            .field(ID_RULE, key.clientOrderIdRule().name())
            .field(ROUTE_SIGNATURE, key.requiresRouteSignature());
    }

    private static Permission permissionOf(final String name)
    {
        for (final Permission permission : Permission.values())
        {
            if (permission.name().equals(name))
            {
                return permission;
            }
        }
        throw ApiErrors.invalid("permissions", "must be of READ, TRADE, CASHIER, ADMIN");
    }
}
