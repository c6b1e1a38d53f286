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
 * The core remembers more closed orders than the read model, but forgets the OrderID and the earlier fills of their
 * chains. This decides how much of the core's report FIX may state. Thread-safe; futures complete on any thread.
 */
final class EvictedOrderFinder
{
    private final AsyncClusterClient port;
    private final boolean rejectsUnknownChains;

    /** @param mayEndChain whether its OrderID may be that of an earlier order. Its status is right in any case. */
    record ClosedOrder(OrderInfo order, boolean mayEndChain)
    {
    }

    EvictedOrderFinder(final AsyncClusterClient port, final boolean rejectsUnknownChains)
    {
        this.port = port;
        this.rejectsUnknownChains = rejectsUnknownChains;
    }

    /** Whether a queried order must not be reported, because it lacks the fills of its chain. Fails if busy. */
    CompletableFuture<Boolean> lacksItsChain(final OrderInfo order)
    {
        final boolean isWhole = !(order instanceof OrderReport) || OrderChangePlanner.isOpen(order) ||
            OrderReport.hasTerms(order) || order.extras().fields().has(OrderField.CHAIN_FILLED_QUANTITY);
        return isWhole ? completedFuture(false) : endsChain(order, rejectsUnknownChains);
    }

    /** Completes with null unless the core has a closed order with these ids, and its status is that of its chain. */
    CompletableFuture<ClosedOrder> findClosed(final long accountId, final int instrumentId, final OrderIdentifier name)
    {
        // The OrderID may be that of the chain's first order, so only the client order id leads to its last.
        final QueryOrder query = new QueryOrder(accountId, instrumentId, OrderInfo.NONE, name.clientOrderId());

        return port.submit(new Caller(Caller.Lane.QUERY, accountId), query, null, Long.MAX_VALUE, Runnable::run)
            .thenCompose((outcome) -> !hasFinalStatus(outcome.order()) ? completedFuture(null) :
                endsChain(outcome.order(), true).thenApply((mayEnd) -> ifNamed(outcome.order(), mayEnd, name)))
            .exceptionally((error) -> null);
    }

    private static boolean hasFinalStatus(final OrderInfo order)
    {
        return null != order && !OrderChangePlanner.isOpen(order) &&
            (CloseReason.REPLACED != order.closeReason() || ChainRole.NONE == OrderReport.chainRoleOf(order));
    }

    private static ClosedOrder ifNamed(final OrderInfo order, final boolean mayEndChain, final OrderIdentifier name)
    {
        final boolean isNamed =
            !name.hasBoth() || name.orderId() == order.orderId() || mayEndChain && name.orderId() < order.orderId();
        return isNamed ? new ClosedOrder(order, mayEndChain) : null;
    }

    /** @param ifUnknown the answer if neither the core nor the model can tell. */
    private CompletableFuture<Boolean> endsChain(final OrderInfo order, final boolean ifUnknown)
    {
        final ChainRole role = OrderReport.chainRoleOf(order);
        if (ChainRole.UNKNOWN != role)
        {
            return completedFuture(ChainRole.LATER == role);
        }
        return port.peek(
            new Caller(Caller.Lane.QUERY, order.accountId()),
            (model) ->
            {
                final AccountView account = model.account(order.accountId());
                return null != account && (account.hasEvictedChainEnd(order.orderId()) ||
                    ifUnknown && account.mayLackChainEnd(order.orderId()));
            },
            () ->
            {
                throw ApiErrors.busy("the read model is behind");
            },
            Runnable::run);
    }
}
