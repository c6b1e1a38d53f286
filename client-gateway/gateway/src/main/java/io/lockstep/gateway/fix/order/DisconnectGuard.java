package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.sbe.order.OrderField;
import io.netty.util.concurrent.EventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Cancel on disconnect for one session. When the session ends, it cancels either the connection's orders or all orders
 * of the account. If the gateway dies first, the connection's orders are cancelled when its cluster session closes, and
 * the account's orders by the dead man's switch. It bypasses the routes, because neither a rate limit nor a revoked key
 * may stop it. Confined to the session's event loop.
 */
final class DisconnectGuard
{
    static final long NO_CONNECTION = OrderField.CONNECTION_ID.absentValue;

    private static final Logger LOGGER = LoggerFactory.getLogger(DisconnectGuard.class);
    private static final long COUNTDOWN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEW_INTERVAL_MS = 2_000;
    private static final long RETRY_INTERVAL_MS = 100;
    private static final int EVERYWHERE = 0;

    private final AsyncClusterClient port;
    private final Map<Long, Integer> guardCounts;
    private final EventExecutor loop;
    private final long accountId;
    private final long connectionId;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private Future<?> renewals;

    /** @param guardCounts the number of armed guards by account, shared by the gateway's sessions. */
    DisconnectGuard(
        final AsyncClusterClient port,
        final ConcurrentMap<Long, Integer> guardCounts,
        final EventExecutor loop,
        final long accountId,
        final long connectionId)
    {
        this.connectionId = connectionId;
        this.port = port;
        this.guardCounts = guardCounts;
        this.loop = loop;
        this.accountId = accountId;
    }

    boolean isOfConnection()
    {
        return NO_CONNECTION != connectionId;
    }

    /** Completes on any thread, with APPLIED if the session's orders will be protected. */
    CompletableFuture<Outcome.Kind> arm()
    {
        if (isOfConnection())
        {
            // The connection has no orders yet, so this cancel only checks that the cluster's feature level supports
            // it.
            return cancelOrders();
        }
        guardCounts.merge(accountId, 1, Integer::sum);
        renewals = loop.scheduleWithFixedDelay(
            () -> countDown(COUNTDOWN_NS), RENEW_INTERVAL_MS, RENEW_INTERVAL_MS, TimeUnit.MILLISECONDS);
        return countDown(COUNTDOWN_NS);
    }

    /** Cancels the orders, and then disarms the switch, unless another session of this gateway relies on it. */
    void fire()
    {
        if (null != renewals)
        {
            renewals.cancel(false);
        }
        cancelUntilDone();
    }

    /** Completes once {@link #fire} has had its effect. */
    CompletableFuture<Void> released()
    {
        return released;
    }

    private void cancelUntilDone()
    {
        cancelOrders().thenAccept((kind) ->
        {
            if (Outcome.Kind.APPLIED == kind || Outcome.Kind.REJECTED == kind)
            {
                release(Outcome.Kind.APPLIED == kind);
            }
            else if (!loop.isShuttingDown())
            {
                loop.schedule(this::cancelUntilDone, RETRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
            }
        });
    }

    /**
     * Submits the disarming command inside the map's lock, so that it cannot be reordered with a new session's arming
     * command.
     */
    private void release(final boolean isCancelled)
    {
        if (!isCancelled)
        {
            LOGGER.warn("the cluster has rejected the cancel on disconnect of account {}", accountId);
        }
        if (isOfConnection())
        {
            released.complete(null);
            return;
        }
        guardCounts.compute(accountId, (id, count) ->
        {
            final CompletableFuture<?> disarmed =
                1 == count && isCancelled ? countDown(0) : CompletableFuture.completedFuture(null);
            disarmed.thenRun(() -> released.complete(null));
            return 1 == count ? null : count - 1;
        });
    }

    /** One attempt. */
    CompletableFuture<Outcome.Kind> cancelOrders()
    {
        return submit(!isOfConnection() ? new ClusterCommand.MassCancel(accountId, EVERYWHERE) :
            new ClusterCommand.PlainCommand("CancelConnectionOrders", accountId, false,
                (client) -> client.cancelConnectionOrders(accountId, connectionId)));
    }

    private CompletableFuture<Outcome.Kind> countDown(final long countdownNs)
    {
        return submit(new ClusterCommand.PlainCommand(
            "CancelAllAfter", accountId, false, (client) -> client.cancelAllAfter(accountId, EVERYWHERE, countdownNs)));
    }

    private CompletableFuture<Outcome.Kind> submit(final ClusterCommand command)
    {
        return port
            .submit(new Caller(Caller.Lane.CANCEL, accountId), command, null, Long.MAX_VALUE, Runnable::run)
            .handle((outcome, error) -> null == outcome ? Outcome.Kind.NOT_SENT : outcome.kind());
    }
}
