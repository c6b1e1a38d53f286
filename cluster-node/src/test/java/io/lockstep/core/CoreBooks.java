package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Side;

import java.util.ArrayList;
import java.util.List;

/** Reads the core's books directly, for tests in other packages that compare a copy with them. */
public final class CoreBooks
{
    public record Resting(long orderId, long accountId, long price, long shownQuantity)
    {
    }

    private CoreBooks()
    {
    }

    /** The orders of one side, in the sequence in which they would trade. */
    public static List<Resting> orders(final ExchangeStateMachine core, final Instrument instrument, final Side side)
    {
        final List<Resting> orders = new ArrayList<>();
        final BookSide book = core.state().books.side(instrument.instrumentId(), side);
        final Order order = core.state().memory.newView();
        for (long ticks = book.bestTicks(); BookSide.NONE != ticks; ticks = book.worseTicks(ticks))
        {
            final int level = book.level(ticks);
            for (int next = book.firstOrder(level); level != next; next = order.next())
            {
                order.at(next);
                orders.add(new Resting(
                    order.orderId(), order.accountId(), instrument.price(ticks),
                    instrument.quantity(order.shownLots())));
            }
        }
        return orders;
    }
}
