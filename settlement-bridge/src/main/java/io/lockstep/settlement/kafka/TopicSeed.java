package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.common.TopicPartition;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the topics need in order to begin after a given event instead of event 1. The pending seed is a file in the
 * journal directory, which exists from before the topics are deleted until engine.outputs has a record. A {@link
 * RecentSeedKeeper} keeps a second seed.
 *
 * @param start the event after which the topics begin.
 * @param references the events of reference.data up to there.
 */
record TopicSeed(SinkPosition start, List<SettlementEvent> references)
{
    static Path pendingFile(final Path directory)
    {
        return directory.resolve("kafka-seed.txt");
    }

    /** Returns null if there is none. */
    static TopicSeed read(final Path file) throws IOException
    {
        if (!Files.exists(file))
        {
            return null;
        }
        final List<SettlementEvent> events = Files.readAllLines(file).stream()
            .map((line) -> line.split(" ", -1))
            .map((words) -> new SettlementEvent(Long.parseLong(words[0]), Long.parseLong(words[1]),
            Long.parseLong(words[2]), Long.parseLong(words[3]), HexFormat.of().parseHex(words[4]))).toList();

        return new TopicSeed(SinkPosition.after(events.get(0)), events.subList(1, events.size()));
    }

    /**
     * Takes the seed from the topics as they are.
     *
     * @param start at most the last event of engine.outputs, so that reference.data is complete up to it.
     */
    static TopicSeed of(final SettlementConfiguration configuration, final SinkPosition start) throws Exception
    {
        final TopicPartition topic = new TopicPartition(configuration.kafkaTopic(KafkaTopics.REFERENCE_DATA), 0);
        final List<SettlementEvent> references = new ArrayList<>();
        try (TopicTailReader reader = new TopicTailReader(configuration))
        {
            if (!reader.exists(topic) || 0 == reader.endOffset(topic))
            {
                throw new UndoRejectedException(topic.topic() + " is missing or empty");
            }
            reader.read(topic, Integer.MAX_VALUE, reader.endOffset(topic), (record) ->
                references.add(new SettlementEvent(RecordHeaders.get(record, RecordHeaders.EVENT_SEQ),
                RecordHeaders.get(record, RecordHeaders.POSITION), RecordHeaders.get(record, RecordHeaders.CHAIN_HASH),
                RecordHeaders.get(record, RecordHeaders.CHAIN_ID), record.value())));
        }
        references.removeIf((event) -> event.eventSeq() > start.eventSeq());

        return new TopicSeed(start, references);
    }

    void write(final Path file)
    {
        final Checkpoint last = start.checkpoint();
        final SettlementEvent head =
            new SettlementEvent(last.eventSeq(), last.position(), last.chainHash(), start.chainId(), new byte[0]);
        DurableFiles.write(file, Stream.concat(Stream.of(head), references.stream())
            .map((it) -> it.eventSeq() + " " + it.position() + " " + it.chainHash() + " " + it.chainId() + " " +
            HexFormat.of().formatHex(it.bytes()) + "\n").collect(Collectors.joining()));
    }
}
