package io.lockstep.gateway.model;

import io.lockstep.client.event.UnknownEventException;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReadModelTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;

    private final ReadModel model = new ReadModel(3, 4);
    private final EventScript script = new EventScript(model::apply);

    @BeforeEach
    void reference()
    {
        script.reference().account(ALICE).account(BOB)
            .deposit(ALICE, EventScript.BTC, 1_000_000_000_000L)
            .deposit(BOB, EventScript.USDT, 10_000_000_000_000L);
    }

    @Test
    void shouldKnowReferenceData()
    {
        final ReferenceData data = model.referenceData();
        final Instrument instrument = data.instrument("BTCUSDT");
        assertSame(instrument, data.instrument("BTC_USDT"));
        assertSame(instrument, data.instrument(EventScript.BTC_USDT));
        assertEquals("BTC_USDT", instrument.symbol());
        assertEquals("BTC", instrument.base().code());
        assertEquals(8, instrument.quote().scale());
        assertEquals(2, instrument.priceScale());
        assertEquals(6, instrument.quantityScale());
        assertNull(data.instrument("ETHUSDT"));
        assertNull(data.asset("ETH"));
        assertEquals(77, model.chainId());
    }

    /** Made over SBE, where nobody asks for names. The one that comes later has the lower id, or the higher. */
    @ParameterizedTest
    @CsvSource({
        "A_BC, AB_C, ABC, AB_C", "ADA_TUSD, ADATUSD, ADATUSD, ADATUSD_%d", "ADATUSD, ADA_TUSD, ADATUSD, ADA_TUSD"})
    void shouldLeaveANameWithWhomItNamedFirst(
        final String older, final String later, final String olderName, final String laterName)
    {
        for (final int[] ids : new int[][]{{10, 20}, {40, 30}})
        {
            final ReadModel names = new ReadModel();
            final EventScript events = new EventScript(names::apply).reference().instrument(ids[0], older);
            assertEquals(ids[0], names.referenceData().instrument(olderName).instrumentId());
            events.instrument(ids[1], later).status(InstrumentStatus.TRADING, InstrumentStatus.HALT);

            final ReferenceData data = names.referenceData();
            final String expected = laterName.formatted(ids[1]);
            assertEquals(olderName, data.instrument(ids[0]).compactSymbol());
            assertEquals(expected, data.instrument(ids[1]).compactSymbol());
            assertSame(data.instrument(ids[0]), data.instrument(olderName));
            assertSame(data.instrument(ids[0]), data.instrument(older));
            assertSame(data.instrument(ids[1]), data.instrument(expected));
        }
    }

    @Test
    void shouldHoldInTheBookWhatRestsAndReleaseItWhenCancelled()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "a1")
            .limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 5_000, "a2")
            .limit(3, ALICE, Side.SELL, TimeInForce.GTC, PRICE + 1, 7, "a3")
            .limit(4, BOB, Side.BUY, TimeInForce.GTC, PRICE - 1, 9, "b1")
            .limit(5, BOB, Side.BUY, TimeInForce.GTC, PRICE - 2, 8, "b2");

        assertEquals(List.of("5000000:15000", "5000001:7"), levels(Side.SELL, 10));
        assertEquals(List.of("4999999:9", "4999998:8"), levels(Side.BUY, 10));
        assertEquals(List.of("5000000:15000"), levels(Side.SELL, 1));
        assertEquals(script.eventSeq(), book().lastUpdateId());
        assertBalance(ALICE, EventScript.BTC, 1_000_000_000_000L - 1_500_700, 1_500_700);

        script.closed(1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000_000);
        assertEquals(List.of("5000000:5000", "5000001:7"), levels(Side.SELL, 10));
        assertEquals(OrderStatus.CANCELED, model.order(1).status());
        assertFalse(model.account(ALICE).isOpen(1));
        assertBalance(ALICE, EventScript.BTC, 1_000_000_000_000L - 500_700, 500_700);
    }

    @Test
    void shouldSettleBothSidesOfATradeAndTheHouse()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "a1");
        script.more().limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE, QUANTITY, "b1");
        assertFalse(model.isAtCommandBoundary());
        script.trade(1, 2, BOB, 1, ALICE, PRICE, QUANTITY, Side.BUY);
        assertTrue(model.isAtCommandBoundary());

        final long quote = PRICE * QUANTITY;
        assertBalance(BOB, EventScript.USDT, 10_000_000_000_000L - quote, 0);
        assertBalance(BOB, EventScript.BTC, 1_000_000 - 10, 0);
        assertBalance(ALICE, EventScript.BTC, 1_000_000_000_000L - 1_000_000, 0);
        assertBalance(ALICE, EventScript.USDT, quote - 10, 0);
        assertBalance(1, EventScript.BTC, 10, 0);
        assertBalance(1, EventScript.USDT, 10, 0);
        assertEquals(0, model.versionGapCount());

        for (final long orderId : new long[]{1, 2})
        {
            assertEquals(OrderStatus.FILLED, model.order(orderId).status());
            assertEquals(QUANTITY, model.order(orderId).cumQuantity());
            assertEquals(quote, model.order(orderId).cumQuoteAmount());
        }
        assertTrue(model.account(ALICE).openOrders((order) -> true).isEmpty());
        assertTrue(levels(Side.BUY, 9).isEmpty() && levels(Side.SELL, 9).isEmpty());

        final AccountTrade maker = model.account(ALICE).trades(HistoryQuery.newest(1, 10)).entries().get(0);
        final AccountTrade taker = model.account(BOB).trades(HistoryQuery.newest(1, 10)).entries().get(0);
        assertTrue(maker.isMaker() && !maker.isBuyer() && 1 == maker.orderId());
        assertTrue(!taker.isMaker() && taker.isBuyer() && 2 == taker.orderId());
        assertEquals(EventScript.USDT, maker.feeAssetId());
        assertEquals(EventScript.BTC, taker.feeAssetId());
        final TradeView trade = book().trades(10).get(0);
        assertFalse(trade.buyerIsMaker());
        assertEquals(quote, trade.quoteAmount());
    }

    @Test
    void shouldLeaveInTheBookWhatATradeLeaves()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "a1");
        script.more().limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE, 4_000, "b1");
        script.trade(1, 2, BOB, 1, ALICE, PRICE, 4_000, Side.BUY);

        assertEquals(List.of("5000000:6000"), levels(Side.SELL, 9));
        assertTrue(levels(Side.BUY, 9).isEmpty());
        assertEquals(OrderStatus.PARTIALLY_FILLED, model.order(1).status());
        assertEquals(1, model.account(ALICE).openOrders((order) -> true).size());
    }

    @Test
    void shouldNeverShowOrdersThatCannotRest()
    {
        script.more().limit(1, BOB, Side.BUY, TimeInForce.IOC, PRICE, QUANTITY, "ioc");
        assertTrue(levels(Side.BUY, 9).isEmpty());
        script.closed(1, BOB, Side.BUY, OrderStatus.EXPIRED, CloseReason.IOC_REMAINDER, 0, 0, PRICE * QUANTITY);
        assertEquals(OrderStatus.EXPIRED, model.order(1).status());
        assertEquals(0, book().lastUpdateId());
    }

    @Test
    void shouldFollowAMarketOrderByQuoteAmountOverSeveralFills()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 4_000, "a1")
            .limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 6_000, "a2");
        script.more().accepted(
            3, BOB, Side.BUY, OrderType.MARKET, TimeInForce.IOC, OrderInfo.NONE, OrderInfo.NONE, PRICE * 9_000,
            PRICE * 9_000, "m1");
        script.more().trade(1, 3, BOB, 1, ALICE, PRICE, 4_000, Side.BUY);
        script.more().trade(2, 3, BOB, 2, ALICE, PRICE, 4_999, Side.BUY);
        script.closed(3, BOB, Side.BUY, OrderStatus.FILLED, CloseReason.BUDGET_SPENT, 8_999, PRICE * 8_999, PRICE);

        final OrderInfo order = model.account(BOB).order("m1");
        assertEquals(OrderInfo.NONE, order.quantity());
        assertEquals(OrderStatus.FILLED, order.status());
        assertEquals(8_999, order.cumQuantity());
        assertEquals(PRICE * 8_999, order.cumQuoteAmount());
        assertEquals(List.of("5000000:1001"), levels(Side.SELL, 9));
        assertFalse(model.account(BOB).isOpen(3));
        assertBalance(BOB, EventScript.USDT, 10_000_000_000_000L - PRICE * 8_999, 0);
    }

    @Test
    void shouldForgetTheOldestEndedOrdersOfAMarket()
    {
        for (int i = 1; i <= 6; i++)
        {
            script.limit(10 + i, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "s" + i);
            script.more().limit(20 + i, BOB, Side.BUY, TimeInForce.GTC, PRICE, 10, "b" + i);
            script.trade(i, 20 + i, BOB, 10 + i, ALICE, PRICE, 10, Side.BUY);
        }
        assertNull(model.order(13));
        assertNull(model.account(ALICE).order("s3"));
        assertNull(model.account(ALICE).order(13));
        assertNotNull(model.account(ALICE).order("s4"));
        assertNotNull(model.account(ALICE).order(14));
        assertEquals(4, book().trades(10).size());
        assertEquals(6, book().trades(1).get(0).tradeId());
    }

    @Test
    void shouldFindTheLastOrderOfAReusedClientOrderId()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "same")
            .closed(1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000)
            .limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "same");
        assertEquals(2, model.account(ALICE).order("same").orderId());
        assertNull(model.account(BOB).order("same"));
    }

    @Test
    void shouldCountBalanceChangesThatItMissed()
    {
        script.loseALeg(ALICE, EventScript.BTC).deposit(ALICE, EventScript.BTC, 5);
        assertEquals(1, model.versionGapCount());
    }

    @Test
    void shouldStopAtAnUnknownEventUnlessItIsSkippable()
    {
        final long known = model.eventSeq() + 1;
        script.skippable();
        assertEquals(known, model.eventSeq());
        assertTrue(model.isAtCommandBoundary());

        assertThrows(UnknownEventException.class, script::fromTheFuture);
        assertEquals(known, model.eventSeq());
        assertFalse(model.isAtCommandBoundary());
    }

    private void assertBalance(final long accountId, final int assetId, final long available, final long held)
    {
        final BalanceView balance = model.account(accountId).balance(assetId);
        assertEquals(available + "/" + held, balance.available() + "/" + balance.held());
    }

    private BookView book()
    {
        return model.book(EventScript.BTC_USDT);
    }

    private List<String> levels(final Side side, final int limit)
    {
        final List<String> levels = new ArrayList<>();
        book().levels(side, limit, (price, quantity) -> levels.add(price + ":" + quantity));
        return levels;
    }
}
