package io.lockstep.gateway.api.admin;

import io.lockstep.client.event.LedgerLegs;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.LevelProbe;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Credential;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.gateway.security.KeyOptions;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.common.RejectCode;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;

import static io.lockstep.gateway.api.Router.sync;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** The admin routes that list, create, configure, rotate and revoke API keys. */
public final class ApiKeyResource
{
    private static final List<Permission> STAFF = List.of(Permission.ADMIN, Permission.CASHIER, Permission.SUPPORT);
    private static final String FOREIGN_ROTATION = "this staff key is not yours. Its holder is locked out until you " +
        "hand it over, and the audit trail names this key for whatever is done with it. While an approval rule is " +
        "set, an ADMIN or CASHIER key counts as you until another person approves it";
    private static final String PATH = "/api/v1/admin/api-keys";
    private static final long MAX_ID = (1L << 53) - 1;
    private static final String ANYWHERE = "ANY";
    private static final String DIALECT = "dialect";
    /** The parameter name under which earlier releases exposed the dialect. */
    private static final String ID_RULE = "clientOrderIdRule";
    private static final String ROUTE_SIGNATURE = "requireRouteSignature";
    private static final List<String> OPTIONS = List.of("addresses", DIALECT, ID_RULE, ROUTE_SIGNATURE);

    private final ClusterFacade cluster;
    private final ApiKeyStore keys;
    private final Executor fileExecutor;
    private final FileKeyChanger inFile;
    private final ClusterKeyChanger inCluster;

    /** @param fileExecutor has one thread, and runs blocking or long work. */
    public ApiKeyResource(final AsyncClusterClient port, final ApiKeyStore keys, final Executor fileExecutor)
    {
        this.cluster = new ClusterFacade(port);
        this.keys = keys;
        this.fileExecutor = fileExecutor;
        this.inFile = new FileKeyChanger(keys.file(), fileExecutor);
        this.inCluster = new ClusterKeyChanger(port, keys);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", PATH, Permission.SUPPORT, sync(this::list));
        router.signed("POST", PATH, Permission.ADMIN, once(this::create));
        router.signed("PUT", PATH, Permission.ADMIN, once(this::configure));
        router.signed("DELETE", PATH, Permission.ADMIN, once(this::revoke));
        router.signed("POST", PATH + "/rotation", Permission.ADMIN, once(this::rotate));
        router.signed("POST", "/api/v1/admin/message-limit", Permission.ADMIN, this::setMessageLimit);
    }

