package io.lockstep.client;

import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The audit envelope precedes a command, and is dropped for an exchange that cannot record it. */
class AttributionTest
{
    private static final String LONGEST_NAME = "~".repeat(64);
    private static final String LONGEST_REASON = "ü".repeat(64);

    private final RecordingListener listener = new RecordingListener();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private FakeTransport transport;
    private ExchangeClient client;

    @BeforeEach
    void connect()
    {
        client = new ExchangeClient(new ExchangeClient.Context().listener(listener), (receiver) ->
        {
            transport = new FakeTransport(receiver);
            return transport;
        });
        transport.connect(0);
        listener.lines.clear();
    }

    private static long setFees(final ExchangeCommands commands)
    {
        return commands.setFees(new FeesRequest().feeGroupId(3).instrumentId(1).makerFeePpm(5).takerFeePpm(6));
    }

    @Test
    void shouldPutItBeforeTheCommand()
    {
        final long correlationId = client.attributed(LONGEST_NAME, LONGEST_REASON, AttributionTest::setFees);

        final byte[] sent = transport.sent.get(0);
        final AttributedCommandDecoder attribution =
            new AttributedCommandDecoder().wrapAndApplyHeader(new UnsafeBuffer(sent), 0, header);
        assertEquals(correlationId, attribution.correlationId());
        assertEquals(LONGEST_NAME, attribution.requestedBy());
        assertEquals(LONGEST_REASON, attribution.reason());
        final SetFeesDecoder fees =
            new SetFeesDecoder().wrapAndApplyHeader(new UnsafeBuffer(sent), AttributionEncoder.LENGTH, header);
        assertEquals(correlationId, fees.correlationId());
        assertEquals(6, fees.takerFeePpm());

        transport.deliver(Answers.refusal(correlationId, SetFeesDecoder.TEMPLATE_ID, RejectCode.NONE));
        client.poll();
        assertEquals(0, client.inFlight());
        setFees(client);
        assertEquals(SetFeesEncoder.TEMPLATE_ID, header.wrap(new UnsafeBuffer(transport.sent.get(1)), 0).templateId());
    }

    @Test
    void shouldSendTheCommandAloneToAnExchangeThatCannotRecordIt()
    {
        final long correlationId = client.attributed("alice", null, AttributionTest::setFees);
        // Sent twice, so refused twice.
        transport.connect(1);
        client.poll();
        assertArrayEquals(transport.sent.get(0), transport.sent.get(1));
        listener.lines.clear();
        final byte[] unknown =
            Answers.refusal(correlationId, AttributedCommandDecoder.TEMPLATE_ID, RejectCode.UNKNOWN_MESSAGE);
        transport.deliver(unknown);
        transport.deliver(unknown);
        client.poll();

        assertEquals(List.of(), listener.lines);
        final byte[] attributed = transport.sent.get(0);
        final byte[] command = Arrays.copyOfRange(attributed, AttributionEncoder.LENGTH, attributed.length);
        assertArrayEquals(command, transport.sent.get(2));
        assertArrayEquals(command, transport.sent.getLast());

        transport.deliver(Answers.refusal(correlationId, SetFeesDecoder.TEMPLATE_ID, RejectCode.NONE));
        transport.deliver(unknown);
        client.poll();
        assertEquals(List.of("result " + correlationId + " NONE"), listener.lines);
        assertEquals(0, client.inFlight());
    }

