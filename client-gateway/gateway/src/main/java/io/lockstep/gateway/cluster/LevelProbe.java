package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.order.OrderField;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether the cluster is at feature level 8 or 9. Not every history has an event that states the level, so it
 * sends a command of that level which changes nothing. Thread-safe.
 */
public final class LevelProbe
{
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final AsyncClusterClient port;
    private volatile boolean isAtLevel8;
    private volatile boolean isAtLevel9;
    private volatile long nextProbeNs = System.nanoTime();

    public LevelProbe(final AsyncClusterClient port)
    {
        this.port = port;
    }

    /** A cancel that matches no order. */
    public static PlainCommand command(final long accountId)
    {
        return new PlainCommand("ProbeLevel", accountId, false,
            (client) -> client.cancelConnectionOrders(accountId, OrderField.CONNECTION_ID.absentValue));
    }

    /** Completes on any thread, with false only if the cluster has recently said that its level is lower. */
    public CompletableFuture<Boolean> mayBeAtLevel8(final long accountId)
    {
        return mayBeAtLevel8(accountId, Runnable::run);
    }

    /** @param handOff passes the probe to the cluster agent. */
    public CompletableFuture<Boolean> mayBeAtLevel8(final long accountId, final Executor handOff)
    {
        if (isAtLevel8 || System.nanoTime() - nextProbeNs < 0)
        {
            return CompletableFuture.completedFuture(isAtLevel8);
        }
        return port
            .submit(new Caller(Caller.Lane.CANCEL, accountId), command(accountId), null, Long.MAX_VALUE, handOff)
            .handle((outcome, error) -> null == outcome || onOutcome(outcome));
    }

    /** Completes on any thread, with true only if the cluster has proved to be at feature level 9. */
    public CompletableFuture<Boolean> isAtLevel9(final long accountId)
    {
        if (isAtLevel9)
        {
            return CompletableFuture.completedFuture(true);
        }
        final PlainCommand ofNoAsset =
            new PlainCommand("ProbeLevel", accountId, false, (client) -> client.queryAsset(Integer.MAX_VALUE));
        return port.submit(new Caller(Caller.Lane.CANCEL, accountId), ofNoAsset, null, Long.MAX_VALUE, Runnable::run)
            .handle((outcome, error) ->
            {
                if (null != outcome && RejectCode.UNKNOWN_ASSET == outcome.reject())
                {
                    isAtLevel9 = true;
                }
                return isAtLevel9;
            });
    }

    private boolean onOutcome(final Outcome outcome)
    {
        if (RejectCode.UNKNOWN_MESSAGE == outcome.reject())
        {
            nextProbeNs = System.nanoTime() + RETRY_INTERVAL_NS;
            return false;
        }
        if (Outcome.Kind.APPLIED == outcome.kind())
        {
            isAtLevel8 = true;
        }
        return true;
    }
}
