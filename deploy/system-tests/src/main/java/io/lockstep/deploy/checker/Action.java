package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ContingencyType;

import java.util.List;

/**
 * One change to an account. Requests ask for actions and events record them; the checker matches the two by equality.
 * An action identifies an order by {@code firstId}: the client id with which the order, or its list, was placed.
 */
sealed interface Action
{
    long accountId();

    /** An action on an instrument: every action except {@link Money}. */
    sealed interface InMarket extends Action
    {
        int instrumentId();
    }

    /** @param replacedId first id of the order that this one replaces; empty for none. */
    record Place(long accountId, int instrumentId, OrderTerms terms, String replacedId) implements InMarket
    {
    }

    record PlaceList(long accountId, int instrumentId, String listId, ContingencyType type, List<OrderTerms> orders)
        implements InMarket
    {
    }

    record Cancel(long accountId, int instrumentId, String firstId) implements InMarket
    {
    }

    /** @param newId the new client order id; empty if the order keeps its id. */
    record Amend(long accountId, int instrumentId, String firstId, long quantity, String newId) implements InMarket
    {
    }

    record Move(long accountId, int instrumentId, String firstId, long price) implements InMarket
    {
    }

    /** @param levels the quotes that are open afterwards, without ids, by rising price. */
    record Quotes(long accountId, int instrumentId, List<OrderTerms> levels) implements InMarket
    {
    }

    record CancelAll(long accountId, int instrumentId) implements InMarket
    {
    }

    /** @param toAccountId the payee of a transfer; 0 otherwise. */
    record Money(long accountId, BalanceReason reason, int assetId, long amount, String transferId, long toAccountId)
        implements Action
    {
    }

    /** A query, which has no effect. */
    record Read(long accountId, int instrumentId) implements InMarket
    {
    }
}
