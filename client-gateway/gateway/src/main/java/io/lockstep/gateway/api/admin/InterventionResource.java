package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderInfo;

import java.util.concurrent.CompletableFuture;

/** The admin routes that cancel a customer's order, and that settle or release a waiting withdrawal. */
public final class InterventionResource
{
    private static final long MAX_ID = (1L << 53) - 1;
    private static final String SETTLE = "SETTLE";
    private static final String RELEASE = "RELEASE";

    private final ClusterFacade cluster;

    public InterventionResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/order-cancellations", Permission.ADMIN, this::cancelOrder);
        router.signed("POST", "/api/v1/admin/withdrawals", Permission.ADMIN, this::completeWithdrawal);
    }

    private CompletableFuture<Void> cancelOrder(final HttpCall call)
    {
        final long orderId = call.params().mandatoryLong("orderId", 1, MAX_ID);
        call.params().requireAllRead();

        return cluster.read(call, (model) -> cancelOf(model.latestOfChain(orderId), orderId))
            .thenCompose((command) -> cluster.execute(call, call.attributed(command))
                .thenCompose((outcome) -> requireNotOvertaken(call, command.orderId(), outcome))
                .thenApply((outcome) -> AdminParams.applied(outcome)
                    .field("orderId", orderId)
                    .field("accountId", command.accountId())
                    .endObject()))
            .thenAccept(call::reply);
    }

    /**
     * Fails if the order was replaced just before the cancel. The core reports such an order as already cancelled,
     * although its replacement may still be open.
     */
    private CompletableFuture<Outcome> requireNotOvertaken(
        final HttpCall call, final long orderId, final Outcome outcome)
    {
        if (!outcome.isDuplicate() || null == outcome.order())
        {
            return CompletableFuture.completedFuture(outcome);
        }
        return cluster.read(call, (model) ->
        {
            final OrderInfo latest = model.latestOfChain(orderId);
            if (null != latest && latest.orderId() != outcome.order().orderId())
            {
                throw ApiErrors.invalid("orderId", "order " + orderId + " has just been replaced, so nothing was " +
                    "cancelled; send a new request");
            }
            return outcome;
        });
    }

    /**
     * The cancel gets a client id, because only then does the core name the order in the audit trail. The id also shows
     * the order's owner who cancelled it.
     */
    private static ClusterCommand.CancelOrder cancelOf(final OrderInfo order, final long orderId)
    {
        if (null == order)
        {
            throw ApiErrors.notFound("orderId", "no open order has the id " + orderId);
        }
        return new ClusterCommand.CancelOrder(
            order.accountId(), order.instrumentId(), order.orderId(), null, "staff-" + order.orderId());
    }

    private CompletableFuture<Void> completeWithdrawal(final HttpCall call)
    {
        final Params params = call.params();
        final long accountId = params.mandatoryLong("accountId", 1, MAX_ID);
        final String transferId = params.mandatoryRequestId("transferId");
        final String decision = params.mandatory("decision");
        if (!SETTLE.equals(decision) && !RELEASE.equals(decision))
        {
            throw ApiErrors.invalid("decision", "must be " + SETTLE + " or " + RELEASE + ", not " + decision);
        }
        params.requireAllRead();
        final ClusterCommand.MoveMoney command = new ClusterCommand.MoveMoney(
            "CompleteWithdrawal", accountId, OrderInfo.NONE, 0, 0, transferId,
            (client) -> client.completeWithdrawal(accountId, transferId, SETTLE.equals(decision)));

        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("accountId", accountId)
                .field("transferId", transferId)
                .field("decision", decision)
                .field("siteEpoch", outcome.siteEpoch())
                .endObject())
            .thenAccept(call::reply);
    }
}
