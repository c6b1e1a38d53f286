package io.lockstep.gateway.cluster.keys;

import io.lockstep.client.ApiKeyRequest;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ListenKeyAction;

/** Builds the cluster's commands for API keys and listen keys. */
public final class KeyCommands
{
    private KeyCommands()
    {
    }

    /**
     * @param name the command's name in logs and in its idempotency key.
     * @param version the version that the command replaces; 0 for a new key.
     */
    public static PlainCommand put(
        final String name, final ApiKeyAction action, final ApiKey key, final byte[] sealed, final long version)
    {
        final ApiKeyRequest request = new ApiKeyRequest()
            .action(action)
            .digest(key.digest().high(), key.digest().low())
            .name(key.name())
            .accountId(key.accountId())
            .permissions(key.permissionBits())
            .keyVersion(version)
            .sealed(sealed);
        return new PlainCommand(name, OrderInfo.NONE, false, (client) -> client.putApiKey(request));
    }

    public static PlainCommand revoke(final KeyDigest digest)
    {
        return new PlainCommand(
            "RevokeApiKey", OrderInfo.NONE, false, (client) -> client.revokeApiKey(digest.high(), digest.low()));
    }

    /**
     * Builds a command that verifies an API key by renewing a listen key that cannot exist. That changes nothing and
     * emits no event. The cluster checks the API key first, so UNKNOWN_LISTEN_KEY proves that the key is valid at this
     * version.
     */
    public static PlainCommand verify(final ApiKey key, final long version)
    {
        final ApiKeyRequest request = new ApiKeyRequest()
            .digest(key.digest().high(), key.digest().low())
            .accountId(key.accountId())
            .keyVersion(version);
        return new PlainCommand(
            "VerifyApiKey", OrderInfo.NONE, false,
            (client) -> client.changeListenKey(ListenKeyAction.KEEP_ALIVE, request, 0));
    }

    public static PlainCommand changeListenKey(final ListenKeyAction action, final SealedKey key)
    {
        final ApiKeyRequest request = new ApiKeyRequest()
            .digest(key.digest().high(), key.digest().low())
            .accountId(key.accountId())
            .keyVersion(key.version());
        return new PlainCommand(
            "ChangeListenKey", key.accountId(), false,
            (client) -> client.changeListenKey(action, request, key.listenOpenedTimeNs()));
    }
}
