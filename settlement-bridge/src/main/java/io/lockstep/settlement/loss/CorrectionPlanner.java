package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.client.SetDiskGuardDecoder;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Derives the corrections from the lost events. They come in an order in which each can succeed: declines, creations,
 * keys, cancels, money, and then the last state of everything else that was changed. Single-threaded.
 */
final class CorrectionPlanner
{
    /**
     * The corrections that come last: raising the feature level, and the settings that need the raised level. All
     * others must come first, because from level 8 on they need the restore's token, which a backup of a lower level
     * lacks.
     */
    private static final List<CorrectionAction> LAST = List.of(CorrectionAction.SET_FEATURE_LEVEL,
        CorrectionAction.SET_MAKER_PROTECTION, CorrectionAction.SET_DEAD_MANS_SWITCH,
        CorrectionAction.SET_MESSAGE_LIMIT, CorrectionAction.SET_LIMIT);

    private final MarketNames names;
    private final long highestSharedOrderId;
    private final MoneyPlanner money;
    private final MarketStatusPlanner statuses;
    private final Set<Integer> transferRuleAssetIds = new HashSet<>();
    private final Set<Long> lostApprovalIds = new HashSet<>();
    private final Set<Long> declinedIds = new HashSet<>();
    private final List<Correction> creations = new ArrayList<>();
    private final Map<Long, Correction> cancels = new TreeMap<>();
    /** The corrections that set a state, keyed by what they set, in the order of their last change. */
    private final Map<String, Correction> states = new LinkedHashMap<>();

    /**
     * @param highestSharedOrderId orders with higher ids were placed in the lost history, and no longer exist.
     * @param key distinguishes the transfer ids that are made up here from those of other records.
     */
    CorrectionPlanner(final MarketNames names, final long highestSharedOrderId, final long key)
    {
        this.names = names;
        this.highestSharedOrderId = highestSharedOrderId;
        money = new MoneyPlanner(names, key);
        statuses = new MarketStatusPlanner(names);
    }

    void onEvent(final EventView event)
    {
        final long eventSeq = event.header().eventSeq();
        statuses.onEvent(event, true);
        OrderTouch.of(event).forEach((order) -> cancel(eventSeq, order));
        switch (event.templateId())
        {
            case TradeDecoder.TEMPLATE_ID ->
            {
                money.onTrade(event);
                onState(event, true);
            }
            case BalanceChangedDecoder.TEMPLATE_ID -> money.onMovement(eventSeq, event.balance());
            case AssetCreatedDecoder.TEMPLATE_ID -> creations.add(
                correction(event, CorrectionAction.CREATE_ASSET, 0, event.asset().code(),
                "assetId", event.asset().assetId(), "scale", event.asset().scale()));
            case InstrumentCreatedDecoder.TEMPLATE_ID -> creations.add(creation(event, event.instrument()));
            case AccountCreatedDecoder.TEMPLATE_ID -> creations.add(
                correction(event, CorrectionAction.CREATE_ACCOUNT, event.account().accountId(), "",
                "feeGroupId", event.account().feeGroupId()));
            default -> onState(event, true);
        }
    }

    /**
     * Takes an event that an earlier record already lists, so that no correction overwrites its state with an older
     * one.
     */
    void onRecordedEvent(final EventView event)
    {
        statuses.onEvent(event, false);
        onState(event, false);
    }

    private void cancel(final long eventSeq, final OrderTouch order)
    {
        if (order.orderId() <= highestSharedOrderId)
        {
            cancels.put(order.orderId(), new Correction(eventSeq, CorrectionAction.CANCEL_ORDER, order.accountId(),
                names.symbol(order.instrumentId()), "", "",
                Correction.arguments("instrumentId", order.instrumentId(), "orderId", order.orderId())));
        }
    }

