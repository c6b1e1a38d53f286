package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.StopOrderBook;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.limit.DeadMansSwitches;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.limit.OrderRateLimiter;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.order.ClosedOrders;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

/**
 * Passes the state to a {@link StateVisitor}. It never iterates over a hash map, whose order may differ between nodes.
 */
final class StateWalker
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final ReferenceData referenceData;
    private final Account account;
    private final Order order;
    private final int[] assetIds = new int[ExchangeLimits.MAX_ASSETS];
    /** This many keys fit into one frame of a snapshot. */
    private final long[] tradedIdKeys = new long[128];

    StateWalker(final ExchangeState state)
    {
        this.state = state;
        ubs = state.ubs;
        referenceData = state.referenceData;
        account = ubs.newView();
        order = state.memory.newView();
    }

    void visit(final StateVisitor visitor)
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
            visitBalances(visitor);
        }
        for (int instrumentId = 1; instrumentId < referenceData.instrumentIdLimit(); instrumentId++)
        {
            if (null != referenceData.instrument(instrumentId))
            {
                final StopOrderBook waiting = state.books.waiting(instrumentId);
                visitOrders(state.books.side(instrumentId, Side.BUY), visitor);
                visitOrders(state.books.side(instrumentId, Side.SELL), visitor);
                visitOrders(waiting.rising(), visitor);
                visitOrders(waiting.falling(), visitor);
                visitTrailingStops(waiting, Side.BUY, visitor);
                visitTrailingStops(waiting, Side.SELL, visitor);
            }
        }
        visitPendingOrders(visitor);
        visitClosedOrders(accounts, visitor);
        state.orders.tradedIds().forEach(tradedIdKeys, visitor::onTradedIds);
        visitLimits(visitor);
        visitTransfers(visitor);
        visitPendingWithdrawals(visitor);
        visitFees(visitor);
        visitLists(visitor);
        visitCountdowns(visitor);
        state.protections.visit(visitor);
        visitApiKeys(visitor);
        visitControl(visitor);
        visitOrderLimits(visitor);
        visitFillLimits(visitor);
        if (state.orderRates.isOn())
        {
            visitOrderRates(accounts, visitor);
        }
    }

    private void visitApiKeys(final StateVisitor visitor)
    {
        final ApiKeyState key = new ApiKeyState();
        for (int number = 1; number <= state.apiKeys.size(); number++)
        {
            visitor.onApiKey(state.apiKeys.read(number, key));
        }
    }

    private void visitControl(final StateVisitor visitor)
    {
        final Approvals approvals = state.approvals;
        if (state.isClosed() || 0 != approvals.lastApprovalId)
        {
            visitor.onControl(state.closure, approvals.lastApprovalId);
        }
        for (int assetId = 1; assetId < referenceData.assetIdLimit(); assetId++)
        {
            if (null != referenceData.asset(assetId) && approvals.rule(assetId).isSet())
            {
                visitor.onApprovalRule(assetId, approvals.rule(assetId));
            }
        }
        for (int i = 0; i < approvals.size(); i++)
        {
            visitor.onApproval(approvals.at(i));
        }
        if (0 != state.site.epoch || state.site.isFenced)
        {
            visitor.onSite(state.site);
        }
        if (0 != state.retention.lagNs)
        {
            visitor.onLeap(state.retention.lagNs, state.retention.leapEndNs);
        }
        state.lag.visit(visitor);
    }

    private void visitOrderLimits(final StateVisitor visitor)
    {
        for (int instrumentId = 0; instrumentId <= ExchangeLimits.MAX_INSTRUMENTS; instrumentId++)
        {
            final OrderLimits limits = state.orderCounts.limits(instrumentId);
            if (!OrderLimits.NONE.equals(limits))
            {
                visitor.onOrderLimits(instrumentId, limits);
            }
        }
    }

    private void visitFillLimits(final StateVisitor visitor)
    {
        for (int instrumentId = 0; instrumentId <= ExchangeLimits.MAX_INSTRUMENTS; instrumentId++)
        {
            if (state.fillLimits.isSet(instrumentId))
            {
                visitor.onFillLimit(instrumentId, state.fillLimits.get(instrumentId));
            }
        }
    }

    /** Counts from past windows are omitted, because a restored node does not have them. */
    private void visitOrderRates(final int[] accounts, final StateVisitor visitor)
    {
        final OrderRateLimiter rates = state.orderRates;
        visitor.onOrderRates(
            Quantities.NULL_VALUE, rates.limit(OrderRateLimiter.TEN_SECONDS), rates.limit(OrderRateLimiter.DAY), 0, 0);
        for (final int accountIndex : accounts)
        {
            account.at(accountIndex);
            final int perTenSeconds = account.orderLimit(OrderRateLimiter.TEN_SECONDS);
            final int perDay = account.orderLimit(OrderRateLimiter.DAY);
            final int inTenSeconds = rates.count(account, OrderRateLimiter.TEN_SECONDS, state.nowNs);
            final int inDay = rates.count(account, OrderRateLimiter.DAY, state.nowNs);
            if (OrderRateLimiter.EXCHANGE_WIDE != perTenSeconds || OrderRateLimiter.EXCHANGE_WIDE != perDay ||
                inDay > 0)
            {
                visitor.onOrderRates(account.accountId(), perTenSeconds, perDay, inTenSeconds, inDay);
            }
        }
    }

    private void visitBalances(final StateVisitor visitor)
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

    private void visitOrders(final BookSide side, final StateVisitor visitor)
    {
        for (long ticks = side.lowestTicks(); BookSide.NONE != ticks; ticks = side.higherTicks(ticks))
        {
            final int level = side.level(ticks);
            for (int next = side.firstOrder(level); level != next; next = order.next())
            {
                visitOrder(order.at(next), visitor);
            }
        }
    }

    private static void visitOrder(final Order order, final StateVisitor visitor)
    {
        if (0 != order.trailingBps())
        {
            visitor.onTrailingStop(order.trailingBps(), false, Quantities.NULL_VALUE, 0);
        }
        visitor.onOrder(order);
    }

    private void visitPendingOrders(final StateVisitor visitor)
    {
        for (int instrumentId = 1; instrumentId < referenceData.instrumentIdLimit(); instrumentId++)
        {
            int next = null == referenceData.instrument(instrumentId) ? Order.NONE :
                state.books.waiting(instrumentId).firstDue();
            for (; Order.NONE != next; next = order.next())
            {
                visitor.onPendingOrder(true);
                visitOrder(order.at(next), visitor);
            }
        }
        for (final long listId : state.lists.ids())
        {
            final int orderCount = state.lists.contingencyType(state.lists.find(listId)).orderCount();
            // If the working order is no longer open, it has filled. The list's first pending order is then due for
            // activation, and the loop above has already visited it.
            final long from = listId + (Order.NONE == state.orders.open(listId) ? 2 : 1);
            for (long orderId = from; orderId < listId + orderCount; orderId++)
            {
                final int open = state.orders.open(orderId);
                if (Order.NONE != open && order.at(open).isPending())
                {
                    visitor.onPendingOrder(false);
                    visitOrder(order, visitor);
                }
            }
        }
    }

    private void visitTrailingStops(final StopOrderBook waiting, final Side side, final StateVisitor visitor)
    {
        for (int next = waiting.firstTrailing(side); Order.NONE != next; next = waiting.nextTrailing(order))
        {
            order.at(next);
            final long bestPrice = waiting.bestPrice(order);
            final long bestTicks = order.steps().ticks(bestPrice);
            visitor.onTrailingStop(order.trailingBps(), true, bestTicks, bestPrice - order.steps().price(bestTicks));
            visitor.onOrder(order);
        }
    }

    /**
     * Visits the closed orders that each account keeps, then those in the window of recently closed orders that all
     * accounts share. A restore closes the orders again in this sequence, which rebuilds both structures.
     */
    private void visitClosedOrders(final int[] accounts, final StateVisitor visitor)
    {
        final ClosedOrders closed = state.orders.closed();
        final OrderState copy = new OrderState();
        for (final int accountIndex : accounts)
        {
            final int keptCount = account.at(accountIndex).keptOrderCount();
            for (int number = 0; number < keptCount; number++)
            {
                visitor.onClosedOrder(copy.set(closed.keptOrder(accountIndex, number)));
            }
        }
        for (int number = 0; number < closed.windowCount(); number++)
        {
            visitor.onClosedOrder(copy.set(closed.windowOrder(number)));
        }
    }

    /** Skips the defaults, so that a new kind changes no state hash until its limit is set. */
    private void visitLimits(final StateVisitor visitor)
    {
        for (final LimitKind kind : LimitKind.values())
        {
            if (kind.defaultValue() != state.limits.get(kind))
            {
                visitor.onLimit(kind, state.limits.get(kind));
            }
        }
        if (state.isDiskFull)
        {
            visitor.onDiskFull();
        }
    }

    private void visitTransfers(final StateVisitor visitor)
    {
        final TransferLog transfers = state.transfers;
        final RequestId transferId = new RequestId();
        for (int index = 0; index < transfers.size(); index++)
        {
            transfers.copyId(index, transferId);
            visitor.onTransfer(
                transfers.accountId(index), transferId, transfers.kind(index), transfers.appliedTimeNs(index),
                transfers.fingerprint(index), transfers.available(index), transfers.held(index));
        }
    }

    private void visitPendingWithdrawals(final StateVisitor visitor)
    {
        final PendingWithdrawals withdrawals = state.withdrawals;
        final RequestId transferId = new RequestId();
        for (int record = withdrawals.oldest(); PendingWithdrawals.NONE != record; record = withdrawals.newer(record))
        {
            withdrawals.copyId(record, transferId);
            visitor.onPendingWithdrawal(
                withdrawals.accountId(record), transferId, withdrawals.assetId(record), withdrawals.amount(record));
            if (withdrawals.isUnconfirmed(record))
            {
                visitor.onUnconfirmedHold(withdrawals.accountId(record), transferId);
            }
        }
    }

    private void visitLists(final StateVisitor visitor)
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

    private void visitCountdowns(final StateVisitor visitor)
    {
        final DeadMansSwitches countdowns = state.countdowns;
        for (final int countdown : countdowns.inOrder())
        {
            visitor.onCountdown(
                ubs.accountAt(countdowns.accountIndex(countdown)).accountId(), countdowns.instrumentId(countdown),
                countdowns.deadlineNs(countdown));
        }
    }

    private void visitFees(final StateVisitor visitor)
    {
        final FeeTable fees = referenceData.fees();
        for (int index = 0; index < fees.size(); index++)
        {
            visitor.onFees(
                fees.feeGroupId(index), fees.instrumentId(index), fees.makerFeePpm(index), fees.takerFeePpm(index));
        }
    }
}
