package io.lockstep.service;

import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.ConnectedSession;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReportQueryTest
{
    private final ServiceFixture service = new ServiceFixture();

    /** Returns each message as its receiver and its template. */
    private List<String> ask(final ConnectedSession from, final long accountId, final int kind, final int server)
    {
        final ReportQueryEncoder query = new ReportQueryEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(accountId).server(server);
        service.buffer.putByte(query.offset() + ReportQueryEncoder.kindEncodingOffset(), (byte)kind);
        service.send(from, query.limit());
        return IntStream.range(0, service.egress.replies.size())
            .mapToObj((i) -> service.egress.receivers.get(i).principal().id() + ' ' + nameOf(i)).toList();
    }

    private String nameOf(final int index)
    {
        final DirectBuffer reply = service.egress.replies.get(index);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        return CommandResultDecoder.TEMPLATE_ID != header.templateId() ? "" + header.templateId() :
            new CommandResultDecoder().wrapAndApplyHeader(reply, 0, header).code().name();
    }

    @Test
    void shouldForwardOnlyATradersOwnQueryAndOnlyToAGatewayThatServes()
    {
        final int replay = ReportQueryKind.REPLAY.value();
        final int serve = ReportQueryKind.SERVE.value();
        service.events.start(service.channel, RecordedTail.emptyAt(0));
        service.send(service.session, service.genesis());
        final ConnectedSession trader = service.trader("t", "7");
        final ConnectedSession first = service.trader("a", "GATEWAY", "");

        assertEquals(List.of("t UNAUTHORISED"), ask(trader, 7, serve, 0));
        assertEquals(List.of("t 123"), ask(trader, 7, replay, 0));
        ask(first, 0, serve, 0);
        ask(first, 0, serve, 0);
        ask(service.trader("b", "GATEWAY", ""), 0, serve, 0);
        assertEquals(List.of("t 123", "a 124"), ask(trader, 7, replay, 0));
        assertEquals(List.of("t 123", "b 124"), ask(trader, 7, replay, 65_535));
        assertEquals(List.of("t UNAUTHORISED"), ask(trader, 8, replay, 0));
        assertEquals(List.of("t INVALID_ENUM_VALUE"), ask(trader, 7, 255, 0));
        service.sessions.close(first.id());
        assertEquals(List.of("t 123", "b 124"), ask(trader, 7, replay, 0));
    }
}