    private void list(final HttpCall call)
    {
        final long accountId = call.params().optionalId("accountId", -1);
        call.params().requireAllRead();
        offEventLoop(call, () ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            keys.all(accountId).forEach((key) -> writeListed(call, json.beginObject(), key).endObject());
            call.reply(json.endArray());
        });
    }

    /** Writes the fields of a key in a list. */
    public JsonWriter writeListed(final HttpCall call, final JsonWriter json, final ApiKey key)
    {
        return write(call, json.field("apiKey", call.shownKey(key.key())), key);
    }

    /** Runs a request's search of all keys off the event loop. */
    public void offEventLoop(final HttpCall call, final Runnable search)
    {
        try
        {
            fileExecutor.execute(() -> call.run(search::run));
        }
        catch (final RejectedExecutionException ex)
        {
            throw ApiErrors.busy("too many keys are being listed or written");
        }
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
        final String label = KeyLabels.read(params);
        params.requireAllRead();
        if (0 == accountId && (permissions.contains(Permission.READ) || permissions.contains(Permission.TRADE)))
        {
            throw ApiErrors.invalid("accountId", "READ and TRADE need an account");
        }
        final String secret = null == publicKey ? ApiKey.randomText() : null;
        final Credential credential = credentialOf(secret, publicKey);
        checked(new ApiKey(call.key().key(), credential, accountId, permissions, options));
        return requireAccount(call, accountId)
            .thenCompose((ignore) -> permissions.contains(Permission.SBE) ? requireLevel8(call, "permissions", "SBE") :
                null != label ? requireLevel8(call, "label", "a label") : completedFuture(null))
            .thenCompose((ignore) -> changer(call))
            .thenCompose((changer) -> changer.create(
                call, (apiKey) -> new ApiKey(apiKey, credential, accountId, permissions, options).labelled(label)))
            .thenAccept((changed) -> answer(call, changed, secret));
    }

    /**
     * Rejects an SBE key that has options. The nodes enforce none of them, so they would only appear to be in force.
     */
    private static ApiKey checked(final ApiKey key)
    {
        if (key.permits(Permission.SBE) && (key.permissions().size() > 1 || ApiKey.NO_ACCOUNT == key.accountId()))
        {
            throw ApiErrors.invalid("permissions", "SBE needs an account, and goes with no other permission");
        }
        if (key.permits(Permission.SBE) &&
            !(key.isSameAs(key.with(KeyOptions.DEFAULT)) && key.hasSecret()))
        {
            throw ApiErrors.invalid(
                "permissions", "a key with SBE takes none of publicKey, " + String.join(", ", OPTIONS));
        }
        return key;
    }

    private CompletableFuture<Void> requireLevel8(final HttpCall call, final String parameter, final String feature)
    {
        return cluster.submit(call, LevelProbe.command(LedgerLegs.REVENUE_ACCOUNT_ID)).thenAccept((outcome) ->
        {
            if (ClusterFacade.isRejected(outcome) && RejectCode.UNKNOWN_MESSAGE == outcome.reject())
            {
                throw ApiErrors.invalid(parameter, feature + " needs the cluster at feature level 8");
            }
        });
    }

    /** A key created before its account would belong to whichever customer later gets that id. */
    private CompletableFuture<Void> requireAccount(final HttpCall call, final long accountId)
    {
        if (ApiKey.NO_ACCOUNT == accountId)
        {
            return completedFuture(null);
        }
        // Accounts are never removed, so finding the account in a lagging model is sufficient.
        return cluster.peek(call, (model) -> model.account(accountId))
            .thenCompose((account) -> null != account ? completedFuture(null) : requireNewAccount(call, accountId));
    }

    /** Checks again for an account that another cluster session may just have created. */
    private CompletableFuture<Void> requireNewAccount(final HttpCall call, final long accountId)
    {
        return cluster.catchUp(call)
            .thenCompose((ignore) -> cluster.read(call, (model) -> null != model.account(accountId)))
            .thenAccept((exists) ->
            {
                if (!exists)
                {
                    throw ApiErrors.invalid("accountId", "no account has the id " + accountId);
                }
            });
    }

    private CompletableFuture<Void> rotate(final HttpCall call)
    {
        final String apiKey = call.params().mandatory("apiKey");
        final String publicKey = call.params().optional("publicKey");
        call.params().requireAllRead();
        final String secret = null == publicKey ? ApiKey.randomText() : null;
        final Credential credential = credentialOf(secret, publicKey);
        return changer(call)
            .thenCompose((changer) -> changer.change(call, apiKey, true, (old) -> checked(old.with(credential))))
            .thenAccept((changed) -> answer(call, changed, secret, true));
    }

    private CompletableFuture<Void> configure(final HttpCall call)
    {
        final String apiKey = call.params().mandatory("apiKey");
        if (call.params().has("label"))
        {
            throw ApiErrors.invalid("label", "never changes; create a key with the new label, and revoke this one");
        }
        if (OPTIONS.stream().noneMatch(call.params()::has))
        {
            throw ApiErrors.mandatory("addresses");
        }
        final UnaryOperator<KeyOptions> update = sentOptions(call.params());
        call.params().requireAllRead();
        return changer(call)
            .thenCompose((changer) ->
                changer.change(call, apiKey, false, (old) -> checked(old.with(update.apply(old.options())))))
            .thenAccept((changed) -> answer(call, changed, null));
    }

    private CompletableFuture<Void> revoke(final HttpCall call)
    {
        final String apiKey = call.params().mandatory("apiKey");
        call.params().requireAllRead();
        final KeyDigest digest = ApiKey.digestOf(apiKey);
        if (call.key().digest().equals(digest))
        {
            throw ApiErrors.invalid("apiKey", "signs this request; revoke it with another ADMIN key");
        }
        return changer(call)
            .thenCompose((changer) -> changer.revoke(call, apiKey, digest))
            .thenAccept((changed) -> call.reply(begin(changed).endObject()));
    }

    private CompletableFuture<Void> setMessageLimit(final HttpCall call)
    {
        final String keyName = limitedKeyName(call.params());
        final int limit =
            (int)call.params().mandatoryLong("messagesPerSecond", MessageLimit.OF_ALL_KEYS, MessageLimit.MAX);
        call.params().requireAllRead();
        if (!MessageLimit.isValid(limit, !keyName.isEmpty()))
        {
            throw ApiErrors.invalid("messagesPerSecond", "must be " + MessageLimit.RANGE + ", not " + limit);
        }
        final PlainCommand command = new PlainCommand(
            "SetMessageLimit", OrderInfo.NONE, true, (client) -> client.setMessageLimit(keyName, limit));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("keyName", keyName.isEmpty() ? null : keyName)
                .field("messagesPerSecond", limit)
                .endObject())
            .thenAccept(call::reply);
    }

    /** Empty for all keys. Only the nodes know the principals, so a principal's id cannot be looked up. */
    private String limitedKeyName(final Params params)
    {
        if (params.has("principal") && params.has("apiKey"))
        {
            throw ApiErrors.invalid("principal", "must not be sent with apiKey");
        }
        if (params.has("principal"))
        {
            final String principal = params.mandatory("principal");
            if (!principal.matches("[!-~&&[^:;]]{1,64}"))
            {
                throw ApiErrors.invalid("principal", "must have 1 to 64 printable characters, and no space, : or ;");
            }
            return principal;
        }
        if (!params.has("apiKey"))
        {
            return "";
        }
        final KeyDigest digest = ApiKey.digestOf(params.mandatory("apiKey"));
        if (null == keys.sealed(digest))
        {
            throw ApiErrors.invalid("apiKey", "is no key of this exchange");
        }
        return ApiKey.nameOf(digest);
    }

    private CompletableFuture<KeyChanger> changer(final HttpCall call)
    {
        return inCluster.isInCharge(call).thenApply((isInCluster) -> isInCluster ? inCluster : inFile);
    }

    /**
     * Deduplicates a request whose first copy changed the key file. Its resend may arrive after the cluster has taken
     * over the keys, and the cluster would treat it as new.
     */
    private Router.Handler once(final Router.Handler handler)
    {
        return (call) ->
        {
            final String changed = inFile.changedBy(call);
            if (null == changed)
            {
                return handler.handle(call);
            }
            answer(call, new KeyChanger.Changed(changed, true), null);
            return completedFuture(null);
        };
    }

    /**
     * Replies with the key's current state. The answer to a copy omits the secret, because anyone who saw the request
     * can replay it.
     */
    private void answer(final HttpCall call, final KeyChanger.Changed changed, final String secret)
    {
        answer(call, changed, secret, false);
    }

    private void answer(
        final HttpCall call, final KeyChanger.Changed changed, final String secret, final boolean isRotation)
    {
        final JsonWriter json = begin(changed);
        final ApiKey key = keys.find(changed.apiKey());
        if (!changed.isCopy() && null != secret)
        {
            json.field("secret", null == key || !key.permits(Permission.SBE) ?
                secret : keys.sealer().sbeSecretOf(key.key(), changed.clusterTimeNs()));
        }
        if (isRotation && null != key && !key.digest().equals(call.key().digest()) &&
            STAFF.stream().anyMatch(key::permits))
        {
            json.field("warning", FOREIGN_ROTATION);
        }
        call.reply((null == key ? json : write(call, json, key)).endObject());
    }

    private static JsonWriter begin(final KeyChanger.Changed changed)
    {
        final JsonWriter json = new JsonWriter().beginObject().field("apiKey", changed.apiKey());
        return changed.isCopy() ? json.field("duplicate", true) : json;
    }

    /** Replaces the options that the request names, and keeps the others. */
    private static UnaryOperator<KeyOptions> sentOptions(final Params params)
    {
        final AddressAllowList addresses = params.has("addresses") ? addresses(params) : null;
        final Dialect rule = dialect(params, ID_RULE);
        final Dialect dialect = params.has(DIALECT) ? dialect(params, DIALECT) : rule;
        if (null != rule && rule != dialect)
        {
            throw ApiErrors.invalid(DIALECT, "conflicts with " + ID_RULE + ", which is its other name; send one");
        }
        final Boolean isRequired = params.has(ROUTE_SIGNATURE) ? params.optionalBoolean(ROUTE_SIGNATURE) : null;
        return (old) -> new KeyOptions(
            null == addresses ? old.addresses() : addresses,
            null == dialect ? old.dialect() : dialect,
            null == isRequired ? old.requiresRouteSignature() : isRequired);
    }

    /** Null if the parameter is absent. */
    private static Dialect dialect(final Params params, final String name)
    {
        final Dialect dialect = params.has(name) ? Dialect.named(params.mandatory(name)) : null;
        if (null == dialect && params.has(name))
        {
            throw ApiErrors.invalid(name, "must be " + Dialect.CHOICES);
        }
        return dialect;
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

    private static Credential credentialOf(final String secret, final String publicKey)
    {
        final Credential credential = null == secret ? Credential.ofPublicKey(publicKey) : Credential.ofSecret(secret);
        if (null == credential)
        {
            throw ApiErrors.invalid(
                "publicKey", "must be an Ed25519 public key, or an RSA public key of 2048 to 4096 bits, in PEM");
        }
        return credential;
    }

    private JsonWriter write(final HttpCall call, final JsonWriter json, final ApiKey key)
    {
        json.field("accountId", key.accountId()).beginArray("permissions");
        key.permissions().forEach((permission) -> json.value(permission.name()));
        json.endArray().beginArray("addresses");
        key.addresses().texts().forEach(json::value);
        json.endArray()
            .field("signature", key.type().name())
            .field(ID_RULE, key.dialect().name())
            .field(ROUTE_SIGNATURE, key.requiresRouteSignature())
            .field("name", call.shownKey(key.name()));
        if (null != key.label())
        {
            json.field("label", key.label());
        }
        final SealedKey sealed = keys.sealed(key.digest());
        if (null != sealed && !sealed.isRevoked())
        {
            json.field("issuedTime", call.time(sealed.issuedTimeNs()));
        }
        return null == sealed || sealed.issuedBy().isEmpty() ?
            json : json.field("issuedBy", call.shownKey(sealed.issuedBy()));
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
        throw ApiErrors.invalid("permissions", "must be of READ, TRADE, CASHIER, ADMIN, SUPPORT, SBE");
    }
}
