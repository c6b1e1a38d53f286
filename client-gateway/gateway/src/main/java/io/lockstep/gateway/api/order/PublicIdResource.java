package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.gateway.security.Permission;

import java.util.concurrent.CompletableFuture;

/** The route that tells an owner the id of their order in the order-by-order feed. */
public final class PublicIdResource
{
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClusterFacade cluster;
    private final PublicIdLookup feeds;
    private final ChainFollower chains;

    public PublicIdResource(final AsyncClusterClient port, final PublicIdLookup feeds, final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.feeds = feeds;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v3/order/publicId", Permission.READ, this::publicId);
    }

    private CompletableFuture<Void> publicId(final HttpCall call)
    {
        final OrderIdentifier name = new OrderIdentifier(call.params().mandatoryLong("orderId", 1, MAX_ID), null);
        call.params().requireAllRead();
        // The order may have arrived over SBE a moment ago. So catch up first, to make the feed wait for every event
        // that the cluster has applied.
        return cluster.catchUp(call)
            .thenCompose((none) -> cluster.read(call, (model) -> new FeedLookupSigner.Query(
                call.accountId(), chains.latest(call, model, name).orderId(), model.eventSeq())))
            .thenCompose(feeds::find)
            .thenAccept(call::replyJson);
    }
}
