package io.lockstep.client.feed;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.feed.FeedExchangeStatusEncoder;
import io.lockstep.sbe.feed.FeedInstrumentEncoder;
import io.lockstep.sbe.feed.FeedOrderAddedEncoder;
import io.lockstep.sbe.feed.FeedOrderDeletedEncoder;
import io.lockstep.sbe.feed.FeedOrderExecutedEncoder;
import io.lockstep.sbe.feed.FeedOrderReducedEncoder;
import io.lockstep.sbe.feed.FeedPacketEncoder;
import io.lockstep.sbe.feed.PacketKind;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;

/** A made-up feed of one instrument. Its book is a plain list in time priority, to compare a keeper with. */
public final class FeedScript
{
    public static final int INSTRUMENT_ID = 1;
    private static final int MESSAGES_PER_PACKET = 3;
    private static final MessageHeaderEncoder HEADER = new MessageHeaderEncoder();

    private record Order(long id, Side side, long price, long quantity)
    {
    }

    private final long sessionId;
    private final List<Order> orders = new ArrayList<>();
    private final List<byte[]> messages = new ArrayList<>();
    private long sequence;
    private long lastId;

    public FeedScript(final long sessionId)
    {
        this.sessionId = sessionId;
    }

    public long sequence()
    {
        return sequence;
    }

    public FeedScript add(final Side side, final long price, final long quantity)
    {
        return add(side, price, quantity, false);
    }

    FeedScript add(final Side side, final long price, final long quantity, final boolean isAtFront)
    {
        final Order order = new Order(++lastId, side, price, quantity);
        orders.add(isAtFront ? 0 : orders.size(), order);
        return message(added(order, isAtFront));
    }

    /** Executes a part or all of the order at this index of the time priority. */
    public FeedScript execute(final int index, final long quantity)
    {
        final Order order = shrink(index, quantity);
        return message(encode((buffer) -> new FeedOrderExecutedEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .publicOrderId(order.id).price(order.price).quantity(quantity).tradeId(sequence + 1)
            .instrumentId(INSTRUMENT_ID).side(order.side).limit()));
    }

    FeedScript reduce(final int index, final long quantity)
    {
        final Order order = shrink(index, quantity);
        return message(encode((buffer) -> new FeedOrderReducedEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .publicOrderId(order.id).price(order.price).quantity(quantity).instrumentId(INSTRUMENT_ID)
            .side(order.side).limit()));
    }

    public FeedScript delete(final int index)
    {
        final Order order = orders.remove(index);
        return message(deleted(order.id, order.quantity));
    }

    FeedScript message(final byte[] message)
    {
        messages.add(message);
        return this;
    }

    /** Ends a command, and returns its packets. */
    public List<UnsafeBuffer> command()
    {
        final List<UnsafeBuffer> packets = packets(PacketKind.INCREMENT, messages);
        messages.clear();
        return packets;
    }

    List<UnsafeBuffer> randomCommand(final Random random)
    {
        for (int i = random.nextInt(4) > 0 ? 0 : random.nextInt(8); i >= 0; i--)
        {
            final int index = random.nextInt(80);
            if (index >= orders.size())
            {
                add(random.nextBoolean() ? Side.BUY : Side.SELL, 1 + random.nextInt(30), 1 + random.nextInt(5),
                    0 == random.nextInt(10));
            }
            else if (random.nextBoolean())
            {
                execute(index, 1 + random.nextInt((int)orders.get(index).quantity));
            }
            else if (orders.get(index).quantity > 1 && random.nextBoolean())
            {
                reduce(index, 1);
            }
            else
            {
                delete(index);
            }
        }
        return command();
    }

    public List<UnsafeBuffer> heartbeat()
    {
        return packets(PacketKind.HEARTBEAT, List.of());
    }

    public List<UnsafeBuffer> snapshot()
    {
        final List<byte[]> content = new ArrayList<>(List.of(exchangeStatus(Bool.TRUE), instrument(INSTRUMENT_ID, 1)));
        orders.forEach((order) -> content.add(added(order, false)));
        return packets(PacketKind.SNAPSHOT, content);
    }

