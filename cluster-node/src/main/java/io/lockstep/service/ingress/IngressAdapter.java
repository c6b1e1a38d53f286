package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.CreateAssetDecoder;
import io.lockstep.sbe.client.CreateInstrumentDecoder;
import io.lockstep.sbe.client.GenesisAtLevelDecoder;
import io.lockstep.sbe.client.GenesisDecoder;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.OrderQueryDecoder;
import io.lockstep.sbe.client.RejectRequestDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.SetFeatureLevelDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetInstrumentStatusDecoder;
import io.lockstep.sbe.client.SetOrderLimitsDecoder;
import io.lockstep.sbe.client.SetOrderRatesDecoder;
import io.lockstep.sbe.client.SettlementAckDecoder;
import io.lockstep.sbe.client.StateHashRequestDecoder;
import io.lockstep.sbe.client.UpdateInstrumentDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;

/**
 * Decodes client messages and passes them to the core. A malformed or unauthorised message is rejected here, without a
 * state change or an event. Allocates nothing for order and money commands.
 */
public final class IngressAdapter
{
    private static final int ALL_INSTRUMENTS = 0;
    private static final int UNKNOWN_INSTRUMENT_ID = -1;

    private final MassCancelDecoder massCancel = new MassCancelDecoder();
    private final CancelAllAfterDecoder cancelAllAfter = new CancelAllAfterDecoder();
    private final OrderQueryDecoder orderQuery = new OrderQueryDecoder();
    private final SetFeesDecoder setFees = new SetFeesDecoder();
    private final SetOrderRatesDecoder setOrderRates = new SetOrderRatesDecoder();
    private final SetOrderLimitsDecoder setOrderLimits = new SetOrderLimitsDecoder();
    private final GenesisDecoder genesis = new GenesisDecoder();
    private final GenesisAtLevelDecoder genesisAtLevel = new GenesisAtLevelDecoder();
    private final SetFeatureLevelDecoder setFeatureLevel = new SetFeatureLevelDecoder();
    private final CreateAssetDecoder createAsset = new CreateAssetDecoder();
    private final CreateInstrumentDecoder createInstrument = new CreateInstrumentDecoder();
    private final UpdateInstrumentDecoder updateInstrument = new UpdateInstrumentDecoder();
    private final SetInstrumentStatusDecoder setInstrumentStatus = new SetInstrumentStatusDecoder();
    private final SettlementAckDecoder settlementAck = new SettlementAckDecoder();
    private final OrderReference query = new OrderReference();
    private final MassCancel cancelMany = new MassCancel();
    private final CancelAllAfter countdown = new CancelAllAfter();
    private final CommandDecoder decoder = new CommandDecoder();
    private final OrderCommandDecoder messages = new OrderCommandDecoder();
    private final QuoteIngress quotes;
    private final AccountIngress accounts;
    private final ApiKeyIngress apiKeys;
    private final ControlIngress controls;
    private final AttributionHandler attribution;
    private final Deduplicator deduplicator;
    private final ProofVerifier proofs;
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final EventPublisher events;
    private final ExecutionReportPublisher reports;
    private final ResultPublisher replies;
    private boolean isAttributed;

    public IngressAdapter(
        final CommandContext command,
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ExecutionReportPublisher reports,
        final ResultPublisher replies,
        final VerdictStore verdicts)
    {
        this.command = command;
        this.core = core;
        this.events = events;
        this.reports = reports;
        this.replies = replies;
        this.quotes = new QuoteIngress(core, events, replies);
        this.deduplicator = new Deduplicator(command, core, events, replies, verdicts, messages.options(), quotes);
        this.proofs = new ProofVerifier(verdicts.proofCounters);
        this.accounts = new AccountIngress(core, events, replies, deduplicator);
        this.apiKeys = new ApiKeyIngress(core);
        this.controls = new ControlIngress(core);
        this.attribution = new AttributionHandler(command, events);
    }

