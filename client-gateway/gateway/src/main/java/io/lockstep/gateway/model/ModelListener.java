package io.lockstep.gateway.model;

import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.Side;

/**
 * Is told what an event changed, once the model has it. Called on the model's thread. What it is handed may change with
 * the next event.
 */
public interface ModelListener
{
    /** Listens to nothing. */
    ModelListener NONE = new ModelListener()
    {
    };

    /**
     * The quantity at a price has changed.
     *
     * @param instrumentId  of the book.
     * @param side          of the book.
     * @param price         of the level.
     * @param quantityDelta that it has more than before, mantissa of the instrument; negative for less.
     */
    default void onLevel(final int instrumentId, final Side side, final long price, final long quantityDelta)
    {
    }

    /**
     * Two orders have traded.
     *
     * @param instrumentId where.
     * @param trade        as everybody may see it.
     */
    default void onTrade(final int instrumentId, final TradeView trade)
    {
    }

    /**
     * An order has changed.
     *
     * @param order  as it is now.
     * @param change that it went through.
     */
    default void onOrder(final OrderState order, final OrderChange change)
    {
    }

    /**
     * An order was filled, in part or whole.
     *
     * @param order as it is now.
     * @param fill  its side of the trade.
     */
    default void onFill(final OrderState order, final AccountTrade fill)
    {
    }

    /**
     * The orders of a list were accepted, or the last open one has ended.
     *
     * @param list as it is now.
     */
    default void onOrderList(final OrderListView list)
    {
    }

    /**
     * A balance has changed.
     *
     * @param accountId whose it is.
     * @param assetId   of the asset.
     */
    default void onBalance(final long accountId, final int assetId)
    {
    }

    /**
     * Money has come or gone outside of orders. {@link #onBalance} is called for it, too.
     *
     * @param accountId whose it is.
     * @param assetId   of the asset.
     * @param amount    that is available more than before, minor units; negative for less.
     */
    default void onMoney(final long accountId, final int assetId, final long amount)
    {
    }

    /** All events of a command are applied, so the model may be read. */
    default void onCommandEnd()
    {
    }
}
