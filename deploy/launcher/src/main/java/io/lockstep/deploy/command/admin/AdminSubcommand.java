package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** Runs one {@link AdminRoute}: it turns the arguments into a request, and prints the response. */
final class AdminSubcommand implements Callable<Integer>
{
    private static final long DEFAULT_LIMIT = 100;
    private static final String OUT = "--out";
    private static final String DRY_RUN = "--dry-run";
    private static final String FEATURE_LEVEL = "feature-level";
    private static final Set<String> STAFF = Set.of("ADMIN", "CASHIER", "SUPPORT");
    private static final String ROUTE_SIGNATURE = "requireRouteSignature";
    private static final AdminArgument CURSOR =
        AdminArgument.of("cursor", "[--cursor CURSOR]", "Go on where an earlier list ended.");

    private final Map<AdminArgument, ArgSpec> arguments = new LinkedHashMap<>();
    private final AdminCommand parent;
    private final AdminRoute route;
    private CommandSpec spec;

    private AdminSubcommand(final AdminCommand parent, final AdminRoute route)
    {
        this.parent = parent;
        this.route = route;
    }

    static CommandSpec specOf(final AdminCommand parent, final AdminRoute route)
    {
        final AdminSubcommand command = new AdminSubcommand(parent, route);
        final CommandSpec spec = CommandSpec.wrapWithoutInspection(command).name(route.name);
        command.spec = spec;
        spec.usageMessage().description(route.description).sortOptions(false).sortSynopsis(false);
        route.arguments.forEach(command::add);
        if (route.isChange())
        {
            command.add(AdminArgument.of("reason", route.needsReason ? "--reason TEXT" : "[--reason TEXT]",
                "For the audit trail; at most 128 bytes."));
        }
        if (route.isPaged)
        {
            spec.addOption(OptionSpec.builder("--limit").type(Long.class).paramLabel("N")
                .description("At most so many items. Default: " + DEFAULT_LIMIT).build());
            spec.addOption(OptionSpec.builder("--all").type(Boolean.class).arity("0")
                .description("All items, however many.").build());
            command.add(CURSOR);
        }
        if (route.returnsSecret)
        {
            spec.addOption(OptionSpec.builder(OUT).type(Path.class).paramLabel("FILE")
                .description("Write the key and its secret to a new file, and do not show the secret.").build());
        }
        if (FEATURE_LEVEL.equals(route.name))
        {
            spec.addOption(OptionSpec.builder(DRY_RUN).type(Boolean.class).arity("0")
                .description("Only list the programs to upgrade, and check the nodes.").build());
        }
        return spec;
    }

    private void add(final AdminArgument argument)
    {
        arguments.put(argument, argument.toSpec());
        spec.add(arguments.get(argument));
    }

    @Override
    public Integer call()
    {
        final Map<String, String> parameters = new LinkedHashMap<>(route.fixedParameters);
        arguments.forEach((argument, given) ->
        {
            final Object value = given.getValue();
            if (null != value)
            {
                parameters.put(argument.parameter(), convert(argument, value.toString()));
            }
        });
        if (FEATURE_LEVEL.equals(route.name))
        {
            final List<SystemStatus.Entry> processes = parent.processes();
            FeatureLevelGuard.check(parameters.get("featureLevel"), processes, spec.commandLine().getErr());
            parent.defaultsOf(processes).printRemaining(spec.commandLine().getErr());
            if (null != spec.findOption(DRY_RUN).getValue())
            {
                return ExitCode.OK;
            }
        }
        final long limit = route.isPaged ? limit() : 0;
        final Path keyFile = route.returnsSecret ? newKeyFile() : null;

        return parent.run(spec.commandLine(), route, (client) -> route.isPaged ?
            client.pages(route.path, parameters, limit) :
            withSecretIn(keyFile, client.send(route.method, route.path, withKeyDefaults(client, parameters))));
    }

    /**
     * Makes a new staff key require route signatures if the gateway is configured for strict staff keys. This is done
     * here because the route itself keeps its released default. A key that also trades is left alone, because it must
     * work with Binance's clients.
     */
    private Map<String, String> withKeyDefaults(final AdminClient client, final Map<String, String> parameters)
        throws AdminClient.Failure
    {
        if (!"create-key".equals(route.name) || parameters.containsKey(ROUTE_SIGNATURE) ||
            !STAFF.containsAll(List.of(parameters.get("permissions").strip().split("\\s*,\\s*"))))
        {
            return parameters;
        }
        if (client.hasStrictStaffKeys())
        {
            parameters.put(ROUTE_SIGNATURE, "true");
        }
        else
        {
            spec.commandLine().getErr().println("lockstep: warning: this key's plain signatures are valid on any " +
                "route; add --require-route-signature true, or give the gateways api.keys.strict.staff=true");
        }
        return parameters;
    }

    private String convert(final AdminArgument argument, final String text)
    {
        try
        {
            return argument.convert(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), AdminPrinter.escape(ex.getMessage()));
        }
    }

    private long limit()
    {
        final Long limit = spec.findOption("--limit").getValue();
        final boolean isAll = null != spec.findOption("--all").getValue();
        if (null != limit && (limit < 1 || isAll))
        {
            throw new ParameterException(
                spec.commandLine(), isAll ? "give --limit or --all" : "--limit: must be at least 1, not " + limit);
        }
        return isAll ? Long.MAX_VALUE : null == limit ? DEFAULT_LIMIT : limit;
    }

    /** Checks the file before the request, because a secret is sent only once. */
    private Path newKeyFile()
    {
        final Path given = spec.findOption(OUT).getValue();
        final Path file = null == given ? null : given.toAbsolutePath();
        if (null != file && (Files.exists(file) || !Files.isDirectory(file.getParent()) ||
            !Files.isWritable(file.getParent())))
        {
            throw new ParameterException(
                spec.commandLine(), OUT + ": must be a new file in a folder that you may write, not " + given);
        }
        return file;
    }

    private Object withSecretIn(final Path keyFile, final Object response)
    {
        final Map<String, Object> fields = Json.asObject(response);
        if (null != keyFile && fields.get("secret") instanceof String secret)
        {
            try
            {
                new ApiKey((String)fields.get("apiKey"), secret).write(keyFile);
                fields.remove("secret");
                fields.put("keyFile", keyFile.toString());
            }
            catch (final UncheckedIOException ex)
            {
                spec.commandLine().getErr().println("lockstep: " + ex.getMessage() + ", so its secret is shown");
            }
        }
        return response;
    }
}
