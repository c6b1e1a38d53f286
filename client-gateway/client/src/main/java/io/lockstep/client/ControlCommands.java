package io.lockstep.client;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.ClaimRestoreEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.ConfirmHoldsEncoder;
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
import io.lockstep.sbe.client.SetFillLimitEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.client.SetMessageLimitEncoder;
import io.lockstep.sbe.client.SetOrderLimitsEncoder;
import io.lockstep.sbe.client.SetOrderRatesEncoder;
import io.lockstep.sbe.client.SetPayoutFenceEncoder;
import io.lockstep.sbe.client.SetReferencePriceEncoder;
import io.lockstep.sbe.client.SetTransferRuleEncoder;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.client.UnlockKeysEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.UpdateInstrumentEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.proof.RestoreToken;

/** The commands that set up, change, close and open an exchange. See {@link ExchangeCommands}. */
public abstract class ControlCommands extends ApiKeyCommands
{
    /** The threshold in {@link #setApprovalRule} that no amount exceeds. */
    public static final long NO_THRESHOLD = Long.MIN_VALUE;

    private static final int MAX_SCALE = 18;

    private final ResumeTradingEncoder resumeTrading = new ResumeTradingEncoder();
    private final UpdateInstrumentEncoder updateInstrument = new UpdateInstrumentEncoder();
    private final SetOrderLimitsEncoder setOrderLimits = new SetOrderLimitsEncoder();
    private final SetReferencePriceEncoder setReferencePrice = new SetReferencePriceEncoder();
    private final SetFillLimitEncoder setFillLimit = new SetFillLimitEncoder();
    private final SetMessageLimitEncoder setMessageLimit = new SetMessageLimitEncoder();
    private final SetLimitEncoder setLimit = new SetLimitEncoder();
    private final CloseExchangeEncoder closeExchange = new CloseExchangeEncoder();
    private final OpenExchangeEncoder openExchange = new OpenExchangeEncoder();
    private final SetApprovalRuleEncoder setApprovalRule = new SetApprovalRuleEncoder();
    private final SetTransferRuleEncoder setTransferRule = new SetTransferRuleEncoder();
    private final SetPayoutFenceEncoder setPayoutFence = new SetPayoutFenceEncoder();
    private final ConfirmHoldsEncoder confirmHolds = new ConfirmHoldsEncoder();
    private final ClaimRestoreEncoder claimRestore = new ClaimRestoreEncoder();
    private final UnlockKeysEncoder unlockKeys = new UnlockKeysEncoder();
    private final DecideApprovalEncoder decideApproval = new DecideApprovalEncoder();
    private final CreateAccountEncoder createAccount = new CreateAccountEncoder();
    private final UpdateAccountEncoder updateAccount = new UpdateAccountEncoder();
    private final GenesisAtLevelEncoder genesisAtLevel = new GenesisAtLevelEncoder();
    private final SetFeatureLevelEncoder setFeatureLevel = new SetFeatureLevelEncoder();
    private final CreateAssetEncoder createAsset = new CreateAssetEncoder();
    private final CreateInstrumentEncoder createInstrument = new CreateInstrumentEncoder();
    private final SetInstrumentStatusEncoder setInstrumentStatus = new SetInstrumentStatusEncoder();
    private final HaltTradingEncoder haltTrading = new HaltTradingEncoder();
    private final SetFeesEncoder setFees = new SetFeesEncoder();
    private final SetOrderRatesEncoder setOrderRates = new SetOrderRatesEncoder();
    private final StateHashRequestEncoder stateHashRequest = new StateHashRequestEncoder();
    private final SettlementAckEncoder settlementAck = new SettlementAckEncoder();
    private final Conversation tracker;

    ControlCommands(final Conversation tracker)
    {
        super(tracker);
        this.tracker = tracker;
    }

