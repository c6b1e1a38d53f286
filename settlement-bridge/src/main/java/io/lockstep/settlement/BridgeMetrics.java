package io.lockstep.settlement;

import io.aeron.driver.MediaDriver;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.ProcessMetrics;
import io.lockstep.metrics.ScheduledJob;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The bridge's Prometheus metrics. A scrape reads volatile fields and one small file, on the caller's thread. */
final class BridgeMetrics
{
    static final MetricList LIST = new MetricList();

    private static final Metric READY = LIST.gauge("lockstep_ready", "1 when the process can do its work.");
    private static final Metric UNCONFIRMED = LIST.gauge("lockstep_history_unconfirmed",
        "1 while no command is sent, because the leader has not shown the events that this process has seen.");
    private static final Metric EVENT_SEQ = LIST.gauge("lockstep_bridge_event_seq",
        "Last event that was received, journaled, stored by kafka or cql, or acknowledged to the nodes.", "stage");
    private static final Metric STATE = LIST.gauge("lockstep_bridge_state",
        "0: running, 1: retrying, 2: halted until an operator intervenes, 3: standby, 4: paused by an operator.",
        "part");
    private static final Metric STORED =
        LIST.counter("lockstep_bridge_stored_events_total", "Events that a store has acknowledged.", "sink");
    private static final Metric BATCHES =
        LIST.counter("lockstep_bridge_batches_total", "Batches that a store has acknowledged.", "sink");
    private static final Metric AGES = LIST.histogram("lockstep_bridge_event_age_seconds",
        "Latency from a command until its event is received or stored. Needs synchronised clocks.", "stage");
    private static final Metric SILENCE = LIST.gauge(
        "lockstep_bridge_silence_seconds", "Time since the last event was received. An idle exchange emits no events.");
    private static final Metric JOURNAL_BYTES = LIST.gauge("lockstep_bridge_journal_bytes",
        "Size of the journal on disk. 0 while it is empty, or in memory because the disk is full.");
    private static final Metric OPERATIONS = LIST.counter("lockstep_bridge_operations_total",
        "Records of balance.operations that were answered, by result.", "result");
    private static final Metric OPERATIONS_WAITING = LIST.gauge("lockstep_bridge_operations_waiting",
        "Unanswered records in this bridge's partitions of balance.operations, at its last poll.");
    private static final Metric OPERATIONS_STALLED = LIST.gauge("lockstep_bridge_operations_stalled_seconds",
        "Time since the bridge last answered records of balance.operations or found none waiting.");

    private static final int WORKS = 0;
    private static final int HALTED = 2;

    static
    {
        LIST.addAll(UnsafeDefaultsMetric.all()).addAll(ProcessMetrics.all()).addAll(AeronMetrics.ofDriver());
    }

    private final Path journalDir;
    private final JournalingAgent tail;
    private final List<SinkRunner> sinks;
    private final AckSender acks;
    private final OperationsAgent operations;
    private final ProcessMetrics process;
    private final CountersReader counters;

    /**
     * @param journalDir directory whose disk space is reported.
     * @param driver the embedded media driver, or null when the bridge uses an external one.
     * @param operations null when the bridge does not consume balance.operations.
     */
    BridgeMetrics(
        final Path journalDir,
        final MediaDriver driver,
        final JournalingAgent tail,
        final List<SinkRunner> sinks,
        final AckSender acks,
        final OperationsAgent operations)
    {
        this.journalDir = journalDir;
        this.tail = tail;
        this.sinks = sinks;
        this.acks = acks;
        this.operations = operations;
        this.process = new ProcessMetrics(Map.of("journal.dir", journalDir));
        this.counters = null == driver ? null :
            new CountersReader(driver.context().countersMetaDataBuffer(), driver.context().countersValuesBuffer());
    }

    private static int code(final SinkStatus.State state)
    {
        return switch (state)
        {
            case RUNNING -> WORKS;
            case RETRYING -> 1;
            case HALTED -> HALTED;
            case STANDBY -> 3;
            case PAUSED -> 4;
        };
    }

    String text(final boolean isReady)
    {
        final Scrape scrape = new Scrape(LIST);
        scrape.add(READY, isReady)
            .add(UNCONFIRMED, null != BridgeStatusPages.refusal(acks, operations))
            .add(EVENT_SEQ, tail.position().eventSeq(), "received")
            .add(EVENT_SEQ, tail.journaledEventSeq(), "journal")
            .add(EVENT_SEQ, acks.ackedEventSeq(), "acknowledged")
            .add(STATE, tail.isHalted() || !tail.isAlive() ? HALTED : WORKS, "tail")
            .add(JOURNAL_BYTES, tail.journalBytes())
            .add(AGES, tail.eventAges(), "received");
        if (0 != tail.receivedMs())
        {
            scrape.add(SILENCE, (System.currentTimeMillis() - tail.receivedMs()) / 1e3);
        }
        for (final SinkRunner sink : sinks)
        {
            final SinkStatus status = sink.status();
            scrape.add(STATE, code(status.state()), sink.name())
                .add(STORED, status.storedEvents(), sink.name())
                .add(BATCHES, status.batches(), sink.name())
                .add(AGES, status.eventAges(), sink.name());
            if (null != status.position())
            {
                // Rows that are held back for their write interval count as written, so that they do not fire the lag
                // alerts.
                scrape.add(EVENT_SEQ, Math.max(status.position().eventSeq(), status.takenEventSeq()), sink.name());
            }
        }
        if (null != operations)
        {
            scrape.add(OPERATIONS, operations.counts().applied(), "applied")
                .add(OPERATIONS, operations.counts().rejected(), "refused")
                .add(OPERATIONS_WAITING, operations.counts().waiting())
                .add(OPERATIONS_STALLED, operations.stalledNs() / 1e9);
        }
        UnsafeDefaultsMetric.add(
            scrape, ChangedDefault.OPERATIONS_KEY, null != operations && operations.hasAdministratorsKey());
        process.addTo(scrape);
        if (null != counters)
        {
            AeronMetrics.add(counters, scrape);
        }
        return scrape.text() + ScheduledJob.VERIFY.textBeside(journalDir);
    }
}
