package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The hosts of an exchange, their roles, and all else from which the bundles are made. It has no secret. Immutable. */
public final class ClusterDescription
{
    static final String FILE = Instance.CLUSTER_FILE;
    static final String CHAIN_ID = "chain.id";
    static final String KAFKA = "kafka";
    static final String CQL = "cql";
    static final String REPLICATION = "replication";
    static final String FIX = "fix";
    static final String ADOPTED = "adopted";
    static final String PACKAGE = "package";
    static final String SPARED_UDP = "spare-udp";
    static final String EVENT_ARCHIVE = "event-archive";
    /** A description with this key also schedules {@code verify}. */
    static final String BACKUP_TO = "backup-to";
    /** The value of those two keys with which the operator does without. */
    static final String NONE = "none";
    /** Only read. The tunnel addresses are written in its place. */
    static final String WIREGUARD = "wireguard";
    /** Key prefixes, which a host's name, a role or an audience follows. */
    static final String ADDRESS = "address.";
    static final String TUNNEL = "tunnel.";
    static final String HOSTS = "hosts.";
    static final String ADMIT = "admit.";
    static final String SET = "set.";

    private final SortedMap<String, String> values;

    ClusterDescription(final Map<String, String> values)
    {
        this.values = new TreeMap<>(values);
    }

    /** The description that {@code cluster init} or {@code cluster join} has put into a directory. */
    public static Optional<ClusterDescription> in(final Path dir)
    {
        final Path file = dir.resolve(FILE);
        return Files.exists(file) ? Optional.of(new ClusterDescription(HostFiles.properties(file))) : Optional.empty();
    }

    SortedMap<String, String> values()
    {
        return new TreeMap<>(values);
    }

    String text()
    {
        return HostFiles.format("Edit this file in the --dir of lockstep cluster init, not on a host.", values);
    }

    String get(final String key)
    {
        final String value = values.get(key);
        if (null == value)
        {
            throw new CommandFailure(key + ": missing in " + FILE + "; run lockstep cluster init again");
        }
        return value;
    }

    List<String> list(final String key)
    {
        final String value = values.getOrDefault(key, "");
        return value.isEmpty() ? List.of() : List.of(value.split(","));
    }

    /** The names of a role's hosts. A node's index is its id. */
    public List<String> hosts(final Role role)
    {
        return list(HOSTS + role.word());
    }

    /** All names, nodes first. */
    public List<String> hosts()
    {
        return Arrays.stream(Role.values()).flatMap((role) -> hosts(role).stream()).distinct().toList();
    }

    public List<Role> roles(final String host)
    {
        return Arrays.stream(Role.values()).filter((role) -> hosts(role).contains(host)).toList();
    }

    public String address(final String host)
    {
        return get(ADDRESS + host);
    }

    /** The address for Lockstep's own traffic: the tunnel's, if there is one. */
    String clusterAddress(final String host)
    {
        return tunnels().getOrDefault(host, address(host));
    }

    /** Tunnel addresses by host name, and by the address of a machine outside the cluster. Empty without WireGuard. */
    SortedMap<String, String> tunnels()
    {
        return below(TUNNEL);
    }

    public List<String> networks(final Audience audience)
    {
        return list(ADMIT + audience.word());
    }

    /** Whether the exchange was set up before it had a description. */
    boolean isAdopted()
    {
        return Boolean.parseBoolean(values.get(ADOPTED));
    }

    SetUpDefaults defaults()
    {
        return SetUpDefaults.fromStored(values).orElse(isAdopted() ? SetUpDefaults.ADOPTED : SetUpDefaults.IMPLIED);
    }

    public Optional<Path> debianPackage()
    {
        return Optional.ofNullable(values.get(PACKAGE)).map(Path::of);
    }

    /** The value of {@link #EVENT_ARCHIVE} or {@link #BACKUP_TO}; empty if it is absent or {@link #NONE}. */
    Optional<String> destination(final String key)
    {
        return Optional.ofNullable(values.get(key)).filter((value) -> !NONE.equals(value));
    }

    boolean hasFix()
    {
        return Boolean.parseBoolean(values.get(FIX));
    }

    /** The operator's own settings of a role. */
    SortedMap<String, String> overrides(final Role role)
    {
        return below(SET + role.word() + ".");
    }

    private SortedMap<String, String> below(final String prefix)
    {
        final SortedMap<String, String> found = new TreeMap<>();
        values.subMap(prefix, prefix + Character.MAX_VALUE)
            .forEach((key, value) -> found.put(key.substring(prefix.length()), value));
        return found;
    }
}
