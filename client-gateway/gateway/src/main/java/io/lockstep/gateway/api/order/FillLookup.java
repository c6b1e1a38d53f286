package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.AccountTrade;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.HistoryPage;
import io.lockstep.gateway.model.HistoryQuery;
import io.lockstep.projection.OrderState;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Finds the fills of a placed order for its response. The cluster's reply has no fills for a duplicate, and omits some
 * when the cluster's egress backlog is nearly full. The read model then supplies them.
 */
final class FillLookup
{
    private final ClusterFacade cluster;

    /** An applied order and its fills, which are null if they are not all available. */
    record Placement(Outcome outcome, List<FillReport> fills)
    {
    }

    FillLookup(final ClusterFacade cluster)
    {
        this.cluster = cluster;
    }

    CompletableFuture<Placement> withFills(
        final HttpCall call, final OrderJsonWriter.Detail detail, final Outcome outcome)
    {
        if (OrderJsonWriter.Detail.FULL != detail ||
            outcome.fills().stream().mapToLong(FillReport::quantity).sum() >= outcome.order().cumQuantity())
        {
            return completedFuture(new Placement(outcome, outcome.fills()));
        }
        return cluster.readOrElse(
            call,
            (model) -> new Placement(outcome, fillsOf(call.accountIn(model), outcome.order())),
            () -> new Placement(outcome, null));
    }

    /** An order's fills from the model; null if the model does not have them all. */
    static List<FillReport> fillsOf(final AccountView account, final OrderState order)
    {
        if (0 == order.cumQuantity())
        {
            return List.of();
        }
        final HistoryPage<AccountTrade> trades =
            account.trades(HistoryQuery.ofOrder(order.instrumentId(), order.orderId()));
        if (!trades.isWhole())
        {
            return null;
        }
        final List<FillReport> fills = new ArrayList<>();
        long quantity = 0;
        // The model may have fills that came after the order's report.
        for (final AccountTrade fill : trades.entries())
        {
            quantity += fill.trade().quantity();
            if (quantity <= order.cumQuantity())
            {
                fills.add(new FillReport(
                    fill.trade().tradeId(), fill.trade().price(), fill.trade().quantity(), fill.fee(),
                    fill.feeAssetId()));
            }
        }
        return quantity < order.cumQuantity() ? null : fills;
    }
}
