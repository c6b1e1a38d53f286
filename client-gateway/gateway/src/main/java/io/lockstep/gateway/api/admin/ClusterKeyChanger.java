package io.lockstep.gateway.api.admin;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.keys.KeyCommands;
import io.lockstep.gateway.cluster.keys.KeyImporter;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeySealer;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Changes API keys through the cluster, so that every gateway sees the change. Even a request for an unknown key goes
 * to the cluster, because it may be a resend of a request that was applied before the key was revoked.
 */
final class ClusterKeyChanger implements KeyChanger
{
    private static final int MAX_ATTEMPTS = 8;

    private final ClusterFacade cluster;
    private final ApiKeyStore keys;
    private final KeyImporter importer;

    ClusterKeyChanger(final AsyncClusterClient port, final ApiKeyStore keys)
    {
        this.cluster = new ClusterFacade(port);
        this.keys = keys;
        this.importer = new KeyImporter(port, keys);
    }

    /**
     * Whether key changes go through the cluster. If that is not known yet, this finds out by trying to import the key
     * that signed the request.
     */
    CompletableFuture<Boolean> isInCharge(final HttpCall call)
    {
        return keys.isReplicated() ? completedFuture(true) :
            importer.ensure(call.caller(), call.key()).thenApply((ignore) -> keys.isReplicated());
    }

    @Override
    public CompletableFuture<Changed> create(final HttpCall call, final Function<String, ApiKey> maker)
    {
        final RequestKey request = call.requestKey("NameApiKey");
        final ApiKey key = maker.apply(keys.sealer().apiKeyFor(request.high(), request.low()));
        final PlainCommand command = KeyCommands.put("CreateApiKey", ApiKeyAction.CREATE, key, seal(key), 0);
        return cluster.submit(call, call.attributed(command)).thenCompose((outcome) -> end(call, key.key(), outcome));
    }

    @Override
    public CompletableFuture<Changed> change(
        final HttpCall call, final String apiKey, final boolean isRotation, final UnaryOperator<ApiKey> change)
    {
        final ApiKeyAction action = isRotation ? ApiKeyAction.ROTATE : ApiKeyAction.CONFIGURE;
        return cluster.catchUpKeys(call)
            .thenCompose((ignore) -> importFirst(call, keys.file().find(apiKey), change))
            .thenCompose((ignore) -> attempt(call, KeyDigest.of(apiKey), action, change, 1))
            .thenCompose((outcome) -> end(call, apiKey, outcome));
    }

    /**
     * Imports a key from the key file into the cluster. If the key is too long for the cluster, this imports the
     * changed key instead, which may fit.
     */
    private CompletableFuture<Boolean> importFirst(
        final HttpCall call, final ApiKey ofFile, final UnaryOperator<ApiKey> change)
    {
        return null == ofFile ? completedFuture(false) : importer.ensure(call.caller(), ofFile).thenCompose(
            (isImported) ->
            {
                if (isImported)
                {
                    return completedFuture(true);
                }
                final ApiKey changed = change.apply(ofFile);
                seal(changed);
                return importer.ensure(call.caller(), changed);
            });
    }

    /**
     * The command replaces the whole sealed key, so if a concurrent change got there first, this change is redone on
     * top of it.
     */
    private CompletableFuture<Outcome> attempt(
        final HttpCall call,
        final KeyDigest digest,
        final ApiKeyAction action,
        final UnaryOperator<ApiKey> change,
        final int number)
    {
        keys.requireReadable(digest);
        final String name = "ChangeApiKey" + number;
        final SealedKey sealed = keys.sealed(digest);
        final ApiKey old = null == sealed ? null : keys.sealer().open(sealed);
        final ApiKey key = null == old ? null : change.apply(old);
        final ClusterCommand command = null == key ?
            unknownKey(call, new PlainCommand(name, OrderInfo.NONE, false, null)) :
            call.attributed(KeyCommands.put(name, action, key, seal(key), sealed.version()));
        return cluster.submit(call, command).thenCompose((outcome) ->
            RejectCode.API_KEY_CHANGED != outcome.reject() || MAX_ATTEMPTS == number ? completedFuture(outcome) :
            cluster.readKeys(call, () -> number + 1, ClusterFacade::busy)
                .thenCompose((next) -> attempt(call, digest, action, change, next)));
    }

