package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.OrderInfo;

/**
 * One account's side of a trade.
 *
 * @param orderListId the order's list, or {@link OrderInfo#NO_LIST}.
 * @param fee in minor units of the fee asset; negative for a rebate.
 */
public record AccountTrade(
    TradeView trade,
    int instrumentId,
    long orderId,
    long orderListId,
    long fee,
    int feeAssetId,
    boolean isBuyer,
    boolean isMaker,
    long eventSeq) implements EvictableRecord
{
    public static final AccountTrade NONE = new AccountTrade(TradeView.NONE, 0, 0, 0, 0, 0, false, false, 0);

    public AccountTrade image(final ModelSerializer image)
    {
        return new AccountTrade(
            trade.image(image), image.value(instrumentId), image.value(orderId),
            image.isSince(3) ? image.value(orderListId) : OrderInfo.NO_LIST, image.value(fee),
            image.value(feeAssetId), image.value(isBuyer), image.value(isMaker), image.value(eventSeq));
    }

    /** Returns a copy with the given order list id, which a stored trade row lacks. */
    public AccountTrade inList(final long listId)
    {
        return new AccountTrade(
            trade, instrumentId, orderId, listId, fee, feeAssetId, isBuyer, isMaker, eventSeq);
    }

    @Override
    public long entryId()
    {
        return trade.tradeId();
    }

    @Override
    public long timeNs()
    {
        return trade.timeNs();
    }
}
