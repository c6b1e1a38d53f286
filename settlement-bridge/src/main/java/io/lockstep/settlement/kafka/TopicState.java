package io.lockstep.settlement.kafka;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * A topic as the brokers report it.
 *
 * @param id differs once the topic has been deleted and created again.
 * @param begins the first offset of each partition.
 * @param ends the offset after the last record of each partition.
 */
record TopicState(String id, List<Long> begins, List<Long> ends)
{
    /** Reads all topics of the bridge without blocking. The result is keyed by the names without the prefix. */
    static CompletableFuture<Map<String, TopicState>> readAll(final Admin admin, final String prefix)
    {
        return admin.describeTopics(KafkaTopics.ALL.stream().map(prefix::concat).toList()).allTopicNames()
            .toCompletionStage().thenCompose((topics) -> offsets(admin, topics, OffsetSpec.earliest())
            .thenCombine(offsets(admin, topics, OffsetSpec.latest()), (begins, ends) ->
            {
                final Map<String, TopicState> states = new HashMap<>();
                topics.forEach((name, topic) -> states.put(name.substring(prefix.length()),
                    new TopicState(topic.topicId().toString(), of(topic, begins), of(topic, ends))));
                return states;
            })).toCompletableFuture();
    }

    private static CompletionStage<Map<TopicPartition, ListOffsetsResultInfo>> offsets(
        final Admin admin, final Map<String, TopicDescription> topics, final OffsetSpec spec)
    {
        final Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        topics.forEach((name, topic) ->
            topic.partitions().forEach((info) -> request.put(new TopicPartition(name, info.partition()), spec)));
        return admin.listOffsets(request).all().toCompletionStage();
    }

    private static List<Long> of(final TopicDescription topic, final Map<TopicPartition, ListOffsetsResultInfo> offsets)
    {
        return IntStream.range(0, topic.partitions().size())
            .mapToObj((partition) -> offsets.get(new TopicPartition(topic.name(), partition)).offset()).toList();
    }

    boolean hadRecords()
    {
        return ends.stream().anyMatch((end) -> end > 0);
    }
}
