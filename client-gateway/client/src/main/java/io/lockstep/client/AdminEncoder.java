package io.lockstep.client;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DecideApprovalEncoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.HaltTradingEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.client.ResumeTradingEncoder;
import io.lockstep.sbe.client.SetApprovalRuleEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.client.SetOrderLimitsEncoder;
import io.lockstep.sbe.client.SetOrderRatesEncoder;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.UpdateInstrumentEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;

/**
 * Validates and encodes administrative commands into the next slot of the {@link Conversation}. Every field is
 * written, so slots can be reused. Each method returns the encoded length, including the message header.
 * Allocation-free, not thread-safe.
 */
final class AdminEncoder
{
    private static final int MAX_SCALE = 18;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CreateAccountEncoder createAccount = new CreateAccountEncoder();
    private final UpdateAccountEncoder updateAccount = new UpdateAccountEncoder();
    private final GenesisAtLevelEncoder genesis = new GenesisAtLevelEncoder();
    private final SetFeatureLevelEncoder setFeatureLevel = new SetFeatureLevelEncoder();
    private final CreateAssetEncoder createAsset = new CreateAssetEncoder();
    private final CreateInstrumentEncoder createInstrument = new CreateInstrumentEncoder();
    private final SetInstrumentStatusEncoder setInstrumentStatus = new SetInstrumentStatusEncoder();
    private final UpdateInstrumentEncoder updateInstrument = new UpdateInstrumentEncoder();
    private final ResumeTradingEncoder resumeTrading = new ResumeTradingEncoder();
    private final HaltTradingEncoder haltTrading = new HaltTradingEncoder();
    private final SetFeesEncoder setFees = new SetFeesEncoder();
    private final SetOrderRatesEncoder setOrderRates = new SetOrderRatesEncoder();
    private final SetOrderLimitsEncoder setOrderLimits = new SetOrderLimitsEncoder();
    private final CloseExchangeEncoder closeExchange = new CloseExchangeEncoder();
    private final OpenExchangeEncoder openExchange = new OpenExchangeEncoder();
    private final SetApprovalRuleEncoder setApprovalRule = new SetApprovalRuleEncoder();
    private final DecideApprovalEncoder decideApproval = new DecideApprovalEncoder();
    private final StateHashRequestEncoder stateHashRequest = new StateHashRequestEncoder();
    private final SettlementAckEncoder settlementAck = new SettlementAckEncoder();
    private final Conversation target;

    AdminEncoder(final Conversation target)
    {
        this.target = target;
    }

    int createAccount(final long accountId, final int feeGroupId)
    {
        Arguments.id("accountId", accountId);
        Arguments.range("feeGroupId", feeGroupId, 0, Integer.MAX_VALUE);

        createAccount.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .feeGroupId(feeGroupId);
        return MessageHeaderEncoder.ENCODED_LENGTH + createAccount.encodedLength();
    }

    int updateAccount(final AccountRequest request)
    {
        Arguments.id("accountId", request.accountId);
        if (AccountRequest.UNCHANGED != request.feeGroupId)
        {
            Arguments.range("feeGroupId", request.feeGroupId, 0, Integer.MAX_VALUE);
        }

        updateAccount.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .feeGroupId(AccountRequest.UNCHANGED == request.feeGroupId ?
                UpdateAccountEncoder.feeGroupIdNullValue() : request.feeGroupId)
            .accountStatus(null == request.accountStatus ? AccountStatus.NULL_VAL : request.accountStatus)
            .cancelOrders(request.isCancellingOrders ? Bool.TRUE : Bool.FALSE);
        return MessageHeaderEncoder.ENCODED_LENGTH + updateAccount.encodedLength();
    }

    int genesis(final long chainId, final int featureLevel)
    {
        if (0 == chainId)
        {
            throw new IllegalArgumentException("chainId must not be 0");
        }

        genesis.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .chainId(chainId)
            .featureLevel(featureLevel);
        return MessageHeaderEncoder.ENCODED_LENGTH + genesis.encodedLength();
    }

    int featureLevel(final int featureLevel)
    {
        Arguments.range("featureLevel", featureLevel, 0, FeatureLevel.LATEST);
        setFeatureLevel.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .featureLevel(featureLevel);
        return MessageHeaderEncoder.ENCODED_LENGTH + setFeatureLevel.encodedLength();
    }

