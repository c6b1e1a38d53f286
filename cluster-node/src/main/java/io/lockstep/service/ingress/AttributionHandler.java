package io.lockstep.service.ingress;

import io.lockstep.core.command.Requester;
import io.lockstep.core.types.Name;
import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.event.CommandAttributedEncoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Handles the AttributedCommand envelope, which names the person who requested a command and the reason. Both texts
 * come from the sender and are recorded verbatim.
 */
final class AttributionHandler
{
    /** The first eight bytes of a correction's reason. */
    private static final long CORRECTION_PREFIX =
        new UnsafeBuffer("restore:".getBytes(StandardCharsets.US_ASCII)).getLong(0, LITTLE_ENDIAN);
    /** The schema version that appended the fields of settings. */
    private static final int SETTINGS_VERSION = 2;

    private final CommandAttributedEncoder commandAttributed = new CommandAttributedEncoder();
    private final Name requestedBy = new Name();
    private final CommandContext command;
    private final EventPublisher events;
    private DirectBuffer source;
    private int body;

    AttributionHandler(final CommandContext command, final EventPublisher events)
    {
        this.command = command;
        this.events = events;
    }

    /**
     * Reads the envelope and advances the decoder to the inner command.
     *
     * @return NONE if the inner command is valid and the requester is named, otherwise the reject code.
     */
    RejectCode wrap(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        source = buffer;
        body = decoder.body();
        final RejectCode code = decoder.unwrap(buffer);
        command.templateId = decoder.templateId();
        AsciiFields.get(buffer, body + AttributedCommandDecoder.requestedByEncodingOffset(), requestedBy);
        return !requestedBy.isEmpty() && requestedBy.isWellFormed() ? code : RejectCode.MALFORMED_MESSAGE;
    }

    /** Forgets the last command's requester. */
    void clear()
    {
        if (!requestedBy.isEmpty())
        {
            requestedBy.clear();
        }
    }

    /** The current command's requester; empty if the command is not attributed. */
    Name requestedBy()
    {
        return requestedBy;
    }

    /**
     * Tells the core who sent the command. Only a gateway is trusted to name a person. Any other principal could claim
     * two names, so it is one person.
     */
    void describe(final Requester requester)
    {
        final Principal principal = command.session.principal();
        final boolean isGateway = principal.has(Role.GATEWAY);
        final boolean isNamed = isGateway && !requestedBy.isEmpty();
        final int reason = body + AttributedCommandDecoder.reasonEncodingOffset();
        for (int i = 0; i < Requester.REASON_WORDS; i++)
        {
            requester.reason[i] = requestedBy.isEmpty() ? 0 : source.getLong(reason + i * Long.BYTES, LITTLE_ENDIAN);
        }
        requester.name.set(requestedBy);
        if (!isNamed)
        {
            requester.name.clear();
            for (int i = 0; i < principal.id().length(); i++)
            {
                final long character = (long)principal.id().charAt(i) << i % Long.BYTES * Byte.SIZE;
                requester.name.word(i / Long.BYTES, requester.name.word(i / Long.BYTES) | character);
            }
        }
        requester.isApiKey = isNamed;
        requester.sessionId = command.session.id();
        requester.isNode = principal.has(Role.NODE);
        requester.isGateway = isGateway;
        requester.isOperator = !isGateway && principal.has(Role.ADMIN);
        requester.claimsCorrection = requester.isOperator && CORRECTION_PREFIX == requester.reason[0];
    }

    /**
     * Emits the CommandAttributed event. It must precede the command's own events.
     *
     * @param mayHaveSetting whether {@link #setting} may follow. An open event cannot grow, so it gets the room now.
     */
    void record(final long accountId, final boolean mayHaveSetting)
    {
        final int hashOffset = CommandAttributedEncoder.chainHashEncodingOffset();
        if (mayHaveSetting)
        {
            events.openExtended(
                CommandAttributedEncoder.TEMPLATE_ID, SETTINGS_VERSION, CommandAttributedEncoder.BLOCK_LENGTH,
                hashOffset);
        }
        else
        {
            events.open(CommandAttributedEncoder.TEMPLATE_ID, hashOffset + EventChain.HASH_LENGTH);
        }
        final MutableDirectBuffer target = events.buffer();
        final int event = EventPublisher.BODY_OFFSET;
        commandAttributed.wrap(target, event)
            .accountId(accountId)
            .refTemplateId(command.templateId)
            .reserved(0)
            .principalId(command.session.principal().id());
        if (mayHaveSetting)
        {
            commandAttributed
                .maxQuantity(CommandAttributedEncoder.maxQuantityNullValue())
                .intervalNs(CommandAttributedEncoder.intervalNsNullValue())
                .deadlineNs(CommandAttributedEncoder.deadlineNsNullValue())
                .barFingerprint(CommandAttributedEncoder.barFingerprintNullValue())
                .instrumentId(CommandAttributedEncoder.instrumentIdNullValue())
                .featureLevel(CommandAttributedEncoder.featureLevelNullValue())
                .messagesPerSecond(CommandAttributedEncoder.messagesPerSecondNullValue())
                .keyName("")
                .limitCode(CommandAttributedEncoder.limitCodeNullValue())
                .limitValue(CommandAttributedEncoder.limitValueNullValue());
        }
        if (requestedBy.isEmpty())
        {
            commandAttributed.requestedBy("").reason("");
            return;
        }
        target.putBytes(
            event + CommandAttributedEncoder.requestedByEncodingOffset(),
            source, body + AttributedCommandDecoder.requestedByEncodingOffset(),
            CommandAttributedEncoder.requestedByLength());
        target.putBytes(
            event + CommandAttributedEncoder.reasonEncodingOffset(),
            source, body + AttributedCommandDecoder.reasonEncodingOffset(), CommandAttributedEncoder.reasonLength());
    }

    /**
     * Returns the event that takes the setting of an applied command, which must have emitted no event of its own. That
     * is the envelope's event, or else a new one without a requester.
     */
    CommandAttributedEncoder setting(final long accountId)
    {
        if (requestedBy.isEmpty())
        {
            record(accountId, true);
        }
        return commandAttributed;
    }
}
