package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.history.HistoryPage;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The store queries of one back-office request. Unlike a customer's page, which fails if entries are missing, a
 * back-office page returns the known entries with a note on the missing ones. Every call may block. Not thread-safe.
 */
public final class StoreLookup
{
    private final HistoryStore store;
    private final long chainId;
    /** The kinds of entries that may be missing from the answer, grouped by cause. */
    private final Map<String, Set<String>> gaps = new LinkedHashMap<>();
    private Boolean isThere;

    /** The store is null if none is configured. */
    StoreLookup(final HistoryStore store, final long chainId)
    {
        this.store = store;
        this.chainId = chainId;
    }

    public long chainId()
    {
        return chainId;
    }

    /** The newest entry that the model has evicted from a page's history. */
    public HistoryStore.Dropped droppedFrom(final HistoryPage<?> page)
    {
        return new HistoryStore.Dropped(chainId, page.lastDroppedEventSeq(), page.lastDroppedNs());
    }

    /** Runs a query. If the store cannot answer it, notes that {@code subject} may be missing, and falls back. */
    public <T> T ask(final String subject, final Function<HistoryStore, T> query, final T fallback)
    {
        isThere = null == isThere ? null != store && store.isThere() : isThere;
        if (!isThere)
        {
            missing(subject, null == store ? "this gateway has no CQL store" : "the CQL store cannot be reached");
            return fallback;
        }
        try
        {
            return query.apply(store);
        }
        catch (final ApiException ex)
        {
            missing(subject, ex.detail());
            return fallback;
        }
    }

    public void missing(final String subject, final String cause)
    {
        gaps.computeIfAbsent(cause, (key) -> new LinkedHashSet<>()).add(subject);
    }

    /** Says which entries may be missing, and why; null if the answer is complete. */
    public String incomplete()
    {
        return gaps.isEmpty() ? null : gaps.entrySet().stream()
            .map((gap) -> String.join(" and ", gap.getValue()) + " may be missing: " + gap.getKey())
            .collect(Collectors.joining("; "));
    }
}
