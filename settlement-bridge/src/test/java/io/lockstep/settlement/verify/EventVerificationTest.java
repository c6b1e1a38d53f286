package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountChangedEncoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.FeesChangedEncoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedEncoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderFollowingEncoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedEncoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderListCreatedEncoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReducedEncoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderRenamedEncoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderReplacedEncoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.OrderTriggeredEncoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.settlement.Attributions;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.WorkingOrders;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Corrupts each event type in turn, and expects the matching check to fail. */
@Timeout(30)
@Tag("system")
class EventVerificationTest
{
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long ALICE = 1001;
    private static final long BOB = 1002;

    private final VerifiedSystem system = new VerifiedSystem();
    private EventStreamFixture stream;

    @BeforeEach
    void fill()
    {
        stream = EventStreamFixture.random(21, VerifiedSystem.EVENTS);
        system.use(stream.events());
    }

    /** What was appended to the stream. */
    private void expect(final String... names)
    {
        system.use(stream.events());
        final Set<String> broken = system.broken();
        assertTrue(broken.containsAll(Set.of(names)), broken.toString());
    }

    private void expectBroken(final String... names)
    {
        final Set<String> broken = system.broken();
        assertTrue(broken.containsAll(Set.of(names)), broken.toString());
    }

    private static boolean hasReason(final EventView event, final BalanceReason reason)
    {
        return reason == event.balance().reason();
    }

    @Test
    void shouldFindNothingWrongWithAnyEvent()
    {
        system.expectOnly();
    }

    @Test
    void shouldFindAnEventThatNobodyKnows()
    {
        stream.fromTheFuture(999);
        system.use(stream.events().subList(0, stream.events().size() - 1));
        system.expectOnly();
        final EventModel model = new EventModel();
        stream.events().forEach((event) -> model.onEvent(event.buffer(), 0));
        assertTrue(model.checks().stream().anyMatch((check) ->
            "events known".equals(check.name()) && check.line().contains("template 999")));
    }

    @Test
    void shouldFindAnOrderTriggeredByAPriceThatWasNot()
    {
        system.forge(system.find(OrderTriggeredDecoder.TEMPLATE_ID, (event) -> Side.SELL == event.triggered().side()),
            (buffer) -> new OrderTriggeredEncoder().wrap(buffer, BODY).lastPrice(1));
        system.expectOnly("triggers");
    }

    @Test
    void shouldFindAnOrderTriggeredBeforeItsPriceIsReached()
    {
        final long sell = stream.order(ALICE, Side.SELL, 5_000_000, 10);
        stream.trade(stream.order(BOB, Side.BUY, 5_000_000, 10), sell, 5_000_000, 10, Side.BUY);
        stream.trigger(
            stream.conditional(BOB, Side.BUY, OrderType.STOP_LOSS, 0, 10, 5_000_001), 5_000_000);
        expect("triggers");
    }

    @Test
    void shouldFindAnOrderTriggeredTwiceAndOneFilledWhileItWaits()
    {
        final long sell = stream.order(ALICE, Side.SELL, 5_000_000, 10);
        final long waiting = stream.conditional(BOB, Side.BUY, OrderType.STOP_LOSS_LIMIT, 5_000_000, 10, 5_000_000);
        stream.trade(waiting, sell, 5_000_000, 5, Side.BUY);
        expect("fills within orders");
        stream.trigger(waiting, 5_000_000).trigger(waiting, 5_000_000);
        expect("triggers");
    }

    @Test
    void shouldFindAReductionThatDoesNotAddUp()
    {
        final int index = system.find(OrderReducedDecoder.TEMPLATE_ID);
        final OrderReducedEncoder encoder = new OrderReducedEncoder();
        system.forge(index, (buffer) -> encoder.wrap(buffer, BODY).leavesQuantity(
            new EventView().wrap(buffer, 0).reduced().leavesQuantity() + 1));
        expectBroken("fills within orders");
    }

