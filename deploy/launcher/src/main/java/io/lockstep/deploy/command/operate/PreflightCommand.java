package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.preflight.Preflight;
import io.lockstep.preflight.ProcessPlan.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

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

    @Override
    public Integer call()
    {
        final List<Role> roles = null == roleName ?
            enabledRoles(INSTALLED.resolve("host.properties"), PreflightCommand::hasEnabledUnit) :
            Arrays.stream(Role.values()).filter((role) -> name(role).equals(roleName)).toList();
        if (roles.isEmpty())
        {
            throw usageError(null == roleName ?
                "no role is enabled on this host; name one, as in: lockstep preflight node [CONFIG]" :
                "ROLE: must be node, gateway, bridge, feed or standby, not " + roleName);
        }
        boolean hasFailed = false;
        for (final Role role : roles)
        {
            final Path config = null == file ? INSTALLED.resolve(name(role) + ".properties") : file.toAbsolutePath();
            out().println(name(role) + ", " + config);
            out().flush();
            hasFailed |= 0 != Foreground.run("the check of the " + name(role), check(role, config), TIMEOUT_MS);
        }
        return hasFailed ? Preflight.EXIT_FAILED : 0;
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
            // An archive of the few classes that the check loads would displace the service's.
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
