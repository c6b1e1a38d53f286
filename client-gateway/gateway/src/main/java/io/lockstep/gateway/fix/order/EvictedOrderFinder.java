package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;

import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The core remembers more closed orders than the read model, but not the OrderID and the earlier fills of their chains.
 * This class decides which parts of the core's report are reliable enough to send over FIX. Thread-safe; futures
 * complete on any thread.
 */
final class EvictedOrderFinder
{
    private final AsyncClusterClient port;
    private final boolean keepsOrderId;

    /**
     * @param isOrderIdKnown false if the order's FIX OrderID may be the id of an earlier order in its chain. The
     *     order's status is correct either way.
     */
    record ClosedOrder(OrderInfo order, boolean isOrderIdKnown)
    {
    }

    EvictedOrderFinder(final AsyncClusterClient port, final boolean keepsOrderId)
    {
        this.port = port;
        this.keepsOrderId = keepsOrderId;
    }

    /** Whether a report of a queried order would lack the OrderID or the fills of its chain. Fails if busy. */
    CompletableFuture<Boolean> isPartial(final OrderInfo order)
    {
        return knownRole(order)
            .thenCompose((role) -> ChainRole.UNKNOWN == role ? port.readChainRole(order) : completedFuture(role))
            .thenApply(this::isPartial);
    }

    /** Completes with null unless the core has a closed order with these ids, and its status is that of its chain. */
    CompletableFuture<ClosedOrder> findClosed(final long accountId, final int instrumentId, final OrderIdentifier name)
    {
        final QueryOrder byClientId = new QueryOrder(accountId, instrumentId, OrderInfo.NONE, name.clientOrderId());
        if (!name.hasBoth())
        {
            return findClosed(byClientId);
        }
        // The OrderID may be that of a chain's first order. In that case only the client order id finds the chain's
        // last order.
        return findClosed(new QueryOrder(accountId, instrumentId, name.orderId(), null)).thenCompose((byId) ->
            null != byId ? completedFuture(byId) :
            findClosed(byClientId).thenApply((last) -> null == last || last.isOrderIdKnown() ? null : last));
    }

    private CompletableFuture<ClosedOrder> findClosed(final QueryOrder query)
    {
        return port.submit(new Caller(Caller.Lane.QUERY, query.accountId()), query, null, Long.MAX_VALUE, Runnable::run)
            .thenCompose((outcome) -> ifFinal(outcome.order()))
            .exceptionally((error) -> null);
    }

    private CompletableFuture<ClosedOrder> ifFinal(final OrderInfo order)
    {
        if (null == order || OrderChangePlanner.isOpen(order) ||
            CloseReason.REPLACED == order.closeReason() && ChainRole.NONE != OrderReport.chainRoleOf(order))
        {
            return completedFuture(null);
        }
        return !keepsOrderId ? completedFuture(new ClosedOrder(order, true)) :
            knownRole(order).thenApply((role) -> new ClosedOrder(order, !isPartial(role)));
    }

    private boolean isPartial(final ChainRole role)
    {
        return ChainRole.UNKNOWN == role || ChainRole.AFTER_FILLS == role || ChainRole.LATER == role && keepsOrderId;
    }

    /**
     * The order's chain role, as far as the core or the model knows it. An order whose report is already complete gets
     * NONE.
     */
    private CompletableFuture<ChainRole> knownRole(final OrderInfo order)
    {
        if (!(order instanceof OrderReport report) || OrderChangePlanner.isOpen(order) || OrderReport.hasTerms(order) ||
            order.extras().fields().has(OrderField.CHAIN_FILLED_QUANTITY))
        {
            return completedFuture(ChainRole.NONE);
        }
        if (ChainRole.UNKNOWN != report.chainRole())
        {
            return completedFuture(report.chainRole());
        }
        return port.peek(
            new Caller(Caller.Lane.QUERY, order.accountId()),
            (model) -> roleIn(model.account(order.accountId()), order.orderId()),
            () ->
            {
                throw ApiErrors.busy("the read model is behind");
            },
            Runnable::run);
    }

    private static ChainRole roleIn(final AccountView account, final long orderId)
    {
        return null == account ? ChainRole.NONE : account.roleOfEvictedEnd(orderId);
    }
}
