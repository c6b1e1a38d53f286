package io.lockstep.gateway.fix;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.LevelProbe;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.sbe.common.RejectCode;

import java.net.InetAddress;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Allows each signed Logon to be used only once. From feature level 8 on, the cluster records the use, so a replay is
 * also rejected at another gateway and after a restart. Thread-safe.
 */
public final class LogonReplayGuard
{
    /** The longest RecvWindow, and the second by which a client's clock may be ahead. */
    private static final long VALID_US = TimeUnit.SECONDS.toMicros(61);
    /**
     * The time within which a shared Logon may be reused for a kind with more permissions. Logons with an equal
     * SendingTime in whole seconds are sent at most a second apart.
     */
    private static final long SAME_START_US = TimeUnit.SECONDS.toMicros(2);
    private static final int BAD_SIGNATURE = -1022;

    private final Map<RequestKey, Use> uses = new LinkedHashMap<>();
    private final AsyncClusterClient port;
    private final boolean isShared;

    private record Use(long timeUs, InetAddress address, Set<SessionKind> kinds, CompletableFuture<ApiException> error)
    {
    }

    /**
     * @param port null to skip the check in the cluster.
     * @param isShared supports engines that sign the same values for their sessions of different kinds. The address
     *     that first used a Logon may then use it once for each kind, but for a kind that needs more permissions only
     *     immediately.
     */
    public LogonReplayGuard(final AsyncClusterClient port, final boolean isShared)
    {
        this.isShared = isShared;
        this.port = port;
    }

    /** Completes on any thread, with null for a first use. The signature must have been verified. */
    synchronized CompletableFuture<ApiException> claim(
        final RequestKey logon, final long accountId, final SessionKind kind, final InetAddress address,
        final long nowUs)
    {
        final Iterator<Use> oldest = uses.values().iterator();
        while (oldest.hasNext() && nowUs - oldest.next().timeUs() > VALID_US)
        {
            oldest.remove();
        }
        final Use first = uses.computeIfAbsent(logon,
            (key) -> new Use(nowUs, address, EnumSet.noneOf(SessionKind.class), claimInCluster(key, accountId)));
        final boolean isOfOneStart = nowUs - first.timeUs() <= SAME_START_US ||
            first.kinds().stream().anyMatch((used) -> used.permissions().containsAll(kind.permissions()));
        final boolean isValid =
            first.kinds().isEmpty() || isShared && isOfOneStart && Objects.equals(address, first.address());
        return isValid && first.kinds().add(kind) ? first.error() : CompletableFuture.completedFuture(used());
    }

    private CompletableFuture<ApiException> claimInCluster(final RequestKey key, final long accountId)
    {
        // A key without an account needs no check in the cluster, because it can read only public data.
        return null == port || ApiKey.NO_ACCOUNT == accountId ? CompletableFuture.completedFuture(null) : port
            .submit(new Caller(Caller.Lane.CANCEL, accountId), LevelProbe.command(accountId), key, Long.MAX_VALUE,
                Runnable::run)
            .handle((outcome, failure) -> errorOf(outcome));
    }

    private static ApiException errorOf(final Outcome outcome)
    {
        if (null != outcome && Outcome.Kind.APPLIED == outcome.kind())
        {
            return outcome.isReplay() ? used() : null;
        }
        return null != outcome &&
            (RejectCode.UNKNOWN_MESSAGE == outcome.reject() || RejectCode.UNKNOWN_ACCOUNT == outcome.reject()) ?
            null : ApiErrors.busy("the cluster has not confirmed that the Logon is new; sign another");
    }

    private static ApiException used()
    {
        return ApiErrors.badRequest(BAD_SIGNATURE, "Signature for this request is not valid.",
            "RawData(96): has been used; sign a new SendingTime(52)");
    }
}
