package io.lockstep.market;

import io.lockstep.sbe.common.RejectCode;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Carries out what the flow decides, one command after the other and each at its pace, whatever becomes of them.
 * Single-threaded; the number of steps may be read by any thread.
 */
final class Trading
{
    /** Between looks at the money of the market's own accounts: five minutes in company. */
    private static final long STEPS_PER_FILL = 2_400;

    private final ExchangeSession session;
    private final MarketSetup setup;
    private final MarketFlow flow;
    private final Pace pace;
    private final Queue<OrderCommand> unsent = new ArrayDeque<>();
    private volatile long stepCount;

    /**
     * @param session to trade with.
     * @param setup   that fills up what runs low.
     * @param flow    that decides what is done.
     * @param pace    that decides when.
     */
    Trading(final ExchangeSession session, final MarketSetup setup, final MarketFlow flow, final Pace pace)
    {
        this.session = session;
        this.setup = setup;
        this.flow = flow;
        this.pace = pace;
    }

    long stepCount()
    {
        return stepCount;
    }

    /** Quote all books anew, and wait until the quotes stand. What an earlier run left is cancelled first. */
    void begin()
    {
        cancelQuotes();
        flow.quoteAll(unsent::add);
        while (!unsent.isEmpty() || !session.isQuiet())
        {
            sendUnsent();
            session.poll();
        }
    }

    /**
     * Trade. A pause is not made up for: the next step comes an interval after it.
     *
     * @param steps to go.
     */
    void run(final long steps)
    {
        final long end = stepCount + steps;
        long lastStepNs = System.nanoTime() - pace.intervalNs(session.othersEventCount(), System.nanoTime());
        while (stepCount < end || !unsent.isEmpty() || !session.isQuiet())
        {
            sendUnsent();
            if (session.takeOrderLost())
            {
                // It may rest where nobody would look for it.
                unsent.clear();
                begin();
            }
            final long nowNs = System.nanoTime();
            final long intervalNs = pace.intervalNs(session.othersEventCount(), nowNs);
            if (unsent.isEmpty() && stepCount < end && nowNs - lastStepNs >= intervalNs)
            {
                step();
                sendUnsent();
                lastStepNs = Math.max(lastStepNs + intervalNs, nowNs - intervalNs / 2);
            }
            session.poll();
        }
    }

    private void step()
    {
        if (stepCount % STEPS_PER_FILL == STEPS_PER_FILL - 1)
        {
            setup.fillHouse();
        }
        flow.step(unsent::add);
        stepCount++;
    }

    private void sendUnsent()
    {
        while (!unsent.isEmpty() && session.offer(unsent.peek()))
        {
            unsent.remove();
        }
    }

    /** Take all quotes of the market's own out of all books. */
    void cancelQuotes()
    {
        final RejectCode code = session.ask((exchange) -> exchange.massCancel(Accounts.MAKER, 0, null));
        if (RejectCode.NONE != code)
        {
            throw new MarketException("cancelling the quotes is refused: " + code);
        }
    }
}
