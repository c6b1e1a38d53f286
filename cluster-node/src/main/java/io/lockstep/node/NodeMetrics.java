package io.lockstep.node;

import io.lockstep.aeronpatch.LogBufferAllocator;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.ProcessMetrics;
import io.lockstep.metrics.ScheduledJob;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.EventArchiveStatus;
import io.lockstep.node.storage.LatestSnapshotTracker;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.service.status.KeyActivities;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.ServiceCounters;
import io.lockstep.service.status.ServiceCounters.Stock;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.status.SessionLimits;
import io.lockstep.settings.ChangedDefault;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The node's Prometheus metrics. The scraping thread reads them all; the node's agents only update counters. */
final class NodeMetrics
{
    static final MetricList LIST = new MetricList();

    private static final Metric READY = LIST.gauge("lockstep_ready", "1 when the process can do its work.");
    private static final Metric NODE_ID = LIST.gauge("lockstep_node_id", "The node's id in the cluster.");
    private static final Metric TRIAL = LIST.gauge(
        "lockstep_node_trial", "1 if the node listens on loopback. No backup and no verify is then expected.");
    private static final Metric FEATURE_LEVEL =
        LIST.gauge("lockstep_feature_level", "The feature level that the node has applied.");
    private static final Metric FENCED = LIST.gauge(
        "lockstep_node_payout_fence", "1 while the results of withdrawals wait for the standby.");
    private static final Metric UNCONFIRMED_HOLDS = LIST.gauge(
        "lockstep_node_unconfirmed_holds", "Held withdrawals from before a restore that wait for confirmation.");
    private static final Metric CLOSED = LIST.gauge(
        "lockstep_exchange_closed", "0 while the exchange is open. 1: an operator closed it; 2: it was restored; " +
        "3: another site was promoted.");
    private static final Metric ORDERS = LIST.counter("lockstep_orders_total", "Accepted orders.");
    private static final Metric CANCELLED = LIST.counter(
        "lockstep_orders_cancelled_total", "Cancelled, replaced and expired orders.");
    private static final Metric TRADES = LIST.counter("lockstep_trades_total", "Trades.");
    private static final Metric BALANCE_CHANGES =
        LIST.counter("lockstep_balance_changes_total", "Deposits, withdrawals and transfers.");
    private static final Metric REFUSALS = LIST.counter(
        "lockstep_refusals_total", "Rejected commands, by reject code.", "code");
    private static final Metric PROOF_FAILURES = LIST.counter("lockstep_proof_failures_total",
        "Messages dropped because their proof of sender was missing, forged or replayed.", "reason");
    private static final Metric SESSIONS_WITHOUT_PROOF = LIST.gauge("lockstep_sessions_without_proof",
        "Open sessions without proof of sender. Any host that reaches the ingress port can send commands in them.");
    private static final Metric SETTLEMENT_LAG = LIST.gauge("lockstep_settlement_lag_seconds",
        "Age of the oldest event that no bridge has acknowledged. 0 while it has no limit.");
    private static final Metric LAG_LIMIT = LIST.gauge("lockstep_settlement_lag_limit_seconds",
        "The settlement lag above which new orders are rejected; 0 if there is no limit.");
    private static final Metric DISK_GUARD = LIST.gauge("lockstep_disk_guard",
        "1 while new orders are rejected, because no majority of the nodes has room on its disk.");
    private static final Metric DISK_RESERVE = LIST.gauge("lockstep_disk_reserve_bytes",
        "Free space of data.dir below which this node counts as full; 0 without a reserve.");
    private static final Metric DISK_DAYS_LEFT = LIST.gauge("lockstep_disk_days_left",
        "Days until only the reserve is free, at the net growth of the last two days. Absent without growth.");
    private static final Metric MESSAGE_LIMIT = LIST.gauge(
        "lockstep_message_limit", "Messages per second of each SBE key without its own limit; 0 if unlimited.");
    private static final Metric KEY_MESSAGES = LIST.gauge("lockstep_key_messages_per_second",
        "Messages of the ten busiest SBE keys, as a moving mean over about 10 s. The account is empty for a key with " +
        "several.", "key", "account");
    private static final Metric KEY_LIMIT = LIST.gauge(
        "lockstep_key_message_limit", "The limit in force for each of those keys; 0 if unlimited.", "key", "account");
    private static final Metric KEY_LOCKOUTS = LIST.counter("lockstep_key_lockouts_total",
        "Times that this node, as the leader, has closed the sessions of an SBE key that ignored its message limit.");
    private static final Metric SIZE = LIST.gauge(
        "lockstep_size", "Number of open orders, accounts, balances, transfers, withdrawals, API keys, assets, " +
        "instruments, sessions, ids of traded orders, or minor units of the asset that has the most.", "of");
    private static final Metric SIZE_LIMIT =
        LIST.gauge("lockstep_size_limit", "Limit of lockstep_size. Commands that exceed it are rejected.", "of");
    private static final Metric EVENT_SEQ = LIST.gauge("lockstep_event_seq", "Sequence number of the last event.");
    private static final Metric LOG_POSITION =
        LIST.gauge("lockstep_log_position_bytes", "Position in the Raft log that the service has applied.");
    private static final Metric COMPARED_SEQ = LIST.gauge(
        "lockstep_compared_event_seq", "Last event of the previous minute, at which nodes are compared.");
    private static final Metric COMPARED_HASH = LIST.gauge(
        "lockstep_compared_hash", "Low 52 bits of the chain hash at lockstep_compared_event_seq; equal on all nodes.");
    private static final Metric DIFFERENCES = LIST.counter("lockstep_differences_total",
        "Chain hash mismatches with other nodes. Any value above 0 means that replicas have diverged.");
    private static final Metric SNAPSHOT_AGE = LIST.gauge(
        "lockstep_snapshot_age_seconds", "Age of the latest snapshot, from which a restart would recover.");
    private static final Metric REPLAY_AGE = LIST.gauge("lockstep_replay_age_seconds",
        "Age of the oldest log entry that a restart would replay, also if there is no snapshot.");
    private static final Metric SNAPSHOT_INTERVAL =
        LIST.gauge("lockstep_snapshot_interval_seconds", "Value of snapshot.interval.minutes; 0 if disabled.");
    private static final Metric SNAPSHOT_FAILURES = LIST.counter("lockstep_snapshot_failures_total",
        "Failed snapshots. The node continues, and retries after the snapshot interval.");
    private static final Metric ARCHIVE_LAG = LIST.gauge("lockstep_event_archive_lag_bytes",
        "Events of this node that are not yet in the event archive; up to 16 MB is normal. Absent without an archive.");
    private static final Metric ARCHIVE_STALLED = LIST.gauge("lockstep_event_archive_stalled_seconds",
        "Time since the event archive last worked. It grows while the store is full, hung, unmounted or damaged.");
    private static final Metric CLOCK_OFFSET = LIST.gauge(
        "lockstep_clock_offset_seconds",
        "System clock minus cluster time, which follows the majority's clocks. Up to 0.2 s is normal lag.");
    private static final Metric DROPPED_REPLIES = LIST.counter(
        "lockstep_dropped_replies_total", "Replies dropped because the client was too slow or disconnecting.");
    private static final Metric SPARE_MEMORY = LIST.gauge("lockstep_shared_memory_spare_bytes",
        "Free shared memory, less what the Raft log and the events will still touch. Below the reserve of 48 to " +
        "72 MiB, large log buffers of clients are evicted.");
    private static final Metric EVICTIONS = LIST.counter("lockstep_log_buffer_evictions_total",
        "Streams closed for lack of shared memory, or because their sender ignored its window.");
    private static final Metric REJECTIONS = LIST.counter("lockstep_log_buffer_rejections_total",
        "Attempts to open a connection, a session or a replay that were rejected for lack of shared memory, or at " +
        "a limit of the media driver.");
    private static final Metric ERRORS = LIST.counter("lockstep_errors_total", "Errors on all threads of the node.");

