package io.lockstep.service;

import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.event.CommandAttributedEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Handles the AttributedCommand envelope, which names the person who requested a command and the reason. Both texts
 * come from the sender and are recorded verbatim.
 */
final class AttributionHandler
{
    private final CommandAttributedEncoder commandAttributed = new CommandAttributedEncoder();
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
        return isName(buffer, body + AttributedCommandDecoder.requestedByEncodingOffset()) ? code :
            RejectCode.MALFORMED_MESSAGE;
    }

    /** Whether the field holds at least one printable character, followed only by zero padding. */
    private static boolean isName(final DirectBuffer buffer, final int offset)
    {
        int length = 0;
        while (length < AttributedCommandDecoder.requestedByLength() && isPrintable(buffer.getByte(offset + length)))
        {
            length++;
        }
        boolean isPadded = length > 0;
        for (int i = length; i < AttributedCommandDecoder.requestedByLength(); i++)
        {
            isPadded &= 0 == buffer.getByte(offset + i);
        }
        return isPadded;
    }

    private static boolean isPrintable(final byte character)
    {
        return character >= ' ' && character <= '~';
    }

    /** Emits the CommandAttributed event. It must precede the command's own events. */
    void record(final long accountId)
    {
        events.open(CommandAttributedEncoder.TEMPLATE_ID, CommandAttributedEncoder.BLOCK_LENGTH);
        final MutableDirectBuffer target = events.buffer();
        final int event = EventPublisher.BODY_OFFSET;
        commandAttributed.wrap(target, event)
            .accountId(accountId)
            .refTemplateId(command.templateId)
            .reserved(0)
            .principalId(command.session.principal().id());
        target.putBytes(
            event + CommandAttributedEncoder.requestedByEncodingOffset(),
            source, body + AttributedCommandDecoder.requestedByEncodingOffset(),
            CommandAttributedEncoder.requestedByLength());
        target.putBytes(
            event + CommandAttributedEncoder.reasonEncodingOffset(),
            source, body + AttributedCommandDecoder.reasonEncodingOffset(), CommandAttributedEncoder.reasonLength());
    }
}
