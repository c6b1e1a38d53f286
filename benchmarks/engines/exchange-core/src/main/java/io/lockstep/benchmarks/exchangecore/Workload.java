package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;

import java.io.IOException;
import java.util.Random;

/** Generates the commands of a stream from a fixed seed. Single-threaded. */
final class Workload
{
    private static final long SEED = 1;
    private static final long FUNDS = 1_000_000_000_000_000L;
    private static final long LOWEST_PRICE = 10_000;
    private static final int HIGHEST_LOTS = 100;
    /** On average a book's mid price moves one step per this many commands. */
    private static final int COMMANDS_PER_DRIFT = 100;
    /** On average one in this many limit orders and moves crosses the mid price. */
    private static final int COMMANDS_PER_CROSS = 100;

    private final Random random = new Random(SEED);
    private final WorkloadShape shape;
    private final WorkloadWriter stream;
    private final LiveOrders[] liveOrders;
    private final long[] middles;
    private final long[] nextOrderId;

    Workload(final WorkloadShape shape, final WorkloadWriter stream)
    {
        this.shape = shape;
        this.stream = stream;
        liveOrders = new LiveOrders[shape.symbols()];
        middles = new long[shape.symbols()];
        nextOrderId = new long[shape.symbols()];
        for (int symbol = 0; symbol < shape.symbols(); symbol++)
        {
            liveOrders[symbol] = new LiveOrders();
            middles[symbol] = LOWEST_PRICE + 3L * shape.spread();
            nextOrderId[symbol] = 1;
        }
    }

    void generate() throws IOException
    {
        for (int uid = 1; uid <= WorkloadShape.USERS; uid++)
        {
            stream.addUser(uid, FUNDS);
        }
        if (WorkloadShape.Mix.SWEEP == shape.mix())
        {
            sweep();
            return;
        }
        for (int i = 0; i < shape.depth(); i++)
        {
            placeGtc(i % shape.symbols(), WorkloadWriter.FILL);
        }
        for (int i = 0; i < shape.commands(); i++)
        {
            next(random.nextInt(shape.symbols()));
        }
    }

    /** Generates many makers of rotating users, spread evenly over the prices, and one taker that fills them all. */
    private void sweep() throws IOException
    {
        for (int maker = 0; maker < shape.depth(); maker++)
        {
            final OrderCommand order = stream.begin(OrderCommandType.PLACE_ORDER, WorkloadShape.FIRST_SYMBOL_ID,
                2 + maker % (WorkloadShape.USERS - 1), 1 + maker);
            order.price = LOWEST_PRICE + maker % shape.spread();
            order.size = 1;
            stream.execute(WorkloadWriter.FILL, 0);
        }
        final OrderCommand taker =
            stream.begin(OrderCommandType.PLACE_ORDER, WorkloadShape.FIRST_SYMBOL_ID, 1, 1 + shape.depth());
        taker.orderType = OrderType.IOC;
        taker.action = OrderAction.BID;
        taker.price = LOWEST_PRICE + shape.spread();
        taker.reserveBidPrice = taker.price;
        taker.size = shape.depth();
        stream.execute(WorkloadWriter.BENCH, 0);
    }

    private void next(final int symbol) throws IOException
    {
        if (0 == random.nextInt(COMMANDS_PER_DRIFT))
        {
            middles[symbol] += random.nextBoolean() ? 1 : -1;
        }
        final WorkloadShape.Mix mix = shape.mix();
        final int live = liveOrders[symbol].count();
        final int target = Math.max(2, shape.depth() / shape.symbols());
        final int slack = 1 + target / 20;
        int draw = random.nextInt(WorkloadShape.WHOLE);
        if (live < target - slack && draw >= mix.gtc + mix.ioc + mix.fok || live < 2)
        {
            // The book is too thin, so place an order instead of modifying one.
            placeGtc(symbol, WorkloadWriter.BENCH);
        }
        else if ((draw -= mix.gtc) < 0)
        {
            if (live > target + slack)
            {
                change(symbol, OrderCommandType.CANCEL_ORDER);
            }
            else
            {
                placeGtc(symbol, WorkloadWriter.BENCH);
            }
        }
        else if ((draw -= mix.ioc) < 0)
        {
            placeAcross(symbol, OrderType.IOC);
        }
        else if ((draw -= mix.fok) < 0)
        {
            placeAcross(symbol, OrderType.FOK_BUDGET);
        }
        else
        {
            change(symbol, (draw -= mix.cancel) < 0 ? OrderCommandType.CANCEL_ORDER :
                draw < mix.reduce ? OrderCommandType.REDUCE_ORDER : OrderCommandType.MOVE_ORDER);
        }
    }

