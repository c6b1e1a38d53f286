package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Bounds all histories of one kind by two limits: entries per history, and entries in total. At the total limit the
 * longest history loses its oldest entry, so a busy market never evicts the entries of a quiet one. Among equally long
 * histories, the least recently changed one loses the entry, so the entry just added is never evicted. Not thread-safe.
 */
public final class HistoryEvictor<T extends EvictableRecord>
{
    private final int maxEntriesOfOne;
    private final int maxEntries;
    /** Indexed by length: the least recently changed history in the circular list of all histories of that length. */
    private final List<BoundedHistory<T>> byLength = new ArrayList<>();
    private int entryCount;

    public HistoryEvictor(final int maxEntriesOfOne, final int maxEntries)
    {
        this.maxEntriesOfOne = maxEntriesOfOne;
        this.maxEntries = maxEntries;
    }

    public int entryCount()
    {
        return entryCount;
    }

    /** Adds an entry. Returns the evicted entry, which may come from any history, or null. */
    public T add(final BoundedHistory<T> history, final T entry)
    {
        unlink(history);
        history.add(entry);
        link(history);
        entryCount++;
        if (history.size() > maxEntriesOfOne)
        {
            return drop(history);
        }
        return entryCount > maxEntries ? drop(longest()) : null;
    }

    public void remove(final BoundedHistory<T> history)
    {
        unlink(history);
        entryCount -= history.size();
    }

    /** Saves a history, or loads one into an empty history. Returns that history. */
    public BoundedHistory<T> image(
        final ModelSerializer image, final BoundedHistory<T> history, final T placeholder, final UnaryOperator<T> entry)
    {
        history.image(image, placeholder, entry);
        if (image.isReading())
        {
            entryCount += history.size();
            link(history);
        }
        return history;
    }

    private BoundedHistory<T> longest()
    {
        while (null == byLength.get(byLength.size() - 1))
        {
            byLength.remove(byLength.size() - 1);
        }
        return byLength.get(byLength.size() - 1);
    }

    private T drop(final BoundedHistory<T> history)
    {
        unlink(history);
        final T dropped = history.dropOldest();
        link(history);
        entryCount--;
        return dropped;
    }

    private void link(final BoundedHistory<T> history)
    {
        final int length = history.size();
        if (0 == length)
        {
            return;
        }
        while (byLength.size() <= length)
        {
            byLength.add(null);
        }
        final BoundedHistory<T> first = byLength.get(length);
        history.next = null == first ? history : first;
        history.previous = null == first ? history : first.previous;
        history.previous.next = history;
        history.next.previous = history;
        byLength.set(length, history.next);
    }

    private void unlink(final BoundedHistory<T> history)
    {
        final int length = history.size();
        if (0 == length)
        {
            return;
        }
        if (history == byLength.get(length))
        {
            byLength.set(length, history == history.next ? null : history.next);
        }
        history.previous.next = history.next;
        history.next.previous = history.previous;
        history.previous = null;
        history.next = null;
    }
}
