package io.lockstep.settlement.loss;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ApiKeyRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.FeesRequest;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.InstrumentUpdateRequest;
import io.lockstep.client.TransferRequest;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.settlement.operations.OperationKeys;
import io.lockstep.settlement.source.SettlementEvent;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.ToLongBiFunction;

/** The kinds of corrections, each with the command that carries it out. */
enum CorrectionAction
{
    RAISE_IDS((to, it) -> to.closeExchange(ClosureReason.RESTORE, it.number("idFloor"))),
    CREATE_ASSET((to, it) -> to.createAsset(it.integer("assetId"), it.integer("scale"), it.subject())),
    CREATE_MARKET((to, it) -> to.createInstrument(instrument(it))),
    CREATE_ACCOUNT((to, it) -> to.createAccount(it.accountId(), it.integer("feeGroupId"))),
    CANCEL_ORDER((to, it) -> to.cancelOrder(it.accountId(), it.integer("instrumentId"), it.number("orderId"), null)),
    DEPOSIT((to, it) -> to.deposit(it.accountId(), it.integer("assetId"), it.number("units"), it.transferId())),
    WITHDRAW((to, it) -> to.withdraw(it.accountId(), it.integer("assetId"), it.number("units"), it.transferId())),
    HOLD_WITHDRAWAL((to, it) ->
        to.holdWithdrawal(it.accountId(), it.integer("assetId"), it.number("units"), it.transferId())),
    SETTLE_WITHDRAWAL((to, it) -> to.completeWithdrawal(it.accountId(), it.transferId(), true)),
    RELEASE_WITHDRAWAL((to, it) -> to.completeWithdrawal(it.accountId(), it.transferId(), false)),
    TRANSFER((to, it) -> to.transfer(new TransferRequest().accountId(it.accountId())
        .toAccountId(it.number("toAccountId")).assetId(it.integer("assetId")).amount(it.number("units"))
        .transferId(it.transferId()))),
    ADJUST(CorrectionAction::adjust),
    /** An adjustment by what an account has gained or lost in trades and fees. */
    SETTLE_TRADES(CorrectionAction::adjust),
    UPDATE_ACCOUNT((to, it) -> to.updateAccount(new AccountRequest().accountId(it.accountId())
        .feeGroupId(it.integer("feeGroupId")).accountStatus(AccountStatus.valueOf(it.text("status"))))),
    SET_MARKET_STATUS((to, it) ->
        to.setInstrumentStatus(it.integer("instrumentId"), InstrumentStatus.valueOf(it.text("status")))),
    HALT_TRADING((to, it) -> to.haltTrading()),
    SET_FEES((to, it) -> to.setFees(new FeesRequest().feeGroupId(it.integer("feeGroupId"))
        .instrumentId(it.integer("instrumentId")).makerFeePpm(it.integer("makerFeePpm"))
        .takerFeePpm(it.integer("takerFeePpm")))),
    SET_ORDER_RATES((to, it) ->
        to.setOrderRates(it.accountId(), it.integer("ordersPer10Seconds"), it.integer("ordersPerDay"))),
    SET_ORDER_LIMITS((to, it) -> to.setOrderLimits(it.integer("instrumentId"), it.integer("maxOrders"),
        it.integer("maxAlgoOrders"), it.integer("maxIcebergOrders"), it.integer("maxOrderLists"),
        it.integer("maxAmendments"))),
    SET_FILL_LIMIT((to, it) -> to.setFillLimit(it.integer("instrumentId"), it.integer("maxFills"))),
    UPDATE_MARKET((to, it) -> to.updateInstrument(new InstrumentUpdateRequest().instrumentId(it.integer("instrumentId"))
        .tickSize(it.number("tickSize")).minPrice(it.number("minPrice")).maxPrice(it.number("maxPrice"))
        .lotSize(it.number("lotSize")).minQuantity(it.number("minQuantity")).maxQuantity(it.number("maxQuantity"))
        .minNotional(it.number("minNotional")).maxNotional(it.number("maxNotional"))
        .maxOpenOrders(it.integer("maxOpenOrders")).priceBandBps(it.integer("priceBandBps")))),
    /** The price of the last lost trade, or a later one that an operator had set. */
    SET_REFERENCE_PRICE((to, it) -> to.setReferencePrice(it.integer("instrumentId"), it.number("price"))),
    SET_APPROVAL_RULE((to, it) ->
        to.setApprovalRule(it.integer("assetId"), it.number("adjustmentsAbove"), it.number("withdrawalsAbove"))),
    SET_TRANSFER_RULE((to, it) ->
        to.setTransferRule(it.integer("assetId"), it.number("depositsAbove"), it.number("transfersAbove"))),
    SET_FENCE((to, it) -> to.setPayoutFence(true)),
    SET_FEATURE_LEVEL((to, it) -> to.setFeatureLevel(it.integer("featureLevel"))),
    SET_MAKER_PROTECTION((to, it) -> to.setMakerProtection(
        it.accountId(), it.integer("instrumentId"), it.number("maxQuantity"), it.number("intervalNs"))),
    /**
     * {@link CorrectionApplier} builds this command, because the timeout of the switch depends on the cluster's time.
     */
    SET_DEAD_MANS_SWITCH(null),
    /** Its subject is the key's name. That is URL-encoded, because a principal's id may have a comma. */
    SET_MESSAGE_LIMIT((to, it) -> to.setMessageLimit(
        URLDecoder.decode(it.subject(), StandardCharsets.US_ASCII), it.integer("messagesPerSecond"))),
    /** Its subject is the name of a {@link LimitKind}. */
    SET_LIMIT((to, it) ->
        to.setLimit(LimitKind.valueOf(it.subject()), it.number(LimitKind.valueOf(it.subject()).field()))),
    REPEAT_REJECT(CorrectionAction::repeatReject),
    DECLINE_APPROVAL((to, it) -> to.decideApproval(it.number("approvalId"), false)),
    REVOKE_KEY((to, it) -> to.revokeApiKey(
        HexFormat.fromHexDigitsToLong(it.text("digest"), 0, 16),
        HexFormat.fromHexDigitsToLong(it.text("digest"), 16, 32))),
    /** This command is built from the lost event, because the sealed key must not appear in the list of corrections. */
    RESTORE_KEY(null),
    /** The record is known to be incomplete. An operator makes up for that, and waives the correction. */
    RECONCILE(null),
    /** The source lacks fields of the command. An operator sends it, and waives the correction. */
    CREATE_MARKET_BY_HAND(null);

