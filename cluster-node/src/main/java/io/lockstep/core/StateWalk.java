package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.WaitingOrders;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.order.EndedOrders;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

/**
 * Passes the state to a {@link StateVisitor}. It never iterates over a hash map, whose order may differ between nodes.
 */
final class StateWalk
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final ReferenceData referenceData;
    private final Account account;
    private final Order order;
    private final int[] assetIds = new int[ExchangeLimits.MAX_ASSETS];

    StateWalk(final ExchangeState state)
    {
        this.state = state;
        ubs = state.ubs;
        referenceData = state.referenceData;
        account = ubs.newView();
        order = state.memory.newView();
    }

    void show(final StateVisitor visitor)
    {
        for (int assetId = 1; assetId < referenceData.assetIdLimit(); assetId++)
        {
            final Asset asset = referenceData.asset(assetId);
            if (null != asset)
            {
                visitor.onAsset(asset, ubs.netDeposits(assetId));
            }
        }
        for (int instrumentId = 1; instrumentId < referenceData.instrumentIdLimit(); instrumentId++)
        {
            final Instrument instrument = referenceData.instrument(instrumentId);
            if (null != instrument)
            {
                visitor.onInstrument(instrument);
            }
        }
        final int[] accounts = ubs.accountsById();
        for (final int accountIndex : accounts)
        {
            visitor.onAccount(account.at(accountIndex));
            showBalances(visitor);
        }
        for (int instrumentId = 1; instrumentId < referenceData.instrumentIdLimit(); instrumentId++)
        {
            if (null != referenceData.instrument(instrumentId))
            {
                final WaitingOrders waiting = state.books.waiting(instrumentId);
                showOrders(state.books.side(instrumentId, Side.BUY), visitor);
                showOrders(state.books.side(instrumentId, Side.SELL), visitor);
                showOrders(waiting.rising(), visitor);
                showOrders(waiting.falling(), visitor);
                showFollowers(waiting, Side.BUY, visitor);
                showFollowers(waiting, Side.SELL, visitor);
            }
        }
        showPendingOrders(visitor);
        showEndedOrders(accounts, visitor);
        showTransfers(visitor);
        showPendingWithdrawals(visitor);
        showFees(visitor);
        showLists(visitor);
        showCountdowns(visitor);
        if (state.orderRates.isOn())
        {
            showOrderRates(accounts, visitor);
        }
    }

    /** Counts from past windows are omitted, because a restored node does not have them. */
    private void showOrderRates(final int[] accounts, final StateVisitor visitor)
    {
        final OrderRates rates = state.orderRates;
        visitor.onOrderRates(
            Quantities.NULL_VALUE, rates.limit(OrderRates.TEN_SECONDS), rates.limit(OrderRates.DAY), 0, 0);
        for (final int accountIndex : accounts)
        {
            account.at(accountIndex);
            final int perTenSeconds = account.orderLimit(OrderRates.TEN_SECONDS);
            final int perDay = account.orderLimit(OrderRates.DAY);
            final int inTenSeconds = rates.count(account, OrderRates.TEN_SECONDS, state.nowNs);
            final int inDay = rates.count(account, OrderRates.DAY, state.nowNs);
            if (OrderRates.AS_ALL != perTenSeconds || OrderRates.AS_ALL != perDay || inDay > 0)
            {
                visitor.onOrderRates(account.accountId(), perTenSeconds, perDay, inTenSeconds, inDay);
            }
        }
    }

    private void showBalances(final StateVisitor visitor)
    {
        final int accountIndex = account.accountIndex();
        final int count = ubs.copyAssetIds(accountIndex, assetIds);
        for (int i = 0; i < count; i++)
        {
            final int balance = ubs.balance(accountIndex, assetIds[i]);
            visitor.onBalance(
                account, assetIds[i], ubs.available(balance), ubs.held(balance), ubs.version(balance));
        }
    }

    private void showOrders(final BookSide side, final StateVisitor visitor)
    {
        for (long ticks = side.lowestTicks(); BookSide.NONE != ticks; ticks = side.higherTicks(ticks))
        {
            final int level = side.level(ticks);
            for (int next = side.firstOrder(level); level != next; next = order.next())
            {
                showOrder(order.at(next), visitor);
            }
        }
    }

    private static void showOrder(final Order order, final StateVisitor visitor)
    {
        if (0 != order.trailingBps())
        {
            visitor.onTrailingStop(order.trailingBps(), false, Quantities.NULL_VALUE);
        }
        visitor.onOrder(order);
    }

    private void showPendingOrders(final StateVisitor visitor)
    {
        for (int instrumentId = 1; instrumentId < referenceData.instrumentIdLimit(); instrumentId++)
        {
            int next = null == referenceData.instrument(instrumentId) ? Order.NONE :
                state.books.waiting(instrumentId).firstDue();
            for (; Order.NONE != next; next = order.next())
            {
                visitor.onPendingOrder(true);
                showOrder(order.at(next), visitor);
            }
        }
        for (final long listId : state.lists.ids())
        {
            final int orderCount = state.lists.contingencyType(state.lists.find(listId)).orderCount();
            // Once the working order is gone, the first pending order is due and was visited above.
            final long from = listId + (Order.NONE == state.orders.open(listId) ? 2 : 1);
            for (long orderId = from; orderId < listId + orderCount; orderId++)
            {
                final int open = state.orders.open(orderId);
                if (Order.NONE != open && order.at(open).isPending())
                {
                    visitor.onPendingOrder(false);
                    showOrder(order, visitor);
                }
            }
        }
    }

    private void showFollowers(final WaitingOrders waiting, final Side side, final StateVisitor visitor)
    {
        for (int next = waiting.firstFollower(side); Order.NONE != next; next = waiting.nextFollower(order))
        {
            order.at(next);
            visitor.onTrailingStop(order.trailingBps(), true, waiting.bestTicks(order));
            visitor.onOrder(order);
        }
    }

    /** A restore closes the orders again in this sequence, which rebuilds the window and the per-account lists. */
    private void showEndedOrders(final int[] accounts, final StateVisitor visitor)
    {
        final EndedOrders ended = state.orders.ended();
        final OrderState shown = new OrderState();
        for (final int accountIndex : accounts)
        {
            final int keptCount = account.at(accountIndex).keptOrderCount();
            for (int number = 0; number < keptCount; number++)
            {
                visitor.onClosedOrder(shown.set(ended.keptOrder(accountIndex, number)));
            }
        }
        for (int number = 0; number < ended.windowCount(); number++)
        {
            visitor.onClosedOrder(shown.set(ended.windowOrder(number)));
        }
    }

    private void showTransfers(final StateVisitor visitor)
    {
        final TransferLog transfers = state.transfers;
        final RequestId transferId = new RequestId();
        for (int place = 0; place < transfers.size(); place++)
        {
            transfers.copyId(place, transferId);
            visitor.onTransfer(
                transfers.accountId(place), transferId, transfers.kind(place), transfers.appliedTimeNs(place),
                transfers.fingerprint(place), transfers.available(place), transfers.held(place));
        }
    }

    private void showPendingWithdrawals(final StateVisitor visitor)
    {
        final PendingWithdrawals withdrawals = state.withdrawals;
        final RequestId transferId = new RequestId();
        for (int record = withdrawals.oldest(); PendingWithdrawals.NONE != record; record = withdrawals.newer(record))
        {
            withdrawals.copyId(record, transferId);
            visitor.onPendingWithdrawal(
                withdrawals.accountId(record), transferId, withdrawals.assetId(record), withdrawals.amount(record));
        }
    }

    private void showLists(final StateVisitor visitor)
    {
        final OrderLists lists = state.lists;
        for (final long listId : lists.ids())
        {
            final int list = lists.find(listId);
            visitor.onOrderList(
                listId, ubs.accountAt(lists.accountIndex(list)).accountId(), lists.contingencyType(list),
                lists.clientListId(list));
        }
    }

    private void showCountdowns(final StateVisitor visitor)
    {
        final Countdowns countdowns = state.countdowns;
        for (final int countdown : countdowns.inOrder())
        {
            visitor.onCountdown(
                ubs.accountAt(countdowns.accountIndex(countdown)).accountId(), countdowns.instrumentId(countdown),
                countdowns.deadlineNs(countdown));
        }
    }

    private void showFees(final StateVisitor visitor)
    {
        final FeeTable fees = referenceData.fees();
        for (int place = 0; place < fees.size(); place++)
        {
            visitor.onFees(
                fees.feeGroupId(place), fees.instrumentId(place), fees.makerFeePpm(place), fees.takerFeePpm(place));
        }
    }
}
