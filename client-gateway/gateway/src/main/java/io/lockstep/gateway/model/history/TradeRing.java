package io.lockstep.gateway.model.history;

import java.util.AbstractList;
import java.util.Objects;

/**
 * A market's latest trades, oldest first, as their fields in one array. As objects they would fill the old generation.
 * Each read makes a copy. Not thread-safe.
 */
public final class TradeRing<T> extends AbstractList<T>
{
    private static final int FIELDS = 6;
    private static final long[] NO_FIELDS = {};

    private final Codec<T> codec;
    private final int maxSize;
    private long[] fields = NO_FIELDS;
    private int head;
    private int size;

    /** Converts between a trade and the six fields from an index on. */
    private interface Codec<T>
    {
        void write(T trade, long[] fields, int at);

        T read(long[] fields, int at);
    }

    private TradeRing(final int maxSize, final Codec<T> codec)
    {
        this.maxSize = maxSize;
        this.codec = codec;
    }

    public static TradeRing<TradeView> ofTrades(final int maxSize)
    {
        return new TradeRing<>(maxSize, new Codec<>()
        {
            @Override
            public void write(final TradeView trade, final long[] fields, final int at)
            {
                fields[at] = trade.tradeId();
                fields[at + 1] = trade.price();
                fields[at + 2] = trade.quantity();
                fields[at + 3] = trade.quoteAmount();
                fields[at + 4] = trade.timeNs();
                fields[at + 5] = trade.buyerIsMaker() ? 1 : 0;
            }

            @Override
            public TradeView read(final long[] fields, final int at)
            {
                return new TradeView(
                    fields[at], fields[at + 1], fields[at + 2], fields[at + 3], fields[at + 4], 0 != fields[at + 5]);
            }
        });
    }

    public static TradeRing<AggregateTrade> ofAggregates(final int maxSize)
    {
        return new TradeRing<>(maxSize, new Codec<>()
        {
            @Override
            public void write(final AggregateTrade trade, final long[] fields, final int at)
            {
                fields[at] = trade.firstTradeId();
                fields[at + 1] = trade.lastTradeId();
                fields[at + 2] = trade.price();
                fields[at + 3] = trade.quantity();
                fields[at + 4] = trade.timeNs();
                fields[at + 5] = trade.buyerIsMaker() ? 1 : 0;
            }

            @Override
            public AggregateTrade read(final long[] fields, final int at)
            {
                return new AggregateTrade(
                    fields[at], fields[at + 1], fields[at + 2], fields[at + 3], fields[at + 4], 0 != fields[at + 5]);
            }
        });
    }

    @Override
    public int size()
    {
        return size;
    }

    public boolean isFull()
    {
        return size >= maxSize;
    }

    @Override
    public T get(final int index)
    {
        return codec.read(fields, fieldOf(Objects.checkIndex(index, size)));
    }

    /** Null if the ring is empty. */
    public T newest()
    {
        return 0 == size ? null : get(size - 1);
    }

    public void replaceNewest(final T trade)
    {
        codec.write(trade, fields, fieldOf(Objects.checkIndex(size - 1, size)));
    }

    /** Grows beyond the limit if it must, because a saved model may have had a higher one. */
    @Override
    public boolean add(final T trade)
    {
        if (size * FIELDS == fields.length)
        {
            final long[] larger = new long[FIELDS * (isFull() ? 2 * size + 1 : Math.min(maxSize, size * 3 / 2 + 2))];
            System.arraycopy(fields, head, larger, 0, fields.length - head);
            System.arraycopy(fields, 0, larger, fields.length - head, head);
            fields = larger;
            head = 0;
        }
        codec.write(trade, fields, fieldOf(size++));
        return true;
    }

    public T removeOldest()
    {
        final T oldest = get(0);
        head = fieldOf(1);
        size--;
        return oldest;
    }

    private int fieldOf(final int index)
    {
        final int field = head + index * FIELDS;
        return field < fields.length ? field : field - fields.length;
    }
}
