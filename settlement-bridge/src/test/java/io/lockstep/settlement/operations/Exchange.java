package io.lockstep.settlement.operations;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real node with two assets, and a blocking administrator client. Single-threaded. */
final class Exchange implements ExchangeListener, AutoCloseable
{
    private final TestCluster cluster = TestCluster.launch(1);
    private final ExchangeClient client;
    private final Map<Integer, Long> balances = new HashMap<>();
    private long answered;
    private RejectCode code;

    Exchange()
    {
        client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints())
            .aeronDirectoryName(cluster.clientAeronDirectoryName())
            .keyFile(cluster.keyFile(TestPrincipals.GATEWAY))
            .listener(this));
        apply((it) -> it.genesis(42));
        apply((it) -> it.createAsset(1, 8, "BTC"));
        apply((it) -> it.createAsset(4096, 0, "LAST"));
    }

    TestCluster cluster()
    {
        return cluster;
    }

    void createAccount(final long accountId)
    {
        apply((it) -> it.createAccount(accountId, 0));
    }

    void apply(final ToLongFunction<ExchangeClient> command)
    {
        ask(command);
        assertEquals(RejectCode.NONE, code);
    }

    /** What an account has available of an asset. */
    long available(final long accountId, final int assetId)
    {
        balances.clear();
        ask((it) -> it.queryBalances(accountId));
        return balances.getOrDefault(assetId, 0L);
    }

    private void ask(final ToLongFunction<ExchangeClient> command)
    {
        final long[] correlationId = {-1};
        Await.until("an answer", () ->
        {
            if (correlationId[0] < 0)
            {
                correlationId[0] = command.applyAsLong(client);
            }
            client.poll();
            return answered == correlationId[0];
        });
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        answered = result.correlationId();
        code = result.code();
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        answered = report.correlationId();
        for (final BalanceReportDecoder.BalancesDecoder balance : report.balances())
        {
            balances.put(balance.assetId(), balance.available());
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
    }

    @Override
    public void close()
    {
        client.close();
        cluster.close();
    }
}
