package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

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
    private final Field responseChannel;
    private volatile boolean isScanRequested;
    private volatile List<String> scannedChannels = List.of();
    private List<String> channels = List.of();
    private Set<String> hosts = Set.of();
    private long scanDeadlineNs = System.nanoTime();

    public SessionHostPrefetcher(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor,
        final MemberAddressTracker members)
    {
        this.members = members;
        try
        {
            sessions = (List<?>)Reflection.read(
                Reflection.read(Reflection.read(consensusModule, "conductor"), "sessionManager"), "sessions");
            responseChannel = Reflection.field(Class.forName("io.aeron.cluster.ClusterSession"), "responseChannel");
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
        if (nowNs - scanDeadlineNs >= 0)
        {
            scanDeadlineNs = nowNs + SCAN_INTERVAL_NS;
            isScanRequested = true;
        }
        final List<String> scanned = scannedChannels;
        if (!scanned.equals(channels))
        {
            channels = scanned;
            hosts = scanned.stream()
                .flatMap((channel) -> new NamedChannel(channel, members::isMemberHost).names().stream())
                .collect(Collectors.toSet());
        }
        members.clients().retain(hosts);
    }

    /** Runs on the consensus module's thread, so it only copies references. */
    private void scanIfRequested()
    {
        if (!isScanRequested)
        {
            return;
        }
        isScanRequested = false;
        final List<String> scanned = new ArrayList<>(sessions.size());
        try
        {
            for (final Object session : sessions)
            {
                scanned.add((String)responseChannel.get(session));
            }
        }
        catch (final IllegalAccessException ex)
        {
            throw Reflection.unreachable(ex);
        }
        scannedChannels = scanned;
    }
}
