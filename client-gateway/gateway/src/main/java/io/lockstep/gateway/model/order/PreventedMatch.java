package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.EvictableRecord;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.SelfTradePrevention;

/**
 * A trade between two orders of one account that self-trade prevention stopped. The price and quantities are mantissas.
 *
 * @param matchId the sequence of its event.
 * @param mode the taker's mode.
 * @param quantity the quantity that would have traded.
 * @param takerQuantity the quantity that the taker lost, or {@link OrderInfo#NONE} if it lost none or goes by
 *     quote quantity.
 * @param makerQuantity the quantity that the maker lost, or {@link OrderInfo#NONE}.
 * @param timeNs epoch time.
 */
public record PreventedMatch(
    long matchId,
    long takerOrderId,
    long makerOrderId,
    SelfTradePrevention mode,
    long price,
    long quantity,
    long takerQuantity,
    long makerQuantity,
    long timeNs) implements EvictableRecord
{
    /** Binance's trade group id for an account that is in none. */
    public static final int NO_TRADE_GROUP = -1;

    public static final PreventedMatch NONE = new PreventedMatch(0, 0, 0, SelfTradePrevention.NONE, 0, 0, 0, 0, 0);

    @Override
    public long entryId()
    {
        return matchId;
    }

    /** Returns the higher of the two order ids, because a history tracks the highest order id that it has evicted. */
    @Override
    public long orderId()
    {
        return Math.max(takerOrderId, makerOrderId);
    }

    @Override
    public long eventSeq()
    {
        return matchId;
    }

    public PreventedMatch image(final ModelSerializer image)
    {
        return new PreventedMatch(
            image.value(matchId), image.value(takerOrderId), image.value(makerOrderId),
            SelfTradePrevention.get(image.code(mode.value())), image.value(price), image.value(quantity),
            image.value(takerQuantity), image.value(makerQuantity), image.value(timeNs));
    }
}