    /**
     * Returns each instrument that {@code haltTrading} stopped to its earlier status, unless its status was set since.
     * The response is one result, whose affected orders count the instruments. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long resumeTrading()
    {
        return tracker.sendExclusive(tracker.begin(resumeTrading), Conversation.ADMINISTRATION);
    }

    /**
     * Changes an instrument's trading rules. Open orders that are off the new tick, lot or price limits are cancelled,
     * and the response is one result with their number. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long updateInstrument(final InstrumentUpdateRequest request)
    {
        Arguments.id("instrumentId", request.instrumentId);

        tracker.begin(updateInstrument)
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
        return tracker.sendExclusive(updateInstrument, Conversation.ADMINISTRATION);
    }

    /**
     * Replaces an instrument's last price until its next trade: for the price band, an auction and the checks of new
     * stop orders. It triggers and cancels no order. Needs feature level 8.
     *
     * @param referencePrice a mantissa at the instrument's price scale.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setReferencePrice(final int instrumentId, final long referencePrice)
    {
        Arguments.id("instrumentId", instrumentId);
        Arguments.range("referencePrice", referencePrice, 1, Long.MAX_VALUE);

        tracker.begin(setReferencePrice).instrumentId(instrumentId).referencePrice(referencePrice);
        return tracker.sendExclusive(setReferencePrice, Conversation.ADMINISTRATION);
    }

    /**
     * Limits the open orders of each account, and the amendments of an order. Sets all five limits; 0 is unlimited.
     * Needs feature level 6.
     *
     * @param instrumentId 0 for the limits over all instruments.
     * @param maxOrders applies only to the limits over all instruments; a single instrument uses {@link
     *     InstrumentRequest#maxOpenOrders}.
     * @param maxAlgoOrders the limit on stop-loss and take-profit orders.
     * @param maxAmendments applies only to a single instrument.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setOrderLimits(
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

        tracker.begin(setOrderLimits)
            .instrumentId(0 == instrumentId ? SetOrderLimitsEncoder.instrumentIdNullValue() : instrumentId)
            .maxOrders(maxOrders)
            .maxAlgoOrders(maxAlgoOrders)
            .maxIcebergOrders(maxIcebergOrders)
            .maxOrderLists(maxOrderLists)
            .maxAmendments(maxAmendments);
        return tracker.sendExclusive(setOrderLimits, Conversation.ADMINISTRATION);
    }

    /**
     * Limits the number of fills of one incoming order. At the limit, the order's remainder expires. Needs feature
     * level 8.
     *
     * @param instrumentId 0 for the exchange-wide limit, which applies to instruments without their own.
     * @param maxFills positive, {@link FillLimit#UNLIMITED}, or for one instrument {@link FillLimit#EXCHANGE_WIDE}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setFillLimit(final int instrumentId, final int maxFills)
    {
        Arguments.range("instrumentId", instrumentId, 0, Integer.MAX_VALUE);
        Arguments.range(
            "maxFills", maxFills, 0 == instrumentId ? FillLimit.UNLIMITED : FillLimit.EXCHANGE_WIDE, Integer.MAX_VALUE);

        tracker.begin(setFillLimit)
            .instrumentId(0 == instrumentId ? SetFillLimitEncoder.instrumentIdNullValue() : instrumentId)
            .maxFills(maxFills);
        return tracker.sendExclusive(setFillLimit, Conversation.ADMINISTRATION);
    }

    /**
     * Limits the messages of SBE keys. Needs feature level 9.
     *
     * @param keyName a principal's id, or {@code key:} and an API key's digest; empty for all keys without their own.
     * @param messagesPerSecond see {@link MessageLimit}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setMessageLimit(final String keyName, final int messagesPerSecond)
    {
        if (null == keyName || !keyName.matches("[!-~]{0,64}"))
        {
            throw new IllegalArgumentException(
                "keyName must have up to 64 printable ASCII characters without a space: " + keyName);
        }
        if (!MessageLimit.isValid(messagesPerSecond, !keyName.isEmpty()))
        {
            throw new IllegalArgumentException(
                "messagesPerSecond must be " + MessageLimit.RANGE + ": " + messagesPerSecond);
        }

        tracker.begin(setMessageLimit).messagesPerSecond(messagesPerSecond).keyName(keyName);
        return tracker.sendExclusive(setMessageLimit, Conversation.ADMINISTRATION);
    }

    /**
     * Sets an exchange-wide limit. Needs feature level 9.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setLimit(final LimitKind kind, final long value)
    {
        if (!kind.isValid(value))
        {
            throw new IllegalArgumentException(kind.field() + " must be " + kind.range() + ": " + value);
        }

        tracker.begin(setLimit).limitValue(value).limitCode(kind.value());
        return tracker.sendExclusive(setLimit, Conversation.ADMINISTRATION);
    }

    /**
     * Closes the exchange: nothing trades, and no money leaves an account. Needs feature level 7.
     *
     * @param reason not NONE.
     * @param idFloor the lowest id of the next order and trade, or 0; see {@link io.lockstep.sbe.IdFloor}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long closeExchange(final ClosureReason reason, final long idFloor)
    {
        Arguments.given("reason", reason, ClosureReason.NULL_VAL);
        Arguments.range("idFloor", idFloor, 0, IdFloor.MAX);

        tracker.begin(closeExchange)
            .idFloor(idFloor)
            .reason(reason);
        return tracker.sendExclusive(closeExchange, Conversation.ADMINISTRATION);
    }

    /**
     * Opens a closed exchange. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long openExchange()
    {
        return tracker.sendExclusive(tracker.begin(openExchange), Conversation.ADMINISTRATION);
    }

    /**
     * Sets the amounts of an asset above which a second person must approve. Raising a threshold needs a second person
     * too. Needs feature level 7.
     *
     * @param adjustmentsAbove in minor units, or {@link #NO_THRESHOLD}; 0 for every adjustment.
     * @param withdrawalsAbove in minor units, or {@link #NO_THRESHOLD}; 0 for every withdrawal.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setApprovalRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        Arguments.id("assetId", assetId);
        threshold("adjustmentsAbove", adjustmentsAbove);
        threshold("withdrawalsAbove", withdrawalsAbove);

        tracker.begin(setApprovalRule)
            .adjustmentsAbove(adjustmentsAbove)
            .withdrawalsAbove(withdrawalsAbove)
            .assetId(assetId);
        return tracker.sendExclusive(setApprovalRule, Conversation.ADMINISTRATION);
    }

    /**
     * As {@link #setApprovalRule}, for deposits and for transfers between accounts. Needs feature level 8.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setTransferRule(final int assetId, final long depositsAbove, final long transfersAbove)
    {
        Arguments.id("assetId", assetId);
        threshold("depositsAbove", depositsAbove);
        threshold("transfersAbove", transfersAbove);

        tracker.begin(setTransferRule).depositsAbove(depositsAbove).transfersAbove(transfersAbove).assetId(assetId);
        return tracker.sendExclusive(setTransferRule, Conversation.ADMINISTRATION);
    }

    /**
     * Sets whether the result of a withdrawal waits for the standby. While an approval rule is set, lifting the fence
     * needs a second person. Needs feature level 8.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setPayoutFence(final boolean isFenced)
    {
        tracker.begin(setPayoutFence).fenced(isFenced ? Bool.TRUE : Bool.FALSE);
        return tracker.sendExclusive(setPayoutFence, Conversation.ADMINISTRATION);
    }

    /**
     * Confirms that a withdrawal hold from before a restore or a standby's promotion was not paid out. Needs feature
     * level 8.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long confirmHold(final long accountId, final CharSequence transferId)
    {
        Arguments.id("accountId", accountId);
        Arguments.requestId("transferId", transferId);

        tracker.begin(confirmHolds).accountId(accountId).transferId(transferId);
        return tracker.sendExclusive(confirmHolds, Conversation.ADMINISTRATION);
    }

    /**
     * As {@link #confirmHold}, for all such holds. The result's affected orders count them.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long confirmAllHolds()
    {
        tracker.begin(confirmHolds).accountId(ConfirmHoldsEncoder.accountIdNullValue()).transferId("");
        return tracker.sendExclusive(confirmHolds, Conversation.ADMINISTRATION);
    }

    /**
     * Exempts this session's post-restore corrections from approval by a second person, until the exchange opens. Needs
     * feature level 8.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long claimRestore(final RestoreToken token)
    {
        tracker.begin(claimRestore).tokenHigh(token.high()).tokenLow(token.low());
        return tracker.sendExclusive(claimRestore, Conversation.ADMINISTRATION);
    }

    /**
     * Lets API keys act again, once the corrections of a restore are applied. Needs feature level 8.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long unlockKeys()
    {
        return tracker.sendExclusive(tracker.begin(unlockKeys), Conversation.ADMINISTRATION);
    }

    /**
     * Approves or declines a command that was rejected with APPROVAL_REQUIRED. Needs feature level 7.
     *
     * @param approvalId from the ApprovalChanged event.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long decideApproval(final long approvalId, final boolean isApproved)
    {
        Arguments.id("approvalId", approvalId);

        tracker.begin(decideApproval)
            .approvalId(approvalId)
            .approve(isApproved ? Bool.TRUE : Bool.FALSE);
        return tracker.sendExclusive(decideApproval, Conversation.ADMINISTRATION);
    }

    /**
     * Creates an account.
     *
     * @param accountId 2 or greater.
     * @param feeGroupId 0 for each instrument's own rates.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createAccount(final long accountId, final int feeGroupId)
    {
        Arguments.id("accountId", accountId);
        Arguments.range("feeGroupId", feeGroupId, 0, Integer.MAX_VALUE);

        tracker.begin(createAccount)
            .accountId(accountId)
            .feeGroupId(feeGroupId);
        return tracker.send(createAccount);
    }

    /**
     * Changes an account's status or fee group, or cancels all of its orders. The response is one result with the
     * number of cancelled orders.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long updateAccount(final AccountRequest request)
    {
        Arguments.id("accountId", request.accountId);
        if (AccountRequest.UNCHANGED != request.feeGroupId)
        {
            Arguments.range("feeGroupId", request.feeGroupId, 0, Integer.MAX_VALUE);
        }

        tracker.begin(updateAccount)
            .accountId(request.accountId)
            .feeGroupId(AccountRequest.UNCHANGED == request.feeGroupId ?
                UpdateAccountEncoder.feeGroupIdNullValue() : request.feeGroupId)
            .accountStatus(null == request.accountStatus ? AccountStatus.NULL_VAL : request.accountStatus)
            .cancelOrders(request.isCancellingOrders ? Bool.TRUE : Bool.FALSE);
        return tracker.sendExclusive(updateAccount, request.accountId);
    }

    /**
     * Initializes a new cluster. It must be the first command.
     *
     * @param chainId identifies the event chain; unsigned, and not 0.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long genesis(final long chainId)
    {
        return genesis(chainId, io.lockstep.sbe.FeatureLevel.LATEST);
    }

    /** As {@link #genesis(long)}, at a lower feature level, such as that of nodes of an earlier release. */
    public final long genesis(final long chainId, final int featureLevel)
    {
        if (0 == chainId)
        {
            throw new IllegalArgumentException("chainId must not be 0");
        }

        tracker.begin(genesisAtLevel)
            .chainId(chainId)
            .featureLevel(featureLevel);
        return tracker.send(genesisAtLevel);
    }

