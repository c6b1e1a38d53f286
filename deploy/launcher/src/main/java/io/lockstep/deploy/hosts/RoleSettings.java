package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.net.ReplyPorts;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.RoleDescription;

import java.util.Map;
import java.util.stream.Collectors;

import static io.lockstep.deploy.hosts.HostFiles.ETC;

/** The content of ROLE.properties on one host: the role's description, what the firewall needs, and overrides. */
final class RoleSettings
{
    static final String FIX_CERTIFICATE = ETC + "fix-certificate.pem";
    static final String FIX_KEY = ETC + "fix-key.pem";
    /** Several daily backups and runs of verify find their events on the nodes. At 1,000 orders/s it is 123 GB. */
    private static final String EVENTS_KEEP_DAYS = "3";

    private RoleSettings()
    {
    }

    static Map<String, String> of(final ClusterDescription cluster, final String host, final Role role)
    {
        final Map<String, String> settings = standard(cluster, host, role);
        settings.putAll(cluster.overrides(role));
        return settings;
    }

    /** @throws UsageFailure if a setting puts a listener where the firewall or the other hosts do not expect it. */
    static void requireReachable(final ClusterDescription cluster, final Role role, final SettingErrorFormatter errors)
    {
        final Map<String, String> standard = standard(cluster, cluster.hosts(role).get(0), role);
        cluster.overrides(role).forEach((key, value) ->
        {
            final String expected = standard.get(key);
            if (key.matches("http\\.host|.*\\.ports?") && !value.equals(expected))
            {
                final String setting = key + "=" + value + ": ";
                if (null == expected)
                {
                    throw new UsageFailure(
                        errors.format(setting + "the firewall would not guard this port; add --fix"));
                }
                if (!PortTable.isMovable(role, key))
                {
                    throw new UsageFailure(errors.format(setting + "must be " + expected +
                        ", because the firewall and the other hosts rely on it; leave it out"));
                }
                if (!value.matches("[1-9]\\d*"))
                {
                    throw new UsageFailure(
                        errors.format(setting + "must be a fixed port, so that the firewall can guard it"));
                }
            }
        });
    }

    private static Map<String, String> standard(final ClusterDescription cluster, final String host, final Role role)
    {
        final int index = cluster.hosts(role).indexOf(host);
        final Map<String, String> values =
            RoleDescription.settings(new HostPlacement(cluster, host), role.process, index);
        // Use fixed reply ports, because the firewall must know every port.
        values.put("reply.ports", ReplyPorts.STANDARD.toString());
        if (!cluster.tunnels().isEmpty())
        {
            values.put("datagram.bytes", WireGuard.DATAGRAM_BYTES);
        }
        cluster.destination(ClusterDescription.EVENT_ARCHIVE).filter((folder) -> Role.STANDBY != role)
            .ifPresent((folder) -> values.put("events.archive.dir", folder));
        if (Role.NODE == role && values.containsKey("events.archive.dir") &&
            !cluster.overrides(role).containsKey("events.keep.minutes"))
        {
            values.put("events.keep.days", EVENTS_KEEP_DAYS);
        }
        if (Role.FEED == role)
        {
            values.put("websocket.host", Placement.EVERY_INTERFACE);
            if (cluster.defaults().release().compareTo(Defaults.V0_8) >= 0 && cluster.hosts(role).size() > 1)
            {
                values.put("checkpoint.peers", cluster.hosts(role).stream().filter((other) -> !other.equals(host))
                    .map((other) -> cluster.clusterAddress(other) + ":" + role.httpPort)
                    .collect(Collectors.joining(",")));
            }
        }
        if (Role.GATEWAY == role)
        {
            addGatewayKeys(cluster, 0 == index, values);
        }
        values.putAll(cluster.defaults().settingsOf(role.word(), cluster.hasFix()));
        return values;
    }

    private static void addGatewayKeys(
        final ClusterDescription cluster, final boolean isFirst, final Map<String, String> values)
    {
        final Map<String, String> overrides = cluster.overrides(Role.GATEWAY);
        values.put("api.keys.import", Boolean.toString(isFirst));
        if (Boolean.parseBoolean(overrides.getOrDefault("api.keys.import", Boolean.toString(isFirst))))
        {
            values.put("api.keys.source.file", ETC + "api-keys.properties");
        }
        // The gateway reads what the bridge writes.
        cluster.overrides(Role.BRIDGE).forEach((key, value) ->
        {
            if ("cql.datacenter".equals(key) || "cql.keyspace".equals(key))
            {
                values.put(key, value);
            }
        });
        if (cluster.hasFix())
        {
            values.put("fix.host", Placement.EVERY_INTERFACE);
        }
        if (overrides.containsKey("http.max.connections"))
        {
            // Drop the tuned WebSocket limit. If the operator's connection limit is lower, that many WebSockets could
            // lock HTTP clients out.
            values.remove("websocket.max.connections");
        }
        if (overrides.containsKey("http.tls.certificate.file"))
        {
            values.keySet().removeIf((key) -> key.startsWith("fix.tls."));
        }
    }
}
