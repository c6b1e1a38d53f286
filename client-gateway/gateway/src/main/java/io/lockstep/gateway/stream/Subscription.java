package io.lockstep.gateway.stream;

import io.netty.buffer.ByteBuf;

/** One subscriber's subscription to one topic. Confined to the subscriber's event loop. */
public final class Subscription
{
    /** A subscriber. It receives messages on its event loop. */
    public interface Reader
    {
        /** Writes a frame, or disconnects a subscriber that is too far behind. The callee owns one reference. */
        void onFrame(ByteBuf frame);

        /** Bytes that can be written now without nearing the slow-consumer limit. Callable from any thread. */
        long roomBytes();

        /** The current batch of frames is complete and should be flushed. */
        void onFramesEnd();

        /** Messages were lost, so the client must subscribe again. */
        void onLoss();
    }

    private final Topic topic;
    private final Reader reader;
    private String opening;

    /**
     * Delivery starts with {@link StreamHub#subscribe}.
     *
     * @param opening the start of the JSON envelope around each event; empty for no envelope.
     */
    public Subscription(final Topic topic, final Reader reader, final String opening)
    {
        this.topic = topic;
        this.reader = reader;
        this.opening = opening;
    }

    public Topic topic()
    {
        return topic;
    }

    /** Changes the JSON envelope of later events; empty for no envelope. */
    public void opening(final String newOpening)
    {
        opening = newOpening;
    }

    String opening()
    {
        return opening;
    }

    Reader reader()
    {
        return reader;
    }
}
