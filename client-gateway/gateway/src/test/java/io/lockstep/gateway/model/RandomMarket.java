package io.lockstep.gateway.model;

import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Random trading on a naive reference book, which queues displayed quantities by the matching rules and emits the
 * resulting events.
 */
public final class RandomMarket
{
    private static final int ACCOUNTS = 3;
    private static final long BASE_PRICE = 5_000_000;

    private final EventScript script;
    private final Random random;
    private final Map<Side, TreeMap<Long, List<Resting>>> book = Map.of(
        Side.BUY, new TreeMap<>((a, b) -> Long.compare(b, a)), Side.SELL, new TreeMap<>());
    private final List<Resting> waiting = new ArrayList<>();
    private long nextOrderId = 1;
    private long nextTradeId = 1;
    private int secondParts;
    private int decrements;
    private int amendments;
    private int triggers;

    private static final class Resting
    {
        private long orderId;
        private long accountId;
        private Side side;
        private long price;
        private long leaves;
        private long shown;
        private long display;

        private long nextShown()
        {
            return OrderInfo.NONE == display ? leaves : Math.min(display, leaves);
        }
    }

    public RandomMarket(final EventScript script, final Random random)
    {
        this.script = script;
        this.random = random;
    }

    /** One command. */
    public void step()
    {
        switch (random.nextInt(11))
        {
            case 0 -> cancel();
            case 1 -> amend();
            case 2 -> replace();
            case 3 -> placeWaiting();
            case 4 -> triggerOne();
            case 5 -> move();
            default -> place(order(random.nextInt(3) == 0));
        }
    }

    /** How often the rarer things have happened. */
    Map<String, Integer> counts()
    {
        return Map.of(
            "second parts", secondParts, "decrements", decrements, "amendments", amendments, "triggers", triggers);
    }

    private Resting order(final boolean isIceberg)
    {
        final Resting order = new Resting();
        order.orderId = nextOrderId++;
        order.accountId = 1001 + random.nextInt(ACCOUNTS);
        order.side = random.nextBoolean() ? Side.BUY : Side.SELL;
        order.price = BASE_PRICE + random.nextInt(5);
        order.leaves = 2 + random.nextInt(30);
        order.display = isIceberg ? 1 + random.nextInt((int)order.leaves - 1) : OrderInfo.NONE;
        return order;
    }

    private void place(final Resting order)
    {
        script.more();
        if (OrderInfo.NONE == order.display)
        {
            script.limit(order.orderId, order.accountId, order.side, TimeInForce.GTC, order.price, order.leaves,
                "o" + order.orderId);
        }
        else
        {
            script.iceberg(order.orderId, order.accountId, order.side, order.price, order.leaves, order.display);
        }
        match(order);
        endCommand();
    }

    /** Something that changes no order ends the command. */
    private void endCommand()
    {
        script.stateHash();
    }

    private void match(final Resting taker)
    {
        final TreeMap<Long, List<Resting>> opposite = book.get(Side.BUY == taker.side ? Side.SELL : Side.BUY);
        while (taker.leaves > 0 && !opposite.isEmpty() && (Side.BUY == taker.side ?
            opposite.firstKey() <= taker.price : opposite.firstKey() >= taker.price))
        {
            final List<Resting> level = opposite.firstEntry().getValue();
            final Resting maker = level.get(0);
            final long quantity = Math.min(taker.leaves, maker.shown);
            maker.shown -= quantity;
            maker.leaves -= quantity;
            taker.leaves -= quantity;
            if (maker.accountId == taker.accountId)
            {
                decrements++;
                decrement(maker, quantity);
                decrement(taker, quantity);
            }
            else
            {
                trade(taker, maker, quantity);
            }
            if (0 == maker.shown)
            {
                level.remove(0);
                if (maker.leaves > 0)
                {
                    secondParts++;
                    maker.shown = maker.nextShown();
                    level.add(maker);
                }
            }
            if (level.isEmpty())
            {
                opposite.remove(opposite.firstKey());
            }
        }
        if (taker.leaves > 0)
        {
            taker.shown = taker.nextShown();
            book.get(taker.side).computeIfAbsent(taker.price, (price) -> new ArrayList<>()).add(taker);
        }
    }

