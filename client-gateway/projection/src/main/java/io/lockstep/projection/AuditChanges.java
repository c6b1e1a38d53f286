package io.lockstep.projection;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.client.SetDiskGuardDecoder;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Describes the events that change more than orders, for the audit export and for the gateway's audit route. Exports
 * are reproducible, so the description of a released event must never change. Stateless.
 */
public final class AuditChanges
{
    /** The bits of an API key's permissions, from the lowest. */
    private static final List<String> PERMISSIONS = List.of("READ", "TRADE", "CASHIER", "ADMIN", "SUPPORT", "SBE");
    private static final long NO_THRESHOLD = ApprovalRuleChangedDecoder.adjustmentsAboveNullValue();
    private static final int NS_DIGITS_OF_MS = 6;

    private AuditChanges()
    {
    }

    /**
     * Returns the event's name under {@code event}, followed by its fields. A value is a string, a number, a boolean or
     * null. A field that holds an API key's id is named {@code apiKey} or ends in {@code By}, so that it can be masked.
     *
     * @param names has every asset and instrument that the event refers to.
     * @return null for any other event.
     */
    public static Map<String, Object> describe(final EventView view, final ReferenceData names)
    {
        final Change change = switch (view.type())
        {
            case ASSET_CREATED -> new Change("AssetCreated")
                .with("asset", view.asset().code())
                .with("scale", view.asset().scale());
            case INSTRUMENT_CREATED -> new Change("InstrumentCreated")
                .with("symbol", view.instrument().symbol());
            case INSTRUMENT_UPDATED -> rules(view.instrumentUpdated(), names);
            case INSTRUMENT_STATUS_CHANGED -> status(view.instrumentStatus(), names);
            case ACCOUNT_CREATED -> account(
                "AccountCreated", view.account().accountId(), view.account().feeGroupId(),
                view.account().accountStatus());
            case ACCOUNT_CHANGED -> account(
                "AccountChanged", view.accountChanged().accountId(), view.accountChanged().feeGroupId(),
                view.accountChanged().accountStatus());
            case FEES_CHANGED -> fees(view.fees(), names);
            case ORDER_RATES_CHANGED -> rates(view.orderRates());
            case ORDER_LIMITS_CHANGED -> limits(view.orderLimits(), names);
            case API_KEY_CHANGED -> new Change("ApiKeyChanged")
                .with("action", view.apiKeyChanged().action().name())
                .with("apiKey", view.apiKeyChanged().name())
                .with("accountId", view.apiKeyChanged().accountId())
                .with("permissions", permissions(view.apiKeyChanged().permissions()));
            case API_KEY_REVOKED -> new Change("ApiKeyRevoked")
                .with("apiKey", view.apiKeyRevoked().name())
                .with("accountId", view.apiKeyRevoked().accountId());
            case CLOSURE_CHANGED -> closure(view.closure());
            case APPROVAL_RULE_CHANGED -> rule(view.approvalRule(), names.asset(view.approvalRule().assetId()));
            case APPROVAL_CHANGED -> approval(view.approval(), names);
            case BALANCE_CHANGED -> balance(view.balance(), names);
            case COMMAND_ATTRIBUTED -> AuditEvent.isAudited(view) ? setting(view.attribution(), names) : null;
            case GENESIS_RECORDED, ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, TRADE,
                COMMAND_REJECTED, STATE_HASH_TAKEN, ORDER_REPLACED, ORDER_MOVED, ORDER_LIST_CREATED, ORDER_HOLD_RAISED,
                ORDER_PENDING, ORDER_RENAMED, ORDER_FOLLOWING, ORDER_OPTIONS_SET, ORDER_PEGGED,
                SELF_TRADE_PREVENTED, CANCEL_REQUESTED, LISTEN_KEY_CHANGED, SKIPPABLE -> null;
        };

        return null == change ? null : change.fields;
    }

