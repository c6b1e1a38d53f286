package io.lockstep.tools;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** {@link MarketSetup} and {@link BlockingClient} against a real node. */
@Tag("system")
@Timeout(120)
class MarketSetupTest
{
    private static final long FIRST_ACCOUNT_ID = 1001;
    /** Fewer than the accounts, so that a batch meets back pressure. */
    private static final int MAX_IN_FLIGHT = 8;
    private static final int ACCOUNTS = 100;
    private static final long LAST_ACCOUNT_ID = FIRST_ACCOUNT_ID + ACCOUNTS - 1;
    private static final long FUNDS = 1_000;

    @Test
    void shouldBeIdempotentAndReportTheFirstReject()
    {
        try (TestCluster cluster = TestCluster.launch(1); BlockingClient client = connect(cluster))
        {
            client.send((exchange) -> exchange.genesis(1)).requireApplied("genesis");
            final MarketSetup setup = new MarketSetup(client);
            create(setup);
            create(setup);
            assertEquals(
                Map.of(2, new Reply.Balance(FUNDS, 0, 1)),
                client.send((exchange) -> exchange.queryBalances(LAST_ACCOUNT_ID)).balances());

            assertEquals(
                RejectCode.ALREADY_EXISTS,
                assertThrows(NotAppliedException.class, () -> setup.createAsset(1, 0, "OTHER")).rejectCode());
            assertEquals(
                "deposit rejected: UNKNOWN_ACCOUNT",
                assertThrows(NotAppliedException.class, () -> deposit(setup, ACCOUNTS + 1)).getMessage());

            assertEquals("NEW", client.send((exchange) -> exchange.newOrder(bid("a", 1))).orderStatus());
            assertEquals(1, client.sendAll(List.of(
                (exchange) -> exchange.newOrder(bid("b", FUNDS)), (exchange) -> exchange.newOrder(bid("c", 1)))));
        }
    }

    private static BlockingClient connect(final TestCluster cluster)
    {
        return new BlockingClient(
            new ExchangeClient.Context()
                .ingressEndpoints(cluster.ingressEndpoints())
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .keyFile(cluster.keyFile(TestPrincipals.GATEWAY))
                .maxInFlight(MAX_IN_FLIGHT)
                .connectTimeoutNs(0),
            new BlockingClient.Options().resendUnknown());
    }

    private static void create(final MarketSetup setup)
    {
        setup.createAsset(1, 0, "BASE");
        setup.createAsset(2, 0, "QUOTE");
        setup.createInstrument(new InstrumentRequest().instrumentId(1).symbol("BASE_QUOTE")
            .baseAssetId(1).quoteAssetId(2).priceScale(0).quantityScale(0).tickSize(1).minPrice(1).maxPrice(FUNDS)
            .lotSize(1).minQuantity(1).maxQuantity(FUNDS).minNotional(1).maxNotional(FUNDS * FUNDS).maxOpenOrders(10));
        setup.createAccounts(FIRST_ACCOUNT_ID, ACCOUNTS);
        deposit(setup, ACCOUNTS);
    }

    private static void deposit(final MarketSetup setup, final int accounts)
    {
        setup.depositAll(accounts, (index) -> new MarketSetup.Deposit(FIRST_ACCOUNT_ID + index, 2, FUNDS, "funds"));
    }

    private static OrderRequest bid(final String clientOrderId, final long quantity)
    {
        return new OrderRequest().accountId(FIRST_ACCOUNT_ID).instrumentId(1).side(Side.BUY).price(10)
            .quantity(quantity).clientOrderId(clientOrderId);
    }
}
