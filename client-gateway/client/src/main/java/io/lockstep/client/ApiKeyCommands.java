package io.lockstep.client;

import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RevokeApiKeyEncoder;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ListenKeyAction;

/** The part of {@link ExchangeCommands} that concerns the gateways' API keys. */
public abstract class ApiKeyCommands
{
    private final PutApiKeyEncoder putApiKey = new PutApiKeyEncoder();
    private final RevokeApiKeyEncoder revokeApiKey = new RevokeApiKeyEncoder();
    private final ChangeListenKeyEncoder changeListenKey = new ChangeListenKeyEncoder();
    private final Conversation tracker;

    ApiKeyCommands(final Conversation tracker)
    {
        this.tracker = tracker;
    }

    /**
     * Stores a new or changed API key of the gateways. Requires the role GATEWAY or ADMIN, and feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long putApiKey(final ApiKeyRequest request)
    {
        final int length = null == request.sealed ? 0 : request.sealed.length;
        Arguments.given("action", request.action, ApiKeyAction.NULL_VAL);
        Arguments.range("the length of sealed", length, 1, PutApiKeyEncoder.sealedKeyLength());
        Arguments.range(
            "the length of name", null == request.name ? 0 : request.name.length(), 1, PutApiKeyEncoder.nameLength());

        tracker.begin(putApiKey)
            .digestHigh(request.digestHigh)
            .digestLow(request.digestLow)
            .accountId(request.accountId)
            .keyVersion(request.keyVersion)
            .issuedTimeNs(request.issuedTimeNs)
            .permissions(request.permissions)
            .sealedBytes(length)
            .action(request.action)
            .name(request.name)
            .issuedBy(request.issuedBy)
            .putSealedKey(request.sealed, 0, length);
        return tracker.send(putApiKey);
    }

    /**
     * Revokes an API key permanently, at every gateway. A key that the exchange does not know is barred, so that it
     * cannot be imported from a key file later. Requires the role GATEWAY or ADMIN, and feature level 7.
     *
     * @param digestHigh with {@code digestLow}, the first 128 bits of the API key's SHA-256, big-endian.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long revokeApiKey(final long digestHigh, final long digestLow)
    {
        tracker.begin(revokeApiKey)
            .digestHigh(digestHigh)
            .digestLow(digestLow);
        return tracker.send(revokeApiKey);
    }

    /**
     * Opens, renews or closes an API key's listen key. Requires the role GATEWAY and feature level 7.
     *
     * @param key has the API key's digest, account and version.
     * @param openedTimeNs identifies the listen key; ignored by OPEN.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long changeListenKey(final ListenKeyAction action, final ApiKeyRequest key, final long openedTimeNs)
    {
        Arguments.given("action", action, ListenKeyAction.NULL_VAL);

        tracker.begin(changeListenKey)
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .accountId(key.accountId)
            .keyVersion(key.keyVersion)
            .openedTimeNs(openedTimeNs)
            .action(action);
        return tracker.send(changeListenKey);
    }
}
