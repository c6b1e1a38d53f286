package io.lockstep.deploy.hosts;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.tools.BlockingClient;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** An exchange on installed hosts, as one of them or the operator's machine sees it. */
public abstract sealed class ClusterDeployment implements Deployment permits HostDeployment, OperatorDeployment
{
    static final String SNAPSHOT_FILE = "take-snapshot";

    final Instance instance;

    ClusterDeployment(final Instance instance)
    {
        this.instance = instance;
    }

    /** All processes that this machine knows of, nodes first. */
    public abstract List<ClusterProcess> processes();

    /** The processes on whose hosts this machine can run a program. */
    public abstract List<ClusterProcess> reachable();

    /** The command line that runs a program as root on the host of a {@linkplain #reachable reachable} process. */
    public abstract List<String> onHostOf(ClusterProcess process, List<String> command);

    /** The settings of a client of the nodes on this machine. */
    abstract Path clientSettings();

    abstract void requestSnapshot(ClusterProcess node);

    /** Trusts the certificate that a gateway is configured with, if this machine can read that. */
    abstract SSLContext tlsOf(ClusterProcess gateway);

    /**
     * The reachable processes of a role; at least one.
     *
     * @param reason completes "because": what only such a host has.
     */
    public final List<ClusterProcess> reachable(final Role role, final String reason)
    {
        final List<ClusterProcess> found = reachable().stream().filter((process) -> role == process.role()).toList();
        if (found.isEmpty())
        {
            throw elsewhere(role, reason);
        }
        return found;
    }

    /** The reachable process with this name. On a host, the name of a role means the host's own process. */
    public final ClusterProcess reachable(final String name, final String reason)
    {
        final Optional<ClusterProcess> named = processes().stream().filter((it) -> it.name().equals(name)).findFirst();
        return named.filter(reachable()::contains)
            .or(() -> reachable().stream().filter((it) -> it.role().word().equals(name)).findFirst())
            .orElseThrow(() -> named.map((it) -> elsewhere(it.host(), reason)).orElseGet(() -> new UsageFailure(
            "unknown process " + name + "; expected one of " +
            processes().stream().map(ClusterProcess::name).collect(Collectors.joining(", ")))));
    }

    final CommandFailure elsewhere(final Role role, final String reason)
    {
        final String hosts = processes().stream().filter((process) -> role == process.role())
            .map(ClusterProcess::host).collect(Collectors.joining(", "));
        if (hosts.isEmpty() && isDescribed())
        {
            return new CommandFailure("the cluster has no " + role.word());
        }
        return elsewhere("a " + role.word() + "'s host" + (hosts.isEmpty() ? "" : " (" + hosts + ")"), reason);
    }

    private static CommandFailure elsewhere(final String host, final String reason)
    {
        return new CommandFailure("run this command on " + host + ", because " + reason +
            ". On the operator's machine, give it the --dir of cluster init");
    }

    /** Whether {@link #processes} is complete. */
    abstract boolean isDescribed();

    @Override
    public final StoreConnector stores()
    {
        return new StoreConnector(HostFiles.properties(bridgeSettings()), instance.command("status"));
    }

    @Override
    public final BlockingClient connectAsAdmin()
    {
        final Path keyFile = adminKeyFile();
        return ClusterClients.connect(new ProcessProperties(clientSettings()), keyFile);
    }

    /** The gateway of this host, or else the first. */
    @Override
    public final GatewayAddress gateway()
    {
        final ClusterProcess gateway = ClusterProcess.gatewayOf(reachable())
            .or(() -> ClusterProcess.gatewayOf(processes()))
            .orElseThrow(() -> elsewhere(Role.GATEWAY, "this host's settings name no gateway"));
        return new GatewayAddress(gateway.uri(), "https".equals(gateway.uri().getScheme()) ? tlsOf(gateway) : null);
    }

    @Override
    public final SnapshotRequester snapshots()
    {
        final List<ClusterProcess> askable = reachable(Role.NODE, "a file in the node's data.dir starts the snapshot");
        return new SnapshotRequester(
            processes().stream().filter((process) -> Role.NODE == process.role())
                .map((node) -> new SnapshotRequester.Node(new Endpoint(node.uri().getHost(), node.uri().getPort()),
                askable.contains(node) ? () -> requestSnapshot(node) : null)).toList(),
            instance.command("status"));
    }

    /** The first bridge's settings, with this machine's address for the replies. */
    static Map<String, String> bridgeSettingsFor(final ClusterDescription cluster)
    {
        final Map<String, String> settings =
            new TreeMap<>(RoleSettings.of(cluster, cluster.hosts(Role.BRIDGE).get(0), Role.BRIDGE));
        final Endpoint node = Rule.endpoints().parse(settings.get("cluster.archives")).get(0);
        // Connecting a datagram socket looks up the route, and sends nothing.
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(new InetSocketAddress(node.host(), node.port()));
            settings.put("cluster.egress.host", socket.getLocalAddress().getHostAddress());
            return settings;
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw new CommandFailure("this machine has no route to the node at " + node.host() +
                (cluster.tunnels().isEmpty() ? "" : "; bring up its WireGuard tunnel"), ex);
        }
    }

    static SSLContext pinning(final Path file)
    {
        return PinnedCertificateChecker.context(
            Files.isReadable(file) ? UncheckedIo.get(() -> Files.readString(file, ISO_8859_1)) : "",
            file.toString());
    }

    /** A file that only this user can read, and that lasts as long as the command. */
    static Path temporaryFile(final String text)
    {
        return UncheckedIo.get(() ->
        {
            final Path file = Files.createTempFile("lockstep-", null);
            file.toFile().deleteOnExit();
            return Files.writeString(file, text);
        });
    }
}
