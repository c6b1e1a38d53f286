package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.Arrays;
import java.util.List;

/** Generates a market maker's visit: its quotes change several times while others trade, and are then withdrawn. */
final class QuoteGenerator
{
    private final Workload workload;
    private final Chance chance;

    QuoteGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        final ModelInstrument instrument = workload.exchange.catalog.instruments.values().stream()
            .filter(any -> InstrumentStatus.TRADING != any.status && chance.oneIn(6)).findFirst()
            .orElseGet(workload::instrument);
        final long accountId = workload.account();
        for (int i = chance.below(8); i > 0; i--)
        {
            workload.then(() -> chance.oneIn(3) ? workload.placeAny(instrument, workload.account()) :
                chance.oneIn(12) ? guessedId(instrument, accountId) : quotes(instrument, accountId));
        }
        if (chance.percent(75))
        {
            workload.then(() -> workload.command(Command.Kind.QUOTES, empty(instrument, accountId)));
        }
        return quotes(instrument, accountId);
    }

    /** An order of any kind with the client order id of this or the next quote. */
    private Command guessedId(final ModelInstrument instrument, final long accountId)
    {
        final PlaceOrder order = workload.owned(workload.maker.any(instrument, workload.nowNs()), accountId);
        order.clientOrderId.set("q:" + (workload.exchange.orders.nextOrderId + chance.below(2)));
        return workload.place(order);
    }

    private ReplaceQuotes empty(final ModelInstrument instrument, final long accountId)
    {
        final ReplaceQuotes command = new ReplaceQuotes();
        command.accountId = accountId;
        command.instrumentId = instrument.definition.instrumentId();
        command.requestTimeNs = workload.nowNs();
        return command;
    }

    Command quotes(final ModelInstrument instrument, final long accountId)
    {
        final ReplaceQuotes command = empty(instrument, accountId);
        final List<ModelOrder> kept = workload.exchange.orders.open.values().stream()
            .filter(order -> order.account.accountId == accountId && order.instrument == instrument &&
            ModelQuotes.isQuote(order) && chance.percent(75)).limit(20).toList();
        for (final ModelOrder quote : kept)
        {
            add(command, instrument, quote.side, quote.priceTicks,
                chance.of(quote.leaves, quote.leaves, quote.leaves + 1, chance.between(1, quote.leaves)));
        }
        final long middleTicks = workload.maker.nearTicks(instrument);
        for (int i = chance.oneIn(20) ? 60 : chance.below(5); i > 0 && command.levelCount < command.levels.length; i--)
        {
            final Side side = chance.of(Side.values());
            final long awayTicks = chance.between(1, 1 + workload.maker.spreadTicks(instrument));
            final long ticks = Side.BUY == side ? middleTicks - awayTicks : middleTicks + awayTicks;
            if (chance.oneIn(10) || !conflicts(command, side, OrderGenerator.price(instrument, ticks)))
            {
                add(command, instrument, side, ticks, workload.maker.lots(instrument));
            }
        }
        if (workload.exchange.limits.featureLevel >= 8 && chance.oneIn(3))
        {
            command.options = new OrderFieldValues().set(OrderField.CONNECTION_ID, chance.below(2));
        }
        if (chance.oneIn(4))
        {
            spoil(command);
        }
        return workload.command(Command.Kind.QUOTES, command);
    }

    private static boolean conflicts(final ReplaceQuotes command, final Side side, final long price)
    {
        return Arrays.stream(command.levels, 0, command.levelCount).anyMatch(level -> level.price == price ||
            (level.side != side && (Side.BUY == side) == (price > level.price)));
    }

    private static void add(
        final ReplaceQuotes command,
        final ModelInstrument instrument,
        final Side side,
        final long ticks,
        final long lots)
    {
        final ReplaceQuotes.Level level = command.levels[command.levelCount++];
        level.side = side;
        level.price = OrderGenerator.price(instrument, ticks);
        level.quantity = OrderGenerator.quantity(instrument, lots);
    }

    private void spoil(final ReplaceQuotes command)
    {
        final ReplaceQuotes.Level level = command.levels[chance.below(Math.max(1, command.levelCount))];
        switch (chance.below(10))
        {
            case 0 -> command.accountId = workload.mutations.account(command.accountId);
            case 1 -> command.instrumentId = chance.intEdge();
            case 2 -> command.requestTimeNs += chance.of(-1_000_000L, 61_000_000_000L);
            case 3 -> command.levelCount = command.levels.length + 1;
            case 4 -> level.side = chance.orNull(Side.values());
            case 5, 6 -> level.price = workload.mutations.number(level.price);
            default -> level.quantity = workload.mutations.number(level.quantity);
        }
    }
}
