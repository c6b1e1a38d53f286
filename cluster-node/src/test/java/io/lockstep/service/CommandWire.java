package io.lockstep.service;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.ListedOrderEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewLinkedOrdersEncoder;
import io.lockstep.sbe.client.NewOrderAgainEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.NewTrailingStopEncoder;
import io.lockstep.sbe.client.OptionsOfOrderEncoder;
import io.lockstep.sbe.client.OrderFieldsCommandDecoder;
import io.lockstep.sbe.client.OrderFieldsCommandEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.UpdateInstrumentEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.service.codec.AsciiFields;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes the oracle's commands as client protocol messages. Returns each message's length, or 0 for a command that has
 * no message.
 */
public final class CommandWire
{
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int UNKNOWN_CODE = 200;
    private static final int NULL_CODE = 255;

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    /** Whether cancels and other changes get a request time, without which they have no identity. */
    boolean hasChangeTimes;
    int featureLevel = FeatureLevel.LATEST;
    private long correlationId;
    /** From the time of the commands to that of whoever gets them. */
    long shiftNs;

    private long shifted(final long timeNs)
    {
        return timeNs > 0 && timeNs < Long.MAX_VALUE - shiftNs ? timeNs + shiftNs : timeNs;
    }

    private void code(final int offset, final int code)
    {
        buffer.putByte(BODY + offset, (byte)code);
    }

    private static int code(final Side side)
    {
        return null == side ? UNKNOWN_CODE : side.code();
    }

    private static int code(final OrderType type)
    {
        return null == type ? UNKNOWN_CODE : type.code();
    }

    private static int code(final TimeInForce timeInForce)
    {
        return null == timeInForce ? UNKNOWN_CODE : timeInForce.code();
    }

    private static int code(final SelfTradePrevention mode)
    {
        return null == mode ? UNKNOWN_CODE : mode.code();
    }

    private static int code(final InstrumentStatus status)
    {
        return null == status ? UNKNOWN_CODE : status.code();
    }

    private static int code(final AccountStatus status)
    {
        return null == status ? UNKNOWN_CODE : status.code();
    }

    private static int code(final boolean isTrue, final boolean isKnown)
    {
        return !isKnown ? UNKNOWN_CODE : (isTrue ? Bool.TRUE : Bool.FALSE).value();
    }

