package io.lockstep.settlement.verify;

import io.lockstep.json.JsonNodes;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.settlement.kafka.KafkaTopics;
import org.agrona.collections.Long2LongHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import tools.jackson.databind.JsonNode;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks balance.operations against its results. Each consumed operation must have one answer that echoes it. The
 * answer to an applied operation must match its event and the balance after it. Rejects and duplicates have no event of
 * their own, so only their format is checked. Pass the answers in first. Single-threaded.
 */
final class OperationTopicsCheck
{
    private static final List<String> FIELDS = List.of("request_id", "success", "message", "code", "type", "user_id",
        "asset_id", "amount_raw", "avail_raw", "frozen_raw", "duplicate", "event_seq", "partition", "offset",
        "site_epoch", "inherited");
    private static final Set<String> DEPOSIT_TYPES = Set.of("transferin", "transfer_in", "deposit");
    private static final Set<String> REJECT_CODES = Arrays.stream(RejectCode.values())
        .filter((code) -> RejectCode.NONE != code).map(Enum::name).collect(Collectors.toSet());
    private static final String SOURCE_HEADER = "source";
    private static final String DEPOSIT = "TransferIn";
    private static final String WITHDRAWAL = "TransferOut";
    private static final long UNANSWERED = 0;
    private static final long UNREADABLE = 2;

    private final Check results = new Check("kafka " + KafkaTopics.BALANCE_RESULTS);
    private final Check operations = new Check("kafka " + KafkaTopics.BALANCE_OPERATIONS);
    private final Map<Integer, Source> sources = new HashMap<>();
    /** For each results partition that retention has truncated, the timestamp of its oldest remaining answer. */
    private final Map<Integer, Long> truncatedAtMs = new HashMap<>();
    /** By results partition, the offset of the first answer whose event follows the range. */
    private final Map<Integer, Long> laterAnswers = new HashMap<>();
    private final Map<Integer, Integer> laterCounts = new HashMap<>();
    /** By results partition, the offset of the first answer whose operation the bridge has not committed. */
    private final Map<Integer, Long> uncommittedAnswers = new HashMap<>();
    private final StreamCheck stream;
    private final ExpectedLegs legs;
    private final RestoreTracker restores;
    private final SiteModel site;
    private Map<Integer, Long> firstOperations;
    private Map<Integer, Long> unreadAnswers = Map.of();
    private int resultPartitions;
    private long newestSeq;

    /** The state of one partition of balance.operations. */
    private static final class Source
    {
        /** By offset, a hash of the operation as its answer echoes it. */
        private final Long2LongHashMap answered = new Long2LongHashMap(UNANSWERED);
        /** By offset, the answer's timestamp. */
        private final Long2LongHashMap answeredAtMs = new Long2LongHashMap(Long.MIN_VALUE);
        private long committedOffset;
        private long firstAnsweredOffset = Long.MAX_VALUE;
        private boolean areAnswersRetained;
    }

    OperationTopicsCheck(final StreamCheck stream, final EventModel model)
    {
        this.stream = stream;
        legs = model.tables().legs();
        restores = model.restores();
        site = model.site();
        results.tally(Check.REPEATS, 0);
    }

    private Source source(final int partition)
    {
        return sources.computeIfAbsent(partition, (any) -> new Source());
    }

    /** Records the bridge's committed offset, which must be read before the answers. */
    void onCommitted(final int partition, final long offset)
    {
        source(partition).committedOffset = offset;
    }

    /**
     * @param operationOffsets where an earlier run has stopped pairing, or null to begin at the first answered one.
     * @param answerOffsets where that run has stopped reading answers.
     */
    void resume(final Map<Integer, Long> operationOffsets, final Map<Integer, Long> answerOffsets)
    {
        firstOperations = operationOffsets;
        unreadAnswers = answerOffsets;
    }

    /**
     * @param isTruncated whether retention has deleted answers that were not yet paired.
     * @param sinceMs earlier answers are not read.
     */
    void onResultPartition(final int partition, final boolean isTruncated, final long sinceMs)
    {
        resultPartitions++;
        if (isTruncated || Long.MIN_VALUE != sinceMs)
        {
            truncatedAtMs.put(partition, isTruncated ? Long.MAX_VALUE : sinceMs);
        }
    }

