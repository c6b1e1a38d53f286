package io.lockstep.service;

import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.session.ConnectedSession;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The exchange records who requested a command and why, and applies the command as if it had no envelope. */
class AttributionTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int LENGTH = HEADER + AttributedCommandEncoder.BLOCK_LENGTH;
    private static final long CORRELATION_ID = 77;
    private static final String REASON = "Gebühr war <b>falsch</b>; siehe #4711 ✓";

    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private final AccountMessages messages = new AccountMessages(service);

    /** Put an attribution before the command that was encoded. */
    private int attribute(final int commandLength, final String requestedBy, final String reason)
    {
        final byte[] command = new byte[commandLength];
        service.buffer.getBytes(0, command);
        new AttributedCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(CORRELATION_ID).requestedBy(requestedBy).reason(reason);
        service.buffer.putBytes(LENGTH, command);
        return LENGTH + commandLength;
    }

    private RejectCode send(final ConnectedSession session, final int length)
    {
        final CommandResultDecoder result = new CommandResultDecoder()
            .wrapAndApplyHeader(service.send(session, length), 0, new MessageHeaderDecoder());
        assertEquals(CORRELATION_ID, result.correlationId());
        return result.code();
    }

    private List<Integer> eventsAfter(final int count)
    {
        final List<Integer> templateIds = new ArrayList<>();
        for (int i = count; i < service.channel.frames.size(); i++)
        {
            final UnsafeBuffer event = new UnsafeBuffer(service.channel.event(i));
            templateIds.add(new MessageHeaderDecoder().wrap(event, 0).templateId());
        }
        return templateIds;
    }

    private CommandAttributedDecoder attribution(final int index)
    {
        return new CommandAttributedDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(service.channel.event(index)), 0, new MessageHeaderDecoder());
    }

    private RejectCode refusalWithoutTrace(final ConnectedSession session, final int length)
    {
        final int before = service.channel.frames.size();
        final long stateHash = service.core.stateHash();
        final RejectCode code = send(session, length);
        assertEquals(List.of(), eventsAfter(before));
        assertEquals(stateHash, service.core.stateHash());
        return code;
    }

    /** Release 0.7.0 must be able to replay a log of level 8 after a rollback. */
    @Test
    void shouldRecordARejectedRaiseInTheFormOfLevelEight()
    {
        final ControlFixture exchange = new ControlFixture(8);
        exchange.restore(RestoreToken.random());

        assertEquals(RejectCode.EXCHANGE_CLOSED, exchange.as("alice", exchange.service.setFeatureLevel(9)));
        assertEquals(
            CommandAttributedDecoder.chainHashEncodingOffset() + Long.BYTES,
            exchange.lastAttribution().encodedLength());
    }

    @Test
    void shouldRecordWhoAskedBeforeWhatWasDone()
    {
        final int before = service.channel.frames.size();
        assertEquals(RejectCode.NONE, send(service.session, attribute(messages.setFees(3, 1, 5, 6), "alice", REASON)));

        assertEquals(
            List.of(CommandAttributedDecoder.TEMPLATE_ID, FeesChangedDecoder.TEMPLATE_ID), eventsAfter(before));
        final CommandAttributedDecoder event = attribution(before);
        assertEquals("alice", event.requestedBy());
        assertEquals(REASON, event.reason());
        assertEquals("all", event.principalId());
        assertEquals(SetFeesEncoder.TEMPLATE_ID, event.refTemplateId());
        assertEquals(CommandAttributedDecoder.accountIdNullValue(), event.accountId());
        assertEquals(0, event.reserved());
        assertEquals(0, event.eventHeader().lastOfCommand());
    }

    @Test
    void shouldDoOrdersAsIfTheyCameAlone()
    {
        final int before = service.channel.frames.size();
        service.send(attribute(service.limit(1001, Side.SELL, 7_000_000, 10, "one"), "bob", ""));
        assertEquals(
            List.of(CommandAttributedDecoder.TEMPLATE_ID, OrderAcceptedDecoder.TEMPLATE_ID), eventsAfter(before));
        assertEquals(CORRELATION_ID, service.egress.reportsTo(service.session).get(0).correlationId());
        assertEquals(1001, attribution(before).accountId());
    }

    @Test
    void shouldRecordWhoAskedForWhatTheCoreRefuses()
    {
        final int before = service.channel.frames.size();
        assertEquals(
            RejectCode.UNKNOWN_INSTRUMENT,
            send(service.session, attribute(messages.setFees(3, 99, 5, 6), "alice", "typing error")));
        assertEquals(
            List.of(CommandAttributedDecoder.TEMPLATE_ID, CommandRejectedDecoder.TEMPLATE_ID), eventsAfter(before));
    }

    @Test
    void shouldGiveNoRightsBeyondThoseOfTheSender()
    {
        final ConnectedSession trader = service.trader("trader", "1001");
        assertEquals(
            RejectCode.UNAUTHORISED,
            refusalWithoutTrace(trader, attribute(messages.setFees(3, 1, 5, 6), "alice", "")));
        assertEquals(
            RejectCode.UNAUTHORISED,
            refusalWithoutTrace(
                trader, attribute(service.limit(1002, Side.SELL, 7_000_000, 10, "one"), "alice", "")));
    }

    @Test
    void shouldRefuseAttributionsOfNobodyAndOfAttributions()
    {
        assertEquals(
            RejectCode.MALFORMED_MESSAGE,
            refusalWithoutTrace(service.session, attribute(messages.setFees(3, 1, 5, 6), "", "why")));
        assertEquals(
            RejectCode.MALFORMED_MESSAGE,
            refusalWithoutTrace(service.session, attribute(messages.setFees(3, 1, 5, 6), "al\nice", "why")));
        final int length = attribute(messages.setFees(3, 1, 5, 6), "alice", "why");
        service.buffer.putByte(HEADER + AttributedCommandEncoder.requestedByEncodingOffset() + 63, (byte)'x');
        assertEquals(RejectCode.MALFORMED_MESSAGE, refusalWithoutTrace(service.session, length));
        assertEquals(
            RejectCode.NONE, send(service.session, attribute(messages.setFees(3, 1, 5, 6), "x".repeat(64), "why")));
        assertEquals(
            RejectCode.UNAUTHORISED,
            refusalWithoutTrace(
                service.session, attribute(attribute(messages.setFees(3, 1, 5, 6), "alice", ""), "bob", "")));
    }

    @ParameterizedTest
    @ValueSource(ints = {HEADER, LENGTH - 1, LENGTH, LENGTH + 1, LENGTH + HEADER, LENGTH + HEADER + 7})
    void shouldRefuseWhatWasCutOff(final int length)
    {
        final int whole = attribute(messages.setFees(3, 1, 5, 6), "alice", "why");
        final long stateHash = service.core.stateHash();
        final CommandResultDecoder result = new CommandResultDecoder().wrapAndApplyHeader(
            service.send(Math.min(length, whole - 1)), 0, new MessageHeaderDecoder());
        assertEquals(RejectCode.MALFORMED_MESSAGE, result.code());
        assertEquals(stateHash, service.core.stateHash());
    }

    @Test
    void shouldNotComeBeforeGenesis()
    {
        final ServiceFixture empty = new ServiceFixture().startEmpty();
        empty.send(empty.setFeatureLevel(4));
        final int length = attribute(messages.setFees(3, 1, 5, 6), "alice", "why");
        empty.buffer.putBytes(0, service.buffer, 0, length);
        final CommandResultDecoder result = new CommandResultDecoder()
            .wrapAndApplyHeader(empty.send(length), 0, new MessageHeaderDecoder());
        // The level is set by genesis.
        assertEquals(RejectCode.UNKNOWN_MESSAGE, result.code());
        assertEquals(0, empty.events.eventSeq());
    }

    @Test
    void shouldRecordTheSameBytesWhateverWasInTheBuffer()
    {
        final ServiceFixture other = new ServiceFixture().startEmpty();
        other.channel.filler = 0;
        other.setUp();
        final int length = attribute(messages.setFees(3, 1, 5, 6), "alice", REASON);
        other.buffer.putBytes(0, service.buffer, 0, length);
        final int index = service.channel.frames.size();
        service.send(length);
        other.send(length);
        assertArrayEquals(service.channel.event(index), other.channel.event(index));
    }
}
