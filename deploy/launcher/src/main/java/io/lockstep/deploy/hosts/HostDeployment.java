package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.SettingsException;
import io.lockstep.tools.ApiKey;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The cluster of this installed host. The host has the keys of its own roles only, and no login on the others. */
public final class HostDeployment extends ClusterDeployment
{
    private static final String SERVICE_USER = "lockstep";

    private final Path root;
    private final InstalledHost host;

    HostDeployment(final Instance instance, final Path root)
    {
        super(instance);
        this.root = root;
        host = new InstalledHost(root);
    }

    /** The command line with which root runs a program as the services' user. */
    public static List<String> asService(final List<String> command)
    {
        return Stream.concat(Stream.of("runuser", "-u", SERVICE_USER, "--"), command.stream()).toList();
    }

    /** Whether this is root, who must leave no file of its own at this path because the services own it. */
    public static boolean needsServiceUser(final Path path)
    {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }
        try
        {
            return "root".equals(System.getProperty("user.name")) &&
                SERVICE_USER.equals(Files.getOwner(existing).getName());
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read the owner of " + existing + ": " + ex.getMessage(), ex);
        }
    }

    @Override
    public List<ClusterProcess> processes()
    {
        return host.processes();
    }

    @Override
    public List<ClusterProcess> reachable()
    {
        final List<ClusterProcess> all = processes();
        if (isDescribed())
        {
            final String name = HostFiles.properties(at(HostFiles.IDENTITY)).get("name");
            return all.stream().filter((process) -> process.host().equals(name)).toList();
        }
        // Without a description, the host's own process is the first of its role, except among the nodes.
        return all.stream().filter((process) -> host.isInUse(process.role(), host.settings(process.role())) &&
            Integer.toString(process.index()).equals(
            Role.NODE == process.role() ? host.settings(Role.NODE).get("node.id") : "0")).toList();
    }

    @Override
    boolean isDescribed()
    {
        return host.isDescribed();
    }

    @Override
    public List<String> onHostOf(final ClusterProcess process, final List<String> command)
    {
        return command;
    }

    public Path settingsFile(final Role role)
    {
        return at(role.settingsFile());
    }

    /** Where a role keeps its data. */
    public Path dataDir(final Role role)
    {
        return at(host.settings(role).getOrDefault(role.dataKey, HostFiles.DATA));
    }

    @Override
    public Path bridgeSettings()
    {
        reachable(Role.BRIDGE, "no other host has the bridge's key and the settings of both stores");
        return settingsFile(Role.BRIDGE);
    }

    @Override
    Path clientSettings()
    {
        return has(Role.BRIDGE) || !isDescribed() ? bridgeSettings() : temporaryFile(HostFiles.format(
            "For a tool on this host.", bridgeSettingsFor(ClusterDescription.in(host.settingsDir()).orElseThrow())));
    }

    @Override
    public boolean hasAdminKey()
    {
        return has(Role.BRIDGE) && Files.isReadable(at(HostFiles.ADMIN_KEY)) || adminSecret().isPresent();
    }

    @Override
    public Path adminKeyFile()
    {
        if (has(Role.BRIDGE) && Files.isReadable(at(HostFiles.ADMIN_KEY)))
        {
            return at(HostFiles.ADMIN_KEY);
        }
        return temporaryFile(LocalDeployment.ADMIN + ":" + adminSecret().orElseThrow(() -> new CommandFailure(
            "run this command with sudo on a bridge's or a node's host, because no other has the cluster key of " +
            "admin. On the operator's machine, give it the --dir of cluster init")) + "\n");
    }

    private Optional<String> adminSecret()
    {
        return has(Role.NODE) && isDescribed() ?
            Optional.ofNullable(HostFiles.properties(at(HostFiles.PRINCIPALS)).get("principal.admin.secret")) :
            Optional.empty();
    }

    @Override
    public boolean hasApiKeys()
    {
        return findApiKey("ADMIN").isPresent();
    }

    @Override
    public ApiKey apiKey(final String permission)
    {
        return findApiKey(permission).orElseThrow(() -> new CommandFailure("this host has no single " + permission +
            " API key. Give --key-file, or run this command with sudo on the first gateway's host, because no other " +
            "has the initial keys. On the operator's machine, give it the --dir of cluster init"));
    }

    /**
     * Finds the only API key with this permission. If there are several, none is chosen, because the audit trail could
     * name someone who did not act.
     */
    private Optional<ApiKey> findApiKey(final String permission)
    {
        if (!has(Role.GATEWAY))
        {
            return Optional.empty();
        }
        final Map<String, String> gateway = host.settings(Role.GATEWAY);
        final Map<String, String> keys = HostFiles.properties(at(gateway.getOrDefault(
            "api.keys.source.file", gateway.getOrDefault("api.keys.file", HostFiles.API_KEYS))));
        final List<ApiKey> found = keys.keySet().stream().filter((key) -> key.matches("key\\.[^.]+\\.secret"))
            .map((key) -> new ApiKey(key.split("\\.")[1], keys.get(key)))
            .filter((key) -> permission.equals(keys.get("key." + key.name() + ".permissions"))).toList();
        return 1 == found.size() ? Optional.of(found.get(0)) : Optional.empty();
    }

    @Override
    void requestSnapshot(final ClusterProcess node)
    {
        final Path file = dataDir(Role.NODE).resolve(SNAPSHOT_FILE);
        try
        {
            // Unlike a write, createFile does not follow a symbolic link that the node's user has planted for root.
            Files.createFile(file);
        }
        catch (final FileAlreadyExistsException ex)
        {
            // The node has not yet taken an earlier request.
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot create " + file + ": " + SettingsException.reason(file, ex), ex);
        }
    }

    @Override
    SSLContext tlsOf(final ClusterProcess gateway)
    {
        final String file = has(Role.GATEWAY) ? host.settings(Role.GATEWAY).get(ClusterProcess.CERTIFICATE_KEY) : null;
        return null == file ? PinnedCertificateChecker.context("", gateway.host()) : pinning(at(file));
    }

    private boolean has(final Role role)
    {
        return reachable().stream().anyMatch((process) -> role == process.role());
    }

    private Path at(final String path)
    {
        return HostFiles.at(root, path);
    }
}
