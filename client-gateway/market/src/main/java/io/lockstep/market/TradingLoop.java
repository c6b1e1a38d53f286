package io.lockstep.market;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Sends the generated orders in sequence and at the throttled rate, regardless of their outcomes. Single-threaded; any
 * thread may read the step count.
 */
final class TradingLoop
{
    /** Steps between top-ups of the house balances: five minutes at the fast rate. */
    private static final long STEPS_PER_TOP_UP = 2_400;

    private final ExchangeSession session;
    private final MarketProvisioner setup;
    private final OrderFlowGenerator flow;
    private final StepThrottle throttle;
    private final Queue<OrderCommand> unsent = new ArrayDeque<>();
    private volatile long stepCount;

    TradingLoop(final ExchangeSession session, final MarketProvisioner setup, final OrderFlowGenerator flow,
        final StepThrottle throttle)
    {
        this.session = session;
        this.setup = setup;
        this.flow = flow;
        this.throttle = throttle;
    }

    long stepCount()
    {
        return stepCount;
    }

    /** Cancels the maker's resting quotes, quotes all books again, and waits for the responses. */
    void begin()
    {
        session.cancelQuotes();
        flow.quoteAll(unsent::add);
        flush();
    }

    /** Makes one trade in each of these markets, and waits for the responses. */
    void open(final List<Market> markets)
    {
        markets.forEach((market) -> flow.open(market, unsent::add));
        flush();
    }

    private void flush()
    {
        while (!unsent.isEmpty() || !session.isQuiet())
        {
            sendUnsent();
            session.poll();
        }
    }

    /** Trades for this number of steps. Steps missed during a stall are not made up. */
    void run(final long steps)
    {
        final long end = stepCount + steps;
        long lastStepNs = System.nanoTime() - throttle.intervalNs(session.othersEventCount(), System.nanoTime());
        while (stepCount < end || !unsent.isEmpty() || !session.isQuiet())
        {
            sendUnsent();
            if (session.takeOrderLost())
            {
                // An order with an unknown outcome may have been applied after its cancel, and would then rest for
                // ever.
                unsent.clear();
                begin();
            }
            final long nowNs = System.nanoTime();
            final long intervalNs = throttle.intervalNs(session.othersEventCount(), nowNs);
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
        if (stepCount % STEPS_PER_TOP_UP == STEPS_PER_TOP_UP - 1)
        {
            setup.topUpHouse();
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
}
