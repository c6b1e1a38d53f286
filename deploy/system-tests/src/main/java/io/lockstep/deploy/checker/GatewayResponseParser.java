package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.OrderStatus;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decodes the gateway's JSON responses and stream messages, following the API documentation. */
final class GatewayResponseParser
{
    private static final long EXECUTION_ID_BASE = 100_000_000_000_000L;
    private static final Set<Long> TURNED_AWAY_CODES = Set.of(-1001L, -1003L, -1015L, -1021L);
    private static final long OUTCOME_UNKNOWN = -1007;
    private static final int SERVER_ERROR = 500;

    private GatewayResponseParser()
    {
    }

    /** @param body the parsed result or error. */
    static List<ActionResult> verdicts(final Request request, final long status, final Object body)
    {
        final Map<String, Object> json = Json.asObject(body);
        final Map<String, Object> parts = Json.asObject(json.getOrDefault("data", json));
        if (RequestKind.CANCEL_THEN_PLACE == request.kind() && parts.containsKey("cancelResult"))
        {
            final boolean isRepeat = isDuplicate(json) || isDuplicate(parts);
            return List.of(part(parts.get("cancelResponse"), isRepeat), part(parts.get("newOrderResponse"), isRepeat));
        }
        if (200 != status)
        {
            return Collections.nCopies(request.actions().size(), error(status, json));
        }
        return switch (request.kind())
        {
            case BATCH_PLACE, BATCH_CANCEL -> list(body).stream().map((each) -> part(each, false)).toList();
            case REPLACE -> List.of(part(json.get("newOrderResponse"), isDuplicate(json)));
            case AMEND, AMEND_AND_RENAME -> List.of(orders(json, list(json.get("amendedOrder")), 0));
            case OCO, OTO, OTOCO, CANCEL_LIST ->
                List.of(orders(json, list(json.get("orderReports")), number(json.get("orderListId"))));
            case CANCEL_ALL, READ_OPEN_ORDERS -> List.of(orders(json, list(body).stream()
                .flatMap((each) -> list(each.getOrDefault("orderReports", each)).stream()).toList(), 0,
                list(body).stream().anyMatch(GatewayResponseParser::isDuplicate)));
            case READ_BALANCES -> List.of(
                new ActionResult(ActionResult.Outcome.SUCCESS, "", false, 0, 0, 0, 0, List.of(), null,
                balances(json.get("balances"), "asset", "free", "locked")));
            case DEPOSIT, WITHDRAWAL, TRANSFER, HOLD, SETTLE, RELEASE -> List.of(new ActionResult(
                ActionResult.Outcome.SUCCESS, json.getOrDefault("withdrawal_status", "").toString(), isDuplicate(json),
                0, number(json.get("event_seq")), 0, 0, List.of(), null,
                json.containsKey("avail") ? balances(json, "asset", "avail", "frozen") : List.of()));
            default -> List.of(part(json, false));
        };
    }

    private static ActionResult part(final Object body, final boolean isRepeat)
    {
        final Map<String, Object> json = Json.asObject(body);
        return json.containsKey("code") ? error(0, json) : orders(json, List.of(json), 0, isRepeat);
    }

    private static ActionResult error(final long status, final Map<String, Object> json)
    {
        final long code = number(json.get("code"));
        final String detail = code + " " + json.getOrDefault("reject", "") + " " + json.getOrDefault("detail", "");
        return error(status, code, detail);
    }

    /** @param status of HTTP; 0 for none. */
    static ActionResult error(final long status, final long code, final String detail)
    {
        if (TURNED_AWAY_CODES.contains(code))
        {
            return ActionResult.of(ActionResult.Outcome.TURNED_AWAY, detail);
        }
        return ActionResult.of(
            OUTCOME_UNKNOWN == code || status >= SERVER_ERROR ?
                ActionResult.Outcome.UNKNOWN : ActionResult.Outcome.REJECT,
            detail);
    }

    private static ActionResult orders(
        final Map<String, Object> json, final List<Map<String, Object>> orders, final long listId)
    {
        return orders(json, orders, listId, false);
    }