    /**
     * Drops a message that fails its session's proof of sender. It gets no reply, because the reply would go to the
     * real client, and could answer one of its commands.
     */
    public void onMessage(
        final ConnectedSession session,
        final long logPosition,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final ProofFailure failure = session.hasProof() ? proofs.verify(session, buffer, offset, length) : null;
        if (null != failure)
        {
            events.countProofFailure(failure);
            return;
        }
        final int proofLength = session.hasProof() ? ProofEnvelope.LENGTH : 0;
        onCommand(session, logPosition, timestampNs, buffer, offset + proofLength, length - proofLength);
    }

    private void onCommand(
        final ConnectedSession session,
        final long logPosition,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final RejectCode decoded = decoder.wrap(buffer, offset, length);
        command.session = session;
        command.templateId = decoder.templateId();
        command.correlationId = decoder.correlationId();
        command.logPosition = logPosition;
        final RejectCode code = admit(decoded, buffer);
        if (RejectCode.NONE != code)
        {
            reject(code);
            return;
        }
        command.isForwarded = deduplicator.idempotencyKey().isPresent;
        advanceTime(timestampNs);
        reports.beginAnswer();
        switch (deduplicator.identify(decoder, buffer))
        {
            case FIRST -> apply(buffer);
            case APPLIED_MONEY -> dispatch(buffer, decoder.body());
            default -> deduplicator.answerCopy(decoder, buffer);
        }
        endCommand();
    }

    /** Unwraps any envelopes, then checks the feature level and the sender's rights for the inner command. */
    private RejectCode admit(final RejectCode decoded, final DirectBuffer buffer)
    {
        final Principal principal = command.session.principal();
        final IdempotencyKey key = deduplicator.idempotencyKey().clear();
        RejectCode code = checkLevel(decoded);
        if (RejectCode.NONE == code && CommandKind.IDEMPOTENT_COMMAND == decoder.kind())
        {
            if (!decoder.kind().isAllowed(principal, decoder.accountId()))
            {
                return RejectCode.UNAUTHORISED;
            }
            code = checkLevel(key.wrapEnvelope(decoder, buffer));
            command.templateId = decoder.templateId();
        }
        attribution.clear();
        isAttributed = RejectCode.NONE == code && CommandKind.ATTRIBUTED_COMMAND == decoder.kind();
        if (isAttributed)
        {
            code = checkLevel(attribution.wrap(decoder, buffer));
        }
        messages.options().clear();
        if (RejectCode.NONE == code && CommandKind.ORDER_OPTIONS == decoder.kind())
        {
            code = messages.options().wrap(decoder, buffer);
            command.templateId = decoder.templateId();
        }
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (decoder.kind().isEnvelope() ||
            !(decoder.kind().isAllowed(principal, decoder.accountId()) || isCorrection()))
        {
            return RejectCode.UNAUTHORISED;
        }
        if (CommandKind.REJECT_REQUEST == decoder.kind())
        {
            return isAttributed || key.isPresent ? RejectCode.MALFORMED_MESSAGE :
                key.wrapReject(decoder, buffer, core.featureLevel());
        }
        return RejectCode.NONE;
    }

    /** After a restore, an operator may cancel the orders that were closed in the lost history. */
    private boolean isCorrection()
    {
        if (CommandKind.CANCEL_ORDER != decoder.kind() || ClosureReason.RESTORE != core.closure())
        {
            return false;
        }
        attribution.describe(core.requester());
        return core.requester().isCorrection;
    }

    /** Rejects a command above the cluster's feature level as unknown, exactly as a node of an older release does. */
    private RejectCode checkLevel(final RejectCode decoded)
    {
        return RejectCode.NONE == decoded && decoder.kind().featureLevel > core.featureLevel() ?
            RejectCode.UNKNOWN_MESSAGE : decoded;
    }

    /**
     * Applies a command that is not a duplicate. Its attribution event, if any, comes first. That event can never
     * precede the genesis event, because attribution needs a feature level above 0, and the level is 0 until genesis.
     */
    private void apply(final DirectBuffer buffer)
    {
        if (isAttributed)
        {
            attribution.record(decoder.accountId());
        }
        messages.isIdFreedByClose(deduplicator.idempotencyKey().isIdFreedByClose);
        dispatch(buffer, decoder.body());
        reports.describeOrders(command.verdict);
        deduplicator.remember();
    }