    @Test
    void shouldFindAMoveThatHoldsTooLittle()
    {
        final int move = system.find(OrderMovedDecoder.TEMPLATE_ID, (event) -> 0 != event.moved().addedAmount());
        system.forge(move, (buffer) ->
        {
            final OrderMovedDecoder before = new EventView().wrap(buffer, 0).moved();
            new OrderMovedEncoder().wrap(buffer, BODY).price(before.price() + 1);
        });
        expectBroken("holds");
    }

    @Test
    void shouldFindAListWhoseOrdersBothHold()
    {
        system.forge(system.find(OrderListCreatedDecoder.TEMPLATE_ID), (buffer) ->
            new OrderListCreatedEncoder().wrap(buffer, BODY).orderCount((short)1));
        expectBroken("holds");
    }

    @Test
    void shouldFindAPendingOrderThatIsPlacedTooEarly()
    {
        final long working = WorkingOrders.oto(stream, ALICE, 10, 4_000_000, 6_000_000);
        system.use(stream.events());
        system.expectOnly();
        WorkingOrders.place(stream, working + 1);
        expect("fills within orders");
    }

    @Test
    void shouldFindAnOrderThatFollowsThePriceWithoutWaiting()
    {
        system.forge(system.find(OrderFollowingDecoder.TEMPLATE_ID), (buffer) ->
            new OrderFollowingEncoder().wrap(buffer, BODY).trailingDelta(0));
        expectBroken("triggers");
    }

    @Test
    void shouldFindATriggeredOrderThatTakesTooLittleOfTheHold()
    {
        system.forge(system.find(OrderHoldRaisedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderHoldRaisedDecoder before = new EventView().wrap(buffer, 0).holdRaised();
            new OrderHoldRaisedEncoder().wrap(buffer, BODY).addedAmount(before.addedAmount() - 1);
        });
        expectBroken("holds");
    }

    @Test
    void shouldFindAReductionThatReleasesTooLittle()
    {
        system.forge(system.find(OrderReducedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderReducedDecoder before = new EventView().wrap(buffer, 0).reduced();
            final OrderReducedEncoder reduced = new OrderReducedEncoder().wrap(buffer, BODY);
            reduced.releasedAmount(before.releasedAmount() - 1);
            reduced.balance().available(before.balance().available() - 1).held(before.balance().held() + 1);
        });
        expectBroken("holds", "fills within orders");
    }

    @Test
    void shouldFindAReplacedOrderWithAnotherRest()
    {
        system.forge(system.find(OrderReplacedDecoder.TEMPLATE_ID), (buffer) ->
            new OrderReplacedEncoder().wrap(buffer, BODY).replacedLeavesQuantity(1));
        system.expectOnly("fills within orders");
    }

    @Test
    void shouldFindNothingWrongWithWhoAskedForSomething()
    {
        Attributions.attribute(stream, "key", "why", AdjustBalanceDecoder.TEMPLATE_ID)
            .adjust(ALICE, EventStreamFixture.BTC, 7, "ticket", "why");
        system.use(stream.events());
        system.expectOnly();
    }

    @Test
    void shouldFindAReplacementThatHoldsTooMuch()
    {
        system.forge(system.find(OrderReplacedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderReplacedDecoder before = new EventView().wrap(buffer, 0).replaced();
            final OrderReplacedEncoder replaced = new OrderReplacedEncoder().wrap(buffer, BODY);
            replaced.holdAmount(before.holdAmount() + 1);
            replaced.balance().available(before.balance().available() - 1).held(before.balance().held() + 1);
        });
        expectBroken("holds", "fills within orders");
    }

    @Test
    void shouldFindAReplacementOfAnOrderThatHasEnded()
    {
        final long order = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        stream.cancel(order).replace(order, 5_000_001, 10);
        expect("fills within orders");
    }

    @Test
    void shouldFindAReplacementOfAnOrderThatWaits()
    {
        stream.replace(stream.conditional(
            ALICE, Side.BUY, OrderType.STOP_LOSS_LIMIT, 5_000_000, 10, 5_000_000), 5_000_001, 10);
        expect("fills within orders");
    }

