package io.lockstep.client.event;

import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.function.Consumer;

/** Extracts the balance changes (legs) from events, in the order in which they were applied. Stateless. */
public final class LedgerLegs
{
    /** The account that collects fees. */
    public static final long REVENUE_ACCOUNT_ID = 1;

    private LedgerLegs()
    {
    }

    /**
     * Passes each leg of an event to {@code target}. A {@linkplain EventView#isSkippable() skippable} event has none.
     *
     * @throws UnknownEventException for any other unknown event, and for an unknown balance reason.
     */
    public static void forEach(final EventView event, final Consumer<LedgerLeg> target)
    {
        switch (event.templateId())
        {
            case BalanceChangedDecoder.TEMPLATE_ID -> balanceChanged(event, event.balance(), target);
            case OrderAcceptedDecoder.TEMPLATE_ID ->
            {
                final OrderAcceptedDecoder order = event.accepted();
                held(event, order.accountId(), order.holdAssetId(), order.holdAmount(), order.balance(), LegType.LOCK,
                    order.orderId(), target);
            }
            case OrderReducedDecoder.TEMPLATE_ID ->
            {
                final OrderReducedDecoder order = event.reduced();
                held(event, order.accountId(), order.holdAssetId(), -order.releasedAmount(), order.balance(),
                    LegType.UNLOCK, order.orderId(), target);
            }
            case OrderMovedDecoder.TEMPLATE_ID ->
            {
                final OrderMovedDecoder order = event.moved();
                held(event, order.accountId(), order.holdAssetId(), order.addedAmount(), order.balance(),
                    LegType.RELOCK, order.orderId(), target);
            }
            case OrderHoldRaisedDecoder.TEMPLATE_ID ->
            {
                final OrderHoldRaisedDecoder order = event.holdRaised();
                held(event, order.accountId(), order.holdAssetId(), order.addedAmount(), order.balance(),
                    LegType.RELOCK, order.orderId(), target);
            }
            case OrderReplacedDecoder.TEMPLATE_ID -> replaced(event, event.replaced(), target);
            case OrderClosedDecoder.TEMPLATE_ID ->
            {
                final OrderClosedDecoder order = event.closed();
                held(event, order.accountId(), order.holdAssetId(), -order.releasedAmount(), order.balance(),
                    LegType.UNLOCK, order.orderId(), target);
            }
            case TradeDecoder.TEMPLATE_ID -> trade(event, event.trade(), target);
            default -> event.requireKnownOrSkippable();
        }
    }

    /** Emits a move from available to held, or back if the amount is negative. A zero amount has no leg. */
    private static void held(
        final EventView event,
        final long accountId,
        final int assetId,
        final long amount,
        final BalanceLegDecoder after,
        final LegType type,
        final long orderId,
        final Consumer<LedgerLeg> target)
    {
        if (0 != amount)
        {
            target.accept(
                leg(event, 0, accountId, assetId, -amount, amount, after, type, Long.toString(orderId)));
        }
    }

    /** A replace always has exactly one leg, for the net change of the hold, even if that is zero. */
    private static void replaced(
        final EventView event, final OrderReplacedDecoder order, final Consumer<LedgerLeg> target)
    {
        final long amount = order.holdAmount() - order.releasedAmount();
        target.accept(leg(event, 0, order.accountId(), order.holdAssetId(), -amount, amount, order.balance(),
            LegType.RELOCK, Long.toString(order.orderId())));
    }

    private static void balanceChanged(
        final EventView event, final BalanceChangedDecoder change, final Consumer<LedgerLeg> target)
    {
        final BalanceLegDecoder after = change.balance();
        final long counterparty = change.counterpartyAccountId();
        target.accept(new LedgerLeg(event.header().eventSeq(), 0, change.accountId(), change.assetId(),
            change.availableDelta(), change.heldDelta(), after.available(), after.held(), after.version(),
            type(event, change.reason()), change.transferId(),
            BalanceChangedDecoder.counterpartyAccountIdNullValue() == counterparty ?
                LedgerLeg.NO_ACCOUNT : counterparty,
            change.note(), event.header().clusterTimeNs()));
    }

    private static LegType type(final EventView event, final BalanceReason reason)
    {
        return switch (reason)
        {
            case DEPOSIT -> LegType.DEPOSIT;
            case WITHDRAWAL -> LegType.WITHDRAWAL;
            case WITHDRAWAL_HOLD -> LegType.WITHDRAWAL_HOLD;
            case WITHDRAWAL_SETTLE -> LegType.WITHDRAWAL_SETTLE;
            case WITHDRAWAL_RELEASE -> LegType.WITHDRAWAL_RELEASE;
            case TRANSFER_OUT -> LegType.TRANSFER_OUT;
            case TRANSFER_IN -> LegType.TRANSFER_IN;
            case ADJUSTMENT -> LegType.ADJUSTMENT;
            default -> throw new UnknownEventException("event " + event.header().eventSeq() +
                " changes a balance for " + reason +
                ", a reason which this version does not know: it must be upgraded to go on");
        };
    }

    private static void trade(final EventView event, final TradeDecoder trade, final Consumer<LedgerLeg> target)
    {
        final String refId = Long.toString(trade.tradeId());
        final int base = trade.baseAssetId();
        final int quote = trade.quoteAssetId();
        final long buyer = trade.buyerAccountId();
        final long seller = trade.sellerAccountId();

        target.accept(leg(event, 0, buyer, quote, trade.buyerRefund(), -(trade.quoteAmount() + trade.buyerRefund()),
            trade.buyerQuote(), LegType.TRADE_DEBIT, refId));
        target.accept(leg(event, 1, buyer, base, trade.baseAmount() - trade.buyerFee(), 0,
            trade.buyerBase(), LegType.TRADE_CREDIT, refId));
        target.accept(leg(event, 2, seller, base, 0, -trade.baseAmount(),
            trade.sellerBase(), LegType.TRADE_DEBIT, refId));
        target.accept(leg(event, 3, seller, quote, trade.quoteAmount() - trade.sellerFee(), 0,
            trade.sellerQuote(), LegType.TRADE_CREDIT, refId));
        if (0 != trade.buyerFee())
        {
            target.accept(leg(event, 4, REVENUE_ACCOUNT_ID, base, trade.buyerFee(), 0,
                trade.revenueBase(), LegType.TRADE_FEE, refId));
        }
        if (0 != trade.sellerFee())
        {
            target.accept(leg(event, 5, REVENUE_ACCOUNT_ID, quote, trade.sellerFee(), 0,
                trade.revenueQuote(), LegType.TRADE_FEE, refId));
        }
    }

    private static LedgerLeg leg(
        final EventView event,
        final int leg,
        final long accountId,
        final int assetId,
        final long availableDelta,
        final long heldDelta,
        final BalanceLegDecoder after,
        final LegType type,
        final String refId)
    {
        return new LedgerLeg(event.header().eventSeq(), leg, accountId, assetId, availableDelta, heldDelta,
            after.available(), after.held(), after.version(), type, refId, LedgerLeg.NO_ACCOUNT, "",
            event.header().clusterTimeNs());
    }
}
