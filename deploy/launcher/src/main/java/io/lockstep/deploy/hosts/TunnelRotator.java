package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Puts new keys of WireGuard in force. An interface has one key, and an address belongs to one peer, so two keys cannot
 * overlap. But a new key cuts off only its own host, until the peers have learnt it. So the hosts change one at a time,
 * none while it leads, and no process restarts. Not thread-safe.
 */
final class TunnelRotator
{
    private final ClusterDescription cluster;
    private final SecretRotator rotator;
    private final WireGuard tunnel;
    private final RemoteHosts hosts;
    private final ClusterWatcher watcher;
    private final Consumer<String> out;

    TunnelRotator(
        final ClusterDescription cluster, final SecretRotator rotator, final RemoteHosts hosts,
        final ClusterWatcher watcher, final Consumer<String> out)
    {
        this.cluster = cluster;
        this.rotator = rotator;
        this.tunnel = rotator.tunnelOf(cluster);
        this.hosts = hosts;
        this.watcher = watcher;
        this.out = out;
    }

    /** Call it once the hosts have their bundles. A repetition begins with the host that was left cut off. */
    void run()
    {
        for (Map<String, String> left = rotator.tunnelKeys(); !left.isEmpty(); left = rotator.tunnelKeys())
        {
            final String peer = next(left);
            if (cluster.hosts().contains(peer) && cluster.tunnels().containsKey(peer))
            {
                change(peer, left.get(peer));
            }
            else
            {
                // The hosts learn the new key from this round's bundles.
                tunnel.replaceKey(peer, left.get(peer));
            }
            rotator.completeTunnelKey(peer);
        }
    }

    /** The leader goes after the other hosts, so that it hands over only once. */
    private String next(final Map<String, String> left)
    {
        final String leader = watcher.poll().leader();
        return left.keySet().stream().min(Comparator
            .comparing((final String peer) -> !tunnel.hasKey(peer, left.get(peer)))
            .thenComparing((peer) -> !cluster.hosts().contains(peer))
            .thenComparing(leader::equals)).orElseThrow();
    }

    private void change(final String host, final String key)
    {
        if (!tunnel.hasKey(host, key))
        {
            if (host.equals(requireQuorum(ClusterWatcher.GRACE_MS).leader()))
            {
                LeaderHandover.run(host, watcher, () -> hosts.moveLeader(host), out);
            }
            tunnel.replaceKey(host, key);
        }
        final String leader = watcher.poll().leader();
        final List<String> nodes = cluster.hosts(Role.NODE);
        final WireGuard.Peer changed = new WireGuard.Peer(WireGuard.publicKey(key), cluster.clusterAddress(host));
        hosts.reloadTunnel(host, tunnel.configuration(host), null);
        // Update the leader first, because the host serves again as soon as the leader knows its key. Await a handshake
        // only if one side is a node, because two hosts without a node may have no route to each other.
        cluster.hosts().stream().filter((peer) -> !peer.equals(host))
            .sorted(Comparator.comparing((peer) -> !peer.equals(leader)))
            .forEach((peer) -> hosts.reloadTunnel(
                peer, tunnel.configuration(peer), nodes.contains(host) || nodes.contains(peer) ? changed : null));
        requireQuorum(Await.TIMEOUT_MS);
        require(faultsOn(host, watcher.await(Await.TIMEOUT_MS, (health) -> faultsOn(host, health))));
        out.accept(host + " has its new key of WireGuard");
    }

    private static String faultsOn(final String host, final ClusterHealth health)
    {
        return health.describe((fault) -> host.equals(fault.host()));
    }

    private ClusterHealth requireQuorum(final long timeoutMs)
    {
        final ClusterHealth health = watcher.await(timeoutMs, (poll) -> poll.missingForQuorum(List.of()));
        require(health.missingForQuorum(List.of()));
        return health;
    }

    private static void require(final String missing)
    {
        if (!missing.isEmpty())
        {
            throw new CommandFailure(
                "gave up waiting for " + missing + ". No further key was changed. Run this command again");
        }
    }
}
