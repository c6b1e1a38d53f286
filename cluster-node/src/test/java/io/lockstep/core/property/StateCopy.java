package io.lockstep.core.property;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.MakerProtection;
import io.lockstep.core.SiteState;
import io.lockstep.core.StateRestorer;
import io.lockstep.core.StateVisitor;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.order.OrderFieldValues;

/** A snapshot without serialisation: restores one state machine's state into a new one. */
public final class StateCopy implements StateVisitor
{
    private final StateRestorer restore;

    private StateCopy(final StateRestorer restore)
    {
        this.restore = restore;
    }

    /**
     * @param from   machine to copy.
     * @param events of the new one.
     * @return a new machine in the same state.
     */
    public static ExchangeStateMachine of(final ExchangeStateMachine from, final ExchangeEvents events)
    {
        final ExchangeStateMachine to = new ExchangeStateMachine(events);
        final StateRestorer restore = to.restore();
        restore.counters(from.chainId(), from.nowNs(), from.nextOrderId(), from.nextTradeId());
        restore.featureLevel(from.featureLevel());
        from.visit(new StateCopy(restore));
        restore.end(from.stateHash());
        return to;
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
        restore.asset(asset, netDeposits);
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
        restore.instrument(instrument.definition(), instrument.status(), Quantities.NULL_VALUE);
        restore.lastPrice(instrument.instrumentId(), instrument.lastTradePrice(), instrument.operatorPrice());
        restore.fees(0, instrument.instrumentId(), instrument.makerFeePpm(), instrument.takerFeePpm());
        if (null != instrument.statusBeforeHalt())
        {
            restore.haltedInstrument(instrument.instrumentId(), instrument.statusBeforeHalt());
        }
    }

    @Override
    public void onAccount(final Account account)
    {
        restore.account(
            account.accountId(), account.feeGroupId(), account.status(), account.accountSeq(),
            account.forgottenRequestTimeNs());
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long held, final long version)
    {
        restore.balance(account.accountId(), assetId, available, held, version);
    }

    @Override
    public void onOrder(final Order order)
    {
        if (order.hasExtras())
        {
            restore.orderExtras(
                new OrderFieldValues().set(order.fields()), order.decrementedLots(), order.amendmentCount());
        }
        final OrderDraft draft = restore.order(order.accountId(), order.instrumentId(), order.clientOrderId());
        draft.orderId = order.orderId();
        draft.fingerprint = order.fingerprint();
        draft.createTimeNs = order.createTimeNs();
        draft.requestTimeNs = order.requestTimeNs();
        draft.side = order.side();
        draft.orderType = order.orderType();
        draft.timeInForce = order.timeInForce();
        draft.selfTradePrevention = order.selfTradePrevention();
        draft.priceTicks = order.priceTicks();
        draft.stopTicks = order.stopPriceTicks();
        draft.quantityLots = order.quantityLots();
        draft.quoteQuantity = order.quoteQuantity();
        draft.displayLots = order.displayLots();
        draft.expireTimeNs = order.expireTimeNs();
        draft.holdAmount = order.heldAmount();
        restore.openOrder(
            order.leavesLots(), order.cumLots(), order.cumQuoteAmount(), order.shownLots(), order.isTriggered());
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
        final OrderDraft draft = restore.order(order.accountId(), order.instrumentId(), order.clientOrderId());
        draft.orderId = order.orderId();
        draft.fingerprint = order.fingerprint();
        draft.createTimeNs = order.createTimeNs();
        draft.requestTimeNs = order.requestTimeNs();
        draft.side = order.side();
        draft.orderType = order.orderType();
        draft.timeInForce = order.timeInForce();
        draft.selfTradePrevention = SelfTradePrevention.NONE;
        draft.priceTicks = order.priceTicks();
        draft.stopTicks = order.stopPriceTicks();
        draft.quantityLots = order.quantityLots();
        draft.quoteQuantity = order.quoteQuantity();
        draft.displayLots = order.displayLots();
        draft.expireTimeNs = Quantities.NULL_VALUE;
        draft.holdAmount = 0;
        restore.closedOrderSteps(order.steps());
        restore.closedOrder(order.cumLots(), order.cumQuoteAmount(), order.status(), order.closeReason(),
            order.chainRole(), order.placeInList());
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            restore.tradedId(evictedSecond, keys[i]);
        }
    }

    @Override
    public void onTransfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
        restore.transfer(accountId, transferId, kind, appliedTimeNs, fingerprint, available, held);
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        restore.pendingWithdrawal(accountId, transferId, assetId, amount);
    }

    @Override
    public void onFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        restore.fees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
        restore.orderList(listId, accountId, contingencyType, clientListId);
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        restore.countdown(accountId, instrumentId, deadlineNs);
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
        restore.apiKey(key);
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
        restore.control(closure, lastApprovalId);
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
        restore.approvalRule(ApprovalKind.RULE, assetId, rule.adjustmentsAbove, rule.withdrawalsAbove);
        restore.approvalRule(ApprovalKind.TRANSFER_RULE, assetId, rule.depositsAbove, rule.transfersAbove);
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
        restore.unconfirmedHold(accountId, transferId);
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
        restore.limit(kind.code(), value);
    }

    @Override
    public void onDiskFull()
    {
        restore.diskFull();
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
        restore.unsettled(eventSeq, timeNs);
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
        restore.leap(lagNs, endTimeNs);
    }

    @Override
    public void onSite(final SiteState site)
    {
        restore.site(site);
    }

    @Override
    public void onApproval(final Approval approval)
    {
        restore.approval(approval);
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
        restore.makerProtection(protection.accountId, protection.instrumentId, protection.maxQuantity,
            protection.intervalNs, protection.intervalEndNs, protection.leftQuantity);
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
        restore.fillLimit(instrumentId, maxFills);
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        restore.orderLimits(instrumentId, limits);
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        restore.orderRates(accountId, perTenSeconds, perDay, inTenSeconds, inDay);
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
        restore.pendingOrder(isDue);
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
        restore.trailingStop(trailingBps, isFollowing, bestTicks);
        restore.trailingRemainder(bestRemainder);
    }
}
