package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.projection.compact.CompactLayout;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The events up to which the bridge has written all its tables, and the compact layout. Either is {@link #ABSENT} if
 * the store has no such position of this exchange.
 */
record StoredPositions(long mainSeq, long compactSeq)
{
    private static final long ABSENT = -1;
    private static final String MAIN = "main";

    static StoredPositions read(final StoreSession store, final long chainId)
    {
        final Map<String, Long> positions = new HashMap<>();
        final Iterator<Row> rows = store.select(
            "id, chain_id, event_seq FROM KS.settlement_progress WHERE id IN ?",
            List.of(MAIN, CompactLayout.PROGRESS_ID));
        Iterators.filter(rows, (row) -> chainId == Long.parseUnsignedLong(row.getString(1)))
            .forEachRemaining((row) -> positions.put(row.getString(0), row.getLong(2)));
        return new StoredPositions(
            positions.getOrDefault(MAIN, ABSENT), positions.getOrDefault(CompactLayout.PROGRESS_ID, ABSENT));
    }

    boolean hasCompact()
    {
        return ABSENT != compactSeq;
    }

    /** Returns the main position, and throws a retryable error if that is before {@code dropped}. */
    long requireMain(final Dropped dropped)
    {
        if (ABSENT == mainSeq)
        {
            throw ApiErrors.busy("the store holds nothing of this exchange yet");
        }
        if (mainSeq < dropped.eventSeq())
        {
            throw behind(mainSeq, dropped);
        }
        return mainSeq;
    }

    /**
     * Returns true if the compact layout should answer a query, and false for the wide one. Throws if neither can. A
     * compact layout that lags behind the main position is either disabled or still being filled, so it is the second
     * choice.
     *
     * @param requireWide throws unless the wide tables are complete up to the main position.
     */
    boolean choosesCompact(final Dropped dropped, final LongConsumer requireWide)
    {
        final boolean isCovered = compactSeq >= dropped.eventSeq();
        if (isCovered && compactSeq >= mainSeq)
        {
            return true;
        }
        try
        {
            requireWide.accept(requireMain(dropped));
            return false;
        }
        catch (final ApiException ex)
        {
            if (!isCovered)
            {
                throw hasCompact() ? behind(compactSeq, dropped) : ex;
            }
            return true;
        }
    }

    private static RuntimeException behind(final long eventSeq, final Dropped dropped)
    {
        return ApiErrors.busy("the store has the events up to " + eventSeq + ", this needs " +
            (Long.MAX_VALUE == dropped.eventSeq() ? "later ones" : "those up to " + dropped.eventSeq()));
    }
}