    private OrderCommand beginPlace(final int symbol, final OrderType orderType, final boolean isBid)
    {
        final OrderCommand order = stream.begin(OrderCommandType.PLACE_ORDER, WorkloadShape.FIRST_SYMBOL_ID + symbol,
            1 + random.nextInt(WorkloadShape.USERS), nextOrderId[symbol]++);
        order.orderType = orderType;
        order.action = isBid ? OrderAction.BID : OrderAction.ASK;
        order.size = 1 + smallBelow(HIGHEST_LOTS);
        return order;
    }

    private void placeGtc(final int symbol, final int phase) throws IOException
    {
        final boolean isBid = random.nextBoolean();
        final OrderCommand order = beginPlace(symbol, OrderType.GTC, isBid);
        order.price = WorkloadWriter.FILL == phase ? restingPrice(symbol, isBid) : price(symbol, isBid);
        order.reserveBidPrice = isBid ? order.price + 2L * shape.spread() : 0;
        // Track the order before executing it, so that its immediate fills are deducted like any others.
        liveOrders[symbol].add(new LiveOrders.LiveOrder(
            order.orderId, order.uid, isBid, order.reserveBidPrice, order.size));
        execute(order, phase, symbol);
    }

    private void placeAcross(final int symbol, final OrderType orderType) throws IOException
    {
        final boolean isBid = random.nextBoolean();
        final OrderCommand order = beginPlace(symbol, orderType, isBid);
        order.price = OrderType.IOC == orderType ? middles[symbol] + (isBid ? shape.spread() : -shape.spread()) :
            order.size * (middles[symbol] + (isBid ? shape.spread() : -shape.spread()) / 2);
        order.reserveBidPrice = isBid ? order.price : 0;
        execute(order, WorkloadWriter.BENCH, symbol);
    }

    private void change(final int symbol, final OrderCommandType type) throws IOException
    {
        final LiveOrders.LiveOrder order = liveOrders[symbol].pick(random);
        final OrderCommand command =
            stream.begin(type, WorkloadShape.FIRST_SYMBOL_ID + symbol, order.uid, order.orderId);
        if (OrderCommandType.REDUCE_ORDER == type)
        {
            command.size = 1 + random.nextInt((int)order.lots);
        }
        else if (OrderCommandType.MOVE_ORDER == type)
        {
            final long price = price(symbol, order.isBid);
            command.price = order.isBid ? Math.min(price, order.reservePrice) : price;
        }
        execute(command, WorkloadWriter.BENCH, symbol);
    }

    private long price(final int symbol, final boolean isBid)
    {
        return restingPrice(symbol, 0 == random.nextInt(COMMANDS_PER_CROSS) != isBid);
    }

    private long restingPrice(final int symbol, final boolean isBid)
    {
        final long distance = 1 + smallBelow(shape.spread());
        return middles[symbol] + (isBid ? -distance : distance);
    }

    /** Returns a random number below the bound, skewed towards small values. */
    private int smallBelow(final int bound)
    {
        return (int)((long)random.nextInt(bound) * random.nextInt(bound) / bound);
    }

    private void execute(final OrderCommand command, final int phase, final int symbol) throws IOException
    {
        stream.execute(phase, symbol);
        final boolean isResting = OrderCommandType.PLACE_ORDER != command.command || OrderType.GTC == command.orderType;
        for (MatcherTradeEvent event = command.matcherEvent; null != event; event = event.nextEvent)
        {
            if (isResting)
            {
                liveOrders[symbol].take(command.orderId, event.size);
            }
            if (MatcherEventType.TRADE == event.eventType)
            {
                liveOrders[symbol].take(event.matchedOrderId, event.size);
            }
        }
    }
}
