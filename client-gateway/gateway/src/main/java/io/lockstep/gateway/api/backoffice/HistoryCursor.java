package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.projection.Instrument;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Pages backwards through history whose ids grow with time. The model and the store select by time, and many entries
 * may have the same timestamp. So the cursor holds the last entry's id and millisecond, and how many entries of that
 * millisecond earlier pages have returned. The next query asks for that many extra entries, and filters them out by id.
 */
final class HistoryCursor<T>
{
    static final int LENGTH = 3;

    private static final int MAX_TIES = 100_000;
    private static final long NS_PER_MS = 1_000_000;

    private final PageRequest page;
    private final long beforeId;
    private final long timeMs;
    private final int ties;
    private final ToLongFunction<T> idOf;
    private final ToLongFunction<T> timeNsOf;

    HistoryCursor(final PageRequest page, final ToLongFunction<T> idOf, final ToLongFunction<T> timeNsOf)
    {
        final long[] cursor = page.cursor();
        if (cursor[1] >= Long.MAX_VALUE / NS_PER_MS || cursor[2] > MAX_TIES)
        {
            throw PageRequest.badCursor();
        }
        this.page = page;
        this.beforeId = 0 == cursor[0] ? Long.MAX_VALUE : cursor[0];
        this.timeMs = cursor[1];
        this.ties = (int)cursor[2];
        this.idOf = idOf;
        this.timeNsOf = timeNsOf;
    }

    /** Selects enough of the newest entries to fill the page and to see whether another follows. */
    HistoryQuery query(final Instrument instrument, final TimeRange range)
    {
        final long endNs = Long.MAX_VALUE == beforeId ? range.endNs() :
            Math.min(range.endNs(), (timeMs + 1) * NS_PER_MS - 1);

        return new HistoryQuery(
            null == instrument ? HistoryQuery.EVERYWHERE : instrument.instrumentId(), HistoryQuery.ANY_ORDER, 0,
            Math.max(0, range.startNs()), endNs, false, false, page.limit() + ties + 1);
    }

    /** Replies with the page. The entries may be in any order; of two with one id, the first counts. */
    void reply(final List<T> found, final String incomplete, final BiConsumer<JsonWriter, T> fields)
    {
        final NavigableMap<Long, T> byId = new TreeMap<>();
        found.forEach((entry) -> byId.putIfAbsent(idOf.applyAsLong(entry), entry));
        final List<T> entries = List.copyOf(byId.headMap(beforeId, false).descendingMap().values());
        page.replyFirst(entries, (last) ->
        {
            final long lastMs = timeMsOf(last);
            final long shown = entries.stream().limit(page.limit()).filter((it) -> lastMs == timeMsOf(it)).count();
            return PageRequest.cursorOf(idOf.applyAsLong(last), lastMs, shown + (lastMs == timeMs ? ties : 0));
        }, incomplete, fields);
    }

    private long timeMsOf(final T entry)
    {
        return timeNsOf.applyAsLong(entry) / NS_PER_MS;
    }
}
