package io.lockstep.settlement.cql;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One hash shard of the rows, so that several bridges can write in parallel. All rows of an account, or of a market,
 * are in one shard, which preserves their order.
 *
 * @param number from 1.
 * @param count total number of shards.
 */
public record KeyRange(int number, int count)
{
    /** The only shard of an unsharded store. */
    public static final KeyRange ALL = new KeyRange(1, 1);

    /** Hash multiplier that spreads consecutive ids. All bridges must agree on it, so it must never change. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final int SHIFT = 33;

    static List<KeyRange> shards(final int count)
    {
        return IntStream.rangeClosed(1, count).mapToObj((number) -> new KeyRange(number, count)).toList();
    }

    /** Returns the end of a {@link #rowId} that names its shard. It is empty for a common row. */
    static String suffixOf(final String rowId)
    {
        return rowId.substring(rowId.replaceFirst(" [0-9]+/[0-9]+$", "").length());
    }

    boolean isAll()
    {
        return 1 == count;
    }

    boolean contains(final long ownerId)
    {
        return isAll() || (ownerId * MULTIPLIER >>> SHIFT) % count == number - 1;
    }

    /** Returns the key of this shard's own copy of a progress, coverage or lease row. */
    String rowId(final String id)
    {
        return isAll() ? id : id + " " + number + "/" + count;
    }
}
