package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;

import java.util.function.IntConsumer;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The market for a {@link BookMessages} file: one instrument whose tick and lot are one minor unit, and accounts funded
 * for all their orders. If the sum of these funds would overflow a long, there is only one account, which gets the
 * maximum amount.
 */
final class BookReplayMarket implements ReplayMarket
{
    static final int INSTRUMENT_ID = 1;

    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final long FIRST_ACCOUNT_ID = 2;
    private static final int MANY_ACCOUNTS = 1000;

    private final long[] quoteNeeds = new long[MANY_ACCOUNTS];
    private final long[] baseNeeds = new long[MANY_ACCOUNTS];
    private int accountCount = MANY_ACCOUNTS;

    BookReplayMarket(final BookMessages messages)
    {
        try
        {
            long quoteTotal = 0;
            long baseTotal = 0;
            for (int message = 0; message < messages.count(); message++)
            {
                if (BookMessages.CANCEL != messages.type(message))
                {
                    final int account = account(messages.orderId(message));
                    final long notional = Math.multiplyExact(messages.price(message), messages.quantity(message));
                    quoteTotal = Math.addExact(quoteTotal, notional);
                    baseTotal = Math.addExact(baseTotal, messages.quantity(message));
                    quoteNeeds[account] += notional;
                    baseNeeds[account] += messages.quantity(message);
                }
            }
        }
        catch (final ArithmeticException ex)
        {
            accountCount = 1;
            quoteNeeds[0] = Long.MAX_VALUE;
            baseNeeds[0] = Long.MAX_VALUE;
        }
    }

    private int account(final long orderId)
    {
        return (int)Long.remainderUnsigned(orderId, accountCount);
    }

    long accountId(final long orderId)
    {
        return FIRST_ACCOUNT_ID + account(orderId);
    }

    @Override
    public void open(final ExchangeStateMachine machine, final InstrumentRules rules)
    {
        machine.advanceTime(PreparedCommands.OPENING_TIME_NS);
        CoreStarter.start(machine, 1);
        machine.createAsset(new Asset(BASE, 0, Code16.of("BASE")));
        machine.createAsset(new Asset(QUOTE, 0, Code16.of("QUOTE")));
        machine.createInstrument(new InstrumentDefinition(
            INSTRUMENT_ID, Code16.of("BASE_QUOTE"), BASE, QUOTE, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, Long.MAX_VALUE,
            rules.minNotional, Long.MAX_VALUE, NULL_VALUE,
            ExchangeLimits.MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT,
            rules.makerFeePpm, rules.takerFeePpm, rules.priceBandBps, InstrumentStatus.TRADING));
    }

    /** Adds the commands that create and fund the accounts, and passes each command's index to {@code each}. */
    void fund(final PreparedCommands prepared, final IntConsumer each)
    {
        for (int account = 0; account < accountCount; account++)
        {
            final long accountId = FIRST_ACCOUNT_ID + account;
            each.accept(prepared.add(PreparedCommands.CREATE_ACCOUNT, accountId, 0, 0, 0, 0, 0, 0));
            deposit(prepared, each, accountId, BASE, baseNeeds[account]);
            deposit(prepared, each, accountId, QUOTE, quoteNeeds[account]);
        }
    }

    private static void deposit(
        final PreparedCommands prepared,
        final IntConsumer each,
        final long accountId,
        final int assetId,
        final long amount)
    {
        if (amount > 0)
        {
            each.accept(prepared.add(PreparedCommands.DEPOSIT, accountId, assetId, 0, amount, 0, 0, 0));
        }
    }
}
