package io.lockstep.deploy.restore;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.deploy.parts.CqlSessions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Searches the raw bytes of all that the bridge has stored for texts. Each method returns those that it finds. */
final class StoreSearcher
{
    private final Collection<String> texts;

    StoreSearcher(final Collection<String> texts)
    {
        this.texts = texts;
    }

    /** Reads the keys, values and headers of every topic, aborted transactions included. */
    Set<String> inKafka(final int port)
    {
        final Set<String> found = new HashSet<>();
        try (KafkaConsumer<ByteBuffer, ByteBuffer> consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", "127.0.0.1:" + port),
            new ByteBufferDeserializer(), new ByteBufferDeserializer()))
        {
            final List<TopicPartition> partitions = consumer.listTopics().values().stream().flatMap(List::stream)
                .filter((info) -> !info.topic().startsWith("__"))
                .map((info) -> new TopicPartition(info.topic(), info.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            final Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch((partition) -> consumer.position(partition) < ends.get(partition)))
            {
                for (final ConsumerRecord<ByteBuffer, ByteBuffer> record : consumer.poll(Duration.ofMillis(100)))
                {
                    search(record.key(), found);
                    search(record.value(), found);
                    record.headers().forEach((header) ->
                        search(null == header.value() ? null : ByteBuffer.wrap(header.value()), found));
                }
            }
        }
        return found;
    }

    /** Reads every cell of every table. */
    Set<String> inCql(final int port)
    {
        final Set<String> found = new HashSet<>();
        try (CqlSession session = CqlSessions.open(port))
        {
            for (final Row table :
                session.execute("SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'trading'"))
            {
                for (final Row row : session.execute("SELECT * FROM trading." + table.getString(0)))
                {
                    for (int column = 0; column < row.size(); column++)
                    {
                        search(row.getBytesUnsafe(column), found);
                    }
                }
            }
        }
        return found;
    }

    private void search(final ByteBuffer bytes, final Set<String> found)
    {
        if (null != bytes)
        {
            final String content = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
            texts.stream().filter(content::contains).forEach(found::add);
        }
    }
}