    private static final Pattern LOOPBACK = Pattern.compile("127\\.[0-9.]+|localhost|\\[?::1]?");
    private static final int BUSIEST_KEYS = 10;
    private static final long HASH_BITS = (1L << 52) - 1;
    private static final Map<Stock, Number> LIMITS = new EnumMap<>(Map.ofEntries(
        Map.entry(Stock.OPEN_ORDERS, ExchangeLimits.MAX_OPEN_ORDERS),
        Map.entry(Stock.ACCOUNTS, ExchangeLimits.MAX_ACCOUNTS),
        Map.entry(Stock.BALANCES, ExchangeLimits.MAX_BALANCES),
        Map.entry(Stock.TRANSFERS, ExchangeLimits.MAX_TRANSFERS),
        Map.entry(Stock.WITHDRAWALS, ExchangeLimits.MAX_PENDING_WITHDRAWALS),
        Map.entry(Stock.API_KEYS, ExchangeLimits.MAX_API_KEYS),
        Map.entry(Stock.ASSETS, ExchangeLimits.MAX_ASSETS),
        Map.entry(Stock.INSTRUMENTS, ExchangeLimits.MAX_INSTRUMENTS),
        Map.entry(Stock.TRADED_IDS, ExchangeLimits.MAX_TRADED_IDS),
        Map.entry(Stock.UNITS_OF_ONE_ASSET, Long.MAX_VALUE),
        Map.entry(Stock.SESSIONS, SessionLimits.DEFAULT.total())));