    /** Advances the core's time. The resulting events precede the command's own and are not replies to it. */
    private void advanceTime(final long timestampNs)
    {
        final long nowNs = core.timeAt(timestampNs);
        events.beginCommand(nowNs);
        reports.beginCommand(nowNs);
        core.advanceTime(timestampNs);
        deduplicator.expire(nowNs);
    }

    private void endCommand()
    {
        events.endCommand();
        reports.endCommand();
    }

    /** Sends a reject, except for a settlement acknowledgement, which never gets a reply. */
    private void reject(final RejectCode code)
    {
        if (SettlementAckDecoder.TEMPLATE_ID != decoder.templateId())
        {
            replies.reject(code, decoder.accountId(), core.nowNs());
        }
    }

    /** Advances the core's time on a timer tick. */
    public void onTimer(final long logPosition, final long timestampNs)
    {
        beginWithoutMessage(logPosition);
        advanceTime(timestampNs);
        endCommand();
    }

    /** Cancels the open orders of a trader whose last session has closed. */
    public void onDisconnect(final Principal trader, final long logPosition, final long timestampNs)
    {
        beginWithoutMessage(logPosition);
        advanceTime(timestampNs);
        trader.forEachAccount(core::cancelOnDisconnect);
        endCommand();
    }

    private void beginWithoutMessage(final long logPosition)
    {
        command.session = null;
        command.templateId = 0;
        command.correlationId = 0;
        command.logPosition = logPosition;
    }

    private void dispatch(final DirectBuffer buffer, final int body)
    {
        switch (decoder.templateId())
        {
            case NewOrderDecoder.TEMPLATE_ID:
            case NewOrderAgainDecoder.TEMPLATE_ID:
                onNewOrder(buffer, body);
                break;

            case CancelOrderDecoder.TEMPLATE_ID:
                onCancelOrder(buffer, body);
                break;

            case ReplaceOrderDecoder.TEMPLATE_ID:
                onReplaceOrder(buffer, body);
                break;

            case AmendOrderQuantityDecoder.TEMPLATE_ID:
            case AmendAndRenameOrderDecoder.TEMPLATE_ID:
                onAmendOrder(buffer, body);
                break;

            case MoveOrderDecoder.TEMPLATE_ID:
                onMoveOrder(buffer, body);
                break;

            case ReplaceQuotesDecoder.TEMPLATE_ID:
                quotes.apply(decoder, buffer);
                break;

            case MassCancelDecoder.TEMPLATE_ID:
                onMassCancel(buffer, body);
                break;

            case NewOrderListDecoder.TEMPLATE_ID:
            case NewLinkedOrdersDecoder.TEMPLATE_ID:
            case CancelOrderListDecoder.TEMPLATE_ID:
            case NewTrailingStopDecoder.TEMPLATE_ID:
            case CancelAllAfterDecoder.TEMPLATE_ID:
                dispatchConditional(buffer, body);
                break;

            case OrderQueryDecoder.TEMPLATE_ID:
                onOrderQuery(buffer, body);
                break;

            case StateHashRequestDecoder.TEMPLATE_ID:
                onStateHashRequest();
                break;

            case RejectRequestDecoder.TEMPLATE_ID:
                deduplicator.onRejectRequest();
                break;

            case SettlementAckDecoder.TEMPLATE_ID:
                onSettlementAck(buffer, body);
                break;

            default:
                dispatchByRequester(buffer, body);
                break;
        }
    }

