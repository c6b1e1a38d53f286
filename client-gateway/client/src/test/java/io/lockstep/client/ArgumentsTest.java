package io.lockstep.client;

import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The arguments that the client rejects, one row each. The message must name the field and the rule. */
class ArgumentsTest
{
    private static final String LONG_ID = "a".repeat(37);
    private static final String CHARACTERS = "must be of A-Z a-z 0-9 - _ . : / only";

    private FakeTransport transport;
    private ExchangeClient client;

    @BeforeEach
    void connect()
    {
        client = client(new ExchangeClient.Context().listener(new RecordingListener()));
        transport.connect(0);
    }

    private record Row(String message, Consumer<ExchangeClient> command)
    {
    }

    @TestFactory
    Stream<DynamicTest> shouldReject()
    {
        return Stream.of(
            new Row("accountId must be 1 to 2^53 - 1: 0", (c) -> c.newOrder(order().accountId(0))),
            new Row("accountId must be 1 to 2^53 - 1: -1", (c) -> c.newOrder(order().accountId(-1))),
            new Row("accountId must be 1 to 2^53 - 1", (c) -> c.newOrder(order().accountId(1L << 53))),
            new Row("instrumentId must be 1 or more: 0", (c) -> c.newOrder(order().instrumentId(0))),
            new Row("side must be given", (c) -> c.newOrder(order().side(null))),
            new Row("side must be given", (c) -> c.newOrder(order().side(Side.NULL_VAL))),
            new Row("orderType must be given", (c) -> c.newOrder(order().orderType(OrderType.NULL_VAL))),
            new Row("timeInForce must be given", (c) -> c.newOrder(order().timeInForce(TimeInForce.NULL_VAL))),
            new Row("selfTradePrevention must be given", (c) -> c.newOrder(order().selfTradePrevention(null))),
            new Row("clientOrderId must have 1 to 36 characters", (c) -> c.newOrder(order().clientOrderId(null))),
            new Row("clientOrderId must have 1 to 36 characters", (c) -> c.newOrder(order().clientOrderId(""))),
            new Row("clientOrderId must have 1 to 36 characters", (c) -> c.newOrder(order().clientOrderId(LONG_ID))),
            new Row("clientOrderId " + CHARACTERS, (c) -> c.newOrder(order().clientOrderId("a b"))),
            new Row("clientOrderId " + CHARACTERS, (c) -> c.newOrder(order().clientOrderId("a,b"))),
            new Row("clientOrderId " + CHARACTERS, (c) -> c.newOrder(order().clientOrderId("a;b"))),
            new Row("clientOrderId " + CHARACTERS, (c) -> c.newOrder(order().clientOrderId("ä"))),
            new Row("clientOrderId " + CHARACTERS, (c) -> c.newOrder(order().clientOrderId("a\u0000"))),
            new Row("accountId", (c) -> c.cancelOrder(0, 1, 1, null)),
            new Row("instrumentId", (c) -> c.cancelOrder(1, 0, 1, null)),
            new Row("orderId must be 1 to 2^53 - 1: -5", (c) -> c.cancelOrder(1, 1, -5, null)),
            new Row("origClientOrderId must have 1 to 36 characters", (c) -> c.cancelOrder(1, 1, 0, null)),
            new Row("origClientOrderId " + CHARACTERS, (c) -> c.cancelOrder(1, 1, 5, "?")),
            new Row("clientOrderId must have", (c) -> c.queryOrder(1, 1, ExchangeClient.NULL_ID, "")),
            new Row("accountId", (c) -> c.createAccount(0, 0)),
            new Row("feeGroupId must be 0 to 2147483647: -1", (c) -> c.createAccount(1, -1)),
            new Row("accountId", (c) -> c.deposit(0, 1, 1, "t")),
            new Row("assetId must be 1 or more: 0", (c) -> c.deposit(1, 0, 1, "t")),
            new Row("transferId must have 1 to 36 characters", (c) -> c.deposit(1, 1, 1, null)),
            new Row("transferId " + CHARACTERS, (c) -> c.withdraw(1, 1, 1, "t\n")),
            new Row("assetId", (c) -> c.withdraw(1, -1, 1, "t")),
            new Row("accountId", (c) -> c.queryBalances(0)),
            new Row("chainId must not be 0", (c) -> c.genesis(0)),
            new Row("assetId", (c) -> c.createAsset(0, 8, "BTC")),
            new Row("scale must be 0 to 18: 19", (c) -> c.createAsset(1, 19, "BTC")),
            new Row("code must have 1 to 16 characters", (c) -> c.createAsset(1, 8, "")),
            new Row("code must be of A-Z 0-9 _ only: btc", (c) -> c.createAsset(1, 8, "btc")),
            new Row("instrumentId", (c) -> c.createInstrument(instrument().instrumentId(0))),
            new Row("symbol must have 1 to 16 characters",
                (c) -> c.createInstrument(instrument().symbol("A2345678901234567"))),
            new Row("baseAssetId", (c) -> c.createInstrument(instrument().baseAssetId(0))),
            new Row("quoteAssetId", (c) -> c.createInstrument(instrument().quoteAssetId(0))),
            new Row("priceScale must be 0 to 18", (c) -> c.createInstrument(instrument().priceScale(-1))),
            new Row("quantityScale must be 0 to 18", (c) -> c.createInstrument(instrument().quantityScale(19))),
            new Row("instrumentStatus must be given",
                (c) -> c.createInstrument(instrument().instrumentStatus(InstrumentStatus.NULL_VAL))),
            new Row("eventSeq", (c) -> c.settlementAck(-1, 0)),
            new Row("maxLagSeconds", (c) -> c.setLimit(LimitKind.SETTLEMENT_LAG, 59)),
            new Row("maxTransfers", (c) -> c.setLimit(LimitKind.TRANSFER_CAPACITY, 999)),
            new Row("position", (c) -> c.settlementAck(1, -32)))
            .map(this::refusal);
    }

