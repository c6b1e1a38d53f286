package io.lockstep.service.ingress;

import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.AssetQueryDecoder;
import io.lockstep.sbe.client.AssetQueryEncoder;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.client.BalanceQueryDecoder;
import io.lockstep.sbe.client.BeginEpochDecoder;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelConnectionOrdersDecoder;
import io.lockstep.sbe.client.CancelConnectionOrdersEncoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.ChangeListenKeyDecoder;
import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.ClaimRestoreDecoder;
import io.lockstep.sbe.client.ClaimRestoreEncoder;
import io.lockstep.sbe.client.CloseExchangeDecoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.ConfirmHoldsDecoder;
import io.lockstep.sbe.client.ConfirmHoldsEncoder;
import io.lockstep.sbe.client.CreateAccountDecoder;
import io.lockstep.sbe.client.CreateAssetDecoder;
import io.lockstep.sbe.client.CreateInstrumentDecoder;
import io.lockstep.sbe.client.DecideApprovalDecoder;
import io.lockstep.sbe.client.DecideApprovalEncoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.GenesisAtLevelDecoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.GenesisDecoder;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.sbe.client.InstrumentQueryDecoder;
import io.lockstep.sbe.client.InstrumentQueryEncoder;
import io.lockstep.sbe.client.ListedOrderDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.OpenExchangeDecoder;
import io.lockstep.sbe.client.OrderFieldsCommandDecoder;
import io.lockstep.sbe.client.OrderOptionsDecoder;
import io.lockstep.sbe.client.OrderQueryDecoder;
import io.lockstep.sbe.client.PutApiKeyDecoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RejectRequestDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.ReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.ResumeTradingDecoder;
import io.lockstep.sbe.client.RevokeApiKeyDecoder;
import io.lockstep.sbe.client.SetApprovalRuleDecoder;
import io.lockstep.sbe.client.SetApprovalRuleEncoder;
import io.lockstep.sbe.client.SetCommandBarDecoder;
import io.lockstep.sbe.client.SetDiskGuardDecoder;
import io.lockstep.sbe.client.SetFeatureLevelDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.SetFillLimitDecoder;
import io.lockstep.sbe.client.SetFillLimitEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusDecoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.client.SetLimitDecoder;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.client.SetMakerProtectionDecoder;
import io.lockstep.sbe.client.SetMakerProtectionEncoder;
import io.lockstep.sbe.client.SetMessageLimitDecoder;
import io.lockstep.sbe.client.SetMessageLimitEncoder;
import io.lockstep.sbe.client.SetOrderLimitsDecoder;
import io.lockstep.sbe.client.SetOrderLimitsEncoder;
import io.lockstep.sbe.client.SetOrderRatesDecoder;
import io.lockstep.sbe.client.SetOrderRatesEncoder;
import io.lockstep.sbe.client.SetPayoutFenceDecoder;
import io.lockstep.sbe.client.SetReferencePriceDecoder;
import io.lockstep.sbe.client.SetReferencePriceEncoder;
import io.lockstep.sbe.client.SetTransferRuleDecoder;
import io.lockstep.sbe.client.SetTransferRuleEncoder;
import io.lockstep.sbe.client.SettlementAckDecoder;
import io.lockstep.sbe.client.StandbyAckDecoder;
import io.lockstep.sbe.client.StateHashRequestDecoder;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.UnlockKeysDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.UpdateInstrumentDecoder;
import io.lockstep.sbe.client.UpdateInstrumentEncoder;
import io.lockstep.sbe.client.WithdrawDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ListenKeyAction;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.session.Principal;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.Objects;
import java.util.function.Consumer;

