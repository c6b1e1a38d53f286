package io.lockstep.gateway.stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Messages that wait to be published together. They are written only for topics that somebody reads. One thread. */
final class Outbox
{
    /** Writes one event. */
    interface Event
    {
        /**
         * Write it.
         *
         * @param json  within the event's object.
         * @param times unit of its times.
         * @throws IOException never, for nothing is sent here.
         */
        void write(JsonGenerator json, Times times) throws IOException;
    }

    /**
     * Writes the event of one item.
     *
     * @param <T> of the items.
     */
    interface ItemEvent<T>
    {
        /**
         * Write it.
         *
         * @param item  to tell of.
         * @param json  within the event's object.
         * @param times unit of its times.
         * @throws IOException never, for nothing is sent here.
         */
        void write(T item, JsonGenerator json, Times times) throws IOException;
    }

    /**
     * Turns times into the reader's unit.
     *
     * @param unit milliseconds or microseconds.
     */
    record Times(TimeUnit unit)
    {
        long of(final long timeNs)
        {
            return unit.convert(timeNs, TimeUnit.NANOSECONDS);
        }
    }

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final int TYPICAL_BYTES = 256;

    private final StreamHub hub;
    private List<StreamMessage> messages = new ArrayList<>();

    Outbox(final StreamHub hub)
    {
        this.hub = hub;
    }

    static boolean isWanted(final List<Topic> topics)
    {
        return topics.get(0).isWanted() || topics.get(1).isWanted();
    }

    /** Returns the length of its message in bytes; 0 when no reader wants it. */
    int add(final List<Topic> topics, final Event event)
    {
        return publish(topics, (json, times) -> writeObject(json, times, event));
    }

    /** One message for several events; none when there are none. */
    <T> void addList(final List<Topic> topics, final List<T> items, final ItemEvent<T> event)
    {
        if (!items.isEmpty())
        {
            publish(topics, (json, times) ->
            {
                json.writeStartArray();
                for (final T item : items)
                {
                    writeObject(json, times, (itemJson, itemTimes) -> event.write(item, itemJson, itemTimes));
                }
                json.writeEndArray();
            });
        }
    }

    private static void writeObject(final JsonGenerator json, final Times times, final Event event) throws IOException
    {
        json.writeStartObject();
        event.write(json, times);
        json.writeEndObject();
    }

    private int publish(final List<Topic> topics, final Event value)
    {
        int length = 0;
        for (final Topic topic : topics)
        {
            if (topic.isWanted())
            {
                final ByteArrayOutputStream bytes = new ByteArrayOutputStream(TYPICAL_BYTES);
                try (JsonGenerator json = FACTORY.createGenerator(bytes))
                {
                    value.write(json, new Times(topic.timeUnit()));
                }
                catch (final IOException ex)
                {
                    throw new UncheckedIOException(ex);
                }
                messages.add(new StreamMessage(topic, bytes.toByteArray()));
                length = bytes.size();
            }
        }
        return length;
    }

    void clear()
    {
        messages = new ArrayList<>();
    }

    void send()
    {
        if (!messages.isEmpty())
        {
            hub.publish(messages);
            messages = new ArrayList<>();
        }
    }
}