    private void onState(final EventView event, final boolean isNew)
    {
        final Correction state = switch (event.type())
        {
            case ACCOUNT_CHANGED -> account(event, event.accountChanged());
            case FEES_CHANGED -> fees(event, event.fees());
            case ORDER_RATES_CHANGED -> rates(event, event.orderRates());
            case ORDER_LIMITS_CHANGED -> limits(event, event.orderLimits());
            case INSTRUMENT_UPDATED -> rules(event, event.instrumentUpdated());
            case TRADE -> price(event, event.trade().instrumentId(), event.trade().price());
            case APPROVAL_RULE_CHANGED -> approvalRule(event, event.approvalRule());
            case API_KEY_CHANGED -> key(event, event.apiKeyChanged());
            case API_KEY_REVOKED -> revocation(event, event.apiKeyRevoked());
            case APPROVAL_CHANGED -> approval(event, event.approval().approval());
            case COMMAND_ATTRIBUTED -> setting(event, event.attribution());
            // A lost step that lifted the fence is not repeated: the new site decides on its own standby.
            case CLOSURE_CHANGED -> SiteChange.FENCE_SET == event.closure().siteChange() ?
                correction(event, CorrectionAction.SET_FENCE, 0, "") : null;
            // onEvent plans these.
            case BALANCE_CHANGED, ASSET_CREATED, INSTRUMENT_CREATED, ACCOUNT_CREATED,
                INSTRUMENT_STATUS_CHANGED -> null;
            // These need no state correction, because every order that a lost event touched is cancelled.
            case ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, ORDER_REPLACED, ORDER_MOVED,
                ORDER_LIST_CREATED, ORDER_HOLD_RAISED, ORDER_PENDING, ORDER_RENAMED, ORDER_FOLLOWING, ORDER_OPTIONS_SET,
                ORDER_PEGGED, SELF_TRADE_PREVENTED, CANCEL_REQUESTED -> null;
            // These change nothing, or change only what a restore resets or a client reopens.
            case GENESIS_RECORDED, COMMAND_REJECTED, STATE_HASH_TAKEN, LISTEN_KEY_CHANGED, SKIPPABLE -> null;
        };
        keep(state, isNew);
        if (EventType.APPROVAL_RULE_CHANGED == event.type())
        {
            keep(transferRule(event, event.approvalRule()), isNew);
        }
    }

    /**
     * Plans the correction of a setting. A lost change of the bars is not repeated, because lifting them would also
     * lift the bar that this restore has set.
     */
    private Correction setting(final EventView event, final CommandAttributedDecoder it)
    {
        final int instrumentId = CommandAttributedDecoder.instrumentIdNullValue() == it.instrumentId() ?
            0 : it.instrumentId();
        if (CommandAttributedDecoder.maxQuantityNullValue() != it.maxQuantity())
        {
            if (SetDiskGuardDecoder.TEMPLATE_ID == it.refTemplateId())
            {
                // The disk guard is not restored, because the leader sets it from the current disks.
                return null;
            }
            return correction(event, CorrectionAction.SET_MAKER_PROTECTION, it.accountId(), names.symbol(instrumentId),
                "instrumentId", instrumentId, "maxQuantity", it.maxQuantity(), "intervalNs", it.intervalNs());
        }
        if (CommandAttributedDecoder.deadlineNsNullValue() != it.deadlineNs())
        {
            return correction(event, CorrectionAction.SET_DEAD_MANS_SWITCH, it.accountId(), names.symbol(instrumentId),
                "instrumentId", instrumentId, "deadlineNs", it.deadlineNs());
        }
        if (CommandAttributedDecoder.limitCodeNullValue() != it.limitCode())
        {
            final LimitKind kind = Objects.requireNonNull(
                LimitKind.find(it.limitCode()), "a later release has set the limit " + it.limitCode());
            return correction(event, CorrectionAction.SET_LIMIT, 0, kind.name(), kind.field(), it.limitValue());
        }
        if (CommandAttributedDecoder.messagesPerSecondNullValue() != it.messagesPerSecond())
        {
            return correction(event, CorrectionAction.SET_MESSAGE_LIMIT, 0,
                URLEncoder.encode(it.keyName(), StandardCharsets.US_ASCII),
                "messagesPerSecond", it.messagesPerSecond());
        }
        return CommandAttributedDecoder.featureLevelNullValue() == it.featureLevel() ? null :
            correction(event, CorrectionAction.SET_FEATURE_LEVEL, 0, "", "featureLevel", it.featureLevel());
    }

    /**
     * An event without deposit and transfer thresholds may predate them. So it clears the thresholds only if a lost
     * event had set them.
     */
    private Correction transferRule(final EventView event, final ApprovalRuleChangedDecoder it)
    {
        if (ApprovalRuleChangedDecoder.depositsAboveNullValue() != Math.max(it.depositsAbove(), it.transfersAbove()))
        {
            transferRuleAssetIds.add(it.assetId());
        }
        return !transferRuleAssetIds.contains(it.assetId()) ? null :
            correction(event, CorrectionAction.SET_TRANSFER_RULE, 0, names.asset(it.assetId()).code(),
            "assetId", it.assetId(), "depositsAbove", it.depositsAbove(), "transfersAbove", it.transfersAbove());
    }

