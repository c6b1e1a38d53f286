package io.lockstep.client;

import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;

/** Encodes the audit envelope that precedes a command: who requested it, and why. Not thread-safe. */
final class AttributionEncoder
{
    /** The envelope's length in bytes. */
    static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + AttributedCommandEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AttributedCommandEncoder encoder = new AttributedCommandEncoder();
    private String requestedBy;
    private String reason;

    void begin(final String requestedByName, final String reasonText)
    {
        final int maxNameLength = AttributedCommandEncoder.requestedByLength();
        final int maxReasonLength = AttributedCommandEncoder.reasonLength();
        if (null == requestedByName || !requestedByName.matches("[ -~]{1," + maxNameLength + "}"))
        {
            throw new IllegalArgumentException(
                "requestedBy must have 1 to " + maxNameLength + " printable ASCII characters: " + requestedByName);
        }
        final int reasonLength = null == reasonText ? 0 : reasonText.getBytes(StandardCharsets.UTF_8).length;
        if (reasonLength > maxReasonLength)
        {
            throw new IllegalArgumentException(
                "reason must have at most " + maxReasonLength + " bytes in UTF-8: it has " + reasonLength);
        }
        requestedBy = requestedByName;
        reason = reasonText;
    }

    void end()
    {
        requestedBy = null;
    }

    /** The length of the next command's envelope; 0 if the command is not attributed. */
    int length()
    {
        return null == requestedBy ? 0 : LENGTH;
    }

    void encode(final MutableDirectBuffer buffer, final int offset, final long correlationId)
    {
        if (null != requestedBy)
        {
            encoder.wrapAndApplyHeader(buffer, offset, header)
                .correlationId(correlationId)
                .requestedBy(requestedBy)
                .reason(reason);
        }
    }
}
