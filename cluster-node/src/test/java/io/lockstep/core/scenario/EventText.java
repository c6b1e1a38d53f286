package io.lockstep.core.scenario;

import io.lockstep.core.BalanceChange;
import io.lockstep.core.NoEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.sbe.order.OrderField;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Writes each event as one line that a person can check against the rules. Balances read {@code available/held
 * vVersion}.
 */
public final class EventText extends NoEvents
{
    private final List<String> lines = new ArrayList<>();
    private final Map<Integer, BigInteger> netFlows = new TreeMap<>();

    /**
     * @return the lines since the last call.
     */
    public List<String> take()
    {
        final List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    /**
     * @return of each asset what came in less what went out, by the events alone.
     */
    public Map<Integer, BigInteger> netFlows()
    {
        return netFlows;
    }

    private static String text(final BalanceLeg leg)
    {
        return 0 == leg.version() ? "-" : leg.available() + "/" + leg.held() + " v" + leg.version();
    }

    @Override
    public void onGenesis(final long chainId)
    {
        lines.add("GENESIS " + chainId);
    }

    @Override
    public void onAssetCreated(final Asset asset)
    {
        lines.add("ASSET " + asset.assetId() + " " + asset.code() + " scale " + asset.scale());
    }

    @Override
    public void onInstrumentCreated(final Instrument instrument)
    {
        lines.add("INSTRUMENT " + instrument.instrumentId() + " " + instrument.definition().symbol());
    }

    @Override
    public void onAccountCreated(final Account account)
    {
        lines.add("ACCOUNT " + account.accountId());
    }

    @Override
    public void onAccountChanged(final Account account)
    {
        lines.add("ACCOUNT_CHANGED " + account.accountId() + " " + account.status() + " group " + account.feeGroupId());
    }

    @Override
    public void onInstrumentUpdated(
        final InstrumentDefinition d, final long lastPrice, final boolean isPriceSet)
    {
        lines.add(isPriceSet ? "REFERENCE_PRICE " + d.instrumentId() + " " + lastPrice :
            "UPDATED " + d.instrumentId() + " tick " + d.tickSize() + " from " + d.minPrice() + " to " +
            d.maxPrice() + ", lot " + d.lotSize() + " from " + d.minQuantity() + " to " + d.maxQuantity() +
            (Quantities.NULL_VALUE == lastPrice ? "" : ", last " + lastPrice));
    }

    @Override
    public void onInstrumentStatusChanged(
        final Instrument instrument,
        final InstrumentStatus oldStatus,
        final long auctionPriceTicks,
        final long auctionLots)
    {
        lines.add("STATUS_CHANGED " + instrument.instrumentId() + " " + oldStatus + " to " + instrument.status() +
            (Quantities.NULL_VALUE == auctionPriceTicks ? "" : " auction " + auctionLots + "@" + auctionPriceTicks));
    }

    @Override
    public void onFeesChanged(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        lines.add("FEES " + feeGroupId + " in " + instrumentId + " " + makerFeePpm + "," + takerFeePpm);
    }

    @Override
    public void onOrderTriggered(final Order order, final long accountSeq, final long lastPrice)
    {
        lines.add("TRIGGERED #" + order.orderId() + " by " + lastPrice);
    }

    @Override
    public void onOrderRatesChanged(final long accountId, final int perTenSeconds, final int perDay)
    {
        lines.add("ORDER_RATES " + (Quantities.NULL_VALUE == accountId ? "*" : accountId) + " " + perTenSeconds +
            " in 10 s, " + perDay + " a day");
    }

    @Override
    public void onBalanceChanged(final BalanceChange change)
    {
        netFlows.merge(
            change.assetId,
            BigInteger.valueOf(change.availableDelta).add(BigInteger.valueOf(change.heldDelta)),
            BigInteger::add);
        lines.add(change.reason + " " + change.accountId + " asset " + change.assetId + " " + change.availableDelta +
            (0 == change.heldDelta ? "" : " held " + change.heldDelta) +
            (Quantities.NULL_VALUE == change.counterpartyAccountId ? "" : " with " + change.counterpartyAccountId) +
            " (" + text(change.after) + ")" + (change.note.isValid() ? " note " + change.note : ""));
    }

    @Override
    public void onOrderAccepted(
        final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        lines.add("ACCEPTED #" + order.orderId() + " hold " + order.heldAmount() + " of " + holdAsset +
            " (" + text(after) + ")");
    }

    @Override
    public void onOrderListCreated(final long listId, final PlaceOrderList list)
    {
        lines.add("LIST #" + listId + " " + list.contingencyType + " " + list.clientListId);
    }

    @Override
    public void onOrderHoldRaised(
        final Order order, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        lines.add("HOLD_RAISED #" + order.orderId() + " by " + addedAmount + " of " + holdAsset +
            " (" + text(after) + ")");
    }

    @Override
    public void onOrderClosed(
        final Order order,
        final long accountSeq,
        final OrderStatus status,
        final CloseReason reason,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        lines.add(status + " #" + order.orderId() + " " + reason + " leaves " + order.leavesLots() + " release " +
            releasedAmount + " (" + text(after) + ")");
    }

    @Override
    public void onOrderRenamed(final Order order, final RequestId before)
    {
        lines.add("RENAMED #" + order.orderId() + " from " + before + " to " + order.clientOrderId());
    }

    @Override
    public void onOrderReduced(
        final Order order,
        final long accountSeq,
        final CloseReason reason,
        final long reducedLots,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        lines.add("REDUCED #" + order.orderId() + " " + reason + " by " + reducedLots + " leaves " +
            order.leavesLots() + " release " + releasedAmount + " (" + text(after) + ")");
    }

    @Override
    public void onOrderReplaced(
        final Order order, final Order replaced, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        lines.add("REPLACED #" + replaced.orderId() + " by #" + order.orderId() + " " + order.quantityLots() + "@" +
            order.priceTicks() + " hold " + order.heldAmount() + " of " + holdAsset + " (" + text(after) + ")");
    }

    @Override
    public void onOrderMoved(
        final Order order, final long accountSeq, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        lines.add("MOVED #" + order.orderId() + " to " + order.leavesLots() + "@" + order.priceTicks() + " hold " +
            order.heldAmount() + " of " + holdAsset + " (" + text(after) + ")");
    }

    @Override
    public void onTrade(final Trade trade)
    {
        lines.add("TRADE " + trade.tradeId() + " #" + trade.buyer().orderId() + " buys " + trade.lots() + "@" +
            trade.priceTicks() + " of #" + trade.seller().orderId() + " fees " + trade.buyerFee() + "," +
            trade.sellerFee() + " refund " + trade.buyerRefund() + " leaves " + trade.buyer().leavesLots() + "," +
            trade.seller().leavesLots() + " buyer (" + text(trade.buyerQuote()) + ")(" + text(trade.buyerBase()) +
            ") seller (" + text(trade.sellerBase()) + ")(" + text(trade.sellerQuote()) + ") revenue (" +
            text(trade.revenueBase()) + ")(" + text(trade.revenueQuote()) + ")" +
            (trade.isAuction() ? " auction taker " + trade.takerSide() : ""));
    }

    @Override
    public void onCommandRejected(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId)
    {
        lines.add("REJECTED " + code);
    }

    @Override
    public void onStateHashTaken(final long stateHash)
    {
        lines.add("STATE-HASH");
    }

    @Override
    public void onOrderPending(final Order order, final long accountSeq)
    {
        lines.add("PENDING #" + order.orderId());
    }

    @Override
    public void onOrderFollowing(final Order order, final long price)
    {
        lines.add("FOLLOWING #" + order.orderId() + " by " + order.trailingBps() + " from " +
            (Quantities.NULL_VALUE == price ? "-" : price));
    }

    @Override
    public void onFillLimitChanged(final int instrumentId, final int maxFills, final OrderLimits others)
    {
        lines.add("FILL_LIMIT " + (0 == instrumentId ? "*" : instrumentId) + " " + maxFills);
    }

    @Override
    public void onOrderLimitsChanged(final int instrumentId, final OrderLimits limits)
    {
        lines.add("ORDER_LIMITS " + (0 == instrumentId ? "*" : instrumentId) + " orders " + limits.maxOrders() +
            ", algo " + limits.maxAlgoOrders() + ", icebergs " + limits.maxIcebergOrders() + ", lists " +
            limits.maxOrderLists() + ", amendments " + limits.maxAmendments());
    }

    @Override
    public void onOrderOptionsSet(final Order order)
    {
        final BiFunction<String, OrderField, String> text =
            (label, field) -> order.fields().has(field) ? label + order.fields().get(field) : "";
        lines.add("OPTIONS #" + order.orderId() + text.apply(" strategy ", OrderField.STRATEGY_ID) +
            text.apply(" chain ", OrderField.CHAIN_FILLED_QUANTITY) +
            text.apply(" for ", OrderField.CHAIN_FILLED_AMOUNT) + text.apply(" since #", OrderField.CHAIN_ORDER_ID) +
            text.apply(" connection ", OrderField.CONNECTION_ID) +
            (PegPriceType.NONE == order.pegPriceType() ? "" : " " + order.pegPriceType() + " " + order.pegOffset()));
    }

    @Override
    public void onOrderPegged(final Order order)
    {
        lines.add("PEGGED #" + order.orderId() + " at " + order.priceTicks());
    }

    @Override
    public void onCancelRequested(final Order order, final RequestId cancelId)
    {
        lines.add("CANCEL " + cancelId + " of #" + order.orderId());
    }

    @Override
    public void onSelfTradePrevented(final Order taker, final Order maker, final long takerLots, final long makerLots)
    {
        lines.add("PREVENTED #" + taker.orderId() + " with #" + maker.orderId() + " takes " +
            (Quantities.NULL_VALUE == takerLots ? "-" : takerLots) + "," +
            (Quantities.NULL_VALUE == makerLots ? "-" : makerLots));
    }
}
