package io.lockstep.client.feed;

import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.feed.FeedInstrumentDecoder;
import io.lockstep.sbe.feed.FeedInstrumentEncoder;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An instrument and its displayed orders. Prices and quantities are mantissas, with the scales of {@link
 * #definition()}. The same object serves the instrument through every recovery. If a new session lacks the instrument,
 * the book is empty and DELISTED.
 */
public final class Book
{
    /** Whether the current command or snapshot has touched this book. */
    boolean isChanged;
    /** Whether the latest snapshot, or an increment after it, has defined the instrument. */
    boolean isDefined;
    private final int instrumentId;
    private final BookPool pool;
    private final PriceLadder bids;
    private final PriceLadder asks;
    private final Long2ObjectHashMap<BookOrder> orders = new Long2ObjectHashMap<>();
    private final UnsafeBuffer definitionBytes = new UnsafeBuffer(new byte[FeedInstrumentDecoder.BLOCK_LENGTH]);
    private final FeedInstrumentDecoder definition = new FeedInstrumentDecoder();
    private String symbol;

    Book(final int instrumentId, final BookPool pool)
    {
        this.instrumentId = instrumentId;
        this.pool = pool;
        this.bids = new PriceLadder(Side.BUY, pool);
        this.asks = new PriceLadder(Side.SELL, pool);
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public String symbol()
    {
        return symbol;
    }

    public InstrumentStatus status()
    {
        return definition().instrumentStatus();
    }

    /** The current rules: assets, scales, tick and lot size, and limits. */
    public FeedInstrumentDecoder definition()
    {
        return definition.wrap(
            definitionBytes, 0, FeedInstrumentDecoder.BLOCK_LENGTH, FeedInstrumentDecoder.SCHEMA_VERSION);
    }

    /** The highest bid for BUY, the lowest ask for SELL, or null if that side is empty. */
    public BookLevel best(final Side side)
    {
        return ladder(side).best();
    }

    /** The order with this id, or null if it is not in the book. */
    public BookOrder order(final long publicOrderId)
    {
        return orders.get(publicOrderId);
    }

    void define(final FeedInstrumentDecoder message)
    {
        definitionBytes.putBytes(0, message.buffer(), message.offset(), FeedInstrumentDecoder.BLOCK_LENGTH);
        symbol = message.symbol();
        isDefined = true;
    }

    void status(final short rawStatus)
    {
        definitionBytes.putByte(FeedInstrumentEncoder.instrumentStatusEncodingOffset(), (byte)rawStatus);
    }

    void add(final long publicOrderId, final Side side, final long price, final long quantity, final boolean isAtFront)
    {
        if (quantity <= 0 || orders.containsKey(publicOrderId))
        {
            throw contradiction("adds", quantity, publicOrderId);
        }
        final BookLevel level = ladder(side).levelAt(price);
        final BookOrder order = pool.acquireOrder();
        order.publicOrderId = publicOrderId;
        order.quantity = quantity;
        level.add(order, isAtFront);
        orders.put(publicOrderId, order);
    }

    void reduce(final long publicOrderId, final long quantity)
    {
        final BookOrder order = orders.get(publicOrderId);
        if (null == order || quantity <= 0 || quantity > order.quantity)
        {
            throw contradiction("removes", quantity, publicOrderId);
        }
        order.quantity -= quantity;
        order.level.quantity -= quantity;
        if (0 == order.quantity)
        {
            remove(order);
        }
    }

    void delete(final long publicOrderId, final long quantity)
    {
        final BookOrder order = orders.get(publicOrderId);
        if (null == order || quantity != order.quantity)
        {
            throw contradiction("deletes", quantity, publicOrderId);
        }
        remove(order);
    }

    void clear()
    {
        while (!orders.isEmpty())
        {
            remove((null == bids.best() ? asks : bids).best().first());
        }
        status(InstrumentStatus.DELISTED.value());
        isDefined = false;
    }

    private void remove(final BookOrder order)
    {
        final BookLevel level = order.level;
        level.remove(order);
        if (0 == level.orderCount())
        {
            ladder(level.side).remove(level);
        }
        orders.remove(order.publicOrderId);
        pool.release(order);
    }

    private PriceLadder ladder(final Side side)
    {
        if (Side.BUY != side && Side.SELL != side)
        {
            throw new IllegalArgumentException("side must be BUY or SELL: " + side);
        }
        return Side.BUY == side ? bids : asks;
    }

    private IllegalStateException contradiction(final String verb, final long quantity, final long publicOrderId)
    {
        final BookOrder order = orders.get(publicOrderId);
        return new IllegalStateException("the feed " + verb + " quantity " + quantity + " of order " + publicOrderId +
            ", but the book of " + symbol + " has " + (null == order ? "no such order" : order.quantity + " of it"));
    }
}
