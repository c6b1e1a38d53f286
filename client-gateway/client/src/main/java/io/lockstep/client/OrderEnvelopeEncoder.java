package io.lockstep.client;

import io.lockstep.sbe.client.OptionsOfOrderEncoder;
import io.lockstep.sbe.client.OrderFieldsCommandEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.common.GroupSizeEncodingEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderFieldsEncoder;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;

/**
 * Encodes the envelope with the optional fields in front of an order command. A command gets the oldest envelope that
 * holds its fields, or none, so that it needs the lowest feature level. Allocation-free, not thread-safe.
 */
final class OrderEnvelopeEncoder
{
    private static final int MAX_PEG_OFFSET = 100;
    private static final OrderRequest NONE = new OrderRequest();
    private static final OrderRequest QUOTE = new OrderRequest();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderOptionsEncoder envelope = new OrderOptionsEncoder();
    private final OrderFieldsCommandEncoder fieldsEnvelope = new OrderFieldsCommandEncoder();
    private final GroupSizeEncodingEncoder group = new GroupSizeEncodingEncoder();
    private final OrderFieldsEncoder entry = new OrderFieldsEncoder();
    private final OrderFieldValues fields = new OrderFieldValues();
    private final Conversation target;

    OrderEnvelopeEncoder(final Conversation target)
    {
        this.target = target;
    }

    /** Returns the envelope's length, as do the other methods. */
    int ofOrder(final OrderRequest order, final CharSequence cancelId)
    {
        return encode(order, NONE, NONE, cancelId);
    }

    int ofQuotes()
    {
        return encode(QUOTE, NONE, NONE, null);
    }

    int ofCancel(final CharSequence cancelId)
    {
        return encode(NONE, NONE, NONE, cancelId);
    }

    int ofList(final OrderListRequest list)
    {
        return encode(list.first, list.second, list.hasThird() ? list.third : NONE, null);
    }

    private int encode(
        final OrderRequest first, final OrderRequest second, final OrderRequest third, final CharSequence cancelId)
    {
        final boolean hasCancelId = null != cancelId && 0 != cancelId.length();
        final boolean isBound = target.cancelsOnDisconnect() && NONE != first;
        if (!isBound && !hasCancelId && first.fields.isEmpty() && second.fields.isEmpty() && third.fields.isEmpty())
        {
            return 0;
        }
        if (hasCancelId)
        {
            Arguments.requestId("cancelClientOrderId", cancelId);
        }
        if (!check(first).fitsShortForm() | !check(second).fitsShortForm() | !check(third).fitsShortForm() | isBound)
        {
            fieldsEnvelope.wrapAndApplyHeader(target.buffer(), target.offset(), header)
                .correlationId(target.correlationId())
                .cancelClientOrderId(hasCancelId ? cancelId : "");
            return putEntries(first, second, third, isBound) - target.offset();
        }

        envelope.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .cancelClientOrderId(hasCancelId ? cancelId : "");
        put(envelope.first(), first);
        put(envelope.second(), second);
        put(envelope.third(), third);
        return MessageHeaderEncoder.ENCODED_LENGTH + envelope.encodedLength();
    }

    /** Returns the end of the group. Its entries end after the last present field, so an absent memo costs nothing. */
    private int putEntries(
        final OrderRequest first, final OrderRequest second, final OrderRequest third, final boolean isBound)
    {
        final int count = NONE != third ? 3 : NONE != second ? 2 : 1;
        final int length =
            Math.max(entryLength(first, isBound), Math.max(entryLength(second, isBound), entryLength(third, isBound)));
        final int entries = fieldsEnvelope.limit() + GroupSizeEncodingEncoder.ENCODED_LENGTH;
        group.wrap(target.buffer(), fieldsEnvelope.limit()).blockLength(length).numInGroup(count);
        target.buffer().setMemory(entries, count * length, (byte)0);
        for (int i = 0; i < count; i++)
        {
            OrderFieldsCodec.putPresent(entry.wrap(target.buffer(), entries + i * length),
                fieldsOf(0 == i ? first : 1 == i ? second : third, isBound));
        }
        return entries + count * length;
    }

    private int entryLength(final OrderRequest order, final boolean isBound)
    {
        return fieldsOf(order, isBound).isEmpty() ? 0 : OrderFieldsCodec.presentLength(fields);
    }

    private OrderFieldValues fieldsOf(final OrderRequest order, final boolean isBound)
    {
        return fields.clear().set(OrderField.CONNECTION_ID, isBound ? 0 : OrderField.CONNECTION_ID.absentValue)
            .addAll(order.fields);
    }

    private static OrderFieldValues check(final OrderRequest order)
    {
        Arguments.given("pegPriceType", order.pegPriceType(), PegPriceType.NULL_VAL);
        Arguments.range("pegOffset", order.pegOffset(), 0, MAX_PEG_OFFSET);
        return order.fields;
    }

    private static void put(final OptionsOfOrderEncoder options, final OrderRequest order)
    {
        options
            .strategyId(order.fields.shortFormStrategyId())
            .strategyType(order.fields.shortFormStrategyType())
            .pegPriceType(order.pegPriceType())
            .pegOffset((short)order.pegOffset());
    }
}
