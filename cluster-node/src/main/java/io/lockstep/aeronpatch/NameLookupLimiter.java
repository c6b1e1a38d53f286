package io.lockstep.aeronpatch;

import io.aeron.driver.DefaultNameResolver;

import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Limits the time that the media driver waits for the DNS of clients, because its other requests wait behind a lookup.
 * The limit is shorter in an election. A new leader blocks on the reply channel of each session, and only an
 * established leader closes sessions, so one slow name would depose every leader in turn.
 * <p>
 * A name that is not resolved in time counts as unknown until its lookup ends, and its sessions time out.
 * The media driver's executor resolves names, and any thread may announce an election.
 */
public final class NameLookupLimiter
{
    /** The consensus module may wait behind a request of the service, so two lookups must fit in the leader timeout. */
    private static final int LOOKUPS_PER_LEADER_TIMEOUT = 4;
    /** Aeron's default connect timeout, after which the client has given up. It is below the driver timeout. */
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IP_ADDRESS = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "|.*:.*");

    private final Set<String> pendingNames = ConcurrentHashMap.newKeySet();
    /**
     * The service and then the consensus module open each reply channel. If only the second succeeded, the session
     * would stay open and get no replies. So a name that has failed stays unknown until the election closes.
     */
    private final Set<String> failedInElection = ConcurrentHashMap.newKeySet();
    private final long electionTimeoutNs;
    /** Returns null for an unknown name. */
    private final Function<String, InetAddress> dns;
    private volatile boolean isElectionOpen;

    public NameLookupLimiter(final long leaderTimeoutNs)
    {
        electionTimeoutNs = leaderTimeoutNs / LOOKUPS_PER_LEADER_TIMEOUT;
        dns = (name) -> DefaultNameResolver.INSTANCE.resolve(name, "", false);
    }

    public void isElectionOpen(final boolean value)
    {
        if (value != isElectionOpen)
        {
            failedInElection.clear();
            isElectionOpen = value;
        }
    }

    /** Returns null if the name is unknown. */
    InetAddress resolve(final String name)
    {
        if (IP_ADDRESS.matcher(name).matches())
        {
            return dns.apply(name);
        }
        if (isElectionOpen && failedInElection.contains(name))
        {
            return null;
        }
        final InetAddress address = awaitLookup(name);
        if (null == address && isElectionOpen)
        {
            failedInElection.add(name);
        }
        return address;
    }

    private InetAddress awaitLookup(final String name)
    {
        if (!pendingNames.add(name))
        {
            return null;
        }
        final long timeoutNs = isElectionOpen ? electionTimeoutNs : LOGON_TIMEOUT_NS;
        return CompletableFuture.supplyAsync(() -> lookUp(name), NameLookupLimiter::startThread)
            .completeOnTimeout(null, timeoutNs, TimeUnit.NANOSECONDS).join();
    }

    private InetAddress lookUp(final String name)
    {
        try
        {
            return dns.apply(name);
        }
        finally
        {
            pendingNames.remove(name);
        }
    }

    private static void startThread(final Runnable lookup)
    {
        final Thread thread = new Thread(lookup, "name-lookup");
        thread.setDaemon(true);
        thread.start();
    }
}