    /** Null if the event only attributes its command. */
    private static Change setting(final CommandAttributedDecoder event, final ReferenceData names)
    {
        if (CommandAttributedDecoder.maxQuantityNullValue() != event.maxQuantity())
        {
            if (SetDiskGuardDecoder.TEMPLATE_ID == event.refTemplateId())
            {
                return new Change("DiskGuardChanged").with("diskFull", 0 == event.maxQuantity());
            }
            final Instrument market = names.instrument(event.instrumentId());
            return new Change("MakerProtectionChanged")
                .with("accountId", event.accountId())
                .with("symbol", market.symbol())
                .with("maxQuantity", decimal(event.maxQuantity(), market.quantityScale()))
                .with("intervalMs", decimal(event.intervalNs(), NS_DIGITS_OF_MS));
        }
        if (CommandAttributedDecoder.deadlineNsNullValue() != event.deadlineNs())
        {
            final boolean isEverywhere = CommandAttributedDecoder.instrumentIdNullValue() == event.instrumentId();
            return new Change("DeadMansSwitchChanged")
                .with("accountId", event.accountId())
                .with("symbol", isEverywhere ? null : names.instrument(event.instrumentId()).symbol())
                .with("deadline", 0 == event.deadlineNs() ? null : TimeUnit.NANOSECONDS.toMillis(event.deadlineNs()));
        }
        if (CommandAttributedDecoder.limitCodeNullValue() != event.limitCode())
        {
            final LimitKind kind = LimitKind.find(event.limitCode());
            return null == kind ?
                new Change("LimitChanged").with("limitCode", event.limitCode()).with("value", event.limitValue()) :
                new Change(kind.auditEvent()).with(kind.field(), event.limitValue());
        }
        if (CommandAttributedDecoder.messagesPerSecondNullValue() != event.messagesPerSecond())
        {
            return new Change("MessageLimitChanged")
                .with("keyName", event.keyName().isEmpty() ? null : event.keyName())
                .with("messagesPerSecond", event.messagesPerSecond());
        }
        if (CommandAttributedDecoder.barFingerprintNullValue() != event.barFingerprint())
        {
            return new Change("CommandBarChanged")
                .with("fingerprint", 0 == event.barFingerprint() ? null : Long.toHexString(event.barFingerprint()));
        }

        return CommandAttributedDecoder.featureLevelNullValue() == event.featureLevel() ? null :
            new Change("FeatureLevelRaised").with("featureLevel", event.featureLevel());
    }

    private static Change rules(final InstrumentUpdatedDecoder event, final ReferenceData names)
    {
        final Instrument market = names.instrument(event.instrumentId());
        final Change change = new Change("InstrumentUpdated").with("symbol", market.symbol());
        if (InstrumentUpdatedDecoder.newReferencePriceNullValue() != event.newReferencePrice())
        {
            change.with("referencePrice", decimal(event.newReferencePrice(), market.priceScale()));
        }

        return change
            .with("tickSize", decimal(event.tickSize(), market.priceScale()))
            .with("minPrice", decimal(event.minPrice(), market.priceScale()))
            .with("maxPrice", decimal(event.maxPrice(), market.priceScale()))
            .with("lotSize", decimal(event.lotSize(), market.quantityScale()))
            .with("minQuantity", decimal(event.minQuantity(), market.quantityScale()))
            .with("maxQuantity", decimal(event.maxQuantity(), market.quantityScale()))
            .with("minNotional", decimal(event.minNotional(), market.quote().scale()))
            .with("maxNotional", decimal(event.maxNotional(), market.quote().scale()))
            .with("maxOpenOrders", event.maxOpenOrders())
            .with("priceBandBps", event.priceBandBps());
    }

    private static Change status(final InstrumentStatusChangedDecoder event, final ReferenceData names)
    {
        return new Change("InstrumentStatusChanged")
            .with("symbol", names.instrument(event.instrumentId()).symbol())
            .with("oldStatus", event.oldStatus().name())
            .with("instrumentStatus", event.instrumentStatus().name());
    }

    private static Change account(final String name, final long accountId, final int feeGroupId, final Enum<?> status)
    {
        return new Change(name)
            .with("accountId", accountId)
            .with("feeGroupId", feeGroupId)
            .with("accountStatus", status.name());
    }

    private static Change fees(final FeesChangedDecoder event, final ReferenceData names)
    {
        final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == event.instrumentId();

        return new Change("FeesChanged")
            .with("feeGroupId", event.feeGroupId())
            .with("symbol", isEverywhere ? null : names.instrument(event.instrumentId()).symbol())
            .with("makerFeePpm", event.makerFeePpm())
            .with("takerFeePpm", event.takerFeePpm());
    }

    private static Change rates(final OrderRatesChangedDecoder event)
    {
        final Change change = new Change("OrderRatesChanged");
        if (OrderRatesChangedDecoder.accountIdNullValue() != event.accountId())
        {
            change.with("accountId", event.accountId());
        }

        return change
            .with("ordersPer10Seconds", event.ordersPer10Seconds())
            .with("ordersPerDay", event.ordersPerDay());
    }

