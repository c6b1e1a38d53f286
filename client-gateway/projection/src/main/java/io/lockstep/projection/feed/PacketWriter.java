package io.lockstep.projection.feed;

import io.lockstep.projection.Instrument;
import io.lockstep.sbe.FeedProtocol;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.feed.FeedAuctionTradeEncoder;
import io.lockstep.sbe.feed.FeedExchangeStatusEncoder;
import io.lockstep.sbe.feed.FeedInstrumentEncoder;
import io.lockstep.sbe.feed.FeedInstrumentStatusEncoder;
import io.lockstep.sbe.feed.FeedOrderAddedEncoder;
import io.lockstep.sbe.feed.FeedOrderDeletedEncoder;
import io.lockstep.sbe.feed.FeedOrderExecutedEncoder;
import io.lockstep.sbe.feed.FeedOrderReducedEncoder;
import io.lockstep.sbe.feed.FeedPacketEncoder;
import io.lockstep.sbe.feed.PacketKind;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes messages into packets of one kind. A packet is sent only when the next message does not fit, or when its
 * command or snapshot ends, so its bytes never depend on timing.
 */
final class PacketWriter
{
    private static final int PACKET_HEADER_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + FeedPacketEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[FeedProtocol.MAX_PACKET_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedPacketEncoder packet = new FeedPacketEncoder();
    private final FeedOrderAddedEncoder added = new FeedOrderAddedEncoder();
    private final FeedOrderReducedEncoder reduced = new FeedOrderReducedEncoder();
    private final FeedOrderExecutedEncoder executed = new FeedOrderExecutedEncoder();
    private final FeedOrderDeletedEncoder deleted = new FeedOrderDeletedEncoder();
    private final FeedAuctionTradeEncoder auctionTrade = new FeedAuctionTradeEncoder();
    private final PacketKind kind;
    private final PacketSink sink;
    private long sessionId;
    private long sequence;
    private long timeNs;
    private long commandTimeNs;
    private int chunkIndex;
    private int messageCount;
    private int length = PACKET_HEADER_LENGTH;

    PacketWriter(final PacketKind kind, final PacketSink sink)
    {
        this.kind = kind;
        this.sink = sink;
    }

    /** Creates a writer for a heartbeat or a snapshot. Its packets refer to this writer's latest packet. */
    PacketWriter fork(final PacketKind otherKind, final PacketSink otherSink)
    {
        final PacketWriter other = new PacketWriter(otherKind, otherSink);
        other.position(sessionId, sequence, timeNs);

        return other;
    }

    void position(final long newSessionId, final long newSequence, final long newTimeNs)
    {
        sessionId = newSessionId;
        sequence = newSequence;
        timeNs = newTimeNs;
    }

    long sessionId()
    {
        return sessionId;
    }

    long sequence()
    {
        return sequence;
    }

    long timeNs()
    {
        return timeNs;
    }

    /** The time is published only with an increment, because it would reveal commands that change nothing public. */
    void commandTimeNs(final long newTimeNs)
    {
        commandTimeNs = newTimeNs;
    }

    /** Sends the last packet. A command without messages has none. */
    void end()
    {
        if (messageCount > 0 || PacketKind.INCREMENT != kind)
        {
            send(true);
        }
    }

    void exchangeStatus(final boolean isOpen)
    {
        new FeedExchangeStatusEncoder()
            .wrapAndApplyHeader(buffer, claim(FeedExchangeStatusEncoder.BLOCK_LENGTH), header)
            .open(bool(isOpen));
    }

    void instrument(final Instrument instrument)
    {
        new FeedInstrumentEncoder().wrapAndApplyHeader(buffer, claim(FeedInstrumentEncoder.BLOCK_LENGTH), header)
            .tickSize(instrument.tickSize())
            .minPrice(instrument.minPrice())
            .maxPrice(instrument.maxPrice())
            .lotSize(instrument.lotSize())
            .minQuantity(instrument.minQuantity())
            .maxQuantity(instrument.maxQuantity())
            .minNotional(instrument.minNotional())
            .maxNotional(instrument.maxNotional())
            .instrumentId(instrument.instrumentId())
            .baseAssetId(instrument.base().assetId())
            .quoteAssetId(instrument.quote().assetId())
            .priceBandBps(instrument.priceBandBps())
            .priceScale((short)instrument.priceScale())
            .quantityScale((short)instrument.quantityScale())
            .baseAssetScale((short)instrument.base().scale())
            .quoteAssetScale((short)instrument.quote().scale())
            .instrumentStatus(instrument.status())
            .symbol(instrument.symbol())
            .baseAssetCode(instrument.base().code())
            .quoteAssetCode(instrument.quote().code());
    }

    void instrumentStatus(final InstrumentStatusChangedDecoder event)
    {
        new FeedInstrumentStatusEncoder()
            .wrapAndApplyHeader(buffer, claim(FeedInstrumentStatusEncoder.BLOCK_LENGTH), header)
            .auctionPrice(event.auctionPrice())
            .auctionQuantity(event.auctionQuantity())
            .instrumentId(event.instrumentId())
            .instrumentStatus(event.instrumentStatus());
    }

    void orderAdded(final ShownOrder shown, final boolean isAtFront)
    {
        added.wrapAndApplyHeader(buffer, claim(FeedOrderAddedEncoder.BLOCK_LENGTH), header)
            .publicOrderId(shown.publicOrderId)
            .price(shown.price)
            .quantity(shown.quantity)
            .instrumentId(shown.order.instrumentId())
            .side(shown.order.side())
            .atFront(bool(isAtFront));
    }

    void orderReduced(final ShownOrder shown, final long removedQuantity)
    {
        reduced.wrapAndApplyHeader(buffer, claim(FeedOrderReducedEncoder.BLOCK_LENGTH), header)
            .publicOrderId(shown.publicOrderId)
            .price(shown.price)
            .quantity(removedQuantity)
            .instrumentId(shown.order.instrumentId())
            .side(shown.order.side());
    }

    void orderExecuted(final ShownOrder shown, final TradeDecoder trade)
    {
        executed.wrapAndApplyHeader(buffer, claim(FeedOrderExecutedEncoder.BLOCK_LENGTH), header)
            .publicOrderId(shown.publicOrderId)
            .price(trade.price())
            .quantity(trade.quantity())
            .tradeId(trade.tradeId())
            .instrumentId(trade.instrumentId())
            .side(shown.order.side());
    }

    void orderDeleted(final ShownOrder shown)
    {
        deleted.wrapAndApplyHeader(buffer, claim(FeedOrderDeletedEncoder.BLOCK_LENGTH), header)
            .publicOrderId(shown.publicOrderId)
            .price(shown.price)
            .quantity(shown.quantity)
            .instrumentId(shown.order.instrumentId())
            .side(shown.order.side());
    }

    void auctionTrade(final TradeDecoder trade)
    {
        auctionTrade.wrapAndApplyHeader(buffer, claim(FeedAuctionTradeEncoder.BLOCK_LENGTH), header)
            .tradeId(trade.tradeId())
            .price(trade.price())
            .quantity(trade.quantity())
            .instrumentId(trade.instrumentId());
    }

    /**
     * Returns the offset of the next message. Its bytes are zeroed, so that reserved fields do not leak data from
     * earlier messages.
     */
    private int claim(final int blockLength)
    {
        final int messageLength = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        if (length + messageLength > FeedProtocol.MAX_PACKET_LENGTH)
        {
            send(false);
        }

        final int offset = length;
        buffer.setMemory(offset, messageLength, (byte)0);
        length += messageLength;
        messageCount++;

        return offset;
    }

    private void send(final boolean isLast)
    {
        if (PacketKind.INCREMENT == kind)
        {
            sequence++;
            timeNs = commandTimeNs;
        }
        packet.wrapAndApplyHeader(buffer, 0, header)
            .sessionId(sessionId)
            .sequence(sequence)
            .timeNs(timeNs)
            .chunkIndex(chunkIndex)
            .messageCount(messageCount)
            .kind(kind)
            .last(bool(isLast));
        sink.onPacket(buffer, 0, length);

        chunkIndex = isLast ? 0 : chunkIndex + 1;
        messageCount = 0;
        length = PACKET_HEADER_LENGTH;
    }

    private static Bool bool(final boolean value)
    {
        return value ? Bool.TRUE : Bool.FALSE;
    }
}
