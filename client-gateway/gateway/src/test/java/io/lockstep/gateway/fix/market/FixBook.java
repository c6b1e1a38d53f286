package io.lockstep.gateway.fix.market;

import quickfix.Group;
import quickfix.Message;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static io.lockstep.gateway.fix.FixClient.get;
import static io.lockstep.gateway.fix.FixClient.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client's book and trades from the messages of one subscription. It fails on an entry that does not fit. */
final class FixBook
{
    final int depth;
    /** As id, price and quantity. */
    final List<String> trades = new ArrayList<>();
    int incrementCount;
    private final boolean replacesQuotes;
    private final Map<String, TreeMap<BigDecimal, String>> sides =
        Map.of("0", new TreeMap<>(Collections.reverseOrder()), "1", new TreeMap<>());
    private String lastUpdateId;

    /** @param replacesQuotes whether a change replaces the side's only level, as in Binance's best prices. */
    FixBook(final int depth, final boolean replacesQuotes)
    {
        this.depth = depth;
        this.replacesQuotes = replacesQuotes;
    }

    void apply(final Message message)
    {
        final List<Group> entries = message.getGroups(268);
        if ("W".equals(get(message, 35)))
        {
            sides.values().forEach(Map::clear);
            entries.forEach((entry) ->
                sides.get(get(entry, 269)).put(new BigDecimal(get(entry, 270)), get(entry, 271)));
            lastUpdateId = get(message, 25044);
            return;
        }
        assertEquals("X", get(message, 35), () -> text(message));
        incrementCount++;
        if (null != get(entries.get(0), 25043))
        {
            assertEquals(Long.parseLong(lastUpdateId) + 1, Long.parseLong(get(entries.get(0), 25043)));
            lastUpdateId = get(entries.get(0), 25044);
        }
        entries.forEach(this::apply);
    }

    private void apply(final Group entry)
    {
        assertEquals("BTCUSDT", get(entry, 55));
        if ("2".equals(get(entry, 269)))
        {
            trades.add(get(entry, entry.isSetField(278) ? 278 : 1003) + ' ' + get(entry, 270) + ' ' + get(entry, 271));
            return;
        }
        final TreeMap<BigDecimal, String> side = sides.get(get(entry, 269));
        final BigDecimal price = new BigDecimal(get(entry, 270));
        final String action = get(entry, 279);
        final String before = side.remove(replacesQuotes && "1".equals(action) ? side.firstKey() : price);
        assertEquals("0".equals(action), null == before, () -> text(entry));
        if (!"2".equals(action))
        {
            side.put(price, get(entry, 271));
        }
        assertTrue(side.size() <= depth, () -> text(entry));
    }

    /** The levels as the HTTP depth ends with them. */
    String levels()
    {
        return "\"bids\":" + levels("0") + ",\"asks\":" + levels("1") + '}';
    }

    private String levels(final String side)
    {
        return sides.get(side).entrySet().stream()
            .map((level) -> "[\"" + level.getKey() + "\",\"" + level.getValue() + "\"]").toList().toString()
            .replace(" ", "");
    }
}