    /**
     * Enables the commands that later releases added. Send it after an upgrade, once every node runs the new release.
     *
     * @param featureLevel {@link io.lockstep.sbe.FeatureLevel#LATEST} for all commands. A level below the cluster's
     *     changes nothing: it is a duplicate from level 9 on, and is rejected before.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setFeatureLevel(final int featureLevel)
    {
        Arguments.range("featureLevel", featureLevel, 0, FeatureLevel.LATEST);
        tracker.begin(setFeatureLevel)
            .featureLevel(featureLevel);
        return tracker.send(setFeatureLevel);
    }

    /**
     * Creates an asset.
     *
     * @param assetId 1 or greater.
     * @param scale the decimal places of the minor unit, 0 to 18.
     * @param code 1 to 16 characters of {@code A-Z 0-9 _}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createAsset(final int assetId, final int scale, final CharSequence code)
    {
        Arguments.id("assetId", assetId);
        Arguments.range("scale", scale, 0, MAX_SCALE);
        Arguments.code("code", code);

        tracker.begin(createAsset)
            .assetId(assetId)
            .scale((short)scale)
            .code(code);
        return tracker.send(createAsset);
    }

    /**
     * Creates an instrument.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createInstrument(final InstrumentRequest request)
    {
        Arguments.id("instrumentId", request.instrumentId);
        Arguments.code("symbol", request.symbol);
        Arguments.id("baseAssetId", request.baseAssetId);
        Arguments.id("quoteAssetId", request.quoteAssetId);
        Arguments.range("priceScale", request.priceScale, 0, MAX_SCALE);
        Arguments.range("quantityScale", request.quantityScale, 0, MAX_SCALE);
        Arguments.given("instrumentStatus", request.instrumentStatus, InstrumentStatus.NULL_VAL);

        tracker.begin(createInstrument)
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
        return tracker.send(createInstrument);
    }

    /**
     * Changes an instrument's status. The response is one result with the number of cancelled orders.
     *
     * @param status the new status; DELISTED is final below feature level 7.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        Arguments.id("instrumentId", instrumentId);
        Arguments.given("instrumentStatus", status, InstrumentStatus.NULL_VAL);

        tracker.begin(setInstrumentStatus)
            .instrumentId(instrumentId)
            .instrumentStatus(status);
        return tracker.sendExclusive(setInstrumentStatus, Conversation.ADMINISTRATION);
    }

    /**
     * Halts every instrument in which orders can trade. The response is one result. If no instrument was left to halt,
     * the result is marked as a duplicate.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long haltTrading()
    {
        return tracker.sendExclusive(tracker.begin(haltTrading), Conversation.ADMINISTRATION);
    }

    /**
     * Sets fee rates, effective from the next fill.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setFees(final FeesRequest request)
    {
        Arguments.range("feeGroupId", request.feeGroupId, 0, Integer.MAX_VALUE);
        if (0 != request.instrumentId)
        {
            Arguments.id("instrumentId", request.instrumentId);
        }

        tracker.begin(setFees)
            .feeGroupId(request.feeGroupId)
            .instrumentId(0 == request.instrumentId ? SetFeesEncoder.instrumentIdNullValue() : request.instrumentId)
            .makerFeePpm(request.makerFeePpm)
            .takerFeePpm(request.takerFeePpm);
        return tracker.sendExclusive(setFees, Conversation.ADMINISTRATION);
    }

    /**
     * Limits the rate of an account's new orders, measured in cluster time.
     *
     * @param accountId an account, or {@link ExchangeCommands#ALL_ACCOUNTS} for the exchange-wide limits.
     * @param ordersPer10Seconds 0 for unlimited; -1 to use the exchange-wide limit.
     * @param ordersPerDay per UTC day; 0 for unlimited; -1 to use the exchange-wide limit.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setOrderRates(final long accountId, final int ordersPer10Seconds, final int ordersPerDay)
    {
        final boolean isOfAll = ExchangeCommands.ALL_ACCOUNTS == accountId;
        final int least = isOfAll ? 0 : -1;
        if (!isOfAll)
        {
            Arguments.id("accountId", accountId);
        }
        Arguments.range("ordersPer10Seconds", ordersPer10Seconds, least, Integer.MAX_VALUE);
        Arguments.range("ordersPerDay", ordersPerDay, least, Integer.MAX_VALUE);

        tracker.begin(setOrderRates)
            .accountId(isOfAll ? SetOrderRatesEncoder.accountIdNullValue() : accountId)
            .ordersPer10Seconds(ordersPer10Seconds)
            .ordersPerDay(ordersPerDay);
        return tracker.sendExclusive(setOrderRates, Conversation.ADMINISTRATION);
    }

    /**
     * Makes every node hash its state at the same log position.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long requestStateHash()
    {
        return tracker.send(tracker.begin(stateHashRequest));
    }

    /**
     * Acknowledges that all sinks have durably stored the events up to {@code eventSeq}. The message has no response
     * and is never resent.
     *
     * @param position the stream position after that event.
     * @return 0, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long settlementAck(final long eventSeq, final long position)
    {
        Arguments.range("eventSeq", eventSeq, 0, Long.MAX_VALUE);
        Arguments.range("position", position, 0, Long.MAX_VALUE);

        tracker.begin(settlementAck)
            .eventSeq(eventSeq)
            .position(position);
        return tracker.sendUnanswered(settlementAck);
    }

    private static void threshold(final String field, final long amount)
    {
        if (NO_THRESHOLD != amount)
        {
            Arguments.range(field, amount, 0, Long.MAX_VALUE);
        }
    }
}