    static
    {
        LIST.addAll(UnsafeDefaultsMetric.all()).addAll(IntegrityStatus.metrics());
        LIST.addAll(ProcessMetrics.all()).addAll(AeronMetrics.ofCluster()).addAll(AeronMetrics.ofDriver());
    }

    private final ServiceStatus status;
    private final NodeCounters aeronCounters;
    private final LatestSnapshotTracker snapshots;
    /** Null without an event archive. */
    private final EventArchiveStatus archive;
    private final LogBufferAllocator buffers;
    private final DiskMonitor disk;
    private final ProcessMetrics process;
    private final long snapshotIntervalSeconds;
    private final int nodeId;
    private final Path dataDir;
    private final boolean isTrial;
    private final boolean hasExampleTraders;
    private final boolean createsCluster;

    NodeMetrics(
        final NodeConfiguration configuration,
        final ServiceStatus status,
        final NodeCounters aeronCounters,
        final LatestSnapshotTracker snapshots,
        final EventArchiveStatus archive,
        final LogBufferAllocator buffers,
        final DiskMonitor disk)
    {
        this.disk = disk;
        this.buffers = buffers;
        this.archive = null == configuration.upkeep().eventArchive() ? null : archive;
        this.nodeId = configuration.nodeId();
        this.dataDir = configuration.dataDir();
        // A node on loopback, as in the manual's examples, counts as a trial and reports fewer unsafe defaults.
        this.isTrial = LOOPBACK.matcher(configuration.self().host()).matches();
        this.hasExampleTraders = !isTrial && Principals.read(configuration.principalsFile()).hasExampleTraders();
        this.createsCluster = !isTrial && configuration.peers().createsCluster();
        this.status = status;
        this.aeronCounters = aeronCounters;
        this.snapshots = snapshots;
        this.snapshotIntervalSeconds = configuration.upkeep().snapshotInterval().toSeconds();
        this.process = new ProcessMetrics(Map.of(
            "data.dir", configuration.dataDir(), "aeron.dir", Path.of(configuration.aeronDirectoryName())));
    }

    /** The metrics of a node that waits to start. */
    static String textAtGate(final NodeConfiguration configuration, final IntegrityStatus integrity)
    {
        return integrity.addTo(new Scrape(LIST)).add(READY, false).add(NODE_ID, configuration.nodeId()).text();
    }

    String text(final boolean isReady, final IntegrityStatus integrity)
    {
        final Scrape scrape = integrity.addTo(new Scrape(LIST));
        scrape.add(READY, isReady);
        scrape.add(NODE_ID, nodeId);
        scrape.add(TRIAL, isTrial);
        scrape.add(CLOSED, status.closure().code());
        scrape.add(FENCED, status.isFenced());
        scrape.add(UNCONFIRMED_HOLDS, status.unconfirmedHoldCount());
        scrape.add(SETTLEMENT_LAG, status.settlementLagNs() / 1e9);
        scrape.add(LAG_LIMIT, status.lagLimitSeconds());
        scrape.add(DISK_GUARD, status.isDiskFull());
        scrape.add(DISK_RESERVE, disk.space().reserveBytes());
        disk.daysLeft().ifPresent((days) -> scrape.add(DISK_DAYS_LEFT, days));
        addDefaults(scrape);
        addCounts(scrape, status.counters());
        addKeys(scrape, status.issuedPrincipals().activities());
        addComparison(scrape, status.counters());
        scrape.add(EVENT_SEQ, status.eventSeq());
        scrape.add(LOG_POSITION, status.logPosition());
        scrape.add(SNAPSHOT_INTERVAL, snapshotIntervalSeconds);
        scrape.add(REPLAY_AGE, TimeUnit.NANOSECONDS.toSeconds(snapshots.replayAgeNs()));
        final long snapshotAgeSeconds = snapshots.ageSeconds();
        if (LatestSnapshotTracker.NONE != snapshotAgeSeconds)
        {
            scrape.add(SNAPSHOT_AGE, snapshotAgeSeconds);
        }
        final long clusterTimeNs = status.counters().clusterTimeNs();
        if (0 != clusterTimeNs)
        {
            final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            scrape.add(CLOCK_OFFSET, (nowNs - clusterTimeNs) / 1e9);
        }
        if (null != archive)
        {
            scrape.add(ARCHIVE_LAG, Math.max(0, status.eventPosition() - archive.position()));
            scrape.add(ARCHIVE_STALLED, archive.stalledSeconds());
        }
        scrape.add(SNAPSHOT_FAILURES, status.failedSnapshotCount());
        scrape.add(DROPPED_REPLIES, status.droppedReplyCount());
        scrape.add(SPARE_MEMORY, buffers.spareBytes());
        scrape.add(EVICTIONS, buffers.evictionCount());
        scrape.add(REJECTIONS, buffers.rejectionCount());
        scrape.add(DIFFERENCES, status.differenceCount());
        scrape.add(ERRORS, status.errorCount());
        process.addTo(scrape);
        aeronCounters.addTo(scrape);
        return scrape.text() + ScheduledJob.BACKUP.textBeside(dataDir);
    }

