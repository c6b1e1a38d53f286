package io.lockstep.gateway.feed;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.sbe.FeedProtocol;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A translator that follows an exchange. Its packets are byte buffers, which compare by content. */
final class TranslatedFeed
{
    private final List<ByteBuffer> increments = new ArrayList<>();
    private final EventView view = new EventView();
    private final SteppedExchange exchange;
    FeedTranslator translator = new FeedTranslator(into(increments));

    TranslatedFeed(final SteppedExchange exchange)
    {
        this.exchange = exchange;
    }

    /** Forgets everything, and starts from a snapshot that the node takes now. */
    void startFromNodeSnapshot()
    {
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        exchange.snapshot().forEach((record) -> snapshot.onRecord(new UnsafeBuffer(record), 0));
        translator = snapshot.feedTranslator(into(increments));
    }

    byte[] save() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        translator.save(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    void load(final byte[] state) throws IOException
    {
        translator = FeedTranslator.load(new DataInputStream(new ByteArrayInputStream(state)), into(increments));
    }

    /** Translates the new events, and returns their packets. */
    List<ByteBuffer> poll()
    {
        exchange.eventsAfter(translator.lastEventSeq()).forEach(this::onEvent);
        final List<ByteBuffer> packets = List.copyOf(increments);
        increments.clear();
        return packets;
    }

    void onEvent(final byte[] event)
    {
        translator.onEvent(view.wrap(new UnsafeBuffer(event), 0));
    }

    List<ByteBuffer> snapshot()
    {
        final List<ByteBuffer> chunks = new ArrayList<>();
        translator.snapshot(into(chunks));
        return chunks;
    }

    List<ByteBuffer> heartbeat()
    {
        final List<ByteBuffer> packets = new ArrayList<>();
        translator.heartbeat(into(packets));
        return packets;
    }

    private static PacketSink into(final List<ByteBuffer> packets)
    {
        return (buffer, offset, length) ->
        {
            assertTrue(length <= FeedProtocol.MAX_PACKET_LENGTH);
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            packets.add(ByteBuffer.wrap(bytes));
        };
    }
}
