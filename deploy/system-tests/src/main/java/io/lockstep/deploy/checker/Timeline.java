package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The successive values of an order or a balance. If a command changes the value several times, clients may see only
 * the last of these values.
 */
final class Timeline<T>
{
    record Entry<T>(RecordedCommand command, T value)
    {
    }

    final List<Entry<T>> entries = new ArrayList<>();

    void add(final RecordedCommand command, final T value)
    {
        entries.add(new Entry<>(command, value));
    }

    T last()
    {
        return entries.getLast().value();
    }

    /** Returns the index of the value in force once this command is applied, or 0 if the timeline begins later. */
    int indexAt(final long commandSeq)
    {
        int low = 0;
        int high = entries.size() - 1;
        while (low < high)
        {
            final int middle = (low + high + 1) >>> 1;
            if (entries.get(middle).command().firstSeq <= commandSeq)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns true if the value after this command, or after any later command, matches. */
    boolean heldSince(final long commandSeq, final Predicate<T> matcher)
    {
        for (int i = indexAt(commandSeq); i < entries.size(); i++)
        {
            final boolean endsCommand =
                i + 1 == entries.size() || entries.get(i + 1).command() != entries.get(i).command();
            if (endsCommand && matcher.test(entries.get(i).value()))
            {
                return true;
            }
        }
        return false;
    }
}
