package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ContingencyType;

import java.util.List;

/** Writes order lists in Binance's format. Stateless. */
final class OrderListJsonWriter
{
    private OrderListJsonWriter()
    {
    }

    /** Opens the list's JSON object; the caller closes it. */
    static void begin(
        final HttpCall call,
        final JsonWriter json,
        final OrderListView list,
        final Instrument instrument,
        final long transactionTimeNs)
    {
        begin(
            call, json, list.orderListId(), list.contingencyType(), list.isDone(), list.statusName(),
            list.clientListId(), instrument, transactionTimeNs);
        orders(json, list.orders(call.dialect().listsStopLossFirst()), instrument);
    }

    static void begin(
        final HttpCall call,
        final JsonWriter json,
        final long orderListId,
        final ContingencyType contingencyType,
        final boolean isDone,
        final String status,
        final String clientListId,
        final Instrument instrument,
        final long transactionTimeNs)
    {
        json.beginObject()
            .field("orderListId", orderListId)
            .field("contingencyType", OrderListView.typeName(contingencyType))
            .field("listStatusType", isDone ? "ALL_DONE" : "EXEC_STARTED")
            .field("listOrderStatus", status)
            .field("listClientOrderId", clientListId)
            .field("transactionTime", call.time(transactionTimeNs))
            .field("symbol", instrument.compactSymbol());
    }

    private static void orders(final JsonWriter json, final List<OrderInfo> orders, final Instrument instrument)
    {
        json.beginArray("orders");
        orders.forEach((order) -> order(json, order.orderId(), order.clientOrderId(), instrument));
        json.endArray();
    }

    /** Writes a list and its cancelled orders. */
    static void cancelled(
        final HttpCall call,
        final JsonWriter json,
        final OrderListView list,
        final List<OrderInfo> orders,
        final Outcome outcome,
        final Instrument instrument,
        final String cancelId)
    {
        begin(call, json, list, instrument, outcome.clusterTimeNs());
        OrderJsonWriter.duplicate(json, outcome).beginArray("orderReports");
        for (final OrderInfo listed : list.orders(call.dialect().listsStopLossFirst()))
        {
            orders.stream().filter((order) -> order.orderId() == listed.orderId())
                .forEach((order) -> OrderJsonWriter.cancelled(call, json, order, outcome, instrument, cancelId));
        }
        json.endArray().endObject();
    }

    static void order(
        final JsonWriter json, final long orderId, final String clientOrderId, final Instrument instrument)
    {
        json.beginObject()
            .field("symbol", instrument.compactSymbol())
            .field("orderId", orderId)
            .field("clientOrderId", clientOrderId)
            .endObject();
    }
}
