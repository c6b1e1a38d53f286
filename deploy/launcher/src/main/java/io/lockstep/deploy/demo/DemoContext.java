package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The state and the assertions that all demo steps share. Single-threaded. */
record DemoContext(CheckReporter checks, Instance instance, LocalExchange exchange, DemoClient market)
{

    NodeStatusClient nodes()
    {
        return new NodeStatusClient(instance);
    }

    int nodeCount()
    {
        return instance.settings().ports().nodes().size();
    }

    /** The sequence number of the latest event, as the nodes report it. */
    long eventSeq()
    {
        return new SystemStatus(instance, exchange.supervisor()).eventSeq();
    }

    /** Checks an account's balance at the gateway, in minor units. */
    void balance(final long accountId, final int asset, final long available, final long held)
    {
        final long[] actual = market.balance(accountId, asset);
        final String what = accountId + " " + DemoClient.code(asset);
        checks.equal(what + " available", available, null == actual ? "no answer" : actual[0]);
        checks.equal(what + " held", held, null == actual ? "no answer" : actual[1]);
    }

    /** Queries an account's balances from the cluster, bypassing the gateway. */
    Map<Integer, Reply.Balance> clusterBalances(final BlockingClient client, final long accountId)
    {
        return client.send((exchangeClient) -> exchangeClient.queryBalances(accountId)).balances();
    }

    /** Checks the fee revenue, and that funds are conserved: all balances sum to deposits minus withdrawals. */
    void revenueAndConservation(final long revenueBtc, final long revenueUsdt, final long netBtc, final long netUsdt)
    {
        try (BlockingClient client = ClusterClients.connect(instance, "gateway"))
        {
            final Map<Integer, Reply.Balance> revenue = clusterBalances(client, DemoClient.REVENUE);
            checks.equal("revenue BTC", revenueBtc, total(revenue, DemoClient.BTC));
            checks.equal("revenue USDT", revenueUsdt, total(revenue, DemoClient.USDT));
            long btc = total(revenue, DemoClient.BTC);
            long usdt = total(revenue, DemoClient.USDT);
            for (final long accountId : market.accountIds())
            {
                final Map<Integer, Reply.Balance> balances = clusterBalances(client, accountId);
                btc += total(balances, DemoClient.BTC);
                usdt += total(balances, DemoClient.USDT);
            }
            checks.equal("all BTC, deposits less withdrawals", netBtc, btc);
            checks.equal("all USDT, deposits less withdrawals", netUsdt, usdt);
        }
    }

    private static long total(final Map<Integer, Reply.Balance> balances, final int asset)
    {
        final Reply.Balance balance = balances.get(asset);
        return null == balance ? 0 : balance.available() + balance.held();
    }

    /** Waits until Kafka and the CQL store hold every event so far. */
    void awaitStores()
    {
        final long head = eventSeq();
        checks.eventually("Kafka and the database hold every event up to " + head, () ->
        {
            final StringBuilder behind = new StringBuilder();
            int known = 0;
            for (final SystemStatus.Hop hop : new SystemStatus(instance, exchange.supervisor()).hops())
            {
                if ("kafka".equals(hop.name()) || "cql".equals(hop.name()))
                {
                    known++;
                    if (hop.eventSeq() < head)
                    {
                        behind.append(hop.name()).append(" at ").append(hop.eventSeq()).append(' ').append(hop.note());
                    }
                }
            }
            return 2 == known ? behind.toString() : "the bridge reports no sink positions";
        });
    }

    /** Has the cluster hash its state at one log position, and waits until every node reports that hash. */
    StateHash agreedStateHash()
    {
        return agreedStateHash(checks, market, this::statusPages);
    }

    /** The status page of every node, by name. */
    Map<String, Map<String, Object>> statusPages()
    {
        final Map<String, Map<String, Object>> pages = new LinkedHashMap<>();
        for (int i = 0; i < nodeCount(); i++)
        {
            pages.put(Instance.node(i), nodes().of(i));
        }
        return pages;
    }

    /**
     * As {@link #agreedStateHash()}, for any set of nodes.
     *
     * @param nodes fetches the status page of every node, by name.
     */
    static StateHash agreedStateHash(
        final CheckReporter checks, final DemoClient market, final Supplier<Map<String, Map<String, Object>>> nodes)
    {
        final GatewayJsonClient.Reply reply = market.administer("state-hash");
        final StateHash hash = new StateHash(
            String.valueOf(reply.json().get("stateHash")), String.valueOf(reply.json().get("logPosition")));
        checks.equal("state hash command", 200, reply.code());
        if (200 == reply.code())
        {
            checks.eventually("all nodes report state hash " + hash.hash(), () -> hash.dissent(nodes.get()));
        }
        return hash;
    }
}