    /** Returns where to read each partition of balance.operations. Call this after the last answer. */
    Map<Integer, Long> firstOperations(final Set<Integer> partitions)
    {
        return null != firstOperations ? firstOperations : partitions.stream().collect(Collectors.toMap(
            (it) -> it, (it) -> Math.min(source(it).firstAnsweredOffset, source(it).committedOffset)));
    }

    Map<Integer, Long> committedOffsets()
    {
        return sources.keySet().stream().collect(Collectors.toMap((it) -> it, (it) -> source(it).committedOffset));
    }

    Map<Integer, Long> uncommittedAnswers()
    {
        return uncommittedAnswers;
    }

    Map<Integer, Long> laterAnswers()
    {
        return laterAnswers;
    }

    /** Only compares an answer with its event. Returns how many answers of later events its partition has had. */
    int onAnswerOfRange(final ConsumerRecord<byte[], byte[]> stored)
    {
        final TopicRecord answer = new TopicRecord(stored, results);
        if (stream.isInRange(answer.number("event_seq")) && JsonNodes.isTrue(answer.json().path("success")))
        {
            checkVerdict(answer, restores.isLost(answer.number("event_seq"), stored.timestamp()));
        }
        return countLater(stored, answer.number("event_seq"));
    }

    private int countLater(final ConsumerRecord<byte[], byte[]> stored, final long eventSeq)
    {
        if (eventSeq <= stream.size() || restores.isLost(eventSeq, stored.timestamp()))
        {
            return 0;
        }
        laterAnswers.putIfAbsent(stored.partition(), stored.offset());
        return laterCounts.merge(stored.partition(), 1, Integer::sum);
    }

    void onAnswer(final ConsumerRecord<byte[], byte[]> stored)
    {
        truncatedAtMs.replace(stored.partition(), Long.MAX_VALUE, stored.timestamp());
        final TopicRecord answer = new TopicRecord(stored, results);
        final JsonNode json = answer.json();
        results.countItem();
        if (json.isMissingNode())
        {
            answer.fail("value", "is not a JSON object");
            return;
        }
        // Answers of earlier releases have no header.
        answer.expectHeaders(null == stored.headers().lastHeader(SOURCE_HEADER) ? Map.of() :
            Map.of(SOURCE_HEADER, answer.number("partition") + "@" + answer.number("offset")));
        answer.expectNoFieldsBut(FIELDS);
        checkVerdict(answer, restores.isLost(answer.number("event_seq"), stored.timestamp()));

        long operation = UNREADABLE;
        if (json.has("type") || JsonNodes.isTrue(json.path("success")))
        {
            final long accountId = answer.number("user_id");
            answer.expectKey(Long.toString(accountId));
            if (KafkaTopics.BALANCE_PARTITIONS == resultPartitions)
            {
                answer.expectPartition(ExpectedLegs.partition(accountId));
            }
            operation = hash(JsonNodes.text(json.path("request_id")), JsonNodes.text(json.path("type")), accountId,
                answer.number("asset_id"), JsonNodes.text(json.path("amount_raw")));
        }
        countLater(stored, answer.number("event_seq"));
        remember(answer, operation, stored);
    }

    private void remember(final TopicRecord answer, final long operation, final ConsumerRecord<byte[], byte[]> stored)
    {
        final long partition = answer.number("partition");
        final long offset = answer.number("offset");
        if (partition < 0 || partition > Integer.MAX_VALUE || offset < 0)
        {
            answer.fail(offset < 0 ? "field offset" : "field partition", "names no record of the operations");
            return;
        }
        final Source source = source((int)partition);
        source.firstAnsweredOffset = Math.min(source.firstAnsweredOffset, offset);
        if (offset >= source.committedOffset)
        {
            uncommittedAnswers.putIfAbsent(stored.partition(), stored.offset());
        }
        final boolean wasPaired = null != firstOperations && offset < firstOperations.getOrDefault((int)partition, 0L);
        final boolean isNew = stored.offset() >= unreadAnswers.getOrDefault(stored.partition(), 0L);
        if (UNANSWERED != source.answered.put(offset, operation) || wasPaired && isNew)
        {
            results.failRepeated(() -> "the answer to partition " + partition + " offset " + offset);
        }
        source.answeredAtMs.put(offset, stored.timestamp());
    }

