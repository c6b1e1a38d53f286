package io.lockstep.client;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.exceptions.TimeoutException;
import io.aeron.security.AuthenticationException;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A session with the exchange: it sends commands, receives their responses, and survives leader failover.
 * <p>
 * <b>Threading:</b> one thread owns the client, calls every method, and calls {@link #poll()} in its duty cycle, at
 * least a few times a second. The listener runs on that thread.
 * <p>
 * <b>Sending:</b> each method encodes one command and offers it. It returns the command's correlation id, or {@link
 * #BACK_PRESSURED} or {@link #NOT_CONNECTED} if nothing was sent. An argument that the protocol cannot carry throws
 * {@link IllegalArgumentException}, and nothing is sent. The exchange checks the business rules.
 * <p>
 * <b>Batches:</b> while 16 or more commands are in flight, further ones gather until the next poll, and leave as one
 * message. If no poll follows, a daemon thread sends them after a few milliseconds.
 * <p>
 * <b>Responses:</b> the client retains each encoded command until its response arrives. After a reconnect, a leader
 * change or the resend interval, it resends the same bytes in the original order; the exchange applies each command at
 * most once. If no response arrives within the reply timeout, the listener is notified exactly once that the outcome is
 * unknown. Unknown does not mean failed: only the exchange can reject a command.
 * <p>
 * Sending, polling and resending do not allocate after warm-up.
 */
public final class ExchangeClient extends ExchangeCommands implements AutoCloseable
{
    /**
     * The command was not sent; poll and retry. The connection, the table of pending commands or the account's order
     * window ({@link Context#orderWindow(int)}) is full, or an earlier command that must not be overtaken still awaits
     * its response. New orders are also held back while the exchange answers late; cancels are not. Any command is
     * held back at the {@link #messageLimit()}, cancels last.
     */
    public static final long BACK_PRESSURED = -1;
    /** The command was not sent, because there is currently no session or no leader; poll and retry. */
    public static final long NOT_CONNECTED = -2;
    /** The value for an absent order id. */
    public static final long NULL_ID = Long.MIN_VALUE;

    /** For {@link Context#followAccount}: begin with the account's open orders and balances. */
    public static final long FROM_SNAPSHOT = -1;

    private static final long CONNECT_POLL_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Context context;
    private final Conversation tracker;
    private final BatchingTransport transport;
    private final ReplyRouter router;
    private boolean isClosed;

    ExchangeClient(
        final Context context, final Function<ClusterTransport.Receiver, ? extends ClusterTransport> transports)
    {
        this(context, new Conversation(context.validate()), transports);
    }

    private ExchangeClient(
        final Context context,
        final Conversation tracker,
        final Function<ClusterTransport.Receiver, ? extends ClusterTransport> transports)
    {
        super(tracker, context.epochNanoClock);
        this.context = context;
        this.tracker = tracker;
        this.transport = new BatchingTransport(context, tracker, transports);
        final ReportQuerySender queries = new ReportQuerySender(transport, tracker.messagePacer());
        this.router = null != context.reportServer ? new ReportServerRouter(context, queries) :
            0 == context.recoveryTimeoutNs ? new ReplyRouter(context) : new ReportSequencer(context, queries);
        this.tracker.attach(transport, router);
    }

    /**
     * Opens a session, and waits for it up to the context's connect timeout.
     *
     * @return a connected client, unless the connect timeout is 0.
     * @throws IllegalArgumentException if the configuration is incomplete or invalid.
     * @throws TimeoutException if no session was opened in time.
     * @throws AuthenticationException if the exchange rejects the key.
     */
    public static ExchangeClient connect(final Context context)
    {
        context.validateEndpoints();
        final PrincipalKey principalKey = context.concludeKey();
        final ExchangeClient client = new ExchangeClient(
            context, (receiver) -> new ClusterSession(context, principalKey, receiver));
        try
        {
            client.awaitConnected();
            return client;
        }
        catch (final Exception ex)
        {
            client.close();
            throw ex;
        }
    }

    /**
     * Delivers responses, sends keep-alives, reconnects, resends, and detects timeouts.
     *
     * @return the work count; at 0 the caller may idle.
     */
    public int poll()
    {
        return isClosed ? 0 : tracker.poll();
    }

    /**
     * Sleeps until a response arrives, for at most 50 ms, unless there was work: {@code client.idle(client.poll())}.
     * With a shared Aeron client, or a media driver in another process, it sleeps for 2 ms.
     * <p>
     * On up to four cores this method also does an embedded driver's work. If the thread then sends a command, and
     * neither idles nor polls, the command may wait for 50 ms.
     *
     * @param workCount the result of the last {@link #poll()}, plus the caller's own work.
     */
    public void idle(final int workCount)
    {
        transport.idle(workCount);
    }

    /** Returns true if there is a session with a leader that can take commands. */
    public boolean isConnected()
    {
        return transport.isConnected();
    }

    /** Returns true once the key has been revoked. The client then never connects again. */
    public boolean isRevoked()
    {
        return tracker.isRevoked();
    }

    /**
     * Returns the key's accounts. The list is empty until the logon has named them, at the latest with the first
     * response. It stays empty for a key that is no trader's, or that has more than 1,000 accounts.
     */
    public List<Long> accountIds()
    {
        return router.accountIds();
    }

    /**
     * Returns a request time that is later than all that this client has used. Persist it with the client order id,
     * and give it to {@link OrderRequest#requestTimeNs(long)} in every attempt.
     */
    public long nextRequestTimeNs()
    {
        return tracker.nextOrderTimeNs();
    }

    /** Returns true if there is a session, and no other sender can make the exchange apply a command in it. */
    public boolean hasProofOfSender()
    {
        return transport.hasProof();
    }

    /**
     * Returns this session's share of its key's limit, in messages per second. It is 0 without a limit, and until the
     * exchange has reported it, within a second of the first logon.
     */
    public int messageLimit()
    {
        return tracker.messagePacer().messagesPerSecond();
    }

    /** Returns the total number of resends since the client was created. */
    public long resendCount()
    {
        return tracker.resendCount();
    }

    /** Returns the total number of messages that carried several commands. */
    public long batchCount()
    {
        return transport.batchCount();
    }

    /**
     * Fetches an account's open orders and balances as of one accountSeq, and follows the account from then on. The
     * listener gets {@link ExchangeListener#onSnapshotBegin} or {@link ExchangeListener#onRecoveryFailed}.
     */
    public void requestSnapshot(final long accountId)
    {
        Arguments.range("accountId", accountId, 1, Long.MAX_VALUE);
        router.requestSnapshot(accountId);
    }

    /**
     * Asks for the id under which the order-by-order feed shows an order. {@link ExchangeListener#onPublicId} answers.
     *
     * @return false if 4,096 requests are waiting.
     */
    public boolean requestPublicId(final long accountId, final long orderId)
    {
        Arguments.range("accountId", accountId, 1, Long.MAX_VALUE);
        Arguments.range("orderId", orderId, 1, Long.MAX_VALUE);
        return router.requestPublicId(accountId, orderId);
    }

    /**
     * Returns an id for the exchange history to which the report or snapshot being delivered belongs. Persist it with
     * that message's accountSeq, for {@link Context#followAccount(long, long, long)}. Each session has a new id.
     */
    public long historyId()
    {
        return router.historyId();
    }

    /** Returns the number of commands that await a response; at least 1 while replies wait for missed reports. */
    public int inFlight()
    {
        return Math.max(tracker.inFlight(), router.isHolding() ? 1 : 0);
    }

    /** Closes the session. The outcome of each pending command is reported as unknown. */
    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            transport.close();
            router.close();
            tracker.abandon();
        }
    }

    private void awaitConnected()
    {
        if (0 == context.connectTimeoutNs)
        {
            return;
        }
        final long deadlineNs = context.nanoClock().nanoTime() + context.connectTimeoutNs;
        while (!isConnected())
        {
            if (0 == poll())
            {
                LockSupport.parkNanos(CONNECT_POLL_NS);
            }
            if (transport.lastFailure() instanceof AuthenticationException)
            {
                throw (AuthenticationException)transport.lastFailure();
            }
            if (deadlineNs - context.nanoClock().nanoTime() < 0 || Thread.currentThread().isInterrupted())
            {
                final TimeoutException ex = new TimeoutException(
                    "no session with the exchange at " + context.ingressEndpoints + ", whose nodes must be able to " +
                    "send UDP to " + ChannelUri.parse(context.egressChannel()).get(CommonContext.ENDPOINT_PARAM_NAME));
                ex.initCause(transport.lastFailure());
                throw ex;
            }
        }
    }

    /** The configuration of a client. A context is mutable, and serves one client. */
    public static final class Context extends ConnectionContext<Context>
    {
        private final Map<Long, Long> followedAccounts = new LinkedHashMap<>();
        private final Map<Long, Long> historyIds = new LinkedHashMap<>();
        private Consumer<ForwardedReportQueryDecoder> reportServer;
        private LeaderGuard leaderGuard;
        private long recoveryTimeoutNs = TimeUnit.SECONDS.toNanos(60);
        private String ingressEndpoints;
        private String ingressChannel = "aeron:udp?term-length=1m";
        private String egressChannel;
        private ExchangeListener listener;
        private long replyTimeoutNs = TimeUnit.SECONDS.toNanos(5);
        private long firstCorrelationId = 1;
        private boolean cancelOnDisconnect;
        private long resendIntervalNs = TimeUnit.SECONDS.toNanos(1);
        private long connectTimeoutNs = TimeUnit.SECONDS.toNanos(10);
        private long sessionTimeoutNs = TimeUnit.SECONDS.toNanos(5);
        private long newLeaderTimeoutNs = 0;
        private long keepAliveIntervalNs = TimeUnit.MILLISECONDS.toNanos(500);
        private int maxInFlight = 4096;
        private int orderWindow = 128;
        private boolean proofOfSender = true;
        private int batchThreshold = 16;
        private boolean packing = true;
        private EpochNanoClock epochNanoClock = SystemEpochNanoClock.INSTANCE;

        @Override
        Context self()
        {
            return this;
        }

        /** Sets the cluster members' ingress endpoints: {@code 0=host:port,1=host:port,…}. Required. */
        public Context ingressEndpoints(final String ingressEndpoints)
        {
            this.ingressEndpoints = ingressEndpoints;
            return this;
        }

        String ingressEndpoints()
        {
            return ingressEndpoints;
        }

        /** Sets the Aeron UDP channel for ingress, without an endpoint; each member's endpoint is added. */
        public Context ingressChannel(final String ingressChannel)
        {
            this.ingressChannel = ingressChannel;
            return this;
        }

        String ingressChannel()
        {
            return ingressChannel;
        }

        /**
         * Sets the Aeron UDP channel for responses. The nodes must be able to reach its endpoint; port 0 picks a free
         * port. Default: a free port on the local address that routes to the nodes.
         */
        public Context egressChannel(final String egressChannel)
        {
            this.egressChannel = egressChannel;
            return this;
        }

        String egressChannel()
        {
            return null != egressChannel ? egressChannel :
                "aeron:udp?endpoint=" + RouteResolver.localHost(ingressEndpoints) + ":0|term-length=1m";
        }

        /** Sets the listener for responses, which {@link ExchangeClient#poll()} calls. Required. */
        public Context listener(final ExchangeListener listener)
        {
            this.listener = listener;
            return this;
        }

        ExchangeListener listener()
        {
            return listener;
        }

        /**
         * Sets how long a command waits for its response, including resends, before its outcome is unknown. Default: 5
         * s.
         */
        public Context replyTimeoutNs(final long replyTimeoutNs)
        {
            this.replyTimeoutNs = replyTimeoutNs;
            return this;
        }

        long replyTimeoutNs()
        {
            return replyTimeoutNs;
        }

        /**
         * Sets the delay before a command without a response is resent. The delay doubles with each resend, up to eight
         * times this value. A command is not resent while earlier ones are still being answered. Default: 1 s.
         */
        public Context resendIntervalNs(final long resendIntervalNs)
        {
            this.resendIntervalNs = resendIntervalNs;
            return this;
        }

        long resendIntervalNs()
        {
            return resendIntervalNs;
        }

        /**
         * Has each order and quote cancelled when the session that placed it ends. Other orders of the account stay.
         * Below feature level 8 such orders are rejected with UNKNOWN_MESSAGE. Default: false.
         */
        public Context cancelOnDisconnect(final boolean cancelOnDisconnect)
        {
            this.cancelOnDisconnect = cancelOnDisconnect;
            return this;
        }

        boolean cancelOnDisconnect()
        {
            return cancelOnDisconnect;
        }

        /**
         * Sets the correlation id of the first command. Default: 1. Clients that send copies of each other's commands
         * need distinct ranges, if they are to tell from a CopyReport whose copy came first.
         */
        public Context firstCorrelationId(final long firstCorrelationId)
        {
            this.firstCorrelationId = firstCorrelationId;
            return this;
        }

        long firstCorrelationId()
        {
            return firstCorrelationId;
        }

        /**
         * Sets how long {@link ExchangeClient#connect(Context)} waits for the session; 0 does not wait. Default: 10 s.
         */
        public Context connectTimeoutNs(final long connectTimeoutNs)
        {
            this.connectTimeoutNs = connectTimeoutNs;
            return this;
        }

        /**
         * Sets the timeout for one attempt to connect or to reach a new leader, after which a new attempt starts.
         * Default: 5 s.
         */
        public Context sessionTimeoutNs(final long sessionTimeoutNs)
        {
            this.sessionTimeoutNs = sessionTimeoutNs;
            return this;
        }

        long sessionTimeoutNs()
        {
            return sessionTimeoutNs;
        }

        /**
         * Sets how long to wait for a new leader after losing the connection, before opening a new session. The
         * default, 0, means twice the nodes' leader heartbeat timeout.
         */
        public Context newLeaderTimeoutNs(final long newLeaderTimeoutNs)
        {
            this.newLeaderTimeoutNs = newLeaderTimeoutNs;
            return this;
        }

        long newLeaderTimeoutNs()
        {
            return newLeaderTimeoutNs;
        }

        /** Sets the interval between keep-alives, at most 1 s. Default: 500 ms. */
        public Context keepAliveIntervalNs(final long keepAliveIntervalNs)
        {
            this.keepAliveIntervalNs = keepAliveIntervalNs;
            return this;
        }

        long keepAliveIntervalNs()
        {
            return keepAliveIntervalNs;
        }

        /** Sets the maximum number of commands that await a response: 1 to 65,536. Default: 4,096. */
        public Context maxInFlight(final int maxInFlight)
        {
            this.maxInFlight = maxInFlight;
            return this;
        }

        int maxInFlight()
        {
            return maxInFlight;
        }

        /**
         * Sets the order window: how many orders and cancels an account may send, counted from its oldest command
         * without a response, before the account is back pressured. Range: 1 to 255. Default: 128.
         * <p>
         * The window keeps resends safe. The exchange deduplicates an order against the account's open orders and a
         * bounded set of recently closed ones. It rejects the resend of an order older than that set as stale, and that
         * order's outcome is then unknown.
         */
        public Context orderWindow(final int orderWindow)
        {
            this.orderWindow = orderWindow;
            return this;
        }

        int orderWindow()
        {
            return orderWindow;
        }

        /**
         * Sets whether the client proves that it sent each command, if the cluster has feature level 7. A principal
         * that requires the proof cannot log on without it. Default: true.
         */
        public Context proofOfSender(final boolean proofOfSender)
        {
            this.proofOfSender = proofOfSender;
            return this;
        }

        boolean proofOfSender()
        {
            return proofOfSender;
        }

        /**
         * Sets the number of commands in flight from which further ones gather into batches, if the cluster has feature
         * level 8. With 0 they always gather, and with {@link Integer#MAX_VALUE} never. Default: 16.
         */
        public Context batchThreshold(final int batchThreshold)
        {
            this.batchThreshold = batchThreshold;
            return this;
        }

        int batchThreshold()
        {
            return batchThreshold;
        }

        /** Sets whether batches are packed in both directions. Otherwise they are plain SBE. Default: true. */
        public Context packing(final boolean packing)
        {
            this.packing = packing;
            return this;
        }

        boolean packing()
        {
            return packing;
        }

        /**
         * Delivers an account's reports from a known point on, also those from before this client connected. It needs
         * the role TRADER, feature level 8, and a gateway that can reach the egress channel.
         *
         * @param lastAccountSeq of the last report that the caller has processed, or {@link #FROM_SNAPSHOT}.
         */
        public Context followAccount(final long accountId, final long lastAccountSeq)
        {
            Arguments.range("accountId", accountId, 1, Long.MAX_VALUE);
            Arguments.range("lastAccountSeq", lastAccountSeq, FROM_SNAPSHOT, Long.MAX_VALUE);
            followedAccounts.put(accountId, lastAccountSeq);
            return this;
        }

        /**
         * As {@link #followAccount(long, long)}, but also detects a restore after which that accountSeq was reused.
         *
         * @param historyId the value of {@link ExchangeClient#historyId()} while the last report was delivered.
         */
        public Context followAccount(final long accountId, final long lastAccountSeq, final long historyId)
        {
            Arguments.range("historyId", historyId, 0, Long.MAX_VALUE);
            followAccount(accountId, lastAccountSeq).historyIds.put(accountId, historyId);
            return this;
        }

        Map<Long, Long> historyIds()
        {
            return historyIds;
        }

        Map<Long, Long> followedAccounts()
        {
            return followedAccounts;
        }

        /**
         * Sets how long replies wait for missed reports while no gateway supplies any. Unless an account is followed,
         * the wait is at most 5 s until a gateway has reached this client. 0 turns recovery off. Default: 60 s.
         */
        public Context recoveryTimeoutNs(final long recoveryTimeoutNs)
        {
            this.recoveryTimeoutNs = recoveryTimeoutNs;
            return this;
        }

        long recoveryTimeoutNs()
        {
            return recoveryTimeoutNs;
        }

        /**
         * For a gateway: sets the handler for traders' replay queries. It is called from {@link ExchangeClient#poll()}.
         */
        public Context reportServer(final Consumer<ForwardedReportQueryDecoder> reportServer)
        {
            this.reportServer = reportServer;
            return this;
        }

        Consumer<ForwardedReportQueryDecoder> reportServer()
        {
            return reportServer;
        }

        /**
         * For a gateway or a bridge: has each leader checked before it gets a command. Commands are back pressured
         * during the check, and get {@link #NOT_CONNECTED} after a refusal. The default, null, trusts any leader.
         */
        public Context leaderGuard(final LeaderGuard leaderGuard)
        {
            this.leaderGuard = leaderGuard;
            return this;
        }

        LeaderGuard leaderGuard()
        {
            return leaderGuard;
        }

        /** Sets the epoch clock for request times, which the exchange compares with cluster time. */
        public Context epochNanoClock(final EpochNanoClock epochNanoClock)
        {
            this.epochNanoClock = epochNanoClock;
            return this;
        }

        EpochNanoClock epochNanoClock()
        {
            return epochNanoClock;
        }

        private void validateEndpoints()
        {
            if (null == ingressEndpoints || !ingressEndpoints.matches("\\d+=[^,=]+:\\d+(,\\d+=[^,=]+:\\d+)*"))
            {
                throw new IllegalArgumentException(
                    "ingressEndpoints must be 0=host:port,1=host:port,...: " + ingressEndpoints);
            }
        }

        private Context validate()
        {
            Arguments.given("listener", listener, null);
            validateConnection();
            Arguments.given("epochNanoClock", epochNanoClock, null);
            Arguments.range("maxInFlight", maxInFlight, 1, 65_536);
            Arguments.range("batchThreshold", batchThreshold, 0, Integer.MAX_VALUE);
            Arguments.id("firstCorrelationId", firstCorrelationId);
            Arguments.range("orderWindow", orderWindow, 1, 255);
            Arguments.range(
                "recoveryTimeoutNs", recoveryTimeoutNs, followedAccounts.isEmpty() ? 0 : 1, Long.MAX_VALUE);
            Arguments.range("replyTimeoutNs", replyTimeoutNs, 1, Long.MAX_VALUE / 4);
            Arguments.range("resendIntervalNs", resendIntervalNs, 1, Long.MAX_VALUE / 32);
            Arguments.range("connectTimeoutNs", connectTimeoutNs, 0, Long.MAX_VALUE / 4);
            Arguments.range("sessionTimeoutNs", sessionTimeoutNs, 1, Long.MAX_VALUE / 4);
            Arguments.range("newLeaderTimeoutNs", newLeaderTimeoutNs, 0, Long.MAX_VALUE / 4);
            Arguments.range("keepAliveIntervalNs", keepAliveIntervalNs, 1, TimeUnit.SECONDS.toNanos(1));
            return this;
        }
    }
}
