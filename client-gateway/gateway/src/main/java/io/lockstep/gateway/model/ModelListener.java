package io.lockstep.gateway.model;

import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.Side;

/**
 * Receives each change of the read model after it is applied, on the model's thread. Mutable arguments may change with
 * the next event.
 */
public interface ModelListener
{
    ModelListener NONE = new ModelListener()
    {
    };

    /** The displayed quantity at a price level changed. The delta is a signed mantissa. */
    default void onLevel(final int instrumentId, final Side side, final long price, final long quantityDelta)
    {
    }

    default void onTrade(final int instrumentId, final TradeView trade)
    {
    }

    /**
     * Reports the current event's accountSeq: its number among the order events of this account, counted from 1 without
     * gaps.
     */
    default void onAccountSeq(final long accountId, final long accountSeq)
    {
    }

    default void onOrder(final OrderInfo order, final OrderChange change)
    {
    }

    /** An order was partly or fully filled. */
    default void onFill(final OrderInfo order, final AccountTrade fill)
    {
    }

    /** All orders of a list were accepted, or its last open order closed. */
    default void onOrderList(final OrderListView list)
    {
    }

    default void onBalance(final long accountId, final int assetId)
    {
    }

    /**
     * The available balance changed other than by an order, by a signed amount in minor units. {@link #onBalance} is
     * also called.
     */
    default void onMoney(final long accountId, final int assetId, final long amount)
    {
    }

    /** All events of a command are applied, so the model is consistent and may be read. */
    default void onCommandEnd()
    {
    }
}
