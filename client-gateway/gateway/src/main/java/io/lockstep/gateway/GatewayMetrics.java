package io.lockstep.gateway;

import io.lockstep.gateway.api.RequestMetrics;
import io.lockstep.gateway.cluster.ClusterAgent;
import io.lockstep.gateway.cluster.ClusterConnection;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.fix.FixMetrics;
import io.lockstep.gateway.http.CertificateWatcher;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.HeapEstimator;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.ProcessMetrics;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.sbe.FillLimit;
import io.lockstep.settings.ChangedDefault;

import java.nio.file.Path;
import java.util.Map;

/** Renders the gateway's Prometheus metrics. Thread-safe. */
final class GatewayMetrics
{
    static final MetricList LIST = new MetricList();

    private static final Metric READY = LIST.gauge("lockstep_ready", "1 when the gateway can serve requests.");
    private static final Metric CONNECTED =
        LIST.gauge("lockstep_gateway_connected", "1 while there is a session with the cluster's leader.");
    private static final Metric UNCONFIRMED = LIST.gauge("lockstep_history_unconfirmed",
        "1 while no command is sent, because the leader has not shown the events that this process has seen.");
    private static final Metric IN_FLIGHT =
        LIST.gauge("lockstep_gateway_in_flight", "Requests that wait for the cluster or the read model.");
    private static final Metric MAX_IN_FLIGHT = LIST.gauge(
        "lockstep_gateway_in_flight_limit",
        "Limit on orders in flight, and separately on queries: cluster.max.in.flight.");
    private static final Metric COMMANDS = LIST.histogram("lockstep_gateway_command_seconds",
        "Time from submitting a command to the cluster's reply.");
    private static final Metric EVENT_SEQ =
        LIST.gauge("lockstep_gateway_event_seq", "Last event in the read model, from which reads are answered.");
    private static final Metric MODEL_AGE = LIST.gauge("lockstep_gateway_model_age_seconds",
        "How long the read model has lagged behind the cluster; 0 when it is current.");
    private static final Metric VERSION_GAPS = LIST.counter(
        "lockstep_gateway_version_gaps_total",
        "Balance changes that the read model missed. Any value above 0 is a bug.");
    private static final Metric HEAP_NEEDED = LIST.gauge("lockstep_gateway_heap_needed_bytes",
        "Estimated heap that the gateway needs for its current read model.");
    private static final Metric UNREADABLE_KEYS = LIST.gauge("lockstep_gateway_unreadable_api_keys",
        "Valid API keys whose sealing key this gateway lacks.");
    private static final Metric REPORT_BYTES = LIST.gauge("lockstep_gateway_report_journal_bytes",
        "Size of the execution reports that are kept for replays.");
    private static final Metric REPORT_LOSSES = LIST.counter("lockstep_gateway_report_journal_losses_total",
        "Times that reports within the window for replays were deleted or not stored. The log names the cause.");
    private static final Metric WEBSOCKETS = LIST.gauge("lockstep_gateway_websockets", "Open WebSocket connections.");
    private static final Metric WEBSOCKET_LIMIT = LIST.gauge(
        "lockstep_gateway_websockets_limit", "Limit on open WebSocket connections: websocket.max.connections.");

    static
    {
        LIST.addAll(CertificateWatcher.metrics());
        LIST.addAll(UnsafeDefaultsMetric.all()).addAll(RequestMetrics.all()).addAll(FixMetrics.all());
        LIST.addAll(ProcessMetrics.all()).addAll(AeronMetrics.ofDriver());
    }

    private final GatewayConfiguration configuration;
    private final ClusterAgent agent;
    private final ClusterConnection connection;
    private final RequestMetrics requests;
    private final FixMetrics fix;
    private final CertificateWatcher certificates;
    private final ProcessMetrics process;

    GatewayMetrics(
        final GatewayConfiguration configuration,
        final ClusterAgent agent,
        final ClusterConnection connection,
        final RequestMetrics requests,
        final FixMetrics fix,
        final CertificateWatcher certificates)
    {
        this.configuration = configuration;
        this.agent = agent;
        this.connection = connection;
        this.requests = requests;
        this.fix = fix;
        this.certificates = certificates;
        this.process = new ProcessMetrics(Map.of("aeron.dir", Path.of(connection.aeronDirectoryName())));
    }

    String text(final int webSockets, final ApiKeyKeeper apiKeys, final ReportStore reports)
    {
        final Scrape scrape = new Scrape(LIST);
        final ClusterStatus status = agent.status();
        scrape.add(READY, null == agent.whyOutOfService())
            .add(CONNECTED, status.isConnected())
            .add(UNCONFIRMED, agent.isHistoryUnconfirmed())
            .add(IN_FLIGHT, status.inFlight())
            .add(MAX_IN_FLIGHT, configuration.maxInFlight())
            .add(COMMANDS, agent.commandDurations())
            .add(EVENT_SEQ, status.eventSeq())
            .add(MODEL_AGE, status.ageMs() / 1e3)
            .add(VERSION_GAPS, status.versionGaps())
            .add(HEAP_NEEDED, HeapEstimator.neededBytes(agent.modelBytes()))
            .add(UNREADABLE_KEYS, apiKeys.unreadableCount())
            .add(REPORT_BYTES, reports.sizeBytes())
            .add(REPORT_LOSSES, reports.lossCount())
            .add(WEBSOCKETS, webSockets)
            .add(WEBSOCKET_LIMIT, configuration.webSocketLimits().maxConnections());
        certificates.addTo(scrape);
        addDefaults(scrape, null == status.notReady() && status.eventSeq() > 0, apiKeys.store());
        requests.addTo(scrape);
        fix.addTo(scrape);
        process.addTo(scrape);
        connection.addCounters(scrape);
        return scrape.text();
    }

    private void addDefaults(final Scrape scrape, final boolean hasModel, final ApiKeyStore keys)
    {
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.STRICT_STAFF_KEYS, !configuration.admin().hasStrictStaffKeys());
        UnsafeDefaultsMetric.add(
            scrape, ChangedDefault.EXECUTION_IDS, ExecutionIds.EVENT == configuration.executionIds());
        final FixConfiguration settings = configuration.fix();
        if (!settings.ports().isEmpty())
        {
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.FIX_ORDER_ID, !settings.keepsOrderId());
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.FIX_SHARED_LOGON, settings.sharesLogons());
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.FIX_CONTRADICTIONS, !settings.rejectsContradictions());
        }
        if (hasModel)
        {
            UnsafeDefaultsMetric.add(
                scrape, ChangedDefault.FILL_LIMIT, FillLimit.UNLIMITED == agent.referenceData().maxFills(0));
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.ROUTE_SIGNATURES,
                !keys.staff().stream().allMatch(ApiKey::requiresRouteSignature));
        }
    }
}
