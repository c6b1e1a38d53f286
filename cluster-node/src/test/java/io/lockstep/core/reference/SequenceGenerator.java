package io.lockstep.core.reference;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import java.util.List;
import java.util.function.Consumer;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates scripted command sequences that independent random choices would rarely produce. */
final class SequenceGenerator
{
    private final Workload workload;
    private final Chance chance;
    private final OrderGenerator maker;

    SequenceGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
        this.maker = workload.maker;
    }

    /** Put one into the script. */
    void add()
    {
        final ModelInstrument instrument = workload.instrument();
        final List<Consumer<ModelInstrument>> all = List.of(
            this::meetOneself, this::meetOneself, this::icebergs, this::icebergs, this::stops, this::stops,
            this::auction, this::auction, this::replaceIntoCrossing, this::goodUntil, this::touchTheEnded,
            this::thirstyForABudget, this::tooMany, this::stopOfTheInactive,
            this::auctionsBetweenStops, this::crowd);
        chance.of(all).accept(instrument);
    }

    /** Returns a tight limit on fills. The script has orders that reach it, and usually ends by lifting it. */
    Command underAFillLimit(final ModelInstrument instrument)
    {
        final int instrumentId = chance.oneIn(12) ? chance.intEdge() :
            chance.oneIn(3) ? 0 : instrument.definition.instrumentId();
        final int maxFills = chance.oneIn(12) ? chance.intEdge() : 1 + chance.below(chance.oneIn(2) ? 2 : 9);
        chance.<Consumer<ModelInstrument>>of(List.of(this::meetOneself, this::icebergs, this::stops, this::stops,
            this::auction, this::replaceIntoCrossing)).accept(instrument);
        killAtTheLimit(instrument, maxFills);
        workload.then(() -> fillLimit(instrumentId, chance.of(0, 0, 0, -1, -1, 12)));
        return fillLimit(instrumentId, maxFills);
    }

    private Command fillLimit(final int instrumentId, final int maxFills)
    {
        return workload.command(Command.Kind.FILL_LIMIT, new Command.NewFillLimit(instrumentId, maxFills));
    }

    /** Icebergs, and two FOK orders: for one lot more than the allowed fills get, and for exactly that. */
    private void killAtTheLimit(final ModelInstrument instrument, final int maxFills)
    {
        final long own = workload.account();
        final long ticks = maker.nearTicks(instrument);
        for (int i = chance.below(3) + 2; i > 0; i--)
        {
            order(instrument, chance.oneIn(4) ? own : workload.account(), Side.SELL, ticks + chance.below(2),
                maker.lots(instrument), order -> display(order, instrument));
        }
        for (final int excessLots : List.of(1, 0))
        {
            order(instrument, own, Side.BUY, ticks + 1, 1, order ->
            {
                order.timeInForce = TimeInForce.FOK;
                order.selfTradePrevention = chance.of(SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_MAKER);
                order.quantity = OrderGenerator.quantity(instrument, excessLots + lotsOfFirstFills(
                    instrument, maxFills, SelfTradePrevention.NONE == order.selfTradePrevention ? 0 : own));
            });
        }
    }

    private static long lotsOfFirstFills(final ModelInstrument instrument, final int fills, final long skippedAccountId)
    {
        final ModelInstrument book = instrument.copy();
        long lots = 0;
        for (int i = 0; i < Math.min(fills, 20) && !book.asks.isEmpty(); i++)
        {
            final ModelOrder ask = book.asks.remove(0);
            if (ask.account.accountId != skippedAccountId)
            {
                lots += ask.shown;
                ask.leaves -= ask.shown;
                if (ask.leaves > 0)
                {
                    book.rest(ask);
                }
            }
        }
        return lots;
    }

    private void order(
        final ModelInstrument instrument,
        final long accountId,
        final Side side,
        final long ticks,
        final long lots,
        final Consumer<PlaceOrder> change)
    {
        workload.then(() ->
        {
            final PlaceOrder order = maker.limit(instrument, side, ticks, lots);
            change.accept(order);
            return workload.place(workload.owned(order, accountId));
        });
    }

    private static void as(final PlaceOrder order, final OrderType type, final TimeInForce timeInForce)
    {
        order.orderType = type;
        order.timeInForce = timeInForce;
        if (OrderType.MARKET == type)
        {
            order.price = NULL_VALUE;
        }
    }

    /** An account between others on one side, then on the other side. */
    private void meetOneself(final ModelInstrument instrument)
    {
        final Side side = chance.of(Side.values());
        final Side other = Side.BUY == side ? Side.SELL : Side.BUY;
        final long own = workload.account();
        final long ticks = maker.nearTicks(instrument);
        final int step = Side.BUY == side ? -1 : 1;
        for (int i = chance.below(5) + 2; i > 0; i--)
        {
            final long accountId = chance.oneIn(2) ? own : workload.account();
            final boolean isIceberg = chance.oneIn(3);
            order(instrument, accountId, side, ticks + step * chance.below(3), maker.lots(instrument), order ->
            {
                order.selfTradePrevention = SelfTradePrevention.NONE;
                if (isIceberg)
                {
                    display(order, instrument);
                }
            });
        }
        if (maker.mayAllDecrement && chance.oneIn(2))
        {
            decrementers(instrument, own, other, ticks + step * 2L);
        }
        order(instrument, own, other, ticks + step * 2L, 2 * maker.lots(instrument), this::aggressive);
        order(instrument, own, other, ticks + step * 3L, maker.lots(instrument), this::aggressive);
    }

    /** A MARKET order by quote amount, or a stop that another account's trade triggers, meets its owner's orders. */
    private void decrementers(final ModelInstrument instrument, final long own, final Side side, final long ticks)
    {
        final long lots = 2 * maker.lots(instrument);
        final boolean isStop = chance.oneIn(2);
        order(instrument, own, side, ticks, lots, order ->
        {
            order.selfTradePrevention = SelfTradePrevention.DECREMENT;
            as(order, OrderType.MARKET, TimeInForce.IOC);
            if (isStop)
            {
                order.orderType = OrderType.STOP_LOSS;
                order.stopPrice = OrderGenerator.price(instrument, ticks + (Side.BUY == side ? -2 : 2));
            }
            if (!isStop || (Side.BUY == side && chance.oneIn(3)))
            {
                order.quantity = NULL_VALUE;
                order.quoteQuantity = instrument.notional(ticks, lots).longValue();
            }
        });
        order(instrument, workload.account(), side, ticks, 1, order -> order.timeInForce = TimeInForce.IOC);
    }

    private void aggressive(final PlaceOrder order)
    {
        order.selfTradePrevention = chance.of(SelfTradePrevention.values());
        switch (chance.below(5))
        {
            case 0:
                as(order, OrderType.LIMIT, TimeInForce.IOC);
                break;

            case 1:
                as(order, OrderType.LIMIT, TimeInForce.FOK);
                break;

            case 2:
                as(order, OrderType.MARKET, TimeInForce.IOC);
                break;

            default:
                break;
        }
        final boolean mayDecrement =
            maker.mayAllDecrement || (OrderType.LIMIT == order.orderType && TimeInForce.FOK != order.timeInForce);
        if (SelfTradePrevention.DECREMENT == order.selfTradePrevention && !mayDecrement)
        {
            order.selfTradePrevention = SelfTradePrevention.EXPIRE_MAKER;
        }
    }

    private void display(final PlaceOrder order, final ModelInstrument instrument)
    {
        final long least = instrument.definition.minQuantity();
        final long lotSize = instrument.definition.lotSize();
        if (order.quantity > least)
        {
            final long floor = Math.max(least / lotSize, (order.quantity / lotSize + 99) / 100);
            order.displayQuantity = Math.min(order.quantity - lotSize, lotSize * (floor + chance.below(3)));
        }
    }

    /** Some at one price, and who takes them in one go. */
    private void icebergs(final ModelInstrument instrument)
    {
        final Side side = chance.of(Side.values());
        final Side other = Side.BUY == side ? Side.SELL : Side.BUY;
        final long ticks = maker.nearTicks(instrument);
        long total = 0;
        for (int i = chance.below(4) + 2; i > 0; i--)
        {
            final long lots = 2 * maker.lots(instrument);
            total += lots;
            final boolean isIceberg = chance.percent(75);
            order(instrument, workload.account(), side, ticks, lots, order ->
            {
                if (isIceberg)
                {
                    display(order, instrument);
                }
            });
        }
        workload.then(workload::amend);
        final long most = total;
        order(instrument, workload.account(), other, ticks, chance.between(1, most), this::aggressive);
        order(instrument, workload.account(), other, ticks, chance.between(1, most), this::aggressive);
    }

    /** Stop orders above and below, then trades that go through them. */
    private void stops(final ModelInstrument instrument)
    {
        final long middle = maker.middleTicks(instrument);
        for (int i = chance.below(6) + 2; i > 0; i--)
        {
            final boolean isUp = chance.oneIn(2);
            final Side side = chance.of(Side.values());
            final long stop = middle + (isUp ? 1 : -1) * (1 + chance.below(4));
            final boolean isStop = isUp == (Side.BUY == side);
            final boolean isLimit = chance.oneIn(2);
            order(instrument, workload.account(), side, stop + chance.below(5) - 2, maker.lots(instrument), order ->
            {
                order.stopPrice = OrderGenerator.price(instrument, stop);
                order.orderType = isStop ? isLimit ? OrderType.STOP_LOSS_LIMIT : OrderType.STOP_LOSS :
                    isLimit ? OrderType.TAKE_PROFIT_LIMIT : OrderType.TAKE_PROFIT;
                order.timeInForce = isLimit ? chance.of(TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK) :
                    TimeInForce.IOC;
                order.selfTradePrevention = maker.orDecrement(chance.of(
                    SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_TAKER, SelfTradePrevention.EXPIRE_MAKER,
                    SelfTradePrevention.EXPIRE_BOTH));
                if (!isLimit)
                {
                    order.price = NULL_VALUE;
                }
            });
        }
        for (int i = 1; i < 4; i++)
        {
            order(instrument, workload.account(), Side.SELL, middle + i, maker.lots(instrument), order -> {});
            order(instrument, workload.account(), Side.BUY, middle - i, maker.lots(instrument), order -> {});
        }
        final Side side = chance.of(Side.values());
        order(instrument, workload.account(), side, Side.BUY == side ? middle + 3 : middle - 3,
            2 * maker.lots(instrument), order -> order.timeInForce = TimeInForce.IOC);
    }

    private void auction(final ModelInstrument instrument)
    {
        final int instrumentId = instrument.definition.instrumentId();
        status(instrumentId, InstrumentStatus.PRE_OPEN);
        final long middle = maker.middleTicks(instrument);
        final long reach = 2 + chance.below(5);
        for (int i = chance.below(12) + 2; i > 0; i--)
        {
            final boolean isIceberg = chance.oneIn(4);
            order(instrument, workload.account(), chance.of(Side.values()), middle + chance.between(-reach, reach),
                maker.lots(instrument), order ->
                {
                    if (isIceberg)
                    {
                        display(order, instrument);
                    }
                });
        }
        workload.then(workload::amend);
        workload.then(workload::replace);
        final InstrumentStatus after = chance.oneIn(12) ? InstrumentStatus.DELISTED : chance.of(
            InstrumentStatus.TRADING, InstrumentStatus.TRADING, InstrumentStatus.POST_ONLY, InstrumentStatus.HALT);
        status(instrumentId, after);
        if (InstrumentStatus.DELISTED == after)
        {
            newcomer();
        }
        workload.then(() -> workload.placeAny(instrument, workload.account()));
        status(instrumentId, InstrumentStatus.TRADING);
    }

    private void status(final int instrumentId, final InstrumentStatus status)
    {
        workload.then(() -> workload.command(
            Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(instrumentId, status)));
    }

    /** An order that rests, moved to where it trades at once. */
    private void replaceIntoCrossing(final ModelInstrument instrument)
    {
        final Side side = chance.of(Side.values());
        final long own = workload.account();
        final long middle = maker.middleTicks(instrument);
        final int step = Side.BUY == side ? 1 : -1;
        order(instrument, own, side, middle - step * 3L, maker.lots(instrument), order -> {});
        workload.then(() ->
        {
            final OrderReference target = new OrderReference();
            target.accountId = own;
            target.instrumentId = instrument.definition.instrumentId();
            target.orderId = workload.exchange.orders.nextOrderId - 1;
            final PlaceOrder replacement =
                maker.limit(instrument, side, middle + step * 4L, 2 * maker.lots(instrument));
            replacement.timeInForce = chance.of(TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK);
            replacement.selfTradePrevention =
                chance.of(SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_TAKER, SelfTradePrevention.EXPIRE_BOTH);
            workload.owned(replacement, own);
            final Command replace = workload.replace(target, replacement);
            workload.then(() -> workload.command(replace.kind(), replace.content()));
            return replace;
        });
    }

    /** Orders that end with time, on both sides of the nanosecond. */
    private void goodUntil(final ModelInstrument instrument)
    {
        final long endNs = workload.nowNs() + 20_000_000L + chance.below(1_000);
        for (int i = 0; i < 4; i++)
        {
            final long expireNs = endNs + chance.below(3) - 1;
            order(instrument, workload.account(), chance.of(Side.values()), maker.nearTicks(instrument),
                maker.lots(instrument), order ->
                {
                    order.timeInForce = TimeInForce.GTD;
                    order.expireTimeNs = expireNs;
                });
        }
        workload.then(() ->
        {
            workload.jumpTo(endNs - chance.below(3));
            return workload.tick();
        });
        workload.then(() -> workload.placeAny(instrument, workload.account()));
        workload.then(() ->
        {
            workload.jumpTo(endNs + chance.below(2));
            return workload.cancel();
        });
    }

    /** Commands about an order that is no more. */
    private void touchTheEnded(final ModelInstrument instrument)
    {
        final List<ModelOrder> closed = List.copyOf(workload.exchange.orders.closed.values());
        if (closed.isEmpty())
        {
            workload.then(workload::tick);
            return;
        }
        final ModelOrder order = closed.get(closed.size() - 1 - chance.below(Math.min(40, closed.size())));
        workload.then(() -> workload.command(Command.Kind.CANCEL, workload.target(order)));
        workload.then(() -> workload.command(Command.Kind.QUERY, workload.target(order)));
        workload.then(() -> workload.replace(workload.target(order), workload.owned(
            maker.limit(order.instrument, order.side, maker.nearTicks(order.instrument), maker.lots(order.instrument)),
            order.account.accountId)));
        workload.then(workload::amend);
    }

    /** Market orders by quote quantity and with a cap against a few prices. */
    private void thirstyForABudget(final ModelInstrument instrument)
    {
        final Side side = chance.of(Side.values());
        final Side other = Side.BUY == side ? Side.SELL : Side.BUY;
        final long middle = maker.middleTicks(instrument);
        final int step = Side.BUY == side ? -1 : 1;
        for (int i = 0; i < 4; i++)
        {
            order(instrument, workload.account(), side, middle + step * i, maker.lots(instrument), order -> {});
        }
        for (int i = 0; i < 3; i++)
        {
            final long lots = maker.lots(instrument);
            final boolean isCapped = chance.oneIn(2);
            order(instrument, workload.account(), other, middle, lots, order ->
            {
                as(order, OrderType.MARKET, TimeInForce.IOC);
                order.quoteQuantity = Math.max(1, instrument.notional(middle, lots).longValue() +
                    chance.between(-2, 3) * instrument.quotePerTickLot + chance.below(3) - 1);
                order.selfTradePrevention = chance.of(SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_MAKER);
                if (!isCapped)
                {
                    order.quantity = NULL_VALUE;
                }
            });
        }
    }

    /** One account, until it may have no more open orders. */
    private void tooMany(final ModelInstrument instrument)
    {
        if (instrument.definition.maxOpenOrders() > 10)
        {
            workload.then(workload::tick);
            return;
        }
        final long accountId = workload.account();
        final Side side = chance.of(Side.values());
        final long ticks = Side.BUY == side ? instrument.lowestTicks() : instrument.highestTicks();
        for (int i = 0; i <= instrument.definition.maxOpenOrders(); i++)
        {
            if (instrument.definition.maxOpenOrders() - 1 == i)
            {
                // A list needs room for two.
                workload.then(() -> workload.lists().place(instrument, accountId));
            }
            order(instrument, accountId, side, ticks, 10 + maker.lots(instrument), order -> {});
        }
    }

    /** A stop order whose owner may not trade any more when its time comes. */
    private void stopOfTheInactive(final ModelInstrument instrument)
    {
        final long owner = workload.account();
        final long middle = maker.middleTicks(instrument);
        order(instrument, owner, Side.BUY, middle + 3, maker.lots(instrument), order ->
        {
            order.orderType = OrderType.STOP_LOSS_LIMIT;
            order.stopPrice = OrderGenerator.price(instrument, middle + 1);
        });
        account(owner, chance.of(AccountStatus.CANCEL_ONLY, AccountStatus.SUSPENDED));
        // Chance alone seldom moves such an order. The streams of released levels must not change.
        if (workload.exchange.limits.featureLevel >= 8)
        {
            workload.then(() -> workload.move(workload.orderOfTheInactive(), false));
        }
        for (int i = 1; i < 4; i++)
        {
            final long lots = maker.lots(instrument);
            order(instrument, workload.account(), Side.SELL, middle + i, lots, order -> {});
            order(instrument, workload.account(), Side.BUY, middle + i, lots, order -> {});
        }
        account(owner, AccountStatus.ACTIVE);
    }

    private void account(final long accountId, final AccountStatus status)
    {
        workload.then(() ->
        {
            final AccountUpdate command = new AccountUpdate();
            command.accountId = accountId;
            command.hasStatus = true;
            command.status = status;
            command.isCancelOrdersKnown = true;
            return workload.command(Command.Kind.UPDATE_ACCOUNT, command);
        });
    }

    /** An instrument that opens with an auction and has no reference price. */
    private void newcomer()
    {
        final int shape = chance.of(1, 3, 4);
        final long middle = maker.usualTicks(shape);
        workload.then(() -> workload.administration().newcomer(shape, InstrumentStatus.PRE_OPEN));
        for (int i = chance.below(8) + 2; i > 0; i--)
        {
            workload.then(() ->
            {
                final List<ModelInstrument> all = List.copyOf(workload.exchange.catalog.instruments.values());
                final ModelInstrument newest = all.getLast();
                final Side side = chance.of(Side.values());
                final long away = chance.between(-2, 9);
                return workload.place(workload.owned(maker.limit(
                    newest, side, middle + (Side.BUY == side ? away : -away), maker.lots(newest)), workload.account()));
            });
        }
        workload.then(() ->
        {
            final List<ModelInstrument> all = List.copyOf(workload.exchange.catalog.instruments.values());
            return workload.command(Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(
                all.getLast().definition.instrumentId(), InstrumentStatus.TRADING));
        });
    }

    /** The last price moves where no stop is looked at, so that rising and falling ones are reached at once. */
    private void auctionsBetweenStops(final ModelInstrument instrument)
    {
        final int instrumentId = instrument.definition.instrumentId();
        final long middle = maker.middleTicks(instrument);
        status(instrumentId, InstrumentStatus.PRE_OPEN);
        stop(instrument, Side.BUY, middle + 1);
        stop(instrument, Side.BUY, middle + 1);
        crossing(instrument, middle + 3);
        status(instrumentId, InstrumentStatus.POST_ONLY);
        status(instrumentId, InstrumentStatus.PRE_OPEN);
        stop(instrument, Side.SELL, middle + 2);
        stop(instrument, Side.SELL, middle + 2);
        crossing(instrument, middle + 1);
        status(instrumentId, InstrumentStatus.TRADING);
    }

    /** A closure holds back an auction, and then the stop whose price that auction reaches. */
    void stopsBehindAClosure(final ModelInstrument instrument)
    {
        final int instrumentId = instrument.definition.instrumentId();
        final long middle = maker.middleTicks(instrument);
        workload.then(() -> workload.command(Command.Kind.OPEN, ""));
        status(instrumentId, InstrumentStatus.PRE_OPEN);
        stop(instrument, Side.BUY, middle + 1);
        crossing(instrument, middle + 3);
        statusWhileClosed(instrumentId, chance.of(InstrumentStatus.TRADING, InstrumentStatus.HALT));
        status(instrumentId, InstrumentStatus.POST_ONLY);
        statusWhileClosed(instrumentId, InstrumentStatus.TRADING);
    }

    private void statusWhileClosed(final int instrumentId, final InstrumentStatus status)
    {
        workload.then(() -> workload.command(Command.Kind.CLOSE, new Command.NewClosure(ClosureReason.OPERATOR, 0)));
        status(instrumentId, status);
        workload.then(() -> workload.command(Command.Kind.OPEN, ""));
    }

    private void stop(final ModelInstrument instrument, final Side side, final long ticks)
    {
        order(instrument, workload.account(), side, ticks, maker.lots(instrument), order ->
        {
            order.orderType = OrderType.STOP_LOSS_LIMIT;
            order.stopPrice = OrderGenerator.price(instrument, ticks);
        });
    }

    private void crossing(final ModelInstrument instrument, final long ticks)
    {
        final long lots = 20 * maker.lots(instrument);
        order(instrument, workload.account(), Side.BUY, ticks, lots, order -> {});
        order(instrument, workload.account(), Side.SELL, ticks, lots, order -> {});
    }

    /** Many orders of many at few prices, then some that take most of them. */
    private void crowd(final ModelInstrument instrument)
    {
        final Side side = chance.of(Side.values());
        final Side other = Side.BUY == side ? Side.SELL : Side.BUY;
        final long middle = maker.middleTicks(instrument);
        final int step = Side.BUY == side ? -1 : 1;
        long total = 0;
        for (int i = 12 + chance.below(16); i > 0; i--)
        {
            final long lots = maker.lots(instrument);
            final boolean isIceberg = chance.oneIn(3);
            total += lots;
            order(instrument, workload.account(), side, middle + step * chance.below(4), lots, order ->
            {
                if (isIceberg)
                {
                    display(order, instrument);
                }
            });
        }
        for (int i = 0; i < 4; i++)
        {
            workload.then(workload::amend);
            workload.then(workload::cancel);
            final long lots = chance.between(1, Math.max(1, total / 2));
            order(instrument, workload.account(), other, middle + step * chance.below(5), lots, this::aggressive);
        }
    }
}
