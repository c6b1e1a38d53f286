package io.lockstep.service.ingress;

import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.client.OptionsOfOrderDecoder;
import io.lockstep.sbe.client.OrderFieldsCommandDecoder;
import io.lockstep.sbe.client.OrderOptionsDecoder;
import io.lockstep.sbe.common.GroupSizeEncodingDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.service.codec.AsciiFields;
import org.agrona.DirectBuffer;

/** Decodes the current command's envelope OrderOptions or OrderFieldsCommand. The object is reused. */
final class OptionsEnvelope
{
    private static final long SET_BY_EXCHANGE = OrderField.CHAIN_FILLED_AMOUNT.bit() | OrderField.SESSION_ID.bit();

    private final OrderOptionsDecoder envelope = new OrderOptionsDecoder();
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private final OrderFieldValues[] orders = {new OrderFieldValues(), new OrderFieldValues(), new OrderFieldValues()};
    private final RequestId cancelId = new RequestId();
    private boolean isPresent;
    private CommandKind kind;
    private int body;

    void clear()
    {
        isPresent = false;
    }

    /** Reads the envelope and advances the decoder to the inner command. */
    RejectCode wrap(final CommandDecoder decoder, final DirectBuffer buffer, final int featureLevel)
    {
        isPresent = true;
        kind = decoder.kind();
        body = decoder.body();
        final RejectCode code = CommandKind.ORDER_OPTIONS == kind ?
            wrapOptions(decoder, buffer) : wrapFields(decoder, buffer, featureLevel);
        for (int i = 0; Feature.UNTAGGED_CHAINS.isOn(featureLevel) && i < orders.length; i++)
        {
            orders[i].addImpliedChain().dropChainTags();
        }
        return RejectCode.NONE != code || suits(decoder.kind()) ? code : RejectCode.MALFORMED_MESSAGE;
    }

    private boolean suits(final CommandKind inner)
    {
        final long presence = orders[0].presence() | orders[1].presence() | orders[2].presence();
        if (CommandKind.REPLACE_QUOTES == inner)
        {
            return OrderField.CONNECTION_ID.bit() == orders[0].presence();
        }
        final boolean continuesChain =
            CommandKind.REPLACE_ORDER == inner && 0 == orders[0].get(OrderField.CHAIN_ORDER_ID);
        return inner.takesOptions() &&
            0 == (presence & (SET_BY_EXCHANGE | (continuesChain ? 0 : OrderField.CHAIN_ORDER_ID.bit())));
    }

    private RejectCode wrapFields(final CommandDecoder decoder, final DirectBuffer buffer, final int featureLevel)
    {
        final int entries = body + decoder.blockLength() + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        final int restLength = body + decoder.bodyLength() - entries;
        if (restLength < 0)
        {
            return RejectCode.MALFORMED_MESSAGE;
        }
        final int entryLength = group.wrap(buffer, body + decoder.blockLength()).blockLength();
        final int count = group.numInGroup();
        if (count > orders.length || entryLength < Long.BYTES || count * entryLength > restLength)
        {
            return RejectCode.MALFORMED_MESSAGE;
        }
        for (final OrderFieldValues order : orders)
        {
            order.clear();
        }
        for (int i = 0; i < count; i++)
        {
            // Check the feature level first, so that a node that knows a field rejects it with the same code as a node
            // that does not.
            final int entry = entries + i * entryLength;
            if (0 != (OrderFieldsCodec.presence(buffer, entry) & ~OrderField.presenceAt(featureLevel)))
            {
                return RejectCode.UNKNOWN_MESSAGE;
            }
            if (!OrderFieldsCodec.get(buffer, entry, entryLength, orders[i]))
            {
                return RejectCode.MALFORMED_MESSAGE;
            }
        }
        AsciiFields.get(buffer, body + OrderFieldsCommandDecoder.cancelClientOrderIdEncodingOffset(), cancelId);
        return decoder.unwrap(buffer, GroupSizeEncodingDecoder.ENCODED_LENGTH + count * entryLength);
    }

    private RejectCode wrapOptions(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        envelope.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
        read(envelope.first(), orders[0]);
        read(envelope.second(), orders[1]);
        read(envelope.third(), orders[2]);
        AsciiFields.get(buffer, decoder.body() + OrderOptionsDecoder.cancelClientOrderIdEncodingOffset(), cancelId);
        return decoder.unwrap(buffer);
    }

    private static void read(final OptionsOfOrderDecoder from, final OrderFieldValues to)
    {
        to.setShortForm(from.strategyId(), from.strategyType(), from.pegPriceTypeRaw(), from.pegOffset());
    }

    boolean isPresent()
    {
        return isPresent;
    }

    /** Returns the offset of the envelope's block in the message's buffer. */
    int body()
    {
        return body;
    }

    int blockLength()
    {
        return kind.blockLength;
    }

    /** Mixes in the fields that lie outside the block. Neither absent fields nor the length of an entry count. */
    long mixGroup(final long seed)
    {
        long hash = seed;
        for (int i = 0; CommandKind.ORDER_FIELDS_COMMAND == kind && i < orders.length; i++)
        {
            hash = Hashing64.mix(hash, orders[i]);
        }
        return hash;
    }

    /** Returns the options of the command's order with this number, or null if it has none. */
    OrderFieldValues ofOrder(final int number)
    {
        return isPresent && !orders[number].isEmpty() ? orders[number] : null;
    }

    /** Returns the id of the cancel, or null if it has none. */
    RequestId cancelId()
    {
        return isPresent && !cancelId.isEmpty() ? cancelId : null;
    }
}
