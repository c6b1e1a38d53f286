package io.lockstep.service;

import io.lockstep.core.command.OrderReference;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.service.session.ConnectedSession;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Follows an accepted order through the event stream and the sessions' execution reports. */
class OrderLifeTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long EXPIRY_NS = ServiceFixture.NOW_NS + SECOND_NS;

    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private final ConnectedSession seller = service.trader("seller", "1001");
    private final ConnectedSession buyer = service.trader("buyer", "1002");
    private int eventsSeen = service.channel.frames.size();

    /** Events since the last call. */
    private List<UnsafeBuffer> events()
    {
        final List<UnsafeBuffer> events = new ArrayList<>();
        for (; eventsSeen < service.channel.frames.size(); eventsSeen++)
        {
            events.add(new UnsafeBuffer(service.channel.event(eventsSeen)));
        }
        return events;
    }

    private static List<Integer> templateIds(final List<UnsafeBuffer> events)
    {
        return events.stream().map(event -> new MessageHeaderDecoder().wrap(event, 0).templateId()).toList();
    }

    private static EventHeaderDecoder eventHeader(final UnsafeBuffer event)
    {
        return new EventHeaderDecoder().wrap(event, HEADER);
    }

    private static void assertOneGroup(final List<UnsafeBuffer> events)
    {
        for (int i = 0; i < events.size(); i++)
        {
            assertEquals(i, eventHeader(events.get(i)).indexInCommand());
            assertEquals(i == events.size() - 1 ? 1 : 0, eventHeader(events.get(i)).lastOfCommand());
            assertEquals(eventHeader(events.get(0)).logPosition(), eventHeader(events.get(i)).logPosition());
            assertEquals(eventHeader(events.get(0)).clusterTimeNs(), eventHeader(events.get(i)).clusterTimeNs());
        }
    }

    private CommandResultDecoder result(final DirectBuffer reply)
    {
        return new CommandResultDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
    }

    private static void assertReport(
        final ExecutionReportDecoder report,
        final ExecType execType,
        final OrderStatus status,
        final CloseReason reason,
        final boolean isAsked)
    {
        assertEquals(execType, report.execType());
        assertEquals(status, report.orderStatus());
        assertEquals(reason, report.closeReason());
        assertEquals(isAsked ? 1 : ExecutionReportDecoder.correlationIdNullValue(), report.correlationId());
    }

    private int gtd(final String id)
    {
        final int length = service.limit(1001, Side.SELL, 5_000_000, 100, id);
        service.newOrder.timeInForce(TimeInForce.GTD).expireTimeNs(EXPIRY_NS);
        return length;
    }

    private int stopLimit(final String id)
    {
        final int length = service.limit(1002, Side.BUY, 5_000_100, 100, id);
        service.newOrder.orderType(OrderType.STOP_LOSS_LIMIT).stopPrice(5_000_000);
        return length;
    }

    @Test
    void shouldPutEveryTermOfAnOrderIntoItsEvent()
    {
        final int length = gtd("iceberg");
        service.newOrder.displayQuantity(10);
        service.send(length);
        service.send(stopLimit("waits"));
        final List<UnsafeBuffer> events = events();
        final OrderAcceptedDecoder iceberg =
            new OrderAcceptedDecoder().wrapAndApplyHeader(events.get(0), 0, new MessageHeaderDecoder());
        assertEquals(10, iceberg.displayQuantity());
        assertEquals(EXPIRY_NS, iceberg.expireTimeNs());
        assertEquals(TimeInForce.GTD, iceberg.timeInForce());
        assertEquals(OrderAcceptedDecoder.stopPriceNullValue(), iceberg.stopPrice());
        final OrderAcceptedDecoder waiting =
            new OrderAcceptedDecoder().wrapAndApplyHeader(events.get(1), 0, new MessageHeaderDecoder());
        assertEquals(5_000_000, waiting.stopPrice());
        assertEquals(5_000_100, waiting.price());
        assertEquals(OrderAcceptedDecoder.displayQuantityNullValue(), waiting.displayQuantity());
        assertEquals(OrderAcceptedDecoder.expireTimeNsNullValue(), waiting.expireTimeNs());
        assertEquals(OrderType.STOP_LOSS_LIMIT, waiting.orderType());
    }

    @Test
    void shouldReportAConditionalOrderAsPendingThenTriggeredThenTraded()
    {
        service.send(buyer, stopLimit("waits"));
        assertReport(service.egress.reportsTo(buyer).get(0),
            ExecType.NEW, OrderStatus.PENDING_TRIGGER, CloseReason.NONE, true);
        new OrderQueryEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1).accountId(1002).orderId(OrderQueryEncoder.orderIdNullValue()).instrumentId(1)
            .clientOrderId("waits");
        service.send(buyer, MessageHeaderEncoder.ENCODED_LENGTH + OrderQueryEncoder.BLOCK_LENGTH);
        assertReport(service.egress.reportsTo(buyer).get(0),
            ExecType.STATUS, OrderStatus.PENDING_TRIGGER, CloseReason.NONE, true);

        service.send(seller, service.limit(1001, Side.SELL, 5_000_000, 150, "s"));
        events();
        // The buyer trades with another order of its own: what that triggers is part of the answer.
        service.send(buyer, service.limit(1002, Side.BUY, 5_000_000, 100, "b"));
        final List<UnsafeBuffer> events = events();
        assertEquals(
            List.of(OrderAcceptedDecoder.TEMPLATE_ID, TradeDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID,
                TradeDecoder.TEMPLATE_ID), templateIds(events));
        assertOneGroup(events);
        final OrderTriggeredDecoder triggered =
            new OrderTriggeredDecoder().wrapAndApplyHeader(events.get(2), 0, new MessageHeaderDecoder());
        assertEquals(5_000_000, triggered.stopPrice());
        assertEquals(5_000_000, triggered.lastPrice());
        assertEquals("waits", triggered.clientOrderId());
        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(buyer);
        assertEquals(4, reports.size());
        assertReport(reports.get(2), ExecType.TRIGGERED, OrderStatus.NEW, CloseReason.NONE, true);
        assertEquals(100, reports.get(2).leavesQuantity());
        assertReport(reports.get(3), ExecType.TRADE, OrderStatus.PARTIALLY_FILLED, CloseReason.NONE, true);
        assertEquals(Bool.TRUE, reports.get(3).lastOfCommand());
        for (int i = 1; i < reports.size(); i++)
        {
            assertEquals(reports.get(i - 1).accountSeq() + 1, reports.get(i).accountSeq());
        }
        for (final ExecutionReportDecoder report : service.egress.reportsTo(seller))
        {
            assertEquals(ExecutionReportDecoder.correlationIdNullValue(), report.correlationId());
        }
    }

    @Test
    void shouldExpireByTheTimerInAGroupOfItsOwnAndTellTheTrader()
    {
        service.send(gtd("1"));
        service.send(gtd("2"));
        events();
        service.tickTo(EXPIRY_NS - 1);
        assertEquals(List.of(), events());
        service.tickTo(EXPIRY_NS);
        final List<UnsafeBuffer> events = events();
        assertEquals(List.of(OrderClosedDecoder.TEMPLATE_ID, OrderClosedDecoder.TEMPLATE_ID), templateIds(events));
        assertOneGroup(events);
        assertEquals(service.logPosition, eventHeader(events.get(0)).logPosition());
        assertEquals(EXPIRY_NS, eventHeader(events.get(0)).clusterTimeNs());
        assertEquals(2, service.egress.reportsTo(seller).size());
        assertReport(service.egress.reportsTo(seller).get(0),
            ExecType.EXPIRED, OrderStatus.EXPIRED, CloseReason.GTD_EXPIRED, false);
        service.tick(SECOND_NS);
        assertEquals(List.of(), events());
    }

    /** Cancel one order when another is due. */
    private void cancelWhenDue(final ConnectedSession session)
    {
        service.send(gtd("1"));
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "2"));
        service.skippedNs = 2 * SECOND_NS;
        events();
        new CancelOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1).accountId(1001).orderId(CancelOrderEncoder.orderIdNullValue()).requestTimeNs(0)
            .instrumentId(1).origClientOrderId("2");
        service.send(session, MessageHeaderEncoder.ENCODED_LENGTH + CancelOrderEncoder.BLOCK_LENGTH);
    }

    @Test
    void shouldAnswerAGatewayWithItsOwnOrderOnly()
    {
        cancelWhenDue(service.session);
        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(service.session);
        assertEquals(1, reports.size());
        assertReport(reports.get(0), ExecType.CANCELED, OrderStatus.CANCELED, CloseReason.USER_REQUEST, true);
        assertEquals(Bool.TRUE, reports.get(0).lastOfCommand());
        assertEquals(2, service.egress.reportsTo(seller).size());
    }

    @Test
    void shouldExpireInFrontOfTheCommandThatFindsItDueAndNotAsItsAnswer()
    {
        cancelWhenDue(seller);
        final List<UnsafeBuffer> events = events();
        assertEquals(List.of(OrderClosedDecoder.TEMPLATE_ID, OrderClosedDecoder.TEMPLATE_ID), templateIds(events));
        assertOneGroup(events);
        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(seller);
        assertEquals(2, reports.size());
        assertReport(reports.get(0), ExecType.EXPIRED, OrderStatus.EXPIRED, CloseReason.GTD_EXPIRED, false);
        assertReport(reports.get(1), ExecType.CANCELED, OrderStatus.CANCELED, CloseReason.USER_REQUEST, true);
        assertEquals(Bool.TRUE, reports.get(1).lastOfCommand());
        assertEquals(reports.get(0).accountSeq() + 1, reports.get(1).accountSeq());
    }

    @Test
    void shouldAnswerAMassCancelByItsNumberAndReportEachOrderUnasked()
    {
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "1"));
        service.send(service.limit(1001, Side.SELL, 5_000_100, 100, "2"));
        events();
        final CommandResultDecoder result = result(service.send(seller, service.massCancel(1001)));
        assertEquals(RejectCode.NONE, result.code());
        assertEquals(2, result.affectedOrders());
        assertEquals(1001, result.accountId());
        assertEquals(1, result.correlationId());
        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(seller);
        assertEquals(2, reports.size());
        assertReport(reports.get(1), ExecType.CANCELED, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, false);
        assertEquals(2, service.egress.replies.size() - 1);
        assertOneGroup(events());
        assertEquals(0, result(service.send(seller, service.massCancel(1001))).affectedOrders());
        assertEquals(List.of(), events());
    }

    @Test
    void shouldNarrowAMassCancelToAnInstrumentAndASide()
    {
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "1"));
        final int length = service.massCancel(1001);
        final MassCancelEncoder massCancel = new MassCancelEncoder();
        massCancel.wrap(service.buffer, HEADER).side(Side.BUY);
        assertEquals(0, result(service.send(length)).affectedOrders());
        massCancel.instrumentId(0);
        assertEquals(RejectCode.UNKNOWN_INSTRUMENT, result(service.send(length)).code());
        massCancel.instrumentId(2);
        assertEquals(RejectCode.UNKNOWN_INSTRUMENT, result(service.send(length)).code());
        massCancel.instrumentId(1);
        service.buffer.putByte(HEADER + MassCancelEncoder.sideEncodingOffset(), (byte)9);
        assertEquals(RejectCode.INVALID_ENUM_VALUE, result(service.send(length)).code());
        massCancel.side(Side.SELL);
        assertEquals(1, result(service.send(length)).affectedOrders());
    }

    @Test
    void shouldTellOfAnAuctionAndOfTheEnd()
    {
        service.send(service.setStatus(InstrumentStatus.PRE_OPEN));
        service.send(service.limit(1002, Side.BUY, 5_000_100, 150, "b"));
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "s"));
        events();
        assertEquals(0, result(service.send(service.setStatus(InstrumentStatus.TRADING))).affectedOrders());
        final List<UnsafeBuffer> events = events();
        assertEquals(
            List.of(InstrumentStatusChangedDecoder.TEMPLATE_ID, TradeDecoder.TEMPLATE_ID), templateIds(events));
        assertOneGroup(events);
        final InstrumentStatusChangedDecoder changed =
            new InstrumentStatusChangedDecoder().wrapAndApplyHeader(events.get(0), 0, new MessageHeaderDecoder());
        assertEquals(InstrumentStatus.PRE_OPEN, changed.oldStatus());
        assertEquals(InstrumentStatus.TRADING, changed.instrumentStatus());
        assertEquals(5_000_000, changed.auctionPrice());
        assertEquals(100, changed.auctionQuantity());
        final TradeDecoder trade =
            new TradeDecoder().wrapAndApplyHeader(events.get(1), 0, new MessageHeaderDecoder());
        assertEquals(Bool.TRUE, trade.auction());
        assertEquals(Side.SELL, trade.takerSide());
        assertReport(service.egress.reportsTo(seller).get(0),
            ExecType.TRADE, OrderStatus.FILLED, CloseReason.NONE, false);

        assertEquals(1, result(service.send(service.setStatus(InstrumentStatus.DELISTED))).affectedOrders());
        final InstrumentStatusChangedDecoder ended =
            new InstrumentStatusChangedDecoder().wrapAndApplyHeader(events().get(0), 0, new MessageHeaderDecoder());
        assertEquals(InstrumentStatusChangedDecoder.auctionPriceNullValue(), ended.auctionPrice());
        assertEquals(InstrumentStatusChangedDecoder.auctionQuantityNullValue(), ended.auctionQuantity());
        assertReport(service.egress.reportsTo(buyer).get(0),
            ExecType.CANCELED, OrderStatus.CANCELED, CloseReason.INSTRUMENT_STATUS, false);
        assertEquals(Bool.TRUE, result(service.send(service.setStatus(InstrumentStatus.DELISTED))).duplicate());
        service.buffer.putByte(service.setStatus(InstrumentStatus.HALT) - 1, (byte)77);
        assertEquals(RejectCode.INVALID_ENUM_VALUE,
            result(service.send(HEADER + SetInstrumentStatusEncoder.BLOCK_LENGTH)).code());
    }

    @Test
    void shouldReportWhatDecrementTakesOff()
    {
        service.send(service.deposit(1001, 2, 1_000_000_000_000L, "d3"));
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "s"));
        final int length = service.limit(1001, Side.BUY, 5_000_000, 150, "b");
        service.newOrder.selfTradePrevention(SelfTradePrevention.DECREMENT);
        events();
        service.send(seller, length);
        final List<UnsafeBuffer> events = events();
        assertEquals(
            List.of(OrderAcceptedDecoder.TEMPLATE_ID, SelfTradePreventedDecoder.TEMPLATE_ID,
                OrderClosedDecoder.TEMPLATE_ID, OrderReducedDecoder.TEMPLATE_ID), templateIds(events));
        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(seller);
        assertReport(reports.get(1), ExecType.EXPIRED, OrderStatus.EXPIRED, CloseReason.SELF_TRADE, true);
        assertReport(reports.get(2), ExecType.REPLACED, OrderStatus.NEW, CloseReason.SELF_TRADE, true);
        assertEquals(50, reports.get(2).leavesQuantity());
        assertEquals(50, reports.get(2).quantity());
        assertEquals(Bool.TRUE, reports.get(2).lastOfCommand());
    }

    @Test
    void shouldTakeTheRequestTimeThrough()
    {
        final int length = service.limit(1001, Side.SELL, 5_000_000, 100, "1");
        service.newOrder.requestTimeNs(ServiceFixture.NOW_NS - 7);
        service.send(length);
        final OrderReference query = new OrderReference();
        query.accountId = 1001;
        query.instrumentId = 1;
        query.orderId = 1;
        assertEquals(ServiceFixture.NOW_NS - 7, service.core.queryOrder(query).orderState().requestTimeNs());
        service.send(service.massCancel(1001));
        assertEquals(ServiceFixture.NOW_NS - 7, service.core.queryOrder(query).orderState().requestTimeNs());
    }
}
