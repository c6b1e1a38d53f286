package io.lockstep.client;

import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.ListedOrderDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.OrderFieldsCommandDecoder;
import io.lockstep.sbe.client.OrderOptionsDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetInstrumentStatusDecoder;
import io.lockstep.sbe.client.SetOrderRatesDecoder;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The wire encoding of each command, and which commands back pressure which. */
class ExchangeCommandsTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long REQUEST_TIME_NS = 123_456_789L;

    private final RecordingListener listener = new RecordingListener();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long nowNs = 1_000;
    private FakeTransport transport;
    private ExchangeClient client;

    @BeforeEach
    void connect()
    {
        client = new ExchangeClient(
            new ExchangeClient.Context()
                .listener(listener)
                .replyTimeoutNs(SECONDS.toNanos(5))
                .resendIntervalNs(SECONDS.toNanos(1))
                .nanoClock(() -> nowNs)
                .epochNanoClock(() -> REQUEST_TIME_NS),
            (receiver) ->
            {
                transport = new FakeTransport(receiver);
                return transport;
            });
        transport.connect(0);
        listener.lines.clear();
        // The slots had another command in them before.
        for (int i = 0; i < 2; i++)
        {
            final long correlationId = client.createInstrument(new InstrumentRequest()
                .instrumentId(1).symbol("FILLS_ALL_BYTES_").baseAssetId(-1 >>> 1).quoteAssetId(-1 >>> 1)
                .tickSize(-1).minPrice(-1).maxPrice(-1).lotSize(-1).minQuantity(-1).maxQuantity(-1)
                .minNotional(-1).maxNotional(-1).referencePrice(-1).maxOpenOrders(-1).makerFeePpm(-1)
                .takerFeePpm(-1).priceBandBps(-1));
            transport.deliver(Answers.result(correlationId, RejectCode.NONE));
            client.poll();
        }
        transport.sent.clear();
        listener.lines.clear();
    }

    private UnsafeBuffer sent()
    {
        assertEquals(1, transport.sent.size());
        return new UnsafeBuffer(transport.sent.get(0));
    }

    private static ReplaceRequest replacement()
    {
        return new ReplaceRequest().accountId(ALICE).instrumentId(1).orderId(77).price(5_000_000).quantity(10)
            .clientOrderId("new");
    }

    private static OrderRequest order(final long accountId, final String clientOrderId)
    {
        return new OrderRequest().accountId(accountId).instrumentId(1).side(Side.BUY).clientOrderId(clientOrderId);
    }

    @Test
    void shouldEncodeUpToFortyLevelsOfQuotes()
    {
        final QuoteRequest quotes = new QuoteRequest().accountId(ALICE).instrumentId(3).ask(1, 1).clearLevels();
        for (int i = 0; i < QuoteRequest.MAX_LEVELS / 2; i++)
        {
            quotes.bid(99 - i, 1 + i).ask(101 + i, 2 + i);
        }
        assertEquals("the number of levels must be 0 to 40: 41",
            assertThrows(IllegalArgumentException.class, () -> quotes.bid(1, 1)).getMessage());

        final long correlationId = client.replaceQuotes(quotes);
        final ReplaceQuotesDecoder message = new ReplaceQuotesDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(List.of(correlationId, ALICE, REQUEST_TIME_NS, 3),
            List.of(message.correlationId(), message.accountId(), message.requestTimeNs(), message.instrumentId()));
        final ReplaceQuotesDecoder.LevelsDecoder levels = message.levels();
        for (long i = 0; i < QuoteRequest.MAX_LEVELS / 2; i++)
        {
            assertEquals(
                List.of(Side.BUY, 99 - i, 1 + i), List.of(levels.next().side(), levels.price(), levels.quantity()));
            assertEquals(
                List.of(Side.SELL, 101 + i, 2 + i), List.of(levels.next().side(), levels.price(), levels.quantity()));
        }
        assertEquals(sent().capacity(), message.limit());
    }

    @Test
    void shouldEncodeReplaceByEitherId()
    {
        final long correlationId = client.replaceOrder(replacement());
        final ReplaceOrderDecoder byId = new ReplaceOrderDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(correlationId, byId.correlationId());
        assertEquals(ALICE, byId.accountId());
        assertEquals(1, byId.instrumentId());
        assertEquals(77, byId.orderId());
        assertEquals("", byId.origClientOrderId());
        assertEquals(5_000_000, byId.price());
        assertEquals(10, byId.quantity());
        assertEquals(REQUEST_TIME_NS, byId.requestTimeNs());
        assertEquals(OrderType.LIMIT, byId.orderType());
        assertEquals(TimeInForce.GTC, byId.timeInForce());
        assertEquals(SelfTradePrevention.NULL_VAL, byId.selfTradePrevention());
        assertEquals("new", byId.clientOrderId());

        transport.sent.clear();
        client.replaceOrder(replacement().orderId(0).origClientOrderId("old").orderType(OrderType.LIMIT_MAKER)
            .timeInForce(TimeInForce.IOC).selfTradePrevention(SelfTradePrevention.DECREMENT));
        final ReplaceOrderDecoder byName = new ReplaceOrderDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ReplaceOrderDecoder.orderIdNullValue(), byName.orderId());
        assertEquals("old", byName.origClientOrderId());
        assertEquals(OrderType.LIMIT_MAKER, byName.orderType());
        assertEquals(TimeInForce.IOC, byName.timeInForce());
        assertEquals(SelfTradePrevention.DECREMENT, byName.selfTradePrevention());
    }

    private static OrderListRequest list()
    {
        final OrderListRequest list = new OrderListRequest().accountId(ALICE).instrumentId(3).clientListId("list");
        list.first().side(Side.SELL).orderType(OrderType.LIMIT_MAKER).price(12).quantity(5).displayQuantity(2)
            .clientOrderId("profit");
        list.second().side(Side.SELL).orderType(OrderType.STOP_LOSS_LIMIT).timeInForce(TimeInForce.FOK).price(7)
            .quantity(5).stopPrice(8).clientOrderId("loss");
        return list;
    }

    @Test
    void shouldUseTheNewEnvelopeForAFieldThatTheOldOneLacks()
    {
        final OrderListRequest list = list();
        list.first().strategyId(42);
        list.second().strategyId(43).field(OrderField.CHAIN_FILLED_QUANTITY, 7);

        client.newOrderList(list);

        final OrderFieldsCommandDecoder envelope =
            new OrderFieldsCommandDecoder().wrapAndApplyHeader(sent(), 0, header);
        final OrderFieldsCommandDecoder.OrdersDecoder orders = envelope.orders();
        assertEquals(2, orders.count());
        assertEquals(42, orders.next().fields().strategyId());
        assertEquals(7, orders.next().fields().chainFilledQuantity());
        assertEquals("list", new NewOrderListDecoder().wrapAndApplyHeader(sent(), envelope.limit(), header)
            .clientListId());
    }

    @Test
    void shouldRejectAValueThatItsFieldCannotHold()
    {
        assertEquals("STRATEGY_TYPE must be -2147483648 to 2147483647: 2147483648", assertThrows(
            IllegalArgumentException.class, () -> new OrderRequest().field(OrderField.STRATEGY_TYPE, 1L << 31))
            .getMessage());
    }

    /** Otherwise a FIX replacement would need a second attempt in a cluster at feature level 7. */
    @Test
    void shouldSendAChainWithoutTagsInTheOldEnvelope()
    {
        final OrderListRequest list = list();
        list.first().field(OrderField.CHAIN_FILLED_QUANTITY, 7);

        client.newOrderList(list);

        final OrderOptionsDecoder envelope = new OrderOptionsDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals("7 -1000", envelope.first().strategyId() + " " + envelope.first().strategyType());
    }

    @Test
    void shouldPutOptionsInAnEnvelope()
    {
        final OrderListRequest list = list();
        list.second().strategyId(42).strategyType(1_000_000).peg(PegPriceType.MARKET_PEG, 3);

        final long correlationId = client.newOrderList(list);

        final OrderOptionsDecoder options = new OrderOptionsDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(correlationId, options.correlationId());
        assertEquals(PegPriceType.NONE, options.first().pegPriceType());
        assertEquals(42, options.second().strategyId());
        assertEquals(1_000_000, options.second().strategyType());
        assertEquals(PegPriceType.MARKET_PEG, options.second().pegPriceType());
        assertEquals(3, options.second().pegOffset());
        assertEquals("", options.cancelClientOrderId());
        assertEquals("list", new NewOrderListDecoder().wrapAndApplyHeader(sent(), options.limit(), header)
            .clientListId());
    }

    @Test
    void shouldEncodeAnOrderList()
    {
        final long correlationId = client.newOrderList(list());
        final NewOrderListDecoder sent = new NewOrderListDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(correlationId, sent.correlationId());
        assertEquals(ALICE, sent.accountId());
        assertEquals(3, sent.instrumentId());
        assertEquals(REQUEST_TIME_NS, sent.requestTimeNs());
        assertEquals(ContingencyType.OCO, sent.contingencyType());
        assertEquals(SelfTradePrevention.NULL_VAL, sent.selfTradePrevention());
        assertEquals("list", sent.clientListId());
        assertEquals(12, sent.first().price());
        assertEquals(ListedOrderDecoder.stopPriceNullValue(), sent.first().stopPrice());
        assertEquals(2, sent.first().displayQuantity());
        assertEquals("profit", sent.first().clientOrderId());
        assertEquals(OrderType.STOP_LOSS_LIMIT, sent.second().orderType());
        assertEquals(TimeInForce.FOK, sent.second().timeInForce());
        assertEquals(Side.SELL, sent.second().side());
        assertEquals(7, sent.second().price());
        assertEquals(5, sent.second().quantity());
        assertEquals(8, sent.second().stopPrice());
        assertEquals("loss", sent.second().clientOrderId());
    }

    @Test
    void shouldEncodeAListWithAWorkingOrder()
    {
        final OrderListRequest list = list().contingencyType(ContingencyType.OTOCO).trailingDeltas(0, 0, 150);
        list.third().side(Side.SELL).orderType(OrderType.STOP_LOSS).quantity(5).clientOrderId("stop");
        client.newOrderList(list);
        final NewLinkedOrdersDecoder sent = new NewLinkedOrdersDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, sent.accountId());
        assertEquals(REQUEST_TIME_NS, sent.requestTimeNs());
        assertEquals(ContingencyType.OTOCO, sent.contingencyType());
        assertEquals("list", sent.clientListId());
        assertEquals("profit", sent.first().clientOrderId());
        assertEquals("loss", sent.second().clientOrderId());
        assertEquals("stop", sent.third().clientOrderId());
        assertEquals(OrderType.STOP_LOSS, sent.third().orderType());
        assertEquals(0, sent.secondTrailingDelta());
        assertEquals(150, sent.thirdTrailingDelta());

        transport.sent.clear();
        client.newOrderList(list().trailingDeltas(0, 20, 0));
        assertEquals(20, sent.wrapAndApplyHeader(sent(), 0, header).secondTrailingDelta());
        list.third().reset();
        assertEquals(
            "third.side must be given",
            assertThrows(IllegalArgumentException.class, () -> client.newOrderList(list)).getMessage());
    }

    @Test
    void shouldLeaveCommandsThatWaitAsTheyAreWhenTheLongestIsSent()
    {
        final long first = client.newOrder(order(ALICE, "first"));
        client.newOrder(order(ALICE, "second"));
        final byte[] second = transport.sent.get(1);
        transport.deliver(Answers.report(first, ExecType.NEW, Bool.TRUE));
        client.poll();
        final OrderListRequest list = list().contingencyType(ContingencyType.OTOCO);
        list.third().side(Side.SELL).orderType(OrderType.STOP_LOSS).quantity(5).clientOrderId("stop");
        client.newOrderList(list);

        transport.sent.clear();
        transport.connect(1);
        client.poll();
        assertArrayEquals(second, transport.sent.get(0));
    }

    @Test
    void shouldRejectWhatAnOrderOfAListCannotHave()
    {
        final OrderListRequest list = list();
        list.second().expireTimeNs(7);
        assertEquals(
            "second.expireTimeNs must not be given: 7",
            assertThrows(IllegalArgumentException.class, () -> client.newOrderList(list)).getMessage());
        list.reset();
        assertEquals(
            "accountId must be 1 to 2^53 - 1: 0",
            assertThrows(IllegalArgumentException.class, () -> client.newOrderList(list)).getMessage());
        assertEquals(0, transport.sent.size());
    }

    @Test
    void shouldEncodeTheCancelOfAListByEitherId()
    {
        client.cancelOrderList(ALICE, 3, 0, "list");
        final CancelOrderListDecoder cancel = new CancelOrderListDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, cancel.accountId());
        assertEquals(3, cancel.instrumentId());
        assertEquals(CancelOrderListDecoder.orderListIdNullValue(), cancel.orderListId());
        assertEquals("list", cancel.clientListId());
        transport.sent.clear();
        client.cancelOrderList(ALICE, 3, 77, null);
        assertEquals(77, cancel.wrapAndApplyHeader(sent(), 0, header).orderListId());
    }

    @Test
    void shouldEncodeAnOrderWithAnIdThatIsUsedAgain()
    {
        client.newOrderAgain(new OrderRequest().accountId(ALICE).instrumentId(1).side(Side.BUY).price(5).quantity(6)
            .clientOrderId("again"));
        final NewOrderAgainDecoder order = new NewOrderAgainDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, order.accountId());
        assertEquals(6, order.quantity());
        assertEquals("again", order.clientOrderId());
    }

    @Test
    void shouldEncodeMovesWithTimesThatRise()
    {
        client.moveOrder(ALICE, 1, ExchangeClient.NULL_ID, "old", 9);
        final MoveOrderDecoder move = new MoveOrderDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, move.accountId());
        assertEquals(1, move.instrumentId());
        assertEquals(MoveOrderDecoder.orderIdNullValue(), move.orderId());
        assertEquals("old", move.origClientOrderId());
        assertEquals(9, move.price());
        final long firstTimeNs = move.requestTimeNs();
        transport.sent.clear();
        client.moveOrder(ALICE, 1, 5, null, 8);
        assertTrue(move.wrapAndApplyHeader(sent(), 0, header).requestTimeNs() > firstTimeNs);
        assertEquals(5, move.orderId());
    }

    @Test
    void shouldEncodeAmend()
    {
        client.amendOrderQuantity(ALICE, 1, ExchangeClient.NULL_ID, "old", 9);
        final AmendOrderQuantityDecoder amend = new AmendOrderQuantityDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, amend.accountId());
        assertEquals(1, amend.instrumentId());
        assertEquals(AmendOrderQuantityDecoder.orderIdNullValue(), amend.orderId());
        assertEquals("old", amend.origClientOrderId());
        assertEquals(9, amend.quantity());
        assertEquals(REQUEST_TIME_NS, amend.requestTimeNs());
    }

    @Test
    void shouldEncodeMassCancelOfAllAndOfSome()
    {
        client.massCancel(ALICE, 0, null);
        client.massCancel(BOB, 3, Side.SELL);
        final MassCancelDecoder all = new MassCancelDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(transport.sent.get(0)), 0, header);
        assertEquals(MassCancelDecoder.instrumentIdNullValue(), all.instrumentId());
        assertEquals(Side.NULL_VAL, all.side());
        assertEquals(ALICE, all.accountId());
        assertEquals(REQUEST_TIME_NS, all.requestTimeNs());
        final MassCancelDecoder some = new MassCancelDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(transport.sent.get(1)), 0, header);
        assertEquals(3, some.instrumentId());
        assertEquals(Side.SELL, some.side());
    }

    @Test
    void shouldSendOneCountdownOfAnAccountAfterTheOther()
    {
        final long first = client.cancelAllAfter(ALICE, 3, 5_000);
        assertEquals(ExchangeClient.BACK_PRESSURED, client.cancelAllAfter(ALICE, 0, 0));
        assertTrue(client.newOrder(order(ALICE, "a")) > 0, "orders go on");
        assertTrue(client.cancelAllAfter(BOB, 0, 0) > 0);
        final CancelAllAfterDecoder some = new CancelAllAfterDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(transport.sent.get(0)), 0, header);
        assertEquals(ALICE, some.accountId());
        assertEquals(3, some.instrumentId());
        assertEquals(5_000, some.countdownNs());
        assertEquals(REQUEST_TIME_NS, some.requestTimeNs());
        final CancelAllAfterDecoder all = new CancelAllAfterDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(transport.sent.get(2)), 0, header);
        assertEquals(CancelAllAfterDecoder.instrumentIdNullValue(), all.instrumentId());
        transport.deliver(Answers.result(first, RejectCode.NONE));
        client.poll();
        assertTrue(client.cancelAllAfter(ALICE, 0, 0) > 0);
    }

    @Test
    void shouldEncodeAccountUpdateAndLeaveOutWhatStays()
    {
        client.updateAccount(new AccountRequest().accountId(ALICE).cancelOrders(true));
        final UpdateAccountDecoder kill = new UpdateAccountDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, kill.accountId());
        assertEquals(UpdateAccountDecoder.feeGroupIdNullValue(), kill.feeGroupId());
        assertEquals(AccountStatus.NULL_VAL, kill.accountStatus());
        assertEquals(Bool.TRUE, kill.cancelOrders());

        transport.sent.clear();
        client.updateAccount(new AccountRequest().accountId(BOB).feeGroupId(0).accountStatus(AccountStatus.SUSPENDED));
        final UpdateAccountDecoder update = new UpdateAccountDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(0, update.feeGroupId());
        assertEquals(AccountStatus.SUSPENDED, update.accountStatus());
        assertEquals(Bool.FALSE, update.cancelOrders());
    }

    @Test
    void shouldEncodeTransfer()
    {
        client.transfer(new TransferRequest().accountId(ALICE).toAccountId(BOB).assetId(2).amount(500)
            .transferId("t-1"));
        final TransferDecoder transfer = new TransferDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, transfer.accountId());
        assertEquals(BOB, transfer.toAccountId());
        assertEquals(2, transfer.assetId());
        assertEquals(500, transfer.amount());
        assertEquals(REQUEST_TIME_NS, transfer.requestTimeNs());
        assertEquals("t-1", transfer.transferId());
    }

    @Test
    void shouldEncodeBothPhasesOfAWithdrawal()
    {
        client.holdWithdrawal(ALICE, 2, 500, "w-1");
        final HoldWithdrawalDecoder hold = new HoldWithdrawalDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, hold.accountId());
        assertEquals(2, hold.assetId());
        assertEquals(500, hold.amount());
        assertEquals(REQUEST_TIME_NS, hold.requestTimeNs());
        assertEquals("w-1", hold.transferId());
        for (final boolean isSettled : new boolean[]{true, false})
        {
            transport.sent.clear();
            client.completeWithdrawal(ALICE, "w-1", isSettled);
            final CompleteWithdrawalDecoder complete =
                new CompleteWithdrawalDecoder().wrapAndApplyHeader(sent(), 0, header);
            assertEquals(ALICE, complete.accountId());
            assertEquals(isSettled ? Bool.TRUE : Bool.FALSE, complete.settle());
            assertEquals(REQUEST_TIME_NS, complete.requestTimeNs());
            assertEquals("w-1", complete.transferId());
        }
    }

    @Test
    void shouldEncodeAdjustment()
    {
        client.adjustBalance(ALICE, 2, -500, "a-1", "ticket-9");
        final AdjustBalanceDecoder adjust = new AdjustBalanceDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(ALICE, adjust.accountId());
        assertEquals(2, adjust.assetId());
        assertEquals(-500, adjust.amount());
        assertEquals(REQUEST_TIME_NS, adjust.requestTimeNs());
        assertEquals("a-1", adjust.transferId());
        assertEquals("ticket-9", adjust.note());
    }

    @Test
    void shouldEncodeInstrumentStatus()
    {
        client.setInstrumentStatus(3, InstrumentStatus.PRE_OPEN);
        final SetInstrumentStatusDecoder status =
            new SetInstrumentStatusDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(3, status.instrumentId());
        assertEquals(InstrumentStatus.PRE_OPEN, status.instrumentStatus());
    }

    @Test
    void shouldSendNothingThatSetsSomethingUntilTheHaltIsAnswered()
    {
        final long correlationId = client.haltTrading();
        assertEquals(correlationId, new HaltTradingDecoder().wrapAndApplyHeader(sent(), 0, header).correlationId());
        assertEquals(ExchangeClient.BACK_PRESSURED, client.setInstrumentStatus(3, InstrumentStatus.TRADING));
    }

    @Test
    void shouldEncodeFees()
    {
        client.setFees(new FeesRequest().feeGroupId(7).makerFeePpm(-50).takerFeePpm(100));
        final SetFeesDecoder everywhere = new SetFeesDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(7, everywhere.feeGroupId());
        assertEquals(SetFeesDecoder.instrumentIdNullValue(), everywhere.instrumentId());
        assertEquals(-50, everywhere.makerFeePpm());
        assertEquals(100, everywhere.takerFeePpm());
        transport.deliver(Answers.result(everywhere.correlationId(), RejectCode.NONE));
        client.poll();
        transport.sent.clear();
        client.setFees(new FeesRequest().instrumentId(3));
        assertEquals(3, new SetFeesDecoder().wrapAndApplyHeader(sent(), 0, header).instrumentId());
    }

    @Test
    void shouldEncodeOrderRates()
    {
        client.setOrderRates(ExchangeCommands.ALL_ACCOUNTS, 100, 200_000);
        final SetOrderRatesDecoder ofAll = new SetOrderRatesDecoder().wrapAndApplyHeader(sent(), 0, header);
        assertEquals(SetOrderRatesDecoder.accountIdNullValue(), ofAll.accountId());
        assertEquals(100, ofAll.ordersPer10Seconds());
        assertEquals(200_000, ofAll.ordersPerDay());
        transport.deliver(Answers.result(ofAll.correlationId(), RejectCode.NONE));
        client.poll();
        transport.sent.clear();
        client.setOrderRates(ALICE, -1, 0);
        assertEquals(ALICE, new SetOrderRatesDecoder().wrapAndApplyHeader(sent(), 0, header).accountId());
    }

    private static Map<String, ToLongFunction<ExchangeClient>> newCommands()
    {
        final Map<String, ToLongFunction<ExchangeClient>> commands = new LinkedHashMap<>();
        commands.put("replace", (c) -> c.replaceOrder(replacement()));
        commands.put("amend", (c) -> c.amendOrderQuantity(ALICE, 1, 5, null, 9));
        commands.put("move", (c) -> c.moveOrder(ALICE, 1, 5, null, 9));
        commands.put("mass cancel", (c) -> c.massCancel(ALICE, 0, null));
        commands.put("trailing stop", (c) -> c.newTrailingStop(order(ALICE, "t"), 100));
        commands.put("countdown", (c) -> c.cancelAllAfter(ALICE, 0, 5));
        commands.put("update account", (c) -> c.updateAccount(new AccountRequest().accountId(ALICE).feeGroupId(1)));
        commands.put("transfer", (c) -> c.transfer(
            new TransferRequest().accountId(ALICE).toAccountId(BOB).assetId(1).amount(1).transferId("t")));
        commands.put("hold", (c) -> c.holdWithdrawal(ALICE, 1, 1, "t"));
        commands.put("complete", (c) -> c.completeWithdrawal(ALICE, "t", true));
        commands.put("adjust", (c) -> c.adjustBalance(ALICE, 1, 1, "t", "n"));
        commands.put("instrument status", (c) -> c.setInstrumentStatus(1, InstrumentStatus.HALT));
        commands.put("fees", (c) -> c.setFees(new FeesRequest().feeGroupId(1)));
        commands.put("order rates", (c) -> c.setOrderRates(ALICE, 1, 1));
        return commands;
    }

    @TestFactory
    Stream<DynamicTest> shouldSendAgainTheSameBytesAndThenSayUnknownOnce()
    {
        return newCommands().entrySet().stream().map((each) -> DynamicTest.dynamicTest(each.getKey(), () ->
        {
            connect();
            final long correlationId = each.getValue().applyAsLong(client);
            final int templateId = header.wrap(sent(), 0).templateId();
            transport.connect(1);
            client.poll();
            assertEquals(2, transport.sent.size());
            assertArrayEquals(transport.sent.get(0), transport.sent.get(1));
            nowNs += SECONDS.toNanos(2);
            client.poll();
            assertEquals(3, transport.sent.size());
            nowNs += SECONDS.toNanos(60);
            client.poll();
            assertEquals(
                List.of("connected 1", "unknown " + correlationId + " template " + templateId), listener.lines);
            assertEquals(0, client.inFlight());
        }));
    }

    @Test
    void shouldCountReplacementsAndAmendmentsIntoTheWindowOfOrders()
    {
        for (int i = 0; i < 64; i++)
        {
            assertTrue(client.replaceOrder(replacement()) > 0);
            assertTrue(client.amendOrderQuantity(ALICE, 1, 5, null, 9) > 0);
        }
        assertEquals(ExchangeClient.BACK_PRESSURED, client.newOrder(order(ALICE, "a")));
    }

    @Test
    void shouldHoldBackWhatAMassCancelSentAgainWouldCancel()
    {
        final long before = client.newOrder(order(ALICE, "before"));
        final long massCancel = client.massCancel(ALICE, 1, null);
        assertEquals(ExchangeClient.BACK_PRESSURED, client.newOrder(order(ALICE, "after")));
        assertEquals(ExchangeClient.BACK_PRESSURED, client.replaceOrder(replacement()));
        assertEquals(ExchangeClient.BACK_PRESSURED, client.massCancel(ALICE, 0, null));
        assertTrue(client.newOrder(order(BOB, "other")) > 0);
        assertTrue(client.queryOrder(ALICE, 1, 5, null) > 0);
        assertTrue(client.deposit(ALICE, 1, 1, "d") > 0);

        transport.deliver(Answers.report(before, ExecType.NEW, Bool.TRUE));
        client.poll();
        assertEquals(ExchangeClient.BACK_PRESSURED, client.newOrder(order(ALICE, "after")));
        transport.deliver(Answers.result(massCancel, RejectCode.NONE));
        client.poll();
        assertTrue(client.newOrder(order(ALICE, "after")) > 0);
    }

    @Test
    void shouldLetOrdersGoOnWhenTheOutcomeOfAMassCancelIsUnknown()
    {
        client.massCancel(ALICE, 0, null);
        nowNs += SECONDS.toNanos(5);
        client.poll();
        assertEquals(
            "unknown 3 template " + MassCancelEncoder.TEMPLATE_ID, listener.lines.get(0));
        transport.sent.clear();
        assertTrue(client.newOrder(order(ALICE, "after")) > 0);
        assertEquals("after", new NewOrderDecoder().wrapAndApplyHeader(sent(), 0, header).clientOrderId());
    }

    @Test
    void shouldSetOneThingAfterTheOther()
    {
        final long status = client.setInstrumentStatus(1, InstrumentStatus.HALT);
        assertEquals(ExchangeClient.BACK_PRESSURED, client.setInstrumentStatus(1, InstrumentStatus.TRADING));
        assertEquals(ExchangeClient.BACK_PRESSURED, client.setFees(new FeesRequest().feeGroupId(1)));
        final long account = client.updateAccount(new AccountRequest().accountId(ALICE).feeGroupId(1));
        assertTrue(account > 0);
        assertEquals(
            ExchangeClient.BACK_PRESSURED,
            client.updateAccount(new AccountRequest().accountId(ALICE).accountStatus(AccountStatus.ACTIVE)));
        assertEquals(ExchangeClient.BACK_PRESSURED, client.newOrder(order(ALICE, "a")));
        assertTrue(client.createAccount(1003, 0) > 0);
        transport.deliver(Answers.result(status, RejectCode.NONE));
        transport.deliver(Answers.result(account, RejectCode.NONE));
        client.poll();
        assertTrue(client.setFees(new FeesRequest().feeGroupId(1)) > 0);
        assertTrue(client.newOrder(order(ALICE, "a")) > 0);
    }
}