    int createAsset(final int assetId, final int scale, final CharSequence code)
    {
        Arguments.id("assetId", assetId);
        Arguments.range("scale", scale, 0, MAX_SCALE);
        Arguments.code("code", code);

        createAsset.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .assetId(assetId)
            .scale((short)scale)
            .code(code);
        return MessageHeaderEncoder.ENCODED_LENGTH + createAsset.encodedLength();
    }

    int createInstrument(final InstrumentRequest request)
    {
        Arguments.id("instrumentId", request.instrumentId);
        Arguments.code("symbol", request.symbol);
        Arguments.id("baseAssetId", request.baseAssetId);
        Arguments.id("quoteAssetId", request.quoteAssetId);
        Arguments.range("priceScale", request.priceScale, 0, MAX_SCALE);
        Arguments.range("quantityScale", request.quantityScale, 0, MAX_SCALE);
        Arguments.given("instrumentStatus", request.instrumentStatus, InstrumentStatus.NULL_VAL);

        createInstrument.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .tickSize(request.tickSize)
            .minPrice(request.minPrice)
            .maxPrice(request.maxPrice)
            .lotSize(request.lotSize)
            .minQuantity(request.minQuantity)
            .maxQuantity(request.maxQuantity)
            .minNotional(request.minNotional)
            .maxNotional(request.maxNotional)
            .referencePrice(request.referencePrice)
            .instrumentId(request.instrumentId)
            .baseAssetId(request.baseAssetId)
            .quoteAssetId(request.quoteAssetId)
            .maxOpenOrders(request.maxOpenOrders)
            .makerFeePpm(request.makerFeePpm)
            .takerFeePpm(request.takerFeePpm)
            .priceBandBps(request.priceBandBps)
            .priceScale((short)request.priceScale)
            .quantityScale((short)request.quantityScale)
            .instrumentStatus(request.instrumentStatus)
            .symbol(request.symbol);
        return MessageHeaderEncoder.ENCODED_LENGTH + createInstrument.encodedLength();
    }

    int setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        Arguments.id("instrumentId", instrumentId);
        Arguments.given("instrumentStatus", status, InstrumentStatus.NULL_VAL);

