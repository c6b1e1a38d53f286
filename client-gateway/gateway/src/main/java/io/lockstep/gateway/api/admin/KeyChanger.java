package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.security.ApiKey;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Changes API keys on behalf of a request. A future completes once the change is in force at this gateway. A copy of an
 * earlier request changes nothing.
 */
interface KeyChanger
{
    /** @param isCopy whether an earlier copy of the request made the change. */
    record Changed(String apiKey, boolean isCopy, long clusterTimeNs)
    {
        Changed(final String apiKey, final boolean isCopy)
        {
            this(apiKey, isCopy, 0);
        }
    }

    /** @param maker builds the key, given its new identifier. */
    CompletableFuture<Changed> create(HttpCall call, Function<String, ApiKey> maker);

    /** @param isRotation whether the change replaces the key's credential, and not its options. */
    CompletableFuture<Changed> change(HttpCall call, String apiKey, boolean isRotation, UnaryOperator<ApiKey> change);

    /** @param apiKey as the request has it, which may be the key's name in the audit trail. */
    CompletableFuture<Changed> revoke(HttpCall call, String apiKey, KeyDigest digest);
}
