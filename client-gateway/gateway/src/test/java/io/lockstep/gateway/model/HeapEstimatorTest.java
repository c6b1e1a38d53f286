package io.lockstep.gateway.model;

import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.ref.Reference;
import java.util.UUID;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Compares the estimate with measured heap usage, since the sizing table and the alert depend on it. Prints the
 * measured bytes.
 */
@Timeout(120)
@Tag("system")
@Tag("slow")
class HeapEstimatorTest
{
    private static final int ACCOUNTS = 10_000;
    private static final int ORDERS = 100_000;
    private static final int MARKETS = 4;
    private static final long PRICE = 5_000_000;

    /** Returns the measured and the estimated bytes of a model. */
    private static long[] measure(final Consumer<EventScript> events)
    {
        while (!Thread.currentThread().isInterrupted())
        {
            final long before = usedHeap();
            final long[] with = usedHeapAndEstimate(events);
            // Other tests of this JVM may have left threads that take or free memory.
            if (Math.abs(usedHeap() - before) < with[1] / 20)
            {
                return new long[]{with[0] - before, with[1]};
            }
        }
        throw new AssertionError("the used heap does not settle");
    }

    private static long[] usedHeapAndEstimate(final Consumer<EventScript> events)
    {
        final ReadModel model = new ReadModel();
        events.accept(new EventScript(model::apply).reference());
        final long[] bytes = {usedHeap(), model.heapBytes()};
        Reference.reachabilityFence(model);
        return bytes;
    }

    private static long usedHeap()
    {
        // The serial collector leaves some garbage in place in three of four full collections.
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++)
        {
            System.gc();
            least = Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }

    private static void assertNear(final String name, final int count, final long[] without, final long[] with)
    {
        final long measured = (with[0] - without[0]) / count;
        final long estimated = (with[1] - without[1]) / count;
        final String text = name + ": " + measured + " bytes, estimated " + estimated;
        System.out.println(text);
        assertTrue(measured < estimated * 1.2 && measured > estimated * 0.6, text);
    }

    private static void accounts(final EventScript script)
    {
        for (int i = 0; i < ACCOUNTS; i++)
        {
            script.account(1_000 + i).deposit(1_000 + i, EventScript.BTC, 5).deposit(1_000 + i, EventScript.USDT, 5);
        }
    }

    @Test
    void shouldEstimateAccountsAndOrders()
    {
        final long[] accounts = measure(HeapEstimatorTest::accounts);
        assertNear("account with two balances and two deposits", ACCOUNTS, new long[2], accounts);
        assertNear("open order, ten for each account", ORDERS, accounts, measure((script) ->
        {
            accounts(script);
            for (int i = 1; i <= ORDERS; i++)
            {
                script.limit(
                    i, 1_000 + i % ACCOUNTS, Side.SELL, TimeInForce.GTC, PRICE, 10, new UUID(0, i).toString());
            }
        }));
    }

    private static void markets(final EventScript script, final int count, final int trades)
    {
        long tradeId = 0;
        for (int market = 2; market < 2 + count; market++)
        {
            script.instrument(market, "M" + market).in(market);
            for (int i = 0; i < trades; i++)
            {
                script.at(script.timeMs() + 30_000).trade(++tradeId, tradeId, 2, -1, 3, PRICE, 1, Side.BUY);
            }
        }
    }

    @Test
    void shouldEstimateMarkets()
    {
        assertNear("market without trades", 1_000, new long[2], measure((script) -> markets(script, 1_000, 0)));
        assertNear(
            "market with 5,000 trades, 30 s apart", MARKETS, new long[2],
            measure((script) -> markets(script, MARKETS, 5_000)));
    }
}
