package io.lockstep.service;

import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.ListedOrderEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.OrderFieldsCommandEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.client.RejectRequestEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.GroupSizeEncodingEncoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A service with room for few verdicts, and the commands with which the tests of deduplication feed it. */
abstract class DeduplicatorFixture
{
    static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    static final int CAPACITY = 16;
    static final long BUYER = 1002;
    static final long SELLER = 1001;
    static final long PRICE = 5_000_000;

    ServiceFixture service = new ServiceFixture(new VerdictStore(CAPACITY)).startEmpty().setUp();
    long correlationId = 100;

    void restart()
    {
        final ServiceFixture next = new ServiceFixture(new VerdictStore(CAPACITY));
        final List<UnsafeBuffer> records = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[32 + length]);
            claim.wrap(frame, 0, frame.capacity());
            records.add(new UnsafeBuffer(frame, 32, length));
        }).take(service.core, service.events, service.verdicts);
        final SnapshotLoader loader = new SnapshotLoader(next.core, next.events, next.verdicts);
        records.forEach((record) -> loader.onFragment(record, 0, record.capacity(), null));
        next.logPosition = service.logPosition;
        service = next.start(RecordedTail.emptyAt(service.events.eventPosition()));
    }

    String sendCopy(final byte[] message)
    {
        final long eventSeq = service.events.eventSeq();
        final String answer = send(message);
        assertEquals(eventSeq, service.events.eventSeq(), "events of a copy");
        return answer;
    }

    String send(final byte[] message)
    {
        return send(service.session, message);
    }

    /** The answer in a few words. */
    String send(final ConnectedSession session, final byte[] message)
    {
        service.buffer.putBytes(0, message);
        service.send(session, message.length);
        final String copy = CopyReportDecoder.TEMPLATE_ID == templateId(service.egress.replies.get(0)) ? "copy " : "";
        if (CommandResultDecoder.TEMPLATE_ID == templateId(last()))
        {
            return copy + result().code() + (Bool.TRUE == result().duplicate() ? " duplicate" : "");
        }
        final ExecutionReportDecoder report =
            new ExecutionReportDecoder().wrapAndApplyHeader(last(), 0, new MessageHeaderDecoder());
        return copy + report.orderStatus() + " #" + report.orderId() +
            (Bool.TRUE == report.duplicate() ? " duplicate" : "");
    }

    static int templateId(final DirectBuffer reply)
    {
        return new MessageHeaderDecoder().wrap(reply, 0).templateId();
    }

    DirectBuffer last()
    {
        return service.egress.replies.getLast();
    }

    CommandResultDecoder result()
    {
        return new CommandResultDecoder().wrapAndApplyHeader(last(), 0, new MessageHeaderDecoder());
    }

    byte[] bytes(final int length)
    {
        final byte[] message = new byte[length];
        service.buffer.getBytes(0, message);
        return message;
    }

    static byte[] withCorrelationId(final byte[] message, final long id)
    {
        final byte[] copy = message.clone();
        new UnsafeBuffer(copy).putLong(HEADER, id);
        return copy;
    }

    long nowNs()
    {
        return service.core.nowNs() + 1;
    }

    void setStatus(final InstrumentStatus status)
    {
        assertEquals("NONE", send(withCorrelationId(bytes(service.setStatus(status)), ++correlationId)));
    }

    byte[] sell(final String id)
    {
        final int length = service.limit(SELLER, Side.SELL, PRICE, 100, id);
        service.newOrder.requestTimeNs(nowNs());
        return bytes(length);
    }

    void deposit()
    {
        assertEquals("NONE", depositAt(nowNs(), "in"));
    }

    String depositAt(final long requestTimeNs, final String id)
    {
        new DepositEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId)
            .accountId(BUYER).amount(100).requestTimeNs(requestTimeNs).assetId(1).transferId(id);
        return send(bytes(HEADER + DepositEncoder.BLOCK_LENGTH));
    }

    byte[] withdraw(final String id)
    {
        new WithdrawEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId)
            .accountId(BUYER).amount(100).requestTimeNs(nowNs()).assetId(1).transferId(id);
        return bytes(HEADER + WithdrawEncoder.BLOCK_LENGTH);
    }

    byte[] cancel(final String id)
    {
        new CancelOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId)
            .accountId(SELLER).orderId(CancelOrderEncoder.orderIdNullValue()).requestTimeNs(nowNs()).instrumentId(1)
            .origClientOrderId(id);
        return bytes(HEADER + CancelOrderEncoder.BLOCK_LENGTH);
    }

    byte[] cancelList(final String id)
    {
        new CancelOrderListEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).accountId(SELLER).orderListId(CancelOrderListEncoder.orderListIdNullValue())
            .requestTimeNs(nowNs()).instrumentId(1).clientListId(id);
        return bytes(HEADER + CancelOrderListEncoder.BLOCK_LENGTH);
    }

    byte[] sellOco(final String id)
    {
        final long none = ListedOrderEncoder.priceNullValue();
        final NewOrderListEncoder list = new NewOrderListEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).accountId(SELLER).requestTimeNs(nowNs()).instrumentId(1)
            .contingencyType(ContingencyType.OCO).selfTradePrevention(SelfTradePrevention.NULL_VAL).reserved(0)
            .clientListId(id);
        list.first().price(PRICE + 10).stopPrice(none).quantity(100).displayQuantity(none).side(Side.SELL)
            .orderType(OrderType.LIMIT_MAKER).timeInForce(TimeInForce.GTC).reserved((short)0).clientOrderId(id + 1);
        list.second().price(PRICE - 10).stopPrice(PRICE - 10).quantity(100).displayQuantity(none).side(Side.SELL)
            .orderType(OrderType.STOP_LOSS_LIMIT).timeInForce(TimeInForce.GTC).reserved((short)0).clientOrderId(id + 2);
        return bytes(HEADER + NewOrderListEncoder.BLOCK_LENGTH);
    }

    byte[] move(final String id)
    {
        new MoveOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId)
            .accountId(SELLER).orderId(CancelOrderEncoder.orderIdNullValue()).price(PRICE + 1).requestTimeNs(nowNs())
            .instrumentId(1).origClientOrderId(id);
        return bytes(HEADER + MoveOrderEncoder.BLOCK_LENGTH);
    }

    byte[] amend(final String id, final long quantity)
    {
        new AmendOrderQuantityEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).accountId(SELLER).orderId(CancelOrderEncoder.orderIdNullValue())
            .quantity(quantity).requestTimeNs(nowNs()).instrumentId(1).origClientOrderId(id);
        return bytes(HEADER + AmendOrderQuantityEncoder.BLOCK_LENGTH);
    }

    /** An envelope with one entry, whose bytes after the presence bits all have one value. */
    byte[] withFields(final long presence, final int entryLength, final int value, final byte[] command)
    {
        final int group = HEADER + OrderFieldsCommandEncoder.BLOCK_LENGTH;
        final int entry = group + GroupSizeEncodingEncoder.ENCODED_LENGTH;
        new OrderFieldsCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).cancelClientOrderId("");
        new GroupSizeEncodingEncoder().wrap(service.buffer, group).blockLength(entryLength).numInGroup(1);
        service.buffer.setMemory(entry, entryLength, (byte)value);
        service.buffer.putLong(entry, presence);
        service.buffer.putBytes(entry + entryLength, command);
        return bytes(entry + entryLength + command.length);
    }

    byte[] withStrategyType(final int strategyType, final byte[] command)
    {
        final int length = HEADER + OrderOptionsEncoder.BLOCK_LENGTH;
        service.buffer.setMemory(0, length, (byte)0);
        new OrderOptionsEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).first().strategyType(strategyType);
        service.buffer.putBytes(length, command);
        return bytes(length + command.length);
    }

    byte[] reject(final long key)
    {
        new RejectRequestEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId)
            .keyHigh(key).keyLow(-key).requestTimeNs(nowNs()).code(RejectCode.UNKNOWN_ORDER);
        return bytes(HEADER + RejectRequestEncoder.BLOCK_LENGTH);
    }

    byte[] keyed(final long key, final byte[] command)
    {
        final int length = HEADER + IdempotentCommandEncoder.BLOCK_LENGTH;
        new IdempotentCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).keyHigh(key).keyLow(-key).requestTimeNs(nowNs())
            .clientOrderIdReuse(ClientOrderIdReuse.AS_COMMAND);
        service.buffer.putBytes(length, command);
        return bytes(length + command.length);
    }
}
