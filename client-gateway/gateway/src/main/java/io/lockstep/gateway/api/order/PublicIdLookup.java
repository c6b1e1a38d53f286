package io.lockstep.gateway.api.order;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.FeedLookupSigner;

import java.util.concurrent.CompletableFuture;

/** Finds the id under which the order-by-order feed shows an order. Thread-safe and non-blocking. */
public interface PublicIdLookup
{
    /** For a gateway that knows no feed. */
    PublicIdLookup NONE = (query) ->
        CompletableFuture.failedFuture(ApiErrors.unsupported(404, "feed.status: this gateway knows no feed"));

    /** Completes with the JSON of the response, or fails with an {@code ApiException}. */
    CompletableFuture<String> find(FeedLookupSigner.Query query);
}
