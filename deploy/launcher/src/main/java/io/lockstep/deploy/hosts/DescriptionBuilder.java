package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.deploy.hosts.ClusterDescription.ADDRESS;
import static io.lockstep.deploy.hosts.ClusterDescription.HOSTS;
import static io.lockstep.deploy.hosts.ClusterDescription.TUNNEL;

/** Checks the operator's options, and makes a {@link ClusterDescription} of them. Not thread-safe. */
public final class DescriptionBuilder
{
    private static final int NODE_COUNT = 3;
    static final String DEFAULT_REPLICATION = "3";

    private static final int MAX_REPLICATION = 9;
    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,199})(?:=(.*))?");
    private static final Pattern SETTING = Pattern.compile("([a-z]+)\\.([a-z0-9.]+)=(.*)");
    private static final Pattern PORTS = Pattern.compile("([1-9]\\d{0,4})(?:-([1-9]\\d{0,4}))?");
    /** The allowed folder names are restricted, because they are written into systemd unit files unquoted. */
    private static final Pattern FOLDER = Pattern.compile("(/\\w[\\w.-]*)+/?");
    /** The services' sandbox hides these. */
    private static final Pattern HIDDEN_FOLDER = Pattern.compile("/(home|root|tmp|var/tmp|run/user)(/.*)?");
    private static final Pattern BUCKET = Pattern.compile("s3://[a-z0-9][a-z0-9.-]{2,62}(/\\w[\\w.-]*)*/?");
    /** These differ from host to host, so one value cannot fit a role. */
    private static final Set<String> DERIVED_KEYS = Set.of(
        "node.id", "cluster.members", "cluster.ingress", "cluster.archives", "cluster.egress.host", "standby.host");

    private final Map<String, String> values = new HashMap<>();
    /** The address that was given for each name, or null. */
    private final Map<String, String> addresses = new HashMap<>();
    /** "true" or "false" for each switch that was given. */
    private final Map<String, String> switches = new HashMap<>();

    /** Starts from a description, in which a node gets another name or address. It keeps its id and tunnel address. */
    static DescriptionBuilder replacing(final ClusterDescription cluster, final String node, final String replacement)
    {
        if (!cluster.hosts(Role.NODE).contains(node))
        {
            throw new UsageFailure(
                "--node: must be one of " + String.join(", ", cluster.hosts(Role.NODE)) + ", not " + node);
        }
        final DescriptionBuilder builder = new DescriptionBuilder().wireGuard(!cluster.tunnels().isEmpty());
        builder.values.putAll(cluster.values());
        builder.values.keySet().removeIf((key) -> key.startsWith(ADDRESS) || key.startsWith(TUNNEL));
        for (final Role role : Role.values())
        {
            builder.hosts(role, cluster.hosts(role).stream()
                .map((host) -> host.equals(node) ? replacement : host + "=" + cluster.address(host)).toList());
        }
        return builder;
    }

    /** @param hosts each {@code NAME} or {@code NAME=IP}. */
    public DescriptionBuilder hosts(final Role role, final List<String> hosts)
    {
        final List<String> names = hosts.stream().map((host) -> addHost(role, host)).toList();
        if (names.stream().distinct().count() != names.size())
        {
            throw new UsageFailure("--" + role.word() + ": a host can run only one " + role.word() + ", but " +
                String.join(", ", names) + " names one twice");
        }
        if (Role.NODE == role && NODE_COUNT != names.size())
        {
            throw new UsageFailure("--node: must name a host " + NODE_COUNT + " times, not " + names.size());
        }
        return put(HOSTS + role.word(), names);
    }

    private String addHost(final Role role, final String text)
    {
        final Matcher host = HOST.matcher(text);
        if (!host.matches())
        {
            throw new UsageFailure("--" + role.word() + ": must be NAME or NAME=IP, with a name of letters, " +
                "digits, dots and dashes, not " + text);
        }
        final String known = addresses.putIfAbsent(host.group(1), host.group(2));
        if (null != known && null != host.group(2) && !known.equals(host.group(2)))
        {
            throw new UsageFailure(host.group(1) + " has two addresses, " + known + " and " + host.group(2) +
                "; give it one");
        }
        if (null != host.group(2))
        {
            Addresses.ofHost(host.group(1), host.group(2));
        }
        return host.group(1);
    }

    public DescriptionBuilder admit(final Audience audience, final List<String> networks)
    {
        return put(ClusterDescription.ADMIT + audience.word(),
            networks.stream().map((network) -> Addresses.network("--" + audience.word(), network)).toList());
    }

    /** Each argument may be null, which leaves its key as it is. */
    public DescriptionBuilder stores(final String kafka, final String cql, final Integer replication)
    {
        if (null != replication)
        {
            if (replication < 1 || replication > MAX_REPLICATION)
            {
                throw new UsageFailure("--replication: must be from 1 to " + MAX_REPLICATION + ", not " + replication);
            }
            values.put(ClusterDescription.REPLICATION, replication.toString());
        }
        return endpoints(ClusterDescription.KAFKA, kafka).endpoints(ClusterDescription.CQL, cql);
    }

    private DescriptionBuilder endpoints(final String key, final String text)
    {
        if (null == text)
        {
            return this;
        }
        final List<Endpoint> endpoints = Rule.endpoints().parse(text);
        if (null == endpoints)
        {
            throw new UsageFailure("--" + key + ": must be HOST:PORT,HOST:PORT,..., not " + text);
        }
        return put(key, endpoints.stream().map(Endpoint::toString).toList());
    }

    /** @param folder null to leave the key as it is. */
    public DescriptionBuilder eventArchive(final String folder)
    {
        return destination(ClusterDescription.EVENT_ARCHIVE, folder, "");
    }

    /** @param destination null to leave the key as it is. */
    public DescriptionBuilder backupTo(final String destination)
    {
        return null != destination && BUCKET.matcher(destination).matches() ?
            put(ClusterDescription.BACKUP_TO, List.of(destination)) :
            destination(ClusterDescription.BACKUP_TO, destination, "s3://BUCKET/PREFIX, ");
    }

    private DescriptionBuilder destination(final String key, final String text, final String otherForms)
    {
        if (null == text)
        {
            return this;
        }
        if (!ClusterDescription.NONE.equals(text) && !FOLDER.matcher(text).matches())
        {
            throw new UsageFailure("--" + key + ": must be none, " + otherForms + "or an absolute folder of " +
                "letters, digits, dots, dashes and underscores, not " + text);
        }
        if (HIDDEN_FOLDER.matcher(text).matches())
        {
            throw new UsageFailure("--" + key + ": must be outside /home, /root, /tmp, /var/tmp and /run/user, " +
                "which the services cannot see, not " + text);
        }
        return put(key, List.of(text));
    }

    public DescriptionBuilder fix(final boolean isOn)
    {
        switches.put(ClusterDescription.FIX, Boolean.toString(isOn));
        return put(ClusterDescription.FIX, isOn ? List.of("true") : List.of());
    }

    /** @param release null to leave the defaults as they are. */
    public DescriptionBuilder defaults(final Defaults release)
    {
        if (null != release)
        {
            values.put(Defaults.KEY, release.toString());
        }
        return this;
    }

    /** Replaces all keys of the defaults. */
    DescriptionBuilder defaults(final SetUpDefaults defaults)
    {
        values.keySet().removeIf((key) -> key.startsWith(Defaults.KEY));
        values.putAll(defaults.toStored());
        return this;
    }

    /**
     * An exchange that has already run keeps its id scheme and its layout, even if an option or an edit selects other
     * defaults.
     */
    void carryOverDefaults(final ClusterDescription before, final Consumer<String> out)
    {
        if (!Objects.equals(values.get(Defaults.KEY), before.values().get(Defaults.KEY)))
        {
            final SetUpDefaults next = before.defaults()
                .changedTo(SetUpDefaults.fromStored(values).orElse(SetUpDefaults.IMPLIED).release());
            defaults(next);
            next.changesFrom(before.defaults()).forEach(out);
            next.keptNotes((process) -> "add: --set " + process + ".").forEach(out);
        }
    }

    DescriptionBuilder adopted(final boolean isOn)
    {
        return put(ClusterDescription.ADOPTED, isOn ? List.of("true") : List.of());
    }

    public DescriptionBuilder wireGuard(final boolean isOn)
    {
        switches.put(ClusterDescription.WIREGUARD, Boolean.toString(isOn));
        return this;
    }

    /** @param deb null to leave the package as it is. */
    public DescriptionBuilder debianPackage(final Path deb)
    {
        if (null != deb)
        {
            values.put(ClusterDescription.PACKAGE, deb.toAbsolutePath().normalize().toString());
        }
        return this;
    }

    /** @param ports each {@code PORT} or {@code FIRST-LAST}. */
    public DescriptionBuilder spareUdp(final List<String> ports)
    {
        for (final String text : ports)
        {
            final Matcher range = PORTS.matcher(text);
            final int last = range.matches() ? Integer.parseInt(range.group(null == range.group(2) ? 1 : 2)) : 0;
            if (0 == last || last > MAX_PORT || Integer.parseInt(range.group(1)) > last)
            {
                throw new UsageFailure("--spare-udp: must be PORT or FIRST-LAST, up to 65535, not " + text);
            }
        }
        return put(ClusterDescription.SPARED_UDP, ports);
    }

    /** @param text {@code ROLE.KEY=VALUE}. */
    public DescriptionBuilder set(final String text)
    {
        final Matcher setting = SETTING.matcher(text);
        final List<String> roles = Arrays.stream(Role.values()).map(Role::word).toList();
        if (!setting.matches() || !roles.contains(setting.group(1)))
        {
            throw new UsageFailure(
                "--set: must be ROLE.KEY=VALUE, with a role of " + String.join(", ", roles) + ", not " + text);
        }
        if (DERIVED_KEYS.contains(setting.group(2)))
        {
            throw new UsageFailure(
                "--set " + text + ": this key follows from the hosts; change it with --" + setting.group(1));
        }
        if (HostFiles.ADMIN_KEY.equals(setting.group(3)))
        {
            throw new UsageFailure("--set " + text + ": no process may read admin.key; for deposits and " +
                "withdrawals, use " + HostFiles.ETC + "cashier.key");
        }
        values.put(ClusterDescription.SET + setting.group(1) + "." + setting.group(2), setting.group(3));
        return this;
    }

    private DescriptionBuilder put(final String key, final List<String> items)
    {
        values.compute(key, (same, old) -> items.isEmpty() ? null : String.join(",", items));
        return this;
    }

    /** The options so far, as keys of a description. The address is empty for a name that was given without one. */
    Map<String, String> given()
    {
        final Map<String, String> given = new HashMap<>(values);
        given.putAll(switches);
        addresses.forEach((name, address) -> given.put(ADDRESS + name, null == address ? "" : address));
        return given;
    }

    /** @param previous the description that this one replaces; it may be empty. */
    ClusterDescription build(final String chainId, final ClusterDescription previous)
    {
        values.put(ClusterDescription.CHAIN_ID, chainId);
        values.putIfAbsent(ClusterDescription.REPLICATION, DEFAULT_REPLICATION);
        final Map<String, String> names = new HashMap<>();
        new ClusterDescription(values).hosts().forEach((name) ->
        {
            final String address = Addresses.ofHost(name, addresses.get(name));
            final String other = names.put(address, name);
            if (null != other)
            {
                throw new UsageFailure(other + " and " + name + " both have the address " + address +
                    "; to give a host several roles, use one name for all of them");
            }
            values.put(ADDRESS + name, address);
        });
        final String deb = values.get(ClusterDescription.PACKAGE);
        final Release release = null == deb ? Release.UNKNOWN : DebCheck.requireComplete(Path.of(deb));
        if (release.isBefore(Release.FIRST_WITH_BUNDLES))
        {
            throw new UsageFailure("--package: must be release " + Release.FIRST_WITH_BUNDLES.version() +
                " or later, which can run a bundle, not " + release.version());
        }
        final ClusterDescription cluster = new ClusterDescription(values);
        requireSameIds(cluster.hosts(Role.NODE), previous.hosts(Role.NODE));
        if (Boolean.parseBoolean(switches.get(ClusterDescription.WIREGUARD)))
        {
            // A single address that talks to the nodes gets a tunnel too, because they listen only there.
            final List<String> peers = Stream.concat(cluster.hosts().stream(),
                Stream.of(Audience.OPERATOR, Audience.SBE_CLIENT, Audience.CONSUMER)
                    .flatMap((kind) -> cluster.networks(kind).stream())
                    .filter((network) -> !network.contains("/") && !names.containsKey(network))).distinct().toList();
            WireGuard.assignAddresses(peers, inheritedTunnels(cluster, previous))
                .forEach((peer, address) -> values.put(TUNNEL + peer, address));
        }
        return new ClusterDescription(values);
    }

    /** A node's replacement takes over its tunnel address, so that no other process must restart. */
    private static Map<String, String> inheritedTunnels(
        final ClusterDescription cluster, final ClusterDescription previous)
    {
        final List<String> before = previous.hosts(Role.NODE);
        return previous.tunnels().entrySet().stream().collect(Collectors.toMap(
            (tunnel) -> before.contains(tunnel.getKey()) && !cluster.hosts().contains(tunnel.getKey()) ?
                cluster.hosts(Role.NODE).get(before.indexOf(tunnel.getKey())) : tunnel.getKey(),
            Map.Entry::getValue, (first, second) -> first));
    }

    private static void requireSameIds(final List<String> nodes, final List<String> before)
    {
        for (final String node : nodes)
        {
            if (before.contains(node) && before.indexOf(node) != nodes.indexOf(node))
            {
                throw new UsageFailure("--node: " + node + " is node " + before.indexOf(node) + ", and cannot " +
                    "become node " + nodes.indexOf(node) + "; keep the order " + String.join(", ", before));
            }
        }
    }
}
