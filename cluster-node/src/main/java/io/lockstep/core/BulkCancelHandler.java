package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.ExpiryQueue;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.StopOrderBook;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.limit.DeadMansSwitches;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.UBSCore;

/** Closes orders in bulk: for a mass cancel, a dead man's switch, a delisting, or GTD expiry. */
final class BulkCancelHandler
{
    private static final int ALL_INSTRUMENTS = 0;

    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final MatchingEngine engine;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final ExpiryQueue expiry;
    private final Order order;
    private final Order following;

    BulkCancelHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.events = events;
        this.outcome = outcome;
        expiry = state.books.expiry();
        order = state.memory.newView();
        following = state.memory.newView();
    }

    CommandOutcome massCancel(final MassCancel command)
    {
        final int accountIndex = state.ubs.accountIndex(command.accountId);
        final RejectCode code = check(command, accountIndex);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(
                code, command.accountId, Quantities.NULL_VALUE, command.instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        return outcome.withCancelledOrders(cancelAll(
            accountIndex, command.instrumentId, command.hasSide ? command.side : null, CloseReason.MASS_CANCEL));
    }

    private RejectCode check(final MassCancel command, final int accountIndex)
    {
        if (command.hasSide && null == command.side)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        if (UBSCore.NO_ACCOUNT == accountIndex)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        return ALL_INSTRUMENTS != command.instrumentId &&
            null == state.referenceData.instrument(command.instrumentId) ?
            RejectCode.UNKNOWN_INSTRUMENT : RejectCode.NONE;
    }

    /**
     * Cancels an account's open orders in order id sequence, and returns their number.
     *
     * @param instrumentId 0 for all instruments.
     * @param side null for both sides.
     */
    int cancelAll(final int accountIndex, final int instrumentId, final Side side, final CloseReason reason)
    {
        final int openBefore = state.orders.openCount();
        int next = state.ubs.accountAt(accountIndex).firstOrder();
        while (Order.NONE != next)
        {
            order.at(next);
            next = order.nextOfAccount();
            if ((ALL_INSTRUMENTS == instrumentId || order.instrumentId() == instrumentId) &&
                (null == side || order.side() == side))
            {
                next = order.isInList() ? nextBeyondList() : next;
                engine.cancel(order, OrderStatus.CANCELED, reason);
            }
        }
        return openBefore - state.orders.openCount();
    }

    /**
     * Returns the account's next order that is not in the current order's OCO, OTO or OTOCO list. Cancelling one order
     * of a list closes the list's other orders too.
     */
    private int nextBeyondList()
    {
        final int list = state.lists.listOf(order.orderId());
        final long lastId = state.lists.listId(list) + state.lists.contingencyType(list).orderCount() - 1;
        int next = order.nextOfAccount();
        while (Order.NONE != next && following.at(next).orderId() <= lastId)
        {
            next = following.nextOfAccount();
        }
        return next;
    }

    /** Cancels all open orders of a delisted instrument: bids, then asks, then untriggered stops. */
    int cancelAll(final int instrumentId)
    {
        final StopOrderBook waiting = state.books.waiting(instrumentId);
        final int openBefore = state.orders.openCount();
        cancelAll(state.books.side(instrumentId, Side.BUY));
        cancelAll(state.books.side(instrumentId, Side.SELL));
        for (int first = waiting.first(); Order.NONE != first; first = waiting.first())
        {
            engine.cancel(order.at(first), OrderStatus.CANCELED, CloseReason.INSTRUMENT_STATUS);
        }
        return openBefore - state.orders.openCount();
    }

    private void cancelAll(final BookSide side)
    {
        while (!side.isEmpty())
        {
            engine.cancel(order.at(side.firstOrder()), OrderStatus.CANCELED, CloseReason.INSTRUMENT_STATUS);
        }
    }

    CommandOutcome cancelAllAfter(final CancelAllAfter command)
    {
        final int accountIndex = state.ubs.accountIndex(command.accountId);
        final RejectCode code = check(command, accountIndex);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(
                code, command.accountId, Quantities.NULL_VALUE, command.instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        final int known = state.countdowns.find(accountIndex, command.instrumentId);
        if (command.countdownNs > 0)
        {
            state.countdowns.set(accountIndex, command.instrumentId, state.nowNs + command.countdownNs);
        }
        else if (DeadMansSwitches.NONE != known)
        {
            state.countdowns.remove(known);
        }
        return outcome;
    }

    private RejectCode check(final CancelAllAfter command, final int accountIndex)
    {
        if (UBSCore.NO_ACCOUNT == accountIndex)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        if (ALL_INSTRUMENTS != command.instrumentId &&
            null == state.referenceData.instrument(command.instrumentId))
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        if (command.countdownNs < 0 || command.countdownNs > ExchangeLimits.MAX_COUNTDOWN_NS)
        {
            return RejectCode.INVALID_EXPIRY;
        }
        return command.countdownNs > 0 && !state.countdowns.hasRoom() &&
            DeadMansSwitches.NONE == state.countdowns.find(accountIndex, command.instrumentId) ?
            RejectCode.BUSY : RejectCode.NONE;
    }

    /** Fires every dead man's switch whose deadline has passed. */
    void endCountdowns()
    {
        while (state.countdowns.isDue(state.nowNs))
        {
            final int due = state.countdowns.first();
            final int accountIndex = state.countdowns.accountIndex(due);
            final int instrumentId = state.countdowns.instrumentId(due);
            state.countdowns.remove(due);
            cancelAll(accountIndex, instrumentId, null, CloseReason.COUNTDOWN);
        }
    }

    /** Expires all due GTD orders, by expiry time, then by order id. */
    void expireDue()
    {
        for (int due = firstDue(); Order.NONE != due; due = firstDue())
        {
            engine.cancel(order.at(due), OrderStatus.EXPIRED, CloseReason.GTD_EXPIRED);
        }
    }

    private int firstDue()
    {
        return expiry.firstDue(state.nowNs);
    }
}
