package io.lockstep.settlement.loss;

import java.util.List;
import java.util.stream.Stream;

/** Consecutive events, including both ends. */
record EventRange(long firstSeq, long lastSeq)
{
    /** Parses {@link #toString}. */
    static EventRange of(final String text)
    {
        final String[] ends = text.split("-");
        return new EventRange(Long.parseLong(ends[0]), Long.parseLong(ends[1]));
    }

    boolean contains(final long eventSeq)
    {
        return firstSeq <= eventSeq && eventSeq <= lastSeq;
    }

    /** Returns the parts of this range that lie in none of the others. */
    List<EventRange> without(final List<EventRange> others)
    {
        List<EventRange> parts = List.of(this);
        for (final EventRange other : others)
        {
            parts = parts.stream().flatMap((part) -> part.without(other)).toList();
        }
        return parts;
    }

    private Stream<EventRange> without(final EventRange other)
    {
        return Stream.of(new EventRange(firstSeq, Math.min(lastSeq, other.firstSeq - 1)),
            new EventRange(Math.max(firstSeq, other.lastSeq + 1), lastSeq))
            .filter((part) -> part.firstSeq <= part.lastSeq);
    }

    @Override
    public String toString()
    {
        return firstSeq + "-" + lastSeq;
    }
}
