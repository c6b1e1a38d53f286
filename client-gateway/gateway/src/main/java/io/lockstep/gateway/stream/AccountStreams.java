package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.AccountTrade;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.ModelListener.OrderChange;
import io.lockstep.gateway.model.OrderListView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.ReferenceData;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells the owners of accounts what happens to their orders and balances. What a command did is told when it is
 * complete: first the orders, then the balances that came of it. Only the read model's thread touches it.
 */
final class AccountStreams
{
    private final StreamHub hub;
    private final Outbox outbox;
    private final ReadModel model;
    private final List<ExecutionReport> reports = new ArrayList<>();
    private final List<ListStatus> lists = new ArrayList<>();
    private final List<Movement> movements = new ArrayList<>();
    private final Map<Long, Set<Integer>> changedAssets = new LinkedHashMap<>();

    /** Money that came or went outside of orders. */
    private record Movement(long accountId, int assetId, long amount)
    {
    }

    /** A list that has begun, or ended. */
    private record ListStatus(OrderListView list, boolean isDone)
    {
    }

    AccountStreams(final StreamHub hub, final Outbox outbox, final ReadModel model)
    {
        this.hub = hub;
        this.outbox = outbox;
        this.model = model;
    }

    private boolean isWanted(final long accountId)
    {
        final List<Topic> topics = hub.accountTopics(accountId);
        return null != topics && Outbox.isWanted(topics);
    }

    void onOrder(final OrderState order, final OrderChange change, final AccountTrade fill)
    {
        if (isWanted(order.accountId()))
        {
            final ExecutionReport report =
                new ExecutionReport(order, change, fill, model.eventSeq(), model.clusterTimeNs());
            reports.forEach((earlier) -> earlier.followedBy(report));
            reports.add(report);
        }
    }

    void onOrderList(final OrderListView list)
    {
        if (isWanted(list.accountId()))
        {
            lists.add(new ListStatus(list, list.isDone()));
        }
    }

    void onBalance(final long accountId, final int assetId)
    {
        if (isWanted(accountId))
        {
            changedAssets.computeIfAbsent(accountId, (key) -> new TreeSet<>()).add(assetId);
        }
    }

    void onMoney(final long accountId, final int assetId, final long amount)
    {
        if (isWanted(accountId))
        {
            movements.add(new Movement(accountId, assetId, amount));
        }
    }

    void onCommandEnd()
    {
        if (!changedAssets.isEmpty() || !reports.isEmpty())
        {
            final ReferenceData data = model.referenceData();
            reports.forEach((report) -> publish(report, data));
            lists.forEach((status) -> publish(status, data));
            // Clients add a movement to what they know; the balance that follows it is right in any case.
            movements.forEach((movement) -> publish(movement, data));
            changedAssets.forEach((accountId, assetIds) -> publish(model.account(accountId), assetIds, data));
            reports.clear();
            lists.clear();
            movements.clear();
            changedAssets.clear();
        }
    }

    private void publish(final ExecutionReport report, final ReferenceData data)
    {
        outbox.add(hub.accountTopics(report.accountId()), (json, times) -> report.write(
            json, times, data.instrument(report.instrumentId()), data.asset(report.feeAssetId())));
    }

    private void publish(final ListStatus status, final ReferenceData data)
    {
        final OrderListView list = status.list();
        final String symbol = data.instrument(list.instrumentId()).compactSymbol();
        outbox.add(hub.accountTopics(list.accountId()), (json, times) ->
        {
            json.writeStringField("e", "listStatus");
            json.writeNumberField("E", times.of(model.clusterTimeNs()));
            json.writeStringField("s", symbol);
            json.writeNumberField("g", list.orderListId());
            json.writeStringField("c", OrderListView.typeName(list.contingencyType()));
            json.writeStringField("l", status.isDone() ? "ALL_DONE" : "EXEC_STARTED");
            json.writeStringField("L", status.isDone() ? list.statusName() : "EXECUTING");
            json.writeStringField("r", "NONE");
            json.writeStringField("C", list.clientListId());
            json.writeNumberField("T", times.of(list.updateTimeNs()));
            json.writeArrayFieldStart("O");
            for (final OrderState order : list.orders())
            {
                json.writeStartObject();
                json.writeStringField("s", symbol);
                json.writeNumberField("i", order.orderId());
                json.writeStringField("c", order.clientOrderId());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private void publish(final Movement movement, final ReferenceData data)
    {
        final Asset asset = data.asset(movement.assetId());
        outbox.add(hub.accountTopics(movement.accountId()), (json, times) ->
        {
            json.writeStringField("e", "balanceUpdate");
            json.writeNumberField("E", times.of(model.clusterTimeNs()));
            json.writeStringField("a", asset.code());
            json.writeStringField("d", Decimals.toText(movement.amount(), asset.scale()));
            json.writeNumberField("T", times.of(model.clusterTimeNs()));
        });
    }

    private void publish(final AccountView account, final Set<Integer> assetIds, final ReferenceData data)
    {
        outbox.add(hub.accountTopics(account.accountId()), (json, times) ->
        {
            json.writeStringField("e", "outboundAccountPosition");
            json.writeNumberField("E", times.of(model.clusterTimeNs()));
            json.writeNumberField("u", times.of(account.updateTimeNs()));
            json.writeArrayFieldStart("B");
            for (final int assetId : assetIds)
            {
                final Asset asset = data.asset(assetId);
                final BalanceView balance = account.balance(assetId);
                json.writeStartObject();
                json.writeStringField("a", asset.code());
                json.writeStringField("f", Decimals.toText(balance.available(), asset.scale()));
                json.writeStringField("l", Decimals.toText(balance.held(), asset.scale()));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
