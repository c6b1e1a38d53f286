package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.keys.KeyCommands;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;

/**
 * Asks the cluster whether the key that signed a request is still in force, for a gateway that may have missed its
 * revocation or rotation. It needs the cluster session, but not the event stream. Thread-safe and non-blocking.
 */
public final class SignerVerifier
{
    private final ClusterFacade cluster;
    private final ApiKeyStore keys;

    public SignerVerifier(final ClusterFacade cluster, final ApiKeyStore keys)
    {
        this.cluster = cluster;
        this.keys = keys;
    }

    /**
     * Completes normally if the cluster has the same version of the key as this gateway, or does not store keys yet.
     */
    CompletableFuture<Void> verify(final HttpCall call)
    {
        final ApiKey key = call.key();
        final SealedKey sealed = keys.sealed(key.digest());
        // Reject a key that has changed since the signature check, because the sealed record may then be of the newer
        // version.
        if (key != keys.find(key.digest()))
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key was revoked or changed");
        }
        final ClusterCommand query =
            KeyCommands.verify(key, null == sealed ? SealedKey.IMPORTED_VERSION : sealed.version());
        return cluster.submitUnsigned(call, query).thenAccept((outcome) -> onOutcome(outcome, null != sealed));
    }

    private void onOutcome(final Outcome outcome, final boolean wasInCluster)
    {
        final RejectCode code = Outcome.Kind.REJECTED == outcome.kind() ? outcome.reject() : null;
        if (RejectCode.UNKNOWN_LISTEN_KEY == code)
        {
            keys.onClusterHasKeys();
        }
        else if (RejectCode.UNKNOWN_API_KEY == code && wasInCluster)
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key was revoked");
        }
        else if (RejectCode.UNKNOWN_MESSAGE != code || keys.isReplicated())
        {
            throw ApiErrors.busy("this gateway lags, and the cluster has not confirmed its copy of the API key: " +
                (null == code ? outcome.kind() : code));
        }
    }
}