    @Test
    void shouldFindAnEndAfterTheEnd()
    {
        final long order = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        stream.cancel(order).cancel(order);
        expect("fills within orders");
    }

    @Test
    void shouldFindAHoldThatIsNotByTheTable()
    {
        system.forge(system.find(OrderAcceptedDecoder.TEMPLATE_ID, (event) ->
            OrderType.STOP_LOSS == event.accepted().orderType()), (buffer) ->
            new OrderAcceptedEncoder().wrap(buffer, BODY).stopPrice(
                new EventView().wrap(buffer, 0).accepted().stopPrice() - 1));
        expectBroken("holds", "triggers");
    }

    @Test
    void shouldFindAnAccountThatChangedToWhatItWas()
    {
        stream.changeAccount(ALICE, 5, AccountStatus.ACTIVE).changeAccount(ALICE, 5, AccountStatus.ACTIVE);
        expect("reference data");
    }

    @Test
    void shouldFindAGroupThatAnAccountIsNotIn()
    {
        stream.fees(77, 1, 123, 4_567).changeAccount(ALICE, 77, AccountStatus.ACTIVE);
        final long sell = stream.order(ALICE, Side.SELL, 5_000_000, 20_000);
        stream.trade(stream.order(BOB, Side.BUY, 5_000_000, 20_000), sell, 5_000_000, 20_000, Side.BUY);
        system.use(stream.events());
        system.forge(system.find(
            AccountChangedDecoder.TEMPLATE_ID, (event) -> 77 == event.accountChanged().feeGroupId()),
            (buffer) -> new AccountChangedEncoder().wrap(buffer, BODY).feeGroupId(9));
        expectBroken("trade fees");
    }

    @Test
    void shouldFindAStatusThatAnInstrumentDidNotHave()
    {
        system.forge(system.find(InstrumentStatusChangedDecoder.TEMPLATE_ID), (buffer) ->
            new InstrumentStatusChangedEncoder().wrap(buffer, BODY).oldStatus(InstrumentStatus.HALT));
        system.expectOnly("reference data");
        stream.status(InstrumentStatus.DELISTED, 0, 0).status(InstrumentStatus.DELISTED, 0, 0);
        expect("reference data");
    }

    @Test
    void shouldFindAnAuctionThatTradesLessThanItSays()
    {
        final int index = system.find(InstrumentStatusChangedDecoder.TEMPLATE_ID,
            (event) -> InstrumentStatus.TRADING == event.instrumentStatus().instrumentStatus());
        system.forge(index, (buffer) -> new InstrumentStatusChangedEncoder().wrap(buffer, BODY).auctionQuantity(
            new EventView().wrap(buffer, 0).instrumentStatus().auctionQuantity() + 1));
        system.expectOnly("auctions");
    }

    @Test
    void shouldFindATradeAtAnotherPriceThanTheAuctions()
    {
        final int index = system.find(InstrumentStatusChangedDecoder.TEMPLATE_ID,
            (event) -> InstrumentStatus.TRADING == event.instrumentStatus().instrumentStatus());
        system.forge(index, (buffer) -> new InstrumentStatusChangedEncoder().wrap(buffer, BODY).auctionPrice(1));
        system.expectOnly("auctions");
    }

    @Test
    void shouldFindAnAuctionsTradeThatDoesNotSaySo()
    {
        system.forge(system.find(TradeDecoder.TEMPLATE_ID, (event) -> Bool.TRUE == event.trade().auction()),
            (buffer) -> new TradeEncoder().wrap(buffer, BODY).auction(Bool.FALSE));
        expectBroken("auctions");
    }

    @Test
    void shouldFindAnotherTradeInTheMiddleOfAnAuction()
    {
        stream.status(InstrumentStatus.PRE_OPEN, 0, 0);
        final long sell = stream.order(ALICE, Side.SELL, 5_000_000, 20);
        final long buy = stream.order(BOB, Side.BUY, 5_000_000, 20);
        stream.more().status(InstrumentStatus.TRADING, 5_000_000, 10);
        stream.more().trade(buy, sell, 5_000_000, 10, Side.BUY);
        stream.trade(buy, sell, 5_000_000, 10, Side.BUY, true);
        expect("auctions");
    }

