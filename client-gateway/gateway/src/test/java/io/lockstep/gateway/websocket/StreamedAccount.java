package io.lockstep.gateway.websocket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.util.Map;
import java.util.TreeMap;

/**
 * A client's local view of its account in one market. It applies stream events, and after a disconnect recovers the gap
 * with the documented requests.
 */
final class StreamedAccount
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int PAGE = 100;
    private static final String SYMBOL = "symbol=BTCUSDT";

    private final Owner owner;
    private final Map<Long, Change> orders = new TreeMap<>();
    private final TreeMap<Long, String> trades = new TreeMap<>();
    private final Map<String, String> balances = new TreeMap<>();
    private long lastEventMs;
    private long lastTradeId = -1;
    private long checkedMs;
    private long checkedTradeId = -1;

    /** How an order stands since then. */
    private record Change(long timeMs, String standing)
    {
    }

    /** Who may ask about the account. */
    interface Owner
    {
        /** The answer to a signed GET. */
        String ask(String path, String query);
    }

    StreamedAccount(final Owner owner)
    {
        this.owner = owner;
    }

    /** Returns the kind of the event. */
    String hear(final String message)
    {
        final JsonNode event = read(message);
        final String kind = event.get("e").asString();
        lastEventMs = event.get("E").asLong();
        if ("executionReport".equals(kind))
        {
            orders.put(event.get("i").asLong(), new Change(event.get("T").asLong(), text(event, "X", "z", "Z")));
            if ("TRADE".equals(event.get("x").asString()))
            {
                final long tradeId = event.get("t").asLong();
                lastTradeId = Math.max(lastTradeId, tradeId);
                trades.put(tradeId, text(event, "i", "L", "l", "n", "N", "m"));
            }
        }
        else if ("outboundAccountPosition".equals(kind))
        {
            event.get("B").forEach((balance) ->
                balances.put(balance.get("a").asString(), text(balance, "f", "l")));
        }
        return kind;
    }

    /** Ask for what happened after the last event that was heard. */
    void catchUp()
    {
        final long firstTradeId = lastTradeId + 1;
        final long firstMs = lastEventMs;
        readOrders("startTime=" + firstMs);
        readTrades(firstTradeId);
        readBalances();
    }

    private void readOrders(final String first)
    {
        JsonNode page = ask("allOrders", SYMBOL + "&limit=" + PAGE + '&' + first);
        while (true)
        {
            page.forEach((order) -> orders.put(order.get("orderId").asLong(), new Change(
                order.get("updateTime").asLong(), text(order, "status", "executedQty", "cummulativeQuoteQty"))));
            if (page.size() < PAGE)
            {
                return;
            }
            page = ask("allOrders",
                SYMBOL + "&limit=" + PAGE + "&startTime=" + page.get(PAGE - 1).get("updateTime").asLong());
        }
    }

    private void readTrades(final long firstTradeId)
    {
        long next = firstTradeId;
        JsonNode page;
        do
        {
            page = ask("myTrades", SYMBOL + "&limit=" + PAGE + "&fromId=" + next);
            for (final JsonNode trade : page)
            {
                final long tradeId = trade.get("id").asLong();
                lastTradeId = Math.max(lastTradeId, tradeId);
                next = tradeId + 1;
                trades.put(tradeId,
                    text(trade, "orderId", "price", "qty", "commission", "commissionAsset", "isMaker"));
            }
        }
        while (page.size() == PAGE);
    }

    private void readBalances()
    {
        ask("account", "").get("balances").forEach((balance) ->
            balances.put(balance.get("asset").asString(), text(balance, "free", "locked")));
    }

    /** It knows what somebody learns who asks what has happened since the last time. */
    void requireComplete(final String where)
    {
        final StreamedAccount asked = new StreamedAccount(owner);
        asked.readOrders("startTime=" + checkedMs);
        asked.readTrades(checkedTradeId + 1);
        asked.readBalances();
        assertEquals(asked.ordersSince(checkedMs), ordersSince(checkedMs), where);
        assertEquals(asked.trades, trades.tailMap(checkedTradeId, false), where);
        assertEquals(asked.balances, balances, where);
        checkedMs = lastEventMs;
        checkedTradeId = lastTradeId;
    }

    private Map<Long, Change> ordersSince(final long timeMs)
    {
        final Map<Long, Change> changed = new TreeMap<>(orders);
        changed.values().removeIf((change) -> change.timeMs <= timeMs);
        return changed;
    }

    int orders()
    {
        return orders.size();
    }

    int trades()
    {
        return trades.size();
    }

    private JsonNode ask(final String route, final String query)
    {
        return read(owner.ask("/api/v3/" + route, query));
    }

    private static String text(final JsonNode node, final String... fields)
    {
        final StringBuilder text = new StringBuilder();
        for (final String field : fields)
        {
            text.append(node.get(field).asString()).append(' ');
        }
        return text.toString();
    }

    private static JsonNode read(final String json)
    {
        try
        {
            return MAPPER.readTree(json);
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(json, ex);
        }
    }
}