    /** The book in the form of {@link #describe(Book)}. */
    public String book()
    {
        return orders.stream().sorted(Comparator.comparing(Order::side)
            .thenComparing((order) -> Side.BUY == order.side ? -order.price : order.price)).toList().toString();
    }

    /** Lists the orders by side, price and queue, and checks the sums of the levels. */
    public static String describe(final Book book)
    {
        final List<Order> found = new ArrayList<>();
        for (final Side side : List.of(Side.BUY, Side.SELL))
        {
            for (BookLevel level = book.best(side); null != level; level = level.next())
            {
                long quantity = 0;
                int count = 0;
                for (BookOrder order = level.first(); null != order; order = order.next())
                {
                    found.add(new Order(order.publicOrderId(), order.side(), order.price(), order.quantity()));
                    quantity += order.quantity();
                    count += order == book.order(order.publicOrderId()) ? 1 : 0;
                }
                if (0 == count || count != level.orderCount() || quantity != level.quantity())
                {
                    return "wrong sums at " + level.price();
                }
            }
        }
        return found.toString();
    }

    static byte[] exchangeStatus(final Bool isOpen)
    {
        return encode((buffer) ->
            new FeedExchangeStatusEncoder().wrapAndApplyHeader(buffer, 0, HEADER).open(isOpen).limit());
    }

    static byte[] instrument(final int instrumentId, final long tickSize)
    {
        return encode((buffer) -> new FeedInstrumentEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .instrumentId(instrumentId).symbol("M" + instrumentId).baseAssetId(1).tickSize(tickSize).lotSize(1)
            .instrumentStatus(InstrumentStatus.TRADING).limit());
    }

    static byte[] deleted(final long publicOrderId, final long quantity)
    {
        return encode((buffer) -> new FeedOrderDeletedEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .publicOrderId(publicOrderId).quantity(quantity).instrumentId(INSTRUMENT_ID).limit());
    }

    static byte[] encode(final ToIntFunction<UnsafeBuffer> encoder)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        return Arrays.copyOf(buffer.byteArray(), encoder.applyAsInt(buffer));
    }

    private static byte[] added(final Order order, final boolean isAtFront)
    {
        return encode((buffer) -> new FeedOrderAddedEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .publicOrderId(order.id).price(order.price).quantity(order.quantity).instrumentId(INSTRUMENT_ID)
            .side(order.side).atFront(isAtFront ? Bool.TRUE : Bool.FALSE).limit());
    }

    private Order shrink(final int index, final long quantity)
    {
        final Order order = orders.remove(index);
        if (order.quantity > quantity)
        {
            orders.add(index, new Order(order.id, order.side, order.price, order.quantity - quantity));
        }
        return order;
    }

    private List<UnsafeBuffer> packets(final PacketKind kind, final List<byte[]> content)
    {
        final List<UnsafeBuffer> packets = new ArrayList<>();
        do
        {
            final int from = packets.size() * MESSAGES_PER_PACKET;
            final int to = Math.min(content.size(), from + MESSAGES_PER_PACKET);
            sequence += PacketKind.INCREMENT == kind ? 1 : 0;
            packets.add(new UnsafeBuffer(encode((buffer) ->
            {
                int limit = new FeedPacketEncoder().wrapAndApplyHeader(buffer, 0, HEADER).sessionId(sessionId)
                    .sequence(sequence).timeNs(1000 * sequence).chunkIndex(packets.size()).messageCount(to - from)
                    .kind(kind).last(to == content.size() ? Bool.TRUE : Bool.FALSE).limit();
                for (final byte[] message : content.subList(from, to))
                {
                    buffer.putBytes(limit, message);
                    limit += message.length;
                }
                return limit;
            })));
        }
        while (packets.size() * MESSAGES_PER_PACKET < content.size());
        return packets;
    }
}
