package io.lockstep.service.ingress;

import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.CreateAssetDecoder;
import io.lockstep.sbe.client.CreateInstrumentDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetOrderLimitsDecoder;
import io.lockstep.sbe.client.UpdateInstrumentDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.service.codec.AsciiFields;

/** Converts the fields of messages to the values of the core. */
final class AdminFields
{
    private static final int ALL_INSTRUMENTS = 0;
    private static final int UNKNOWN_INSTRUMENT_ID = -1;

    private AdminFields()
    {
    }

    static Asset asset(final CreateAssetDecoder message)
    {
        return new Asset(message.assetId(), message.scale(),
            AsciiFields.getCode(message.buffer(), message.offset() + CreateAssetDecoder.codeEncodingOffset()));
    }

    static InstrumentDefinition definition(final CreateInstrumentDecoder message)
    {
        return new InstrumentDefinition(
            message.instrumentId(),
            AsciiFields.getCode(message.buffer(), message.offset() + CreateInstrumentDecoder.symbolEncodingOffset()),
            message.baseAssetId(),
            message.quoteAssetId(),
            message.priceScale(),
            message.quantityScale(),
            message.tickSize(),
            message.minPrice(),
            message.maxPrice(),
            message.lotSize(),
            message.minQuantity(),
            message.maxQuantity(),
            message.minNotional(),
            message.maxNotional(),
            message.referencePrice(),
            message.maxOpenOrders(),
            message.makerFeePpm(),
            message.takerFeePpm(),
            message.priceBandBps(),
            InstrumentStatus.of(message.instrumentStatusRaw()));
    }

    static InstrumentUpdate update(final UpdateInstrumentDecoder message)
    {
        return new InstrumentUpdate(
            message.instrumentId(), message.tickSize(), message.minPrice(), message.maxPrice(), message.lotSize(),
            message.minQuantity(), message.maxQuantity(), message.minNotional(), message.maxNotional(),
            message.maxOpenOrders(), message.priceBandBps());
    }

    static OrderLimits limits(final SetOrderLimitsDecoder message)
    {
        return new OrderLimits(message.maxOrders(), message.maxAlgoOrders(), message.maxIcebergOrders(),
            message.maxOrderLists(), message.maxAmendments());
    }

    /** Maps an unknown level to -1, which the core rejects. */
    static int knownLevel(final int featureLevel)
    {
        return FeatureLevel.isKnown(featureLevel) ? featureLevel : -1;
    }

    /** Maps the wire's null value to 0, the core's value for all instruments. A 0 on the wire becomes an unknown id. */
    static int instrumentIdOrAll(final int instrumentId)
    {
        if (SetFeesDecoder.instrumentIdNullValue() == instrumentId)
        {
            return ALL_INSTRUMENTS;
        }
        return ALL_INSTRUMENTS == instrumentId ? UNKNOWN_INSTRUMENT_ID : instrumentId;
    }

    static boolean isTrue(final int rawFlag)
    {
        return Bool.TRUE.value() == rawFlag;
    }

    static boolean isKnownFlag(final int rawFlag)
    {
        return isTrue(rawFlag) || Bool.FALSE.value() == rawFlag;
    }
}
