package io.lockstep.projection;

import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;

/**
 * The fields that few orders have. Absent longs are {@link OrderInfo#NONE}.
 *
 * @param strategyId together with {@code packed}, a compact form of {@link #fields} that takes 80 bytes less.
 * @param whole the optional fields in full, or null if the compact form holds them.
 * @param decrementedQuantity the quantity by which self-trade prevention has reduced the order, or 0.
 * @param preventedMatchId the eventSeq of the latest prevented match that took quantity from the order.
 * @param isClosedWhilePending whether the order was pending, and closed because its working order closed unfilled.
 */
public record OrderExtras(
    long strategyId,
    long packed,
    OrderFieldValues whole,
    long decrementedQuantity,
    long preventedMatchId,
    boolean isClosedWhilePending)
{
    private static final OrderFieldValues EMPTY = new OrderFieldValues();
    public static final OrderExtras NONE = new OrderExtras(EMPTY, 0, OrderInfo.NONE, false);

    /** Copies the fields. */
    public OrderExtras(
        final OrderFieldValues fields, final long decremented, final long matchId, final boolean wasPending)
    {
        this(fields.shortFormStrategyId(), fields.pack(),
            fields.isEmpty() ? EMPTY : fields.fitsShortForm() ? null : new OrderFieldValues().set(fields),
            decremented, matchId, wasPending);
    }

    static OrderExtras of(final OrderOptionsSetDecoder event)
    {
        return new OrderExtras(OrderFieldsCodec.get(event, new OrderFieldValues()), 0, OrderInfo.NONE, false);
    }

    /** The optional fields that the order was placed with. They must not be changed. */
    public OrderFieldValues fields()
    {
        return null != whole ? whole : new OrderFieldValues().unpack(strategyId, packed);
    }

    /**
     * The fields as the APIs show them. An order that belongs to a chain but has no chain order id shows the reserved
     * strategy tags.
     */
    public OrderFieldValues shownFields()
    {
        final OrderFieldValues fields = fields();
        return null != whole ? whole : fields.set(OrderField.STRATEGY_TYPE, fields.shortFormStrategyType())
            .set(OrderField.STRATEGY_ID, strategyId);
    }

    public PegPriceType pegPriceType()
    {
        return PegPriceType.get((short)fields().get(OrderField.PEG_PRICE_TYPE));
    }

    public int pegOffset()
    {
        return (int)fields().get(OrderField.PEG_OFFSET);
    }

    /** The quantity that the earlier orders of this order's chain have filled, or 0. */
    public long earlierFilledQuantity()
    {
        return Math.max(0, fields().get(OrderField.CHAIN_FILLED_QUANTITY));
    }

    OrderExtras decrementedBy(final long quantity)
    {
        return with(decrementedQuantity + quantity, preventedMatchId, isClosedWhilePending);
    }

    OrderExtras preventedBy(final long matchId)
    {
        return with(decrementedQuantity, matchId, isClosedWhilePending);
    }

    OrderExtras closedWhilePending()
    {
        return with(decrementedQuantity, preventedMatchId, true);
    }

    private OrderExtras with(final long decremented, final long matchId, final boolean wasPending)
    {
        return new OrderExtras(strategyId, packed, whole, decremented, matchId, wasPending);
    }
}
