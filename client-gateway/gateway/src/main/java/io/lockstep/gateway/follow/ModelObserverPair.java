package io.lockstep.gateway.follow;

import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.Side;

/** Passes every call to two observers, in order. */
record ModelObserverPair(ModelObserver first, ModelObserver second) implements ModelObserver
{
    @Override
    public long idleTimeoutNs(final long nowNs)
    {
        return Math.min(first.idleTimeoutNs(nowNs), second.idleTimeoutNs(nowNs));
    }

    @Override
    public void onReady(final ReadModel model, final long nowNs)
    {
        first.onReady(model, nowNs);
        second.onReady(model, nowNs);
    }

    @Override
    public void onEarlyAcceptance(
        final OrderInfo order, final long eventSeq, final long accountSeq, final ReferenceData data)
    {
        first.onEarlyAcceptance(order, eventSeq, accountSeq, data);
        second.onEarlyAcceptance(order, eventSeq, accountSeq, data);
    }

    @Override
    public void onCycle(final long nowNs)
    {
        first.onCycle(nowNs);
        second.onCycle(nowNs);
    }

    @Override
    public void onStopped(final long nowNs)
    {
        first.onStopped(nowNs);
        second.onStopped(nowNs);
    }

    @Override
    public void onLevel(final int instrumentId, final Side side, final long price, final long quantityDelta)
    {
        first.onLevel(instrumentId, side, price, quantityDelta);
        second.onLevel(instrumentId, side, price, quantityDelta);
    }

    @Override
    public void onTrade(final int instrumentId, final TradeView trade)
    {
        first.onTrade(instrumentId, trade);
        second.onTrade(instrumentId, trade);
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        first.onAccountSeq(accountId, accountSeq);
        second.onAccountSeq(accountId, accountSeq);
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        first.onOrder(order, change);
        second.onOrder(order, change);
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        first.onFill(order, fill);
        second.onFill(order, fill);
    }

    @Override
    public void onOrderList(final OrderListView list)
    {
        first.onOrderList(list);
        second.onOrderList(list);
    }

    @Override
    public void onBalance(final long accountId, final int assetId)
    {
        first.onBalance(accountId, assetId);
        second.onBalance(accountId, assetId);
    }

    @Override
    public void onMoney(final long accountId, final int assetId, final long amount)
    {
        first.onMoney(accountId, assetId, amount);
        second.onMoney(accountId, assetId, amount);
    }

    @Override
    public void onCommandEnd()
    {
        first.onCommandEnd();
        second.onCommandEnd();
    }
}
