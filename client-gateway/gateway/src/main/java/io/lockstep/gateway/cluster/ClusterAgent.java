package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeListener;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ModelQuery.Awaited;
import io.lockstep.gateway.follow.AccountOrders;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeyReplica;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.metrics.Histogram;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.CloseHelper;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The single thread that owns the cluster session and the read model. Requests arrive through a bounded queue. Their
 * futures complete on this thread, so dependent stages must not block.
 * <p>
 * Read-your-writes: the agent tracks the highest eventSeq of any reply, and runs a read only once the model has reached
 * that event and is at a command boundary.
 */
public final class ClusterAgent implements Agent, AsyncClusterClient, KeyReplica
{
    private static final int REQUEST_LIMIT = 64;
    private static final int LINK_POLL_LIMIT = 256;
    /**
     * The prefetchers read this many batches for each batch of the model, so that they get ahead even when the thread
     * is saturated.
     */
    private static final int PREFETCH_BATCHES = 16;
    /** From this lag on, a query to the cluster is faster than the wait for the model. */
    private static final long LAGGING_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** How long a cancel or a halt waits under back pressure. Its recvWindow usually expires first. */
    private static final long URGENT_SEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /**
     * How long any command waits while a new leader's history is being checked. The check usually takes a fraction of
     * this.
     */
    private static final long CHECK_SEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ADMIN_ORDERING_KEY = Long.MIN_VALUE;
    private static final long HALT_ORDERING_KEY = Long.MIN_VALUE + 1;
    private static final long ALIVE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_AGE_MS = 5_000;
    private static final long FAR_BEHIND_NS = TimeUnit.MILLISECONDS.toNanos(MAX_AGE_MS);
    private static final String NO_ROOM = "the cluster is not accepting commands (back pressure or no leader)";

    private final ModelUpdater feed = new ModelUpdater();
    private final OutcomeAssembler answers = new OutcomeAssembler(feed.model(), this::finish, this::onAcceptance);
    private final ManyToOneConcurrentArrayQueue<PendingRequest> queue;
    private final Deque<PendingRequest> unsent = new ArrayDeque<>();
    /**
     * The ordering keys (see {@link #orderingKeyOf}) whose commands met back pressure in this pass over {@link
     * #unsent}.
     */
    private final LongHashSet blockedKeys = new LongHashSet();
    private final Histogram commandDurations = new Histogram();
    /** Samples all replies, so it shows a lag sooner than the probes do. */
    private final ConfirmationTracker recentReplies = new ConfirmationTracker();
    private final AdaptiveConcurrencyLimit concurrencyLimit;
    private final AdmissionControl admission;
    private final ReadScheduler reads;
    private final long sendTimeoutNs;
    private final long readTimeoutNs;
    private final NanoClock clock;
    private final LongSupplier epochMicros;
    private ClusterLink link;
    private volatile ChainRoleReader chainRoles;
    private Supplier<String> whyKeysAreStale = () -> null;
    private long prefetchLagNs = Long.MAX_VALUE;
    private boolean isFarBehind;
    private boolean isReadyWhileLagging;
    private volatile boolean isLagging;
    private volatile Thread thread;
    private volatile boolean isConnected;
    private volatile boolean isClosed;
    private volatile long lastCycleNs;

    /**
     * Call {@link #attach} before running the agent.
     *
     * @param maxInFlight the limit on orders in flight, and separately on queries.
     * @param maxWaitNs the latency target, above which new commands are shed; 0 disables shedding.
     * @param sendTimeoutNs how long a command may wait under back pressure.
     * @param readTimeoutNs how long a read may wait for the model.
     * @param epochMicros the wall clock, in microseconds since the epoch.
     */
    public ClusterAgent(
        final int maxInFlight,
        final long maxWaitNs,
        final long sendTimeoutNs,
        final long readTimeoutNs,
        final NanoClock clock,
        final LongSupplier epochMicros)
    {
        this.concurrencyLimit = new AdaptiveConcurrencyLimit(maxInFlight, maxWaitNs);
        this.admission = new AdmissionControl(maxInFlight, concurrencyLimit);
        this.reads = new ReadScheduler(feed, admission, readTimeoutNs, clock);
        this.sendTimeoutNs = sendTimeoutNs;
        this.readTimeoutNs = readTimeoutNs;
        this.clock = clock;
        this.epochMicros = epochMicros;
        this.queue = new ManyToOneConcurrentArrayQueue<>(AdmissionControl.totalCapacity(maxInFlight));
        this.lastCycleNs = clock.nanoTime();
    }

