package io.lockstep.projection.compact;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds orders and lists by their client ids, without a row for each and without a scan of the history.
 * <p>
 * Level 0 divides the events into spans, and a span's ids into shards by their hash. Each further level has spans that
 * are 16 times as long, and 16 times the shards, so all partitions have about the same size. After a span has ended,
 * its partitions are copied to the next level one by one, on a schedule that follows from the event numbers. A look-up
 * therefore reads at most two partitions of each level.
 */
public final class ClientIdIndex
{
    private static final int FAN_OUT_BITS = 4;
    private static final int FIRST_SHARD_BITS = 5;
    /** Each level copies one partition every 2^TICK_BITS events. */
    private static final int TICK_BITS = 13;
    private static final int MAX_ENTRY_BYTES = Long.BYTES + 3 * 10;

    private ClientIdIndex()
    {
    }

    /** Identifies a client id: its hash, and the account and instrument within which it is unique. */
    public record Name(long hash, long accountId, int instrumentId)
    {
    }

    public static long hash(final long accountId, final String clientId, final boolean isList)
    {
        long hash = mix(2 * accountId + (isList ? 1 : 0));
        for (int i = 0; i < clientId.length(); i++)
        {
            hash = mix(hash + clientId.charAt(i));
        }
        return hash;
    }

    /** SplitMix64. */
    private static long mix(final long value)
    {
        long bits = value + 0x9E3779B97F4A7C15L;
        bits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    private static int shardBits(final long level)
    {
        return FIRST_SHARD_BITS + FAN_OUT_BITS * (int)level;
    }

    private static long shardOf(final long level, final long hash)
    {
        return hash >>> (Long.SIZE - shardBits(level));
    }

    static long spanOf(final long level, final long eventSeq)
    {
        return eventSeq >> (TICK_BITS + shardBits(level));
    }

    private static long firstSeqOf(final long level, final long span)
    {
        return span << (TICK_BITS + shardBits(level));
    }

    /**
     * Returns the id of the latest order or list with this hash in each market.
     *
     * @param windowSeq the first event of a window. Only earlier events count, and their rows must be stored.
     */
    public static Map<Integer, Long> find(
        final RowSource store, final long accountId, final long hash, final long windowSeq)
    {
        final Map<CompactKey, Long> endSeqs = new LinkedHashMap<>();
        long endSeq = windowSeq;
        for (int level = 0; endSeq > 0; level++)
        {
            final long shard = shardOf(level, hash);
            final long firstUncopied = Math.max(0, (windowSeq >> TICK_BITS) - shard >> shardBits(level));
            for (long span = firstUncopied; span <= spanOf(level, endSeq - 1); span++)
            {
                endSeqs.put(CompactKey.of(CompactTable.CLIENT_IDS, level, span, shard), endSeq);
            }
            endSeq = firstSeqOf(level, firstUncopied);
        }
        final Map<Long, CompactRow> oldestFirst = new TreeMap<>();
        for (final CompactRow row : store.read(List.copyOf(endSeqs.keySet())))
        {
            final long[] key = row.key().values();
            if (row.key().last() < endSeqs.get(CompactKey.of(CompactTable.CLIENT_IDS, key[0], key[1], key[2])))
            {
                oldestFirst.put(row.key().last(), row);
            }
        }
        final Map<Integer, Long> ids = new HashMap<>();
        for (final CompactRow row : oldestFirst.values())
        {
            final ByteBuffer body = row.body();
            while (body.hasRemaining())
            {
                final Name name = nameAt(body);
                final long id = numberAt(body);
                if (hash == name.hash && accountId == name.accountId)
                {
                    ids.put(name.instrumentId, id);
                }
            }
        }
        return ids;
    }

    /**
     * Returns the partitions to copy when the window of these events closes. Each comes after the partitions that are
     * copied into it.
     */
    static List<CompactKey> due(final long windowSeq, final long nextWindowSeq)
    {
        final List<CompactKey> partitions = new ArrayList<>();
        for (long tick = (windowSeq >> TICK_BITS) + 1; tick <= nextWindowSeq >> TICK_BITS; tick++)
        {
            for (int level = 0; tick >> shardBits(level) > 0; level++)
            {
                partitions.add(CompactKey.of(CompactTable.CLIENT_IDS,
                    level, (tick >> shardBits(level)) - 1, tick & (1L << shardBits(level)) - 1));
            }
        }
        return partitions;
    }

    /** Copies a partition's entries to the next level. */
    static void copy(
        final CompactKey partition,
        final Collection<CompactRow> rows,
        final long eventSeq,
        final long timeNs,
        final Consumer<CompactRow> target)
    {
        final Map<Long, CompactRow> oldestFirst = new TreeMap<>();
        rows.forEach((row) -> oldestFirst.put(row.key().last(), row));
        final Map<Name, Long> ids = new LinkedHashMap<>();
        for (final CompactRow row : oldestFirst.values())
        {
            final ByteBuffer body = row.body();
            while (body.hasRemaining())
            {
                ids.put(nameAt(body), numberAt(body));
            }
        }
        final long level = partition.values()[0];
        write(level + 1, firstSeqOf(level, partition.values()[1]), ids, eventSeq, timeNs, target);
    }

    /** Writes a row for each shard. The ids are those of events from {@code firstSeq} on, within one span. */
    static void write(
        final long level,
        final long firstSeq,
        final Map<Name, Long> ids,
        final long eventSeq,
        final long timeNs,
        final Consumer<CompactRow> target)
    {
        final Map<Long, List<Map.Entry<Name, Long>>> shards = new TreeMap<>();
        ids.entrySet().forEach((entry) ->
            shards.computeIfAbsent(shardOf(level, entry.getKey().hash), (shard) -> new ArrayList<>()).add(entry));
        shards.forEach((shard, entries) ->
        {
            final ByteBuffer body =
                ByteBuffer.allocate(entries.size() * MAX_ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (final Map.Entry<Name, Long> entry : entries)
            {
                body.putLong(entry.getKey().hash);
                putNumber(body, entry.getKey().accountId);
                putNumber(body, entry.getKey().instrumentId);
                putNumber(body, entry.getValue());
            }
            target.accept(CompactRow.of(
                CompactKey.of(CompactTable.CLIENT_IDS, level, spanOf(level, firstSeq), shard, firstSeq),
                eventSeq, timeNs, body.array(), body.position()));
        });
    }

    private static Name nameAt(final ByteBuffer body)
    {
        return new Name(body.getLong(), numberAt(body), (int)numberAt(body));
    }

    /** Unsigned LEB128. */
    private static void putNumber(final ByteBuffer body, final long number)
    {
        long rest = number;
        for (; 0 != rest >>> 7; rest >>>= 7)
        {
            body.put((byte)(rest | 0x80));
        }
        body.put((byte)rest);
    }

    private static long numberAt(final ByteBuffer body)
    {
        long number = 0;
        byte next = -1;
        for (int shift = 0; next < 0; shift += 7)
        {
            next = body.get();
            number |= (next & 0x7FL) << shift;
        }
        return number;
    }
}