    @Test
    void shouldFindFeesThatNobodyAskedFor()
    {
        system.forge(system.find(FeesChangedDecoder.TEMPLATE_ID, (event) -> 0 == event.fees().feeGroupId()),
            (buffer) -> new FeesChangedEncoder().wrap(buffer, BODY).makerFeePpm(77_777).takerFeePpm(77_777));
        expectBroken("trade fees");
    }

    @Test
    void shouldFindAFeeThatIsNotByTheRate()
    {
        final int index = system.find(TradeDecoder.TEMPLATE_ID, (event) -> event.trade().buyerFee() > 1);
        system.forge(index, (buffer) ->
        {
            final TradeDecoder before = new EventView().wrap(buffer, 0).trade();
            final TradeEncoder trade = new TradeEncoder().wrap(buffer, BODY);
            trade.buyerFee(before.buyerFee() - 1);
            trade.buyerBase().available(before.buyerBase().available() + 1);
            trade.revenueBase().available(before.revenueBase().available() - 1);
        });
        expectBroken("trade fees");
    }

    @Test
    void shouldFindATransferThatArrivesElsewhere()
    {
        system.forge(system.find(BalanceChangedDecoder.TEMPLATE_ID,
            (event) -> hasReason(event, BalanceReason.TRANSFER_IN)), (buffer) ->
            new BalanceChangedEncoder().wrap(buffer, BODY).counterpartyAccountId(4711));
        system.expectOnly("money movements");
    }

    @Test
    void shouldFindATransferThatDoesNotArrive()
    {
        stream.transferBetween(ALICE, BOB, EventStreamFixture.BTC, 5, "lost-1");
        system.use(stream.events().subList(0, stream.events().size() - 1));
        system.expectOnly();
        final EventStreamFixture lost = new EventStreamFixture();
        system.events.forEach((event) -> lost.append(event.bytes().clone()));
        lost.append(stream.reject(ALICE).events().get(stream.events().size() - 1).bytes().clone());
        system.use(lost.events());
        expectBroken("money movements");
    }

    @Test
    void shouldFindMoneyUnderWayAfterItsCommand()
    {
        system.forge(system.find(BalanceChangedDecoder.TEMPLATE_ID,
            (event) -> hasReason(event, BalanceReason.TRANSFER_OUT)), (buffer) ->
            new BalanceChangedEncoder().wrap(buffer, BODY).eventHeader().lastOfCommand((short)1));
        system.expectOnly("conservation");
    }

    @Test
    void shouldFindAWithdrawalThatWasNeverHeld()
    {
        system.forge(system.find(BalanceChangedDecoder.TEMPLATE_ID,
            (event) -> hasReason(event, BalanceReason.WITHDRAWAL_SETTLE)), (buffer) ->
            new BalanceChangedEncoder().wrap(buffer, BODY).transferId("another"));
        expectBroken("money movements", "held equals open reservations");
    }

    @Test
    void shouldFindAWithdrawalOfAnotherAmount()
    {
        stream.withdrawal(ALICE, EventStreamFixture.USDT, 50, "w-odd", BalanceReason.WITHDRAWAL_HOLD)
            .withdrawal(ALICE, EventStreamFixture.USDT, 49, "w-odd", BalanceReason.WITHDRAWAL_RELEASE);
        expect("money movements", "held equals open reservations");
    }

    @Test
    void shouldFindAnAdjustmentWithoutAReason()
    {
        stream.adjust(ALICE, EventStreamFixture.BTC, 5, "a-1", "");
        expect("money movements");
    }

    @Test
    void shouldFindTheRenamingOfAnotherAccountsOrder()
    {
        final long orderId = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        WorkingOrders.rename(stream, orderId, "other");
        expect();

        system.forge(system.find(OrderRenamedDecoder.TEMPLATE_ID),
            (buffer) -> new OrderRenamedEncoder().wrap(buffer, BODY).accountId(BOB));
        assertTrue(system.broken().contains("fills within orders"));
    }
}