    private void keep(final Correction state, final boolean isNew)
    {
        if (null != state)
        {
            final String key = switch (state.action())
            {
                case RESTORE_KEY, REVOKE_KEY -> state.text("digest");
                case DECLINE_APPROVAL -> state.arguments();
                case SET_FEES -> state.action() + " " + state.text("feeGroupId") + " " + state.subject();
                default -> state.action() + " " + state.accountId() + " " + state.subject();
            };
            final boolean isRule = CorrectionAction.SET_APPROVAL_RULE == state.action() ||
                CorrectionAction.SET_TRANSFER_RULE == state.action();
            if (isRule && !isNew)
            {
                states.keySet().removeIf((other) -> other.startsWith(key + "@"));
            }
            states.remove(key);
            if (isNew)
            {
                // Keep every change of an approval rule, because a key created between two changes must still wait for
                // approval.
                states.put(isRule ? key + "@" + state.eventSeq() : key, state);
            }
        }
    }

    private static Correction creation(final EventView event, final InstrumentCreatedDecoder it)
    {
        final Correction known = correction(event, CorrectionAction.CREATE_MARKET_BY_HAND, 0, it.symbol(),
            "instrumentId", it.instrumentId(), "baseAssetId", it.baseAssetId(), "quoteAssetId", it.quoteAssetId(),
            "priceScale", it.priceScale(), "quantityScale", it.quantityScale(), "tickSize", it.tickSize(),
            "lotSize", it.lotSize(), "minQuantity", it.minQuantity(), "maxQuantity", it.maxQuantity());
        if (0 == it.chainHash())
        {
            // The event was rebuilt from a row, which has no other fields.
            return known;
        }
        return new Correction(known.eventSeq(), CorrectionAction.CREATE_MARKET, 0, it.symbol(),
            "", "", known.arguments() + " " + Correction.arguments("minPrice", it.minPrice(), "maxPrice", it.maxPrice(),
            "minNotional", it.minNotional(), "maxNotional", it.maxNotional(), "referencePrice", it.referencePrice(),
            "maxOpenOrders", it.maxOpenOrders(), "makerFeePpm", it.makerFeePpm(), "takerFeePpm", it.takerFeePpm(),
            "priceBandBps", it.priceBandBps(), "status", it.instrumentStatus()));
    }

    private static Correction account(final EventView event, final AccountChangedDecoder it)
    {
        return correction(event, CorrectionAction.UPDATE_ACCOUNT, it.accountId(), "",
            "status", it.accountStatus(), "feeGroupId", it.feeGroupId());
    }

    private Correction fees(final EventView event, final FeesChangedDecoder it)
    {
        final int instrumentId = FeesChangedDecoder.instrumentIdNullValue() == it.instrumentId() ?
            0 : it.instrumentId();
        return correction(event, CorrectionAction.SET_FEES, 0, names.symbol(instrumentId), "instrumentId", instrumentId,
            "feeGroupId", it.feeGroupId(), "makerFeePpm", it.makerFeePpm(), "takerFeePpm", it.takerFeePpm());
    }

    private static Correction rates(final EventView event, final OrderRatesChangedDecoder it)
    {
        return correction(event, CorrectionAction.SET_ORDER_RATES,
            OrderRatesChangedDecoder.accountIdNullValue() == it.accountId() ? 0 : it.accountId(), "",
            "ordersPer10Seconds", it.ordersPer10Seconds(), "ordersPerDay", it.ordersPerDay());
    }

    private Correction limits(final EventView event, final OrderLimitsChangedDecoder it)
    {
        final int instrumentId = OrderLimitsChangedDecoder.instrumentIdNullValue() == it.instrumentId() ?
            0 : it.instrumentId();
        if (OrderLimitsChangedDecoder.maxFillsNullValue() != it.maxFills())
        {
            return correction(event, CorrectionAction.SET_FILL_LIMIT, 0, names.symbol(instrumentId),
                "instrumentId", instrumentId, "maxFills", it.maxFills());
        }
        return correction(event, CorrectionAction.SET_ORDER_LIMITS, 0, names.symbol(instrumentId),
            "instrumentId", instrumentId, "maxOrders", it.maxOrders(), "maxAlgoOrders", it.maxAlgoOrders(),
            "maxIcebergOrders", it.maxIcebergOrders(), "maxOrderLists", it.maxOrderLists(),
            "maxAmendments", it.maxAmendments());
    }

    private Correction price(final EventView event, final int instrumentId, final long price)
    {
        return correction(event, CorrectionAction.SET_REFERENCE_PRICE, 0, names.symbol(instrumentId),
            "instrumentId", instrumentId, "price", price);
    }

