package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;

/**
 * Generates the load's orders deterministically: matching sell and buy pairs at the middle price, interleaved with
 * orders that rest. Even accounts sell and odd accounts buy, so there is no self-trade, in whatever sequence the orders
 * arrive. Single-threaded.
 */
public final class OrderMixGenerator
{
    private static final int PERCENT = 100;

    private final int accounts;
    private final int restPercent;
    private long pairCount;
    private long restCount;
    private boolean isTakerNext;

    /**
     * @param accounts must be even, and at least 2.
     * @param restPercent percentage of orders that rest and are cancelled, 0 to 100.
     */
    public OrderMixGenerator(final int accounts, final int restPercent)
    {
        if (accounts < 2 || 0 != accounts % 2)
        {
            throw new IllegalArgumentException("accounts must be even and at least 2: " + accounts);
        }
        if (restPercent < 0 || restPercent > PERCENT)
        {
            throw new IllegalArgumentException("rest percent must be 0 to 100: " + restPercent);
        }
        this.accounts = accounts;
        this.restPercent = restPercent;
    }

    /** Fills in the next order's kind, account, side and price. Call once per sequence number, from 0. */
    public void next(final long sequence, final ScheduledCommand command)
    {
        command.sequence = sequence;
        // Spread evenly: exactly restPercent of any 100 consecutive orders rest.
        final boolean rests = sequence * restPercent / PERCENT != (sequence + 1) * restPercent / PERCENT;
        if (rests)
        {
            final boolean isBuy = 0 == (restCount & 1);
            final long away = 1 + restCount / 2 % LoadInstrument.REST_LEVELS;
            command.kind = OrderKind.REST;
            command.side = isBuy ? Side.BUY : Side.SELL;
            command.price = isBuy ? LoadInstrument.REST_BUY_PRICE - away : LoadInstrument.REST_SELL_PRICE + away;
            command.accountIndex = account(restCount / 2, isBuy);
            restCount++;
        }
        else
        {
            command.kind = isTakerNext ? OrderKind.TAKER : OrderKind.MAKER;
            command.side = isTakerNext ? Side.BUY : Side.SELL;
            command.price = LoadInstrument.MIDDLE_PRICE;
            command.accountIndex = account(pairCount, isTakerNext);
            command.pair = pairCount;
            pairCount += isTakerNext ? 1 : 0;
            isTakerNext = !isTakerNext;
        }
    }

    private int account(final long count, final boolean isBuyer)
    {
        return (int)(count % (accounts / 2)) * 2 + (isBuyer ? 1 : 0);
    }
}
