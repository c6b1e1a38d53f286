package io.lockstep.settlement;

import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.ClosureChangedEncoder;

import java.util.Random;

/** Runs random commands on an {@link EventStreamFixture}, covering every event type. */
public final class RandomTraffic
{
    private static final int ACCOUNTS = 8;
    private static final long FIRST_ACCOUNT = 1001;
    private static final int KINDS = 24;

    private final EventStreamFixture stream;
    private final Random random;
    private long lastPrice = 5_000_000;
    private long stepNs;

    RandomTraffic(final EventStreamFixture stream, final long seed)
    {
        this.stream = stream;
        this.random = new Random(seed);
    }

    /** Like {@link EventStreamFixture#random}, whose times are whole milliseconds, but later by an offset. */
    public static EventStreamFixture withTimeOffset(final long seed, final int count, final long offsetNs)
    {
        final EventStreamFixture stream = new EventStreamFixture();
        stream.timeNs += offsetNs;
        return new RandomTraffic(stream.begin(), seed).run(count);
    }

    /** Like {@link EventStreamFixture#random}, with a second between two steps. */
    public static EventStreamFixture withWindows(final long seed, final int count)
    {
        final RandomTraffic traffic = new RandomTraffic(new EventStreamFixture().begin(), seed);
        traffic.stepNs = 1_000_000_000;

        return traffic.run(count);
    }

    EventStreamFixture run(final int count)
    {
        for (long id = FIRST_ACCOUNT; id < FIRST_ACCOUNT + ACCOUNTS; id++)
        {
            stream.account(id).transfer(id, EventStreamFixture.BTC, 1_000_000_000_000L, "d-btc-" + id)
                .transfer(id, EventStreamFixture.USDT, 100_000_000_000_000_000L, "d-usdt-" + id);
        }
        for (int kind = 0; kind < KINDS; kind++)
        {
            one(kind);
        }
        runUntil(count / 2);
        skipTradeIds();
        skipTradeIds();
        return runUntil(count);
    }

    /** Skips ten thousand eras of trade ids, as a restore does. */
    private void skipTradeIds()
    {
        final long idFloor = stream.nextTradeId + 100_000_000_000_000L;
        final ClosureChangedEncoder closure = new ClosureChangedEncoder();
        closure.wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .idFloor(idFloor).lastTradeId(stream.nextTradeId - 1).reason(ClosureReason.OPERATOR);
        stream.nextTradeId = idFloor;
        stream.header.version(0).blockLength(ClosureChangedEncoder.siteEpochEncodingOffset());
        stream.end(ClosureChangedEncoder.siteEpochEncodingOffset(), closure.eventHeader());
    }

    private EventStreamFixture runUntil(final int count)
    {
        while (stream.events().size() < count)
        {
            one(random.nextInt(KINDS));
        }
        return stream;
    }

    private long account()
    {
        return FIRST_ACCOUNT + random.nextInt(ACCOUNTS);
    }

    private void one(final int kind)
    {
        stream.timeNs += stepNs;
        final long maker = account();
        final long price = 4_900_000 + random.nextInt(200_000);
        final long quantity = 10 + random.nextInt(50_000);
        final String id = "t-" + stream.events().size();
        switch (kind)
        {
            case 0 -> stream.reject(maker);
            case 1 -> stream.transfer(maker, EventStreamFixture.USDT, -(1L + random.nextInt(1000)), id);
            case 2 -> stream.cancel(stream.order(maker, Side.BUY, price, quantity));
            case 3 -> stream.transferBetween(maker, 1001 + (maker - 1000) % ACCOUNTS, EventStreamFixture.BTC,
                1 + random.nextInt(1000), id);
            case 4 -> withdrawal(maker, 1 + random.nextInt(1000), id);
            case 5 -> stream.adjust(maker, EventStreamFixture.BTC, random.nextBoolean() ? 7 : -7, id, "ticket-" + id);
            case 6 -> stream.cancel(stream.replace(
                stream.order(maker, Side.SELL, price, quantity), price + 1, quantity + random.nextInt(3) - 1));
            case 7 -> stream.cancel(stream.replace(
                stream.order(maker, Side.BUY, price, quantity), price + random.nextInt(3) - 1, quantity));
            case 8 -> reduce(maker, price, quantity);
            case 9 -> trade(stream.iceberg(maker, Side.SELL, price, quantity, 1 + quantity / 3), price, quantity);
            case 10 -> stopLimit(maker, quantity);
            case 11 -> stopLoss(maker, quantity);
            case 12 -> accounts(maker);
            case 13 -> stream.fees(random.nextInt(3), 1, random.nextInt(3_000) - 1_000, random.nextInt(3_000));
            case 14 -> stream.fees(1 + random.nextInt(2), 0, random.nextInt(1_000), random.nextInt(3_000));
            case 15 -> auction(maker, price, quantity);
            case 16 -> move(maker, price, quantity);
            case 17 -> oco(maker, quantity);
            case 18 -> trailingStop(maker, quantity);
            case 19 -> oto(maker, price, quantity);
            default -> trade(stream.order(maker, Side.SELL, price, quantity), price, quantity);
        }
    }

