package io.lockstep.deploy.command;

import io.lockstep.deploy.process.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code check-stores} command: runs the bridge's Kafka and CQL checks and returns their exit code. */
@Command(
    name = "check-stores",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Try every feature of Kafka and the database that the exchange relies on, as the bridge's user, in " +
        "scratch topics and tables that are removed again. Exits 1 when a check fails, and 2 when a store could not " +
        "be checked.",
    footer = {"", "Example: deploy/lockstep check-stores /etc/lockstep/bridge.properties"})
public final class CheckStoresCommand extends SettlementTool
{
    private static final int EXIT_NOT_CHECKED = 2;

    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Parameters(paramLabel = "CONFIG", arity = "0..1",
        description = "A bridge's properties file, which names the stores. Default: that of the local instance")
    private Path file;

    @Option(names = "--only", paramLabel = "STORE", description = "Check one store: cql or kafka.")
    private String only;

    CheckStoresCommand()
    {
    }

    @Override
    public Integer call()
    {
        final List<String> arguments = new ArrayList<>(null == only ? List.of() : List.of("--only", only));
        try
        {
            arguments.add(null == file ? configuration(instanceOption.instance()) : file.toString());
        }
        catch (final CommandFailure ex)
        {
            spec.commandLine().getErr().println(ex.getMessage() + "; or name a bridge's properties file");
            return EXIT_NOT_CHECKED;
        }
        return run("io.lockstep.settlement.check.CheckStores", arguments.toArray(String[]::new));
    }
}
