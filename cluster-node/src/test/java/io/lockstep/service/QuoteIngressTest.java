package io.lockstep.service;

import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.LongStream;

import static io.lockstep.service.ServiceFixture.NOW_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** ReplaceQuotes on the wire: its replies, its copies, and who may send it. */
class QuoteIngressTest
{
    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private final ConnectedSession maker = service.trader("maker", "TRADER,CANCEL_ON_DISCONNECT", "1001");

    private String ask(final long timeNs, final long... prices)
    {
        final DirectBuffer reply = service.send(maker, service.asks(1001, NOW_NS + timeNs, 100, prices));
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (CommandResultDecoder.TEMPLATE_ID == header.templateId())
        {
            final CommandResultDecoder result = new CommandResultDecoder().wrapAndApplyHeader(reply, 0, header);
            return result.code() + " " + result.affectedOrders() + ", duplicate " + result.duplicate();
        }

        final QuoteReportDecoder report = new QuoteReportDecoder().wrapAndApplyHeader(reply, 0, header);
        assertEquals(List.of(1L, 1001L, 1, service.events.eventSeq()),
            List.of(report.correlationId(), report.accountId(), report.instrumentId(), report.eventSeq()));
        final StringJoiner text = new StringJoiner(", ");
        for (final QuoteReportDecoder.LevelsDecoder level : report.levels())
        {
            text.add((QuoteReportDecoder.LevelsDecoder.orderIdNullValue() == level.orderId() ? "none" :
                "#" + level.orderId()) + " " + level.side() + " " + level.leavesQuantity() + "@" + level.price());
        }
        return text.add("duplicate " + report.duplicate()).toString();
    }

    private RejectCode code(final DirectBuffer reply)
    {
        return new CommandResultDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder()).code();
    }

    @Test
    void shouldReportEachChangedOrderAndThenEachLevel()
    {
        service.send(service.limit(1002, Side.BUY, 400, 1, "bid"));
        assertEquals("#2 SELL 100@501, #3 SELL 100@500, duplicate FALSE", ask(1, 501, 500));
        assertEquals("#4 SELL 100@502, none SELL 0@400, #2 SELL 100@501, duplicate FALSE", ask(2, 502, 400, 501));

        final List<ExecutionReportDecoder> reports = service.egress.reportsTo(maker);
        assertEquals(List.of("CANCELED q:3 3", "NEW q:4 4"), reports.stream()
            .map((report) -> report.execType() + " " + report.clientOrderId() + " " + report.accountSeq()).toList());
        reports.forEach(
            (report) -> assertEquals(ExecutionReportDecoder.correlationIdNullValue(), report.correlationId()));
    }

    @Test
    void shouldNotRefillALevelForACopy()
    {
        ask(1, 500, 501);
        service.send(service.limit(1002, Side.BUY, 501, 130, "taker"));
        service.send(service.asks(1002, NOW_NS, 1, 900));
        final long eventSeq = service.events.eventSeq();

        assertEquals("none SELL 0@500, #2 SELL 70@501, duplicate TRUE", ask(1, 500, 501));
        assertEquals(CopyReportDecoder.TEMPLATE_ID,
            new MessageHeaderDecoder().wrap(service.egress.replies.get(0), 0).templateId());
        assertEquals(eventSeq, service.events.eventSeq());
    }

    @Test
    void shouldTellACopyFromACommandThatDiffersInItsLastLevel()
    {
        assertEquals("INVALID_PRICE 2, duplicate FALSE", ask(1, 500, 0));
        assertEquals("INVALID_PRICE 2, duplicate TRUE", ask(1, 500, 0));
        assertEquals("#1 SELL 100@500, #2 SELL 100@501, duplicate FALSE", ask(1, 500, 501));
    }

    @Test
    void shouldRejectACopyWhoseVerdictIsEvictedEvenIfNoQuoteIsOpen()
    {
        ask(1, 500);
        service.send(service.limit(1002, Side.BUY, 500, 100, "taker"));
        service.tick(2 * VerdictStore.RETENTION_NS);

        assertEquals("STALE_REQUEST 0, duplicate FALSE", ask(1, 500));
        assertEquals("#3 SELL 100@500, duplicate FALSE", ask(2, 500));
    }

    @Test
    void shouldTakeFortyLevelsAndNoMore()
    {
        assertEquals("TOO_MANY_QUOTE_LEVELS 40, duplicate FALSE", ask(1, LongStream.range(500, 541).toArray()));
        ask(2, LongStream.range(500, 540).toArray());
        assertEquals(40, service.core.openOrderCount());
    }

    @Test
    void shouldCancelEveryQuoteForACommandWithoutLevels()
    {
        ask(1, 500);
        assertEquals("duplicate FALSE", ask(2));
        assertEquals(0, service.core.openOrderCount());
    }

    @Test
    void shouldCancelQuotesOnDisconnect()
    {
        ask(1, 500, 501);
        assertEquals(2, service.core.openOrderCount());
        service.ingress.onDisconnect(
            maker.id(), service.sessions.close(maker.id()), service.logPosition + 64, NOW_NS);
        assertEquals(0, service.core.openOrderCount());
    }

    @Test
    void shouldRejectAnotherAccountsTraderAndALowerFeatureLevel()
    {
        assertEquals(RejectCode.UNAUTHORISED, code(service.send(maker, service.asks(1002, NOW_NS, 1, 500))));

        final ServiceFixture old = new ServiceFixture().startEmpty();
        old.send(old.genesisAtFirstLevel());
        old.send(old.setFeatureLevel(6));
        assertEquals(RejectCode.UNKNOWN_MESSAGE, code(old.send(old.asks(1001, NOW_NS, 1, 500))));
    }
}