import static io.lockstep.service.ingress.AdminFields.instrumentIdOrAll;
import static io.lockstep.service.ingress.AdminFields.isKnownFlag;
import static io.lockstep.service.ingress.AdminFields.isTrue;
import static io.lockstep.service.ingress.AdminFields.knownLevel;
import static io.lockstep.service.ingress.CommandRow.administration;
import static io.lockstep.service.ingress.CommandRow.command;
import static io.lockstep.service.ingress.CommandRow.envelope;
import static io.lockstep.service.ingress.CommandScript.FUNDS;
import static io.lockstep.service.ingress.CommandScript.INSTRUMENT;
import static io.lockstep.service.ingress.CommandScript.MAKER;
import static io.lockstep.service.ingress.CommandScript.NULL;
import static io.lockstep.service.ingress.CommandScript.PRICE;
import static io.lockstep.service.ingress.CommandScript.QUOTE;
import static io.lockstep.service.ingress.CommandScript.TAKER;
import static io.lockstep.service.ingress.DeduplicationRule.ABSENT;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.CHANGE;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.COMPLETION;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.KEY;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.MONEY;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.MOVE;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.NONE;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.ORDER;
import static io.lockstep.service.ingress.DeduplicationRule.Scope.QUOTES;
import static io.lockstep.service.session.Role.ADMIN;
import static io.lockstep.service.session.Role.BRIDGE;
import static io.lockstep.service.session.Role.CASHIER;
import static io.lockstep.service.session.Role.GATEWAY;
import static io.lockstep.service.session.Role.NODE;
import static io.lockstep.service.session.Role.TRADER;

/**
 * The commands of the client protocol, one {@link CommandRow} each. The warm-up applies the samples in the order of the
 * rows. A command without a sample depends on other commands, and is a step of {@link CommandScript}.
 */
