package io.lockstep.sbe.order;

import io.lockstep.sbe.common.OrderFieldsDecoder;

import java.util.List;
import java.util.function.Predicate;

/**
 * The table of an order's optional fields. A row's ordinal is its presence bit in the composite {@code OrderFields}, so
 * new rows go at the end. An API passes a field through as a plain number if the row has a name for it. Without a
 * name, the API either has code of its own for the field, or does not show it.
 */
public enum OrderField
{
    STRATEGY_ID(6, OrderFieldsDecoder.strategyIdEncodingOffset(), OrderFieldsDecoder.strategyIdEncodingLength(),
        "strategyId", "j", 7940, null),
    STRATEGY_TYPE(6, OrderFieldsDecoder.strategyTypeEncodingOffset(), OrderFieldsDecoder.strategyTypeEncodingLength(),
        "strategyType", "J", 847, null),
    PEG_PRICE_TYPE(6, OrderFieldsDecoder.pegPriceTypeEncodingOffset(), OrderFieldsDecoder.pegPriceTypeEncodingLength(),
        null, null, 0, null),
    PEG_OFFSET(6, OrderFieldsDecoder.pegOffsetEncodingOffset(), OrderFieldsDecoder.pegOffsetEncodingLength(),
        null, null, 0, null),
    CHAIN_FILLED_QUANTITY(8, OrderFieldsDecoder.chainFilledQuantityEncodingOffset(),
        OrderFieldsDecoder.chainFilledQuantityEncodingLength(), null, null, 0, "chain_filled_quantity"),
    CHAIN_ORDER_ID(8, OrderFieldsDecoder.chainOrderIdEncodingOffset(),
        OrderFieldsDecoder.chainOrderIdEncodingLength(), null, null, 0, "chain_order_id"),
    CHAIN_FILLED_AMOUNT(8, OrderFieldsDecoder.chainFilledAmountEncodingOffset(),
        OrderFieldsDecoder.chainFilledAmountEncodingLength(), null, null, 0, "chain_filled_amount"),
    CONNECTION_ID(8, OrderFieldsDecoder.connectionIdEncodingOffset(),
        OrderFieldsDecoder.connectionIdEncodingLength(), null, null, 0, null),
    SESSION_ID(8, OrderFieldsDecoder.sessionIdEncodingOffset(),
        OrderFieldsDecoder.sessionIdEncodingLength(), null, null, 0, null),
    /** So many bytes of {@link OrderFieldValues#memo()} follow it. */
    MEMO_SIZE(8, OrderFieldsDecoder.memoSizeEncodingOffset(),
        OrderFieldsDecoder.memoSizeEncodingLength(), null, null, 0, null);

    /** All rows, by ordinal. Index it on the service thread, because an iterator allocates. */
    public static final List<OrderField> ALL = List.of(values());
    public static final List<OrderField> IN_JSON = having((field) -> null != field.jsonName);
    public static final List<OrderField> IN_STREAM = having((field) -> null != field.streamKey);
    public static final List<OrderField> IN_FIX = having((field) -> 0 != field.fixTag);
    public static final List<OrderField> IN_STORE = having((field) -> null != field.column);

    /** The lowest feature level at which an order has the field by its name. */
    public final int featureLevel;
    /** The field's place in the composite. One of 8 or 4 bytes is signed, and one of a single byte is not. */
    public final int offset;
    public final int lengthBytes;
    /** The value of an absent field: SBE's null for one of 8 bytes, and otherwise 0. */
    public final long absentValue;
    public final long minValue;
    public final long maxValue;
    /** The name of the HTTP parameter and of the field in an order's JSON, or null. */
    public final String jsonName;
    /** The key in the user data stream's execution report, or null. */
    public final String streamKey;
    /** The tag in FIX orders and reports, or 0. It needs a JSON name. */
    public final int fixTag;
    /** The column of the table {@code orders}, or null. The short form has columns of its own. */
    public final String column;

    OrderField(
        final int featureLevel,
        final int offset,
        final int lengthBytes,
        final String jsonName,
        final String streamKey,
        final int fixTag,
        final String column)
    {
        this.featureLevel = featureLevel;
        this.offset = offset;
        this.lengthBytes = lengthBytes;
        this.absentValue = isLong() ? Long.MIN_VALUE : 0;
        this.maxValue = isLong() ? Long.MAX_VALUE : Integer.BYTES == lengthBytes ? Integer.MAX_VALUE :
            OrderFieldsDecoder.memoSizeEncodingOffset() == offset ? OrderFieldsDecoder.memoEncodingLength() : 0xFF;
        this.minValue = Byte.BYTES == lengthBytes ? 0 : -maxValue - 1;
        this.jsonName = jsonName;
        this.streamKey = streamKey;
        this.fixTag = fixTag;
        this.column = column;
    }

    private static List<OrderField> having(final Predicate<OrderField> test)
    {
        return ALL.stream().filter(test).toList();
    }

    /** The presence bits of the fields that a cluster accepts at a feature level. */
    public static long presenceAt(final int featureLevel)
    {
        long presence = 0;
        for (int i = 0; i < ALL.size(); i++)
        {
            presence |= ALL.get(i).featureLevel <= featureLevel ? ALL.get(i).bit() : 0;
        }
        return presence;
    }

    public long bit()
    {
        return 1L << ordinal();
    }

    /** Whether the field has 8 bytes. Its column is then a bigint, and otherwise an int. */
    public boolean isLong()
    {
        return Long.BYTES == lengthBytes;
    }
}
