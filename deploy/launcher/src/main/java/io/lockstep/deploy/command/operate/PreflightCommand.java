package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.preflight.Preflight;
import io.lockstep.preflight.ProcessPlan.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Has each role's own program check its configuration, because only that program knows the file's keys. */
@Command(
    name = "preflight",
    description = "Check this host's names, firewall, MTU, clock, memory and keys.",
    footer = "Exits with 0, or with 2 if a check failed. A node that is down fails no check.")
public final class PreflightCommand extends BaseCommand implements Callable<Integer>
{
    private static final Path INSTALLED = Path.of("/etc/lockstep");
    private static final Path SERVICE_ENVIRONMENT = Path.of("/etc/default/lockstep");
    private static final String SERVICE_USER = "lockstep";
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(2);

    @Parameters(index = "0", paramLabel = "ROLE", arity = "0..1",
        description = "node, gateway, bridge, feed or standby. Default: each role that is enabled on this host")
    private String roleName;

    @Parameters(index = "1", paramLabel = "CONFIG", arity = "0..1",
        description = "The role's properties file. Default: /etc/lockstep/ROLE.properties")
    private Path file;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Check each host of this directory of cluster init, over ssh, or each process of this instance.")
    private Path dir;

    @Override
    public Integer call()
    {
        final List<Role> named = Arrays.stream(Role.values())
            .filter((role) -> null == roleName || name(role).equals(roleName)).toList();
        require(!named.isEmpty(), "ROLE: must be node, gateway, bridge, feed or standby, not " + roleName);
        if (null != dir)
        {
            final Instance instance = new Instance(dir);
            return Deployment.of(instance) instanceof ClusterDeployment cluster ?
                checkHosts(cluster) : checkInstance(instance, named);
        }

        final List<Role> roles = null == roleName ?
            enabledRoles(INSTALLED.resolve("host.properties"), PreflightCommand::hasEnabledUnit) : named;
        require(!roles.isEmpty(), "no role is enabled on this host; name one, as in: lockstep preflight node [CONFIG]");
        boolean hasFailed = false;
        for (final Role role : roles)
        {
            hasFailed |= fails(role, null == file ? INSTALLED.resolve(name(role) + ".properties") : file);
        }
        return hasFailed ? Preflight.EXIT_FAILED : 0;
    }

    /** A host that ssh does not reach has failed its check. */
    private int checkHosts(final ClusterDeployment cluster)
    {
        final Map<String, ClusterProcess> hosts = new LinkedHashMap<>();
        cluster.processes().stream().filter((it) -> null == roleName || it.role().word().equals(roleName))
            .forEach((process) -> hosts.putIfAbsent(process.host(), process));
        require(!hosts.isEmpty(), "ROLE: the cluster has no " + roleName);
        final List<String> command =
            Stream.of("lockstep", "preflight", roleName, file).filter(Objects::nonNull).map(Object::toString).toList();
        final List<String> failed = new ArrayList<>();
        hosts.forEach((host, process) ->
        {
            out().println("on " + host + ":");
            out().flush();
            if (0 != Foreground.attached("ssh", cluster.onHostOf(process, command)))
            {
                failed.add(host);
            }
        });
        out().println(failed.isEmpty() ? "every host has passed" : "FAILED on " + String.join(", ", failed));
        return failed.isEmpty() ? 0 : Preflight.EXIT_FAILED;
    }

    /** {@code up} writes a process's configuration when it starts that process. */
    private int checkInstance(final Instance instance, final List<Role> roles)
    {
        require(null == file, "CONFIG: cannot be used with the --dir of up");
        require(instance.exists(), "--dir: must be the directory of up or of cluster init, not " + instance.dir());
        final List<Boolean> failures = new ArrayList<>();
        roles.forEach((role) -> instance.processNames().stream().filter((name) -> name.startsWith(name(role)))
            .map((name) -> instance.config(name + ".properties")).filter(Files::exists)
            .forEach((config) -> failures.add(fails(role, config))));
        require(!failures.isEmpty(), "--dir: no " + Objects.requireNonNullElse(roleName, "process") + " has run in " +
            instance.dir());
        return failures.contains(true) ? Preflight.EXIT_FAILED : 0;
    }

