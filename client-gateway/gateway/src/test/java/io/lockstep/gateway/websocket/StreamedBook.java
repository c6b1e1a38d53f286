package io.lockstep.gateway.websocket;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client's local order book, kept as the Binance API prescribes: an HTTP snapshot plus every later depth update. */
final class StreamedBook
{
    private static final Pattern SNAPSHOT = Pattern.compile(
        "^\\{\"lastUpdateId\":([0-9]+),\"bids\":(\\[.*]),\"asks\":(\\[.*])}$");
    private static final Pattern UPDATE = Pattern.compile(
        "^\\{\"e\":\"depthUpdate\",\"E\":[0-9]+,\"s\":\"BTCUSDT\",\"U\":([0-9]+),\"u\":([0-9]+)," +
        "\"b\":(\\[.*]),\"a\":(\\[.*])}$");
    private static final Pattern LEVEL = Pattern.compile("\\[\"([0-9.]+)\",\"([0-9.]+)\"]");

    private final Map<BigDecimal, BigDecimal> bids = new TreeMap<>(Collections.reverseOrder());
    private final Map<BigDecimal, BigDecimal> asks = new TreeMap<>();
    private long lastUpdateId;
    private boolean isContinued;

    StreamedBook(final String snapshot)
    {
        final Matcher parts = parse(SNAPSHOT, snapshot);
        lastUpdateId = Long.parseLong(parts.group(1));
        apply(bids, parts.group(2));
        apply(asks, parts.group(3));
    }

    /** The first update that counts reaches back to the snapshot; each that follows begins where the last one ended. */
    void update(final String message)
    {
        final Matcher parts = parse(UPDATE, message);
        final long first = Long.parseLong(parts.group(1));
        final long last = Long.parseLong(parts.group(2));
        if (last <= lastUpdateId && !isContinued)
        {
            return;
        }
        assertTrue(isContinued ? first == lastUpdateId + 1 : first <= lastUpdateId + 1,
            "a gap after " + lastUpdateId + ": " + message);
        assertTrue(last >= first, message);
        isContinued = true;
        lastUpdateId = last;
        apply(bids, parts.group(3));
        apply(asks, parts.group(4));
    }

    void requireSameAs(final String snapshot, final String where)
    {
        final StreamedBook other = new StreamedBook(snapshot);
        assertEquals(other.bids, bids, where);
        assertEquals(other.asks, asks, where);
        assertEquals(other.lastUpdateId, lastUpdateId, where);
    }

    boolean hasReached(final long updateId)
    {
        return lastUpdateId >= updateId;
    }

    int levels()
    {
        return bids.size() + asks.size();
    }

    private static Matcher parse(final Pattern pattern, final String text)
    {
        final Matcher matcher = pattern.matcher(text);
        assertTrue(matcher.matches(), text);
        return matcher;
    }

    private static void apply(final Map<BigDecimal, BigDecimal> side, final String levels)
    {
        final Matcher level = LEVEL.matcher(levels);
        while (level.find())
        {
            final BigDecimal quantity = new BigDecimal(level.group(2));
            if (0 == quantity.signum())
            {
                side.remove(new BigDecimal(level.group(1)));
            }
            else
            {
                side.put(new BigDecimal(level.group(1)), quantity);
            }
        }
    }
}
