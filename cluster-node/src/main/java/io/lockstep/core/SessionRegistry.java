package io.lockstep.core;

import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Binds orders with a connection id to their cluster session, and knows the accounts in which a session may have such
 * orders. A restore derives that from the open orders. It allocates only when a session's set of accounts grows.
 */
final class SessionRegistry
{
    private final Long2ObjectHashMap<IntHashSet> accountsBySession = new Long2ObjectHashMap<>();
    private final OrderFieldValues bound = new OrderFieldValues();
    private long currentSessionId;

    void currentSessionId(final long sessionId)
    {
        currentSessionId = sessionId;
    }

    long currentSessionId()
    {
        return currentSessionId;
    }

    /** Returns the fields to store for an order. They are valid until the next call. */
    OrderFieldValues bind(final OrderFieldValues fields, final int accountIndex)
    {
        if (!fields.has(OrderField.CONNECTION_ID))
        {
            return fields;
        }
        final long sessionId = fields.has(OrderField.SESSION_ID) ? fields.get(OrderField.SESSION_ID) : currentSessionId;
        accountsBySession.computeIfAbsent(sessionId, (id) -> new IntHashSet()).add(accountIndex);
        return bound.set(fields).set(OrderField.SESSION_ID, sessionId);
    }

    /** Returns the indexes of a closed session's accounts, or null. */
    IntHashSet remove(final long sessionId)
    {
        return accountsBySession.remove(sessionId);
    }
}
