package io.lockstep.deploy.chaos.payout;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import org.HdrHistogram.Histogram;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Times single withdrawals and orders over SBE, in alternating slices with and without the payout fence. */
final class FenceLatencyMeter
{
    private static final int WARM_UP_SLICES = 6;
    private static final int SLICES = 40;
    private static final int COMMANDS_PER_SLICE = 40;

    private FenceLatencyMeter()
    {
    }

    /** Leaves the fence set. */
    static List<String> measure(final Instance site)
    {
        final long accountId = new Markets(0).accountId(0);
        final OrderRequest order = new OrderRequest().accountId(accountId).instrumentId(new Markets(0).shared())
            .side(Side.BUY).timeInForce(TimeInForce.IOC).price(1_000).quantity(1);
        final Map<String, Histogram> latencies = new TreeMap<>();
        try (BlockingClient client = ClusterClients.connect(site, Instance.GATEWAY))
        {
            timeNs(client, (commands) -> commands.deposit(accountId, Markets.QUOTE, 1_000_000_000, "latency"));
            for (int slice = -WARM_UP_SLICES; slice < SLICES; slice++)
            {
                final boolean isFenced = 0 != slice % 2;
                timeNs(client, (commands) -> commands.setPayoutFence(isFenced));
                if (0 == slice)
                {
                    latencies.clear();
                }
                for (int i = 0; i < 2 * COMMANDS_PER_SLICE; i++)
                {
                    final boolean isOrder = i < COMMANDS_PER_SLICE;
                    final String id = slice + "." + i;
                    final long latencyNs = timeNs(client, (commands) -> isOrder ?
                        commands.newOrder(order.clientOrderId(id)) :
                        commands.withdraw(accountId, Markets.QUOTE, 1, id));
                    latencies.computeIfAbsent(
                        (isOrder ? "an order" : "a withdrawal") + (isFenced ? " with" : " without") + " the fence",
                        (name) -> new Histogram(3)).recordValue(latencyNs);
                }
            }
        }
        return latencies.entrySet().stream().map((it) -> String.format(Locale.ROOT, "%s: median %.2f ms, p99 %.2f ms",
            it.getKey(), it.getValue().getValueAtPercentile(50) / 1e6, it.getValue().getValueAtPercentile(99) / 1e6))
            .toList();
    }

    private static long timeNs(final BlockingClient client, final ToLongFunction<ExchangeClient> command)
    {
        final long startNs = System.nanoTime();
        final Reply reply = client.send(command);
        if (!reply.applied())
        {
            throw new CommandFailure("a timed command was not applied: " + reply);
        }
        return System.nanoTime() - startNs;
    }
}