    @Override
    public CompletableFuture<Changed> revoke(final HttpCall call, final String apiKey, final KeyDigest digest)
    {
        if (null != keys.whyStale())
        {
            return revokeWithoutModel(call, apiKey, digest);
        }
        final CompletableFuture<Void> known = isValid(digest) ? completedFuture(null) : cluster.catchUpKeys(call);
        final PlainCommand command = KeyCommands.revoke(digest);
        return known
            .thenCompose((ignore) ->
                cluster.submit(call, isValid(digest) ? call.attributed(command) : unknownKey(call, command)))
            .thenCompose((outcome) -> end(call, apiKey, outcome));
    }

    /**
     * Revokes a key without waiting for the event, which is safe because a lagging gateway accepts no key. The cluster
     * also applies the revocation of a key that never existed. So success is reported only for a known key, or else a
     * typing error would look like a revocation.
     */
    private CompletableFuture<Changed> revokeWithoutModel(
        final HttpCall call, final String apiKey, final KeyDigest digest)
    {
        final boolean isKnown = null != keys.sealed(digest) || null != keys.file().find(digest);
        return cluster.submit(call, call.attributed(KeyCommands.revoke(digest))).thenApply((outcome) ->
        {
            if (ClusterFacade.isRejected(outcome))
            {
                throw errorOf(outcome.reject());
            }
            if (!isKnown)
            {
                throw ApiErrors.outcomeUnknown(
                    "apiKey: is invalid from now on, but this gateway lags and cannot tell whether it existed");
            }
            return new Changed(apiKey, outcome.isReplay() || outcome.isDuplicate());
        });
    }

    private boolean isValid(final KeyDigest digest)
    {
        final SealedKey sealed = keys.sealed(digest);
        return null == sealed ? null != keys.file().find(digest) : !sealed.isRevoked();
    }

    private static ClusterCommand unknownKey(final HttpCall call, final ClusterCommand unsent)
    {
        return new ClusterCommand.RejectRequest(OrderInfo.NONE, call.requestKey(unsent), RejectCode.UNKNOWN_API_KEY);
    }

    /** Waits with a model read until the command's events are applied, because only then is the change in force. */
    private CompletableFuture<Changed> end(final HttpCall call, final String apiKey, final Outcome outcome)
    {
        if (ClusterFacade.isRejected(outcome))
        {
            throw errorOf(outcome.reject());
        }
        return cluster.readKeys(
            call, () -> new Changed(apiKey, outcome.isReplay() || outcome.isDuplicate(), outcome.clusterTimeNs()),
            ClusterFacade::outcomeUnknown);
    }

    private static ApiException errorOf(final RejectCode reject)
    {
        return RejectCodeMapper.errorOf(reject, RejectCodeMapper.Request.COMMAND, switch (reject)
        {
            case UNKNOWN_API_KEY -> "apiKey: the exchange has no such key";
            case API_KEY_CHANGED -> "apiKey: other requests keep changing the key";
            case SAME_PERSON -> "this key issues no staff key until a second person approves it";
            case BUSY -> "the exchange has reached its limit of API keys";
            default -> null;
        });
    }

    private byte[] seal(final ApiKey key)
    {
        final byte[] sealed = keys.sealer().seal(key);
        if (sealed.length > KeySealer.MAX_SEALED_LENGTH)
        {
            throw ApiErrors.invalid(
                "addresses", "a sealed key has at most " + KeySealer.MAX_SEALED_LENGTH + " bytes, and with these " +
                key.addresses().texts().size() + " addresses it has " + sealed.length + "; list networks instead");
        }
        return sealed;
    }
}
