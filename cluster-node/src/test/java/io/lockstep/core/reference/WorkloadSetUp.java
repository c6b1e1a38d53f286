package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;

import java.util.ArrayList;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The start of every workload: assets of varied scales, instruments as different as the rules allow, and funded
 * accounts.
 */
final class WorkloadSetUp
{
    static final long START_NS = 1_700_000_000_000_000_000L;
    static final int ASSETS = 7;
    static final int SHAPES = 8;
    static final int ACCOUNTS = 24;
    private static final int[] SCALES = {0, 0, 18, 2, 6, 18, 0};
    private static final long[] DEPOSITS =
        {60_000, 4_000_000, 40_000_000_000_000L, 60_000_000_000L, 1_000_000_000_000L, 400_000_000_000_000_000L,
            150_000_000_000_000_000L};
    /** Who has so much of one asset that little more fits in a long. */
    private static final long RICH_AMOUNT = 5_500_000_000_000_000_000L;

    private WorkloadSetUp()
    {
    }

    static List<Command> commands(final WorkloadIds ids)
    {
        final List<Command> commands = new ArrayList<>();
        // Nothing is there yet, not even a chain.
        commands.add(new Command(START_NS, Command.Kind.GENESIS, 0L));
        commands.add(new Command(START_NS, Command.Kind.ACCOUNT, new Command.NewAccount(ids.account(0), 0)));
        commands.add(new Command(START_NS, Command.Kind.PLACE, new PlaceOrder()));
        commands.add(new Command(START_NS, Command.Kind.QUERY, new OrderReference()));
        commands.add(new Command(START_NS, Command.Kind.DEPOSIT, new MoneyCommand()));
        commands.add(new Command(START_NS, Command.Kind.GENESIS, 4711L));
        for (int asset = 1; asset <= ASSETS; asset++)
        {
            commands.add(asset(ids, asset, SCALES[asset - 1]));
        }
        for (int shape = 1; shape <= SHAPES; shape++)
        {
            commands.add(new Command(
                START_NS, Command.Kind.INSTRUMENT, instrument(ids, shape, shape, InstrumentStatus.TRADING)));
        }
        commands.add(fees(1, 0, -200, 900));
        commands.add(fees(2, 0, 0, 0));
        commands.add(fees(1, ids.instrument(2), 300, 700));
        for (int account = 0; account < ACCOUNTS; account++)
        {
            final long accountId = ids.account(account);
            // Group 3 has rates of its own nowhere.
            commands.add(new Command(
                START_NS, Command.Kind.ACCOUNT, new Command.NewAccount(accountId, (int)(accountId % 4))));
            for (int asset = 1; asset <= ASSETS; asset++)
            {
                commands.add(deposit(
                    ids, account, asset, 0 == account && ASSETS == asset ? RICH_AMOUNT : DEPOSITS[asset - 1]));
            }
        }
        if (ids.areAtBounds())
        {
            commands.add(asset(ids, ASSETS + 1, 0));
            commands.add(deposit(ids, 0, ASSETS + 1, Long.MAX_VALUE));
        }
        return commands;
    }

    private static Command asset(final WorkloadIds ids, final int asset, final int scale)
    {
        return new Command(
            START_NS, Command.Kind.ASSET, new Asset(ids.asset(asset), scale, Code16.of("ASSET" + asset)));
    }

    private static Command deposit(final WorkloadIds ids, final int account, final int asset, final long amount)
    {
        final MoneyCommand deposit = new MoneyCommand();
        deposit.accountId = ids.account(account);
        deposit.assetId = ids.asset(asset);
        deposit.amount = amount;
        deposit.requestTimeNs = START_NS;
        deposit.transferId.set("first-" + asset);
        return new Command(START_NS, Command.Kind.DEPOSIT, deposit);
    }

    private static Command fees(final int group, final int instrumentId, final int maker, final int taker)
    {
        return new Command(
            START_NS, Command.Kind.FEES, new Command.NewFees(group, instrumentId, maker, taker));
    }

    /** The n-th instrument, of one of the shapes, 1 to SHAPES. */
    static InstrumentDefinition instrument(
        final WorkloadIds ids, final int number, final int shape, final InstrumentStatus status)
    {
        final int instrumentId = ids.instrument(number);
        final Code16 symbol = Code16.of("PAIR" + number);
        switch (shape)
        {
            case 1:
                // As plain as can be: no fees, no band.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(1), ids.asset(2),
                    0, 0, 1, 1, 1_000_000, 1, 1, 1_000_000, 0, 1_000_000_000_000L, NULL_VALUE, 40, 0, 0, 0, status);

            case 2:
                // Steps that are not one, a band, bounds of the notional, few open orders.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(4), ids.asset(2),
                    0, 0, 5, 25, 5_000, 2, 4, 400, 2_000, 100_000, 500, 9, 1_000, 2_000, 2_000, status);

            case 3:
                // Rebates, and sizes of one to a hundred lots.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(5), ids.asset(4),
                    2, 2, 10, 10, 100_000, 10, 10, 1_000, 0, 10_000_000, NULL_VALUE, 30, -150, 400, 0, status);

            case 4:
                // Eighteen decimals: products leave a long.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(3), ids.asset(6),
                    6, 12, 1, 1, 1_000_000_000_000L, 1, 1, 1_000_000_000_000L, 1_000, Long.MAX_VALUE, NULL_VALUE, 50,
                    1, 1, 0, status);

            case 5:
                // A band of ten ticks.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(1), ids.asset(4),
                    0, 0, 1, 90_000, 110_000, 1, 1, 50, 0, 1_000_000_000_000L, 100_000, 40, 10, 20, 1, status);

            case 6:
                // The highest fees, and one lot is one unit.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(2), ids.asset(1),
                    0, 0, 1, 1, 60, 1, 1, 10_000, 0, 1_000_000, 7, 25, 500_000, 500_000, 9_000, status);

            case 7:
                // Prices up to the end of a long, on a coarse tick.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(1), ids.asset(6),
                    18, 0, 1_000, 1_000, 9_000_000_000_000_000_000L, 1, 1, 1_000_000_000_000L, 0, Long.MAX_VALUE,
                    1_000_000_000_000_000L, 30, -500_000, 500_000, 10_000, status);

            default:
                // One lot costs a good part of all there is. Without a band it may cost as much as a long holds.
                return new InstrumentDefinition(instrumentId, symbol, ids.asset(1), ids.asset(7),
                    0, 0, 1, 1, Long.MAX_VALUE, 1, 1, 1_000, 0, Long.MAX_VALUE, 800_000_000_000_000_000L, 30, 3, 5,
                    ids.areAtBounds() ? 0 : 10_000, status);
        }
    }
}
