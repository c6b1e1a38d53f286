package io.lockstep.gateway.cluster.keys;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeySealer;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Hands a key of the key file to the cluster. No event announces a feature level, so this is also how a gateway learns
 * that the cluster stores keys. Thread-safe and non-blocking.
 */
public final class KeyImporter
{
    static final Caller BACKGROUND = new Caller(Caller.Lane.ADMIN, 0);

    private final AsyncClusterClient port;
    private final ApiKeyStore keys;

    public KeyImporter(final AsyncClusterClient port, final ApiKeyStore keys)
    {
        this.port = port;
        this.keys = keys;
    }

    /**
     * Imports a key unless the cluster knows it.
     *
     * @return true once this gateway has the cluster's record of the key. False if the key stays in the file: below
     *     feature level 7, or if the cluster cannot store it. It fails as busy if a cluster that stores keys is silent.
     */
    public CompletableFuture<Boolean> ensure(final Caller caller, final ApiKey key)
    {
        if (null == keys.sealer() || null != keys.sealed(key.digest()))
        {
            return completedFuture(null != keys.sealer());
        }
        final byte[] sealed = keys.sealer().seal(key);
        if (sealed.length > KeySealer.MAX_SEALED_LENGTH)
        {
            return completedFuture(false);
        }
        final ClusterCommand command = KeyCommands.put("ImportApiKey", ApiKeyAction.IMPORT, key, sealed, 0);
        return port.submit(caller, command, null, Long.MAX_VALUE, Runnable::run)
            .exceptionally((error) -> Outcome.of(Outcome.Kind.NOT_SENT, null))
            .thenCompose((outcome) -> onOutcome(caller, key, outcome));
    }

    private CompletableFuture<Boolean> onOutcome(final Caller caller, final ApiKey key, final Outcome outcome)
    {
        final boolean isAnswered = Outcome.Kind.APPLIED == outcome.kind() || Outcome.Kind.REJECTED == outcome.kind();
        if (!isAnswered || RejectCode.UNKNOWN_MESSAGE == outcome.reject())
        {
            return completedFuture(keys.isReplicated() && busy());
        }
        keys.onClusterHasKeys();
        return port.readKeys(caller, () -> null != keys.sealed(key.digest()), KeyImporter::busy, Runnable::run);
    }

    private static boolean busy()
    {
        throw ApiErrors.busy("the cluster has not confirmed the import of the API key");
    }
}