    public void attach(final ClusterLink clusterLink, final EventFeed eventFeed)
    {
        link = clusterLink;
        feed.attach(eventFeed);
    }

    void readChainsFrom(final ChainRoleReader.Tails tails)
    {
        chainRoles = new ChainRoleReader(tails, clock);
    }

    /** Adds an observer of the read model, which is called on the agent's thread. Call this before the agent runs. */
    public void observe(final ModelObserver observer)
    {
        feed.observe(observer);
    }

    /** See {@link ReadModel#enableSyntheticPast}. Call this before the agent runs. */
    public void enableSyntheticPast(final long seed)
    {
        feed.model().enableSyntheticPast(seed);
    }

    /** Keeps the gateway in service however far its model lags. Call this before the agent runs. */
    public void stayReadyWhileLagging()
    {
        isReadyWhileLagging = true;
    }

    /**
     * Makes the agent confirm at an interval that its API keys are current, and report not ready while they are stale.
     * Without these probes it could not distinguish an idle cluster from a stalled event stream. Call this before the
     * agent runs.
     *
     * @param prefetchAfterNs the model's lag from which the keys are prefetched.
     * @param whyStale supplies null while the keys are recent enough.
     */
    public void confirmKeys(final long intervalNs, final long prefetchAfterNs, final Supplier<String> whyStale)
    {
        prefetchLagNs = prefetchAfterNs;
        answers.probeEvery(intervalNs);
        whyKeysAreStale = whyStale;
    }

    @Override
    public SealedKeys sealedKeys()
    {
        return feed.keys().keys();
    }

    @Override
    public long keysAgeNs()
    {
        return answers.keyConfirmations().ageNs(clock.nanoTime());
    }

    /** Call this before the agent runs. */
    @Override
    public void listenToKeys(final BiConsumer<SealedKey, SealedKey> listener)
    {
        feed.keys().listen(listener);
    }

    /** Receives the cluster's replies. The link must call it on the agent's thread. */
    ExchangeListener listener()
    {
        return answers;
    }

    int leaderId()
    {
        return answers.leaderId();
    }

    /** Receives the events. It must be called on the agent's thread. */
    public ModelUpdater feed()
    {
        return feed;
    }

    public String roleName()
    {
        return "cluster-agent";
    }

    @Override
    public void onStart()
    {
        thread = Thread.currentThread();
    }

    @Override
    public int doWork()
    {
        long nowNs = clock.nanoTime();
        lastCycleNs = nowNs;
        int work = serveCommands(nowNs);
        work += feed.poll();
        feed.track(nowNs, answers.seenEventSeq(), answers.isProbed());
        for (int batch = 0; batch < PREFETCH_BATCHES; batch++)
        {
            final int read = followKeys(nowNs) + feed.orders().poll(nowNs, ModelUpdater.EVENT_LIMIT);
            if (0 == read)
            {
                break;
            }
            nowNs = clock.nanoTime();
            work += read + serveCommands(nowNs);
        }
        work += answers.finishWaiting(feed.eventSeq(), nowNs, readTimeoutNs, isFarBehind);
        work += reads.poll(nowNs, trackLag(nowNs), isFarBehind);
        return work;
    }

    private int serveCommands(final long nowNs)
    {
        answers.onCycle(nowNs);
        final int work = pollLink();
        onConnection(link.isConnected(), nowNs);
        return work + sendUnsent(nowNs) + takeRequests(nowNs);
    }

    private long trackLag(final long nowNs)
    {
        recentReplies.onRead(feed.eventSeq());
        if (feed.eventSeq() < answers.seenEventSeq())
        {
            recentReplies.sample(nowNs, answers.seenEventSeq(), LAGGING_NS);
        }
        final long lagNs = recentReplies.lagNs(nowNs);
        if (isLagging != lagNs > LAGGING_NS)
        {
            isLagging = lagNs > LAGGING_NS;
        }
        return lagNs;
    }

