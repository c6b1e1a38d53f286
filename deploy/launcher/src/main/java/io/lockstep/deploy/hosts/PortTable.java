package io.lockstep.deploy.hosts;

import io.lockstep.net.ReplyPorts;
import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.deploy.hosts.Audience.CLIENT;
import static io.lockstep.deploy.hosts.Audience.CONSUMER;
import static io.lockstep.deploy.hosts.Audience.MONITOR;
import static io.lockstep.deploy.hosts.Audience.OPERATOR;
import static io.lockstep.deploy.hosts.Audience.SBE_CLIENT;
import static io.lockstep.deploy.hosts.Role.BRIDGE;
import static io.lockstep.deploy.hosts.Role.FEED;
import static io.lockstep.deploy.hosts.Role.GATEWAY;
import static io.lockstep.deploy.hosts.Role.NODE;
import static io.lockstep.deploy.hosts.Role.STANDBY;

/** Every port that a process listens on, and who may reach it. The firewall and the manual's table come from here. */
final class PortTable
{
    static final int NODE_BASE = ProcessRole.NODE.basePort;
    static final int ARCHIVE = NODE_BASE + NodeEndpoints.ARCHIVE_OFFSET;
    static final int INGRESS = NODE_BASE + NodeEndpoints.INGRESS_OFFSET;
    static final int FEED_BASE = ProcessRole.FEED.basePort;
    static final int STANDBY_BASE = ProcessRole.STANDBY.basePort;
    static final int FIX_BASE = Placement.FIX_PORT;
    static final int WIREGUARD = 20_500;
    static final String UDP = "udp";
    static final String TCP = "tcp";

    private static final String REPLY_PORTS = ReplyPorts.STANDARD.toString();
    private static final Set<Role> ALL = EnumSet.allOf(Role.class);
    private static final Set<Audience> WATCHERS = EnumSet.of(OPERATOR, MONITOR);

    /**
     * The settings for the ports in the gateway's two rows. The operator may change these ports, because no other
     * host's settings refer to them.
     */
    private static final Map<Needs, List<String>> MOVABLE_KEYS = Map.of(
        Needs.NOTHING, List.of("http.port"),
        Needs.FIX, List.of("fix.order.entry.port", "fix.drop.copy.port", "fix.market.data.port"));

    /** The option without which a port is not used. */
    enum Needs
    {
        NOTHING, FIX, WIREGUARD
    }

    /**
     * @param listeners the roles that listen on it.
     * @param ports a port, or a range such as 9000-9002.
     * @param peers the roles whose hosts may reach it.
     */
    record Row(
        Set<Role> listeners, String protocol, String ports, String purpose, Set<Role> peers, Set<Audience> audiences,
        Needs needs)
    {
        /** The ports after the operator's settings, as nftables writes them. */
        String portsIn(final ClusterDescription cluster)
        {
            final List<String> keys = listeners.equals(Set.of(GATEWAY)) ? MOVABLE_KEYS.get(needs) : List.of();
            if (Collections.disjoint(keys, cluster.overrides(GATEWAY).keySet()))
            {
                return ports;
            }
            final Map<String, String> settings = RoleSettings.of(cluster, cluster.hosts(GATEWAY).get(0), GATEWAY);
            return keys.stream().map(settings::get).collect(Collectors.joining(", ", "{ ", " }"));
        }
    }

    static final List<Row> ROWS = List.of(
        row(NODE, UDP, ARCHIVE, "archive", ALL, Set.of(OPERATOR, CONSUMER)),
        row(NODE, UDP, INGRESS, "ingress", ALL, Set.of(OPERATOR, SBE_CLIENT)),
        row(NODE, UDP, NODE_BASE + 3, "consensus", Set.of(NODE, STANDBY), Set.of()),
        row(NODE, UDP, (NODE_BASE + 4) + "-" + (NODE_BASE + 5), "log, catch-up", Set.of(NODE), Set.of()),
        row(NODE, TCP, NODE.httpPort, "status", ALL, WATCHERS),
        row(NODE, UDP, REPLY_PORTS, "reply ports: replication, rebuild, backup", Set.of(NODE), Set.of()),
        new Row(Set.of(GATEWAY, BRIDGE, FEED, STANDBY), UDP, REPLY_PORTS, "reply ports: replies, events",
            Set.of(NODE), Set.of(), Needs.NOTHING),
        row(GATEWAY, TCP, GATEWAY.httpPort, "HTTP, WebSocket, status", ALL, Set.of(OPERATOR, MONITOR, CLIENT)),
        new Row(Set.of(GATEWAY), TCP, FIX_BASE + "-" + (FIX_BASE + 2), "FIX over TLS, with `--fix`", ALL,
            Set.of(OPERATOR, CLIENT), Needs.FIX),
        row(BRIDGE, TCP, BRIDGE.httpPort, "status", ALL, WATCHERS),
        row(FEED, UDP, FEED_BASE + "-" + (FEED_BASE + 1), "increments, snapshots", Set.of(), Set.of(SBE_CLIENT)),
        row(FEED, TCP, FEED_BASE, "WebSocket", Set.of(), Set.of(SBE_CLIENT, CLIENT)),
        row(FEED, TCP, FEED.httpPort, "status, the gateways' lookups", ALL, WATCHERS),
        row(STANDBY, UDP, STANDBY_BASE + 1, "archive", Set.of(), Set.of()),
        row(STANDBY, UDP, STANDBY_BASE + 3, "backup responses", Set.of(NODE), Set.of()),
        row(STANDBY, TCP, STANDBY.httpPort, "status", ALL, WATCHERS),
        new Row(ALL, UDP, "" + WIREGUARD, "the tunnel, with `--wireguard`", ALL,
            Set.of(OPERATOR, SBE_CLIENT, CONSUMER), Needs.WIREGUARD));

    private PortTable()
    {
    }

    private static Row row(
        final Role listener, final String protocol, final Object ports, final String purpose, final Set<Role> peers,
        final Set<Audience> audiences)
    {
        return new Row(Set.of(listener), protocol, ports.toString(), purpose, peers, audiences, Needs.NOTHING);
    }

    static boolean isMovable(final Role role, final String key)
    {
        return GATEWAY == role && MOVABLE_KEYS.values().stream().anyMatch((keys) -> keys.contains(key));
    }

    /** The table in install.md. */
    static String markdown()
    {
        final StringBuilder table = new StringBuilder("| on | port | carries | open to |\n|---|---|---|---|\n");
        for (final Row row : ROWS)
        {
            final String admitted = Stream.concat(words(row.peers()),
                row.audiences().stream().sorted().map((audience) -> "`--" + audience.word() + "`"))
                .collect(Collectors.joining(", "));
            table.append("| " + words(row.listeners()).collect(Collectors.joining(", ")) + " | " + row.ports() + "/" +
                row.protocol() + " | " + row.purpose() + " | " + (admitted.isEmpty() ? "no other host" : admitted) +
                " |\n");
        }
        return table.toString();
    }

    private static Stream<String> words(final Set<Role> roles)
    {
        return ALL.equals(roles) ? Stream.of("all hosts") : roles.stream().sorted().map(Role::word);
    }
}
