package io.lockstep.deploy.hosts;

import io.aeron.CommonContext;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.tools.ApiKey;
import io.lockstep.util.UncheckedIo;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * The cluster of a directory of {@code cluster init}. The directory has all keys, so clients run on this machine. What
 * needs a host's files runs there, over ssh.
 */
final class OperatorDeployment extends ClusterDeployment
{
    private final ClusterDescription cluster;

    OperatorDeployment(final Instance instance, final ClusterDescription cluster)
    {
        super(instance);
        this.cluster = cluster;
    }

    @Override
    public List<ClusterProcess> processes()
    {
        return ClusterProcess.of(cluster);
    }

    @Override
    public List<ClusterProcess> reachable()
    {
        return processes();
    }

    @Override
    boolean isDescribed()
    {
        return true;
    }

    @Override
    public List<String> onHostOf(final ClusterProcess process, final List<String> command)
    {
        final List<String> ssh = List.of(System.getenv().getOrDefault("LOCKSTEP_SSH", "ssh").strip().split("\\s+"));
        // The PATH of a non-interactive login may lack /usr/sbin, which has runuser.
        return new SshHosts(ssh, cluster, (line) -> {}).command(process.host(),
            "PATH=$PATH:/usr/sbin exec " + command.stream().map(ShellQuoter::of).collect(Collectors.joining(" ")));
    }

    @Override
    public Path bridgeSettings()
    {
        final Map<String, String> settings = bridgeSettingsFor(cluster);
        settings.replaceAll((key, value) -> key.endsWith(".file") ? ownCopyOf(value) : value);
        // These two paths are placeholders: the tools create neither folder.
        final String unused = CommonContext.generateRandomDirName();
        settings.put("aeron.dir", unused);
        settings.put("journal.dir", unused + "-journal");
        // If the event archive is not mounted here, the tools read only the events that the nodes still have.
        settings.computeIfPresent("events.archive.dir", (key, dir) -> Files.isDirectory(Path.of(dir)) ? dir : null);
        return temporaryFile(HostFiles.format("The bridge's settings, for a tool on this machine.", settings));
    }

    /** The file of the directory that a bundle would carry to this path. */
    private String ownCopyOf(final String path)
    {
        final Path copy = instance.principalsFile().resolveSibling(path.substring(path.lastIndexOf('/') + 1));
        return path.equals(HostFiles.ETC + copy.getFileName()) && Files.exists(copy) ? copy.toString() : path;
    }

    /** A certificate that the directory lacks is renewed on the host, as by an ACME client. */
    @Override
    SSLContext tlsOf(final ClusterProcess gateway)
    {
        final String file = RoleSettings.of(cluster, gateway.host(), Role.GATEWAY).get(ClusterProcess.CERTIFICATE_KEY);
        if (!file.equals(ownCopyOf(file)))
        {
            return pinning(Path.of(ownCopyOf(file)));
        }
        // The file may hold the private key too, which must stay there.
        final Path copy = temporaryFile("");
        Foreground.run("ssh", new ProcessBuilder(
            onHostOf(gateway, List.of("sed", "-n", "/^-----BEGIN CERTIFICATE/,/^-----END/p", file)))
            .redirectInput(new File("/dev/null")).redirectOutput(copy.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT), Await.TIMEOUT_MS);
        return PinnedCertificateChecker.context(
            UncheckedIo.get(() -> Files.readString(copy, StandardCharsets.ISO_8859_1)), gateway.host() + ":" + file);
    }

    @Override
    Path clientSettings()
    {
        return bridgeSettings();
    }

    @Override
    public boolean hasAdminKey()
    {
        return true;
    }

    @Override
    public Path adminKeyFile()
    {
        return instance.clusterKeyFile(LocalDeployment.ADMIN);
    }

    @Override
    public boolean hasApiKeys()
    {
        return true;
    }

    @Override
    public ApiKey apiKey(final String permission)
    {
        return ApiKey.read(instance.apiKeyFile(permission));
    }

    @Override
    void requestSnapshot(final ClusterProcess node)
    {
        final String file =
            RoleSettings.of(cluster, node.host(), Role.NODE).get(Role.NODE.dataKey) + "/" + SNAPSHOT_FILE;
        // A node that was not asked is reported at the timeout, and the others still take their snapshots.
        Foreground.attached("ssh", onHostOf(node, HostDeployment.asService(List.of("touch", file))));
    }
}