    private int followKeys(final long nowNs)
    {
        if (!hasModel())
        {
            feed.keys().close();
            isFarBehind = false;
            return 0;
        }
        answers.modelConfirmations().onRead(feed.eventSeq());
        final long lagNs = answers.modelConfirmations().lagNs(nowNs);
        final boolean isFar = lagNs > Math.max(FAR_BEHIND_NS, readTimeoutNs);
        if (isFar != isFarBehind)
        {
            isFarBehind = isFar;
        }
        final int work = feed.keys().poll(nowNs, lagNs > prefetchLagNs, 0 == lagNs);
        answers.keyConfirmations().onRead(feed.keys().eventSeq());
        return work;
    }

    /** How long the thread may sleep after a duty cycle without work. Requests and messages end the sleep. */
    long idleTimeoutNs()
    {
        // A new request unparks this thread. If the duty cycle blocked on a lock, that may have consumed the unpark's
        // permit, so check the queue before sleeping.
        if (!queue.isEmpty())
        {
            return 0;
        }
        return unsent.isEmpty() ? feed.idleTimeoutNs(lastCycleNs) : ModelObserver.POLL_INTERVAL_NS;
    }

    /**
     * One poll reads ten fragments at most. All users share the session, so polling once per duty cycle would make
     * their replies queue behind one large order's fills.
     */
    private int pollLink()
    {
        int work = 0;
        for (int polls = 0; polls < LINK_POLL_LIMIT; polls++)
        {
            final int polled = link.poll();
            if (0 == polled)
            {
                break;
            }
            work += polled;
        }
        return work;
    }

    @Override
    public void onClose()
    {
        isClosed = true;
        isConnected = false;
        unsent.forEach(this::abortUnsent);
        answers.abandon("the gateway is stopping");
        reads.timeOutAll();
        queue.drain((request) ->
        {
            if (request.isRead())
            {
                reads.timeOut(request);
            }
            else
            {
                abortUnsent(request);
            }
        });
        CloseHelper.close(chainRoles);
        link.close();
        feed.close();
    }

    private void abortUnsent(final PendingRequest request)
    {
        finish(request, Outcome.of(Outcome.Kind.NOT_SENT, "the gateway is stopping"));
    }

    @Override
    public CompletableFuture<Outcome> submit(
        final Caller caller,
        final ClusterCommand command,
        final RequestKey key,
        final long expiresAtUs,
        final Executor handOff)
    {
        final PendingRequest request =
            PendingRequest.of(caller, command, key, new CompletableFuture<>(), expiresAtUs, clock.nanoTime());
        admit(request, isConnected && null == link.refusal(), handOff);
        return request.result;
    }

    @Override
    public long cancelSignedAtNs(final long accountId, final long clusterTimeNs)
    {
        return answers.cancelTimes().signedAtNs(accountId, clusterTimeNs);
    }

    @Override
    public boolean isBusy()
    {
        return admission.trading() >= concurrencyLimit.limit();
    }

    @Override
    public <T> CompletableFuture<T> read(
        final Caller caller,
        final Function<ReadModel, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        return admit(caller, new ModelQuery<>(query, fallback, Awaited.MODEL, new CompletableFuture<>()), handOff);
    }

    @Override
    public <T> CompletableFuture<T> readKeys(
        final Caller caller, final Supplier<T> query, final Supplier<T> fallback, final Executor handOff)
    {
        return admit(
            caller, new ModelQuery<>((model) -> query.get(), fallback, Awaited.KEYS, new CompletableFuture<>()),
            handOff);
    }

    @Override
    public <T> CompletableFuture<T> peek(
        final Caller caller,
        final Function<ReadModel, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        return admit(caller, new ModelQuery<>(query, fallback, Awaited.NOTHING, new CompletableFuture<>()), handOff);
    }

    @Override
    public <T> CompletableFuture<T> readOrders(
        final Caller caller,
        final long accountId,
        final long eventSeq,
        final Function<AccountOrders, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        final ModelQuery<T> read = new ModelQuery<>(
            (model) -> query.apply(feed.orders().ordersOf(accountId, eventSeq)), fallback, Awaited.ORDERS,
            new CompletableFuture<>());
        final PendingRequest request = PendingRequest.of(caller, read, clock.nanoTime());
        request.accountId = accountId;
        request.seenEventSeq = eventSeq;
        admit(request, hasModel(), handOff);
        return read.result();
    }

