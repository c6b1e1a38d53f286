package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Finds the fills of a placed order for its response. The cluster's reply has no fills for a duplicate, and omits some
 * when the cluster's egress backlog is nearly full. The read model then supplies them, and always the prevented
 * self-trades.
 */
final class FillLookup
{
    private final ClusterFacade cluster;

    /**
     * An applied order.
     *
     * @param fills null if they are not wanted or not all available.
     * @param preventedMatches those in which it was the taker; empty if they are not all available.
     */
    record Placement(Outcome outcome, OrderInfo order, List<FillReport> fills, List<PreventedMatch> preventedMatches)
    {
        int rows()
        {
            return (null == fills ? 0 : fills.size()) + preventedMatches.size();
        }
    }

    FillLookup(final ClusterFacade cluster)
    {
        this.cluster = cluster;
    }

    CompletableFuture<Placement> withFills(
        final HttpCall call, final OrderJsonWriter.Detail detail, final Outcome outcome)
    {
        final boolean wantsFills = OrderJsonWriter.Detail.FULL == detail;
        final boolean hasFills =
            outcome.fills().stream().mapToLong(FillReport::quantity).sum() >= outcome.order().cumQuantity();
        final Placement reported =
            new Placement(outcome, outcome.order(), wantsFills && hasFills ? outcome.fills() : null, List.of());
        if (OrderJsonWriter.Detail.ACK == detail || !mayHaveMatchedOwn(outcome.order()) && (hasFills || !wantsFills))
        {
            return completedFuture(reported);
        }

        return cluster.readOrElse(
            call,
            (model) ->
            {
                final AccountView account = call.accountIn(model);
                final OrderInfo order = outcome.order();
                final OrderInfo known = account.order(order.orderId());
                final boolean hasPreventions =
                    null != known && (CloseReason.SELF_TRADE == order.closeReason() || decrementsByQuote(order));

                return new Placement(
                    outcome, hasPreventions ? OrderView.snapshotOf(known) : order,
                    wantsFills && !hasFills ? fillsOf(account, order) : reported.fills(),
                    preventedMatchesOf(account, order));
            },
            () -> reported);
    }

    /**
     * Whether self-trade prevention may have affected this taker. With EXPIRE_MAKER that must be assumed, because it
     * leaves no trace in the taker's own reports.
     */
    private static boolean mayHaveMatchedOwn(final OrderInfo order)
    {
        return CloseReason.SELF_TRADE == order.closeReason() || 0 != order.preventedQuantity() ||
            decrementsByQuote(order) ||
            SelfTradePrevention.EXPIRE_MAKER == order.selfTradePrevention() &&
            OrderType.LIMIT_MAKER != order.orderType() && OrderInfo.NONE != order.workingTimeNs();
    }

    /**
     * An order by quote amount has no base quantity, so its reports do not show a decrement by self-trade prevention.
     */
    private static boolean decrementsByQuote(final OrderInfo order)
    {
        return SelfTradePrevention.DECREMENT == order.selfTradePrevention() && OrderType.MARKET == order.orderType() &&
            OrderInfo.NONE == order.quantity();
    }

    static List<PreventedMatch> preventedMatchesOf(final AccountView account, final OrderInfo order)
    {
        final HistoryPage<PreventedMatch> matches = account.preventedMatches(order.instrumentId(), order.orderId(), 0);

        return !matches.isWhole() ? List.of() :
            matches.entries().stream().filter((match) -> match.takerOrderId() == order.orderId()).toList();
    }

    /** An order's fills from the model; null if the model does not have them all. */
    static List<FillReport> fillsOf(final AccountView account, final OrderInfo order)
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