public enum CommandKind
{
    NEW_ORDER(command(NewOrderDecoder::new, TRADER, GATEWAY)
        .account(NewOrderDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, NewOrderDecoder.requestTimeNsEncodingOffset(),
            NewOrderDecoder.clientOrderIdEncodingOffset())
        .handler((in) -> in.orders.newOrder())),
    NEW_ORDER_AGAIN(command(NewOrderAgainDecoder::new, TRADER, GATEWAY).level(1)
        .account(NewOrderAgainDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, NewOrderAgainDecoder.requestTimeNsEncodingOffset(),
            NewOrderAgainDecoder.clientOrderIdEncodingOffset())
        .handler((in) -> in.orders.newOrder())),
    CANCEL_ORDER(command(CancelOrderDecoder::new, TRADER, GATEWAY)
        .account(CancelOrderDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(CHANGE, CancelOrderDecoder.requestTimeNsEncodingOffset(),
            CancelOrderDecoder.origClientOrderIdEncodingOffset())
        .handler((in) -> in.orders.cancelOrder())),
    REPLACE_ORDER(command(ReplaceOrderDecoder::new, TRADER, GATEWAY)
        .account(ReplaceOrderDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, ReplaceOrderDecoder.requestTimeNsEncodingOffset(),
            ReplaceOrderDecoder.clientOrderIdEncodingOffset())
        .handler((in) -> in.orders.replaceOrder())),
    AMEND_ORDER_QUANTITY(command(AmendOrderQuantityDecoder::new, TRADER, GATEWAY)
        .account(AmendOrderQuantityDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, AmendOrderQuantityDecoder.requestTimeNsEncodingOffset(),
            AmendOrderQuantityDecoder.origClientOrderIdEncodingOffset())
        .handler((in) -> in.orders.amendOrder())),
    AMEND_AND_RENAME_ORDER(command(AmendAndRenameOrderDecoder::new, TRADER, GATEWAY).level(1)
        .account(AmendAndRenameOrderDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, AmendAndRenameOrderDecoder.requestTimeNsEncodingOffset(),
            AmendAndRenameOrderDecoder.origClientOrderIdEncodingOffset())
        .handler((in) -> in.orders.amendOrder())),
    MOVE_ORDER(command(MoveOrderDecoder::new, TRADER, GATEWAY)
        .account(MoveOrderDecoder.accountIdEncodingOffset())
        .deduplicated(MOVE, MoveOrderDecoder.requestTimeNsEncodingOffset(),
            MoveOrderDecoder.origClientOrderIdEncodingOffset())
        .handler((in) -> in.orders.moveOrder())),
    REPLACE_QUOTES(command(ReplaceQuotesDecoder::new, TRADER, GATEWAY).level(7)
        .account(ReplaceQuotesDecoder.accountIdEncodingOffset())
        .deduplicated(QUOTES, ReplaceQuotesDecoder.requestTimeNsEncodingOffset(), ABSENT)
        .handler((in) -> in.quotes.apply(in.decoder, in.decoder.buffer()))),
    MASS_CANCEL(command(MassCancelDecoder::new, TRADER, GATEWAY)
        .account(MassCancelDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, MassCancelDecoder.requestTimeNsEncodingOffset(), ABSENT)
        .handler((in) -> in.answer(in.orders.massCancel()))),
    NEW_ORDER_LIST(command(NewOrderListDecoder::new, TRADER, GATEWAY).level(1)
        .account(NewOrderListDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, NewOrderListDecoder.requestTimeNsEncodingOffset(),
            NewOrderListDecoder.clientListIdEncodingOffset())
        .handler((in) -> in.orders.newOrderList())),
    NEW_LINKED_ORDERS(command(NewLinkedOrdersDecoder::new, TRADER, GATEWAY).level(3)
        .account(NewLinkedOrdersDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, NewLinkedOrdersDecoder.requestTimeNsEncodingOffset(),
            NewLinkedOrdersDecoder.clientListIdEncodingOffset())
        .handler((in) -> in.orders.newLinkedOrders())),
    CANCEL_ORDER_LIST(command(CancelOrderListDecoder::new, TRADER, GATEWAY).level(1)
        .account(CancelOrderListDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(CHANGE, CancelOrderListDecoder.requestTimeNsEncodingOffset(),
            CancelOrderListDecoder.clientListIdEncodingOffset())
        .handler((in) -> in.orders.cancelOrderList())),
    NEW_TRAILING_STOP(command(NewTrailingStopDecoder::new, TRADER, GATEWAY).level(2)
        .account(NewTrailingStopDecoder.accountIdEncodingOffset()).takesOptions()
        .deduplicated(ORDER, NewTrailingStopDecoder.requestTimeNsEncodingOffset(),
            NewTrailingStopDecoder.orderEncodingOffset() + ListedOrderDecoder.clientOrderIdEncodingOffset())
        .handler((in) -> in.orders.newTrailingStop())),
    CANCEL_ALL_AFTER(command(CancelAllAfterDecoder::new, TRADER, GATEWAY).level(1)
        .account(CancelAllAfterDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, CancelAllAfterDecoder.requestTimeNsEncodingOffset(), ABSENT)
        .decoded((in, message) -> in.answer(in.settings.onCancelAllAfter(message, in.orders.cancelAllAfter())))),
    CANCEL_CONNECTION_ORDERS(command(CancelConnectionOrdersDecoder::new, TRADER, GATEWAY).level(8)
        .account(CancelConnectionOrdersDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, CancelConnectionOrdersDecoder.requestTimeNsEncodingOffset(), ABSENT)
        .answered((core, message) -> core.cancelConnectionOrders(message.accountId(), message.connectionId()))
        .sample((script) -> script.begin(new CancelConnectionOrdersEncoder()).accountId(CommandScript.MAKER))),
    SET_MAKER_PROTECTION(command(SetMakerProtectionDecoder::new, TRADER, GATEWAY).level(8)
        .account(SetMakerProtectionDecoder.accountIdEncodingOffset())
        .deduplicated(CHANGE, SetMakerProtectionDecoder.requestTimeNsEncodingOffset(), ABSENT)
        .decoded((in, message) -> in.answer(in.settings.setMakerProtection(message)))
        .sample((script) ->
            script.begin(new SetMakerProtectionEncoder()).accountId(CommandScript.MAKER).instrumentId(INSTRUMENT))),
    ORDER_QUERY(command(OrderQueryDecoder::new, TRADER, GATEWAY)
        .account(OrderQueryDecoder.accountIdEncodingOffset())
        .deduplicated(NONE)
        .handler((in) -> in.orders.query())),
    CREATE_ACCOUNT(administration(CreateAccountDecoder::new).roles(CASHIER, ADMIN)
        .account(CreateAccountDecoder.accountIdEncodingOffset())
        .answered((core, message) -> core.createAccount(message.accountId(), message.feeGroupId()))),
    DEPOSIT(command(DepositDecoder::new, CASHIER)
        .account(DepositDecoder.accountIdEncodingOffset())
        .deduplicated(MONEY, DepositDecoder.requestTimeNsEncodingOffset(), DepositDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.deposit(message))),
    WITHDRAW(command(WithdrawDecoder::new, CASHIER)
        .account(WithdrawDecoder.accountIdEncodingOffset())
        .deduplicated(MONEY, WithdrawDecoder.requestTimeNsEncodingOffset(), WithdrawDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.withdraw(message))),
    UPDATE_ACCOUNT(administration(UpdateAccountDecoder::new)
        .account(UpdateAccountDecoder.accountIdEncodingOffset())
        .decoded((in, message) -> in.answer(in.accounts.update(message)))
        .sample((script) -> script.begin(new UpdateAccountEncoder())
            .accountId(TAKER).feeGroupId(1).accountStatus(AccountStatus.NULL_VAL))),
    TRANSFER(command(TransferDecoder::new, CASHIER)
        .account(TransferDecoder.accountIdEncodingOffset())
        .deduplicated(MONEY, TransferDecoder.requestTimeNsEncodingOffset(), TransferDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.transfer(message))),
    HOLD_WITHDRAWAL(command(HoldWithdrawalDecoder::new, CASHIER)
        .account(HoldWithdrawalDecoder.accountIdEncodingOffset())
        .deduplicated(MONEY, HoldWithdrawalDecoder.requestTimeNsEncodingOffset(),
            HoldWithdrawalDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.holdWithdrawal(message))),
    COMPLETE_WITHDRAWAL(command(CompleteWithdrawalDecoder::new, CASHIER)
        .account(CompleteWithdrawalDecoder.accountIdEncodingOffset())
        .deduplicated(COMPLETION, CompleteWithdrawalDecoder.requestTimeNsEncodingOffset(),
            CompleteWithdrawalDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.completeWithdrawal(message))),
    ADJUST_BALANCE(command(AdjustBalanceDecoder::new, ADMIN)
        .account(AdjustBalanceDecoder.accountIdEncodingOffset())
        .deduplicated(MONEY, AdjustBalanceDecoder.requestTimeNsEncodingOffset(),
            AdjustBalanceDecoder.transferIdEncodingOffset())
        .decoded((in, message) -> in.accounts.adjustBalance(message))),
    BALANCE_QUERY(command(BalanceQueryDecoder::new, TRADER, GATEWAY, CASHIER)
        .account(BalanceQueryDecoder.accountIdEncodingOffset()).deduplicated(NONE)
        .handler((in) -> in.accounts.queryBalances(in.decoder.accountId()))),
    REPORT_QUERY(command(ReportQueryDecoder::new, TRADER, GATEWAY).level(8)
        .account(ReportQueryDecoder.accountIdEncodingOffset()).deduplicated(NONE)
        .decoded(CommandHandlers::queryReports)
        .sample((script) -> script.begin(new ReportQueryEncoder()).accountId(MAKER))),
    INSTRUMENT_QUERY(command(InstrumentQueryDecoder::new, TRADER, GATEWAY, CASHIER, ADMIN).level(9).deduplicated(NONE)
        .decoded((in, message) -> in.endQuery(in.referenceQueries.answer(message)))
        .sample((script) -> script.begin(new InstrumentQueryEncoder()).instrumentId(1))),
    ASSET_QUERY(command(AssetQueryDecoder::new, TRADER, GATEWAY, CASHIER, ADMIN).level(9).deduplicated(NONE)
        .decoded((in, message) -> in.endQuery(in.referenceQueries.answer(message)))
        .sample((script) -> script.begin(new AssetQueryEncoder()).assetId(1))),
    GENESIS(administration(GenesisDecoder::new)
        .deduplicated(NONE)
        .answered((core, message) -> core.genesis(message.chainId()))),
    GENESIS_AT_LEVEL(administration(GenesisAtLevelDecoder::new)
        .deduplicated(NONE)
        .answered((core, message) -> core.genesis(message.chainId(), knownLevel(message.featureLevel())))
        .sample((script) -> script.begin(new GenesisAtLevelEncoder()).chainId(1).featureLevel(FeatureLevel.LATEST))),
    SET_FEATURE_LEVEL(administration(SetFeatureLevelDecoder::new)
        .deduplicated(NONE)
        .decoded((in, message) -> in.answer(in.settings.setFeatureLevel(message)))),
    CREATE_ASSET(administration(CreateAssetDecoder::new)
        .answered((core, message) -> core.createAsset(AdminFields.asset(message)))),
    CREATE_INSTRUMENT(administration(CreateInstrumentDecoder::new)
        .answered((core, message) -> core.createInstrument(AdminFields.definition(message)))),
    HALT_TRADING(administration(HaltTradingDecoder::new).level(4)
        .answered((core, message) -> core.haltTrading())
        .blankSample()),
    UPDATE_INSTRUMENT(administration(UpdateInstrumentDecoder::new).level(7)
        .answered((core, message) -> core.updateInstrument(AdminFields.update(message)))
        .sample((script) -> script.begin(new UpdateInstrumentEncoder()).instrumentId(INSTRUMENT)
            .tickSize(NULL).minPrice(NULL).maxPrice(3 * PRICE).lotSize(NULL).minQuantity(NULL).maxQuantity(NULL)
            .maxNotional(NULL).maxOpenOrders(100).priceBandBps(5_000))),
    SET_REFERENCE_PRICE(administration(SetReferencePriceDecoder::new).level(8)
        .answered((core, message) -> core.setReferencePrice(message.instrumentId(), message.referencePrice()))
        .sample((script) ->
            script.begin(new SetReferencePriceEncoder()).instrumentId(INSTRUMENT).referencePrice(PRICE + 1))),
    RESUME_TRADING(administration(ResumeTradingDecoder::new).level(7)
        .answered((core, message) -> core.resumeTrading())
        .blankSample()),
    SET_INSTRUMENT_STATUS(administration(SetInstrumentStatusDecoder::new)
        .answered((core, message) ->
            core.setInstrumentStatus(message.instrumentId(), InstrumentStatus.of(message.instrumentStatusRaw())))
        .sample((script) -> script.begin(new SetInstrumentStatusEncoder())
            .instrumentId(INSTRUMENT).instrumentStatus(io.lockstep.sbe.common.InstrumentStatus.TRADING))),
    SET_FEES(administration(SetFeesDecoder::new)
        .answered((core, message) -> core.setFees(message.feeGroupId(),
            instrumentIdOrAll(message.instrumentId()), message.makerFeePpm(), message.takerFeePpm()))
        .sample((script) -> script.begin(new SetFeesEncoder())
            .feeGroupId(1).instrumentId(INSTRUMENT).makerFeePpm(500).takerFeePpm(1_500))),
    SET_ORDER_RATES(administration(SetOrderRatesDecoder::new).level(1)
        .answered((core, message) ->
            core.setOrderRates(message.accountId(), message.ordersPer10Seconds(), message.ordersPerDay()))
        .sample((script) -> script.begin(new SetOrderRatesEncoder())
            .accountId(TAKER).ordersPer10Seconds(1_000).ordersPerDay(1_000_000))),
    SET_ORDER_LIMITS(administration(SetOrderLimitsDecoder::new).level(6)
        .answered((core, message) ->
            core.setOrderLimits(instrumentIdOrAll(message.instrumentId()), AdminFields.limits(message)))
        .sample((script) -> script.begin(new SetOrderLimitsEncoder())
            .instrumentId(INSTRUMENT).maxAlgoOrders(10).maxAmendments(10))),
    SET_FILL_LIMIT(administration(SetFillLimitDecoder::new).level(8)
        .answered((core, message) -> core.setFillLimit(instrumentIdOrAll(message.instrumentId()), message.maxFills()))
        .sample((script) -> script.begin(new SetFillLimitEncoder()).instrumentId(INSTRUMENT).maxFills(1_000))),
    CLOSE_EXCHANGE(administration(CloseExchangeDecoder::new).level(7)
        .answered((core, message) -> core.closeExchange(ClosureReason.of(message.reasonRaw()), message.idFloor()))
        .sample((script) ->
            script.begin(new CloseExchangeEncoder()).reason(io.lockstep.sbe.common.ClosureReason.OPERATOR))),
    OPEN_EXCHANGE(administration(OpenExchangeDecoder::new).level(7)
        .answered((core, message) -> core.openExchange())
        .blankSample()),
    BEGIN_EPOCH(administration(BeginEpochDecoder::new).roles(NODE).level(8)
        .answered((core, message) -> core.beginEpoch(message.tokenDigest()))
        .sample(RejectCode.INVALID_COMBINATION, (script) -> script.begin(new BeginEpochEncoder()))),
    CLAIM_RESTORE(administration(ClaimRestoreDecoder::new).level(8)
        .decoded((in, message) -> in.answer(in.settings.claimRestore(message)))
        .sample(RejectCode.INVALID_REFERENCE_DATA, (script) -> script.begin(new ClaimRestoreEncoder()))),
    UNLOCK_KEYS(administration(UnlockKeysDecoder::new).level(8)
        .answered((core, message) -> core.unlockKeys())
        .blankSample()),
    SET_PAYOUT_FENCE(administration(SetPayoutFenceDecoder::new).roles(ADMIN, NODE).level(8)
        .answered((core, message) -> core.setPayoutFence(isTrue(message.fencedRaw()), isKnownFlag(message.fencedRaw())))
        .blankSample()),
    CONFIRM_HOLDS(administration(ConfirmHoldsDecoder::new).level(8)
        .account(ConfirmHoldsDecoder.accountIdEncodingOffset())
        .decoded((in, message) -> in.answer(in.accounts.confirmHolds(message)))
        .sample((script) -> script.begin(new ConfirmHoldsEncoder()).accountId(NULL))),
    STANDBY_ACK(command(StandbyAckDecoder::new, NODE).level(8)
        .deduplicated(NONE)
        .decoded((in, message) -> in.replies.fence().onStandbyAck(message.logPosition()))
        .blankSample()),
    SET_TRANSFER_RULE(administration(SetTransferRuleDecoder::new).level(8)
        .answered((core, message) ->
            core.setTransferRule(message.assetId(), message.depositsAbove(), message.transfersAbove()))
        .sample((script) ->
            script.begin(new SetTransferRuleEncoder()).assetId(QUOTE).depositsAbove(NULL).transfersAbove(NULL))),
    SET_APPROVAL_RULE(administration(SetApprovalRuleDecoder::new).level(7)
        .answered((core, message) ->
            core.setApprovalRule(message.assetId(), message.adjustmentsAbove(), message.withdrawalsAbove()))
        .sample((script) -> script.begin(new SetApprovalRuleEncoder())
            .assetId(QUOTE).adjustmentsAbove(FUNDS).withdrawalsAbove(FUNDS))),
    DECIDE_APPROVAL(administration(DecideApprovalDecoder::new).level(7)
        .answered((core, message) ->
            core.decideApproval(message.approvalId(), isTrue(message.approveRaw()), isKnownFlag(message.approveRaw())))
        .sample(RejectCode.UNKNOWN_APPROVAL,
            (script) -> script.begin(new DecideApprovalEncoder()).approvalId(1).approve(Bool.TRUE))),
    /** The sender needs the rights for the inner command. */
    ORDER_OPTIONS(envelope(OrderOptionsDecoder::new).level(6)),
    /** The sender needs the rights for the inner command. */
    ORDER_FIELDS_COMMAND(envelope(OrderFieldsCommandDecoder::new).level(8)),
    /** The sender needs the rights for the inner command. */
    ATTRIBUTED_COMMAND(envelope(AttributedCommandDecoder::new).level(4)),
    /** The sender needs one of these roles and the rights for the inner command. */
    IDEMPOTENT_COMMAND(envelope(IdempotentCommandDecoder::new).roles(GATEWAY, CASHIER, ADMIN).level(5)),
    REJECT_REQUEST(command(RejectRequestDecoder::new, GATEWAY).level(5)
        .deduplicated(KEY)
        .handler((in) -> in.deduplicator.onRejectRequest())),
    PUT_API_KEY(administration(PutApiKeyDecoder::new).roles(GATEWAY, ADMIN).level(7)
        .decoded((in, message) -> in.answer(in.apiKeys.put(message, in.attribution.requestedBy())))
        .sample((script) -> script.begin(new PutApiKeyEncoder())
            .accountId(MAKER).action(ApiKeyAction.IMPORT).name("scratch").sealedBytes(1))),
    CHANGE_LISTEN_KEY(administration(ChangeListenKeyDecoder::new).roles(GATEWAY).level(7)
        .account(ChangeListenKeyDecoder.accountIdEncodingOffset())
        .decoded((in, message) -> in.answer(in.apiKeys.changeListenKey(message)))
        .sample((script) -> script.begin(new ChangeListenKeyEncoder())
            .accountId(MAKER).keyVersion(1).action(ListenKeyAction.OPEN))),
    REVOKE_API_KEY(administration(RevokeApiKeyDecoder::new).roles(GATEWAY, ADMIN).level(7)
        .answered((core, message) -> core.revokeApiKey(message.digestHigh(), message.digestLow()))
        .blankSample()),
    SET_COMMAND_BAR(administration(SetCommandBarDecoder::new).level(8)
        .decoded((in, message) -> in.bars.set(message.fingerprint(), in.settings))
        .blankSample()),
    SET_MESSAGE_LIMIT(administration(SetMessageLimitDecoder::new).level(MessageLimit.FEATURE_LEVEL)
        .decoded((in, message) -> in.limiter.set(message, in.settings))
        .sample((script) -> script.begin(new SetMessageLimitEncoder()).messagesPerSecond(1_000).keyName("scratch"))),
    SET_LIMIT(administration(SetLimitDecoder::new).level(9)
        .decoded((in, message) -> in.answer(in.settings.setLimit(message)))
        .sample((script) -> script.begin(new SetLimitEncoder())
            .limitCode(LimitKind.TRANSFER_CAPACITY.value()).limitValue(5_000_000))),
    SET_DISK_GUARD(administration(SetDiskGuardDecoder::new).roles(NODE).level(9)
        .decoded((in, message) -> in.answer(in.settings.setDiskGuard(message)))
        .blankSample()),
    STATE_HASH_REQUEST(administration(StateHashRequestDecoder::new)
        .deduplicated(NONE)
        .handler(CommandHandlers::takeStateHash)
        .blankSample()),
    SETTLEMENT_ACK(command(SettlementAckDecoder::new, BRIDGE)
        .deduplicated(NONE)
        .decoded((in, message) -> in.events.acknowledge(message.eventSeq(), message.position())));

    static final int NO_ACCOUNT = -1;

    private static final CommandKind[] BY_TEMPLATE_ID = new CommandKind[1 << Byte.SIZE];

    public final int templateId;
    /** The lowest {@link FeatureLevel} at which the cluster accepts the command. */
    public final int featureLevel;
    /** The minimum body length in bytes. A longer body is accepted. */
    public final int blockLength;
    public final DeduplicationRule deduplication;
    /** Offset of the account id in its body, or {@link #NO_ACCOUNT}. */
    final int accountIdOffset;
    /** Null for an envelope. */
    final Consumer<CommandHandlers> handler;
    final CommandRow<?> row;
    private final int roleBits;

    static
    {
        for (final CommandKind kind : values())
        {
            BY_TEMPLATE_ID[kind.templateId] = kind;
        }
    }

    CommandKind(final CommandRow<?> row)
    {
        final MessageDecoderFlyweight message = row.decoder.get();
        this.row = row;
        templateId = message.sbeTemplateId();
        blockLength = message.sbeBlockLength();
        featureLevel = row.featureLevel;
        accountIdOffset = row.accountIdOffset;
        roleBits = row.roleBits;
        deduplication = Objects.requireNonNull(row.deduplication, name() + " needs a deduplication rule");
        handler = row.isEnvelope ? null : Objects.requireNonNull(row.handler, name() + " needs a handler");
    }

    /** The command with this template id, or null. */
    public static CommandKind of(final int templateId)
    {
        return templateId < BY_TEMPLATE_ID.length ? BY_TEMPLATE_ID[templateId] : null;
    }

    /** Whether another command follows it in the same message. */
    public boolean isEnvelope()
    {
        return null == handler;
    }

    /** Whether it is an envelope with the optional fields of orders. */
    public boolean hasOrderFields()
    {
        return ORDER_OPTIONS == this || ORDER_FIELDS_COMMAND == this;
    }

    /** Whether it may be inside an envelope that {@link #hasOrderFields}. */
    boolean takesOptions()
    {
        return row.takesOptions;
    }

    /** Whether a principal may send it. A TRADER may do so only for its own accounts. */
    public boolean isAllowed(final Principal principal, final long accountId)
    {
        return principal.hasAny(roleBits & ~TRADER.bit) ||
            ((roleBits & TRADER.bit) != 0 &&
            (principal.tradesFor(accountId) || NO_ACCOUNT == accountIdOffset && principal.has(TRADER)));
    }
}
