package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.tools.ApiKey;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Creates and revokes API keys alternately at two gateways, on its own thread, and checks whether both accept or reject
 * each key. A gateway that is down or answers 503 accepts nothing, so revoked keys are tried again until the run ends.
 */
final class KeyRevoker implements AutoCloseable
{
    private static final String PATH = "/api/v1/admin/api-keys";
    private static final int ACCEPTED = 200;
    private static final int REJECTED = 401;
    /** The default of {@code api.keys.max.age.ms}. */
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MIN_PAUSE_MS = 200;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final List<GatewayJsonClient> gateways;
    private final ApiKey admin;
    private final long accountId;
    private final long pauseNs;
    private final ClientHistory history;
    private final List<ApiKey> revoked = new ArrayList<>();
    private final List<Violation> findings = new ArrayList<>();
    /** The gateways that have accepted a key of the other, and those that have rejected one after its revocation. */
    private final Set<GatewayJsonClient> haveAccepted = new HashSet<>();
    private final Set<GatewayJsonClient> haveRejected = new HashSet<>();
    private final Thread thread;
    private volatile boolean isStopped;

    /** @param thinkTimeMs the pause between two keys. */
    KeyRevoker(final Endpoints endpoints, final long accountId, final ClientHistory history, final long thinkTimeMs)
    {
        this.pauseNs = TimeUnit.MILLISECONDS.toNanos(Math.max(MIN_PAUSE_MS, thinkTimeMs));
        this.gateways = endpoints.gateways().stream().map(Endpoints.Gateway::client).toList();
        this.admin = endpoints.apiKey("ADMIN");
        this.accountId = accountId;
        this.history = history;
        this.thread = new Thread(history.guarded(this::run), "key-revoker");
    }

    void start()
    {
        thread.start();
    }

    private void run()
    {
        for (int round = 0; !isStopped; round++)
        {
            final int maker = round % 2;
            final Map<String, Object> made = gateways.get(maker)
                .signed(admin, "POST", PATH, "accountId", "" + accountId, "permissions", "READ").json();
            if (made.containsKey("secret"))
            {
                useAndRevoke(new ApiKey(made.get("apiKey").toString(), made.get("secret").toString()), maker, round);
            }
            if (!revoked.isEmpty())
            {
                // Retry a recently revoked key, because a gateway that has just restarted missed the latest
                // revocations.
                final ApiKey key = revoked.get(Math.max(0, revoked.size() - 1 - round % 8));
                gateways.forEach((gateway) -> requireRefused(gateway, key));
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private void useAndRevoke(final ApiKey key, final int maker, final int round)
    {
        final long madeNs = System.nanoTime();
        if (REJECTED == status(gateways.get(maker), key))
        {
            report(Violation.Rule.VALID_KEY_REJECTED, gateways.get(maker), key, "it had just made the key");
        }
        final GatewayJsonClient follower = gateways.get(1 - maker);
        if (ACCEPTED == awaitOther(Violation.Rule.VALID_KEY_REJECTED, follower, key, REJECTED, madeNs))
        {
            haveAccepted.add(follower);
        }

        final int revoker = round / 2 % 2;
        for (final int at : List.of(revoker, 1 - revoker))
        {
            if (ACCEPTED == gateways.get(at).signed(admin, "DELETE", PATH, "apiKey", key.name()).code())
            {
                final long revokedNs = System.nanoTime();
                final GatewayJsonClient other = gateways.get(1 - at);
                if (REJECTED == awaitOther(Violation.Rule.REVOKED_KEY_ACCEPTED, other, key, ACCEPTED, revokedNs))
                {
                    history.tally().onRevoked(System.nanoTime() - revokedNs);
                    haveRejected.add(other);
                }
                requireRefused(gateways.get(at), key);
                revoked.add(key);
                return;
            }
        }
    }

    /** Polls until the gateway no longer gives the outdated status, and returns its last status. */
    private int awaitOther(
        final Violation.Rule rule, final GatewayJsonClient gateway, final ApiKey key, final int outdated,
        final long changedNs)
    {
        for (long askedNs = changedNs; ; askedNs = System.nanoTime())
        {
            final int status = status(gateway, key);
            if (outdated != status)
            {
                return status;
            }
            if (askedNs - changedNs > MAX_AGE_NS)
            {
                report(rule, gateway, key, "the other gateway had answered the change more than 10 s before");
                return status;
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void requireRefused(final GatewayJsonClient gateway, final ApiKey key)
    {
        if (ACCEPTED == status(gateway, key))
        {
            report(Violation.Rule.REVOKED_KEY_ACCEPTED, gateway, key, "it had revoked or refused the key before");
        }
    }

    private static int status(final GatewayJsonClient gateway, final ApiKey key)
    {
        return gateway.signed(key, "GET", "/api/v3/account").code();
    }

    private void report(final Violation.Rule rule, final GatewayJsonClient gateway, final ApiKey key, final String why)
    {
        findings.add(new Violation(rule, Instance.gateway(gateways.indexOf(gateway) + 1), List.of(key.name(), why)));
    }

    /** Stops, tries every revoked key at both gateways once more, and returns all findings. */
    List<Violation> finish()
    {
        isStopped = true;
        Await.require(Await.TIMEOUT_MS, () -> !thread.isAlive(), () -> "timed out waiting for the last revocation");
        gateways.forEach((gateway) -> revoked.forEach((key) -> requireRefused(gateway, key)));
        if (findings.isEmpty() && !(haveAccepted.containsAll(gateways) && haveRejected.containsAll(gateways)))
        {
            throw new CommandFailure("key replication was not tested: of 2 gateways, " + haveAccepted.size() +
                " accepted a key of the other, and " + haveRejected.size() + " rejected a revoked one");
        }
        return findings;
    }

    @Override
    public void close()
    {
        isStopped = true;
        thread.interrupt();
    }
}