    private static ActionResult orders(
        final Map<String, Object> json, final List<Map<String, Object>> orders, final long listId,
        final boolean isRepeat)
    {
        final List<OrderSnapshot> facts = orders.stream().map((order) -> new OrderSnapshot(
            number(order.get("orderId")), status(order.get("status")), number(order.get("price")),
            number(order.getOrDefault("origQty", order.get("qty"))), number(order.get("executedQty")),
            number(order.getOrDefault("cummulativeQuoteQty", order.get("cumulativeQuoteQty")))))
            .sorted(Comparator.comparingLong(OrderSnapshot::orderId)).toList();
        final Map<String, Object> first = orders.isEmpty() ? Map.of() : orders.get(0);
        final Object time = json.getOrDefault("transactTime", first.get("transactTime"));
        final List<Fill> fills = !json.containsKey("fills") ? null : list(json.get("fills")).stream().map((fill) ->
            new Fill(number(fill.get("tradeId")), number(fill.get("price")), number(fill.get("qty")),
                number(fill.get("commission")))).toList();
        return new ActionResult(ActionResult.Outcome.SUCCESS, "", isRepeat || isDuplicate(json) || isDuplicate(first),
            0 != listId ? listId : number(first.get("orderId")), 0, number(time), facts.size(), facts, fills,
            List.of());
    }

    /** A gateway without execution.ids=report sends the event's sequence number itself. */
    private static long eventSeqOf(final long executionId)
    {
        return executionId < EXECUTION_ID_BASE ? executionId : (executionId - EXECUTION_ID_BASE) / 2;
    }

    /** Appends a user data stream message to the recording. */
    static void record(final Map<String, Object> event, final StreamRecording stream)
    {
        switch (String.valueOf(event.get("e")))
        {
            case "executionReport" -> stream.reports.add(new StreamRecording.Report(
                eventSeqOf(number(event.get("I"))), event.get("x").toString().intern(),
                new OrderSnapshot(number(event.get("i")), status(event.get("X")), number(event.get("p")),
                    number(event.get("q")), number(event.get("z")), number(event.get("Z"))),
                number(event.get("t")) < 0 ? null : new Fill(
                    number(event.get("t")), number(event.get("L")), number(event.get("l")), number(event.get("n")))));
            case "outboundAccountPosition" -> stream.positions.addAll(balances(event.get("B"), "a", "f", "l"));
            case "balanceUpdate" -> stream.updates.add(
                new StreamRecording.BalanceUpdate(Markets.assetId(event.get("a")), number(event.get("d"))));
            case "listStatus" -> stream.lists.add(
                new StreamRecording.ListStatus(number(event.get("g")), "ALL_DONE".equals(event.get("l"))));
            case "serverShutdown" ->
            {
                // The gateway closes the connection next, and that ends the recording.
            }
            default -> throw new IllegalArgumentException("unexpected user data stream event: " + event.get("e"));
        }
    }

    private static List<Balance> balances(final Object json, final String asset, final String free, final String held)
    {
        return list(json).stream().map((each) ->
            new Balance(Markets.assetId(each.get(asset)), number(each.get(free)), number(each.get(held)))).toList();
    }

    private static OrderStatus status(final Object name)
    {
        return "EXPIRED_IN_MATCH".equals(name) ? OrderStatus.EXPIRED : OrderStatus.valueOf(String.valueOf(name));
    }

    private static boolean isDuplicate(final Map<String, Object> json)
    {
        return Boolean.TRUE.equals(json.get("duplicate"));
    }

    /** Returns a JSON array's objects, or a single object as a list of one. */
    private static List<Map<String, Object>> list(final Object json)
    {
        if (json instanceof List<?> items)
        {
            return items.stream().map(Json::asObject).toList();
        }
        return null == json ? List.of() : List.of(Json.asObject(json));
    }

    /** Returns 0 for null. */
    static long number(final Object value)
    {
        if (value instanceof Long whole)
        {
            return whole;
        }
        return null == value ? 0 : new BigDecimal(value.toString()).longValueExact();
    }
}
