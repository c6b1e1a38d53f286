package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A process of an exchange on several hosts, and where its status pages are.
 *
 * @param index among the processes of its role; a node's id.
 * @param host the name that the operator knows.
 */
public record ClusterProcess(Role role, int index, String host, URI uri)
{
    static final String CERTIFICATE_KEY = "http.tls.certificate.file";

    /** All processes of a description, nodes first. */
    public static List<ClusterProcess> of(final ClusterDescription cluster)
    {
        final List<ClusterProcess> processes = new ArrayList<>();
        for (final Role role : Role.values())
        {
            final List<String> hosts = cluster.hosts(role);
            hosts.forEach((host) -> processes.add(new ClusterProcess(role, hosts.indexOf(host), host,
                uri(role, cluster.address(host), RoleSettings.of(cluster, host, role)))));
        }
        return processes;
    }

    /** All processes, if the directory is one of {@code cluster init}; otherwise none. */
    public static List<ClusterProcess> in(final Path dir)
    {
        return ClusterDescription.in(dir).map(ClusterProcess::of).orElse(List.of());
    }

    /** The first gateway, if there is one. */
    public static Optional<ClusterProcess> gatewayOf(final List<ClusterProcess> processes)
    {
        return processes.stream().filter((process) -> Role.GATEWAY == process.role).findFirst();
    }

    static URI uri(final Role role, final String address, final Map<String, String> settings)
    {
        return URI.create((settings.getOrDefault(CERTIFICATE_KEY, "").isEmpty() ? "http://" : "https://") +
            address + ":" + settings.getOrDefault("http.port", Integer.toString(role.httpPort)));
    }

    /** As in a local instance: node0, node1, gateway, gateway2. */
    public String name()
    {
        return Role.NODE == role ? Instance.node(index) : role.word() + (0 == index ? "" : index + 1);
    }
}
