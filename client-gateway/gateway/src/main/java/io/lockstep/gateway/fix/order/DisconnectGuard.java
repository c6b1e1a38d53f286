package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.netty.util.concurrent.EventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Cancel on disconnect for one session. When the session ends, it cancels all orders of the account. In case the
 * gateway dies first, it keeps the account's dead man's switch armed. It bypasses the routes, because neither a rate
 * limit nor a revoked key may stop it. Confined to the session's event loop.
 */
final class DisconnectGuard
{
    private static final Logger LOGGER = LoggerFactory.getLogger(DisconnectGuard.class);
    private static final long COUNTDOWN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEW_INTERVAL_MS = 2_000;
    private static final long RETRY_INTERVAL_MS = 100;
    private static final int EVERYWHERE = 0;

    private final AsyncClusterClient port;
    private final Map<Long, Integer> guardCounts;
    private final EventExecutor loop;
    private final long accountId;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private Future<?> renewals;

    /** @param guardCounts the number of armed guards by account, shared by the gateway's sessions. */
    DisconnectGuard(
        final AsyncClusterClient port,
        final ConcurrentMap<Long, Integer> guardCounts,
        final EventExecutor loop,
        final long accountId)
    {
        this.port = port;
        this.guardCounts = guardCounts;
        this.loop = loop;
        this.accountId = accountId;
    }

    /** Completes on any thread, with whether the switch is armed. */
    CompletableFuture<Boolean> arm()
    {
        guardCounts.merge(accountId, 1, Integer::sum);
        renewals = loop.scheduleWithFixedDelay(
            () -> countDown(COUNTDOWN_NS), RENEW_INTERVAL_MS, RENEW_INTERVAL_MS, TimeUnit.MILLISECONDS);
        return countDown(COUNTDOWN_NS).thenApply((kind) -> Outcome.Kind.APPLIED == kind);
    }

    /** Cancels the orders, and then disarms the switch, unless another session of this gateway relies on it. */
    void fire()
    {
        renewals.cancel(false);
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

    /** Submits inside the map's lock, so that it cannot overtake a new session's arming. */
    private void release(final boolean isCancelled)
    {
        if (!isCancelled)
        {
            LOGGER.warn("the cluster has rejected the cancel on disconnect of account {}", accountId);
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
        return submit(new ClusterCommand.MassCancel(accountId, EVERYWHERE));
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