    @Test
    void shouldTakeOffOneEnvelopeAfterTheOtherForAnOlderExchange()
    {
        final RequestKey key = new RequestKey(1, 2, 3, ClientOrderIdReuse.AS_COMMAND);
        final long correlationId = client.idempotent(
            key, ReplyOptions.OMIT_FILLS, (keyed) -> keyed.attributed("alice", null, AttributionTest::setFees));
        final byte[] whole = transport.sent.get(0);
        final int keyLength = RequestKeyEncoder.LENGTH + 1;
        assertEquals(ReplyOptions.OMIT_FILLS, whole[keyLength - 1]);
        assertEquals(2, new IdempotentCommandDecoder().wrapAndApplyHeader(new UnsafeBuffer(whole), 0, header).keyLow());

        for (final int templateId : List.of(IdempotentCommandDecoder.TEMPLATE_ID, AttributedCommandDecoder.TEMPLATE_ID))
        {
            transport.deliver(Answers.refusal(correlationId, templateId, RejectCode.UNKNOWN_MESSAGE));
            client.poll();
        }

        assertArrayEquals(Arrays.copyOfRange(whole, keyLength, whole.length), transport.sent.get(1));
        assertArrayEquals(
            Arrays.copyOfRange(whole, keyLength + AttributionEncoder.LENGTH, whole.length),
            transport.sent.get(2));
        assertEquals(List.of(), listener.lines);
    }

    @Test
    void shouldReportAnEvictedVerdictAsUnknown()
    {
        final long correlationId =
            client.idempotent(new RequestKey(1, 2, 3, ClientOrderIdReuse.AS_COMMAND), AttributionTest::setFees);
        transport.deliver(
            Answers.refusal(correlationId, IdempotentCommandDecoder.TEMPLATE_ID, RejectCode.STALE_REQUEST));
        client.poll();

        assertEquals(1, listener.lines.size());
        assertTrue(listener.lines.get(0).startsWith("unknown " + correlationId), listener.lines.get(0));
    }

    @Test
    void shouldHaveRoomForTheLongestCommandInBothEnvelopes()
    {
        assertTrue(PendingCommands.SLOT_LENGTH >= RequestKeyEncoder.LENGTH + AttributionEncoder.LENGTH +
            MessageHeaderDecoder.ENCODED_LENGTH + NewLinkedOrdersDecoder.BLOCK_LENGTH);
    }

    @Test
    void shouldTellOfACommandThatTheExchangeDoesNotKnow()
    {
        final long correlationId = client.attributed("alice", null, AttributionTest::setFees);
        transport.deliver(
            Answers.refusal(correlationId, SetFeesDecoder.TEMPLATE_ID, RejectCode.UNKNOWN_MESSAGE));
        client.poll();
        assertEquals(List.of("result " + correlationId + " UNKNOWN_MESSAGE"), listener.lines);
    }

    private void assertRejected(final String expected, final String requestedBy, final String reason)
    {
        assertEquals(expected, assertThrows(
            IllegalArgumentException.class,
            () -> client.attributed(requestedBy, reason, AttributionTest::setFees)).getMessage());
        assertEquals(List.of(), transport.sent);
    }

    @Test
    void shouldNameWhatCannotBeSent()
    {
        assertRejected("requestedBy must have 1 to 64 printable ASCII characters: null", null, "");
        assertRejected("requestedBy must have 1 to 64 printable ASCII characters: ", "", "");
        assertRejected("requestedBy must have 1 to 64 printable ASCII characters: J\u00f6rg", "J\u00f6rg", "");
        assertRejected(
            "requestedBy must have 1 to 64 printable ASCII characters: " + LONGEST_NAME + "a", LONGEST_NAME + "a", "");
        assertRejected("reason must have at most 128 bytes in UTF-8: it has 129", "alice", LONGEST_REASON + ".");

        assertThrows(
            IllegalArgumentException.class,
            () -> client.attributed("alice", "", (commands) -> commands.settlementAck(1, 32)));

        // A command that cannot be sent leaves nobody behind for the next one.
        assertThrows(
            IllegalArgumentException.class,
            () -> client.attributed("alice", "", (commands) -> commands.createAccount(0, 0)));
        setFees(client);
        assertEquals(SetFeesEncoder.TEMPLATE_ID, header.wrap(new UnsafeBuffer(transport.sent.get(0)), 0).templateId());
    }
}
