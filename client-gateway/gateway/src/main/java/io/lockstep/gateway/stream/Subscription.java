package io.lockstep.gateway.stream;

import io.netty.buffer.ByteBuf;

/** One reader of one topic. Lives on the reader's event loop. */
public final class Subscription
{
    /** Takes the messages of its subscriptions, on its event loop. */
    public interface Reader
    {
        /**
         * Take a message, or give the reader up when it is too far behind.
         *
         * @param frame to write; it owns one reference.
         */
        void onFrame(ByteBuf frame);

        /** The bytes that it can take now without coming near its limit. Any thread may ask. */
        long roomBytes();

        /** No more messages follow at once. */
        void onFramesEnd();

        /** Messages were lost, so whoever reads has to begin anew. */
        void onLoss();
    }

    private final Topic topic;
    private final Reader reader;
    private String opening;

    /**
     * A subscription; it begins with {@link StreamHub#subscribe}.
     *
     * @param topic   to read.
     * @param reader  of it.
     * @param opening of the object around each event, up to where the event stands; empty for the event alone.
     */
    public Subscription(final Topic topic, final Reader reader, final String opening)
    {
        this.topic = topic;
        this.reader = reader;
        this.opening = opening;
    }

    /**
     * What is read.
     *
     * @return the topic.
     */
    public Topic topic()
    {
        return topic;
    }

    /**
     * Put another object around the events that follow.
     *
     * @param newOpening of it; empty for none.
     */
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
