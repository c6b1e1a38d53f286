package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.List;
import java.util.function.Predicate;

/** Generates what trading firms use from feature level 8 on: chains, orders of a connection, and maker protection. */
final class FirmGenerator
{
    private static final long DAY_NS = 86_400_000_000_000L;

    private final Workload workload;
    private final QuoteGenerator quotes;
    private final Chance chance;

    FirmGenerator(final Workload workload, final QuoteGenerator quotes)
    {
        this.workload = workload;
        this.quotes = quotes;
        this.chance = workload.chance;
    }

    Command next()
    {
        return chance.oneIn(4) ? disconnect() : chance.oneIn(3) ? protectedVisit() : chain();
    }

    /** Null if there is none. */
    private ModelOrder any(final Predicate<ModelOrder> filter)
    {
        final List<ModelOrder> orders = workload.exchange.orders.open.values().stream().filter(filter).toList();
        return orders.isEmpty() ? null : chance.of(orders);
    }

    private Command disconnect()
    {
        final ModelOrder bound = chance.oneIn(4) ? null : any(order -> order.options.has(OrderField.CONNECTION_ID));
        return workload.command(Command.Kind.CANCEL_CONNECTION, null == bound ?
            new Command.Connection(workload.mutations.account(workload.account()), chance.edge()) :
            new Command.Connection(bound.account.accountId, bound.options.get(OrderField.CONNECTION_ID)));
    }

    private Command chain()
    {
        final Predicate<ModelOrder> isOfChain = order -> order.options.has(OrderField.CHAIN_ORDER_ID);
        workload.then(() -> hit(any(isOfChain)));
        workload.then(() -> continuation(any(isOfChain)));
        return continuation(any(order -> order.cum > 0 || order.isIceberg() || TimeInForce.GTD == order.timeInForce));
    }

    private Command continuation(final ModelOrder old)
    {
        final Command command = workload.replace(old);
        final PlaceOrder total = ((ReplaceOrder)command.content()).replacement;
        total.options = new OrderFieldValues().set(OrderField.CHAIN_ORDER_ID, 0);
        if (chance.oneIn(4))
        {
            total.options.set(chance.of(OrderField.CONNECTION_ID, OrderField.STRATEGY_ID), chance.below(2));
        }
        if (null != old)
        {
            final long lotSize = old.instrument.definition.lotSize();
            total.timeInForce = chance.of(total.timeInForce, TimeInForce.GTD, old.timeInForce, old.timeInForce);
            total.quantity =
                old.chainFilledQuantity() + (chance.oneIn(3) ? lotSize * chance.between(-1, 1) : total.quantity);
        }
        return command;
    }

    /** Takes the orders in front of a resting one, and some of that. */
    private Command hit(final ModelOrder resting)
    {
        if (null == resting || resting.isWaiting)
        {
            return workload.tick();
        }
        final long lots = chance.between(1, resting.leaves) + resting.instrument.side(resting.side).stream()
            .takeWhile(order -> order != resting).mapToLong(order -> order.leaves).sum();
        final PlaceOrder taker =
            workload.maker.limit(resting.instrument, resting.isBuy() ? Side.SELL : Side.BUY, resting.priceTicks, lots);
        taker.timeInForce = chance.of(TimeInForce.IOC, TimeInForce.FOK);
        return workload.place(workload.owned(taker, workload.account()));
    }

    private Command protectedVisit()
    {
        final ModelInstrument instrument = workload.instrument();
        final int instrumentId = instrument.definition.instrumentId();
        final long accountId = workload.account();
        final Predicate<ModelOrder> isOwn = order -> order.account.accountId == accountId &&
            order.instrument == instrument && OrderType.LIMIT_MAKER == order.type;
        for (int i = 0; i < 2; i++)
        {
            workload.then(() -> quotes.quotes(instrument, accountId));
            workload.then(() -> hit(any(isOwn)));
        }
        workload.then(() ->
        {
            final PlaceOrder order = workload.maker.limit(instrument, chance.of(Side.values()),
                workload.maker.nearTicks(instrument), workload.maker.lots(instrument));
            order.orderType = OrderType.LIMIT_MAKER;
            return workload.place(workload.owned(order, accountId));
        });
        workload.then(() -> protect(
            chance.oneIn(8) ? workload.mutations.account(accountId) : accountId,
            chance.oneIn(8) ? chance.intEdge() : instrumentId,
            chance.oneIn(2) ? 0 : chance.edge(), chance.of(0L, 1L, DAY_NS, DAY_NS + 1)));
        final long lots = chance.oneIn(2) ? 1 : workload.maker.lots(instrument);
        return protect(accountId, instrumentId, OrderGenerator.quantity(instrument, lots), chance.of(400_000L, DAY_NS));
    }

    private Command protect(final long accountId, final int instrumentId, final long quantity, final long intervalNs)
    {
        return workload.command(
            Command.Kind.MAKER_PROTECTION, new Command.NewProtection(accountId, instrumentId, quantity, intervalNs));
    }
}
