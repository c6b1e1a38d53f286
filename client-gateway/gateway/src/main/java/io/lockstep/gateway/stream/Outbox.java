package io.lockstep.gateway.stream;

import io.lockstep.gateway.security.Dialect;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Encodes stream messages and batches them for publication. Topics without subscribers are skipped. Not thread-safe.
 */
final class Outbox
{
    /** Encodes one stream event. */
    interface Event
    {
        /** Writes the event's fields into an open JSON object. */
        void write(JsonGenerator json, Times times);
    }

    /** Builds one JSON array message from events added over several duty cycles. An empty array is not published. */
    final class EventList
    {
        private final Map<Topic, ByteArrayOutputStream> texts = new HashMap<>();

        /** A client that subscribes while the array is being built may get only some of the events. */
        EventList(final List<Topic> topics)
        {
            topics.stream().filter(Topic::isWanted).forEach((topic) -> texts.put(topic, new ByteArrayOutputStream()));
        }

        boolean isWanted()
        {
            return !texts.isEmpty();
        }

        void add(final Event event)
        {
            texts.forEach((topic, bytes) ->
            {
                bytes.write(0 == bytes.size() ? '[' : ',');
                write(bytes, topic, event);
            });
        }

        void publish()
        {
            texts.forEach((topic, bytes) ->
            {
                if (0 != bytes.size())
                {
                    bytes.write(']');
                    messages.add(new StreamMessage(topic, bytes.toByteArray()));
                }
            });
        }
    }

    /** The subscriber's format: the unit of times, and on an account stream its key's dialect. */
    record Times(TimeUnit unit, Dialect dialect)
    {
        long of(final long timeNs)
        {
            return unit.convert(timeNs, TimeUnit.NANOSECONDS);
        }
    }

    private static final JsonFactory FACTORY = JsonFactories.builder().build();
    private static final int TYPICAL_BYTES = 256;

    private final StreamHub hub;
    private List<StreamMessage> messages = new ArrayList<>();
    private long eventCount;

    Outbox(final StreamHub hub)
    {
        this.hub = hub;
    }

    static boolean isWanted(final List<Topic> topics)
    {
        for (int i = 0; i < topics.size(); i++)
        {
            if (topics.get(i).isWanted())
            {
                return true;
            }
        }

        return false;
    }

    /** Encodes an event. Returns the message length in bytes; 0 if the topics have no subscriber. */
    int add(final List<Topic> topics, final Event event)
    {
        int length = 0;
        for (final Topic topic : topics)
        {
            if (topic.isWanted())
            {
                final ByteArrayOutputStream bytes = new ByteArrayOutputStream(TYPICAL_BYTES);
                write(bytes, topic, event);
                messages.add(new StreamMessage(topic, bytes.toByteArray()));
                length = bytes.size();
            }
        }
        return length;
    }

    /** Events encoded so far, as a measure of work. */
    long eventCount()
    {
        return eventCount;
    }

    private void write(final ByteArrayOutputStream bytes, final Topic topic, final Event event)
    {
        eventCount++;
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes))
        {
            json.writeStartObject();
            event.write(json, new Times(topic.timeUnit(), topic.dialect()));
            json.writeEndObject();
        }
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
