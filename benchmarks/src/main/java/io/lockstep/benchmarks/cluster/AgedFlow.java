package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.LoadInstrument;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;

import java.util.function.Supplier;

/**
 * The commands that an {@link ExchangeAger} sends. Most of them change the prices of the same resting orders, which
 * emits events without growing the state. Exchanges of any age can therefore be compared, and their snapshots are
 * quick. Single-threaded.
 */
final class AgedFlow implements AutoCloseable
{
    /** The first account id. From here on, the accounts alternate between sellers and buyers. */
    private static final long FIRST_ACCOUNT = 900_001;
    /**
     * The client limits the commands in flight per account, so with one seller the moves would wait for round trips.
     */
    private static final int SELLERS = 20;
    private static final int RESTING_ORDERS = 1_000;
    /** Above every price at which the load client trades or rests. */
    private static final long RESTING_PRICE = 7_000_000;

    private final BlockingClient client;
    private long moveCount;

    /**
     * @param moveCount the moves made by earlier sessions. Counting continues from there, so that no move sets the
     *     price that its order already has.
     */
    AgedFlow(final ExchangeClient.Context context, final long moveCount)
    {
        client = new BlockingClient(context, new BlockingClient.Options());
        this.moveCount = moveCount;
    }

    static void setUp(
        final Supplier<ExchangeClient.Context> contexts, final ExchangeAger.Genesis genesis, final int hours)
    {
        try (SbeSetup setup = new SbeSetup(contexts.get(), FIRST_ACCOUNT, 2 * SELLERS))
        {
            setup.beginAt(genesis.chainId(), genesis.featureLevel());
            setup.create();
            setup.fund("aged", RESTING_ORDERS + (long)SELLERS * hours);
        }
        try (AgedFlow flow = new AgedFlow(contexts.get(), 0))
        {
            flow.client.applyAll("resting order", RESTING_ORDERS, (index) -> (exchange) ->
                exchange.newOrder(order(Side.SELL, RESTING_PRICE, restingId(index)).accountId(sellerOf(index))));
        }
    }

    void trade(final int hour)
    {
        client.applyAll("order of a trade", 2, (index) -> (exchange) ->
            exchange.newOrder(order(0 == index ? Side.SELL : Side.BUY, LoadInstrument.MIDDLE_PRICE, "hour-" + hour)));
    }

    void move(final int count)
    {
        final long first = moveCount;
        moveCount += count;
        client.applyAll("move", count, (index) -> (exchange) -> exchange.moveOrder(
            sellerOf(first + index), LoadInstrument.INSTRUMENT_ID, 0, restingId((first + index) % RESTING_ORDERS),
            RESTING_PRICE + 1 + (first + index) / RESTING_ORDERS % 2));
    }

    long moveCount()
    {
        return moveCount;
    }

    private static long sellerOf(final long index)
    {
        return FIRST_ACCOUNT + 2 * (index % SELLERS);
    }

    private static String restingId(final long index)
    {
        return "resting-" + index;
    }

    private static OrderRequest order(final Side side, final long price, final String clientOrderId)
    {
        return new OrderRequest().accountId(Side.SELL == side ? FIRST_ACCOUNT : FIRST_ACCOUNT + 1)
            .instrumentId(LoadInstrument.INSTRUMENT_ID).side(side).price(price).quantity(LoadInstrument.QUANTITY)
            .clientOrderId(clientOrderId);
    }

    @Override
    public void close()
    {
        client.close();
    }
}