    private boolean hasModel()
    {
        return feed.hasCaughtUp() && null == feed.fault();
    }

    @Override
    public boolean isLagging()
    {
        return isLagging;
    }

    @Override
    public CompletableFuture<ChainRole> readChainRole(final OrderInfo closed)
    {
        return null == chainRoles ? AsyncClusterClient.super.readChainRole(closed) :
            chainRoles.read(closed, feed.eventSeq());
    }

    private <T> CompletableFuture<T> admit(final Caller caller, final ModelQuery<T> read, final Executor handOff)
    {
        final boolean isReady = Awaited.NOTHING == read.awaited() || hasModel();
        admit(PendingRequest.of(caller, read, clock.nanoTime()), isReady, handOff);
        return read.result();
    }

    @Override
    public boolean isUpToDate()
    {
        return !isClosed && hasModel() && feed.eventSeq() >= answers.seenEventSeq();
    }

    @Override
    public OrderRateTracker orderRates()
    {
        return feed.model().orderRates();
    }

    @Override
    public ReferenceData referenceData()
    {
        return feed.referenceData();
    }

    /** The latency of commands, from submission to the cluster's reply. */
    public Histogram commandDurations()
    {
        return commandDurations;
    }

    /**
     * Whether commands are held back because the leader has not yet confirmed that it has the events that this gateway
     * has seen.
     */
    public boolean isHistoryUnconfirmed()
    {
        return null != link.refusal();
    }

    /** The estimated heap size of the read model. */
    public long modelBytes()
    {
        return feed.heapBytes();
    }

