package io.lockstep.service.ingress;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.common.GroupSizeEncodingDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.nio.ByteOrder;

/**
 * Checks that a message is a complete command of the client protocol. Clients may send anything, so it never reads
 * beyond the given length.
 */
final class CommandDecoder
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private DirectBuffer source;
    private CommandKind kind;
    private int templateId;
    private int blockLength;
    private int version;
    private int body;
    private int limit;
    private long correlationId;
    private long accountId;

    /** Returns NONE if the message is a valid command, otherwise the reject code. The length must not be negative. */
    RejectCode wrap(final DirectBuffer buffer, final int offset, final int length)
    {
        templateId = 0;
        correlationId = 0;
        accountId = Quantities.NULL_VALUE;
        if (length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return RejectCode.MALFORMED_MESSAGE;
        }
        header.wrap(buffer, offset);
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (bodyLength >= Long.BYTES)
        {
            correlationId = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        }
        if (NewOrderDecoder.SCHEMA_ID != header.schemaId())
        {
            return RejectCode.UNKNOWN_MESSAGE;
        }
        templateId = header.templateId();
        blockLength = header.blockLength();
        version = header.version();
        final CommandKind known = CommandKind.of(templateId);
        if (null == known || version > NewOrderDecoder.SCHEMA_VERSION)
        {
            return RejectCode.UNKNOWN_MESSAGE;
        }
        if (blockLength < known.blockLength || !isWhole(known, buffer, offset + length, bodyLength))
        {
            return RejectCode.MALFORMED_MESSAGE;
        }
        source = buffer;
        kind = known;
        body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        limit = offset + length;
        if (CommandKind.NO_ACCOUNT != known.accountIdOffset)
        {
            accountId = buffer.getLong(body + known.accountIdOffset, ByteOrder.LITTLE_ENDIAN);
        }
        return RejectCode.NONE;
    }

    /** Advances from an envelope to the command inside it. */
    RejectCode unwrap(final DirectBuffer buffer)
    {
        return unwrap(buffer, 0);
    }

    /** As {@link #unwrap(DirectBuffer)}, for an envelope with a group of this length after its block. */
    RejectCode unwrap(final DirectBuffer buffer, final int groupLength)
    {
        return wrap(buffer, body + blockLength + groupLength, limit - body - blockLength - groupLength);
    }

    /** Whether the body is the block, and its group if it has one. An envelope has an inner command after it. */
    private boolean isWhole(final CommandKind known, final DirectBuffer buffer, final int end, final int bodyLength)
    {
        final int restLength = bodyLength - blockLength;
        if (CommandKind.REPLACE_QUOTES != known)
        {
            return 0 == restLength || (known.isEnvelope() && restLength > 0);
        }
        if (restLength < GroupSizeEncodingDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        final int entryLength = group.wrap(buffer, end - restLength).blockLength();
        return entryLength >= ReplaceQuotesDecoder.LevelsDecoder.sbeBlockLength() &&
            (long)entryLength * group.numInGroup() == restLength - GroupSizeEncodingDecoder.ENCODED_LENGTH;
    }

    /** The length of the block and of all that follows it. Valid only after {@link #wrap} returned NONE. */
    int bodyLength()
    {
        return limit - body;
    }

    /** Points a message's decoder at the command. Valid only after {@link #wrap} returned NONE. */
    <M extends MessageDecoderFlyweight> M read(final M message)
    {
        message.wrap(source, body, blockLength, version);
        return message;
    }

    DirectBuffer buffer()
    {
        return source;
    }

    /** Valid only after {@link #wrap} returned NONE. */
    CommandKind kind()
    {
        return kind;
    }

    /** Template id, 0 when it could not be read. */
    int templateId()
    {
        return templateId;
    }

    /** Offset of the command's block. Valid only after {@link #wrap} returned NONE. */
    int body()
    {
        return body;
    }

    int blockLength()
    {
        return blockLength;
    }

    int version()
    {
        return version;
    }

    /** The client's id of the command, 0 when it could not be read. */
    long correlationId()
    {
        return correlationId;
    }

    /** Account of the command, NULL_VALUE for none. */
    long accountId()
    {
        return accountId;
    }
}
