package io.lockstep.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.lockstep.aeronpatch.SessionCloseNotifier;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.restore.LogPoint;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ProofOfferPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.egress.SessionReportPublisher;
import io.lockstep.service.egress.TermReportPublisher;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventFanOut;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.EventRecording;
import io.lockstep.service.events.RecordedEventChannel;
import io.lockstep.service.ingress.IngressAdapter;
import io.lockstep.service.ingress.LogPrefetcher;
import io.lockstep.service.ingress.LoggedCommand;
import io.lockstep.service.ingress.MessageLimitEnforcer;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.SessionRevoker;
import io.lockstep.service.snapshot.SnapshotFailedException;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotSink;
import io.lockstep.service.snapshot.SnapshotTaker;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.service.status.ServiceCounters;
import io.lockstep.service.status.ServiceCounters.Stock;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.verdict.VerdictLog;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The replicated service: Aeron Cluster calls it for each entry of the Raft log. Any exception means a bug or a lost
 * recording and stops the node, because Aeron would only log it and continue with a half-applied command.
 */
public final class ExchangeClusteredService implements DeferringService
{
    private static final long TICK_TIMER_ID = 1;
    private static final long TICK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ServiceStatus status;
    private final ConnectedSessions sessions = new ConnectedSessions();
    private final EventPublisher events;
    private final ExchangeStateMachine core;
    private final VerdictStore verdicts = new VerdictStore();
    private final LogPrefetcher lookahead;
    private final IngressAdapter ingress;
    private final MessageLimitEnforcer messageLimits;
    private final Egress egress;
    private final CommandContext command = new CommandContext();
    private final ExecutionReportPublisher reports;
    private final ProofOfferPublisher proofOffers;
    private final TermReportPublisher termReports;
    private final SessionReportPublisher sessionReports;
    private final LongConsumer onRevoked;
    private final SessionCloseNotifier closeNotifier = new SessionCloseNotifier();
    private final RecordedEventChannel.Source recordings;
    private RecordedEventChannel recording;
    private Cluster cluster;
    private SessionRevoker revoker;

    /** @param status publishes the service's progress to other threads. */
    public ExchangeClusteredService(final ServiceStatus status)
    {
        this(status, EventFsyncWorker.NONE, (principal) -> true);
    }

    /**
     * @param disk fsyncs the recorded events.
     * @param isAdmitted whether a session may stay open while this node leads.
     */
    public ExchangeClusteredService(
        final ServiceStatus status, final EventFsyncWorker disk, final Predicate<Principal> isAdmitted)
    {
        this(status, UnaryOperator.identity(),
            (cluster, eventPosition) -> new EventRecording(cluster, eventPosition, disk));
        revoker = new SessionRevoker(isAdmitted, status.issuedPrincipals());
        verdicts.commands.preTouch();
        verdicts.requests.preTouch();
        core.prefetcher().preTouch();
    }

    /** @param between lets tests insert a listener between the core and the event publishers. */
    public ExchangeClusteredService(final ServiceStatus status, final UnaryOperator<ExchangeEvents> between)
    {
        this(status, between,
            (cluster, eventPosition) -> new EventRecording(cluster, eventPosition, EventFsyncWorker.NONE));
    }

