package io.lockstep.settlement.verify;

import io.lockstep.json.JsonFactories;
import io.lockstep.json.JsonNodes;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Assertions on one Kafka record, reported to a {@link Check}. Malformed content never throws. Single-threaded. */
final class TopicRecord
{
    /** balance.operations is untrusted input, so field names are not cached. */
    private static final ObjectMapper JSON = JsonNodes.mapper(JsonFactories.builder()
        .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES).enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .build()).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private final ConsumerRecord<byte[], byte[]> record;
    private final Check check;
    private JsonNode json;

    TopicRecord(final ConsumerRecord<byte[], byte[]> record, final Check check)
    {
        this.record = record;
        this.check = check;
    }

    static String text(final byte[] bytes)
    {
        return null == bytes ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    String name()
    {
        return "partition " + record.partition() + " offset " + record.offset();
    }

    /** {@link Fields#MISSING} unless the header is a number. */
    long header(final String name)
    {
        final Header header = record.headers().lastHeader(name);
        try
        {
            return null == header ? Fields.MISSING : Long.parseLong(text(header.value()));
        }
        catch (final NumberFormatException ex)
        {
            return Fields.MISSING;
        }
    }

    /** A missing node unless the value is one JSON object. */
    JsonNode json()
    {
        if (null == json)
        {
            try
            {
                final JsonNode value = JSON.readTree(null == record.value() ? new byte[0] : record.value());
                json = value.isObject() ? value : MissingNode.getInstance();
            }
            catch (final JacksonException ex)
            {
                json = MissingNode.getInstance();
            }
        }
        return json;
    }

    /** {@link Fields#MISSING} unless the JSON field is a whole number. */
    long number(final String field)
    {
        final JsonNode value = json().path(field);
        return value.isIntegralNumber() && value.canConvertToLong() ? value.longValue() : Fields.MISSING;
    }

    void expect(final String part, final Object actual, final Object expected)
    {
        check.compare(this::name, part, actual, expected);
    }

    void fail(final String part, final String reason)
    {
        check.failField(part, () -> name() + " " + reason);
    }

    void expectKey(final String key)
    {
        expect("key", text(record.key()), key);
    }

    void expectPartition(final int partition)
    {
        expect("partition", record.partition(), partition);
    }

    /** The record must have each of these headers once, and no others. */
    void expectHeaders(final Map<String, String> expected)
    {
        final Map<String, String> actual = new HashMap<>();
        for (final Header header : record.headers())
        {
            actual.merge(header.key(), String.valueOf(text(header.value())), (first, next) -> first + " and " + next);
        }
        expected.forEach((name, value) -> expect("header " + name, actual.remove(name), value));
        actual.forEach((name, value) -> expect("header " + name, value, null));
    }

    /** The JSON field must be this number, boolean or string. Null stands for a field that must be absent. */
    void expectField(final String field, final Object value)
    {
        final JsonNode actual = json().get(field);
        expect("field " + field, null == actual ? null : actual.isString() ? '"' + actual.stringValue() + '"' :
            actual.isValueNode() ? JsonNodes.text(actual) : JsonNodes.write(actual),
            null == value ? null : value instanceof String text ? '"' + text + '"' : value.toString());
    }

    void expectNoFieldsBut(final Collection<String> fields)
    {
        json().propertyNames().forEach((field) ->
        {
            if (!fields.contains(field))
            {
                expectField(field, null);
            }
        });
    }
}
