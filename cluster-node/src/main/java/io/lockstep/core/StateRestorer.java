package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.limit.FillLimits;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.limit.OrderCountLimiter;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.agrona.collections.LongArrayList;

import java.util.Arrays;

/**
 * Restores a snapshot into a new state machine. Call the methods in the order in which {@link StateVisitor} received
 * the records; their parameters mean the same as there. An inconsistent snapshot throws
 * {@link io.lockstep.core.types.InvariantViolation}, and the node must stop.
 */
public final class StateRestorer
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final ReferenceData referenceData;
    private final ExchangeStateMachine machine;
    private final OrderDraft draft = new OrderDraft();
    private int trailingBps;
    private boolean isPending;
    private boolean isDue;
    private boolean isFollowing;
    private long trailingBestTicks;
    private long trailingBestRemainder;
    private OrderFieldValues options;
    private long decrementedLots;
    private int amendmentCount;
    private Steps earlierSteps;
    private final Order order;
    private final LongArrayList openOrderIds = new LongArrayList();
    private final long[] expectedNetDeposits = new long[ExchangeLimits.MAX_ASSETS + 1];

    StateRestorer(final ExchangeState state, final ExchangeStateMachine machine)
    {
        this.state = state;
        this.machine = machine;
        ubs = state.ubs;
        referenceData = state.referenceData;
        order = state.memory.newView();
    }

    /** Restores the chain id (0 before genesis), the cluster time and the id counters. Call this first. */
    public void counters(final long chainId, final long nowNs, final long nextOrderId, final long nextTradeId)
    {
        state.begin(chainId);
        state.nowNs = nowNs;
        state.orders.tradedIds().advanceTime(nowNs);
        state.nextOrderId = nextOrderId;
        state.nextTradeId = nextTradeId;
    }

    /** Not called for a snapshot at feature level 0. */
    public void featureLevel(final int featureLevel)
    {
        state.featureLevel(featureLevel);
    }

    public void control(final ClosureReason closure, final long lastApprovalId)
    {
        Invariants.require(null != closure, "restored closure is known");
        state.closure = closure;
        state.approvals.lastApprovalId = lastApprovalId;
    }

    /** See {@link Approvals#setRule}. */
    public void approvalRule(final ApprovalKind kind, final int assetId, final long firstAbove, final long secondAbove)
    {
        state.approvals.setRule(kind, assetId, firstAbove, secondAbove);
    }

    /** Completes the last approval. */
    public void approvalExtras(
        final long approverId, final long toAccountId, final long depositsAbove, final long transfersAbove)
    {
        final Approval approval = state.approvals.at(state.approvals.size() - 1);
        approval.approverId = approverId;
        approval.toAccountId = toAccountId;
        approval.depositsAbove = depositsAbove;
        approval.transfersAbove = transfersAbove;
    }

    public void unconfirmedHold(final long accountId, final RequestId transferId)
    {
        state.withdrawals.mark(state.withdrawals.find(accountId, transferId), true);
    }

    public void leap(final long lagNs, final long endTimeNs)
    {
        state.retention.lagNs = lagNs;
        state.retention.leapEndNs = endTimeNs;
    }

    public void limit(final int limitCode, final long value)
    {
        final LimitKind kind = LimitKind.find(limitCode);
        Invariants.require(null != kind && kind.isValid(value), "a limit is known and within its range");
        state.limit(kind, value);
    }

    public void diskFull()
    {
        state.isDiskFull = true;
    }

    public void unsettled(final long eventSeq, final long timeNs)
    {
        state.lag.add(eventSeq, timeNs);
    }

    public void site(final SiteState site)
    {
        state.site.set(site);
    }

    public void approval(final Approval approval)
    {
        state.approvals.add(approval);
    }

    /** Restores an asset. {@link #end} checks that its balances add up to {@code netDeposits}. */
    public void asset(final Asset asset, final long netDeposits)
    {
        referenceData.add(asset);
        expectedNetDeposits[asset.assetId()] = netDeposits;
    }

    /** Restores an instrument. The last trade price is NULL_VALUE if it has never traded. */
    public void instrument(
        final InstrumentDefinition definition, final InstrumentStatus status, final long lastTradePriceTicks)
    {
        final Instrument instrument = referenceData.add(definition);
        instrument.status(status);
        instrument.setPrices(definition.steps().price(lastTradePriceTicks), Quantities.NULL_VALUE);
        state.open(instrument);
    }

    /** Restores the prices of an instrument for which {@link Instrument#isLastPriceInTicks} was false. */
    public void lastPrice(final int instrumentId, final long lastTradePrice, final long operatorPrice)
    {
        final Instrument instrument = referenceData.instrument(instrumentId);
        Invariants.require(null != instrument, "a restored last price has an instrument");
        instrument.setPrices(lastTradePrice, operatorPrice);
    }

    /** Restores the status that a resume returns a halted instrument to. */
    public void haltedInstrument(final int instrumentId, final InstrumentStatus statusBeforeHalt)
    {
        final Instrument instrument = referenceData.instrument(instrumentId);
        Invariants.require(null != instrument && null != statusBeforeHalt, "a restored halt has an instrument");
        instrument.statusBeforeHalt(statusBeforeHalt);
    }

    /**
     * Restores an account.
     *
     * @param accountSeq sequence number of its latest execution report.
     * @param forgottenRequestTimeNs latest request time among its evicted orders, or NULL_VALUE.
     */
    public void account(
        final long accountId,
        final int feeGroupId,
        final AccountStatus status,
        final long accountSeq,
        final long forgottenRequestTimeNs)
    {
        final Account account = ExchangeLimits.REVENUE_ACCOUNT_ID == accountId ?
            ubs.account(accountId) : ubs.createAccount(accountId, feeGroupId);
        account.status(status);
        account.feeGroupId(feeGroupId);
        ubs.restore(account.accountIndex(), accountSeq, forgottenRequestTimeNs);
    }

    public void balance(
        final long accountId, final int assetId, final long available, final long held, final long version)
    {
        ubs.restoreBalance(ubs.accountIndex(accountId), assetId, available, held, version);
    }

    /**
     * Starts restoring an order. The caller sets the remaining fields of the returned draft, except the balance
     * handles, then calls {@link #openOrder} or {@link #closedOrder}.
     */
    public OrderDraft order(final long accountId, final int instrumentId, final RequestId clientOrderId)
    {
        draft.accountIndex = ubs.accountIndex(accountId);
        draft.instrument = referenceData.instrument(instrumentId);
        Invariants.require(UBSCore.NO_ACCOUNT != draft.accountIndex && null != draft.instrument,
            "restored order has an account and an instrument");
        draft.clientOrderId.set(clientOrderId);
        draft.trailingBps = trailingBps;
        trailingBps = 0;
        draft.options = options;
        options = null;
        return draft;
    }

    /** Marks the next order as pending. {@code isDue} says whether the working order of its list has filled. */
    public void pendingOrder(final boolean isDue)
    {
        isPending = true;
        this.isDue = isDue;
    }

    /** Marks the next order as a trailing stop; see {@link StateVisitor#onTrailingStop}. */
    public void trailingStop(final int trailingBps, final boolean isFollowing, final long bestTicks)
    {
        this.trailingBps = trailingBps;
        this.isFollowing = isFollowing;
        this.trailingBestTicks = bestTicks;
        trailingBestRemainder = 0;
    }

    /** Completes a {@link #trailingStop} whose best price is off the tick. */
    public void trailingRemainder(final long bestRemainder)
    {
        trailingBestRemainder = bestRemainder;
    }

    /** Sets the options and counters of the next order, which is an open one. */
    public void orderExtras(final OrderFieldValues options, final long decrementedLots, final int amendmentCount)
    {
        Invariants.require(
            null != PegPriceType.of((int)options.get(OrderField.PEG_PRICE_TYPE)), "restored order has a known peg");
        this.options = options;
        this.decrementedLots = decrementedLots;
        this.amendmentCount = amendmentCount;
    }

    /**
     * Restores the drafted order as an open order.
     *
     * @param shownLots displayed part of the open quantity.
     * @param isTriggered whether it is a stop order that has triggered.
     */
    public void openOrder(
        final long leavesLots,
        final long cumLots,
        final long cumQuoteAmount,
        final long shownLots,
        final boolean isTriggered)
    {
        requireKnownCodes();
        draft.payHandle = ubs.openBalance(draft.accountIndex, draft.instrument.payAssetId(draft.side));
        draft.receiveHandle = ubs.openBalance(draft.accountIndex, draft.instrument.receiveAssetId(draft.side));
        state.orders.create(draft, order).restore(leavesLots, cumLots, cumQuoteAmount, shownLots, isTriggered);
        if (null != draft.options)
        {
            state.memory.addToCounters(order, decrementedLots, amendmentCount);
            state.sessions.bind(draft.options, draft.accountIndex);
        }
        if (isPending)
        {
            order.isPending(true);
        }
        Invariants.require(
            (order.heldAmount() > 0 || order.isWaiting()) &&
            (leavesLots > 0 || (order.isWaiting() && order.isByQuote())) &&
            shownLots >= 0 && shownLots <= leavesLots, "restored order has a valid hold and quantities");
        Invariants.require(order.quantityLots() == draft.quantityLots, "restored quantity is open plus filled");
        state.orders.restoreOpen(order);
        openOrderIds.addLong(order.orderId());
        if (isPending)
        {
            isPending = false;
            if (isDue)
            {
                state.books.waiting(order.instrumentId()).due(order);
            }
        }
        else if (isFollowing)
        {
            isFollowing = false;
            state.books.waiting(order.instrumentId())
                .restoreTrailing(order, order.steps().price(trailingBestTicks) + trailingBestRemainder);
        }
        else if (order.isWaiting())
        {
            state.books.waiting(order.instrumentId()).add(order);
        }
        else
        {
            state.books.restore(order);
        }
        if (TimeInForce.GTD == order.timeInForce())
        {
            state.books.expiry().add(order);
        }
    }

    private void requireKnownCodes()
    {
        Invariants.require(null != draft.side && null != draft.orderType && null != draft.timeInForce &&
            null != draft.selfTradePrevention, "restored order has known enum codes");
    }

    /** Sets the units of the next closed order, which are not the current ones of its instrument. */
    public void closedOrderSteps(final Steps steps)
    {
        earlierSteps = steps;
    }

    /** Restores the drafted order as a closed order, with its final status. */
    public void closedOrder(
        final long cumLots,
        final long cumQuoteAmount,
        final OrderStatus status,
        final CloseReason reason,
        final ChainRole chainRole,
        final int placeInList)
    {
        requireKnownCodes();
        final long leavesLots = Quantities.NULL_VALUE == draft.quantityLots ? 0 : draft.quantityLots - cumLots;
        state.orders.create(draft, order).restore(leavesLots, cumLots, cumQuoteAmount, leavesLots, false);
        state.orders.end(order, status, reason, chainRole);
        state.orders.discard(order);
        state.orders.closed().latest().placeInList(placeInList);
        if (null != earlierSteps)
        {
            state.orders.closed().latest().restoreSteps(earlierSteps);
            earlierSteps = null;
        }
    }

    public void tradedId(final long evictedSecond, final long key)
    {
        state.orders.tradedIds().restore(evictedSecond, key);
    }

    public void transfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
        Invariants.require(
            kind >= TransferLog.COMMAND && kind <= TransferLog.DECLINED, "restored transfer is of a known kind");
        state.transfers.add(accountId, transferId, kind, appliedTimeNs, fingerprint, available, held);
    }

    public void pendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        final int accountIndex = ubs.accountIndex(accountId);
        Invariants.require(
            UBSCore.NO_ACCOUNT != accountIndex && amount > 0 &&
            amount <= ubs.held(ubs.balance(accountIndex, assetId)),
            "restored withdrawal is held");
        state.withdrawals.add(accountId, transferId, assetId, amount);
    }

    /**
     * Restores fee rates. Group 0 stands for the instrument's own rates; other groups may use
     * {@link FeeTable#EVERYWHERE}.
     */
    public void fees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        Invariants.require(
            FeeTable.EVERYWHERE == instrumentId ? feeGroupId > 0 : null != referenceData.instrument(instrumentId),
            "restored fees refer to a known instrument");
        referenceData.setFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
    }

    /** Restores an order list. Its open orders must have been restored first. */
    public void orderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
        final int accountIndex = ubs.accountIndex(accountId);
        Invariants.require(null != contingencyType, "restored list is of a known type");
        int openCount = 0;
        for (int number = 0; number < contingencyType.orderCount(); number++)
        {
            final int open = state.orders.open(listId + number);
            if (Order.NONE != open)
            {
                order.at(open).joinList();
                Invariants.require(order.accountIndex() == accountIndex, "a restored list has its owner's orders");
                openCount++;
            }
        }
        Invariants.require(openCount > 0, "a restored list has an open order");
        state.lists.add(
            listId, accountIndex, contingencyType, openCount, clientListId,
            state.orders.idHash(accountId, clientListId));
    }

    public void countdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        final int accountIndex = ubs.accountIndex(accountId);
        Invariants.require(UBSCore.NO_ACCOUNT != accountIndex, "a restored countdown has an account");
        state.countdowns.set(accountIndex, instrumentId, deadlineNs);
    }

    public void makerProtection(
        final long accountId,
        final int instrumentId,
        final long maxQuantity,
        final long intervalNs,
        final long intervalEndNs,
        final long leftQuantity)
    {
        Invariants.require(null != ubs.account(accountId), "a restored maker protection has an account");
        final MakerProtection protection =
            state.protections.set(ubs.account(accountId), instrumentId, maxQuantity, intervalNs);
        protection.intervalEndNs = intervalEndNs;
        protection.leftQuantity = leftQuantity;
    }

    public void apiKey(final ApiKeyState key)
    {
        Invariants.require(key.sealedLength <= ApiKeyState.MAX_SEALED_LENGTH, "a restored API key has a valid length");
        Invariants.require(
            ApiKeyTable.NONE == state.apiKeys.find(key.digestHigh, key.digestLow), "a restored API key is new");
        state.apiKeys.add(key);
    }

    public void orderLimits(final int instrumentId, final OrderLimits limits)
    {
        Invariants.require(
            OrderCountLimiter.EXCHANGE_WIDE == instrumentId || null != referenceData.instrument(instrumentId),
            "restored order limits refer to a known instrument");
        state.orderCounts.set(instrumentId, limits);
    }

    public void fillLimit(final int instrumentId, final int maxFills)
    {
        Invariants.require(
            FillLimits.EXCHANGE_WIDE == instrumentId || null != referenceData.instrument(instrumentId),
            "a restored limit on fills refers to a known instrument");
        state.fillLimits.set(instrumentId, maxFills);
    }

    public void orderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        if (Quantities.NULL_VALUE == accountId)
        {
            state.orderRates.set(perTenSeconds, perDay);
            return;
        }
        final Account account = ubs.account(accountId);
        Invariants.require(null != account, "restored order rates refer to a known account");
        state.orderRates.set(account, perTenSeconds, perDay);
        state.orderRates.restore(account, state.nowNs, inTenSeconds, inDay);
    }

    /** Completes the restore, and checks the state against the hash saved in the snapshot. */
    public void end(final long stateHash)
    {
        final long[] orderIds = openOrderIds.toLongArray();
        Arrays.sort(orderIds);
        state.orders.endRestore(orderIds);
        for (int assetId = 1; assetId < referenceData.assetIdLimit(); assetId++)
        {
            Invariants.require(
                ubs.netDeposits(assetId) == expectedNetDeposits[assetId], "restored balances add up to the deposits");
        }
        Invariants.require(machine.stateHash() == stateHash, "restored state has the hash that was saved");
    }
}
