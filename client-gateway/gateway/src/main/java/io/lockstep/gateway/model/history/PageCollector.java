package io.lockstep.gateway.model.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Collects one page of an account's orders or trades across its markets, in memory proportional to the page. */
public final class PageCollector<T extends EvictableRecord>
{
    private static final Comparator<EvictableRecord> BY_ID = Comparator.comparingLong(EvictableRecord::entryId);
    private static final Comparator<EvictableRecord> BY_TIME =
        Comparator.comparingLong(EvictableRecord::timeNs).thenComparing(BY_ID);
    private static final long MAX_SURPLUS = 4_096;

    private final HistoryQuery query;
    private final List<T> entries = new ArrayList<>();
    private final List<Source<T>> sources = new ArrayList<>();

    private record Source<T extends EvictableRecord>(BoundedHistory<? extends T> history, boolean hasAllWanted)
    {
    }

    public PageCollector(final HistoryQuery query)
    {
        this.query = query;
    }

    public void add(final T entry)
    {
        if (query.isWanted(entry))
        {
            entries.add(entry);
            if (entries.size() > query.limit() + MAX_SURPLUS)
            {
                trim();
            }
        }
    }

    /** Adds a history. Unless it is known to have all wanted entries, its evictions can make the page incomplete. */
    public void add(final BoundedHistory<? extends T> history, final boolean hasAllWanted)
    {
        history.entries().forEach(this::add);
        sources.add(new Source<>(history, hasAllWanted));
    }

    private void trim()
    {
        entries.sort(query.isByTime() ? BY_TIME : BY_ID);
        final int surplus = Math.max(0, entries.size() - query.limit());
        final int begin = query.isOldestFirst() ? entries.size() - surplus : 0;
        entries.subList(begin, begin + surplus).clear();
    }

    public <R> HistoryPage<R> page(final Function<T, R> mapper)
    {
        trim();
        final T oldest = entries.size() == query.limit() ? entries.get(0) : null;
        boolean isWhole = true;
        long droppedId = 0;
        long droppedNs = 0;
        long droppedEventSeq = 0;
        for (final Source<T> source : sources)
        {
            final BoundedHistory<? extends T> history = source.history();
            isWhole &= source.hasAllWanted() || !history.mayHaveDropped(query, oldest);
            droppedId = Math.max(droppedId, history.highestDroppedId());
            droppedNs = Math.max(droppedNs, history.lastDroppedNs());
            droppedEventSeq = Math.max(droppedEventSeq, history.lastDroppedEventSeq());
        }
        return new HistoryPage<>(entries.stream().map(mapper).toList(), isWhole, droppedId, droppedNs, droppedEventSeq);
    }
}
