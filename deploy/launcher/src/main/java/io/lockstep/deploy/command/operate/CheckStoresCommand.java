package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BridgeTools;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@code check-stores} command: runs the bridge's Kafka and CQL checks and returns their exit code. */
@Command(
    name = "check-stores",
    sortOptions = false,
    description = "Test each Kafka and CQL feature that the bridge relies on, with the bridge's credentials, in " +
        "temporary topics and tables. Exit code 1 if a check fails, 2 if a store could not be checked.",
    footer = {"", "Example: deploy/lockstep check-stores /etc/lockstep/bridge.properties"})
public final class CheckStoresCommand extends InstanceCommand
{
    private static final int EXIT_NOT_CHECKED = 2;

    @Parameters(paramLabel = "CONFIG", arity = "0..1",
        description = "A bridge's properties file, which names the stores. Default: the exchange's")
    private Path file;

    @Option(names = "--only", paramLabel = "STORE", description = "Check one store: cql or kafka.")
    private String only;

    @Override
    public Integer call()
    {
        final List<String> arguments = new ArrayList<>(null == only ? List.of() : List.of("--only", only));
        try
        {
            arguments.add(null == file ? deployment().bridgeSettings().toString() : file.toString());
        }
        catch (final CommandFailure ex)
        {
            err().println(ex.getMessage() + "; or pass a bridge's properties file");
            return EXIT_NOT_CHECKED;
        }
        return BridgeTools.run("io.lockstep.settlement.check.CheckStores", arguments.toArray(String[]::new));
    }
}
