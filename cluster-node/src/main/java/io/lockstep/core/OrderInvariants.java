package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Invariants.require;
import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The legal states of an order. The checks read cold records, so they run only in {@code assert} statements. Each
 * returns true or throws. Stateless.
 *
 * <pre>
 *   pending --&gt; untriggered --&gt; matching &lt;--&gt; resting
 * </pre>
 *
 * An order enters at any of the first three states, may skip the second, and closes from each. Only a move takes it
 * from resting back to matching.
 */
final class OrderInvariants
{
    private OrderInvariants()
    {
    }

    static boolean isOpen(final Order order, final UBSCore ubs)
    {
        require(!order.isClosed(), "an open order is not closed");
        require(order.orderId() > 0, "an order has an id");
        require(order.leavesLots() >= 0 && order.cumLots() >= 0, "an order's quantities are not negative");
        require((0 == order.cumLots()) == (0 == order.cumQuoteAmount()), "an order has paid if and only if it traded");
        require(!order.hasLimit() || order.priceTicks() > 0, "a limit is positive");
        require(!order.isPending() || order.isInList(), "only an order of a list is pending");
        require(!order.isPending() || order.isWaiting(), "a pending order waits");
        require(!order.isWaiting() || 0 == order.cumLots(), "an order that waits has not traded");
        require(order.isGoodTillDate() == (NULL_VALUE != order.expireTimeNs()), "only a GTD order expires");
        require(order.heldAmount() >= 0, "an order's hold is not negative");
        require(order.heldAmount() <= ubs.held(order.payHandle()), "an order's hold is a part of its balance's");

        final boolean isBuy = Side.BUY == order.side();
        final int baseAssetId = order.instrument().definition().baseAssetId();
        final int quoteAssetId = order.instrument().definition().quoteAssetId();
        require(ubs.balance(order.accountIndex(), isBuy ? quoteAssetId : baseAssetId) == order.payHandle(),
            "an order pays from its own account");
        require(ubs.balance(order.accountIndex(), isBuy ? baseAssetId : quoteAssetId) == order.receiveHandle(),
            "an order's proceeds go to its own account");
        return true;
    }

    static boolean isMatching(final Order order, final UBSCore ubs)
    {
        require(!order.isWaiting(), "an order that waits does not trade");
        require(order.isByQuote() || order.leavesLots() > 0, "an incoming order has a quantity");
        return isOpen(order, ubs);
    }

    static boolean isResting(final Order order, final UBSCore ubs)
    {
        require(order.isListed(), "a resting order is indexed");
        require(order.mayRest() && !order.isByQuote(), "a resting order has a limit, a quantity and time left");
        require(!order.isWaiting(), "an order that waits is not in the book");
        require(order.shownLots() > 0, "a resting order displays a quantity");
        require(order.shownLots() <= order.leavesLots(), "an order displays at most its open quantity");

        final long cost = OrderRules.heldFor(order.instrument(), order.side(), order.leavesLots(), order.priceTicks());
        require(order.heldAmount() >= cost, "a resting order holds what it can spend");
        require(order.isInList() || order.heldAmount() == cost, "only an order of a list holds more than that");
        return isOpen(order, ubs);
    }

    static boolean isUntriggered(final Order order, final UBSCore ubs)
    {
        require(order.isListed(), "an untriggered stop is indexed");
        require(order.isWaiting() && !order.isPending(), "an untriggered stop waits for a price");
        require(NULL_VALUE != order.stopPriceTicks() || 0 != order.trailingBps(), "a stop has a price or a distance");
        return isOpen(order, ubs);
    }

    static boolean mayClose(final Order order, final OrderStatus status, final CloseReason reason)
    {
        require(!order.isClosed(), "an order closes once");
        if (OrderStatus.FILLED == status)
        {
            require(order.cumLots() > 0 && 0 == order.leavesLots(), "a filled order has traded all its quantity");
            require(CloseReason.NONE == reason || CloseReason.BUDGET_SPENT == reason, "no rule ends a filled order");
        }
        else
        {
            require(OrderStatus.CANCELED == status || OrderStatus.EXPIRED == status, "an order closes for good");
            require(CloseReason.NONE != reason, "an unfilled order closes for a reason");
        }
        require(0 == order.heldAmount() || CloseReason.REPLACED == reason, "only a replacement takes over a hold");
        return true;
    }
}