    /** Puts the encoded command into the oldest envelope that holds its fields, if any. Returns the whole length. */
    private int withOptions(final int length, final RequestId cancelId, final PlaceOrder... orders)
    {
        if (null == cancelId && Arrays.stream(orders).allMatch((order) -> null == order.options))
        {
            return length;
        }

        final byte[] command = new byte[length];
        buffer.getBytes(0, command);
        if (Arrays.stream(orders).anyMatch((order) -> null != order.options && order.options.isExtended()))
        {
            final OrderFieldsCommandEncoder fields =
                new OrderFieldsCommandEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId);
            AsciiFields.put(buffer, BODY + OrderFieldsCommandEncoder.cancelClientOrderIdEncodingOffset(),
                null == cancelId ? new RequestId() : cancelId);
            final OrderFieldsCommandEncoder.OrdersEncoder entries = fields.ordersCount(orders.length);
            for (final PlaceOrder order : orders)
            {
                OrderFieldsCodec.put(
                    entries.next().fields(), null == order.options ? new OrderFieldValues() : order.options);
            }
            buffer.putBytes(fields.limit(), command);
            return fields.limit() + length;
        }
        final OrderOptionsEncoder envelope =
            new OrderOptionsEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId);
        final List<OptionsOfOrderEncoder> encoders = List.of(envelope.first(), envelope.second(), envelope.third());
        for (int i = 0; i < encoders.size(); i++)
        {
            final OrderFieldValues options =
                i < orders.length && null != orders[i].options ? orders[i].options : new OrderFieldValues();
            encoders.get(i).strategyId(options.shortFormStrategyId()).strategyType(options.shortFormStrategyType())
                .pegOffset((short)options.get(OrderField.PEG_OFFSET));
            code(encoders.get(i).offset() - BODY + OptionsOfOrderEncoder.pegPriceTypeEncodingOffset(),
                (int)options.get(OrderField.PEG_PRICE_TYPE));
        }
        AsciiFields.put(buffer, BODY + OrderOptionsEncoder.cancelClientOrderIdEncodingOffset(),
            null == cancelId ? new RequestId() : cancelId);
        buffer.putBytes(BODY + OrderOptionsEncoder.BLOCK_LENGTH, command);
        return BODY + OrderOptionsEncoder.BLOCK_LENGTH + length;
    }

    /** Returns the offset of the command inside the envelope at an offset. */
    static int innerOffset(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return offset + BODY + (OrderFieldsCommandDecoder.TEMPLATE_ID != header.templateId() ? header.blockLength() :
            new OrderFieldsCommandDecoder().wrapAndApplyHeader(buffer, offset, header).sbeDecodedLength());
    }

    public long changeTimeNs()
    {
        return hasChangeTimes ? 1 : 0;
    }

    public int genesis(final long chainId)
    {
        new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).chainId(chainId)
            .featureLevel(featureLevel);
        return BODY + GenesisAtLevelEncoder.BLOCK_LENGTH;
    }

    public int createAsset(final Asset asset)
    {
        new CreateAssetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).assetId(asset.assetId()).scale((short)(asset.scale() & 0xFF));
        AsciiFields.put(buffer, BODY + CreateAssetEncoder.codeEncodingOffset(), asset.code());
        return BODY + CreateAssetEncoder.BLOCK_LENGTH;
    }

    public int createInstrument(final InstrumentDefinition definition)
    {
        new CreateInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .tickSize(definition.tickSize())
            .minPrice(definition.minPrice())
            .maxPrice(definition.maxPrice())
            .lotSize(definition.lotSize())
            .minQuantity(definition.minQuantity())
            .maxQuantity(definition.maxQuantity())
            .minNotional(definition.minNotional())
            .maxNotional(definition.maxNotional())
            .referencePrice(definition.referencePrice())
            .instrumentId(definition.instrumentId())
            .baseAssetId(definition.baseAssetId())
            .quoteAssetId(definition.quoteAssetId())
            .maxOpenOrders(definition.maxOpenOrders())
            .makerFeePpm(definition.makerFeePpm())
            .takerFeePpm(definition.takerFeePpm())
            .priceBandBps(definition.priceBandBps())
            .priceScale((short)(definition.priceScale() & 0xFF))
            .quantityScale((short)(definition.quantityScale() & 0xFF));
        code(CreateInstrumentEncoder.instrumentStatusEncodingOffset(), code(definition.status()));
        AsciiFields.put(buffer, BODY + CreateInstrumentEncoder.symbolEncodingOffset(), definition.symbol());
        return BODY + CreateInstrumentEncoder.BLOCK_LENGTH;
    }

    public int placeOrder(final PlaceOrder command)
    {
        new NewOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .accountId(command.accountId)
            .price(command.price)
            .quantity(command.quantity)
            .quoteQuantity(command.quoteQuantity)
            .stopPrice(command.stopPrice)
            .displayQuantity(command.displayQuantity)
            .expireTimeNs(shifted(command.expireTimeNs))
            .requestTimeNs(shifted(command.requestTimeNs))
            .instrumentId(command.instrumentId);
        if (command.mayReuseId)
        {
            header.templateId(NewOrderAgainEncoder.TEMPLATE_ID);
        }
        code(NewOrderEncoder.sideEncodingOffset(), code(command.side));
        code(NewOrderEncoder.orderTypeEncodingOffset(), code(command.orderType));
        code(NewOrderEncoder.timeInForceEncodingOffset(), code(command.timeInForce));
        code(NewOrderEncoder.selfTradePreventionEncodingOffset(), code(command.selfTradePrevention));
        AsciiFields.put(buffer, BODY + NewOrderEncoder.clientOrderIdEncodingOffset(), command.clientOrderId);
        return withOptions(BODY + NewOrderEncoder.BLOCK_LENGTH, null, command);
    }

    public int cancelOrder(final OrderReference command)
    {
        new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).orderId(command.orderId)
            .requestTimeNs(changeTimeNs())
            .instrumentId(command.instrumentId);
        AsciiFields.put(buffer, BODY + CancelOrderEncoder.origClientOrderIdEncodingOffset(), command.clientOrderId);
        return withOptions(BODY + CancelOrderEncoder.BLOCK_LENGTH, command.cancelId);
    }

    public int placeTrailingStop(final PlaceTrailingStop command)
    {
        final NewTrailingStopEncoder stop = new NewTrailingStopEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .accountId(command.order.accountId)
            .requestTimeNs(shifted(command.order.requestTimeNs))
            .instrumentId(command.order.instrumentId)
            .trailingDelta(command.trailingBps)
            .mayReuseId(command.order.mayReuseId ? Bool.TRUE : Bool.FALSE)
            .reserved(0);
        code(NewTrailingStopEncoder.selfTradePreventionEncodingOffset(), code(command.order.selfTradePrevention));
        listed(stop.order(), command.order);
        return withOptions(BODY + NewTrailingStopEncoder.BLOCK_LENGTH, null, command.order);
    }

    public int placeOrderList(final PlaceOrderList command)
    {
        // The older message can say less. Where both can say it, either does.
        final boolean isOld = ContingencyType.OCO == command.contingencyType || null == command.contingencyType;
        final boolean isTrailing = Arrays.stream(command.trailingBps).anyMatch((bps) -> 0 != bps);
        return isOld && !isTrailing && 0 == (command.orders[0].requestTimeNs & 1) ?
            newOrderList(command) : newLinkedOrders(command);
    }

    private int newLinkedOrders(final PlaceOrderList command)
    {
        final NewLinkedOrdersEncoder list = new NewLinkedOrdersEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .accountId(command.accountId)
            .requestTimeNs(shifted(command.orders[0].requestTimeNs))
            .instrumentId(command.instrumentId)
            .firstTrailingDelta(command.trailingBps[0])
            .secondTrailingDelta(command.trailingBps[1])
            .thirdTrailingDelta(command.trailingBps[2])
            .reserved(0);
        code(NewLinkedOrdersEncoder.contingencyTypeEncodingOffset(),
            null == command.contingencyType ? UNKNOWN_CODE : command.contingencyType.code());
        code(NewLinkedOrdersEncoder.selfTradePreventionEncodingOffset(), code(command.orders[0].selfTradePrevention));
        AsciiFields.put(buffer, BODY + NewLinkedOrdersEncoder.clientListIdEncodingOffset(), command.clientListId);
        listed(list.first(), command.orders[0]);
        listed(list.second(), command.orders[1]);
        listed(list.third(), command.orders[2]);
        return withOptions(BODY + NewLinkedOrdersEncoder.BLOCK_LENGTH, null, command.orders);
    }

    private int newOrderList(final PlaceOrderList command)
    {
        final NewOrderListEncoder list = new NewOrderListEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .accountId(command.accountId)
            .requestTimeNs(shifted(command.orders[0].requestTimeNs))
            .instrumentId(command.instrumentId)
            .reserved(0);
        code(NewOrderListEncoder.contingencyTypeEncodingOffset(),
            null == command.contingencyType ? UNKNOWN_CODE : command.contingencyType.code());
        code(NewOrderListEncoder.selfTradePreventionEncodingOffset(), code(command.orders[0].selfTradePrevention));
        AsciiFields.put(buffer, BODY + NewOrderListEncoder.clientListIdEncodingOffset(), command.clientListId);
        listed(list.first(), command.orders[0]);
        listed(list.second(), command.orders[1]);
        return withOptions(BODY + NewOrderListEncoder.BLOCK_LENGTH, null, command.orders);
    }

    private void listed(final ListedOrderEncoder listed, final PlaceOrder order)
    {
        listed.price(order.price).quantity(order.quantity).stopPrice(order.stopPrice)
            .displayQuantity(order.displayQuantity).reserved((short)0);
        final int body = listed.offset() - BODY;
        code(body + ListedOrderEncoder.sideEncodingOffset(), code(order.side));
        code(body + ListedOrderEncoder.orderTypeEncodingOffset(), code(order.orderType));
        code(body + ListedOrderEncoder.timeInForceEncodingOffset(), code(order.timeInForce));
        AsciiFields.put(
            buffer, listed.offset() + ListedOrderEncoder.clientOrderIdEncodingOffset(), order.clientOrderId);
    }

    public int cancelOrderList(final ListReference command)
    {
        new CancelOrderListEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).orderListId(command.listId)
            .requestTimeNs(changeTimeNs())
            .instrumentId(command.instrumentId);
        AsciiFields.put(buffer, BODY + CancelOrderListEncoder.clientListIdEncodingOffset(), command.clientListId);
        return withOptions(BODY + CancelOrderListEncoder.BLOCK_LENGTH, command.cancelId);
    }

    public int replaceOrder(final ReplaceOrder command)
    {
        final PlaceOrder replacement = command.replacement;
        new ReplaceOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId)
            .accountId(command.target.accountId)
            .orderId(command.target.orderId)
            .price(replacement.price)
            .quantity(replacement.quantity)
            .requestTimeNs(shifted(replacement.requestTimeNs))
            .instrumentId(command.target.instrumentId);
        code(ReplaceOrderEncoder.orderTypeEncodingOffset(), code(replacement.orderType));
        code(ReplaceOrderEncoder.timeInForceEncodingOffset(), code(replacement.timeInForce));
        code(ReplaceOrderEncoder.selfTradePreventionEncodingOffset(), code(replacement.selfTradePrevention));
        AsciiFields.put(
            buffer, BODY + ReplaceOrderEncoder.origClientOrderIdEncodingOffset(), command.target.clientOrderId);
        AsciiFields.put(buffer, BODY + ReplaceOrderEncoder.clientOrderIdEncodingOffset(), replacement.clientOrderId);
        return withOptions(BODY + ReplaceOrderEncoder.BLOCK_LENGTH, command.target.cancelId, replacement);
    }

    public int amendOrder(final AmendOrder command)
    {
        new AmendOrderQuantityEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.target.accountId).orderId(command.target.orderId)
            .quantity(command.quantity).requestTimeNs(changeTimeNs()).instrumentId(command.target.instrumentId);
        AsciiFields.put(
            buffer, BODY + AmendOrderQuantityEncoder.origClientOrderIdEncodingOffset(), command.target.clientOrderId);
        if (command.newClientOrderId.isEmpty())
        {
            return BODY + AmendOrderQuantityEncoder.BLOCK_LENGTH;
        }
        header.blockLength(AmendAndRenameOrderEncoder.BLOCK_LENGTH).templateId(AmendAndRenameOrderEncoder.TEMPLATE_ID);
        AsciiFields.put(
            buffer, BODY + AmendAndRenameOrderEncoder.clientOrderIdEncodingOffset(), command.newClientOrderId);
        return BODY + AmendAndRenameOrderEncoder.BLOCK_LENGTH;
    }

    public int moveOrder(final MoveOrder command)
    {
        new MoveOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.target.accountId).orderId(command.target.orderId)
            .price(command.price).requestTimeNs(shifted(command.requestTimeNs))
            .instrumentId(command.target.instrumentId);
        AsciiFields.put(
            buffer, BODY + MoveOrderEncoder.origClientOrderIdEncodingOffset(), command.target.clientOrderId);
        return BODY + MoveOrderEncoder.BLOCK_LENGTH;
    }

    public int replaceQuotes(final ReplaceQuotes command)
    {
        final ReplaceQuotesEncoder quotes = new ReplaceQuotesEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId)
            .requestTimeNs(shifted(command.requestTimeNs)).instrumentId(command.instrumentId);
        final ReplaceQuotesEncoder.LevelsEncoder levels = quotes.levelsCount(command.levelCount);
        for (int i = 0; i < command.levelCount; i++)
        {
            final ReplaceQuotes.Level level = command.levels[i % command.levels.length];
            final int entry = quotes.encodedLength();
            levels.next().price(level.price).quantity(level.quantity);
            code(entry + ReplaceQuotesEncoder.LevelsEncoder.sideEncodingOffset(), code(level.side));
        }
        final PlaceOrder quote = new PlaceOrder();
        quote.options = command.options;
        return withOptions(BODY + quotes.encodedLength(), null, quote);
    }

    public int massCancel(final MassCancel command)
    {
        new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).requestTimeNs(changeTimeNs())
            .instrumentId(0 == command.instrumentId ? MassCancelEncoder.instrumentIdNullValue() :
                command.instrumentId);
        code(MassCancelEncoder.sideEncodingOffset(), command.hasSide ? code(command.side) : NULL_CODE);
        return BODY + MassCancelEncoder.BLOCK_LENGTH;
    }

    public int cancelAllAfter(final CancelAllAfter command)
    {
        new CancelAllAfterEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).countdownNs(command.countdownNs)
            .requestTimeNs(changeTimeNs()).instrumentId(0 == command.instrumentId ?
                CancelAllAfterEncoder.instrumentIdNullValue() : command.instrumentId);
        return BODY + CancelAllAfterEncoder.BLOCK_LENGTH;
    }

    public int queryOrder(final OrderReference query)
    {
        new OrderQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(query.accountId).orderId(query.orderId)
            .instrumentId(query.instrumentId);
        AsciiFields.put(buffer, BODY + OrderQueryEncoder.clientOrderIdEncodingOffset(), query.clientOrderId);
        return BODY + OrderQueryEncoder.BLOCK_LENGTH;
    }

    public int updateAccount(final AccountUpdate command)
    {
        new UpdateAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId)
            .feeGroupId(command.hasFeeGroup ? command.feeGroupId : UpdateAccountEncoder.feeGroupIdNullValue());
        code(UpdateAccountEncoder.accountStatusEncodingOffset(),
            command.hasStatus ? code(command.status) : NULL_CODE);
        code(UpdateAccountEncoder.cancelOrdersEncodingOffset(),
            code(command.isCancelOrders, command.isCancelOrdersKnown));
        return BODY + UpdateAccountEncoder.BLOCK_LENGTH;
    }

    public int setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        new SetInstrumentStatusEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).instrumentId(instrumentId);
        code(SetInstrumentStatusEncoder.instrumentStatusEncodingOffset(), code(status));
        return BODY + SetInstrumentStatusEncoder.BLOCK_LENGTH;
    }

    public int updateInstrument(final InstrumentUpdate update)
    {
        new UpdateInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).instrumentId(update.instrumentId())
            .tickSize(update.tickSize()).minPrice(update.minPrice()).maxPrice(update.maxPrice())
            .lotSize(update.lotSize()).minQuantity(update.minQuantity()).maxQuantity(update.maxQuantity())
            .minNotional(update.minNotional()).maxNotional(update.maxNotional())
            .maxOpenOrders(update.maxOpenOrders()).priceBandBps(update.priceBandBps());
        return BODY + UpdateInstrumentEncoder.BLOCK_LENGTH;
    }

    public int deposit(final MoneyCommand command)
    {
        new DepositEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).amount(command.amount)
            .requestTimeNs(shifted(command.requestTimeNs)).assetId(command.assetId);
        AsciiFields.put(buffer, BODY + DepositEncoder.transferIdEncodingOffset(), command.transferId);
        return BODY + DepositEncoder.BLOCK_LENGTH;
    }

    public int withdraw(final MoneyCommand command)
    {
        new WithdrawEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).amount(command.amount)
            .requestTimeNs(shifted(command.requestTimeNs)).assetId(command.assetId);
        AsciiFields.put(buffer, BODY + WithdrawEncoder.transferIdEncodingOffset(), command.transferId);
        return BODY + WithdrawEncoder.BLOCK_LENGTH;
    }

    public int transfer(final MoneyCommand command)
    {
        new TransferEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).toAccountId(command.toAccountId)
            .amount(command.amount).requestTimeNs(shifted(command.requestTimeNs)).assetId(command.assetId);
        AsciiFields.put(buffer, BODY + TransferEncoder.transferIdEncodingOffset(), command.transferId);
        return BODY + TransferEncoder.BLOCK_LENGTH;
    }

    public int holdWithdrawal(final MoneyCommand command)
    {
        new HoldWithdrawalEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).amount(command.amount)
            .requestTimeNs(shifted(command.requestTimeNs)).assetId(command.assetId);
        AsciiFields.put(buffer, BODY + HoldWithdrawalEncoder.transferIdEncodingOffset(), command.transferId);
        return BODY + HoldWithdrawalEncoder.BLOCK_LENGTH;
    }

    public int adjustBalance(final MoneyCommand command)
    {
        new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).amount(command.amount)
            .requestTimeNs(shifted(command.requestTimeNs)).assetId(command.assetId);
        AsciiFields.put(buffer, BODY + AdjustBalanceEncoder.transferIdEncodingOffset(), command.transferId);
        AsciiFields.put(buffer, BODY + AdjustBalanceEncoder.noteEncodingOffset(), command.note);
        return BODY + AdjustBalanceEncoder.BLOCK_LENGTH;
    }

    public int completeWithdrawal(final WithdrawalCompletion command)
    {
        new CompleteWithdrawalEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(++correlationId).accountId(command.accountId).requestTimeNs(changeTimeNs());
        code(CompleteWithdrawalEncoder.settleEncodingOffset(), code(command.isSettle, command.isSettleKnown));
        AsciiFields.put(buffer, BODY + CompleteWithdrawalEncoder.transferIdEncodingOffset(), command.transferId);
        return BODY + CompleteWithdrawalEncoder.BLOCK_LENGTH;
    }

    /** Writes the header and the correlation id. */
    public <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        header.wrap(buffer, 0).blockLength(message.sbeBlockLength()).templateId(message.sbeTemplateId())
            .schemaId(message.sbeSchemaId()).version(message.sbeSchemaVersion());
        buffer.putLong(BODY, ++correlationId, ByteOrder.LITTLE_ENDIAN);
        message.wrap(buffer, BODY);
        return message;
    }

    public int end(final MessageEncoderFlyweight message)
    {
        return BODY + message.encodedLength();
    }

    /** Encodes a command without fields. */
    public int blank(final MessageEncoderFlyweight message)
    {
        return end(begin(message));
    }
}