    /** Dispatches the commands whose result can depend on the person who sent them. */
    private void dispatchByRequester(final DirectBuffer buffer, final int body)
    {
        attribution.describe(core.requester());
        switch (decoder.kind())
        {
            case GENESIS, GENESIS_AT_LEVEL, SET_FEATURE_LEVEL -> onGenesisOrLevel(buffer, body);
            case CREATE_ASSET -> onCreateAsset(buffer, body);
            case CREATE_INSTRUMENT, UPDATE_INSTRUMENT, SET_INSTRUMENT_STATUS, HALT_TRADING, RESUME_TRADING ->
                dispatchInstrument(buffer, body);
            case SET_FEES -> onSetFees(buffer, body);
            case SET_ORDER_RATES, SET_ORDER_LIMITS -> onSetLimits(buffer, body);
            case CLOSE_EXCHANGE, OPEN_EXCHANGE, SET_APPROVAL_RULE, DECIDE_APPROVAL ->
                answer(controls.dispatch(decoder, buffer, body));
            case PUT_API_KEY, REVOKE_API_KEY, CHANGE_LISTEN_KEY ->
                answer(apiKeys.apply(decoder, buffer, attribution.requestedBy()));
            default -> accounts.dispatch(decoder, buffer, body);
        }
    }

    private void onSettlementAck(final DirectBuffer buffer, final int body)
    {
        settlementAck.wrap(buffer, body, decoder.blockLength(), decoder.version());
        events.acknowledge(settlementAck.eventSeq(), settlementAck.position());
    }

    private void onGenesisOrLevel(final DirectBuffer buffer, final int body)
    {
        if (GenesisDecoder.TEMPLATE_ID == decoder.templateId())
        {
            genesis.wrap(buffer, body, decoder.blockLength(), decoder.version());
            answer(core.genesis(genesis.chainId()));
        }
        else if (GenesisAtLevelDecoder.TEMPLATE_ID == decoder.templateId())
        {
            genesisAtLevel.wrap(buffer, body, decoder.blockLength(), decoder.version());
            answer(core.genesis(genesisAtLevel.chainId(), knownLevel(genesisAtLevel.featureLevel())));
        }
        else
        {
            setFeatureLevel.wrap(buffer, body, decoder.blockLength(), decoder.version());
            answer(core.setFeatureLevel(knownLevel(setFeatureLevel.featureLevel())));
        }
    }

    /** Maps an unknown level to -1, which the core rejects. */
    private static int knownLevel(final int featureLevel)
    {
        return FeatureLevel.isKnown(featureLevel) ? featureLevel : -1;
    }

    private void answer(final CommandOutcome outcome)
    {
        events.endCommand();
        replies.result(outcome, decoder.accountId(), Quantities.NULL_VALUE, null, core.nowNs());
    }

    /** Dispatches order lists, trailing stops and the dead man's switch. */
    private void dispatchConditional(final DirectBuffer buffer, final int body)
    {
        switch (decoder.templateId())
        {
            case NewOrderListDecoder.TEMPLATE_ID:
                onNewOrderList(messages.newOrderList(decoder, buffer, body));
                break;

            case NewLinkedOrdersDecoder.TEMPLATE_ID:
                onNewOrderList(messages.newLinkedOrders(decoder, buffer, body));
                break;

            case CancelOrderListDecoder.TEMPLATE_ID:
                onCancelOrderList(buffer, body);
                break;

            case NewTrailingStopDecoder.TEMPLATE_ID:
                onNewTrailingStop(buffer, body);
                break;

            default:
                onCancelAllAfter(buffer, body);
                break;
        }
    }

    private void onNewOrder(final DirectBuffer buffer, final int body)
    {
        final PlaceOrder place = messages.newOrder(decoder, buffer, body);
        answerOrder(core.placeOrder(place), place.accountId, Quantities.NULL_VALUE, place.clientOrderId);
    }

    /** Replies to a rejected or duplicate command. An accepted command is answered by execution reports. */
    private void answerOrder(
        final CommandOutcome outcome, final long accountId, final long orderId, final RequestId requestId)
    {
        events.endCommand();
        if (RejectCode.NONE != outcome.code())
        {
            replies.result(outcome, accountId, orderId, requestId, core.nowNs());
        }
        else if (outcome.isDuplicate())
        {
            replies.duplicateOrders(outcome, core);
        }
    }

    private void onCancelOrder(final DirectBuffer buffer, final int body)
    {
        final OrderReference cancel = messages.cancelOrder(decoder, buffer, body);
        answerOrder(core.cancelOrder(cancel), cancel.accountId, cancel.orderId, cancel.clientOrderId);
    }