    private static Change limits(final OrderLimitsChangedDecoder event, final ReferenceData names)
    {
        final boolean isEverywhere = OrderLimitsChangedDecoder.instrumentIdNullValue() == event.instrumentId();
        final Change change = new Change("OrderLimitsChanged")
            .with("symbol", isEverywhere ? null : names.instrument(event.instrumentId()).symbol())
            .with("maxOrders", event.maxOrders())
            .with("maxAlgoOrders", event.maxAlgoOrders())
            .with("maxIcebergOrders", event.maxIcebergOrders())
            .with("maxOrderLists", event.maxOrderLists())
            .with("maxAmendments", event.maxAmendments());

        return OrderLimitsChangedDecoder.maxFillsNullValue() == event.maxFills() ? change :
            change.with("maxFills", event.maxFills());
    }

    private static Change closure(final ClosureChangedDecoder event)
    {
        if (SiteChange.NULL_VAL == event.siteChange())
        {
            return new Change("ClosureChanged").with("closure", event.reason().name()).with("idFloor", event.idFloor());
        }
        final Change change = new Change("SiteChanged")
            .with("siteChange", event.siteChange().name())
            .with("siteEpoch", event.siteEpoch());

        return ClosureChangedDecoder.accountIdNullValue() == event.accountId() ? change :
            change.with("accountId", event.accountId()).with("transferId", event.transferId());
    }

    private static Change rule(final ApprovalRuleChangedDecoder event, final Asset asset)
    {
        final Change change =
            rule(new Change("ApprovalRuleChanged"), asset, event.adjustmentsAbove(), event.withdrawalsAbove());

        return NO_THRESHOLD == event.depositsAbove() && NO_THRESHOLD == event.transfersAbove() ? change :
            transferRule(change, asset, event.depositsAbove(), event.transfersAbove());
    }

    private static Change rule(
        final Change change, final Asset asset, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        return change
            .with("asset", asset.code())
            .with("adjustmentsAbove", threshold(adjustmentsAbove, asset))
            .with("withdrawalsAbove", threshold(withdrawalsAbove, asset));
    }

    private static Change transferRule(
        final Change change, final Asset asset, final long depositsAbove, final long transfersAbove)
    {
        return change
            .with("asset", asset.code())
            .with("depositsAbove", threshold(depositsAbove, asset))
            .with("transfersAbove", threshold(transfersAbove, asset));
    }

    private static String threshold(final long amount, final Asset asset)
    {
        return NO_THRESHOLD == amount ? null : decimal(amount, asset.scale());
    }

    private static Change approval(final ApprovalChangedDecoder event, final ReferenceData names)
    {
        final ApprovalDecoder approval = event.approval();
        final Asset asset = names.asset(approval.assetId());
        final Change change = new Change("ApprovalChanged")
            .with("approvalId", approval.approvalId())
            .with("kind", approval.kind().name())
            .with("status", approval.status().name())
            .with("requestedBy", approval.requestedBy());

        return switch (approval.kind())
        {
            case KEY -> change.with("apiKey", approval.reason());
            case RULE -> rule(change, asset, approval.amount(), approval.withdrawalsAbove());
            case TRANSFER_RULE -> transferRule(change, asset, event.depositsAbove(), event.transfersAbove());
            case FENCE -> change;
            default -> change
                .with("accountId", approval.accountId())
                .with("asset", asset.code())
                .with("amount", decimal(approval.amount(), asset.scale()))
                .with("transferId", approval.transferId())
                .withPositive("toAccountId", event.toAccountId());
        };
    }

    private static Change balance(final BalanceChangedDecoder event, final ReferenceData names)
    {
        final Asset asset = names.asset(event.assetId());

        return new Change("BalanceChanged")
            .with("reason", event.reason().name())
            .with("accountId", event.accountId())
            .with("asset", asset.code())
            .with("available", decimal(event.availableDelta(), asset.scale()))
            .with("held", decimal(event.heldDelta(), asset.scale()))
            .with("transferId", event.transferId())
            .with("note", event.note())
            .withPositive("siteEpoch", event.siteEpoch());
    }

    private static String permissions(final int bits)
    {
        return IntStream.range(0, PERMISSIONS.size()).filter((bit) -> 0 != (bits & 1 << bit))
            .mapToObj(PERMISSIONS::get).collect(Collectors.joining(","));
    }

    private static String decimal(final long mantissa, final int scale)
    {
        return BigDecimal.valueOf(mantissa, scale).toPlainString();
    }

    private static final class Change
    {
        private final Map<String, Object> fields = new LinkedHashMap<>();

        private Change(final String event)
        {
            fields.put("event", event);
        }

        /**
         * Adds a field only if it is positive. This is for a field that was appended to the schema, which events of
         * earlier releases lack.
         */
        private Change withPositive(final String name, final long value)
        {
            return value > 0 ? with(name, value) : this;
        }

        private Change with(final String name, final Object value)
        {
            fields.put(name, value);
            return this;
        }
    }
}
