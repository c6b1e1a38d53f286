package io.lockstep.benchmarks.jmh;

import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.ListedOrderEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewLinkedOrdersEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.NewTrailingStopEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.service.LeaderFixture;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteBuffer;

import static io.lockstep.benchmarks.CoreFixture.INSTRUMENT_ID;
import static io.lockstep.benchmarks.CoreFixture.MIDDLE;
import static io.lockstep.benchmarks.CoreFixture.QUANTITY;

/**
 * Encodes one trading command at a time. It allocates nothing, because JMH's profiler also counts a benchmark's
 * fixtures. A distance is a number of ticks from the middle price. Single-threaded.
 */
final class BookCommandEncoder
{
    static final long NULL = NewOrderEncoder.priceNullValue();
    static final int QUOTES_PER_SIDE = 5;

    private static final long COMMAND_INTERVAL_NS = 10_000;
    private static final int TRAILING_BPS = 100;
    private static final int ID_LENGTH = 16;
    /** Odd, so that the scattered ids stay distinct. */
    private static final long SCATTER = 0x9E37_79B9_7F4A_7C15L;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(512));
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderEncoder order = new NewOrderEncoder();
    private final CancelOrderEncoder cancel = new CancelOrderEncoder();
    private final MoveOrderEncoder move = new MoveOrderEncoder();
    private final AmendOrderQuantityEncoder amend = new AmendOrderQuantityEncoder();
    private final ReplaceOrderEncoder replace = new ReplaceOrderEncoder();
    private final NewTrailingStopEncoder trailingStop = new NewTrailingStopEncoder();
    private final NewOrderListEncoder oco = new NewOrderListEncoder();
    private final NewLinkedOrdersEncoder otoco = new NewLinkedOrdersEncoder();
    private final CancelOrderListEncoder listCancel = new CancelOrderListEncoder();
    private final ReplaceQuotesEncoder quotes = new ReplaceQuotesEncoder();
    private final MassCancelEncoder massCancel = new MassCancelEncoder();
    private final byte[] id = new byte[NewOrderEncoder.clientOrderIdLength()];
    private MessageEncoderFlyweight message;
    private long nowNs;
    private long idCount;

    BookCommandEncoder(final long startNs)
    {
        nowNs = startNs;
    }

    static long price(final Side side, final int distance)
    {
        return Side.BUY == side ? MIDDLE - distance : MIDDLE + distance;
    }

    /** Applies the command that was encoded last. */
    void applyTo(final LeaderFixture leader)
    {
        leader.apply(nowNs, buffer, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    /** Encodes a GTC limit order, whose fields the caller may still change. */
    NewOrderEncoder order(final long accountId, final Side side, final long price)
    {
        return begin(order).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID)
            .side(side).price(price).quantity(QUANTITY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
            .quoteQuantity(NULL).stopPrice(NULL).displayQuantity(NULL).expireTimeNs(NULL)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL).putClientOrderId(nextId(), 0);
    }

    void cancel(final long accountId, final long orderId)
    {
        begin(cancel).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).orderId(orderId);
    }

    void move(final long accountId, final long orderId, final long price)
    {
        begin(move).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).orderId(orderId).price(price);
    }

    void halve(final long accountId, final long orderId)
    {
        begin(amend).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).orderId(orderId)
            .quantity(QUANTITY / 2);
    }

    void replace(final long accountId, final long orderId, final long price)
    {
        begin(replace).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).orderId(orderId)
            .price(price).quantity(QUANTITY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL).putClientOrderId(nextId(), 0);
    }

    void trailingStop(final long accountId, final int distance)
    {
        begin(trailingStop).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID)
            .trailingDelta(TRAILING_BPS).selfTradePrevention(SelfTradePrevention.NULL_VAL);
        stop(trailingStop.order(), Side.SELL, MIDDLE - distance);
    }

    void oco(final long accountId, final int distance)
    {
        begin(oco).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).putClientListId(nextId(), 0)
            .contingencyType(ContingencyType.OCO).selfTradePrevention(SelfTradePrevention.NULL_VAL);
        listed(oco.first(), OrderType.LIMIT_MAKER, Side.SELL, MIDDLE + distance);
        stop(oco.second(), Side.SELL, MIDDLE - distance);
    }

    void otoco(final long accountId, final int distance)
    {
        begin(otoco).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).putClientListId(nextId(), 0)
            .contingencyType(ContingencyType.OTOCO).selfTradePrevention(SelfTradePrevention.NULL_VAL);
        listed(otoco.first(), OrderType.LIMIT, Side.SELL, MIDDLE + distance);
        listed(otoco.second(), OrderType.LIMIT_MAKER, Side.BUY, MIDDLE - distance);
        stop(otoco.third(), Side.BUY, MIDDLE + 2L * distance);
    }

    void cancelList(final long accountId, final long listId)
    {
        begin(listCancel).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).orderListId(listId);
    }

    /** Encodes quotes at adjacent prices on both sides, from the distance outwards. */
    void quotes(final long accountId, final int distance)
    {
        final ReplaceQuotesEncoder.LevelsEncoder levels = begin(quotes).accountId(accountId).requestTimeNs(nowNs)
            .instrumentId(INSTRUMENT_ID).levelsCount(2 * QUOTES_PER_SIDE);
        for (int i = distance; i < distance + QUOTES_PER_SIDE; i++)
        {
            levels.next().side(Side.BUY).price(MIDDLE - i).quantity(QUANTITY);
            levels.next().side(Side.SELL).price(MIDDLE + i).quantity(QUANTITY);
        }
    }

    void massCancel(final long accountId)
    {
        begin(massCancel).accountId(accountId).requestTimeNs(nowNs).instrumentId(INSTRUMENT_ID).side(Side.NULL_VAL);
    }

    private ListedOrderEncoder listed(
        final ListedOrderEncoder listed, final OrderType type, final Side side, final long price)
    {
        return listed.orderType(type).side(side).price(price).quantity(QUANTITY).timeInForce(TimeInForce.GTC)
            .stopPrice(NULL).displayQuantity(NULL).putClientOrderId(nextId(), 0);
    }

    private void stop(final ListedOrderEncoder listed, final Side side, final long price)
    {
        listed(listed, OrderType.STOP_LOSS_LIMIT, side, price).stopPrice(price);
    }

    /** Fields that the caller leaves out are zero. */
    private <E extends MessageEncoderFlyweight> E begin(final E next)
    {
        nowNs += COMMAND_INTERVAL_NS;
        message = next;
        buffer.setMemory(0, MessageHeaderEncoder.ENCODED_LENGTH + next.sbeBlockLength(), (byte)0);
        header.wrap(buffer, 0).templateId(next.sbeTemplateId()).schemaId(next.sbeSchemaId())
            .version(next.sbeSchemaVersion()).blockLength(next.sbeBlockLength());
        next.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return next;
    }

    /** The ids are scattered, because the core skips the duplicate look-up for increasing ids. */
    private byte[] nextId()
    {
        final long value = ++idCount * SCATTER;
        for (int i = 0; i < ID_LENGTH; i++)
        {
            id[i] = (byte)('A' + (value >>> 4 * i & 0xF));
        }
        return id;
    }
}
