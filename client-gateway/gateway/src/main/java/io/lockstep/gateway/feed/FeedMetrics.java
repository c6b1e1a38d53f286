package io.lockstep.gateway.feed;

import io.aeron.driver.MediaDriver;
import io.lockstep.gateway.http.CertificateWatcher;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.ProcessMetrics;
import io.lockstep.metrics.Scrape;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;
import java.util.Map;

/** Renders a feed's Prometheus metrics and its status page. Thread-safe. */
final class FeedMetrics implements AutoCloseable
{
    static final MetricList LIST = new MetricList();

    private static final Metric STATE = LIST.gauge("lockstep_feed_state",
        "1 for the current state: CATCHING_UP, LIVE, CUT_OFF or FAILED. Only a live feed is ready.", "state");
    private static final Metric EVENT_SEQ = LIST.gauge("lockstep_feed_event_seq", "Last event that was translated.");
    private static final Metric SEQUENCE =
        LIST.gauge("lockstep_feed_sequence", "Sequence of the last increment in the feed's session.");
    private static final Metric ORDERS = LIST.gauge("lockstep_feed_orders", "Orders in the feed's books.");
    private static final Metric PACKETS =
        LIST.counter("lockstep_feed_packets_total", "Increments and heartbeats that were offered to readers.");
    private static final Metric DROPPED = LIST.counter("lockstep_feed_dropped_packets_total",
        "Packets that were not sent over UDP, because even the fastest reader was 4 MB behind.");
    private static final Metric COPIES = LIST.histogram("lockstep_feed_copy_seconds",
        "Time to copy the books for a snapshot or a checkpoint. Increments wait meanwhile.");
    private static final Metric WEBSOCKETS = LIST.gauge("lockstep_feed_websockets", "Open WebSocket connections.");
    private static final Metric SLOW = LIST.counter(
        "lockstep_feed_slow_websockets_total", "WebSocket readers that were disconnected as too slow.");
    private static final Metric CHECKPOINT = LIST.gauge("lockstep_feed_checkpoint_event_seq",
        "Last event in the checkpoint with which a restart would begin; 0 for none.");
    private static final Metric CHECKPOINT_FAILING =
        LIST.gauge("lockstep_feed_checkpoint_failing", "1 if the last checkpoint could not be written.");

    static
    {
        LIST.addAll(CertificateWatcher.metrics()).addAll(ProcessMetrics.all()).addAll(AeronMetrics.ofDriver());
    }

    private final FeedAgent agent;
    private final AeronFeedPublisher udp;
    private final WebSocketFeedPublisher webSockets;
    private final CheckpointStore checkpoints;
    private final CertificateWatcher certificates;
    private final ProcessMetrics process;
    private CountersReader counters;

    FeedMetrics(
        final FeedAgent agent,
        final AeronFeedPublisher udp,
        final WebSocketFeedPublisher webSockets,
        final CheckpointStore checkpoints,
        final CertificateWatcher certificates,
        final Path dataDir,
        final MediaDriver.Context driver)
    {
        this.agent = agent;
        this.udp = udp;
        this.webSockets = webSockets;
        this.checkpoints = checkpoints;
        this.certificates = certificates;
        process = new ProcessMetrics(Map.of("data.dir", dataDir, "aeron.dir", driver.aeronDirectory().toPath()));
        counters = new CountersReader(driver.countersMetaDataBuffer(), driver.countersValuesBuffer());
    }

    synchronized String text()
    {
        final FeedStatus status = agent.status();
        final Scrape scrape = new Scrape(LIST);
        for (final FeedState state : FeedState.values())
        {
            scrape.add(STATE, state == status.state(), state.name());
        }
        scrape.add(EVENT_SEQ, status.eventSeq())
            .add(SEQUENCE, status.sequence())
            .add(ORDERS, status.orderCount())
            .add(PACKETS, agent.packetCount())
            .add(DROPPED, udp.droppedCount())
            .add(COPIES, agent.copyDurations())
            .add(WEBSOCKETS, webSockets.connectionCount())
            .add(SLOW, webSockets.slowCount())
            .add(CHECKPOINT, checkpoints.savedEventSeq())
            .add(CHECKPOINT_FAILING, checkpoints.isFailing());
        certificates.addTo(scrape);
        process.addTo(scrape);
        if (null != counters)
        {
            AeronMetrics.add(counters, scrape);
        }
        return scrape.text();
    }

    String json()
    {
        final FeedStatus status = agent.status();
        return new JsonWriter().beginObject()
            .field("role", status.state().name())
            .field("ready", null == status.notReadyReason())
            .field("sourceNode", status.node())
            .field("eventSeq", status.eventSeq())
            .field("sessionId", Long.toString(status.sessionId()))
            .field("sequence", status.sequence())
            .field("orders", status.orderCount())
            .field("webSockets", webSockets.connectionCount())
            .field("checkpointEventSeq", checkpoints.savedEventSeq())
            .endObject() + "\n";
    }

    /** Stops reading the driver's counters, whose memory is about to be unmapped. */
    @Override
    public synchronized void close()
    {
        counters = null;
    }
}