    private void trade(final Resting taker, final Resting maker, final long quantity)
    {
        final Resting buyer = Side.BUY == taker.side ? taker : maker;
        final Resting seller = buyer == taker ? maker : taker;
        script.more().trade(nextTradeId++, buyer.orderId, buyer.accountId, seller.orderId, seller.accountId,
            maker.price, quantity, taker.side);
    }

    private void decrement(final Resting order, final long quantity)
    {
        script.more();
        if (order.leaves > 0)
        {
            script.reduced(order.orderId, order.accountId, order.side, quantity, CloseReason.SELF_TRADE);
        }
        else
        {
            script.closed(order.orderId, order.accountId, order.side, OrderStatus.EXPIRED, CloseReason.SELF_TRADE, 0,
                0, 1);
        }
    }

    private Resting any()
    {
        final List<Resting> all = new ArrayList<>();
        book.values().forEach((side) -> side.values().forEach(all::addAll));
        return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
    }

    private void remove(final Resting order)
    {
        final TreeMap<Long, List<Resting>> side = book.get(order.side);
        side.get(order.price).remove(order);
        if (side.get(order.price).isEmpty())
        {
            side.remove(order.price);
        }
    }

    private void cancel()
    {
        final Resting order = any();
        if (null != order)
        {
            remove(order);
            script.closed(order.orderId, order.accountId, order.side, OrderStatus.CANCELED, CloseReason.USER_REQUEST,
                0, 0, 1);
        }
    }

    /** Of an iceberg the hidden part goes first. */
    private void amend()
    {
        final Resting order = any();
        if (null != order && order.leaves > 1)
        {
            amendments++;
            final long quantity = 1 + random.nextInt((int)order.leaves - 1);
            final long hidden = order.leaves - order.shown;
            order.leaves -= quantity;
            order.shown -= Math.max(0, quantity - hidden);
            script.reduced(order.orderId, order.accountId, order.side, quantity, CloseReason.USER_REQUEST);
        }
    }

    private void replace()
    {
        final Resting old = any();
        if (null != old)
        {
            remove(old);
            final Resting order = order(false);
            order.accountId = old.accountId;
            order.side = old.side;
            script.more().replaced(order.orderId, old.orderId, order.accountId, order.side, TimeInForce.GTC,
                order.price, order.leaves);
            match(order);
            endCommand();
        }
    }

    /** What is hidden of an iceberg comes with it, and it shows a part anew. */
    private void move()
    {
        final Resting order = any();
        if (null != order)
        {
            remove(order);
            order.price += 1 + random.nextInt(3) * (random.nextBoolean() ? 1 : -1);
            script.more().moved(order.orderId, order.accountId, order.side, order.price);
            match(order);
            endCommand();
        }
    }

    private void placeWaiting()
    {
        final Resting order = order(false);
        waiting.add(order);
        script.waiting(order.orderId, order.accountId, order.side, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC,
            order.price, order.leaves, BASE_PRICE);
    }

    private void triggerOne()
    {
        if (!waiting.isEmpty())
        {
            triggers++;
            final Resting order = waiting.remove(random.nextInt(waiting.size()));
            script.more().triggered(order.orderId, order.accountId, order.side, OrderType.STOP_LOSS_LIMIT);
            match(order);
            endCommand();
        }
    }

    /** Levels as price:quantity, best first. */
    public List<String> depth(final Side side)
    {
        final List<String> levels = new ArrayList<>();
        book.get(side).forEach((price, level) ->
            levels.add(price + ":" + level.stream().mapToLong((order) -> order.shown).sum() + " in " +
                level.stream().filter((order) -> order.shown > 0).count()));
        return levels;
    }
}
