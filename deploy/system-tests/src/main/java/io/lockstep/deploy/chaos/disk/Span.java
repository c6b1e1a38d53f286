package io.lockstep.deploy.chaos.disk;

/** The positions of a recording from {@code from}, inclusive, to {@code to}, exclusive. */
public record Span(long from, long to)
{
    public static final Span ALL = new Span(0, Long.MAX_VALUE);

    boolean contains(final long position, final int length)
    {
        return from <= position && position + length <= to;
    }

    /** One of {@code count} equal parts, with a gap of the same length between neighbours. */
    public Span part(final int index, final int count)
    {
        final long length = Math.max(0, to - from) / (2 * count - 1);
        return new Span(from + 2 * index * length, from + (2 * index + 1) * length);
    }
}