    /** @param isLost whether the answer's event belongs to a history that a restore has lost. */
    private void checkVerdict(final TopicRecord answer, final boolean isLost)
    {
        final JsonNode json = answer.json();
        final boolean isSuccess = JsonNodes.isTrue(json.path("success"));
        final long eventSeq = answer.number("event_seq");
        newestSeq = isLost ? newestSeq : Math.max(newestSeq, eventSeq);
        final boolean hasRejectCode = REJECT_CODES.contains(JsonNodes.text(json.path("code")));
        answer.expectField("success", !hasRejectCode && (isSuccess || json.has("avail_raw")));
        if (!isSuccess)
        {
            if (!hasRejectCode || JsonNodes.text(json.path("message")).isEmpty())
            {
                answer.fail(hasRejectCode ? "field message" : "field code", "is a reject without a reason");
            }
            answer.expectField("avail_raw", null);
            answer.expectField("frozen_raw", null);
            return;
        }

        final boolean isDuplicate = JsonNodes.isTrue(json.path("duplicate"));
        answer.expectField("code", RejectCode.NONE.name());
        answer.expectField("message", "ok");
        answer.expectField("duplicate", isDuplicate);
        if (eventSeq < 1)
        {
            answer.fail("field event_seq", "is a success without an event");
        }
        else if (!isDuplicate && !isLost && stream.isInRange(eventSeq))
        {
            compareWithEvent(answer, eventSeq);
        }
    }

    private void compareWithEvent(final TopicRecord answer, final long eventSeq)
    {
        final ExpectedLegs.Place place = legs.find(ExpectedLegs.id(eventSeq, 0));
        final ExpectedRow leg = null == place ? null : legs.row(place);
        if (null == leg || !Set.of("deposit", "withdraw").contains(leg.text("event_type")) ||
            !leg.text("ref_id").equals(JsonNodes.text(answer.json().path("request_id"))))
        {
            results.nameField("field request_id");
            answer.fail("field event_seq", "names event " + eventSeq + ", which did not apply its request_id");
            return;
        }
        answer.expectField("type", leg.number("delta_avail") > 0 ? DEPOSIT : WITHDRAWAL);
        answer.expectField("user_id", leg.get("user_id"));
        answer.expectField("asset_id", leg.get("asset_id"));
        answer.expectField("amount_raw", Long.toString(Math.abs(leg.number("delta_avail"))));
        answer.expectField("avail_raw", leg.text("avail"));
        answer.expectField("frozen_raw", leg.text("frozen"));
        final Long epoch = site.fieldAt(eventSeq);
        answer.expectField("site_epoch", epoch);
        answer.expectField("inherited", null == epoch || leg.number("delta_avail") > 0 ? null : Boolean.FALSE);
    }

    void onOperation(final ConsumerRecord<byte[], byte[]> stored)
    {
        final Source source = source(stored.partition());
        final TopicRecord record = new TopicRecord(stored, operations);
        final long answered = source.answered.get(stored.offset());
        if (UNANSWERED == answered)
        {
            if (stored.offset() >= source.committedOffset)
            {
                operations.tally("waiting", 1);
            }
            else if (truncatedAtMs.isEmpty() || source.areAnswersRetained)
            {
                results.failMissing(() -> "the answer to " + record.name());
            }
            return;
        }

        operations.countItem();
        // A partition is answered in order, so if this answer is retained, all later ones are too.
        final long answeredAtMs = source.answeredAtMs.get(stored.offset());
        source.areAnswersRetained |= truncatedAtMs.values().stream().allMatch((timeMs) -> answeredAtMs > timeMs);
        if (UNREADABLE != answered && answered != hash(record.json()))
        {
            record.fail("value", "differs from the operation that its answer echoes");
        }
    }

    /** Hashes a request after normalising it: its numbers may be strings with leading zeros. */
    private static long hash(final JsonNode operation)
    {
        final JsonNode data = operation.path("data");
        final boolean isDeposit =
            DEPOSIT_TYPES.contains(JsonNodes.text(operation.path("type")).toLowerCase(Locale.ROOT));
        return hash(JsonNodes.text(data.path("request_id")), isDeposit ? DEPOSIT : WITHDRAWAL,
            JsonNodes.number(data.path("user_id")), JsonNodes.number(data.path("asset_id")),
            Long.toString(JsonNodes.number(data.path("amount"))));
    }

    private static long hash(
        final String requestId, final String type, final long accountId, final long assetId, final String amount)
    {
        final Object[] values = {requestId, type, accountId, assetId, amount};
        return CellCodec.hash(values, values.length) | 1;
    }

    List<Check> finish()
    {
        return List.of(operations, results);
    }

    long newestSeq()
    {
        return newestSeq;
    }
}
