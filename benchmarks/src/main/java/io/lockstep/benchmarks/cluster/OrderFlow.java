package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.OrderSender;
import io.lockstep.benchmarks.load.PlainOrderSender;
import io.lockstep.benchmarks.load.RandomOrderSender;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.client.ExchangeClient;
import org.agrona.concurrent.EpochNanoClock;

import java.util.Collection;
import java.util.Locale;
import java.util.function.Supplier;

/** The orders of a benchmark. In both flows a sell rests, and the next order buys all of it. */
enum OrderFlow
{
    /** 100 accounts in turn, with rising client order ids, one price and one quantity. */
    PLAIN(400_001, 100, 200_000_000),
    /** As from a gateway: 10,000 accounts at random, with random ids, idempotency keys, prices and quantities. */
    REALISTIC(500_001, 10_000, 1_000_000_000);

    final int accounts;
    private final long firstAccountId;
    /**
     * The number of orders to fund, counted in orders of the plain flow. Those are a tenth as large as the realistic
     * flow's.
     */
    private final long fundedOrders;

    OrderFlow(final long firstAccountId, final int accounts, final long fundedOrders)
    {
        this.firstAccountId = firstAccountId;
        this.accounts = accounts;
        this.fundedOrders = fundedOrders;
    }

    /** Sends Genesis to a new cluster, and creates the market and the funded accounts of some flows. */
    static void setUp(final Collection<OrderFlow> flows, final Supplier<ExchangeClient.Context> contexts)
    {
        boolean isFirst = true;
        for (final OrderFlow flow : flows)
        {
            try (SbeSetup setup = new SbeSetup(contexts.get(), flow.firstAccountId, flow.accounts))
            {
                if (isFirst)
                {
                    setup.begin(1);
                }
                isFirst = false;
                setup.create();
                setup.fund("bench", flow.fundedOrders);
            }
        }
    }

    /** @param clock gives the idempotency keys their time. */
    OrderSender newSender(final EpochNanoClock clock)
    {
        return PLAIN == this ? new PlainOrderSender(firstAccountId) :
            new RandomOrderSender(firstAccountId, accounts, clock);
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