    @TestFactory
    Stream<DynamicTest> shouldRejectChanges()
    {
        return Stream.of(
            new Row("accountId", (c) -> c.replaceOrder(replacement().accountId(0))),
            new Row("instrumentId", (c) -> c.replaceOrder(replacement().instrumentId(0))),
            new Row("orderId must be 1 to 2^53 - 1: -5", (c) -> c.replaceOrder(replacement().orderId(-5))),
            new Row("origClientOrderId must have", (c) -> c.replaceOrder(replacement().orderId(0))),
            new Row("orderType must be given", (c) -> c.replaceOrder(replacement().orderType(null))),
            new Row("timeInForce must be given", (c) -> c.replaceOrder(replacement().timeInForce(null))),
            new Row("selfTradePrevention must be", (c) -> c.replaceOrder(replacement().selfTradePrevention(null))),
            new Row("clientOrderId must have", (c) -> c.replaceOrder(replacement().clientOrderId(null))),
            new Row("accountId", (c) -> c.moveOrder(0, 1, 1, null, 1)),
            new Row("instrumentId", (c) -> c.moveOrder(1, 0, 1, null, 1)),
            new Row("origClientOrderId must have", (c) -> c.moveOrder(1, 1, 0, null, 1)),
            new Row("accountId", (c) -> c.amendOrderQuantity(0, 1, 1, null, 1)),
            new Row("instrumentId", (c) -> c.amendOrderQuantity(1, 0, 1, null, 1)),
            new Row("origClientOrderId must have", (c) -> c.amendOrderQuantity(1, 1, 0, null, 1)),
            new Row("accountId", (c) -> c.massCancel(0, 0, null)),
            new Row("instrumentId must be 1 or more: -1", (c) -> c.massCancel(1, -1, null)),
            new Row("accountId", (c) -> c.cancelAllAfter(0, 0, 0)),
            new Row("instrumentId must be 1 or more: -1", (c) -> c.cancelAllAfter(1, -1, 0)),
            new Row("countdownNs must be 0 to", (c) -> c.cancelAllAfter(1, 0, -1)),
            new Row("accountId", (c) -> c.updateAccount(new AccountRequest())),
            new Row("feeGroupId must be", (c) -> c.updateAccount(new AccountRequest().accountId(1).feeGroupId(-2))),
            new Row("toAccountId", (c) -> c.transfer(transfer().toAccountId(0))),
            new Row("accountId", (c) -> c.transfer(transfer().accountId(0))),
            new Row("assetId", (c) -> c.transfer(transfer().assetId(0))),
            new Row("transferId", (c) -> c.transfer(transfer().transferId(""))),
            new Row("accountId", (c) -> c.holdWithdrawal(0, 1, 1, "t")),
            new Row("assetId", (c) -> c.holdWithdrawal(1, 0, 1, "t")),
            new Row("transferId", (c) -> c.holdWithdrawal(1, 1, 1, null)),
            new Row("accountId", (c) -> c.completeWithdrawal(0, "t", true)),
            new Row("transferId", (c) -> c.completeWithdrawal(1, "", true)),
            new Row("transferId", (c) -> c.adjustBalance(1, 1, 1, null, "n")),
            new Row("note must have 1 to 36 characters", (c) -> c.adjustBalance(1, 1, 1, "t", null)),
            new Row("note " + CHARACTERS, (c) -> c.adjustBalance(1, 1, 1, "t", "two words")),
            new Row("instrumentId", (c) -> c.setInstrumentStatus(0, InstrumentStatus.HALT)),
            new Row("instrumentStatus must be given", (c) -> c.setInstrumentStatus(1, null)),
            new Row("feeGroupId must be 0 to", (c) -> c.setFees(new FeesRequest().feeGroupId(-1))),
            new Row("instrumentId must be 1 or more: -3", (c) -> c.setFees(new FeesRequest().instrumentId(-3))),
            new Row("ordersPerDay must be 0 to", (c) -> c.setOrderRates(ExchangeCommands.ALL_ACCOUNTS, 0, -1)),
            new Row("ordersPer10Seconds must be -1 to", (c) -> c.setOrderRates(1, -2, 0)))
            .map(this::refusal);
    }