    private void withdrawal(final long accountId, final long amount, final String id)
    {
        stream.withdrawal(accountId, EventStreamFixture.USDT, amount, id, BalanceReason.WITHDRAWAL_HOLD);
        switch (random.nextInt(3))
        {
            case 0 -> stream.withdrawal(accountId, EventStreamFixture.USDT, amount, id,
                BalanceReason.WITHDRAWAL_SETTLE);
            case 1 -> stream.withdrawal(accountId, EventStreamFixture.USDT, amount, id,
                BalanceReason.WITHDRAWAL_RELEASE);
            default ->
            {
                // Stays pending.
            }
        }
    }

    private void accounts(final long accountId)
    {
        stream.changeAccount(accountId, 7, AccountStatus.SUSPENDED)
            .changeAccount(accountId, random.nextInt(3), AccountStatus.ACTIVE);
    }

    private void move(final long maker, final long price, final long quantity)
    {
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final long orderId = stream.order(maker, side, price, quantity);
        stream.move(orderId, price + 2).move(orderId, price - 1).reduce(orderId, 1, CloseReason.USER_REQUEST)
            .cancel(orderId);
    }

    private void reduce(final long maker, final long price, final long quantity)
    {
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final long orderId = stream.order(maker, side, price, quantity);
        stream.reduce(orderId, 1, CloseReason.USER_REQUEST).reduce(orderId, 2, CloseReason.SELF_TRADE).cancel(orderId);
    }

    private void trade(final long sell, final long price, final long quantity)
    {
        final long buy = stream.order(account(), Side.BUY, price + random.nextInt(3), quantity);
        final long part = 1 + random.nextInt((int)quantity);
        stream.trade(buy, sell, price, part, Side.BUY);
        lastPrice = price;
        if (part < quantity)
        {
            if (random.nextBoolean())
            {
                stream.trade(buy, sell, price, quantity - part, Side.BUY);
            }
            else
            {
                stream.cancel(buy).cancel(sell);
            }
        }
    }

    /** Waits, is triggered, fills what there is and rests; or is cancelled before. */
    private void stopLimit(final long maker, final long quantity)
    {
        final long stop = lastPrice;
        final long order =
            stream.conditional(maker, Side.SELL, OrderType.STOP_LOSS_LIMIT, stop - 1, quantity, stop);
        if (random.nextInt(4) > 0)
        {
            final long buy = stream.order(account(), Side.BUY, stop, quantity);
            stream.trigger(order, lastPrice).trade(buy, order, stop, quantity, Side.SELL);
            lastPrice = stop;
        }
        else
        {
            stream.cancel(order);
        }
    }

    /** The limit is cancelled and the stop takes its hold; or both are cancelled. */
    private void oco(final long maker, final long quantity)
    {
        final long limit = stream.oco(maker, quantity, lastPrice + 100, lastPrice);
        if (random.nextInt(4) > 0)
        {
            final long buy = stream.order(account(), Side.BUY, lastPrice, quantity);
            stream.cancel(limit).raiseHold(limit + 1).trigger(limit + 1, lastPrice);
            stream.trade(buy, limit + 1, lastPrice, quantity, Side.SELL);
        }
        else
        {
            stream.cancel(limit).cancel(limit + 1);
        }
    }

    /** The sale is placed when the purchase is filled; or both are cancelled. */
    private void oto(final long maker, final long price, final long quantity)
    {
        final long working = WorkingOrders.oto(stream, maker, quantity, price, price + 100);
        if (random.nextInt(4) > 0)
        {
            final long sell = stream.order(account(), Side.SELL, price, quantity);
            stream.more().trade(working, sell, price, quantity, Side.SELL);
            WorkingOrders.place(stream, working + 1);
            stream.cancel(working + 1);
            lastPrice = price;
        }
        else
        {
            stream.more().cancel(working).cancel(working + 1);
        }
    }

    /** Triggered at a price that its stop price would not be reached by. */
    private void trailingStop(final long maker, final long quantity)
    {
        final long order = stream.conditional(
            maker, Side.SELL, OrderType.STOP_LOSS_LIMIT, lastPrice - 50, quantity, lastPrice - 100);
        stream.follow(order, 100, EventStreamFixture.NONE).follow(order, 100, lastPrice - 100);
        final long buy = stream.order(account(), Side.BUY, lastPrice, quantity);
        stream.trigger(order, lastPrice).trade(buy, order, lastPrice, quantity, Side.SELL);
    }

    private void stopLoss(final long maker, final long quantity)
    {
        final long order = stream.conditional(maker, Side.BUY, OrderType.STOP_LOSS, 0, quantity, lastPrice);
        final long sell = stream.order(account(), Side.SELL, lastPrice + 1, quantity);
        stream.trigger(order, lastPrice);
        stream.trade(order, sell, lastPrice + 1, quantity, Side.BUY);
        lastPrice++;
    }

    private void auction(final long maker, final long price, final long quantity)
    {
        stream.status(InstrumentStatus.PRE_OPEN, 0, 0);
        final long sell = stream.order(maker, Side.SELL, price - 2, quantity);
        final long buy = stream.order(account(), Side.BUY, price + 2, quantity);
        stream.more().status(InstrumentStatus.TRADING, price, quantity);
        stream.more().trade(buy, sell, price, 4, Side.BUY, true);
        stream.trade(buy, sell, price, quantity - 4, Side.BUY, true);
        lastPrice = price;
    }
}
