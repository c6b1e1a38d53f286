package io.lockstep.settlement.operations;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.NoOpListener;
import io.lockstep.projection.PayoutTexts;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Submits deposits and withdrawals to the cluster as the cashier, and collects the replies. Each user has at most one
 * operation in flight, so that a withdrawal never overtakes the deposit that funds it. An operation with an unknown
 * outcome is resent unchanged, and the exchange deduplicates it. Single-threaded.
 */
final class CashierClient extends NoOpListener implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(CashierClient.class);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long WITHHELD_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long MIN_BACK_OFF_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_BACK_OFF_NS = TimeUnit.SECONDS.toNanos(4);

    private final BooleanSupplier isStopped;
    private final Consumer<String> onWithheld;
    private final LeaderGuard guard;
    private final ExchangeClient client;
    private final Set<Long> busyUsers = new HashSet<>();
    private List<PendingOperation> batch = List.of();
    private int openCount;
    private long progressNs;
    private boolean isWithheld;
    private String failure;

    CashierClient(
        final SettlementConfiguration configuration, final BooleanSupplier isStopped, final Consumer<String> onWithheld)
    {
        this(configuration, null, isStopped, onWithheld);
    }

    /**
     * @param guard checks each leader; null to trust any.
     * @param isStopped aborts waits when it returns true.
     * @param onWithheld gets the reason whenever the cluster withholds a result.
     */
    CashierClient(
        final SettlementConfiguration configuration,
        final LeaderGuard guard,
        final BooleanSupplier isStopped,
        final Consumer<String> onWithheld)
    {
        this.guard = guard;
        this.onWithheld = onWithheld;
        this.isStopped = isStopped;
        this.client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(configuration.clusterIngress())
            .egressChannel("aeron:udp?endpoint=" + configuration.clusterEgressHost() + ":0|term-length=1m")
            .errorHandler((error) -> LOG.debug("cluster connection: {}", error.toString()))
            .aeronDirectoryName(configuration.aeronDir())
            .keyFile(configuration.operationsKeyFile())
            .connectTimeoutNs(CONNECT_TIMEOUT_NS)
            .leaderGuard(guard)
            .listener(this));
    }

    /**
     * Waits until the guard has accepted the leader, so that a bridge which cannot work is assigned no Kafka
     * partitions.
     */
    void awaitLeader()
    {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (isChecking())
        {
            if (isStopped.getAsBoolean() || System.nanoTime() - deadlineNs > 0)
            {
                requireNoRefusal();
                throw new IllegalStateException("the leader's history has not been checked yet");
            }
            if (0 == client.poll())
            {
                LockSupport.parkNanos(WITHHELD_IDLE_NS);
            }
        }
    }

    private boolean isChecking()
    {
        return null != guard && guard.isHolding();
    }

    private void requireNoRefusal()
    {
        if (null != guard && null != guard.refusal())
        {
            throw new IllegalStateException(guard.refusal());
        }
    }

    /** Keeps the session alive while idle. */
    void poll()
    {
        client.poll();
        requireNoRefusal();
        if (client.isConnected())
        {
            // Finish any leader check now, because the caller polls too rarely to drive its steps.
            awaitLeader();
        }
    }

    /**
     * Submits operations, in list order per user, and blocks until all have a reply.
     *
     * @throws IllegalStateException when the cluster does not reply, or this principal may not move money. All
     *     operations may then be submitted again.
     */
    void settle(final List<PendingOperation> operations)
    {
        batch = operations;
        openCount = operations.size();
        isWithheld = false;
        progressNs = System.nanoTime();
        while (openCount > 0)
        {
            if (0 == send() + client.poll())
            {
                LockSupport.parkNanos(isWithheld ? WITHHELD_IDLE_NS : IDLE_NS);
            }
            requireNoRefusal();
            if (isStopped.getAsBoolean())
            {
                failure = "the bridge is stopping";
            }
            else if (System.nanoTime() - progressNs > REPLY_TIMEOUT_NS)
            {
                failure = "the cluster has not answered for " + TimeUnit.NANOSECONDS.toSeconds(REPLY_TIMEOUT_NS) + " s";
            }
            if (null != failure)
            {
                throw new IllegalStateException(failure);
            }
        }
    }

    private int send()
    {
        int count = 0;
        busyUsers.clear();
        for (final PendingOperation pending : batch)
        {
            if (null == pending.answer && busyUsers.add(pending.operation.userId()) &&
                PendingOperation.NOT_SENT == pending.correlationId &&
                (0 == pending.backOffNs || System.nanoTime() - pending.withheldAtNs >= pending.backOffNs))
            {
                final long correlationId = send(pending);
                if (correlationId < 0)
                {
                    return count;
                }
                pending.correlationId = correlationId;
                count++;
            }
        }
        return count;
    }

    private long send(final PendingOperation pending)
    {
        final BalanceOperation it = pending.operation;
        // The client would replace a request time of 0 with the current time, which differs on every resend. So such a
        // request gets an idempotency key, like one without a timestamp.
        return it.hasTimestamp() && ExchangeCommands.NOW != it.requestTimeNs() ? move(client, it) :
            client.idempotent(OperationKeys.of(
            it.isDeposit(), it.userId(), it.assetId(), it.amount(), it.requestId(), it.requestTimeNs()),
            (commands) -> move(commands, it));
    }

    private static long move(final ExchangeCommands commands, final BalanceOperation it)
    {
        return it.isDeposit() ?
            commands.deposit(it.userId(), it.assetId(), it.amount(), it.requestId(), it.requestTimeNs()) :
            commands.withdraw(it.userId(), it.assetId(), it.amount(), it.requestId(), it.requestTimeNs());
    }

    /** Returns the operation with this correlation id, or null for a late reply to one that was resent. */
    private PendingOperation find(final long correlationId)
    {
        for (final PendingOperation pending : batch)
        {
            if (correlationId == pending.correlationId && null == pending.answer)
            {
                return pending;
            }
        }
        return null;
    }

    @Override
    public void onSiteReport(final SiteReportDecoder report)
    {
        final PendingOperation pending = find(report.correlationId());
        if (null == pending)
        {
            return;
        }
        pending.siteEpoch = report.siteEpoch();
        pending.isInherited = PayoutState.INHERITED == report.payoutState();
        final String reason = PayoutTexts.whyWithheld(report.payoutState());
        if (null != reason)
        {
            // The cluster is alive, so this wait has no deadline.
            progressNs = System.nanoTime();
            isWithheld = true;
            pending.withheldAtNs = progressNs;
            pending.backOffNs = Math.min(MAX_BACK_OFF_NS, Math.max(MIN_BACK_OFF_NS, 2 * pending.backOffNs));
            onWithheld.accept(reason);
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        final PendingOperation pending = find(result.correlationId());
        if (null == pending)
        {
            return;
        }
        final RejectCode code = result.code();
        final boolean isDuplicate = Bool.TRUE == result.duplicate();
        switch (code)
        {
            case NONE -> answer(pending, new OperationAnswer(
                RejectCode.NONE, "", isDuplicate, result.available(), result.held(), result.eventSeq(),
                pending.siteEpoch, pending.isInherited));
            // These errors are not caused by the record, so it stays unanswered and is retried.
            case UNAUTHORISED -> failure = "the cluster answers UNAUTHORISED: the principal of " +
                "operations.key.file must have the role CASHIER";
            case NOT_INITIALISED, UNKNOWN_MESSAGE, MALFORMED_MESSAGE -> failure = "the cluster answers " + code;
            default -> answer(pending, new OperationAnswer(
                code, message(result, pending), isDuplicate, 0, 0, result.eventSeq(), pending.siteEpoch, false));
        }
    }

    private void answer(final PendingOperation pending, final OperationAnswer answer)
    {
        pending.answer = answer;
        openCount--;
        progressNs = System.nanoTime();
    }

    private static String message(final CommandResultDecoder result, final PendingOperation pending)
    {
        final BalanceOperation it = pending.operation;
        final RejectCode code = result.code();
        final long clusterTimeNs = result.clusterTimeNs();
        return switch (code)
        {
            case INSUFFICIENT_BALANCE -> "amount: must be at most what the user has free" +
                (CommandResultDecoder.availableNullValue() == result.available() ? "" : ", " + result.available()) +
                ", not " + it.amount();
            case UNKNOWN_ACCOUNT -> "user_id: no account has the id " + it.userId();
            case UNKNOWN_ASSET -> "asset_id: no asset has the id " + it.assetId();
            case ACCOUNT_NOT_ACTIVE -> "user_id: account " + it.userId() + " must be ACTIVE, and is suspended";
            case DUPLICATE_TRANSFER_ID -> "request_id: " + it.requestId() +
                " was used for another movement of this user's money";
            case AMOUNT_OVERFLOW -> "amount: with " + it.amount() +
                " more, all accounts together would have more than " + Long.MAX_VALUE;
            case STALE_REQUEST -> "timestamp: must be within the seven days, less a minute, before " +
                time(clusterTimeNs) + " or the minute after it, not " + time(it.requestTimeNs()) +
                "; an operation this old may have been applied when it was new" +
                PayoutTexts.staleSuffix(pending.siteEpoch);
            case APPROVAL_REQUIRED -> "amount: " + it.amount() + " is above the asset's approval rule; once a second " +
                "person has approved it, send it again with a new timestamp";
            case APPROVAL_DECLINED -> "request_id: " + it.requestId() + " was declined by an administrator";
            case BUSY -> "the exchange has no room for more movements of money now; ask again later, " +
                "with a new timestamp";
            default -> "the exchange answers " + code;
        };
    }

    private static Instant time(final long epochNs)
    {
        return Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(epochNs));
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        final PendingOperation pending = find(correlationId);
        if (null != pending)
        {
            pending.correlationId = PendingOperation.NOT_SENT;
        }
    }

    @Override
    public void close()
    {
        batch = List.of();
        client.close();
    }
}
