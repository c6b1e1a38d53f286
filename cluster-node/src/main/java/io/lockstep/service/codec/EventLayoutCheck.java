package io.lockstep.service.codec;

import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.common.BalanceLegEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderClosedEncoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.OrderReplacedEncoder;
import io.lockstep.sbe.event.TradeEncoder;

/**
 * Verifies that fields which {@code EventEncoder} writes as one 64-bit word are adjacent in the SBE schema. Otherwise
 * the node fails to start.
 */
public final class EventLayoutCheck
{
    private EventLayoutCheck()
    {
    }

    public static void check()
    {
        requirePlaces(BalanceLegEncoder.availableEncodingOffset(), 8,
            BalanceLegEncoder.heldEncodingOffset(), BalanceLegEncoder.versionEncodingOffset());
        requirePlaces(EventHeaderEncoder.indexInCommandEncodingOffset(), 4,
            EventHeaderEncoder.lastOfCommandEncodingOffset());
        requirePlaces(OrderAcceptedEncoder.holdAssetIdEncodingOffset(), 4,
            OrderAcceptedEncoder.instrumentIdEncodingOffset());
        requireCodesAndId(OrderAcceptedEncoder.sideEncodingOffset(), OrderAcceptedEncoder.orderTypeEncodingOffset(),
            OrderAcceptedEncoder.timeInForceEncodingOffset(), OrderAcceptedEncoder.selfTradePreventionEncodingOffset(),
            OrderAcceptedEncoder.clientOrderIdEncodingOffset());
        requirePlaces(OrderReplacedEncoder.holdAssetIdEncodingOffset(), 4,
            OrderReplacedEncoder.instrumentIdEncodingOffset());
        requireCodesAndId(OrderReplacedEncoder.sideEncodingOffset(), OrderReplacedEncoder.orderTypeEncodingOffset(),
            OrderReplacedEncoder.timeInForceEncodingOffset(), OrderReplacedEncoder.selfTradePreventionEncodingOffset(),
            OrderReplacedEncoder.clientOrderIdEncodingOffset());
        requirePlaces(OrderClosedEncoder.holdAssetIdEncodingOffset(), 4,
            OrderClosedEncoder.instrumentIdEncodingOffset());
        requireCodesAndId(OrderClosedEncoder.sideEncodingOffset(), OrderClosedEncoder.orderStatusEncodingOffset(),
            OrderClosedEncoder.closeReasonEncodingOffset(), OrderClosedEncoder.reservedEncodingOffset(),
            OrderClosedEncoder.clientOrderIdEncodingOffset());
        requirePlaces(OrderMovedEncoder.holdAssetIdEncodingOffset(), 4,
            OrderMovedEncoder.instrumentIdEncodingOffset());
        requirePlaces(TradeEncoder.instrumentIdEncodingOffset(), 4, TradeEncoder.baseAssetIdEncodingOffset(),
            TradeEncoder.quoteAssetIdEncodingOffset(), TradeEncoder.takerSideEncodingOffset());
        requirePlaces(TradeEncoder.takerSideEncodingOffset(), 1, TradeEncoder.auctionEncodingOffset());
    }

    /** Checks that the other field offsets follow the first at a fixed stride. */
    private static void requirePlaces(final int first, final int distance, final int... others)
    {
        for (int i = 0; i < others.length; i++)
        {
            Invariants.require(others[i] == first + (i + 1) * distance, "fields packed into one word are adjacent");
        }
    }

    private static void requireCodesAndId(final int... fields)
    {
        requirePlaces(fields[0], 1, fields[1], fields[2], fields[3], fields[4]);
    }
}
