package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

import java.util.Arrays;

/**
 * The part of a command's result that events do not carry. The object is reused: it is valid until the next command.
 */
public final class CommandOutcome
{
    private final OrderState[] orderStates = new OrderState[ContingencyType.MAX_ORDERS];
    private final long[] quoteOrderIds = new long[ExchangeLimits.MAX_QUOTE_LEVELS];
    private final long[] quoteQuantities = new long[ExchangeLimits.MAX_QUOTE_LEVELS];
    private RejectCode code;
    private boolean isDuplicate;
    private long available;
    private long held;
    private int affectedOrders;
    private int orderStateCount;

    CommandOutcome()
    {
        Arrays.setAll(orderStates, i -> new OrderState());
    }

    CommandOutcome reset()
    {
        code = RejectCode.NONE;
        isDuplicate = false;
        orderStateCount = 0;
        available = Quantities.NULL_VALUE;
        held = Quantities.NULL_VALUE;
        affectedOrders = 0;
        return this;
    }

    CommandOutcome reject(final RejectCode code)
    {
        this.code = code;
        return this;
    }

    CommandOutcome duplicate()
    {
        isDuplicate = true;
        return this;
    }

    CommandOutcome withOrderState(final Order order)
    {
        orderStateCount = 0;
        return addOrderState(order);
    }

    /** Adds another order of the same order list. */
    CommandOutcome addOrderState(final Order order)
    {
        orderStates[orderStateCount++].set(order);
        return this;
    }

    /** @param quote null if no quote is open at the level. */
    void withQuote(final int level, final Order quote)
    {
        quoteOrderIds[level] = null == quote ? Quantities.NULL_VALUE : quote.orderId();
        quoteQuantities[level] = null == quote ? 0 : quote.instrument().quantity(quote.leavesLots());
    }

    /** Returns the id of the quote at a level of an applied replacement of quotes, NULL_VALUE for none. */
    public long quoteOrderId(final int level)
    {
        return quoteOrderIds[level];
    }

    /** Returns the open quantity of that quote as a mantissa, 0 for none. */
    public long quoteLeavesQuantity(final int level)
    {
        return quoteQuantities[level];
    }

    CommandOutcome withBalance(final long available, final long held)
    {
        this.available = available;
        this.held = held;
        return this;
    }

    /** Returns NONE when the command was applied, now or earlier. */
    public RejectCode code()
    {
        return code;
    }

    /** Whether the command changed nothing because it had already taken effect. */
    public boolean isDuplicate()
    {
        return isDuplicate;
    }

    /** Whether {@link #orderState} is part of the reply. */
    public boolean hasOrderState()
    {
        return orderStateCount > 0;
    }

    /** Returns the order that a query or a duplicate command refers to. */
    public OrderState orderState()
    {
        return orderStates[0];
    }

    /** Returns the number of orders in the reply. Only a duplicate order list has more than one. */
    public int orderStateCount()
    {
        return orderStateCount;
    }

    public OrderState orderState(final int number)
    {
        return orderStates[number];
    }

    /** Returns the available amount after a money command, NULL_VALUE after other commands. */
    public long available()
    {
        return available;
    }

    /** Returns the held amount after a money command, NULL_VALUE after other commands. */
    public long held()
    {
        return held;
    }

    CommandOutcome withCancelledOrders(final int count)
    {
        return with(count);
    }

    CommandOutcome withResumedInstruments(final int count)
    {
        return with(count);
    }

    CommandOutcome withConfirmedHolds(final int count)
    {
        return with(count);
    }

    CommandOutcome withExceededLimit(final int limit)
    {
        return with(limit);
    }

    CommandOutcome withRejectedLevel(final int levelNumber)
    {
        return with(levelNumber);
    }

    private CommandOutcome with(final int value)
    {
        affectedOrders = value;
        return this;
    }

    /** Returns the one count, limit or level that the command has set. The reply has a single field for all. */
    public int affectedOrders()
    {
        return affectedOrders;
    }
}
