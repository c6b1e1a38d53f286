package io.lockstep.gateway.model.history;

import java.util.List;

/**
 * A page of history, with the bounds of the evicted entries.
 *
 * @param entries oldest first.
 * @param isWhole false if evicted entries could belong to the page.
 * @param lastDroppedId no entry with a higher id was evicted.
 * @param lastDroppedNs no entry with a later epoch time was evicted.
 * @param lastDroppedEventSeq no entry changed by a later event was evicted.
 */
public record HistoryPage<T>(
    List<T> entries, boolean isWhole, long lastDroppedId, long lastDroppedNs, long lastDroppedEventSeq)
{
}
