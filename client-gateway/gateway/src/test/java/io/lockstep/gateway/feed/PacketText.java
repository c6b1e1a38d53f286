package io.lockstep.gateway.feed;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.feed.FeedAuctionTradeDecoder;
import io.lockstep.sbe.feed.FeedExchangeStatusDecoder;
import io.lockstep.sbe.feed.FeedInstrumentDecoder;
import io.lockstep.sbe.feed.FeedInstrumentStatusDecoder;
import io.lockstep.sbe.feed.FeedOrderAddedDecoder;
import io.lockstep.sbe.feed.FeedOrderDeletedDecoder;
import io.lockstep.sbe.feed.FeedOrderExecutedDecoder;
import io.lockstep.sbe.feed.FeedOrderReducedDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The messages of packets as short lines, such as {@code add #1 SELL 10@100}. */
final class PacketText
{
    private PacketText()
    {
    }

    static FeedPacketDecoder header(final ByteBuffer packet)
    {
        return new FeedPacketDecoder().wrapAndApplyHeader(new UnsafeBuffer(packet), 0, new MessageHeaderDecoder());
    }

    static List<String> of(final List<ByteBuffer> packets)
    {
        final List<String> lines = new ArrayList<>();
        for (final ByteBuffer packet : packets)
        {
            final FeedPacketDecoder header = header(packet);
            int offset = header.limit();
            for (int i = 0; i < header.messageCount(); i++)
            {
                final MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(header.buffer(), offset);
                lines.add(line(header.buffer(), offset, message));
                offset += MessageHeaderDecoder.ENCODED_LENGTH + message.blockLength();
            }
            assertEquals(packet.capacity(), offset);
        }
        return lines;
    }

    private static String line(final DirectBuffer buffer, final int offset, final MessageHeaderDecoder header)
    {
        return switch (header.templateId())
        {
            case FeedOrderAddedDecoder.TEMPLATE_ID ->
            {
                final FeedOrderAddedDecoder it = new FeedOrderAddedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield (Bool.TRUE == it.atFront() ? "front #" : "add #") + it.publicOrderId() + " " + it.side() + " " +
                    it.quantity() + "@" + it.price();
            }
            case FeedOrderReducedDecoder.TEMPLATE_ID ->
            {
                final FeedOrderReducedDecoder it =
                    new FeedOrderReducedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "reduce #" + it.publicOrderId() + " " + it.side() + " " + it.quantity() + "@" + it.price();
            }
            case FeedOrderExecutedDecoder.TEMPLATE_ID ->
            {
                final FeedOrderExecutedDecoder it =
                    new FeedOrderExecutedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "execute #" + it.publicOrderId() + " " + it.side() + " " + it.quantity() + "@" + it.price() +
                    " trade " + it.tradeId();
            }
            case FeedOrderDeletedDecoder.TEMPLATE_ID ->
            {
                final FeedOrderDeletedDecoder it =
                    new FeedOrderDeletedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "delete #" + it.publicOrderId() + " " + it.side() + " " + it.quantity() + "@" + it.price();
            }
            case FeedAuctionTradeDecoder.TEMPLATE_ID ->
            {
                final FeedAuctionTradeDecoder it =
                    new FeedAuctionTradeDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "cross " + it.quantity() + "@" + it.price() + " trade " + it.tradeId();
            }
            case FeedInstrumentStatusDecoder.TEMPLATE_ID ->
            {
                final FeedInstrumentStatusDecoder it =
                    new FeedInstrumentStatusDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "status " + it.instrumentStatus() +
                    (it.auctionQuantity() > 0 ? " auction " + it.auctionQuantity() + "@" + it.auctionPrice() : "");
            }
            case FeedInstrumentDecoder.TEMPLATE_ID ->
            {
                final FeedInstrumentDecoder it = new FeedInstrumentDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "instrument " + it.symbol() + " " + it.baseAssetCode() + ":" + it.baseAssetScale() + "/" +
                    it.quoteAssetCode() + ":" + it.quoteAssetScale() + " tick " + it.tickSize();
            }
            default -> "exchange open " +
                new FeedExchangeStatusDecoder().wrapAndApplyHeader(buffer, offset, header).open();
        };
    }
}
