package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.Deflater;

/**
 * Writes events to Kafka exactly once in effect.
 * <p>
 * A batch is written to reference.data and balance.events first, and to engine.outputs only after those are
 * acknowledged. So the last record of engine.outputs is the sink's position, and records that the other topics hold
 * beyond that position are not written again. Within a session, the idempotent producer prevents loss, duplicates and
 * reordering. A new session fences earlier ones with the {@link WriterLease}, and resumes from the end offsets that
 * {@link EndOffsetResolver} finds. Single-threaded, but see {@link BalanceRecordSender}.
 */
public final class KafkaSink implements EventSink
{
    /** Points at which a test can inject a failure. */
    public enum FailPoint
    {
        /** Some balance legs of a batch are sent, but not necessarily acknowledged. */
        BALANCES_SENT,
        /** The balance legs are acknowledged, but their events are not yet in engine.outputs. */
        BALANCES_DURABLE,
        /** The events are sent to engine.outputs, but not necessarily acknowledged. */
        OUTPUTS_SENT
    }

    private static final Logger LOG = LoggerFactory.getLogger(KafkaSink.class);
    /** A send that blocks longer on metadata or buffer memory fails, and the sink is reopened. */
    private static final int MAX_BLOCK_MS = 5_000;
    /**
     * Chunks are small, so that a batch's first events are compressed while its last balance legs are still in flight.
     */
    private static final int CHUNK_EVENTS = 100;
    private static final int MAX_CHUNKS_IN_FLIGHT = 10;
    /** Without a linger the first record is sent alone, and a chunk takes several requests instead of one. */
    private static final long MIN_LINGER_MS = 1;
    /**
     * The linger is a tenth of the batch interval. Setting an interval makes batches larger, and implies that latency
     * matters less.
     */
    private static final long LINGERS_PER_INTERVAL = 10;
    private static final long MAX_LINGER_MS = 5;
    /**
     * The batch size after compression. Decompressed, a batch still fits the 1 MiB limit of a broker that stores it
     * uncompressed.
     */
    private static final int BATCH_BYTES = 64 * 1024;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);
    private static final long END_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final SettlementConfiguration configuration;
    private final SinkStatus status;
    private final Consumer<FailPoint> failPoints;
    private final String owner;
    private final TopicPartition outputs;
    private final String referenceTopic;
    private final String balanceTopic;
    private final EventView view = new EventView();
    private final ReferenceData referenceData = new ReferenceData();
    private final List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    private final TopicHalts halts;
    private final TopicTracker tracker;
    private final Path seedFile;
    private final RecentSeedKeeper recentSeeds;
    private TopicWatcher watcher;
    private boolean isTracking;
    private WriterLease lease;
    private byte[] chainIdText;
    /** Null if the topics begin with event 1. */
    private byte[] baseText;
    private byte[] eventSeqText;
    private long timestampMs;
    private long endSeenNs;
    private long seenEndOffset;
    /** Null until this session holds the lease. */
    private TopicResumeState written;
    private TopicTailReader tails;
    private AckTrackingProducer sends;
    private BalanceRecordSender legs;
    private String otherWriter;
    private SinkPosition held;
    /**
     * The event before {@link #held}. The nodes verify a position by delivering the next event, so even idle nodes can
     * verify this one.
     */
    private SinkPosition heldBefore = SinkPosition.EMPTY;
    /** A pending halt, to be thrown when the sink is next opened; or null. */
    private SinkHaltedException halt;

    public KafkaSink(final SettlementConfiguration configuration, final SinkStatus status, final String owner)
    {
        this(configuration, status, owner, (point) ->
        {
        });
    }

    /**
     * @param status updated when the brokers are slow.
     * @param owner this bridge's name as a lease holder; stable across restarts.
     * @param failPoints called at each fail point; may throw.
     */
    public KafkaSink(
        final SettlementConfiguration configuration,
        final SinkStatus status,
        final String owner,
        final Consumer<FailPoint> failPoints)
    {
        this.owner = owner;
        this.configuration = configuration;
        this.status = status;
        this.failPoints = failPoints;
        outputs = new TopicPartition(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), 0);
        referenceTopic = configuration.kafkaTopic(KafkaTopics.REFERENCE_DATA);
        balanceTopic = configuration.kafkaTopic(KafkaTopics.BALANCE_EVENTS);
        halts = new TopicHalts(configuration.journalDir());
        tracker = new TopicTracker(configuration, halts);
        seedFile = TopicSeed.pendingFile(configuration.journalDir());
        recentSeeds = new RecentSeedKeeper(configuration);
    }

    @Override
    public String name()
    {
        return "kafka";
    }

    @Override
    public long batchIntervalNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(configuration.kafkaBatchIntervalMs());
    }

    @Override
    public SinkPosition open() throws Exception
    {
        createLease();
        CloseHelper.quietClose(watcher);
        watcher = new TopicWatcher(configuration);
        new TopicProvisioner(watcher.admin(), configuration).ensure();
        isTracking = false;
        tails = new TopicTailReader(configuration);
        sends = new AckTrackingProducer(new KafkaProducer<>(producerSettings(configuration)), status);
        legs = new BalanceRecordSender(balanceTopic, sends, configuration.kafkaEncodingThreads());
        return tryAcquireLease();
    }

    private void createLease() throws Exception
    {
        if (null == lease)
        {
            lease = new WriterLease(writerPartition(), owner, InFlightMarker.open(configuration.journalDir()));
        }
    }

    private TopicPartition writerPartition()
    {
        return new TopicPartition(configuration.kafkaTopic(KafkaTopics.WRITER), 0);
    }

    /** @param topics space-separated names, or empty for all topics that are derived from events. */
    @Override
    public void wipe(final String topics) throws Exception
    {
        Files.deleteIfExists(seedFile);
        deleteTopics(topics);
    }

    /**
     * Kafka cannot delete the end of a topic, so the topics are recreated. They begin at the fork, or at their former
     * end if that was earlier.
     */
    @Override
    public void undo(final Fork fork, final SettlementEvent next) throws Exception
    {
        recentSeeds.cutBackTo(fork.shared());
        TopicSeed seed = TopicSeed.read(seedFile);
        if (null == seed || seed.start().eventSeq() > fork.sharedSeq())
        {
            final SinkPosition furthest = furthest();
            final boolean isWhole =
                0 != furthest.eventSeq() && Long.MAX_VALUE == tracker.refilledSeq() && null == halts.first();
            if (!isWhole)
            {
                throw new UndoRejectedException("a topic is empty, is being refilled, or has lost records");
            }
            seed = TopicSeed.of(configuration, furthest.eventSeq() < fork.sharedSeq() ? furthest : fork.shared());
        }
        recentSeeds.replace(seed);
        beginAgain(seed);
    }

    @Override
    public SinkPosition recentPosition()
    {
        final TopicSeed seed = recentSeeds.read();
        return null == seed ? SinkPosition.EMPTY : seed.start();
    }

    @Override
    public void cutRecentBackTo(final SinkPosition fork)
    {
        recentSeeds.cutBackTo(fork);
    }

    /**
     * Only this bridge has the topic seed. So it takes the lease before the wipe, and keeps it until the sink is
     * reopened.
     */
    @Override
    public void wipeToRecent() throws Exception
    {
        createLease();
        try (TopicTailReader reader = new TopicTailReader(configuration);
            KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(producerSettings(configuration)))
        {
            final String holder = reader.exists(writerPartition()) ? lease.take(reader, producer) : null;
            if (null != holder)
            {
                throw new UndoRejectedException(holder + " has the writer's lease; stop the other bridges first");
            }
        }
        beginAgain(recentSeeds.read());
    }

    private void beginAgain(final TopicSeed seed) throws Exception
    {
        seed.write(seedFile);
        deleteTopics("");
        LOG.warn("engine.outputs and balance.events begin again after event {}", seed.start().eventSeq());
    }

    private void plant(final TopicSeed seed) throws Exception
    {
        records.clear();
        timestampMs = lease.stamp();
        chainIdText = RecordHeaders.unsignedText(seed.start().chainId());
        for (final SettlementEvent event : seed.references())
        {
            begin(event);
            if (referenceData.learn(view) && !written.hasReference(event.eventSeq()))
            {
                records.add(outputRecord(referenceTopic, referenceKey(), event));
            }
        }
        sends.send(records);
        awaitAll();
    }

    private void deleteTopics(final String topics) throws Exception
    {
        halt = null;
        final List<String> names = topics.isEmpty() ? KafkaTopics.MADE_FROM_EVENTS : List.of(topics.split(" "));
        try (Admin admin = KafkaClients.admin(configuration))
        {
            new TopicProvisioner(admin, configuration).delete(names);
        }
        halts.remove(names);
        LOG.warn("topics deleted for a rebuild: {}", names);
    }

    @Override
    public void resume()
    {
        halts.remove(KafkaTopics.ALL);
    }

    @Override
    public SinkPosition furthest() throws Exception
    {
        if (null != sends)
        {
            return null == written ? held : written.newest();
        }
        try (TopicTailReader reader = new TopicTailReader(configuration))
        {
            return reader.exists(outputs) ?
                TopicResumeState.lastOutput(reader, tracker, outputs, reader.endOffset(outputs)) : SinkPosition.EMPTY;
        }
        catch (final SinkHaltedException | IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            // The topic does not end with an event of the bridge, and a rebuild is the remedy for that.
            return SinkPosition.EMPTY;
        }
    }

    @Override
    public String otherWriter()
    {
        return otherWriter;
    }

    @Override
    public SinkPosition tryAcquireLease() throws Exception
    {
        if (null != halt)
        {
            final SinkHaltedException reason = halt;
            halt = null;
            throw reason;
        }
        otherWriter = lease.take(tails, sends.producer());
        if (!isTracking || null == otherWriter)
        {
            tracker.update(watcher.begin(), watcher.admin(), null == otherWriter);
            isTracking = true;
            requireNoHalt();
        }
        if (null != otherWriter)
        {
            return standBy();
        }
        lease.awaitFence(this::onWait);
        final Map<TopicPartition, Long> ends = new EndOffsetResolver(configuration, tails, lease.clock())
            .await(TopicResumeState.partitions(configuration.kafkaTopic("")), this::onWait);
        if (ends.get(outputs) > 0)
        {
            Files.deleteIfExists(seedFile);
        }
        final TopicSeed seed = TopicSeed.read(seedFile);
        written = new TopicResumeState(configuration, tails, ends, referenceData, tracker, seed);
        baseText = written.base().isStart() ? null : RecordHeaders.text(written.base());
        ends.forEach(sends::expect);
        if (null != seed)
        {
            plant(seed);
        }
        endSeenNs = System.nanoTime();
        held = written.start();
        heldBefore = SinkPosition.EMPTY;
        trackRefill();
        tails.close();
        tails = null;
        return held;
    }

    /**
     * Tracks the position while another bridge writes. It is also saved locally, because that writer may stay idle
     * until its last record has expired.
     */
    private SinkPosition standBy() throws Exception
    {
        final long end = tails.endOffset(outputs);
        if (end > 0)
        {
            Files.deleteIfExists(seedFile);
        }
        final boolean isUnknown = null == tracker.positionAt(end) && tails.hasExpired(outputs, end);
        held = isUnknown ? SinkPosition.EMPTY : TopicResumeState.lastOutput(tails, tracker, outputs, end);
        if (!isUnknown)
        {
            keepIfIdle(end, TopicResumeState.base(tails, tracker, outputs, end));
        }

        return held;
    }

    /**
     * Saves the position locally if the topic has not grown. Under load the topic's last record is far from expiry, so
     * saving is not worth an fsync.
     */
    private void keepIfIdle(final long endOffset, final Checkpoint base)
    {
        if (endOffset == seenEndOffset)
        {
            tracker.onIdle(held, endOffset, base);
        }
        seenEndOffset = endOffset;
    }

    /** Returns whether {@link #held} is the event of the last record that was sent to engine.outputs. */
    private boolean isAtEnd()
    {
        return null != written && held.eventSeq() >= written.newest().eventSeq() &&
            held.eventSeq() - written.newest().eventSeq() == sends.expected(outputs) - written.outputsEnd();
    }

    private void requireNoHalt()
    {
        final String reason = halts.first();
        if (null != reason)
        {
            throw new SinkHaltedException(reason);
        }
    }

    private void trackRefill()
    {
        tracker.onComplete(held.eventSeq(), written.newest().eventSeq());
    }

    private void onWait(final String reason) throws Exception
    {
        status.retrying(reason);
        lease.renew();
    }

    /** Returns a producer metric such as request-total. Callable from any thread while the sink is open. */
    public long producerTotal(final String metric)
    {
        return sends.producer().metrics().entrySet().stream()
            .filter((entry) -> "producer-metrics".equals(entry.getKey().group()))
            .filter((entry) -> metric.equals(entry.getKey().name()))
            .mapToLong((entry) -> ((Number)entry.getValue().metricValue()).longValue()).findFirst().orElseThrow();
    }

    public static Map<String, Object> producerSettings(final SettlementConfiguration configuration)
    {
        return KafkaClients.settings(configuration,
            ProducerConfig.ACKS_CONFIG, "all",
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
            ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 5,
            ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE,
            ProducerConfig.MAX_BLOCK_MS_CONFIG, MAX_BLOCK_MS,
            ProducerConfig.LINGER_MS_CONFIG, Math.max(MIN_LINGER_MS,
                Math.min(MAX_LINGER_MS, configuration.kafkaBatchIntervalMs() / LINGERS_PER_INTERVAL)),
            ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES,
            ProducerConfig.COMPRESSION_TYPE_CONFIG, configuration.kafkaCompression(),
            ProducerConfig.COMPRESSION_GZIP_LEVEL_CONFIG, Deflater.BEST_SPEED,
            ProducerConfig.COMPRESSION_ZSTD_LEVEL_CONFIG, 1,
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    }

    /** Pipelines a batch in chunks: a chunk's events are sent once its balance legs are acknowledged. */
    @Override
    public void write(final List<SettlementEvent> batch) throws Exception
    {
        try
        {
            writeChunks(batch);
        }
        catch (final SinkHaltedException ex)
        {
            // No event of the batch caused this failure, but the runner would retry the events one by one to find a
            // cause. So report an ordinary failure now, and halt when the sink is reopened.
            halt = ex;
            KafkaTopics.MADE_FROM_EVENTS.stream()
                .filter((topic) -> ex.getMessage().endsWith(KafkaTopics.rebuildAdvice(topic)))
                .forEach((topic) -> halts.add(topic, ex.getMessage()));
            throw new KafkaException(ex.getMessage(), ex);
        }
        heldBefore = batch.size() > 1 ? SinkPosition.after(batch.get(batch.size() - 2)) : held;
        held = SinkPosition.after(batch.getLast());
        if (null != baseText && batch.get(0).eventSeq() == written.base().eventSeq() + 1)
        {
            Files.deleteIfExists(seedFile);
        }
        if (batch.get(0).eventSeq() <= written.newest().eventSeq() && held.eventSeq() >= written.newest().eventSeq())
        {
            trackRefill();
        }
    }

    private void writeChunks(final List<SettlementEvent> batch) throws Exception
    {
        chainIdText = RecordHeaders.unsignedText(batch.get(0).chainId());
        final Queue<AckTrackingProducer.Group> balances = new ArrayDeque<>();
        int next = 0;
        for (int begin = 0; begin < batch.size(); begin += CHUNK_EVENTS)
        {
            while (next < batch.size() && balances.size() < MAX_CHUNKS_IN_FLIGHT)
            {
                // For a single chunk, the wake-ups of other threads would cost more than they save.
                balances.add(sendBalances(chunk(batch, next), batch.size() > CHUNK_EVENTS));
                next += CHUNK_EVENTS;
            }
            sends.await(balances.remove());
            failPoints.accept(FailPoint.BALANCES_DURABLE);
            sendOutputs(chunk(batch, begin));
        }
        awaitAll();
    }

    private void awaitAll() throws Exception
    {
        sends.await();
        lease.onAcknowledged();
        // The acknowledged offsets prove that no topic was truncated.
        endSeenNs = System.nanoTime();
    }

    private static List<SettlementEvent> chunk(final List<SettlementEvent> batch, final int begin)
    {
        return batch.subList(begin, Math.min(begin + CHUNK_EVENTS, batch.size()));
    }

    private AckTrackingProducer.Group sendBalances(final List<SettlementEvent> events, final boolean isParallel)
        throws Exception
    {
        records.clear();
        legs.clear();
        timestampMs = lease.stamp();
        for (final SettlementEvent event : events)
        {
            begin(event);
            if (referenceData.learn(view) && !written.hasReference(event.eventSeq()))
            {
                records.add(outputRecord(referenceTopic, referenceKey(), event));
            }
            LedgerLegs.forEach(view, this::addBalanceRecord);
        }
        if (!records.isEmpty())
        {
            // Reference data is rare, and must precede its events in engine.outputs as the legs do.
            sends.await(sends.send(records));
        }
        final AckTrackingProducer.Group sent = legs.send(timestampMs, chainIdText, isParallel);
        failPoints.accept(FailPoint.BALANCES_SENT);
        return sent;
    }

    private void begin(final SettlementEvent event)
    {
        view.wrap(event.buffer(), 0);
        eventSeqText = RecordHeaders.text(event.eventSeq());
    }

    private void sendOutputs(final List<SettlementEvent> events) throws Exception
    {
        records.clear();
        timestampMs = lease.stamp();
        for (final SettlementEvent event : events)
        {
            if (!written.hasOutput(event.eventSeq()))
            {
                begin(event);
                records.add(outputRecord(outputs.topic(), eventSeqText, event));
            }
        }
        sends.send(records);
        failPoints.accept(FailPoint.OUTPUTS_SENT);
    }

    /**
     * Returns the acknowledged position. Acknowledged records are in the page cache, which survives a broker crash;
     * against a power failure Kafka relies on replication, not fsync.
     */
    @Override
    public SinkPosition check() throws Exception
    {
        if (null == otherWriter)
        {
            lease.renew();
            requireNotTruncated();
        }
        final Map<String, TopicState> topics = watcher.poll();
        if (null != topics)
        {
            tracker.update(topics, watcher.admin(), null == otherWriter);
            if (null == otherWriter)
            {
                trackRefill();
            }
            if (isAtEnd())
            {
                keepIfIdle(sends.expected(outputs), written.base());
            }
        }
        requireNoHalt();
        if (isAtEnd())
        {
            recentSeeds.renewIfDue(heldBefore);
        }
        return held;
    }

    /**
     * Detects a truncation of engine.outputs while the exchange is idle. Without this check, the truncation would go
     * unnoticed until the next event is written.
     */
    private void requireNotTruncated()
    {
        if (System.nanoTime() - endSeenNs < END_INTERVAL_NS)
        {
            return;
        }
        endSeenNs = System.nanoTime();
        try (TopicTailReader reader = new TopicTailReader(configuration))
        {
            final long end = reader.endOffset(outputs);
            if (end < sends.expected(outputs))
            {
                throw new KafkaException(outputs + " ends at offset " + end + " although " + sends.expected(outputs) +
                    " records were acknowledged: it was truncated");
            }
        }
    }

    /** Returns the compaction key of a reference event: the latest record per key is the current value. */
    private byte[] referenceKey()
    {
        final int templateId = view.templateId();
        final String id = switch (templateId)
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> Integer.toString(view.asset().assetId());
            case InstrumentCreatedDecoder.TEMPLATE_ID -> Integer.toString(view.instrument().instrumentId());
            case InstrumentUpdatedDecoder.TEMPLATE_ID -> Integer.toString(view.instrumentUpdated().instrumentId());
            case FeesChangedDecoder.TEMPLATE_ID ->
            {
                final FeesChangedDecoder fees = view.fees();
                yield fees.feeGroupId() + "/" + (FeesChangedDecoder.instrumentIdNullValue() == fees.instrumentId() ?
                    "all" : Integer.toString(fees.instrumentId()));
            }
            default -> Integer.toString(view.instrumentStatus().instrumentId());
        };
        return (templateId + "/" + id).getBytes(StandardCharsets.US_ASCII);
    }

    private ProducerRecord<byte[], byte[]> outputRecord(
        final String topic, final byte[] key, final SettlementEvent event)
    {
        final ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, 0, timestampMs, key, event.bytes());
        record.headers()
            .add(RecordHeaders.EVENT_SEQ, eventSeqText)
            .add(RecordHeaders.TEMPLATE_ID, RecordHeaders.smallText(view.templateId()))
            .add(RecordHeaders.CHAIN_HASH, RecordHeaders.unsignedText(event.chainHash()))
            .add(RecordHeaders.CHAIN_ID, chainIdText)
            .add(RecordHeaders.POSITION, RecordHeaders.text(event.position()));
        // Records of reference.data carry this header too, because they never expire.
        if (null != baseText)
        {
            record.headers().add(RecordHeaders.STARTS_AFTER, baseText);
        }
        return record;
    }

    private void addBalanceRecord(final LedgerLeg leg)
    {
        final byte[] key = key(leg.accountId());
        final int partition = TopicResumeState.partition(key);
        if (!written.hasLeg(partition, leg.eventSeq(), leg.leg()))
        {
            legs.add(partition, new BalanceRecordSender.Leg(
                leg, key, referenceData.asset(leg.assetId()), BalanceEventEncoder.siteEpochOf(view), eventSeqText));
        }
    }

    static byte[] key(final long id)
    {
        return RecordHeaders.text(id);
    }

    /** Writes the event to engine.outputs with the reason in a header, but derives no other records from it. */
    @Override
    public void skip(final SettlementEvent event, final String reason) throws Exception
    {
        timestampMs = lease.stamp();
        chainIdText = RecordHeaders.unsignedText(event.chainId());
        begin(event);
        final ProducerRecord<byte[], byte[]> record = outputRecord(outputs.topic(), eventSeqText, event);
        record.headers().add(RecordHeaders.SKIPPED, reason.getBytes(StandardCharsets.UTF_8));
        sends.send(List.of(record));
        awaitAll();
        held = SinkPosition.after(event);
    }

    @Override
    public void close()
    {
        if (null != sends)
        {
            try
            {
                if (null != written && sends.drain(DRAIN_TIMEOUT))
                {
                    lease.onAcknowledged();
                }
                if (isAtEnd())
                {
                    tracker.onIdle(held, sends.expected(outputs), written.base());
                }
                lease.release();
            }
            catch (final Exception ex)
            {
                LOG.info("writer lease not released; it will expire: {}", ex.toString());
            }
            CloseHelper.quietClose(() -> sends.close(Duration.ZERO));
        }
        CloseHelper.quietCloseAll(legs, tails, watcher);
        legs = null;
        watcher = null;
        sends = null;
        tails = null;
        written = null;
    }
}
