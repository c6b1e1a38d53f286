package io.lockstep.gateway.report;

import io.aeron.Aeron;
import io.lockstep.gateway.api.order.PublicIdLookup;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.AsyncNameResolver;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongCounterMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Serves the SBE clients' queries for replays and snapshots, which the leader has authorised and forwarded. The agent's
 * thread takes the queries and copies the snapshots. A thread of its own sends, and sleeps while there is no session.
 */
public final class ReplayServer implements ModelObserver, AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplayServer.class);
    /** At this limit, a new session evicts an idle one. Each session takes 768 KiB of the media driver's memory. */
    private static final int MAX_SESSIONS = 128;
    private static final long CLOSE_TIMEOUT_S = 2;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor((task) -> Threads.daemon("report-server", task));
    /** The latest query of each cluster session, until its endpoint is resolved and the sending thread takes it. */
    private final Map<Long, ReplayQuery> queries = new ConcurrentHashMap<>();
    private final Map<Long, ReplaySession> sessions = new HashMap<>();
    private final Long2LongCounterMap accountSeqs = new Long2LongCounterMap(0);
    private final AsyncClusterClient port;
    private final ReportStore store;
    private final PublicIdLookup feeds;
    private final ReplyEndpointResolver endpoints;
    /** A session has one lookup at a time, so that it cannot take all connections to the feeds. */
    private final Set<Long> lookingUp = ConcurrentHashMap.newKeySet();
    private final long reportCostNs;
    private volatile String aeronDirectoryName;
    private long readyEventSeq = Long.MAX_VALUE;
    private WakeupGroup wakeups;
    private Aeron aeron;
    private Future<?> nextPoll = CompletableFuture.completedFuture(null);

    /** The caller must register this server as an observer of the port's read model. */
    public ReplayServer(
        final AsyncClusterClient port, final ReportStore store, final PublicIdLookup feeds, final long reportsPerSecond)
    {
        this(port, store, feeds, reportsPerSecond, new AsyncNameResolver());
    }

    ReplayServer(
        final AsyncClusterClient port, final ReportStore store, final PublicIdLookup feeds, final long reportsPerSecond,
        final AsyncNameResolver names)
    {
        endpoints = new ReplyEndpointResolver(names);
        this.feeds = feeds;
        this.port = port;
        this.store = store;
        reportCostNs = TimeUnit.SECONDS.toNanos(1) / reportsPerSecond;
    }

    public void start(final String driverDirectory)
    {
        aeronDirectoryName = driverDirectory;
    }

    @Override
    public void onReady(final ReadModel model, final long nowNs)
    {
        readyEventSeq = model.eventSeq();
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        accountSeqs.put(accountId, accountSeq);
    }

    /**
     * Takes a snapshot with the account's current accountSeq. The query carries the leader's value as of one event, and
     * this gateway must have observed all later events.
     */
    private CompletableFuture<AccountSnapshot> snapshot(final ReplayQuery query)
    {
        final long accountId = query.accountId();
        return port.read(new Caller(Caller.Lane.QUERY, accountId), (model) ->
            query.eventSeq() < readyEventSeq || query.eventSeq() > model.eventSeq() ? null :
            AccountSnapshot.of(model, accountId, Math.max(query.accountSeq(), accountSeqs.get(accountId))),
            () -> null, Runnable::run);
    }

    public void onQuery(final ForwardedReportQueryDecoder query)
    {
        final long sessionId = query.clusterSessionId();
        if (null == aeronDirectoryName)
        {
            return;
        }
        final ReplayQuery copy = ReplayQuery.of(query);
        if (ReportQueryKind.PUBLIC_ID == query.kind())
        {
            lookUp(copy);
        }
        else if (null == queries.put(sessionId, copy))
        {
            executor.execute(() -> afterResolving(copy, (endpoint) -> begin(queries.remove(sessionId), endpoint)));
        }
    }

    private void lookUp(final ReplayQuery query)
    {
        if (lookingUp.add(query.clusterSessionId()))
        {
            feeds.find(new FeedLookupSigner.Query(query.accountId(), query.afterAccountSeq(), query.eventSeq()))
                .whenCompleteAsync((json, failure) -> afterResolving(query, (endpoint) ->
                {
                    lookingUp.remove(query.clusterSessionId());
                    final ReplayEncoder encoder = new ReplayEncoder(query.clusterSessionId(), query.correlationId());
                    serve(query, endpoint,
                        (session) -> session.answer(encoder.publicId(query, json), System.nanoTime()));
                }), executor);
        }
    }

    /**
     * A query waits for DNS without a session, so that slow names cannot occupy all sessions.
     *
     * @param action runs on the sending thread. It gets null if the client has no address.
     */
    private void afterResolving(final ReplayQuery query, final Consumer<String> action)
    {
        final ReplaySession session = sessions.get(query.clusterSessionId());
        if (null != session)
        {
            action.accept(session.endpoint());
            return;
        }
        endpoints.resolve(query).whenCompleteAsync((endpoint, failure) ->
        {
            if (null != failure)
            {
                warn(query, failure.getCause());
            }
            action.accept(endpoint);
        }, executor);
    }

    private static void warn(final ReplayQuery query, final Throwable failure)
    {
        LOGGER.warn("cannot replay to the client of account {}: {}", query.accountId(), String.valueOf(failure));
    }

    private void begin(final ReplayQuery query, final String endpoint)
    {
        serve(query, endpoint,
            (session) -> session.start(new ReplayJob(query, store, this::snapshot), System.nanoTime()));
    }

    private void serve(final ReplayQuery query, final String endpoint, final Consumer<ReplaySession> action)
    {
        if (null == endpoint)
        {
            return;
        }
        try
        {
            if (null == aeron || aeron.isClosed())
            {
                sessions.clear();
                wakeups = WakeupGroup.of(aeronDirectoryName);
                aeron = wakeups.connect(new Aeron.Context().aeronDirectoryName(aeronDirectoryName)
                    .errorHandler((error) -> LOGGER.warn("report server: {}", error.toString())));
            }
            if (sessions.size() < MAX_SESSIONS || sessions.containsKey(query.clusterSessionId()) || evictIdle())
            {
                action.accept(sessions.computeIfAbsent(query.clusterSessionId(), (id) -> open(endpoint)));
            }
        }
        catch (final RuntimeException ex)
        {
            warn(query, ex);
        }
        poll();
    }

    /**
     * Evicts an idle session, if there is one. Failing is harmless, because a client repeats a query that finds no
     * room.
     */
    private boolean evictIdle()
    {
        final Optional<ReplaySession> idle = sessions.values().stream().filter((session) -> !session.hasWork())
            .min(Comparator.comparingLong(ReplaySession::activeNs));
        idle.ifPresent(CloseHelper::quietClose);

        return idle.isPresent() && sessions.values().remove(idle.get());
    }

    private ReplaySession open(final String endpoint)
    {
        wakeups.startPolling();
        return new ReplaySession(aeron, endpoint, reportCostNs, System.nanoTime());
    }

    private void poll()
    {
        nextPoll.cancel(false);
        sessions.values().removeIf(this::isOver);
        if (!sessions.isEmpty())
        {
            wakeups.wakeDriver();
            nextPoll = executor.schedule(this::poll,
                sessions.values().stream().mapToLong(ReplaySession::pollIntervalUs).min().orElseThrow(),
                TimeUnit.MICROSECONDS);
        }
    }

    private boolean isOver(final ReplaySession session)
    {
        try
        {
            session.poll(executor, System.nanoTime());
            if (!session.isExpired(System.nanoTime()))
            {
                return false;
            }
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("a replay has failed: {}", ex.toString());
        }
        CloseHelper.quietClose(session);
        return true;
    }

    /** Call it before the media driver closes. */
    @Override
    public void close()
    {
        aeronDirectoryName = null;
        executor.shutdownNow();
        Threads.awaitTermination(executor, CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        CloseHelper.quietClose(aeron);
    }
}