    private Correction rules(final EventView event, final InstrumentUpdatedDecoder it)
    {
        if (InstrumentUpdatedDecoder.newReferencePriceNullValue() != it.newReferencePrice())
        {
            return price(event, it.instrumentId(), it.newReferencePrice());
        }
        return correction(event, CorrectionAction.UPDATE_MARKET, 0, names.symbol(it.instrumentId()),
            "instrumentId", it.instrumentId(), "tickSize", it.tickSize(), "minPrice", it.minPrice(),
            "maxPrice", it.maxPrice(), "lotSize", it.lotSize(), "minQuantity", it.minQuantity(),
            "maxQuantity", it.maxQuantity(), "minNotional", it.minNotional(), "maxNotional", it.maxNotional(),
            "maxOpenOrders", it.maxOpenOrders(), "priceBandBps", it.priceBandBps());
    }

    private Correction approvalRule(final EventView event, final ApprovalRuleChangedDecoder it)
    {
        return correction(event, CorrectionAction.SET_APPROVAL_RULE, 0, names.asset(it.assetId()).code(),
            "assetId", it.assetId(), "adjustmentsAbove", it.adjustmentsAbove(),
            "withdrawalsAbove", it.withdrawalsAbove());
    }

    /**
     * Declines an approval that the backup has and the lost history ended, so that it cannot be granted or used again.
     * A key's approval needs no correction, because it ends with the key.
     */
    private Correction approval(final EventView event, final ApprovalDecoder it)
    {
        final String asset = names.asset(it.assetId()).code();
        if (ApprovalStatus.WAITING == it.status())
        {
            lostApprovalIds.add(it.approvalId());
        }
        else if (ApprovalStatus.DECLINED == it.status())
        {
            declinedIds.add(it.approvalId());
        }
        final boolean isEnded = ApprovalStatus.DECLINED == it.status() || ApprovalStatus.APPLIED == it.status();
        return !isEnded || ApprovalKind.KEY == it.kind() || lostApprovalIds.remove(it.approvalId()) ? null :
            correction(event, CorrectionAction.DECLINE_APPROVAL, Math.max(0, it.accountId()), asset,
            "approvalId", it.approvalId());
    }

    private static Correction key(final EventView event, final ApiKeyChangedDecoder it)
    {
        return correction(event, CorrectionAction.RESTORE_KEY, it.accountId(), "",
            "digest", digest(it.digestHigh(), it.digestLow()), "change", it.action());
    }

    private static Correction revocation(final EventView event, final ApiKeyRevokedDecoder it)
    {
        return correction(event, CorrectionAction.REVOKE_KEY, it.accountId(), "",
            "digest", digest(it.digestHigh(), it.digestLow()));
    }

    private static String digest(final long high, final long low)
    {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    private static Correction correction(
        final EventView event,
        final CorrectionAction action,
        final long accountId,
        final String subject,
        final Object... arguments)
    {
        return new Correction(
            event.header().eventSeq(), action, accountId, subject, "", "", Correction.arguments(arguments));
    }

    List<Correction> finish()
    {
        // A revoked or rotated key can read until its correction is applied, so keys precede the money. The rules keep
        // their place among the keys, because they decide whether a key needs a second person.
        final Set<CorrectionAction> rights = Set.of(
            CorrectionAction.RESTORE_KEY, CorrectionAction.SET_APPROVAL_RULE, CorrectionAction.SET_TRANSFER_RULE);
        // Declines come first. A key's correction ends that key's requests, and a later decline could no longer bar the
        // transfer id.
        final Predicate<Correction> isDecline =
            (it) -> CorrectionAction.DECLINE_APPROVAL == it.action() && declinedIds.contains(it.number("approvalId"));
        final List<Correction> all = new ArrayList<>(states.values().stream().filter(isDecline).toList());
        states.values().removeIf(isDecline);
        all.addAll(states((action) -> CorrectionAction.REVOKE_KEY == action));
        all.addAll(creations);
        all.addAll(states(rights::contains));
        all.addAll(cancels.values());
        all.addAll(money.finish());
        all.addAll(states((action) ->
            CorrectionAction.REVOKE_KEY != action && !rights.contains(action) && !LAST.contains(action)));
        all.addAll(statuses.finish());
        LAST.forEach((last) -> all.addAll(states(last::equals)));
        return all;
    }

    private List<Correction> states(final Predicate<CorrectionAction> which)
    {
        return states.values().stream().filter((state) -> which.test(state.action())).toList();
    }
}