    private void onReplaceOrder(final DirectBuffer buffer, final int body)
    {
        final ReplaceOrder replace = messages.replaceOrder(decoder, buffer, body);
        final OrderReference target = replace.target;
        answerOrder(
            core.replaceOrder(replace), target.accountId, target.orderId, replace.replacement.clientOrderId);
    }

    private void onAmendOrder(final DirectBuffer buffer, final int body)
    {
        final AmendOrder amend = messages.amendOrder(decoder, buffer, body);
        final OrderReference target = amend.target;
        answerOrder(core.amendOrder(amend), target.accountId, target.orderId, target.clientOrderId);
    }

    private void onMoveOrder(final DirectBuffer buffer, final int body)
    {
        final MoveOrder move = messages.moveOrder(decoder, buffer, body);
        final OrderReference target = move.target;
        answerOrder(core.moveOrder(move), target.accountId, target.orderId, target.clientOrderId);
    }

    private void onNewOrderList(final PlaceOrderList list)
    {
        answerOrder(core.placeOrderList(list), list.accountId, Quantities.NULL_VALUE, list.clientListId);
    }

    private void onCancelOrderList(final DirectBuffer buffer, final int body)
    {
        final ListReference list = messages.cancelOrderList(decoder, buffer, body);
        answerOrder(core.cancelOrderList(list), list.accountId, list.listId, list.clientListId);
    }

    private void onNewTrailingStop(final DirectBuffer buffer, final int body)
    {
        final PlaceTrailingStop stop = messages.newTrailingStop(decoder, buffer, body);
        answerOrder(
            core.placeTrailingStop(stop), stop.order.accountId, Quantities.NULL_VALUE, stop.order.clientOrderId);
    }

    private void onMassCancel(final DirectBuffer buffer, final int body)
    {
        massCancel.wrap(buffer, body, decoder.blockLength(), decoder.version());
        cancelMany.accountId = massCancel.accountId();
        cancelMany.instrumentId = instrumentIdOrAll(massCancel.instrumentId());
        cancelMany.hasSide = io.lockstep.sbe.common.Side.NULL_VAL.value() != massCancel.sideRaw();
        cancelMany.side = Side.of(massCancel.sideRaw());
        answer(core.massCancel(cancelMany));
    }

    private void onCancelAllAfter(final DirectBuffer buffer, final int body)
    {
        cancelAllAfter.wrap(buffer, body, decoder.blockLength(), decoder.version());
        countdown.accountId = cancelAllAfter.accountId();
        countdown.instrumentId = instrumentIdOrAll(cancelAllAfter.instrumentId());
        countdown.countdownNs = cancelAllAfter.countdownNs();
        answer(core.cancelAllAfter(countdown));
    }

    private void onOrderQuery(final DirectBuffer buffer, final int body)
    {
        orderQuery.wrap(buffer, body, decoder.blockLength(), decoder.version());
        query.accountId = orderQuery.accountId();
        query.instrumentId = orderQuery.instrumentId();
        query.orderId = orderQuery.orderId();
        AsciiFields.get(buffer, body + OrderQueryDecoder.clientOrderIdEncodingOffset(), query.clientOrderId);

        final CommandOutcome outcome = core.queryOrder(query);
        if (RejectCode.NONE == outcome.code())
        {
            replies.orderStatus(outcome.orderState(), false, true, core);
        }
        else
        {
            replies.result(outcome, query.accountId, query.orderId, query.clientOrderId, core.nowNs());
        }
    }

