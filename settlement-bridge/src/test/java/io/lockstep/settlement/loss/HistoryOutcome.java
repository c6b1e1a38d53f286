package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.LegType;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state that a history ends in, taken from the values that its events report. */
final class HistoryOutcome
{
    /** Available plus held, by account and asset; without zeros. */
    final Map<String, Long> totals = new TreeMap<>();
    /** Accounts, keys, markets and fees. */
    final Map<String, String> settings = new TreeMap<>();
    final Set<String> pendingWithdrawals = new TreeSet<>();
    /** What each open order has traded so far. */
    final Map<Long, Long> openOrders = new TreeMap<>();
    long highestId;
    long idFloor;

    HistoryOutcome(final List<SettlementEvent> events)
    {
        final EventView view = new EventView();
        for (final SettlementEvent event : events)
        {
            LedgerLegs.forEach(view.wrap(event.buffer(), 0), this::onLeg);
            onOrders(view);
            onSettings(view);
        }
        totals.values().removeIf((total) -> 0 == total);
    }

    private void onLeg(final LedgerLeg leg)
    {
        totals.put(leg.accountId() + "/" + leg.assetId(), leg.available() + leg.held());
        if (LegType.WITHDRAWAL_HOLD == leg.type())
        {
            pendingWithdrawals.add(leg.accountId() + "/" + leg.refId());
        }
        else if (LegType.WITHDRAWAL_SETTLE == leg.type() || LegType.WITHDRAWAL_RELEASE == leg.type())
        {
            pendingWithdrawals.remove(leg.accountId() + "/" + leg.refId());
        }
    }

    private void onOrders(final EventView view)
    {
        switch (view.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID -> open(view.accepted().orderId());
            case OrderPendingDecoder.TEMPLATE_ID -> open(view.pending().orderId());
            case OrderClosedDecoder.TEMPLATE_ID -> openOrders.remove(view.closed().orderId());
            case OrderReplacedDecoder.TEMPLATE_ID ->
            {
                openOrders.remove(view.replaced().replacedOrderId());
                open(view.replaced().orderId());
            }
            case TradeDecoder.TEMPLATE_ID ->
            {
                final TradeDecoder it = view.trade();
                openOrders.compute(it.buyerOrderId(),
                    (id, old) -> 0 == it.buyerLeavesQuantity() ? null : it.buyerCumQuantity());
                openOrders.compute(it.sellerOrderId(),
                    (id, old) -> 0 == it.sellerLeavesQuantity() ? null : it.sellerCumQuantity());
                highestId = Math.max(highestId, it.tradeId());
            }
            case ClosureChangedDecoder.TEMPLATE_ID -> idFloor = Math.max(idFloor, view.closure().idFloor());
            default ->
            {
                // No order opens or closes.
            }
        }
    }

    private void open(final long orderId)
    {
        openOrders.put(orderId, 0L);
        highestId = Math.max(highestId, orderId);
    }

    private void onSettings(final EventView view)
    {
        switch (view.templateId())
        {
            case AccountCreatedDecoder.TEMPLATE_ID -> settings.put("account " + view.account().accountId(),
                view.account().accountStatus() + " " + view.account().feeGroupId());
            case AccountChangedDecoder.TEMPLATE_ID -> settings.put("account " + view.accountChanged().accountId(),
                view.accountChanged().accountStatus() + " " + view.accountChanged().feeGroupId());
            case AssetCreatedDecoder.TEMPLATE_ID ->
                settings.put("asset " + view.asset().assetId(), view.asset().code());
            case InstrumentCreatedDecoder.TEMPLATE_ID ->
            {
                final InstrumentCreatedDecoder it = view.instrument();
                settings.put("status " + it.instrumentId(), it.instrumentStatus().name());
                settings.put("steps " + it.instrumentId(), it.tickSize() + " " + it.lotSize());
                settings.put("fees 0 " + it.instrumentId(), it.makerFeePpm() + " " + it.takerFeePpm());
            }
            case InstrumentUpdatedDecoder.TEMPLATE_ID ->
            {
                final InstrumentUpdatedDecoder it = view.instrumentUpdated();
                settings.put("steps " + it.instrumentId(), it.tickSize() + " " + it.lotSize());
                if (it.newReferencePrice() > 0)
                {
                    settings.put("price " + it.instrumentId(), Long.toString(it.newReferencePrice()));
                }
            }
            case TradeDecoder.TEMPLATE_ID ->
                settings.put("price " + view.trade().instrumentId(), Long.toString(view.trade().price()));
            case InstrumentStatusChangedDecoder.TEMPLATE_ID -> settings.put(
                "status " + view.instrumentStatus().instrumentId(), view.instrumentStatus().instrumentStatus().name());
            case FeesChangedDecoder.TEMPLATE_ID -> settings.put(
                "fees " + view.fees().feeGroupId() + " " + view.fees().instrumentId(),
                view.fees().makerFeePpm() + " " + view.fees().takerFeePpm());
            case ApiKeyChangedDecoder.TEMPLATE_ID ->
                settings.put("key " + view.apiKeyChanged().digestLow(), "version " + view.apiKeyChanged().keyVersion());
            case ApiKeyRevokedDecoder.TEMPLATE_ID -> settings.put("key " + view.apiKeyRevoked().digestLow(), "revoked");
            default ->
            {
                // Nothing else is compared.
            }
        }
    }
}
