package io.lockstep.client;

import io.lockstep.sbe.client.OptionsOfOrderEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.PegPriceType;

/**
 * Encodes the OrderOptions envelope in front of an order command. A command without options gets none, so that a
 * cluster below feature level 6 accepts it. Allocation-free, not thread-safe.
 */
final class OptionsEncoder
{
    private static final int MAX_PEG_OFFSET = 100;
    private static final OrderRequest NONE = new OrderRequest();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderOptionsEncoder envelope = new OrderOptionsEncoder();
    private final Conversation target;

    OptionsEncoder(final Conversation target)
    {
        this.target = target;
    }

    /** Returns the envelope's length, as do the other methods. */
    int ofOrder(final OrderRequest order, final CharSequence cancelId)
    {
        return encode(order, NONE, NONE, cancelId);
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
        if (!hasCancelId && !first.hasOptions() && !second.hasOptions() && !third.hasOptions())
        {
            return 0;
        }
        if (hasCancelId)
        {
            Arguments.requestId("cancelClientOrderId", cancelId);
        }

        envelope.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .cancelClientOrderId(hasCancelId ? cancelId : "");
        put(envelope.first(), first);
        put(envelope.second(), second);
        put(envelope.third(), third);
        return MessageHeaderEncoder.ENCODED_LENGTH + envelope.encodedLength();
    }

    private static void put(final OptionsOfOrderEncoder options, final OrderRequest order)
    {
        Arguments.given("pegPriceType", order.pegPriceType, PegPriceType.NULL_VAL);
        Arguments.range("pegOffset", order.pegOffset, 0, MAX_PEG_OFFSET);
        options
            .strategyId(order.strategyId)
            .strategyType(order.strategyType)
            .pegPriceType(order.pegPriceType)
            .pegOffset((short)order.pegOffset);
    }
}