    private DynamicTest refusal(final Row row)
    {
        return DynamicTest.dynamicTest(row.message(), () ->
        {
            connect();
            final IllegalArgumentException ex =
                assertThrows(IllegalArgumentException.class, () -> row.command().accept(client));
            assertTrue(ex.getMessage().startsWith(row.message()), ex.getMessage());
            assertEquals(0, client.inFlight());
            assertEquals(0, transport.offerCount);
        });
    }

    @TestFactory
    Stream<DynamicTest> shouldSend()
    {
        return Stream.<Consumer<ExchangeClient>>of(
            (c) -> c.newOrder(order().clientOrderId("azAZ09-_.:/")),
            (c) -> c.newOrder(order().clientOrderId("a".repeat(36)).accountId((1L << 53) - 1)),
            (c) -> c.newOrder(order().price(-1).quantity(0)),
            (c) -> c.cancelOrder(1, 1, 5, null),
            (c) -> c.cancelOrder(1, 1, 5, ""),
            (c) -> c.cancelOrder(1, 1, ExchangeClient.NULL_ID, "a"),
            (c) -> c.queryOrder(1, 1, 0, "a"),
            (c) -> c.deposit(1, 1, -1, "t"),
            (c) -> c.genesis(-1),
            (c) -> c.createAsset(1, 0, "A_9"),
            (c) -> c.createInstrument(instrument()),
            (c) -> c.replaceOrder(replacement().price(-1).quantity(0)),
            (c) -> c.replaceOrder(replacement().orderId(ExchangeClient.NULL_ID).origClientOrderId("a")),
            (c) -> c.massCancel(1, 0, null),
            (c) -> c.updateAccount(new AccountRequest().accountId(1)),
            (c) -> c.adjustBalance(1, 1, Long.MIN_VALUE, "t", "n"),
            (c) -> c.setFees(new FeesRequest().makerFeePpm(-5)),
            ExchangeClient::requestStateHash)
            .map((command) -> DynamicTest.dynamicTest("valid", () ->
            {
                connect();
                command.accept(client);
                assertEquals(1, client.inFlight());
            }));
    }

    @Test
    void shouldRejectConfigurationThatIsNotValid()
    {
        assertRejected("listener must be given", new ExchangeClient.Context());
        assertRejected("maxInFlight must be 1 to 65536: 0", context().maxInFlight(0));
        assertRejected("keepAliveIntervalNs must be 1 to 1000000000", context().keepAliveIntervalNs(1_000_000_001));
        assertRejected("replyTimeoutNs", context().replyTimeoutNs(0));
        for (final String endpoints : new String[]{ null, "", "127.0.0.1:20002", "0=127.0.0.1", "0=a:1,", "x=a:1" })
        {
            final IllegalArgumentException ex = assertThrows(
                IllegalArgumentException.class, () -> ExchangeClient.connect(context().ingressEndpoints(endpoints)));
            assertTrue(ex.getMessage().startsWith("ingressEndpoints must be 0=host:port"), ex.getMessage());
        }
        final IllegalArgumentException ex = assertThrows(
            IllegalArgumentException.class, () -> ExchangeClient.connect(context().ingressEndpoints("0=a:1")));
        assertTrue(ex.getMessage().startsWith("a key must be given"), ex.getMessage());
    }

    private void assertRejected(final String message, final ExchangeClient.Context context)
    {
        final IllegalArgumentException ex = assertThrows(IllegalArgumentException.class, () -> client(context));
        assertTrue(ex.getMessage().startsWith(message), ex.getMessage());
    }

    private ExchangeClient client(final ExchangeClient.Context context)
    {
        return new ExchangeClient(context, (receiver) ->
        {
            transport = new FakeTransport(receiver);
            return transport;
        });
    }

    private static ExchangeClient.Context context()
    {
        return new ExchangeClient.Context().listener(new RecordingListener());
    }

    private static OrderRequest order()
    {
        return new OrderRequest().accountId(1001).instrumentId(1).side(Side.BUY).clientOrderId("a");
    }

    private static ReplaceRequest replacement()
    {
        return new ReplaceRequest().accountId(1001).instrumentId(1).orderId(5).clientOrderId("a");
    }

    private static TransferRequest transfer()
    {
        return new TransferRequest().accountId(1001).toAccountId(1002).assetId(1).amount(1).transferId("t");
    }

    private static InstrumentRequest instrument()
    {
        return new InstrumentRequest().instrumentId(1).symbol("BTC_USDT").baseAssetId(1).quoteAssetId(2);
    }
}
