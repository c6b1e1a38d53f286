package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.LongArrayList;

/** Cancels the orders of a connection or a session that has ended, oldest first. */
final class DisconnectHandler
{
    private final LongArrayList orderIds = new LongArrayList();
    private final ExchangeState state;
    private final MatchingEngine engine;
    private final Order order;

    DisconnectHandler(final ExchangeState state, final MatchingEngine engine)
    {
        this.state = state;
        this.engine = engine;
        order = state.memory.newView();
    }

    /** Returns the number of cancelled orders. */
    int cancelConnection(final int accountIndex, final long connectionId)
    {
        collect(accountIndex, OrderField.CONNECTION_ID, connectionId);
        return cancelCollected();
    }

    /** Returns whether the session leaves open orders. If so, {@link #cancelCollected} must follow. */
    boolean collectSession(final long sessionId)
    {
        final IntHashSet accounts = state.sessions.remove(sessionId);
        if (null != accounts)
        {
            accounts.forEachInt((accountIndex) -> collect(accountIndex, OrderField.SESSION_ID, sessionId));
            // Sort for determinism: the set's iteration order differs between a node that loaded a snapshot and one
            // that did not.
            orderIds.sort(null);
        }
        return !orderIds.isEmpty();
    }

    private void collect(final int accountIndex, final OrderField field, final long value)
    {
        final int first = state.ubs.accountAt(accountIndex).firstOrder();
        for (int next = first; Order.NONE != next; next = order.nextOfAccount())
        {
            final OrderFieldValues fields = order.at(next).fields();
            if (fields.has(field) && value == fields.get(field))
            {
                orderIds.addLong(order.orderId());
            }
        }
    }

    /** An order may have closed since, by its expiry or with its list. */
    int cancelCollected()
    {
        final int openBefore = state.orders.openCount();
        for (int i = 0; i < orderIds.size(); i++)
        {
            final int open = state.orders.open(orderIds.getLong(i));
            if (Order.NONE != open)
            {
                engine.cancel(order.at(open), OrderStatus.CANCELED, CloseReason.DISCONNECT);
            }
        }
        orderIds.clear();
        return openBefore - state.orders.openCount();
    }
}
