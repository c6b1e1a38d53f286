package io.lockstep.deploy.demo;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.TopicReader;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Reads the bridge's output with the Kafka and CQL clients, without any of the bridge's code. Single-threaded. */
final class DemoStoreReader implements AutoCloseable
{
    private static final int ALL = Integer.MAX_VALUE;

    private final StoreConnector connector;
    private final CqlSession session;

    /** One Kafka record, with its headers decoded as text. */
    record Event(Map<String, String> headers, byte[] value)
    {
        long number(final String header)
        {
            return Long.parseLong(headers.getOrDefault(header, "-1"));
        }
    }

    DemoStoreReader(final Instance instance)
    {
        this(new StoreConnector(instance));
    }

    DemoStoreReader(final StoreConnector connector)
    {
        this.connector = connector;
        session = connector.openCql();
    }

    String keyspace()
    {
        return connector.keyspace();
    }

    List<Map<String, Object>> rows(final String statement)
    {
        final List<Map<String, Object>> rows = new ArrayList<>();
        for (final Row row : PagedRowReader.rows(PagedRowReader.await(session.executeAsync(statement)), ALL))
        {
            final Map<String, Object> fields = new LinkedHashMap<>();
            int column = 0;
            for (final ColumnDefinition definition : row.getColumnDefinitions())
            {
                fields.put(definition.getName().asInternal(), row.getObject(column++));
            }
            rows.add(fields);
        }
        return rows;
    }

    List<Event> topic(final String name)
    {
        final List<Event> events = new ArrayList<>();
        try (TopicReader reader = new TopicReader(connector.kafkaSettings()))
        {
            reader.read(connector.topic(name), 0, ALL, (record) -> events.add(event(record)));
        }
        return events;
    }

    static Event event(final ConsumerRecord<byte[], byte[]> record)
    {
        final Map<String, String> headers = new LinkedHashMap<>();
        for (final Header header : record.headers())
        {
            headers.put(header.key(), new String(header.value(), StandardCharsets.US_ASCII));
        }
        return new Event(headers, record.value());
    }

    /** Decodes the Trade events from their SBE bytes. */
    static List<TradeDecoder> trades(final List<Event> events)
    {
        final List<TradeDecoder> trades = new ArrayList<>();
        for (final Event event : events)
        {
            if (TradeDecoder.TEMPLATE_ID == event.number("templateId"))
            {
                trades.add(new TradeDecoder().wrapAndApplyHeader(
                    new UnsafeBuffer(event.value()), 0, new MessageHeaderDecoder()));
            }
        }
        return trades;
    }

    @Override
    public void close()
    {
        session.close();
    }
}
