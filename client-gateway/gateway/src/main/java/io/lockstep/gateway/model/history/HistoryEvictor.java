package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;
import org.agrona.collections.IntArrayList;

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
    static final int NONE = -1;

    private final int maxEntriesOfOne;
    private final int maxEntries;
    private final RingLayout<T> layout;
    /** The histories that have entries, by handle. */
    private final List<BoundedHistory<T>> histories = new ArrayList<>();
    private final IntArrayList freeHandles = new IntArrayList();
    /**
     * The next and the previous handle in the circular list of all histories of one length. These are ints, because
     * updating references would dirty so many entries of the GC's card table that each young collection would scan all
     * histories.
     */
    private final IntArrayList links = new IntArrayList();
    /** The least recently changed history of each length. */
    private final IntArrayList firstByLength = new IntArrayList();
    private int entryCount;

    public HistoryEvictor(final int maxEntriesOfOne, final int maxEntries)
    {
        this(maxEntriesOfOne, maxEntries, RingLayout.ofReferences());
    }

    public HistoryEvictor(final int maxEntriesOfOne, final int maxEntries, final RingLayout<T> layout)
    {
        this.layout = layout;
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
        history.layOut(layout);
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
        if (0 != history.size())
        {
            unlink(history);
            unregister(history);
            entryCount -= history.size();
        }
    }

    /** Saves a history, or loads one into an empty history. Returns that history. */
    public BoundedHistory<T> image(
        final ModelSerializer image, final BoundedHistory<T> history, final T placeholder, final UnaryOperator<T> entry)
    {
        history.layOut(layout);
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
        while (NONE == firstByLength.getInt(firstByLength.size() - 1))
        {
            firstByLength.removeAt(firstByLength.size() - 1);
        }
        return histories.get(firstByLength.getInt(firstByLength.size() - 1));
    }

    private T drop(final BoundedHistory<T> history)
    {
        unlink(history);
        final T dropped = history.dropOldest();
        if (0 == history.size())
        {
            unregister(history);
        }
        link(history);
        entryCount--;
        return dropped;
    }

    private void register(final BoundedHistory<T> history)
    {
        if (freeHandles.isEmpty())
        {
            freeHandles.pushInt(histories.size());
            histories.add(null);
            links.addInt(NONE);
            links.addInt(NONE);
        }
        history.handle = freeHandles.popInt();
        histories.set(history.handle, history);
    }

    private void unregister(final BoundedHistory<T> history)
    {
        histories.set(history.handle, null);
        freeHandles.pushInt(history.handle);
        history.handle = NONE;
    }

    private void link(final BoundedHistory<T> history)
    {
        final int length = history.size();
        if (0 == length)
        {
            return;
        }
        if (NONE == history.handle)
        {
            register(history);
        }
        while (firstByLength.size() <= length)
        {
            firstByLength.addInt(NONE);
        }
        final int first = firstByLength.getInt(length);
        if (NONE == first)
        {
            firstByLength.setInt(length, history.handle);
            connect(history.handle, history.handle);
        }
        else
        {
            connect(previous(first), history.handle);
            connect(history.handle, first);
        }
    }

    private void unlink(final BoundedHistory<T> history)
    {
        final int length = history.size();
        if (0 == length)
        {
            return;
        }
        final int next = next(history.handle);
        if (history.handle == firstByLength.getInt(length))
        {
            firstByLength.setInt(length, history.handle == next ? NONE : next);
        }
        connect(previous(history.handle), next);
    }

    private void connect(final int earlier, final int later)
    {
        links.setInt(2 * earlier, later);
        links.setInt(2 * later + 1, earlier);
    }

    private int next(final int handle)
    {
        return links.getInt(2 * handle);
    }

    private int previous(final int handle)
    {
        return links.getInt(2 * handle + 1);
    }
}
