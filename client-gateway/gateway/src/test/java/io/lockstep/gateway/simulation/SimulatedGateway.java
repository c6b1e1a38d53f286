package io.lockstep.gateway.simulation;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.RequestKey;
import io.lockstep.client.SimulatedLink;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterAgent;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.SimulatedAgentFactory;
import io.lockstep.gateway.report.SimulatedReplayServer;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import org.agrona.LangUtil;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/** The real gateway agent, which serves replays and takes a cashier's withdrawals. A restore restarts it. */
final class SimulatedGateway implements AutoCloseable
{
    static final long CUSTOMER = 1003;
    static final int USDT = 2;

    /** Withdrawal n has the amount 4^n, so the customer's balance shows how often each was debited. */
    private static final int MAX_WITHDRAWALS = 29;

    long requestedAmount;
    long paidAmount;
    long resumeNs;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Path directory;
    private final Deque<Withdrawal> unsent = new ArrayDeque<>();
    private final SimulatedLink link;
    private SimulatedReplayServer replays;
    private ClusterAgent agent;
    private int withdrawalCount;

    private record Withdrawal(long amount, long requestTimeNs)
    {
    }

    SimulatedGateway(final SimulatedCluster cluster, final SplittableRandom random, final Path directory)
    {
        this.cluster = cluster;
        this.random = random;
        this.directory = directory;
        link = cluster.newLink("GATEWAY,CASHIER", "");
        start();
    }

    void start()
    {
        replays = new SimulatedReplayServer(directory.resolve("reports-" + cluster.restoreCount));
        agent = SimulatedAgentFactory.create(() -> cluster.nowNs,
            (listener) -> link.newClient(new ExchangeClient.Context().listener(listener).reportServer(this::serve)
                .nanoClock(() -> cluster.nowNs).epochNanoClock(() -> cluster.nowNs)
                .errorHandler(LangUtil::rethrowUnchecked)),
            cluster::leader, replays.newRecorder());
    }

    /** Now and then the gateway's stream to the client breaks off. */
    private void serve(final ForwardedReportQueryDecoder query)
    {
        final List<byte[]> messages = replays.answer(query, cluster.truth, cluster.accountSeq(query.accountId()));
        messages.stream().limit(0 == random.nextInt(8) ? random.nextInt(messages.size()) : messages.size())
            .forEach((message) -> cluster.send(query.clusterSessionId(), message));
    }

    void step(final boolean isTrading)
    {
        if (isTrading && withdrawalCount < MAX_WITHDRAWALS && 0 == random.nextInt(20))
        {
            unsent.add(new Withdrawal(1L << 2 * withdrawalCount++, cluster.nowNs));
            requestedAmount += unsent.getLast().amount;
        }
        if (!unsent.isEmpty())
        {
            submit(unsent.remove());
        }
        agent.doWork();
    }

    /** The cashier pays on a result, and retries with a new signature while there is none. */
    private void submit(final Withdrawal withdrawal)
    {
        final String id = "w" + withdrawal.amount;
        final ClusterCommand command = new ClusterCommand.MoveMoney("Withdraw", CUSTOMER, OrderInfo.NONE, USDT,
            withdrawal.amount, id,
            (client) -> client.withdraw(CUSTOMER, USDT, withdrawal.amount, id, withdrawal.requestTimeNs));
        final RequestKey key =
            new RequestKey(random.nextLong(), random.nextLong(), cluster.nowNs, ClientOrderIdReuse.AS_COMMAND);
        agent.submit(new Caller(Caller.Lane.PAYOUT, CUSTOMER), command, key, Long.MAX_VALUE, Runnable::run)
            .whenComplete((outcome, busy) ->
            {
                if (null != outcome && Outcome.Kind.APPLIED == outcome.kind())
                {
                    paidAmount += withdrawal.amount;
                }
                else if (null == outcome || Outcome.Kind.REJECTED != outcome.kind())
                {
                    unsent.add(withdrawal);
                }
            });
    }

    @Override
    public void close()
    {
        agent.onClose();
        replays.close();
    }
}