    private boolean fails(final Role role, final Path config)
    {
        out().println(name(role) + ", " + config.toAbsolutePath());
        out().flush();
        return 0 != Foreground.run("the check of the " + name(role), check(role, config.toAbsolutePath()), TIMEOUT_MS);
    }

    /** The roles that the host's description names, or without one, those whose units are enabled. */
    static List<Role> enabledRoles(final Path hostFile, final Predicate<String> isUnitEnabled)
    {
        final String listed = Files.exists(hostFile) ? read(hostFile).getProperty("roles") : null;
        return Arrays.stream(Role.values()).filter((role) -> null == listed ?
            isUnitEnabled.test("lockstep-" + name(role)) :
            List.of(listed.strip().split("\\s*,\\s*")).contains(name(role))).toList();
    }

    private static boolean hasEnabledUnit(final String unit)
    {
        return Files.isDirectory(Path.of("/run/systemd/system")) && 0 == Foreground.run(
            "systemctl", new ProcessBuilder("systemctl", "is-enabled", "--quiet", unit), TIMEOUT_MS);
    }

    /** An installed role is checked as its service runs: with its user, its Java and its heap. */
    private static ProcessBuilder check(final Role role, final Path config)
    {
        final SourceTree sources = SourceTree.find();
        final Path script = Path.of(System.getProperty("lockstep.home", ""), "bin", "run").toAbsolutePath();
        final List<String> arguments = List.of(Preflight.OPTION + config);
        if (!Files.isExecutable(script))
        {
            return new ProcessBuilder(fromCheckout(sources, role, arguments)).inheritIO();
        }
        final List<String> command = new ArrayList<>(List.of(script.toString(), name(role)));
        command.addAll(arguments);
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        if (config.startsWith(INSTALLED))
        {
            if (Files.isReadable(SERVICE_ENVIRONMENT))
            {
                read(SERVICE_ENVIRONMENT).forEach((key, value) ->
                    builder.environment().put("" + key, value.toString().strip().replaceAll("^[\"']|[\"']$", "")));
            }
            // Disable class-data sharing. An archive of the few classes that the check loads would replace the
            // service's archive.
            builder.environment().remove("LOCKSTEP_CLASSES");
            if ("root".equals(System.getProperty("user.name")) && hasServiceUser())
            {
                command.addAll(0, List.of(
                    "setpriv", "--reuid", SERVICE_USER, "--regid", SERVICE_USER, "--init-groups", "--"));
                builder.directory(new File("/"));
            }
        }
        return builder;
    }

    private static boolean hasServiceUser()
    {
        try
        {
            INSTALLED.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(SERVICE_USER);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    private static List<String> fromCheckout(final SourceTree sources, final Role role, final List<String> arguments)
    {
        return switch (role)
        {
            case NODE -> ToolCommandFactory.node(sources, "io.lockstep.node.ExchangeNode", arguments);
            case STANDBY -> ToolCommandFactory.node(sources, "io.lockstep.node.standby.StandbyProcess", arguments);
            case GATEWAY -> ToolCommandFactory.gateway(sources, "io.lockstep.gateway.GatewayServer", arguments);
            case FEED -> ToolCommandFactory.gateway(sources, "io.lockstep.gateway.feed.FeedServer", arguments);
            case BRIDGE -> ToolCommandFactory.settlement(sources, "io.lockstep.settlement.SettlementBridge", arguments);
        };
    }

    private static String name(final Role role)
    {
        return role.name().toLowerCase(Locale.ROOT);
    }

    private static Properties read(final Path file)
    {
        try (Reader reader = Files.newBufferedReader(file))
        {
            final Properties properties = new Properties();
            properties.load(reader);
            return properties;
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read " + file + "; run this command with sudo", ex);
        }
    }
}
