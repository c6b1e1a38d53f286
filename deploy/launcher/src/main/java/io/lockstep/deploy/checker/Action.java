package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ContingencyType;
import java.util.List;

/**
 * One change of an account. Requests ask for actions and events record them; equality links the two. An action names
 * an order by {@code firstId}: the client's id that the order, or its list, was placed with.
 */
sealed interface Action
{
    long accountId();

    /** Every action but a movement of money. */
    sealed interface InMarket extends Action
    {
        int instrumentId();
    }

    /** @param replacedId first id of the order that the same command ends; empty for none. */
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

    /** @param newId empty if the order keeps its id. */
    record Amend(long accountId, int instrumentId, String firstId, long quantity, String newId) implements InMarket
    {
    }

    record Move(long accountId, int instrumentId, String firstId, long price) implements InMarket
    {
    }

    record CancelAll(long accountId, int instrumentId) implements InMarket
    {
    }

    /** @param toAccountId the payee of a transfer, else 0. */
    record Money(long accountId, BalanceReason reason, int assetId, long amount, String transferId, long toAccountId)
        implements Action
    {
    }

    /** Changes nothing. */
    record Read(long accountId, int instrumentId) implements InMarket
    {
    }
}
