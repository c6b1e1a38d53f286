package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.DefaultsReport;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The {@code admin} command: the back office, through a gateway. {@link AdminRoutes} has its subcommands. */
@Command(
    name = "admin",
    sortOptions = false,
    description = "Look after customers, orders, money, markets and keys, through a gateway.",
    footer = {
        "",
        "Exit codes: 0 done, 1 rejected or failed, 2 usage error, 3 the change may or",
        "may not be made, 4 it waits for a second person, 5 the output is incomplete,",
        "6 no such account or order."})
public final class AdminCommand implements Runnable
{
    static final int FAILED = 1;
    static final int OUTCOME_UNKNOWN = 3;
    static final int AWAITS_APPROVAL = 4;
    static final int INCOMPLETE = 5;
    static final int NOT_FOUND = 6;

    @Spec
    private CommandSpec spec;

    @Option(names = "--json", scope = ScopeType.INHERIT, order = 100, description = "Print the gateway's JSON.")
    private boolean isJson;

    @Option(names = "--url", paramLabel = "URL", scope = ScopeType.INHERIT, order = 101,
        description = "The gateway, such as https://api.example.com. Default: that of the exchange.")
    private URI url;

    @Option(names = "--key-file", paramLabel = "FILE", scope = ScopeType.INHERIT, order = 102,
        description = "One line apiKey:secret. Default: the exchange's initial ADMIN key, or its CASHIER key.")
    private Path keyFile;

    @Option(names = "--dir", paramLabel = "DIR", scope = ScopeType.INHERIT, order = 103,
        description = "The instance directory of the local exchange, or the --dir of cluster init.")
    private Path dir;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, order = 104,
        description = "Show this help.")
    private boolean isHelp;

    /** The requests of one subcommand. */
    interface Requests
    {
        /** Returns the JSON to print. */
        Object sendWith(AdminClient client) throws AdminClient.Failure;
    }

    private AdminCommand()
    {
    }

    /** Builds the command with all its subcommands. */
    public static CommandLine create()
    {
        final AdminCommand admin = new AdminCommand();
        final CommandLine commandLine = new CommandLine(admin);
        for (final AdminRoute route : AdminRoutes.all())
        {
            commandLine.addSubcommand(route.name, new CommandLine(AdminSubcommand.specOf(admin, route)));
        }
        return commandLine;
    }

    @Override
    public void run()
    {
        throw new ParameterException(spec.commandLine(), "missing subcommand");
    }

    @Command(name = "request", description = "Sign and send a request to any route of the gateway.")
    int request(
        @Parameters(index = "0", paramLabel = "METHOD", description = "GET, POST, PUT or DELETE.") final String method,
        @Parameters(index = "1", paramLabel = "PATH", description = "Such as /api/v3/order.") final String path,
        @Parameters(index = "2..*", paramLabel = "NAME=VALUE",
        description = "The parameters, not encoded.") final Map<String, String> parameters)
    {
        final CommandLine command = spec.subcommands().get("request");
        if (!method.matches("GET|POST|PUT|DELETE") || !path.matches("(/[\\w.-]+)+"))
        {
            throw new ParameterException(command, "give GET, POST, PUT or DELETE, and a path without a query");
        }
        return run(
            command, new AdminRoute("request", method, path, ""),
            (client) -> client.send(method, path, null == parameters ? Map.of() : parameters));
    }

    /** Sends a subcommand's requests and prints their result. Returns the exit code. */
    int run(final CommandLine command, final AdminRoute route, final Requests requests)
    {
        final AdminPrinter printer = new AdminPrinter(command.getOut());
        final PrintWriter err = command.getErr();
        try
        {
            final Object response = requests.sendWith(connect(command, route));
            if (isJson)
            {
                printer.printJson(response);
            }
            else
            {
                printer.print(response, route.columns);
            }
            final Map<String, Object> fields = Json.asObject(response);
            if (!isJson && fields.get("next") instanceof String next)
            {
                err.println("more may follow: add --all, or --cursor " + AdminPrinter.escape(next));
            }
            if ("create-asset".equals(route.name) &&
                fields.get("code") instanceof String code && fields.get("scale") instanceof Long scale)
            {
                final AssetCapacity capacity = new AssetCapacity(code, scale.intValue());
                if (!isJson)
                {
                    capacity.print(err);
                }
                capacity.warnIfSmall(err);
            }
            if (fields.get("warning") instanceof String warning)
            {
                err.println("lockstep: warning: " + AdminPrinter.escape(warning));
            }
            if (fields.get("incomplete") instanceof String incomplete)
            {
                err.println("lockstep: " + AdminPrinter.escape(incomplete));
                return INCOMPLETE;
            }
            return CommandLine.ExitCode.OK;
        }
        catch (final AdminClient.Failure failure)
        {
            if (isJson && null != failure.body)
            {
                printer.printJson(failure.body);
            }
            err.println("lockstep: " + AdminPrinter.escape(route.explain(failure.getMessage())));
            return failure.exitCode;
        }
        finally
        {
            err.flush();
        }
    }

    /** The exchange's processes; none if only a gateway's URL is known. */
    List<SystemStatus.Entry> processes()
    {
        if (null != url && null == dir)
        {
            return List.of();
        }
        final Instance instance = InstanceOption.instanceIn(dir);
        final List<ClusterProcess> cluster = clusterProcesses();
        return cluster.isEmpty() && !instance.exists() ? List.of() : ClusterPoller.poll(cluster, instance).entries();
    }

    DefaultsReport defaultsOf(final List<SystemStatus.Entry> processes)
    {
        return DefaultsReport.poll(processes.isEmpty() ? List.of() : clusterProcesses(), processes);
    }

    private List<ClusterProcess> clusterProcesses()
    {
        return deployment() instanceof ClusterDeployment cluster ? cluster.processes() : List.of();
    }

    private Deployment deployment()
    {
        return Deployment.of(InstanceOption.instanceIn(dir));
    }

    private AdminClient connect(final CommandLine command, final AdminRoute route)
    {
        if (null != url && (null == url.getHost() || !List.of("http", "https").contains("" + url.getScheme()) ||
            !url.getPath().matches("/?")))
        {
            throw new ParameterException(command, "--url: must be http:// or https://, a host and a port, not " + url);
        }
        // The local exchange's key must not be offered to another gateway by accident.
        if (null != url && null == keyFile && null == dir)
        {
            throw new ParameterException(command, "--url needs --key-file");
        }
        final GatewayAddress gateway = null != url ? new GatewayAddress(url) : deployment().gateway();
        final String permission = route.path.startsWith("/api/v1/admin/") ? "ADMIN" : "CASHIER";
        try
        {
            return new AdminClient(gateway, null != keyFile ? ApiKey.read(keyFile) : deployment().apiKey(permission));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }
}
