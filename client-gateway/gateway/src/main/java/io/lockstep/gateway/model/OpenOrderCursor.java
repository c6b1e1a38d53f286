package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderView;

import java.util.Iterator;

/**
 * Writes the open orders of one large account over many parts, all as they were at one event. An order that is about to
 * change is copied first (copy-on-write). Not thread-safe.
 */
final class OpenOrderCursor
{
    private static final int MAX_COPIED_BYTES = 16 << 20;

    private final OrderStore orders;
    private final long accountId;
    private final long eventSeq;
    private final Iterator<AccountMarketView> markets;
    private final ModelSerializer copies = ModelSerializer.empty();
    private OrderView next;
    /**
     * The orders left to visit in the current market. Without this bound, new orders could keep the iteration from
     * ending.
     */
    private int stepsLeft;

    OpenOrderCursor(final OrderStore orders, final AccountView account, final long eventSeq)
    {
        this.orders = orders;
        this.accountId = account.accountId();
        this.eventSeq = eventSeq;
        this.markets = account.markets().iterator();
    }

    /** Whether the copy-on-write buffer overflowed between two parts, so that the saved model would lack orders. */
    boolean isOverrun()
    {
        return copies.length() > MAX_COPIED_BYTES;
    }

    void beforeChange(final long ownerId, final long orderId)
    {
        final OrderView order = ownerId == accountId && !isOverrun() ? orders.projection.order(orderId) : null;
        if (null != order)
        {
            if (order == next)
            {
                next = LinkedOrders.next(order);
            }
            writeUnchanged(copies, order);
        }
    }

    /** Writes the copied orders, then about {@code length} bytes of further orders. Returns whether orders remain. */
    boolean write(final ModelSerializer image, final int length)
    {
        image.append(copies);
        copies.clear();
        final int end = image.length() + length;
        while (image.length() < end)
        {
            if (null != next && stepsLeft-- > 0)
            {
                writeUnchanged(image, next);
                next = LinkedOrders.next(next);
            }
            else if (markets.hasNext())
            {
                final LinkedOrders open = markets.next().openOrders;
                next = open.first();
                stepsLeft = open.size();
            }
            else
            {
                return false;
            }
        }
        return true;
    }

    private void writeUnchanged(final ModelSerializer image, final OrderView order)
    {
        if (order.updateEventSeq() <= eventSeq)
        {
            orders.imageOfOpenOrder(image, order);
        }
    }
}
