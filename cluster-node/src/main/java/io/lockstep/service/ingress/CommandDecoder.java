package io.lockstep.service.ingress;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.common.GroupSizeEncodingDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Checks that a message is a complete command of the client protocol. Clients may send anything, so it never reads
 * beyond the given length.
 */
final class CommandDecoder
{
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private DirectBuffer source;
    private byte[] array;
    private long bodyAddress;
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
        buffer.boundsCheck(offset, length);
        array = buffer.byteArray();
        bodyAddress = buffer.addressOffset() + offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final long header = longAt(-MessageHeaderDecoder.ENCODED_LENGTH);
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (bodyLength >= Long.BYTES)
        {
            correlationId = longAt(0);
        }
        if (NewOrderDecoder.SCHEMA_ID != field(header, MessageHeaderDecoder.schemaIdEncodingOffset()))
        {
            return RejectCode.UNKNOWN_MESSAGE;
        }
        templateId = field(header, MessageHeaderDecoder.templateIdEncodingOffset());
        blockLength = field(header, MessageHeaderDecoder.blockLengthEncodingOffset());
        version = field(header, MessageHeaderDecoder.versionEncodingOffset());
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
            accountId = longAt(known.accountIdOffset);
        }
        return RejectCode.NONE;
    }

    private static int field(final long header, final int offset)
    {
        return (int)(header >>> offset * Byte.SIZE) & 0xFFFF;
    }

    /**
     * Reads a field of the block. {@link #wrap} has checked the whole block's bounds, so the commonest messages are
     * read this way, and not by their generated decoders, which check each field.
     *
     * @param offset an encoding offset of the {@link #kind}'s own message.
     */
    long longAt(final int offset)
    {
        return UnsafeApi.getLongUnaligned(array, bodyAddress + offset, false);
    }

    /** As {@link #longAt}. */
    int intAt(final int offset)
    {
        return UnsafeApi.getIntUnaligned(array, bodyAddress + offset, false);
    }

    /** As {@link #longAt}, for an unsigned byte. */
    int byteAt(final int offset)
    {
        return UnsafeApi.getByte(array, bodyAddress + offset) & 0xFF;
    }

    /** As {@link #longAt}. */
    void idAt(final int offset, final RequestId id)
    {
        id.set(longAt(offset), longAt(offset + 8), longAt(offset + 16), longAt(offset + 24), intAt(offset + 32));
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

    /** The levels of a ReplaceQuotes, and otherwise 0. Valid only after {@link #wrap} returned NONE. */
    int levelCount()
    {
        return CommandKind.REPLACE_QUOTES == kind ? group.numInGroup() : 0;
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
