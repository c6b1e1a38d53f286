package io.lockstep.service.ingress;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.GenesisEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.ListedOrderEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewLinkedOrdersEncoder;
import io.lockstep.sbe.client.NewOrderAgainEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.NewTrailingStopEncoder;
import io.lockstep.sbe.client.OrderFieldsCommandEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.RejectRequestEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.agrona.sbe.MessageFlyweight;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Encodes a command of every {@link CommandKind} for a {@code ScratchExchange}. A round leaves the book empty, so it
 * can be repeated without end. Single-threaded.
 */
public final class CommandScript
{
    /** One command of the script, and the result that it must get. */
    public record Step(String name, RejectCode result, Runnable encoder)
    {
        Step(final String name, final Runnable encoder)
        {
            this(name, RejectCode.NONE, encoder);
        }
    }

    static final long NULL = NewOrderEncoder.priceNullValue();
    static final long MAKER = 1001;
    static final long TAKER = 1002;
    private static final int BASE = 1;
    static final int QUOTE = 2;
    static final int INSTRUMENT = 1;
    static final long PRICE = 1_000;
    private static final long QUANTITY = 10;
    static final long FUNDS = 1_000_000_000_000_000L;
    private static final int TRAILING_BPS = 100;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(2048));
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder written = new MessageHeaderDecoder();
    private int offset;
    private int length;
    private int groupLength;
    private long sequence;
    private long idCount;
    private long nowNs;
    /** The id that the last command gave to its order, list or withdrawal. */
    private String lastId;

    /** The commands that an exchange gets once, or seldom. */
    public List<Step> setUp()
    {
        final Stream<Step> market = Stream.of(
            new Step("genesis", () -> new GenesisEncoder().wrapAndApplyHeader(buffer, 0, header).chainId(1)),
            new Step("feature level", () ->
                new SetFeatureLevelEncoder().wrapAndApplyHeader(buffer, 0, header).featureLevel(FeatureLevel.LATEST)),
            new Step("base asset", () -> asset(BASE, "BASE")),
            new Step("quote asset", () -> asset(QUOTE, "QUOTE")),
            new Step("instrument", this::instrument),
            new Step("maker", () -> new CreateAccountEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(MAKER)),
            new Step("taker", () -> new CreateAccountEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(TAKER)),
            new Step("maker's funds", () -> deposit(MAKER, BASE, FUNDS)),
            new Step("taker's funds", () -> deposit(TAKER, QUOTE, FUNDS)));
        final Stream<Step> samples = Stream.of(CommandKind.values()).filter((kind) -> null != kind.row.sample)
            .map((kind) -> new Step(kind.name(), kind.row.sampleResult, () -> kind.row.sample.accept(this)));
        return Stream.concat(market, samples).toList();
    }

    public List<Step> round()
    {
        return Stream.of(orderChanges(), fills(), conditionalOrders(), money()).flatMap(List::stream).toList();
    }

    private List<Step> orderChanges()
    {
        return List.of(
            new Step("resting order", () -> order(MAKER, PRICE + 2, 4 * QUANTITY)),
            new Step("order query", () -> new OrderQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).instrumentId(INSTRUMENT).clientOrderId(lastId)),
            new Step("move", () -> new MoveOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).price(PRICE + 1).requestTimeNs(nowNs).instrumentId(INSTRUMENT)
                .origClientOrderId(lastId)),
            new Step("amendment", () -> new AmendOrderQuantityEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).quantity(3 * QUANTITY).requestTimeNs(nowNs).instrumentId(INSTRUMENT)
                .origClientOrderId(lastId)),
            new Step("renaming amendment", () -> new AmendAndRenameOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).quantity(2 * QUANTITY).requestTimeNs(nowNs).instrumentId(INSTRUMENT)
                .origClientOrderId(lastId).clientOrderId(nextId())),
            new Step("replace", () -> new ReplaceOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).price(PRICE).quantity(QUANTITY).requestTimeNs(nowNs)
                .instrumentId(INSTRUMENT).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL).origClientOrderId(lastId).clientOrderId(nextId())),
            new Step("cancel", () -> new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderId(NULL).requestTimeNs(nowNs).instrumentId(INSTRUMENT)
                .origClientOrderId(lastId)),
            new Step("rejected order", RejectCode.INSUFFICIENT_BALANCE, () -> order(MAKER, PRICE, 2 * FUNDS)),
            new Step("rejected request", RejectCode.INSUFFICIENT_BALANCE, () -> new RejectRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, header).keyHigh(sequence).keyLow(sequence).requestTimeNs(nowNs)
                .code(RejectCode.INSUFFICIENT_BALANCE)));
    }

    private List<Step> fills()
    {
        return List.of(
            new Step("GTD order", () ->
                order(MAKER, PRICE, 2 * QUANTITY).timeInForce(TimeInForce.GTD).expireTimeNs(nowNs + HOUR_NS)),
            new Step("iceberg", () -> order(MAKER, PRICE, 4 * QUANTITY).displayQuantity(QUANTITY)),
            new Step("matching order", () -> order(TAKER, PRICE, QUANTITY)),
            new Step("IOC order", () -> order(TAKER, PRICE, QUANTITY).timeInForce(TimeInForce.IOC)),
            new Step("FOK order", () -> order(TAKER, PRICE, QUANTITY).timeInForce(TimeInForce.FOK)),
            new Step("unfillable FOK order", () -> order(TAKER, PRICE, 9 * QUANTITY).timeInForce(TimeInForce.FOK)),
            new Step("market order", () ->
                order(TAKER, NULL, QUANTITY).orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC)),
            new Step("gateway order", this::gatewayOrder));
    }

    private List<Step> conditionalOrders()
    {
        return List.of(
            new Step("OCO list", this::ocoList),
            new Step("list cancel", () -> new CancelOrderListEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).orderListId(NULL).requestTimeNs(nowNs).instrumentId(INSTRUMENT).clientListId(lastId)),
            new Step("order with options", this::orderWithOptions),
            new Step("order with fields", this::orderWithFields),
            new Step("OTOCO list", this::otocoList),
            new Step("trailing stop", () -> stop(new NewTrailingStopEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).requestTimeNs(nowNs).instrumentId(INSTRUMENT).trailingDelta(TRAILING_BPS)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL).order(), Side.SELL, PRICE - 9)),
            new Step("quotes", () -> quotes(PRICE + 5, 2 * QUANTITY)),
            new Step("changed quotes", () -> quotes(PRICE + 6, QUANTITY)),
            new Step("dead man's switch", () -> new CancelAllAfterEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).countdownNs(HOUR_NS).requestTimeNs(nowNs).instrumentId(INSTRUMENT)),
            new Step("mass cancel", () -> new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(MAKER).requestTimeNs(nowNs).instrumentId(INSTRUMENT).side(Side.NULL_VAL)));
    }

    private List<Step> money()
    {
        return List.of(
            new Step("deposit", () -> deposit(TAKER, QUOTE, 3)),
            new Step("withdrawal", () -> new WithdrawEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(TAKER).amount(1).requestTimeNs(nowNs).assetId(QUOTE).transferId(nextId())),
            new Step("transfer", () -> new TransferEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(TAKER)
                .toAccountId(MAKER).amount(1).requestTimeNs(nowNs).assetId(QUOTE).transferId(nextId())),
            new Step("withdrawal hold", () -> new HoldWithdrawalEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(TAKER).amount(1).requestTimeNs(nowNs).assetId(QUOTE).transferId(nextId())),
            new Step("withdrawal completion", () -> new CompleteWithdrawalEncoder()
                .wrapAndApplyHeader(buffer, 0, header).accountId(TAKER).requestTimeNs(nowNs).settle(Bool.TRUE)
                .transferId(lastId)),
            new Step("adjustment", this::attributedAdjustment),
            new Step("balance query", () ->
                new BalanceQueryEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(TAKER)),
            new Step("settlement ack", () -> new SettlementAckEncoder().wrapAndApplyHeader(buffer, 0, header)));
    }

    /** Writes a command to {@link #buffer}. Fields that its encoder leaves out are zero. */
    public void encode(final Step step, final long timeNs)
    {
        nowNs = timeNs;
        sequence++;
        offset = 0;
        groupLength = 0;
        buffer.setMemory(0, length, (byte)0);
        step.encoder().run();
        endMessage();
        length = offset + groupLength;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int length()
    {
        return length;
    }

    /** Starts the message of a sample. */
    <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        writeHeader(message);
        message.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    void writeHeader(final MessageFlyweight message)
    {
        header.wrap(buffer, 0).blockLength(message.sbeBlockLength()).templateId(message.sbeTemplateId())
            .schemaId(message.sbeSchemaId()).version(message.sbeSchemaVersion());
    }

    /** Every message begins with its correlation id. An envelope's inner command follows at {@link #offset}. */
    private void endMessage()
    {
        buffer.putLong(offset + MessageHeaderEncoder.ENCODED_LENGTH, sequence, ByteOrder.LITTLE_ENDIAN);
        offset += MessageHeaderEncoder.ENCODED_LENGTH + written.wrap(buffer, offset).blockLength();
    }

    private void quotes(final long price, final long quantity)
    {
        final ReplaceQuotesEncoder quotes = new ReplaceQuotesEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(MAKER).requestTimeNs(nowNs).instrumentId(INSTRUMENT);
        quotes.levelsCount(2)
            .next().side(Side.SELL).price(price).quantity(quantity)
            .next().side(Side.SELL).price(price + 1).quantity(quantity);
        groupLength = quotes.encodedLength() - ReplaceQuotesEncoder.BLOCK_LENGTH;
    }

    private String nextId()
    {
        lastId = Long.toString(++idCount);
        return lastId;
    }

    private void asset(final int assetId, final String code)
    {
        new CreateAssetEncoder().wrapAndApplyHeader(buffer, 0, header).assetId(assetId).code(code);
    }

    private void instrument()
    {
        new CreateInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .tickSize(1).minPrice(1).maxPrice(2 * PRICE).lotSize(1).minQuantity(1).maxQuantity(2 * FUNDS)
            .maxNotional(Long.MAX_VALUE / 2).referencePrice(PRICE).instrumentId(INSTRUMENT).baseAssetId(BASE)
            .quoteAssetId(QUOTE).maxOpenOrders(100).makerFeePpm(1_000).takerFeePpm(2_000).priceBandBps(5_000)
            .instrumentStatus(InstrumentStatus.TRADING).symbol("BASE_QUOTE");
    }

    private void deposit(final long accountId, final int assetId, final long amount)
    {
        new DepositEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).amount(amount).requestTimeNs(nowNs).assetId(assetId).transferId(nextId());
    }

    /** A GTC limit order. The maker sells, and the taker buys. */
    private NewOrderEncoder order(final long accountId, final long price, final long quantity)
    {
        return new NewOrderEncoder().wrapAndApplyHeader(buffer, offset, header)
            .accountId(accountId).price(price).quantity(quantity).quoteQuantity(NULL).stopPrice(NULL)
            .displayQuantity(NULL).expireTimeNs(NULL).requestTimeNs(nowNs).instrumentId(INSTRUMENT)
            .side(MAKER == accountId ? Side.SELL : Side.BUY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL).clientOrderId(nextId());
    }

    private void gatewayOrder()
    {
        new IdempotentCommandEncoder().wrapAndApplyHeader(buffer, 0, header)
            .keyHigh(sequence).keyLow(sequence).requestTimeNs(nowNs).clientOrderIdReuse(ClientOrderIdReuse.AFTER_CLOSE);
        endMessage();
        order(TAKER, PRICE, QUANTITY);
        header.templateId(NewOrderAgainEncoder.TEMPLATE_ID);
    }

    private void orderWithOptions()
    {
        new OrderOptionsEncoder().wrapAndApplyHeader(buffer, 0, header).first().strategyId(sequence);
        endMessage();
        order(MAKER, PRICE + 9, QUANTITY);
    }

    private void orderWithFields()
    {
        final OrderFieldsCommandEncoder envelope =
            new OrderFieldsCommandEncoder().wrapAndApplyHeader(buffer, 0, header);
        OrderFieldsCodec.put(envelope.ordersCount(1).next().fields(),
            new OrderFieldValues().set(OrderField.STRATEGY_ID, 1).set(OrderField.CHAIN_FILLED_QUANTITY, 0));
        endMessage();
        offset += envelope.encodedLength() - OrderFieldsCommandEncoder.BLOCK_LENGTH;
        order(MAKER, PRICE + 9, QUANTITY);
    }

    private void attributedAdjustment()
    {
        new AttributedCommandEncoder().wrapAndApplyHeader(buffer, 0, header).requestedBy("staff").reason("warm-up");
        endMessage();
        new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, offset, header)
            .accountId(TAKER).amount(1).requestTimeNs(nowNs).assetId(QUOTE).transferId(nextId()).note("warm-up");
    }

    private void ocoList()
    {
        final NewOrderListEncoder list = new NewOrderListEncoder().wrapAndApplyHeader(buffer, 0, header);
        limit(list.first(), OrderType.LIMIT_MAKER, Side.SELL, PRICE + 9);
        stop(list.second(), Side.SELL, PRICE - 9);
        list.accountId(MAKER).requestTimeNs(nowNs).instrumentId(INSTRUMENT).contingencyType(ContingencyType.OCO)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL).clientListId(nextId());
    }

    private void otocoList()
    {
        final NewLinkedOrdersEncoder list = new NewLinkedOrdersEncoder().wrapAndApplyHeader(buffer, 0, header);
        limit(list.first(), OrderType.LIMIT, Side.SELL, PRICE + 9);
        limit(list.second(), OrderType.LIMIT_MAKER, Side.BUY, PRICE - 9);
        stop(list.third(), Side.BUY, PRICE + 19);
        list.accountId(MAKER).requestTimeNs(nowNs).instrumentId(INSTRUMENT).contingencyType(ContingencyType.OTOCO)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL).clientListId(nextId());
    }

    private void limit(final ListedOrderEncoder order, final OrderType type, final Side side, final long price)
    {
        order.price(price).quantity(QUANTITY).stopPrice(NULL).displayQuantity(NULL).side(side).orderType(type)
            .timeInForce(TimeInForce.GTC).clientOrderId(nextId());
    }

    private void stop(final ListedOrderEncoder order, final Side side, final long price)
    {
        limit(order, OrderType.STOP_LOSS_LIMIT, side, price);
        order.stopPrice(price);
    }
}