    /** @param recordings opens the event stream, which need not be a recording of this node. */
    ExchangeClusteredService(
        final ServiceStatus status, final UnaryOperator<ExchangeEvents> between,
        final RecordedEventChannel.Source recordings)
    {
        this.status = status;
        this.recordings = recordings;
        revoker = new SessionRevoker((principal) -> true, status.issuedPrincipals());
        egress = new Egress(status);
        proofOffers = new ProofOfferPublisher(sessions, egress);
        termReports = new TermReportPublisher(sessions, egress);
        events = new EventPublisher(command, status);
        reports = new ExecutionReportPublisher(command, sessions, events, egress);
        core = new ExchangeStateMachine(
            between.apply(new EventFanOut(new EventEncoder(command, events, status), reports)));
        sessionReports = new SessionReportPublisher(sessions, egress, core);
        onRevoked = sessionReports::onRevoked;
        lookahead = new LogPrefetcher(core.prefetcher());
        ingress = new IngressAdapter(
            command, core, events, reports, new ResultPublisher(command, events, egress), verdicts);
        ingress.suspects(status.suspectSessions());
        messageLimits = new MessageLimitEnforcer(
            ingress, egress, status.issuedPrincipals().activities(), (id) -> cluster.closeClientSession(id));
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage)
    {
        this.cluster = cluster;
        try
        {
            egress.start(cluster);
            verdicts.logs().forEach(VerdictLog::allocate);
            cluster.forEachClientSession(sessions::open);
            core.apiKeyListener(revoker::onApiKey);
            if (null != snapshotImage)
            {
                new SnapshotLoader(core, events, verdicts).load(snapshotImage, cluster.idleStrategy());
                status.onSnapshot(events.eventPosition());
                status.onCommand(cluster.logPosition());
            }
            sessions.forEach(revoker::onOpen);
            sessions.forEach(messageLimits::onLoaded);
            status.issuedPrincipals().activities().limitOfAll(verdicts.budgets.limitOfAll());
            recording = recordings.open(cluster, events.eventPosition());
            events.start(recording, recording.tail());
            status.onFeatureLevel(core.featureLevel());
            status.onClosure(core.closure());
            status.onSite(core.site(), core.unconfirmedHoldCount());
            status.onCapacity(core.capacities().transferCapacity(), core.capacities().isDiskFull());
            status.onStarted();
        }
        catch (final Throwable ex)
        {
            throw halt(ex);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
        try
        {
            sessions.open(session);
            final ConnectedSession opened = sessions.get(session.id());
            revoker.onOpen(opened);
            sessionReports.onOpen(opened);
            messageLimits.onOpen(opened);
            status.suspectSessions().onOpen(opened.id(), opened.principal().keyName(), opened.principal().sessionKey());
            status.onCommand(cluster.logPosition());
        }
        catch (final Throwable ex)
        {
            throw haltAtEntry(ex, "the start of " + describe(session), 0);
        }
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
        try
        {
            final ConnectedSession closed = sessions.get(session.id());
            if (null != closed)
            {
                egress.forget(closed);
                messageLimits.onClose(closed);
            }
            revoker.onClose(session.id());
            status.suspectSessions().onClose(session.id());
            verdicts.proofCounters.remove(session.id());
            ingress.onDisconnect(session.id(), sessions.close(session.id()), cluster.logPosition(), timestamp);
            if (CloseReason.TIMEOUT == closeReason && egress.isSending())
            {
                closeNotifier.onTimeout(cluster, session, timestamp, events.leadershipTermId());
            }
            status.onCommand(cluster.logPosition());
        }
        catch (final Throwable ex)
        {
            throw haltAtEntry(ex, "the end of " + describe(session), 0);
        }
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        try
        {
            lookahead.onMessage(buffer, header);
            if (null != session)
            {
                final ConnectedSession sender = sessions.get(session.id());
                ingress.onMessage(sender, cluster.logPosition(), timestamp, buffer, offset, length);
                messageLimits.onMessage(sender);
                status.onFeatureLevel(core.featureLevel());
                status.onClosure(core.closure());
            }
            status.onCommand(cluster.logPosition());
        }
        catch (final Throwable ex)
        {
            throw haltAtMessage(ex, session, new UnsafeBuffer(buffer, offset, length));
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
        try
        {
            ingress.onTimer(cluster.logPosition(), timestamp);
            armTick(timestamp);
            count(timestamp);
            revoker.onTick(cluster, onRevoked);
            messageLimits.onTick(timestamp);
            proofOffers.onTick(core.featureLevel());
            status.tickMarks().onEntry(cluster.logPosition(), events.chainHash());
            status.onCommand(cluster.logPosition());
            if (status.isMarkWanted())
            {
                status.onMark(mark());
            }
        }
        catch (final Throwable ex)
        {
            throw haltAtEntry(ex, "a timer", 0);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId,
        final long logPosition,
        final long timestamp,
        final long termBaseLogPosition,
        final int leaderMemberId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion)
    {
        try
        {
            final long previousTermId = events.leadershipTermId();
            events.onNewLeadershipTerm(leadershipTermId);
            termReports.onNewTerm(leadershipTermId, previousTermId, events.eventSeq(), events.chainHash());
            sessionReports.onNewTerm();
            status.onTermStart(mark());
            closeNotifier.onNewTerm(timestamp);
            armTick(timestamp);
            status.onCommand(logPosition);
        }
        catch (final Throwable ex)
        {
            throw halt(ex);
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication)
    {
        try
        {
            takeSnapshot(SnapshotSink.withFreeSpaceCheck(
                SnapshotSink.of(snapshotPublication, cluster.idleStrategy()), cluster.context().clusterDir()));
        }
        catch (final SnapshotFailedException ex)
        {
            // Aeron catches the exception, reports the failed snapshot to the consensus module, and continues.
            status.onSnapshotAborted(snapshotPublication.sessionId());
            throw ex;
        }
    }

    void takeSnapshot(final SnapshotSink sink)
    {
        try
        {
            recording.awaitRecorded(events.eventPosition());
            new SnapshotTaker(sink).take(core, events, verdicts);
            status.onSnapshot(events.eventPosition());
        }
        catch (final SnapshotFailedException ex)
        {
            throw ex;
        }
        catch (final Throwable ex)
        {
            throw halt(ex);
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole)
    {
        if (Cluster.Role.LEADER != newRole)
        {
            sessions.forEach(egress::forget);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs)
    {
        return recording.publish(nowNs) + egress.sendWaiting(events.leadershipTermId(), nowNs) +
            closeNotifier.send(cluster, nowNs);
    }

    @Override
    public boolean hasUnsentOutput()
    {
        return null != recording && recording.hasUnpublished() || egress.hasWaiting();
    }

    @Override
    public void onTerminate(final Cluster cluster)
    {
        CloseHelper.quietClose(recording);
    }

    /** Returns the service's current position. Valid only between log entries. */
    LogCheckpoint mark()
    {
        return new LogCheckpoint(
            cluster.logPosition(), cluster.time(), events.leadershipTermId(), events.eventSeq(),
            events.eventPosition(), events.chainHash());
    }

    /** Schedules the next tick. The timer id is constant, so a second call reschedules the same timer. */
    private void armTick(final long timestamp)
    {
        while (!cluster.scheduleTimer(TICK_TIMER_ID, timestamp + TICK_INTERVAL_NS))
        {
            cluster.idleStrategy().idle();
        }
    }

    /** Updates the gauges once per tick, to keep that work off the command path. */
    private void count(final long timestamp)
    {
        final ServiceCounters counters = status.counters();
        counters.onClusterTime(core.nowNs());
        counters.onTick(timestamp, events.eventSeq(), events.chainHash());
        status.onSite(core.site(), core.unconfirmedHoldCount());
        status.onSettlementLag(core.settlementLag().lagNs(core.nowNs()), core.settlementLag().limitSeconds());
        status.onCapacity(core.capacities().transferCapacity(), core.capacities().isDiskFull());
        counters.stock(Stock.OPEN_ORDERS, core.openOrderCount());
        counters.stock(Stock.ACCOUNTS, core.balances().accountCount());
        counters.stock(Stock.BALANCES, core.balances().balanceCount());
        counters.stock(Stock.TRANSFERS, core.capacities().transferCount());
        counters.stock(Stock.API_KEYS, core.capacities().apiKeyCount());
        counters.stock(Stock.ASSETS, core.referenceData().assetCount());
        counters.stock(Stock.TRADED_IDS, core.capacities().tradedIdCount());
        counters.stock(Stock.UNITS_OF_ONE_ASSET, core.capacities().largestAssetTotal());
        counters.stock(Stock.INSTRUMENTS, core.referenceData().instrumentCount());
        counters.stock(Stock.WITHDRAWALS, core.pendingWithdrawalCount());
        counters.stock(Stock.SESSIONS, sessions.size());
        counters.stock(Stock.SESSIONS_WITHOUT_PROOF, sessions.withoutProofCount());
    }

    /** Runs an {@link AheadCanceller} at the time of the last command. No log entry causes this. */
    void cancelAhead()
    {
        try
        {
            ingress.applyWithoutMessage(cluster.logPosition(), new AheadCanceller(core, sessions)::run);
        }
        catch (final Throwable ex)
        {
            throw halt(ex);
        }
    }

    /** The encoded principal has the session's key, so only its id is shown. */
    private static String describe(final ClientSession session)
    {
        return null == session ? "a closed session" :
            "session " + session.id() + " of " + Principal.decode(session.encodedPrincipal()).id();
    }

    private AgentTerminationException haltAtMessage(
        final Throwable cause, final ClientSession session, final DirectBuffer message)
    {
        String entry = "a command in " + describe(session);
        try
        {
            entry += ": " + LoggedCommand.of(message, 0, message.capacity()).get(ingress.failedIndex()).text();
        }
        catch (final Throwable ex)
        {
            // The node must stop, whatever else fails.
            entry += ", unreadable: " + ex;
        }
        return haltAtEntry(cause, entry, ingress.failedIndex());
    }

    private AgentTerminationException haltAtEntry(final Throwable cause, final String entry, final int index)
    {
        // Do not blame the entry for a shutdown or a lost recording.
        return halt(cause instanceof AgentTerminationException || cause instanceof AeronException ? cause :
            new FatalEntryException(new LogPoint(cluster.logPosition(), events.leadershipTermId(), index),
            "entry: " + entry + "\ncluster time: " + cluster.time() + "\nrole: " + cluster.role() +
            "\nfeature level: " + core.featureLevel() + "\nclosure: " + core.closure() +
            "\nlast event of a whole command: " + status.eventSeq() + "\nits chain hash: " +
            Long.toUnsignedString(status.chainHash()) + "\nlast event begun: " + events.eventSeq(), cause));
    }

    private AgentTerminationException halt(final Throwable cause)
    {
        cluster.context().countedErrorHandler().onError(cause);
        return new AgentTerminationException("stopped at log position " + cluster.logPosition(), cause);
    }
}