    @Override
    public ClusterStatus status()
    {
        final long nowNs = clock.nanoTime();
        final boolean isAlive = !isClosed && nowNs - lastCycleNs < ALIVE_NS;
        final long behindNs = feed.behindSinceNs();
        final long ageMs = 0 == behindNs ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(nowNs - behindNs));
        return new ClusterStatus(
            isAlive, isConnected, notReady(isAlive, ageMs), feed.eventSeq(), ageMs, admission.total(),
            feed.versionGaps(), feed.neededEventSeq());
    }

    @Override
    public String whyOutOfService()
    {
        final ClusterStatus status = status();
        return isReadyWhileLagging ? notReady(status.isAlive(), 0) : status.notReady();
    }

    private String notReady(final boolean isAlive, final long ageMs)
    {
        if (!isAlive)
        {
            return "the cluster thread is not running";
        }
        if (!isConnected)
        {
            return "no session with the cluster";
        }
        final String refusal = link.refusal();
        if (null != refusal)
        {
            return refusal;
        }
        if (null != feed.fault())
        {
            return "the read model has stopped: " + feed.fault();
        }
        if (!answers.isProbed() || !feed.isObserved())
        {
            return "the read model is catching up";
        }
        // NOT_RECONCILED takes precedence over a lag, because the key file is only reconciled once that is the reported
        // reason.
        final String ofKeys = whyKeysAreStale.get();
        return ageMs > MAX_AGE_MS && !ApiKeyStore.NOT_RECONCILED.equals(ofKeys) ?
            "the read model is " + ageMs + " ms behind" : ofKeys;
    }

    private void admit(final PendingRequest request, final boolean isReady, final Executor handOff)
    {
        if (isReady && !isClosed && admission.tryAcquire(request))
        {
            handOff.execute(() -> enqueue(request));
        }
        else
        {
            shed(request);
        }
    }

    private void enqueue(final PendingRequest request)
    {
        if (!isClosed && queue.offer(request))
        {
            LockSupport.unpark(thread);
        }
        else
        {
            admission.release(request);
            shed(request);
        }
    }

    private void shed(final PendingRequest request)
    {
        if (request.isRead())
        {
            request.query.runFallback();
        }
        else
        {
            request.result.completeExceptionally(status().busyError());
        }
    }

    private int takeRequests(final long nowNs)
    {
        int taken = 0;
        while (taken < REQUEST_LIMIT)
        {
            final PendingRequest request = queue.poll();
            if (null == request)
            {
                break;
            }
            taken++;
            if (request.isRead())
            {
                reads.add(request, answers.seenEventSeq());
            }
            else if (!unsent.isEmpty() || !send(request, nowNs))
            {
                unsent.addLast(request);
            }
        }
        return taken;
    }

    /**
     * Retries commands after back pressure. An account with too many commands in flight delays only its own commands,
     * and these stay in order.
     */
    private int sendUnsent(final long nowNs)
    {
        final int before = unsent.size();
        if (0 != before)
        {
            blockedKeys.clear();
            unsent.removeIf((request) -> sendInOrder(request, nowNs));
        }
        return before - unsent.size();
    }

    private boolean sendInOrder(final PendingRequest request, final long nowNs)
    {
        final long key = orderingKeyOf(request);
        if (blockedKeys.contains(key))
        {
            return giveUpIfOverdue(request, nowNs);
        }
        final boolean isDone = send(request, nowNs);
        if (!isDone)
        {
            blockedKeys.add(key);
        }
        return isDone;
    }

    /**
     * Commands with the same key are sent in order. The SBE client limits each account's order commands in flight. The
     * kill switch and the dead man's switch are exempt from that limit, so they get separate keys and do not wait
     * behind the account's orders.
     */
    private static long orderingKeyOf(final PendingRequest request)
    {
        final long accountId = request.command.accountId();
        return switch (request.caller.lane())
        {
            case HALT -> HALT_ORDERING_KEY;
            case ADMIN -> ADMIN_ORDERING_KEY;
            default -> request.command instanceof PlainCommand ? -accountId : accountId;
        };
    }

    private boolean giveUpIfOverdue(final PendingRequest request, final long nowNs)
    {
        final Lane lane = request.caller.lane();
        final long timeoutNs = Lane.CANCEL == lane || Lane.HALT == lane ? URGENT_SEND_TIMEOUT_NS : sendTimeoutNs;
        if (nowNs - request.submittedNs < Math.max(timeoutNs, link.isCheckingLeader() ? CHECK_SEND_TIMEOUT_NS : 0))
        {
            return false;
        }
        finish(request, Outcome.of(Outcome.Kind.NOT_SENT, NO_ROOM));
        return true;
    }

    /** Returns false if the command met back pressure and must be retried. */
    private boolean send(final PendingRequest request, final long nowNs)
    {
        final long nowUs = epochMicros.getAsLong();
        if (nowUs > request.expiresAtUs)
        {
            finish(request, Outcome.of(Outcome.Kind.EXPIRED, RecvWindowValidator.expired(request.expiresAtUs, nowUs)));
            return true;
        }
        try
        {
            final long correlationId = link.send(request.command, request.key);
            if (correlationId >= 0)
            {
                answers.await(correlationId, request);
                return true;
            }
            if (ClusterLink.BACK_PRESSURED == correlationId)
            {
                return giveUpIfOverdue(request, nowNs);
            }
            finish(request, Outcome.of(Outcome.Kind.NOT_SENT, Objects.requireNonNullElse(link.refusal(), NO_ROOM)));
        }
        catch (final IllegalArgumentException ex)
        {
            finish(request, Outcome.of(Outcome.Kind.INVALID, ex.getMessage()));
        }
        return true;
    }

    private void onConnection(final boolean connected, final long nowNs)
    {
        if (connected != isConnected)
        {
            isConnected = connected;
        }
        if (connected)
        {
            answers.probe(link, nowNs);
        }
    }

    /**
     * Reports an accepted order early, unless a query of the account is waiting. That query may run on a model that
     * lacks the order, and such an answer must not arrive after the order's report.
     */
    private void onAcceptance(final OrderInfo order, final long eventSeq, final long accountSeq)
    {
        if (!reads.hasQueryOf(order.accountId()))
        {
            feed.onAcceptance(order, eventSeq, accountSeq);
        }
    }

    private void finish(final PendingRequest request, final Outcome outcome)
    {
        admission.release(request);
        final long durationNs = clock.nanoTime() - request.submittedNs;
        // Payouts are not measured, because their wait for the standby says nothing about the cluster's load.
        if (Lane.PAYOUT != request.caller.lane() &&
            (Outcome.Kind.APPLIED == outcome.kind() || Outcome.Kind.REJECTED == outcome.kind()))
        {
            commandDurations.record(durationNs);
            concurrencyLimit.onAnswer(durationNs, admission.trading(), clock.nanoTime());
        }
        CommandLogger.write(request.command, outcome, durationNs);
        request.result.complete(outcome);
    }
}
