package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Has every node resolve the reply hosts of the open sessions in the background. A new leader opens all reply channels
 * before it takes commands, and would otherwise wait for DNS then. The log keeps the names, because a name may resolve
 * differently on each node.
 */
public final class SessionHostPrefetcher
{
    private static final long SCAN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final MemberAddressTracker members;
    private final List<?> sessions;
    private final Field sessionId;
    private final Field responseChannel;
    private volatile boolean isScanRequested;
    private volatile List<Session> scannedSessions = List.of();
    private List<Session> knownSessions = List.of();
    private Set<String> hosts = Set.of();
    private long scanDeadlineNs = System.nanoTime();

    private record Session(long id, String replyChannel)
    {
    }

    public SessionHostPrefetcher(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor,
        final MemberAddressTracker members)
    {
        this.members = members;
        try
        {
            sessions = (List<?>)Reflection.read(
                Reflection.read(Reflection.read(consensusModule, "conductor"), "sessionManager"), "sessions");
            final Class<?> type = Class.forName("io.aeron.cluster.ClusterSession");
            sessionId = Reflection.field(type, "id");
            responseChannel = Reflection.field(type, "responseChannel");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
        executor.runAfterEachCycle(this::scanIfRequested);
    }

    /** Call it regularly from one thread. It does not block. */
    public void poll()
    {
        final long nowNs = System.nanoTime();
        final boolean isScanDue = nowNs - scanDeadlineNs >= 0;
        if (isScanDue)
        {
            scanDeadlineNs = nowNs + SCAN_INTERVAL_NS;
            isScanRequested = true;
        }
        final List<Session> scanned = scannedSessions;
        if (!scanned.equals(knownSessions))
        {
            // A client that has moved logs on with the same name.
            final Set<Session> known = Set.copyOf(knownSessions);
            scanned.stream().filter((session) -> !known.contains(session)).flatMap(this::hostsOf)
                .forEach(members.clients()::expire);
            knownSessions = scanned;
            hosts = scanned.stream().flatMap(this::hostsOf).collect(Collectors.toSet());
        }
        // Without named sessions there is nothing to prefetch, and evictions can wait for the next scan.
        if (isScanDue || !hosts.isEmpty())
        {
            members.clients().retain(hosts);
        }
    }

    private Stream<String> hostsOf(final Session session)
    {
        return new NamedChannel(session.replyChannel(), members::isMemberHost).names().stream();
    }

    /** Runs on the consensus module's thread, so it does not parse the channels. */
    private void scanIfRequested()
    {
        if (!isScanRequested)
        {
            return;
        }
        isScanRequested = false;
        final List<Session> scanned = new ArrayList<>(sessions.size());
        try
        {
            for (final Object session : sessions)
            {
                scanned.add(new Session(sessionId.getLong(session), (String)responseChannel.get(session)));
            }
        }
        catch (final IllegalAccessException ex)
        {
            throw Reflection.unreachable(ex);
        }
        scannedSessions = scanned;
    }
}
