package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a host with the Debian package knows of its cluster. Immutable. */
public final class InstalledHost
{
    private static final String ENABLED_UNITS = "/etc/systemd/system/multi-user.target.wants/";
    private static final int STATUS_AFTER_BASE = Role.NODE.httpPort - PortTable.NODE_BASE;
    private static final int STATUS_AFTER_ARCHIVE = Role.NODE.httpPort - PortTable.ARCHIVE;

    private final Path root;

    public InstalledHost(final Path root)
    {
        this.root = root;
    }

    public Path settingsDir()
    {
        return HostFiles.at(root, HostFiles.ETC);
    }

    /** Whether {@code cluster join} has run here, so that {@link #processes} is complete. */
    public boolean isDescribed()
    {
        return Files.exists(HostFiles.at(root, HostFiles.DESCRIPTION));
    }

    /** Nodes first. On a host that was set up by hand, these are the processes that its settings name. */
    public List<ClusterProcess> processes()
    {
        if (!Files.isExecutable(settingsDir()))
        {
            throw new CommandFailure("you may not read " + settingsDir() + "; run this command with sudo");
        }
        final Optional<ClusterDescription> cluster = ClusterDescription.in(settingsDir());
        if (cluster.isPresent())
        {
            return ClusterProcess.of(cluster.get());
        }
        final List<ClusterProcess> found = new ArrayList<>();
        // Read the gateway's settings last, because they also name processes that this host's other settings may
        // describe better.
        for (final Role role : List.of(Role.NODE, Role.STANDBY, Role.BRIDGE, Role.FEED, Role.GATEWAY))
        {
            final Map<String, String> settings = settings(role);
            if (isInUse(role, settings))
            {
                addNamedBy(role, settings, found);
            }
        }
        if (found.isEmpty())
        {
            throw new CommandFailure("this host has the package, but belongs to no cluster yet; write its bundle " +
                "with lockstep cluster init, and install it with: lockstep cluster join BUNDLE");
        }
        found.sort(Comparator.comparing(ClusterProcess::role));
        return found;
    }

    Map<String, String> settings(final Role role)
    {
        return HostFiles.properties(HostFiles.at(root, role.settingsFile()));
    }

    /** The package has example settings for every role, so their existence says nothing. */
    boolean isInUse(final Role role, final Map<String, String> settings)
    {
        if (isDescribed())
        {
            return Bundle.rolesOf(HostFiles.properties(HostFiles.at(root, HostFiles.IDENTITY))).contains(role);
        }
        return Files.exists(HostFiles.at(root, ENABLED_UNITS + role.unit()), LinkOption.NOFOLLOW_LINKS) ||
            settings.containsKey(role.dataKey) && Files.exists(HostFiles.at(root, settings.get(role.dataKey)));
    }

    private static void addNamedBy(
        final Role role, final Map<String, String> settings, final List<ClusterProcess> found)
    {
        if (found.isEmpty())
        {
            endpoints(settings, "cluster.members").forEach((node) -> add(found, Role.NODE, node, STATUS_AFTER_BASE));
            endpoints(settings, "cluster.archives")
                .forEach((node) -> add(found, Role.NODE, node, STATUS_AFTER_ARCHIVE));
        }
        if (Role.NODE != role)
        {
            final String bound = settings.getOrDefault("http.host", "127.0.0.1").split(",")[0].strip();
            final String own = settings.getOrDefault("cluster.egress.host", settings.get("standby.host"));
            final String address = "0.0.0.0".equals(bound) ? null == own ? "127.0.0.1" : own : bound;
            add(found, role, null == own ? address : own, ClusterProcess.uri(role, address, settings));
        }
        final List<Integer> nodePorts =
            found.stream().filter((it) -> Role.NODE == it.role()).map((it) -> it.uri().getPort()).toList();
        endpoints(settings, "feed.status").forEach((feed) -> add(found, Role.FEED, feed, 0));
        // operations.processes may name a node in another way than in cluster.archives.
        endpoints(settings, "operations.processes").stream().filter((process) -> !nodePorts.contains(process.port()))
            .forEach((other) ->
            add(found, Role.STANDBY.httpPort == other.port() ? Role.STANDBY : Role.BRIDGE, other, 0));
    }

    private static void add(
        final List<ClusterProcess> found, final Role role, final Endpoint endpoint, final int portOffset)
    {
        add(found, role, endpoint.host(),
            URI.create("http://" + new Endpoint(endpoint.host(), endpoint.port() + portOffset)));
    }

    private static void add(final List<ClusterProcess> found, final Role role, final String host, final URI uri)
    {
        if (found.stream().noneMatch((it) -> it.host().equals(host) && it.uri().getPort() == uri.getPort()))
        {
            final int index = (int)found.stream().filter((it) -> role == it.role()).count();
            found.add(new ClusterProcess(role, index, host, uri));
        }
    }

    private static List<Endpoint> endpoints(final Map<String, String> settings, final String key)
    {
        final String text = settings.getOrDefault(key, "");
        final List<Endpoint> endpoints = text.isEmpty() ? List.of() : Rule.endpoints().parse(text);
        if (null == endpoints)
        {
            throw new CommandFailure(
                key + ": must be host:port,host:port,..., not " + text + " (" + HostFiles.ETC + ")");
        }
        return endpoints;
    }
}
