package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.model.report.ReportAssembler;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Publishes the user data streams: each account's order, order list and balance changes, in that order for each
 * command. Confined to the read model's thread.
 */
final class AccountStreams
{
    private final StreamHub hub;
    private final StreamEventQueue queue;
    private final ReadModel model;
    private final ExecutionIds executionIds;
    private final ReportAssembler assembler;
    private final List<ListStatus> lists = new ArrayList<>();
    private final List<Movement> movements = new ArrayList<>();
    private final Map<Long, Set<Integer>> changedAssets = new TreeMap<>();

    /** A balance change that no order caused, such as a deposit. */
    private record Movement(long accountId, int assetId, long amount)
    {
    }

    /** An order list that has started or finished, or of which an order was renamed. */
    private record ListStatus(OrderListView list, String type, boolean isDone)
    {
    }

    AccountStreams(
        final StreamHub hub, final StreamEventQueue queue, final ReadModel model, final ExecutionIds executionIds)
    {
        this.executionIds = executionIds;
        this.hub = hub;
        this.queue = queue;
        this.model = model;
        assembler = new ReportAssembler(model, this::isWanted, this::publish);
    }

    private boolean isWanted(final long accountId)
    {
        final List<Topic> topics = hub.accountTopics(accountId);
        return null != topics && Outbox.isWanted(topics);
    }

    void onOrder(final OrderInfo order, final OrderChange change)
    {
        assembler.onOrder(order, change);
        final OrderListView renamedIn = order.oldClientOrderId().isEmpty() || !isWanted(order.accountId()) ? null :
            model.orderLists().find(order.accountId(), order.orderListId());
        if (null != renamedIn)
        {
            lists.add(new ListStatus(renamedIn, "UPDATED", false));
        }
    }

    void onFill(final OrderInfo order, final AccountTrade fill)
    {
        assembler.onFill(order, fill);
    }

    void onOrderList(final OrderListView list)
    {
        if (isWanted(list.accountId()))
        {
            lists.add(new ListStatus(list, list.isDone() ? "ALL_DONE" : "EXEC_STARTED", list.isDone()));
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
        assembler.onCommandEnd();
        if (lists.isEmpty() && movements.isEmpty() && changedAssets.isEmpty())
        {
            return;
        }
        final ReferenceData data = model.referenceData();
        lists.forEach((status) -> publish(status, data));
        // Publish the deltas before the absolute balances. A client adds a delta to its own balance, so the opposite
        // order would count the change twice.
        movements.forEach((movement) -> publish(movement, data));
        changedAssets.forEach((accountId, assetIds) -> publish(model.account(accountId), assetIds, data));
        clear();
    }

    void clear()
    {
        lists.clear();
        movements.clear();
        changedAssets.clear();
    }

    private void publish(final ChangeReport report)
    {
        if (!report.isRelease())
        {
            final ChangeReport kept = report.copy();
            final ReferenceData data = model.referenceData();
            queue.add(hub.accountTopics(kept.order().accountId()),
                (json, times) -> new ExecutionReportWriter(kept).write(json, times, data, executionIds));
        }
    }

    private void publish(final ListStatus status, final ReferenceData data)
    {
        final OrderListView list = status.list();
        final String symbol = data.instrument(list.instrumentId()).compactSymbol();
        final long timeNs = model.clusterTimeNs();
        final long updateTimeNs = Math.max(list.updateTimeNs(), status.isDone() ? 0 : timeNs);
        queue.add(hub.accountTopics(list.accountId()), (json, times) ->
        {
            json.writeStringProperty("e", "listStatus");
            json.writeNumberProperty("E", times.of(timeNs));
            json.writeStringProperty("s", symbol);
            json.writeNumberProperty("g", list.orderListId());
            json.writeStringProperty("c", OrderListView.typeName(list.contingencyType()));
            json.writeStringProperty("l", status.type());
            json.writeStringProperty("L", status.isDone() ? list.statusName() : "EXECUTING");
            json.writeStringProperty("r", "NONE");
            json.writeStringProperty("C", list.clientListId());
            json.writeNumberProperty("T", times.of(updateTimeNs));
            json.writeArrayPropertyStart("O");
            for (final OrderInfo order : list.orders(times.dialect().listsStopLossFirst()))
            {
                json.writeStartObject();
                json.writeStringProperty("s", symbol);
                json.writeNumberProperty("i", order.orderId());
                json.writeStringProperty("c", order.clientOrderId());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private void publish(final Movement movement, final ReferenceData data)
    {
        final Asset asset = data.asset(movement.assetId());
        final long timeNs = model.clusterTimeNs();
        queue.add(hub.accountTopics(movement.accountId()), (json, times) ->
        {
            json.writeStringProperty("e", "balanceUpdate");
            json.writeNumberProperty("E", times.of(timeNs));
            json.writeStringProperty("a", asset.code());
            json.writeStringProperty("d", Decimals.toText(movement.amount(), asset.scale()));
            json.writeNumberProperty("T", times.of(timeNs));
        });
    }

    private void publish(final AccountView account, final Set<Integer> assetIds, final ReferenceData data)
    {
        final long timeNs = model.clusterTimeNs();
        final long updateTimeNs = account.updateTimeNs();
        final List<BalanceView> balances = assetIds.stream().map(account::balance).toList();
        queue.add(hub.accountTopics(account.accountId()), (json, times) ->
        {
            json.writeStringProperty("e", "outboundAccountPosition");
            json.writeNumberProperty("E", times.of(timeNs));
            json.writeNumberProperty("u", times.of(updateTimeNs));
            json.writeArrayPropertyStart("B");
            for (final BalanceView balance : balances)
            {
                final Asset asset = data.asset(balance.assetId());
                json.writeStartObject();
                json.writeStringProperty("a", asset.code());
                json.writeStringProperty("f", Decimals.toText(balance.available(), asset.scale()));
                json.writeStringProperty("l", Decimals.toText(balance.held(), asset.scale()));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