    private void onCreateAsset(final DirectBuffer buffer, final int body)
    {
        createAsset.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.createAsset(new Asset(
            createAsset.assetId(),
            createAsset.scale(),
            AsciiFields.getCode(buffer, body + CreateAssetDecoder.codeEncodingOffset()))));
    }

    private void dispatchInstrument(final DirectBuffer buffer, final int body)
    {
        switch (decoder.templateId())
        {
            case CreateInstrumentDecoder.TEMPLATE_ID -> onCreateInstrument(buffer, body);
            case UpdateInstrumentDecoder.TEMPLATE_ID -> onUpdateInstrument(buffer, body);
            case SetInstrumentStatusDecoder.TEMPLATE_ID -> onSetInstrumentStatus(buffer, body);
            case HaltTradingDecoder.TEMPLATE_ID -> answer(core.haltTrading());
            default -> answer(core.resumeTrading());
        }
    }

    private void onUpdateInstrument(final DirectBuffer buffer, final int body)
    {
        final UpdateInstrumentDecoder update =
            updateInstrument.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.updateInstrument(new InstrumentUpdate(
            update.instrumentId(), update.tickSize(), update.minPrice(), update.maxPrice(), update.lotSize(),
            update.minQuantity(), update.maxQuantity(), update.minNotional(), update.maxNotional(),
            update.maxOpenOrders(), update.priceBandBps())));
    }

    private void onCreateInstrument(final DirectBuffer buffer, final int body)
    {
        createInstrument.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.createInstrument(new InstrumentDefinition(
            createInstrument.instrumentId(),
            AsciiFields.getCode(buffer, body + CreateInstrumentDecoder.symbolEncodingOffset()),
            createInstrument.baseAssetId(),
            createInstrument.quoteAssetId(),
            createInstrument.priceScale(),
            createInstrument.quantityScale(),
            createInstrument.tickSize(),
            createInstrument.minPrice(),
            createInstrument.maxPrice(),
            createInstrument.lotSize(),
            createInstrument.minQuantity(),
            createInstrument.maxQuantity(),
            createInstrument.minNotional(),
            createInstrument.maxNotional(),
            createInstrument.referencePrice(),
            createInstrument.maxOpenOrders(),
            createInstrument.makerFeePpm(),
            createInstrument.takerFeePpm(),
            createInstrument.priceBandBps(),
            InstrumentStatus.of(createInstrument.instrumentStatusRaw()))));
    }

    private void onSetInstrumentStatus(final DirectBuffer buffer, final int body)
    {
        setInstrumentStatus.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.setInstrumentStatus(
            setInstrumentStatus.instrumentId(), InstrumentStatus.of(setInstrumentStatus.instrumentStatusRaw())));
    }

    private void onSetFees(final DirectBuffer buffer, final int body)
    {
        setFees.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.setFees(
            setFees.feeGroupId(),
            instrumentIdOrAll(setFees.instrumentId()),
            setFees.makerFeePpm(),
            setFees.takerFeePpm()));
    }

    private void onSetLimits(final DirectBuffer buffer, final int body)
    {
        if (SetOrderRatesDecoder.TEMPLATE_ID == decoder.templateId())
        {
            setOrderRates.wrap(buffer, body, decoder.blockLength(), decoder.version());
            answer(core.setOrderRates(
                setOrderRates.accountId(), setOrderRates.ordersPer10Seconds(), setOrderRates.ordersPerDay()));
            return;
        }

        setOrderLimits.wrap(buffer, body, decoder.blockLength(), decoder.version());
        answer(core.setOrderLimits(instrumentIdOrAll(setOrderLimits.instrumentId()), new OrderLimits(
            setOrderLimits.maxOrders(), setOrderLimits.maxAlgoOrders(), setOrderLimits.maxIcebergOrders(),
            setOrderLimits.maxOrderLists(), setOrderLimits.maxAmendments())));
    }

    /** Maps the wire's null value to 0, the core's value for all instruments. A 0 on the wire becomes an unknown id. */
    private static int instrumentIdOrAll(final int instrumentId)
    {
        return SetFeesDecoder.instrumentIdNullValue() == instrumentId ? ALL_INSTRUMENTS :
            ALL_INSTRUMENTS == instrumentId ? UNKNOWN_INSTRUMENT_ID : instrumentId;
    }

    private void onStateHashRequest()
    {
        if (0 == core.chainId())
        {
            replies.reject(RejectCode.NOT_INITIALISED, Quantities.NULL_VALUE, core.nowNs());
        }
        else
        {
            final long stateHash = core.takeStateHash();
            events.endCommand();
            replies.stateHash(stateHash);
        }
    }
}
