package io.lockstep.deploy.hosts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renders a host's nftables rules from the {@link PortTable}. The chain accepts by default and drops only what is
 * addressed to Lockstep, so SSH and the host's other services are not affected. Stateless.
 */
public final class Firewall
{
    static final String TABLE = "lockstep";

    /** Linux's default range of ephemeral ports, from which Aeron's senders take theirs. */
    private static final int FIRST_EPHEMERAL = 32_768;
    private static final int LAST_EPHEMERAL = 60_999;
    /** WireGuard's customary port is in that range, and the operator's SSH may depend on it. */
    private static final String USUAL_VPN_PORT = "51820";

    private Firewall()
    {
    }

    /** Input for {@code nft -f}, which replaces the table in one transaction. */
    public static String rules(final ClusterDescription cluster, final String host)
    {
        final List<String> rules = new ArrayList<>(List.of(
            "type filter hook input priority filter; policy accept;",
            "iifname \"lo\" accept",
            // Accept only replies, and not every established flow, so that a host that is no longer listed loses its
            // access.
            "ct state established,related ct direction reply accept"));
        final Set<String> drops = new LinkedHashSet<>();
        for (final PortTable.Row row : PortTable.ROWS)
        {
            if (!Collections.disjoint(row.listeners(), cluster.roles(host)) && isUsed(row, cluster))
            {
                final String match = row.protocol() + " dport " + row.portsIn(cluster);
                rules.add("# " + row.purpose().replace("`", ""));
                rules.addAll(admissions(cluster, row, match));
                drops.add(match + " counter drop");
            }
        }
        rules.add("# All other senders");
        rules.addAll(drops);
        rules.add("# Ephemeral ports take only replies");
        rules.add("udp dport " + set(sparedUdp(cluster)) + " accept");
        rules.add("udp dport " + FIRST_EPHEMERAL + "-" + LAST_EPHEMERAL + " counter drop");
        return """
            # Written by lockstep cluster join for %1$s. To change it, run lockstep cluster init again.
            table inet %2$s
            delete table inet %2$s
            table inet %2$s {
              chain input {
            %3$s  }
            }
            """.formatted(host, TABLE, String.join("\n", rules).indent(4));
    }

    static boolean closesEphemeral(final ClusterDescription cluster, final int port)
    {
        return port >= FIRST_EPHEMERAL && port <= LAST_EPHEMERAL && sparedUdp(cluster).stream()
            .map((range) -> range.split("-"))
            .noneMatch((ends) -> port >= Integer.parseInt(ends[0]) && port <= Integer.parseInt(ends[ends.length - 1]));
    }

    /** The ephemeral ports and ranges that are left to other services. */
    private static List<String> sparedUdp(final ClusterDescription cluster)
    {
        return Stream.concat(Stream.of(USUAL_VPN_PORT), cluster.list(ClusterDescription.SPARED_UDP).stream()).toList();
    }

    private static boolean isUsed(final PortTable.Row row, final ClusterDescription cluster)
    {
        return switch (row.needs())
        {
            case FIX -> cluster.hasFix();
            case WIREGUARD -> !cluster.tunnels().isEmpty();
            default -> true;
        };
    }

    private static List<String> admissions(
        final ClusterDescription cluster, final PortTable.Row row, final String match)
    {
        final List<String> hosts =
            row.peers().stream().sorted().flatMap((role) -> cluster.hosts(role).stream()).toList();
        final List<String> networks =
            row.audiences().stream().sorted().flatMap((audience) -> cluster.networks(audience).stream()).toList();
        final List<String> direct = Stream.concat(hosts.stream().map(cluster::address), networks.stream()).toList();
        final boolean isTunnelItself = PortTable.Needs.WIREGUARD == row.needs();
        final List<String> rules = new ArrayList<>();
        if (!direct.isEmpty() &&
            (cluster.tunnels().isEmpty() || isTunnelItself || PortTable.TCP.equals(row.protocol())))
        {
            rules.add(match + " ip saddr " + set(direct) + " accept");
        }
        // An audience may name a host of the cluster by its address.
        final Stream<String> named = cluster.hosts().stream().filter((it) -> networks.contains(cluster.address(it)));
        final List<String> tunnelled = Stream.of(hosts.stream(), networks.stream(), named).flatMap((peers) -> peers)
            .map(cluster.tunnels()::get).filter(Objects::nonNull).toList();
        if (!tunnelled.isEmpty() && !isTunnelItself)
        {
            rules.add("iifname \"" + WireGuard.INTERFACE + "\" " + match + " ip saddr " + set(tunnelled) + " accept");
        }
        return rules;
    }

    private static String set(final Collection<String> elements)
    {
        return "{ " + String.join(", ", new LinkedHashSet<>(elements)) + " }";
    }
}
