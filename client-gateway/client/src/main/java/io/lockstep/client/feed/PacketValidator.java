package io.lockstep.client.feed;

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

/** Checks the framing of a packet, so that nothing later reads beyond it. */
final class PacketValidator
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Wraps {@code packet} around the bytes, or throws if they are no whole packet. */
    void wrap(final FeedPacketDecoder packet, final DirectBuffer buffer, final int offset, final int length)
    {
        int position = messageEnd(buffer, offset, 0, length);
        if (FeedPacketDecoder.TEMPLATE_ID != header.templateId())
        {
            throw new IllegalArgumentException("a feed packet must start with templateId " +
                FeedPacketDecoder.TEMPLATE_ID + ": " + header.templateId());
        }
        packet.wrapAndApplyHeader(buffer, offset, header);
        if (packet.sequence() < 0 || packet.chunkIndex() < 0)
        {
            throw new IllegalArgumentException("sequence and chunkIndex of a feed packet must be 0 or more: " +
                packet.sequence() + " and " + packet.chunkIndex());
        }
        for (int i = packet.messageCount(); i > 0; i--)
        {
            position = messageEnd(buffer, offset, position, length);
        }
    }

    private int messageEnd(final DirectBuffer buffer, final int offset, final int position, final int length)
    {
        requireLength(position + MessageHeaderDecoder.ENCODED_LENGTH, length);
        header.wrap(buffer, offset + position);
        if (FeedPacketDecoder.SCHEMA_ID != header.schemaId())
        {
            throw new IllegalArgumentException(
                "schemaId of a feed message must be " + FeedPacketDecoder.SCHEMA_ID + ": " + header.schemaId());
        }
        final int minLength = minBlockLength(header.templateId());
        if (header.blockLength() < minLength)
        {
            throw new IllegalArgumentException("blockLength of feed message " + header.templateId() + " must be " +
                minLength + " or more: " + header.blockLength());
        }
        final int end = position + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        requireLength(end, length);
        return end;
    }

    private static void requireLength(final int needed, final int length)
    {
        if (length < needed)
        {
            throw new IllegalArgumentException("this feed packet must have " + needed + " bytes or more: " + length);
        }
    }

    private static int minBlockLength(final int templateId)
    {
        return switch (templateId)
        {
            case FeedPacketDecoder.TEMPLATE_ID -> FeedPacketDecoder.BLOCK_LENGTH;
            case FeedExchangeStatusDecoder.TEMPLATE_ID -> FeedExchangeStatusDecoder.BLOCK_LENGTH;
            case FeedInstrumentDecoder.TEMPLATE_ID -> FeedInstrumentDecoder.BLOCK_LENGTH;
            case FeedInstrumentStatusDecoder.TEMPLATE_ID -> FeedInstrumentStatusDecoder.BLOCK_LENGTH;
            case FeedOrderAddedDecoder.TEMPLATE_ID -> FeedOrderAddedDecoder.BLOCK_LENGTH;
            case FeedOrderReducedDecoder.TEMPLATE_ID -> FeedOrderReducedDecoder.BLOCK_LENGTH;
            case FeedOrderExecutedDecoder.TEMPLATE_ID -> FeedOrderExecutedDecoder.BLOCK_LENGTH;
            case FeedOrderDeletedDecoder.TEMPLATE_ID -> FeedOrderDeletedDecoder.BLOCK_LENGTH;
            case FeedAuctionTradeDecoder.TEMPLATE_ID -> FeedAuctionTradeDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }
}
