package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.core.types.Quantities;
import io.lockstep.sbe.client.AccountSeqReportDecoder;
import io.lockstep.sbe.client.AssetReportDecoder;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.client.InstrumentReportDecoder;
import io.lockstep.sbe.client.LogonReportDecoder;
import io.lockstep.sbe.client.MessageLimitReportDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.ProofOfferReportDecoder;
import io.lockstep.sbe.client.ProvenCommandDecoder;
import io.lockstep.sbe.client.PublicIdReportDecoder;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.client.ReplayEndDecoder;
import io.lockstep.sbe.client.ReplayEntryDecoder;
import io.lockstep.sbe.client.ReplyBatchDecoder;
import io.lockstep.sbe.client.RevocationReportDecoder;
import io.lockstep.sbe.client.SettlementAckDecoder;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StandbyAckRequestDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.client.TermReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.ingress.CommandScript;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Corrupts every message of the client protocol. Each is rejected, or ignored if it never gets a reply. No input causes
 * an exception, and a rejected message changes no state.
 */
class MalformedMessageTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ENOUGH_FOR_EVERY_MESSAGE = 3_000;
    private static final int ENOUGH_FOR_SOME_STATE = 150;
    private static final Set<Integer> REPLIES = Set.of(
        ExecutionReportDecoder.TEMPLATE_ID, CommandResultDecoder.TEMPLATE_ID, BalanceReportDecoder.TEMPLATE_ID,
        StateHashReportDecoder.TEMPLATE_ID, CopyReportDecoder.TEMPLATE_ID, QuoteReportDecoder.TEMPLATE_ID,
        SiteReportDecoder.TEMPLATE_ID, StandbyAckRequestDecoder.TEMPLATE_ID, TermReportDecoder.TEMPLATE_ID);
    private static final Set<RejectCode> OF_THE_FRAME =
        EnumSet.of(RejectCode.UNKNOWN_MESSAGE, RejectCode.MALFORMED_MESSAGE);

    /** A whole message of each template. */
    private static final Map<Integer, byte[]> MESSAGES = messages();

    private final ServiceFixture service = new ServiceFixture().startEmpty();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private long stateHash;
    private long eventSeq;
    private long chainHash;

    MalformedMessageTest()
    {
        // With something of everything in it.
        final CommandWire wire = new CommandWire();
        for (final Command command : OracleRun.commands(7, ENOUGH_FOR_SOME_STATE))
        {
            final int length = command.sendTo(wire);
            if (length > 0)
            {
                service.logPosition += 64;
                service.ingress.onMessage(
                    service.session, service.logPosition, command.timestampNs(), wire.buffer, 0, length);
            }
        }
        remember();
    }

    private static Map<Integer, byte[]> messages()
    {
        final Map<Integer, byte[]> messages = new TreeMap<>();
        // The script has every command. Those of the oracle replace them, because they fit the state.
        final CommandScript script = new CommandScript();
        Stream.concat(script.setUp().stream(), script.round().stream()).forEach((step) ->
        {
            script.encode(step, ServiceFixture.NOW_NS);
            put(messages, script.buffer(), script.length());
        });
        final CommandWire wire = new CommandWire();
        for (final Command command : OracleRun.commands(3, ENOUGH_FOR_EVERY_MESSAGE))
        {
            put(messages, wire, command.sendTo(wire));
        }
        return messages;
    }

    private static void put(final Map<Integer, byte[]> messages, final CommandWire wire, final int length)
    {
        put(messages, wire.buffer, length);
    }

    private static void put(final Map<Integer, byte[]> messages, final DirectBuffer buffer, final int length)
    {
        if (length > 0)
        {
            final byte[] message = new byte[length];
            buffer.getBytes(0, message);
            messages.put(new MessageHeaderDecoder().wrap(buffer, 0).templateId(), message);
        }
    }

    private void remember()
    {
        stateHash = service.core.stateHash();
        eventSeq = service.events.eventSeq();
        chainHash = service.events.chainHash();
    }

    /** NONE when it was applied, null when there was no answer. */
    private RejectCode send(final byte[] message, final int length)
    {
        service.egress.forget();
        service.logPosition += 64;
        service.ingress.onMessage(
            service.session, service.logPosition, service.core.nowNs(), new UnsafeBuffer(message), 0, length);
        if (service.egress.replies.isEmpty())
        {
            return null;
        }
        final DirectBuffer reply = service.egress.replies.get(0);
        if (CommandResultDecoder.TEMPLATE_ID != header.wrap(reply, 0).templateId())
        {
            return RejectCode.NONE;
        }
        return result.wrapAndApplyHeader(reply, 0, header).code();
    }

    private void assertNothingChanged(final String what)
    {
        assertEquals(stateHash, service.core.stateHash(), what);
        assertEquals(eventSeq, service.events.eventSeq(), what);
        assertEquals(chainHash, service.events.chainHash(), what);
    }

    /** A frame that is not to be believed, and the answer to it. */
    private void assertRefused(final byte[] message, final int length, final int templateId, final String what)
    {
        final String where = "template " + templateId + " " + what;
        final RejectCode code = send(message, length);
        if (null == code)
        {
            assertEquals(SettlementAckDecoder.TEMPLATE_ID, templateId, where + " is not answered");
        }
        else
        {
            assertTrue(OF_THE_FRAME.contains(code), where + " is answered with " + code);
            assertEquals(1, service.egress.replies.size(), where);
        }
        assertNothingChanged(where);
    }

    private static byte[] with(final byte[] message, final int offset, final int value)
    {
        final byte[] changed = message.clone();
        changed[offset] = (byte)value;
        changed[offset + 1] = (byte)(value >>> 8);
        return changed;
    }

    @Test
    void shouldHaveEveryMessageOfTheProtocol() throws IOException
    {
        final Set<Integer> templateIds = new TreeSet<>();
        try (InputStream schema = NewOrderDecoder.class.getResourceAsStream("/client-protocol.xml"))
        {
            final Matcher matcher = Pattern.compile("<sbe:message name=\"\\w+\" id=\"(\\d+)\"")
                .matcher(new String(schema.readAllBytes(), StandardCharsets.UTF_8));
            while (matcher.find())
            {
                templateIds.add(Integer.parseInt(matcher.group(1)));
            }
        }
        templateIds.removeAll(REPLIES);
        // ProofVerifierTest has these: the envelope is checked before a command is decoded.
        templateIds.removeAll(Set.of(ProvenCommandDecoder.TEMPLATE_ID, ProofOfferReportDecoder.TEMPLATE_ID));
        // Only nodes and gateways send these.
        templateIds.removeAll(Set.of(AccountSeqReportDecoder.TEMPLATE_ID, ForwardedReportQueryDecoder.TEMPLATE_ID,
            ReplayEntryDecoder.TEMPLATE_ID, ReplayEndDecoder.TEMPLATE_ID, PublicIdReportDecoder.TEMPLATE_ID,
            MessageLimitReportDecoder.TEMPLATE_ID, LogonReportDecoder.TEMPLATE_ID, RevocationReportDecoder.TEMPLATE_ID,
            InstrumentReportDecoder.TEMPLATE_ID, AssetReportDecoder.TEMPLATE_ID));
        // BatchIngressTest has these.
        templateIds.removeAll(Set.of(CommandBatchDecoder.TEMPLATE_ID, ReplyBatchDecoder.TEMPLATE_ID));
        assertEquals(templateIds, MESSAGES.keySet());
    }

    @Test
    void shouldRefuseEveryMessageCutAtEveryLengthOrWithMoreBehindIt()
    {
        MESSAGES.forEach((templateId, message) ->
        {
            for (int length = 0; length < message.length; length++)
            {
                assertRefused(Arrays.copyOf(message, length), length, templateId, "cut to " + length);
                // The bytes behind the end are there and must not be read.
                assertRefused(message, length, templateId, "cut to " + length + " within a buffer");
            }
            for (int more = 1; more < 64; more++)
            {
                assertRefused(Arrays.copyOf(message, message.length + more), message.length + more, templateId,
                    "with " + more + " bytes behind it");
            }
        });
    }

    @Test
    void shouldRefuseEveryOtherBlockLength()
    {
        MESSAGES.forEach((templateId, message) ->
        {
            final int rightLength = header.wrap(new UnsafeBuffer(message), 0).blockLength();
            for (int blockLength = 0; blockLength < 65_536; blockLength += blockLength < 512 ? 1 : 509)
            {
                if (blockLength != rightLength)
                {
                    assertRefused(with(message, 0, blockLength), message.length, templateId, "block " + blockLength);
                }
            }
            for (int blockLength = 0; blockLength < message.length - HEADER; blockLength++)
            {
                assertRefused(with(message, 0, blockLength), HEADER + blockLength, templateId,
                    "cut to its block " + blockLength);
            }
        });
    }

    @Test
    void shouldRefuseEveryOtherSchemaAndVersion()
    {
        MESSAGES.forEach((templateId, message) ->
        {
            for (int value = 0; value < 65_536; value += value < 128 ? 1 : 251)
            {
                if (value != NewOrderDecoder.SCHEMA_ID)
                {
                    assertRefused(with(message, 4, value), message.length, 0, "schema " + value);
                }
                if (value > NewOrderDecoder.SCHEMA_VERSION)
                {
                    assertRefused(with(message, 6, value), message.length, templateId, "version " + value);
                }
            }
        });
    }

    @Test
    void shouldRefuseEveryTemplateThatIsNoCommand()
    {
        final byte[] message = MESSAGES.get(NewOrderDecoder.TEMPLATE_ID);
        for (int templateId = 0; templateId < 65_536; templateId++)
        {
            if (!MESSAGES.containsKey(templateId) && CommandBatchDecoder.TEMPLATE_ID != templateId)
            {
                assertEquals(RejectCode.UNKNOWN_MESSAGE, send(with(message, 2, templateId), message.length));
                if (0 == templateId % 512 || REPLIES.contains(templateId))
                {
                    assertNothingChanged("template " + templateId);
                }
            }
        }
        assertNothingChanged("any template");
    }

    @Test
    void shouldTakeTheLongerBlockOfALaterClient()
    {
        final byte[] message = MESSAGES.get(StateHashRequestEncoder.TEMPLATE_ID);
        final int blockLength = message.length - HEADER + 24;
        final byte[] longer = with(Arrays.copyOf(message, HEADER + blockLength), 0, blockLength);
        assertEquals(RejectCode.NONE, send(longer, longer.length));
    }

    static LongStream seeds()
    {
        final long first = Long.getLong("lockstep.seed", 1);
        return LongStream.range(first, first + Long.getLong("lockstep.seeds", 3));
    }

    /** Bytes changed anywhere: refused without a trace but one event, or applied; never thrown. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldNeverThrowWhateverBytesCome(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final byte[][] messages = MESSAGES.values().toArray(new byte[0][]);
        int refused = 0;
        for (int i = 0; i < Integer.getInteger("lockstep.commands", 5_000); i++)
        {
            final byte[] message = messages[random.nextInt(messages.length)].clone();
            spoil(message, random);
            final RejectCode code = send(message, random.nextInt(20) == 0 ? random.nextInt(message.length + 1) :
                message.length);
            // APPROVAL_REQUIRED is the one reject that leaves a record.
            if (null != code && RejectCode.NONE != code && RejectCode.APPROVAL_REQUIRED != code)
            {
                refused++;
                assertEquals(stateHash, service.core.stateHash(), "seed " + seed + " message " + i + " " + code);
                // The attribution of a rejected command is recorded too.
                final int events =
                    AttributedCommandEncoder.TEMPLATE_ID == header.wrap(new UnsafeBuffer(message), 0).templateId() ?
                    2 : 1;
                assertTrue(service.events.eventSeq() <= eventSeq + events, "seed " + seed + " message " + i);
            }
            remember();
        }
        assertTrue(refused > 1_000, "enough was refused: " + refused);
    }

    private static void spoil(final byte[] message, final SplittableRandom random)
    {
        final int from = random.nextInt(5) == 0 ? 0 : HEADER;
        if (random.nextInt(4) == 0)
        {
            final byte[] noise = new byte[message.length - from];
            random.nextBytes(noise);
            System.arraycopy(noise, 0, message, from, noise.length);
            return;
        }
        for (int changes = random.nextInt(4); changes >= 0; changes--)
        {
            if (random.nextBoolean() && message.length - from > Long.BYTES)
            {
                final UnsafeBuffer buffer = new UnsafeBuffer(message);
                buffer.putLong(from + random.nextInt(message.length - from - Long.BYTES), edge(random));
            }
            else
            {
                message[from + random.nextInt(message.length - from)] =
                    (byte)(random.nextBoolean() ? random.nextInt() : random.nextBoolean() ? -1 : 0);
            }
        }
    }

    private static long edge(final SplittableRandom random)
    {
        switch (random.nextInt(4))
        {
            case 0:
                return Long.MAX_VALUE;

            case 1:
                return Quantities.NULL_VALUE;

            case 2:
                return 1L << random.nextInt(64);

            default:
                return -1L;
        }
    }
}
