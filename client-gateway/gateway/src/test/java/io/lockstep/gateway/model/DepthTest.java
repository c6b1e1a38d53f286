package io.lockstep.gateway.model;

import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Public depth, and the effect of the later event types on orders, accounts and instruments. */
class DepthTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long PRICE = 5_000_000;

    private final ReadModel model = new ReadModel();
    private final EventScript script = new EventScript(model::apply);

    @BeforeEach
    void reference()
    {
        script.reference().account(ALICE).account(BOB)
            .deposit(ALICE, EventScript.BTC, 1_000_000_000_000L)
            .deposit(BOB, EventScript.USDT, 10_000_000_000_000L);
    }

    private List<String> levels(final Side side)
    {
        final List<String> levels = new ArrayList<>();
        model.book(EventScript.BTC_USDT).levels(side, 100, (price, quantity) -> levels.add(price + ":" + quantity));
        return levels;
    }

    private List<String> asks()
    {
        return levels(Side.SELL);
    }

    /** Two bids for 50,000,000,000 of a token with 8 decimals are more than a long holds. */
    @Test
    void shouldAddUpMoreThanALongHolds()
    {
        final long quantity = 5_000_000_000_000_000_000L;
        script.limit(1, BOB, Side.BUY, TimeInForce.GTC, 1, quantity, "b1")
            .limit(2, BOB, Side.BUY, TimeInForce.GTC, 1, quantity, "b2");
        assertEquals(List.of("1:10000000000000000000"), levels(Side.BUY));
        script.closed(1, BOB, Side.BUY, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, quantity);
        assertEquals(List.of("1:5000000000000000000"), levels(Side.BUY));
        script.closed(2, BOB, Side.BUY, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, quantity);
        assertEquals(List.of(), levels(Side.BUY));
    }

    @Test
    void shouldNotShowAnOrderThatWaits()
    {
        script.waiting(1, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC, PRICE, 10, PRICE + 5)
            .waiting(2, ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, OrderInfo.NONE, 10, PRICE);
        assertEquals(List.of(), asks());
        final OrderInfo order = model.order(1);
        assertEquals(OrderStatus.PENDING_TRIGGER, order.status());
        assertEquals(PRICE + 5, order.stopPrice());
        assertEquals(OrderInfo.NONE, order.workingTimeNs());
        assertTrue(model.account(ALICE).isOpen(1));

        script.closed(1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000);
        assertEquals(List.of(), asks());
        assertEquals(0, model.book(EventScript.BTC_USDT).lastUpdateId());
        assertFalse(model.account(ALICE).isOpen(1));
    }

    @Test
    void shouldShowATriggeredLimitOrderAndNoTriggeredMarketOrder()
    {
        script.waiting(1, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC, PRICE, 10, PRICE + 5)
            .waiting(2, ALICE, Side.SELL, OrderType.TAKE_PROFIT_LIMIT, TimeInForce.IOC, PRICE, 10, PRICE - 5)
            .waiting(3, ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, OrderInfo.NONE, 10, PRICE);
        script.triggered(1, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT);
        assertEquals(List.of("5000000:10"), asks());
        assertEquals(OrderStatus.NEW, model.order(1).status());
        assertEquals((script.timeMs() - 1) * 1_000_000, model.order(1).workingTimeNs());
        assertTrue(model.order(1).workingTimeNs() > model.order(1).createTimeNs());
        script.triggered(2, ALICE, Side.SELL, OrderType.TAKE_PROFIT_LIMIT)
            .triggered(3, ALICE, Side.SELL, OrderType.STOP_LOSS);
        assertEquals(List.of("5000000:10"), asks());
    }

    @Test
    void shouldShowAnOrderThatExpiresLater()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTD, PRICE, 10, "gtd");
        assertEquals(List.of("5000000:10"), asks());
        script.closed(1, ALICE, Side.SELL, OrderStatus.EXPIRED, CloseReason.GTD_EXPIRED, 0, 0, 1_000);
        assertEquals(List.of(), asks());
    }

    @Test
    void shouldShowOfAnIcebergItsShownPartOnly()
    {
        script.iceberg(1, ALICE, Side.SELL, PRICE, 10, 3);
        assertEquals(List.of("5000000:3"), asks());
        assertEquals(10, model.order(1).quantity());
        assertEquals(3, model.order(1).displayQuantity());
        assertEquals(1_900_000_000_000_000_000L, model.order(1).expireTimeNs());

        script.more().limit(2, BOB, Side.BUY, TimeInForce.IOC, PRICE, 2, "b2");
        script.trade(1, 2, BOB, 1, ALICE, PRICE, 2, Side.BUY);
        assertEquals(List.of("5000000:1"), asks());
    }

    @Test
    void shouldShowTheNextPartWhenTheShownOneIsGone()
    {
        script.iceberg(1, ALICE, Side.SELL, PRICE, 10, 3);
        script.more().limit(2, BOB, Side.BUY, TimeInForce.IOC, PRICE, 4, "b2");
        script.more().trade(1, 2, BOB, 1, ALICE, PRICE, 3, Side.BUY);
        assertEquals(List.of("5000000:3"), asks());
        script.trade(2, 2, BOB, 1, ALICE, PRICE, 1, Side.BUY);
        assertEquals(List.of("5000000:2"), asks());
        script.more().limit(3, BOB, Side.BUY, TimeInForce.IOC, PRICE, 5, "b3");
        script.more().trade(3, 3, BOB, 1, ALICE, PRICE, 2, Side.BUY);
        script.trade(4, 3, BOB, 1, ALICE, PRICE, 3, Side.BUY);
        assertEquals(List.of("5000000:1"), asks());
        script.more().limit(4, BOB, Side.BUY, TimeInForce.IOC, PRICE, 1, "b4");
        script.trade(5, 4, BOB, 1, ALICE, PRICE, 1, Side.BUY);
        assertEquals(List.of(), asks());
        assertFalse(model.account(ALICE).isOpen(1));
    }

    @Test
    void shouldTradeAnArrivingIcebergWithAllOfItsQuantity()
    {
        script.limit(1, BOB, Side.BUY, TimeInForce.GTC, PRICE, 5, "b1")
            .limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE, 2, "b2");
        script.more().iceberg(3, ALICE, Side.SELL, PRICE, 12, 4);
        script.more().trade(1, 1, BOB, 3, ALICE, PRICE, 5, Side.SELL);
        script.trade(2, 2, BOB, 3, ALICE, PRICE, 2, Side.SELL);
        assertEquals(List.of("5000000:4"), asks());
        assertEquals(List.of(), levels(Side.BUY));
        assertEquals(7, model.order(1).cumQuantity() + model.order(2).cumQuantity());
    }

    @Test
    void shouldTakeAnAmendmentFromTheHiddenPartFirst()
    {
        script.iceberg(1, ALICE, Side.SELL, PRICE, 10, 3)
            .reduced(1, ALICE, Side.SELL, 6, CloseReason.USER_REQUEST);
        assertEquals(List.of("5000000:3"), asks());
        assertEquals(4, model.order(1).quantity());
        script.reduced(1, ALICE, Side.SELL, 2, CloseReason.USER_REQUEST);
        assertEquals(List.of("5000000:2"), asks());
        assertEquals(OrderStatus.NEW, model.order(1).status());
        assertEquals(CloseReason.NONE, model.order(1).closeReason());
    }

    @Test
    void shouldTakeSelfTradePreventionFromTheShownPartOfARestingOrderAndFromAllOfAnArrivingOne()
    {
        script.iceberg(1, ALICE, Side.BUY, PRICE, 10, 3);
        script.more().iceberg(2, ALICE, Side.SELL, PRICE, 9, 4);
        script.more().reduced(1, ALICE, Side.BUY, 3, CloseReason.SELF_TRADE);
        script.more().reduced(2, ALICE, Side.SELL, 3, CloseReason.SELF_TRADE);
        assertEquals(List.of("5000000:3"), levels(Side.BUY));
        assertEquals(List.of("5000000:4"), asks());
        script.more().reduced(1, ALICE, Side.BUY, 3, CloseReason.SELF_TRADE);
        script.reduced(2, ALICE, Side.SELL, 3, CloseReason.SELF_TRADE);
        assertEquals(List.of("5000000:3"), levels(Side.BUY));
        assertEquals(List.of("5000000:3"), asks());
        // Now both rest: what is taken is taken from what they show.
        script.reduced(1, ALICE, Side.BUY, 1, CloseReason.SELF_TRADE);
        assertEquals(List.of("5000000:2"), levels(Side.BUY));
    }

    @Test
    void shouldShowAfterAnAuctionAFullPartAgain()
    {
        script.status(InstrumentStatus.TRADING, InstrumentStatus.PRE_OPEN)
            .iceberg(1, ALICE, Side.SELL, PRICE, 10, 3)
            .limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE + 1, 5, "b2");
        assertEquals(List.of("5000000:3"), asks());
        assertEquals(List.of("5000001:5"), levels(Side.BUY));
        script.more().status(InstrumentStatus.PRE_OPEN, InstrumentStatus.TRADING);
        script.auctionTrade(1, 2, BOB, 1, ALICE, PRICE, 5);
        assertEquals(List.of("5000000:3"), asks());
        assertEquals(List.of(), levels(Side.BUY));
        assertEquals(InstrumentStatus.TRADING, model.referenceData().instrument(1).status());
    }

    @Test
    void shouldPutTheNewOrderInPlaceOfTheReplaced()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a1")
            .replaced(2, 1, ALICE, Side.SELL, TimeInForce.GTC, PRICE + 1, 8);
        assertEquals(List.of("5000001:8"), asks());
        assertEquals(OrderStatus.CANCELED, model.order(1).status());
        assertEquals(CloseReason.REPLACED, model.order(1).closeReason());
        assertFalse(model.account(ALICE).isOpen(1));
        assertTrue(model.account(ALICE).isOpen(2));
        final OrderInfo order = model.account(ALICE).order("replacement-2");
        assertEquals(2, order.orderId());
        assertEquals(8, order.quantity());
        assertEquals(1, model.account(ALICE).replacedBy(2).orderId());
        assertNull(model.account(ALICE).replacedBy(1));

        script.more().replaced(3, 2, ALICE, Side.SELL, TimeInForce.IOC, PRICE, 8);
        script.closed(3, ALICE, Side.SELL, OrderStatus.EXPIRED, CloseReason.IOC_REMAINDER, 0, 0, 7);
        assertEquals(List.of(), asks());
    }

    @Test
    void shouldShowLessOfAReducedOrder()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a1");
        script.more().limit(2, BOB, Side.BUY, TimeInForce.IOC, PRICE, 4, "b2");
        script.trade(1, 2, BOB, 1, ALICE, PRICE, 4, Side.BUY);
        script.reduced(1, ALICE, Side.SELL, 1, CloseReason.USER_REQUEST);
        assertEquals(List.of("5000000:5"), asks());
        assertEquals(OrderStatus.PARTIALLY_FILLED, model.order(1).status());
        assertEquals(9, model.order(1).quantity());
        assertEquals(4, model.order(1).cumQuantity());
        assertEquals(0, model.versionGapCount());
    }

    @Test
    void shouldFindTheOrdersThatOneCommandEnded()
    {
        script.limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 1, "a1")
            .limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 1, "a2")
            .limit(3, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 1, "a3");
        script.closed(1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 100);
        final long begin = script.eventSeq() + 1;
        script.more().closed(2, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 100);
        script.closed(3, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 100);
        final AccountView account = model.account(ALICE);
        assertEquals(List.of(2L, 3L), account.closedOrders(Set.of(CloseReason.MASS_CANCEL), begin, script.eventSeq())
            .stream().map(OrderInfo::orderId).toList());
        assertEquals(List.of(), account.closedOrders(Set.of(CloseReason.USER_REQUEST), begin, script.eventSeq()));
        assertEquals(List.of(), account.closedOrders(Set.of(CloseReason.MASS_CANCEL), begin, begin - 1));
    }

    @Test
    void shouldFollowStatesAndFees()
    {
        script.status(InstrumentStatus.TRADING, InstrumentStatus.HALT)
            .accountChanged(ALICE, 7, AccountStatus.SUSPENDED);
        assertEquals(InstrumentStatus.HALT, model.referenceData().instrument("BTCUSDT").status());
        assertEquals(AccountStatus.SUSPENDED, model.account(ALICE).status());
        assertEquals(7, model.account(ALICE).feeGroupId());
        assertEquals(new FeeRates(1_000, 2_000), feesOf(ALICE));
        script.fees(7, 0, 300, 400);
        assertEquals(new FeeRates(300, 400), feesOf(ALICE));
        script.fees(7, EventScript.BTC_USDT, -10, 20);
        assertEquals(new FeeRates(-10, 20), feesOf(ALICE));
        assertEquals(new FeeRates(1_000, 2_000), feesOf(BOB));
        script.fees(0, EventScript.BTC_USDT, 5, 6);
        assertEquals(new FeeRates(5, 6), feesOf(BOB));
        assertEquals(5, model.referenceData().instrument("BTCUSDT").makerFeePpm());
        assertEquals(InstrumentStatus.HALT, model.referenceData().instrument("BTCUSDT").status());
    }

    private FeeRates feesOf(final long accountId)
    {
        return model.fees(model.account(accountId), model.referenceData().instrument(EventScript.BTC_USDT));
    }
}