    private void addDefaults(final Scrape scrape)
    {
        final boolean hasRun = status.eventSeq() > 0;
        final long level = status.featureLevel();
        scrape.add(FEATURE_LEVEL, level);
        UnsafeDefaultsMetric.add(
            scrape, ChangedDefault.FEATURE_LEVEL, hasRun && level < FeatureLevel.LATEST, Long.toString(level));
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.EXAMPLE_TRADERS, hasExampleTraders);
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.CLUSTER_CREATION, hasRun && createsCluster);
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.EVENT_ARCHIVE, !isTrial && null == archive);
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.DISK_RESERVE, !isTrial && 0 == disk.space().reserveBytes());
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.MESSAGE_LIMIT,
            hasRun && !isTrial && MessageLimit.UNLIMITED == status.issuedPrincipals().activities().limitOfAll());
    }

    private static void addKeys(final Scrape scrape, final KeyActivities activities)
    {
        scrape.add(MESSAGE_LIMIT, activities.limitOfAll());
        scrape.add(KEY_LOCKOUTS, activities.lockoutCount());
        for (final KeyActivities.Sample key : activities.busiest(BUSIEST_KEYS))
        {
            final String account = 0 == key.accountId() ? "" : Long.toString(key.accountId());
            scrape.add(KEY_MESSAGES, key.messagesPerSecond(), key.keyName(), account);
            scrape.add(KEY_LIMIT, key.limit(), key.keyName(), account);
        }
    }

    private void addCounts(final Scrape scrape, final ServiceCounters counters)
    {
        scrape.add(ORDERS, counters.events(OrderAcceptedDecoder.TEMPLATE_ID) +
            counters.events(OrderReplacedDecoder.TEMPLATE_ID));
        scrape.add(CANCELLED, counters.events(OrderClosedDecoder.TEMPLATE_ID) +
            counters.events(OrderReplacedDecoder.TEMPLATE_ID));
        scrape.add(TRADES, counters.events(TradeDecoder.TEMPLATE_ID));
        scrape.add(BALANCE_CHANGES, counters.events(BalanceChangedDecoder.TEMPLATE_ID));
        for (final RejectCode code : RejectCode.values())
        {
            if (RejectCode.NONE != code)
            {
                scrape.add(REFUSALS, counters.rejects(code), code.name());
            }
        }
        for (final ProofFailure failure : ProofFailure.values())
        {
            scrape.add(PROOF_FAILURES, counters.proofFailures(failure) + status.suspectSessions().droppedCount(failure),
                failure.name().toLowerCase(Locale.ROOT));
        }
        scrape.add(SESSIONS_WITHOUT_PROOF, counters.stock(Stock.SESSIONS_WITHOUT_PROOF));
        LIMITS.forEach((stock, limit) ->
        {
            final String name = stock.name().toLowerCase(Locale.ROOT);
            scrape.add(SIZE, counters.stock(stock), name);
            scrape.add(SIZE_LIMIT, switch (stock)
            {
                case TRANSFERS -> status.transferCapacity();
                case SESSIONS -> status.issuedPrincipals().limits().total();
                default -> limit.longValue();
            }, name);
        });
    }

    /** Reads the sequence number twice, to detect a concurrent update of the hash. */
    private static void addComparison(final Scrape scrape, final ServiceCounters counters)
    {
        final long eventSeq = counters.comparedEventSeq();
        final long chainHash = counters.comparedChainHash();
        if (0 != eventSeq && counters.comparedEventSeq() == eventSeq)
        {
            scrape.add(COMPARED_SEQ, eventSeq);
            scrape.add(COMPARED_HASH, chainHash & HASH_BITS);
        }
    }
}
