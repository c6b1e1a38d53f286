package io.lockstep.projection.feed;

import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderListener;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Publishes the visible part of each change of an order.
 * <p>
 * No event says that an order has come to rest. An arriving order is therefore held back until the next one arrives or
 * the command ends. Published at once, it would cross the book, and reveal orders that never rest.
 * <p>
 * Consecutive deletions are held back too, and sorted by public id. The core cancels by account or by its own order id,
 * and that sequence would reveal which orders share an owner, and which were icebergs or stops.
 */
final class BookPublisher implements OrderListener
{
    private static final Comparator<ShownOrder> BY_PUBLIC_ID = Comparator.comparingLong((shown) -> shown.publicOrderId);

    private final List<ShownOrder> deleted = new ArrayList<>();
    private final LinkedOrders openOrders;
    private final PublicBooks books;
    private final PacketWriter packets;
    private OrderView arriving;
    /**
     * The icebergs whose displayed quantity the running auction has replenished. Each is at the front of the best
     * level.
     */
    private OrderView auctionBid;
    private OrderView auctionAsk;

    BookPublisher(final LinkedOrders openOrders, final PublicBooks books, final PacketWriter packets)
    {
        this.openOrders = openOrders;
        this.books = books;
        this.packets = packets;
    }

    /** Publishes the deletions that were held back, and the orders that have come to rest. */
    void publishHeldBack()
    {
        publishResting();
        publishDeleted();
    }

    private void publishResting()
    {
        show(auctionBid, true);
        show(auctionAsk, true);
        show(arriving, false);
        auctionBid = null;
        auctionAsk = null;
        arriving = null;
    }

    @Override
    public void onOpened(final OrderView order)
    {
        openOrders.add(order);
    }

    @Override
    public void onClosed(final OrderView order)
    {
        openOrders.remove(order);
    }

    /**
     * A change of displayed quantity is not enough to go by: an iceberg's next slice may be as large as the last, yet
     * it loses its queue priority.
     */
    @Override
    public void onDisplayed(final OrderView order, final long quantityBefore, final long quantityAfter)
    {
    }

    @Override
    public void onChanged(final OrderView order, final OrderChange change)
    {
        final ShownOrder shown = books.find(order.orderId());
        if (null == shown)
        {
            final boolean isStart = OrderChange.ACCEPTED == change || OrderChange.TRIGGERED == change;
            if (isStart && OrderStatus.NEW == order.status())
            {
                arrive(order);
            }
        }
        else if (!order.isOpen())
        {
            delete(shown);
        }
        else if (shown.price != order.price())
        {
            delete(shown);
            arrive(order);
        }
        else if (OrderChange.DECREMENTED == change && shown.lostQuantity() == shown.quantity)
        {
            delete(shown);
            show(order, false);
        }
        else
        {
            reduce(shown);
        }
    }

    @Override
    public void onFill(final OrderView order, final TradeDecoder trade)
    {
        if (Bool.TRUE == trade.auction())
        {
            onAuctionFill(order, trade);
        }
        else if (order.side() != trade.takerSide())
        {
            onMakerFill(order, trade);
        }
    }

    private void onMakerFill(final OrderView order, final TradeDecoder trade)
    {
        final ShownOrder shown = books.find(order.orderId());
        if (null == shown || trade.quantity() > shown.quantity)
        {
            throw new IllegalStateException("trade exceeds what the feed shows: tradeId=" + trade.tradeId() +
                " quantity=" + trade.quantity() + " shownQuantity=" + (null == shown ? 0 : shown.quantity));
        }

        publishDeleted();
        packets.orderExecuted(shown, trade);
        if (trade.quantity() == shown.quantity)
        {
            books.remove(shown);
            show(order, false);
        }
        else
        {
            shown.catchUp();
        }
    }

    /**
     * An auction fills hidden quantity too. The remainder of an iceberg keeps its queue priority, and displays a full
     * slice.
     */
    private void onAuctionFill(final OrderView order, final TradeDecoder trade)
    {
        final boolean isBid = Side.BUY == order.side();
        if (isBid)
        {
            publishDeleted();
            packets.auctionTrade(trade);
        }

        final ShownOrder shown = books.find(order.orderId());
        if (null == shown)
        {
            return;
        }
        if (order.isOpen() && order.displayedQuantity() == shown.quantity - trade.quantity())
        {
            reduce(shown);
            return;
        }

        delete(shown);
        if (isBid)
        {
            auctionBid = order;
        }
        else
        {
            auctionAsk = order;
        }
    }

    private void arrive(final OrderView order)
    {
        publishResting();
        arriving = order;
    }

    private void show(final OrderView order, final boolean isAtFront)
    {
        if (null != order && order.displayedQuantity() > 0)
        {
            publishDeleted();
            packets.orderAdded(books.add(order, isAtFront), isAtFront);
        }
    }

    /** Publishes nothing if only the hidden quantity has shrunk. */
    private void reduce(final ShownOrder shown)
    {
        final long removedQuantity = shown.quantity - shown.order.displayedQuantity();
        if (removedQuantity > 0)
        {
            publishDeleted();
            packets.orderReduced(shown, removedQuantity);
        }
        shown.catchUp();
    }

    private void delete(final ShownOrder shown)
    {
        books.remove(shown);
        deleted.add(shown);
    }

    private void publishDeleted()
    {
        deleted.sort(BY_PUBLIC_ID);
        for (int i = 0; i < deleted.size(); i++)
        {
            packets.orderDeleted(deleted.get(i));
        }
        deleted.clear();
    }
}
