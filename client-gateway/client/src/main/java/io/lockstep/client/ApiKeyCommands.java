package io.lockstep.client;

import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RevokeApiKeyEncoder;
import io.lockstep.sbe.common.ListenKeyAction;

/** The part of {@link ExchangeCommands} that concerns the gateways' API keys. */
public abstract class ApiKeyCommands
{
    private final Conversation tracker;
    private final ApiKeyEncoder apiKeys;

    ApiKeyCommands(final Conversation tracker)
    {
        this.tracker = tracker;
        this.apiKeys = new ApiKeyEncoder(tracker);
    }

    /**
     * Stores a new or changed API key of the gateways. Requires the role GATEWAY or ADMIN, and feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long putApiKey(final ApiKeyRequest request)
    {
        return tracker.send(PutApiKeyEncoder.TEMPLATE_ID, apiKeys.put(request));
    }

    /**
     * Revokes an API key for good, at every gateway. A key that the exchange does not know is barred, so that no key
     * file brings it in later. Requires the role GATEWAY or ADMIN, and feature level 7.
     *
     * @param digestHigh with {@code digestLow}, the first 128 bits of the API key's SHA-256, big-endian.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long revokeApiKey(final long digestHigh, final long digestLow)
    {
        return tracker.send(RevokeApiKeyEncoder.TEMPLATE_ID, apiKeys.revoke(digestHigh, digestLow));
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
        return tracker.send(ChangeListenKeyEncoder.TEMPLATE_ID, apiKeys.changeListenKey(action, key, openedTimeNs));
    }
}
