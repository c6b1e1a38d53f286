package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

import java.util.Arrays;

/**
 * The result of a command, as far as events do not carry it. The object is reused: it is valid until the next command.
 */
public final class CommandOutcome
{
    private final OrderState[] orderStates = new OrderState[ContingencyType.MAX_ORDERS];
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

    /** Adds an order of the same list. */
    CommandOutcome addOrderState(final Order order)
    {
        orderStates[orderStateCount++].set(order);
        return this;
    }

    CommandOutcome withBalance(final long available, final long held)
    {
        this.available = available;
        this.held = held;
        return this;
    }

    /** @return NONE when the command was applied, now or earlier. */
    public RejectCode code()
    {
        return code;
    }

    /** @return whether the command changed nothing, because its effect existed already. */
    public boolean isDuplicate()
    {
        return isDuplicate;
    }

    /** @return whether {@link #orderState} is part of the answer. */
    public boolean hasOrderState()
    {
        return orderStateCount > 0;
    }

    /** @return the order that a query or a repeated command names. */
    public OrderState orderState()
    {
        return orderStates[0];
    }

    /** @return number of orders that the answer has. Only a repeated order list has several. */
    public int orderStateCount()
    {
        return orderStateCount;
    }

    /**
     * @param number from 0, below {@link #orderStateCount}.
     * @return the order.
     */
    public OrderState orderState(final int number)
    {
        return orderStates[number];
    }

    /** @return available amount after a money command, NULL_VALUE after other commands. */
    public long available()
    {
        return available;
    }

    /** @return held amount after a money command, NULL_VALUE after other commands. */
    public long held()
    {
        return held;
    }

    CommandOutcome withAffectedOrders(final int count)
    {
        affectedOrders = count;
        return this;
    }

    /**
     * @return number of orders that the command cancelled, when it can cancel several. For an order that was refused
     *         because of its account's order rate, the limit.
     */
    public int affectedOrders()
    {
        return affectedOrders;
    }
}