    private final ToLongBiFunction<ExchangeCommands, Correction> command;

    CorrectionAction(final ToLongBiFunction<ExchangeCommands, Correction> command)
    {
        this.command = command;
    }

    /**
     * @param event the lost event; only {@link #RESTORE_KEY} needs it.
     * @return the command's correlation id, or a negative value if it was not sent.
     */
    long send(final ExchangeCommands to, final Correction correction, final SettlementEvent event)
    {
        if (RESTORE_KEY == this)
        {
            return to.putApiKey(new ApiKeyRequest().restore(new EventView().wrap(event.buffer(), 0).apiKeyChanged()));
        }
        return command.applyAsLong(to, correction);
    }

    /**
     * Repeats the reject of a withdrawal whose Kafka record had no timestamp, because a duplicate of that record would
     * look new. The withdrawal is sent with a stale time, and the cluster stores the reject under the record's
     * idempotency key.
     */
    private static long repeatReject(final ExchangeCommands to, final Correction it)
    {
        final long staleTimeNs = 1;
        final int assetId = it.integer("assetId");
        return to.idempotent(
            OperationKeys.of(false, it.accountId(), assetId, it.number("units"), it.transferId(), staleTimeNs),
            (keyed) -> keyed.withdraw(it.accountId(), assetId, it.number("units"), it.transferId(), staleTimeNs));
    }

    private static long adjust(final ExchangeCommands to, final Correction it)
    {
        return to.adjustBalance(
            it.accountId(), it.integer("assetId"), it.number("units"), it.transferId(), it.text("note"));
    }

    private static InstrumentRequest instrument(final Correction it)
    {
        return new InstrumentRequest().instrumentId(it.integer("instrumentId")).symbol(it.subject())
            .baseAssetId(it.integer("baseAssetId")).quoteAssetId(it.integer("quoteAssetId"))
            .priceScale(it.integer("priceScale")).quantityScale(it.integer("quantityScale"))
            .tickSize(it.number("tickSize")).minPrice(it.number("minPrice")).maxPrice(it.number("maxPrice"))
            .lotSize(it.number("lotSize")).minQuantity(it.number("minQuantity")).maxQuantity(it.number("maxQuantity"))
            .minNotional(it.number("minNotional")).maxNotional(it.number("maxNotional"))
            .referencePrice(it.number("referencePrice")).maxOpenOrders(it.integer("maxOpenOrders"))
            .makerFeePpm(it.integer("makerFeePpm")).takerFeePpm(it.integer("takerFeePpm"))
            .priceBandBps(it.integer("priceBandBps")).instrumentStatus(InstrumentStatus.valueOf(it.text("status")));
    }
}
