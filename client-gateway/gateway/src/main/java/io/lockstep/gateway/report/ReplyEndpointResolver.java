package io.lockstep.gateway.report;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.lockstep.net.AsyncNameResolver;
import io.lockstep.net.ClientAddressCache;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Resolves a client's host name before the media driver sees it. The driver would look the name up itself, and all its
 * other requests would wait, including those of the cluster agent. Each account has a quota of lookups. Thread-safe.
 */
final class ReplyEndpointResolver
{
    private final ClientAddressCache addresses;

    ReplyEndpointResolver(final AsyncNameResolver names)
    {
        addresses = new ClientAddressCache(names, System::nanoTime);
    }

    /** Does not block or throw. The result is {@code address:port}, and fails for an unknown name or a bad channel. */
    CompletableFuture<String> resolve(final ReplayQuery query)
    {
        return CompletableFuture.completedFuture(query.responseChannel())
            .thenApply((channel) -> ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME, ""))
            .thenCompose((endpoint) -> resolve(query.accountId(), endpoint));
    }

    private CompletableFuture<String> resolve(final long accountId, final String endpoint)
    {
        final int colon = endpoint.lastIndexOf(':');
        if (colon < 0)
        {
            throw new IllegalArgumentException("the egress channel has no endpoint with a port");
        }
        final String host = endpoint.substring(0, colon);
        if (AsyncNameResolver.isIpAddress(host))
        {
            return CompletableFuture.completedFuture(endpoint);
        }
        // A replay session keeps its address, so the cache needs to retain no name beyond its age.
        addresses.retain(Set.of());
        return addresses.lookUpFor(Long.toString(accountId), host).thenApply((address) ->
        {
            if (null == address)
            {
                throw new IllegalStateException(host + " is unknown, or the quota of lookups is used up");
            }
            return AsyncNameResolver.toUriHost(address) + endpoint.substring(colon);
        });
    }
}