        setInstrumentStatus.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .instrumentId(instrumentId)
            .instrumentStatus(status);
        return MessageHeaderEncoder.ENCODED_LENGTH + setInstrumentStatus.encodedLength();
    }

    int haltTrading()
    {
        haltTrading.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId());
        return MessageHeaderEncoder.ENCODED_LENGTH + haltTrading.encodedLength();
    }

    int resumeTrading()
    {
        resumeTrading.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId());
        return MessageHeaderEncoder.ENCODED_LENGTH + resumeTrading.encodedLength();
    }

    int updateInstrument(final InstrumentUpdateRequest request)
    {
        Arguments.id("instrumentId", request.instrumentId);

        updateInstrument.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .instrumentId(request.instrumentId)
            .maxOpenOrders(request.maxOpenOrders)
            .priceBandBps(request.priceBandBps)
            .tickSize(request.tickSize)
            .minPrice(request.minPrice)
            .maxPrice(request.maxPrice)
            .lotSize(request.lotSize)
            .minQuantity(request.minQuantity)
            .maxQuantity(request.maxQuantity)
            .minNotional(request.minNotional)
            .maxNotional(request.maxNotional);
        return MessageHeaderEncoder.ENCODED_LENGTH + updateInstrument.encodedLength();
    }

    int setFees(final FeesRequest request)
    {
        Arguments.range("feeGroupId", request.feeGroupId, 0, Integer.MAX_VALUE);
        if (0 != request.instrumentId)
        {
            Arguments.id("instrumentId", request.instrumentId);
        }

        setFees.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .feeGroupId(request.feeGroupId)
            .instrumentId(0 == request.instrumentId ? SetFeesEncoder.instrumentIdNullValue() : request.instrumentId)
            .makerFeePpm(request.makerFeePpm)
            .takerFeePpm(request.takerFeePpm);
        return MessageHeaderEncoder.ENCODED_LENGTH + setFees.encodedLength();
    }

    int setOrderRates(final long accountId, final int ordersPer10Seconds, final int ordersPerDay)
    {
        final boolean isOfAll = ExchangeCommands.ALL_ACCOUNTS == accountId;
        final int least = isOfAll ? 0 : -1;
        if (!isOfAll)
        {
            Arguments.id("accountId", accountId);
        }
        Arguments.range("ordersPer10Seconds", ordersPer10Seconds, least, Integer.MAX_VALUE);
        Arguments.range("ordersPerDay", ordersPerDay, least, Integer.MAX_VALUE);

        setOrderRates.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(isOfAll ? SetOrderRatesEncoder.accountIdNullValue() : accountId)
            .ordersPer10Seconds(ordersPer10Seconds)
            .ordersPerDay(ordersPerDay);
        return MessageHeaderEncoder.ENCODED_LENGTH + setOrderRates.encodedLength();
    }

    int setOrderLimits(
        final int instrumentId,
        final int maxOrders,
        final int maxAlgoOrders,
        final int maxIcebergOrders,
        final int maxOrderLists,
        final int maxAmendments)
    {
        Arguments.range("instrumentId", instrumentId, 0, Integer.MAX_VALUE);
        Arguments.range("maxOrders", maxOrders, 0, Integer.MAX_VALUE);
        Arguments.range("maxAlgoOrders", maxAlgoOrders, 0, Integer.MAX_VALUE);
        Arguments.range("maxIcebergOrders", maxIcebergOrders, 0, Integer.MAX_VALUE);
        Arguments.range("maxOrderLists", maxOrderLists, 0, Integer.MAX_VALUE);
        Arguments.range("maxAmendments", maxAmendments, 0, Integer.MAX_VALUE);

        setOrderLimits.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .instrumentId(0 == instrumentId ? SetOrderLimitsEncoder.instrumentIdNullValue() : instrumentId)
            .maxOrders(maxOrders)
            .maxAlgoOrders(maxAlgoOrders)
            .maxIcebergOrders(maxIcebergOrders)
            .maxOrderLists(maxOrderLists)
            .maxAmendments(maxAmendments);
        return MessageHeaderEncoder.ENCODED_LENGTH + setOrderLimits.encodedLength();
    }

    int closeExchange(final ClosureReason reason, final long idFloor)
    {
        Arguments.given("reason", reason, ClosureReason.NULL_VAL);
        Arguments.range("idFloor", idFloor, 0, IdFloor.MAX);

        closeExchange.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .idFloor(idFloor)
            .reason(reason);
        return MessageHeaderEncoder.ENCODED_LENGTH + closeExchange.encodedLength();
    }

    int openExchange()
    {
        openExchange.wrapAndApplyHeader(target.buffer(), target.offset(), header).correlationId(target.correlationId());
        return MessageHeaderEncoder.ENCODED_LENGTH + openExchange.encodedLength();
    }

    int setApprovalRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        Arguments.id("assetId", assetId);
        threshold("adjustmentsAbove", adjustmentsAbove);
        threshold("withdrawalsAbove", withdrawalsAbove);

        setApprovalRule.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .adjustmentsAbove(adjustmentsAbove)
            .withdrawalsAbove(withdrawalsAbove)
            .assetId(assetId);
        return MessageHeaderEncoder.ENCODED_LENGTH + setApprovalRule.encodedLength();
    }

    private static void threshold(final String field, final long amount)
    {
        if (ControlCommands.NO_THRESHOLD != amount)
        {
            Arguments.range(field, amount, 0, Long.MAX_VALUE);
        }
    }

    int decideApproval(final long approvalId, final boolean isApproved)
    {
        Arguments.id("approvalId", approvalId);

        decideApproval.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .approvalId(approvalId)
            .approve(isApproved ? Bool.TRUE : Bool.FALSE);
        return MessageHeaderEncoder.ENCODED_LENGTH + decideApproval.encodedLength();
    }

    int stateHashRequest()
    {
        stateHashRequest.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId());
        return MessageHeaderEncoder.ENCODED_LENGTH + stateHashRequest.encodedLength();
    }

    int settlementAck(final long eventSeq, final long position)
    {
        Arguments.range("eventSeq", eventSeq, 0, Long.MAX_VALUE);
        Arguments.range("position", position, 0, Long.MAX_VALUE);

        settlementAck.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .eventSeq(eventSeq)
            .position(position);
        return MessageHeaderEncoder.ENCODED_LENGTH + settlementAck.encodedLength();
    }
}
