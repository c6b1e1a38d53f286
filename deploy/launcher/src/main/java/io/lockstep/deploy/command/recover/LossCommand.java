package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.deploy.command.BridgeTools;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code loss} command: runs the bridge's tool for the changes that a restore has lost. */
@Command(
    name = "loss",
    description = "After a restore: record what the journal, the stores and the event archive know beyond the " +
        "backup, and correct the closed exchange.",
    footer = {"", "Exit codes: 3 while corrections are open, 4 when there is no record."})
public final class LossCommand extends BaseCommand
{
    /** The exit code while corrections are open. */
    public static final int OPEN = 3;
    /** The exit code of the check that the cluster has lost nothing since the record. */
    static final int LOST_AGAIN = 5;
    static final String RECORD = "the first bridge keeps the record of the changes that a restore has lost";

    /** Picocli mixin for the operator's name. */
    static final class NameOption
    {
        @Option(names = "--by", paramLabel = "NAME", defaultValue = "${sys:user.name}",
            description = "Who is recorded as responsible. Default: your user name")
        private String name;
    }

    @Command(name = "record", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Record what the sources hold beyond the restored cluster. A second run adds only what is new.")
    @RunsOnHost(role = Role.BRIDGE, reason = RECORD, writesData = true)
    int record(
        @Mixin final BridgeOption bridge,
        @Option(names = "--shared-seq", paramLabel = "N",
            description = "The backup's last event. Needed if no source has the event after it.") final Long sharedSeq,
        @Option(names = "--sources", paramLabel = "LIST", defaultValue = "journal,kafka,cql,archive",
            description = "Default: ${DEFAULT-VALUE}") final String sources,
        @Option(names = "--journal", paramLabel = "DIR", split = ",",
            description = "Copies of other bridges' journal.dir.") final List<Path> journals,
        @Option(names = "--old-data", paramLabel = "DIR",
            description = "A copy of an old node's or standby's data.dir.") final List<Path> oldData)
    {
        final List<String> arguments = new ArrayList<>(List.of("--sources", sources));
        if (null != sharedSeq)
        {
            arguments.addAll(List.of("--shared-seq", sharedSeq.toString()));
        }
        if (null != journals)
        {
            arguments.add("--journal");
            arguments.add(journals.stream().map(Path::toString).collect(Collectors.joining(",")));
        }
        return runRecord(bridge.file(), arguments, null == oldData ? List.of() : oldData);
    }

    static void requireOldData(final List<Path> oldData)
    {
        oldData.stream().filter((dir) -> !NodeDataCopier.hasRecordings(dir)).findFirst().ifPresent((dir) ->
        {
            throw new UsageFailure("--old-data: must be a node's or a standby's data.dir, not " + dir);
        });
    }

    /**
     * A standby's copy of the events lags its copy of the log, so its log is replayed into a temporary folder to
     * regenerate them.
     */
    static int runRecord(final Path bridge, final List<String> options, final List<Path> oldData)
    {
        requireOldData(oldData);
        final List<String> arguments = new ArrayList<>(options);
        final Path scratch = UncheckedIo.get(() -> Files.createTempDirectory("replayed-"));
        try
        {
            for (final Path dir : oldData)
            {
                arguments.add("--old-data=" + dir);
                final Path replica = dir.endsWith(NodeDataCopier.REPLICA) ? dir : dir.resolve(NodeDataCopier.REPLICA);
                if (Files.isDirectory(replica))
                {
                    // A failed replay leaves no folder, so the record names it as a source that was not read.
                    final Path replayed = scratch.resolve("standby-" + oldData.indexOf(dir));
                    Foreground.attached("replay", ToolCommandFactory.node(SourceTree.find(),
                        "io.lockstep.node.ReplicaReplayer", List.of(replica.toString(), replayed.toString())));
                    arguments.add("--old-data=" + replayed);
                }
            }
            return run(bridge, "record", arguments.toArray(String[]::new));
        }
        finally
        {
            DirectoryTree.delete(scratch);
        }
    }

    @Command(name = "status", mixinStandardHelpOptions = true, description = "List the open corrections.")
    @RunsOnHost(role = Role.BRIDGE, reason = RECORD, writesData = true)
    int status(@Mixin final BridgeOption bridge)
    {
        return run(bridge.file(), "status");
    }

    @Command(name = "apply", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Apply the open corrections to the closed exchange. One that fails stays open.")
    @RunsOnHost(role = Role.BRIDGE, reason = RECORD)
    int apply(
        @Mixin final BridgeOption bridge,
        @Option(names = "--key-file", paramLabel = "FILE",
            description = "With --config: the key of a principal with the roles ADMIN and CASHIER.") final Path keyFile,
        @Mixin final NameOption by)
    {
        require(null != keyFile || null != bridge.deployment(), "--key-file: must be given with --config");
        final Path key = null == keyFile ? bridge.deployment().adminKeyFile() : keyFile;
        return run(bridge.file(), "apply", key.toString(), "--by", by.name);
    }

    @Command(name = "waive", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Close corrections without applying them. The reason is recorded.")
    @RunsOnHost(role = Role.BRIDGE, reason = RECORD, writesData = true)
    int waive(
        @Mixin final BridgeOption bridge,
        @Parameters(paramLabel = "ID", arity = "1..*", description = "As status shows it, or all.")
        final List<String> ids,
        @Option(names = "--reason", paramLabel = "TEXT", required = true) final String reason,
        @Mixin final NameOption by)
    {
        return run(bridge.file(), "waive",
            Stream.concat(Stream.of("--by", by.name, "--reason", reason), ids.stream()).toArray(String[]::new));
    }

    @Command(name = "realign", mixinStandardHelpOptions = true,
        description = "Have the bridge rebuild Kafka's topics and the CQL store, once a record lists what they lose.")
    @RunsOnHost(role = Role.BRIDGE, reason = RECORD, writesData = true)
    int realign(
        @Mixin final BridgeOption bridge,
        @Option(names = "--again", description = "Also if it was done before, as after a sink has rejected it.")
        final boolean isAgain)
    {
        return isAgain ? run(bridge.file(), "realign", "--again") : run(bridge.file(), "realign");
    }

    /** Runs the bridge's tool with this process's output, and returns its exit code. */
    public static int run(final Path bridgeProperties, final String verb, final String... more)
    {
        return BridgeTools.run("io.lockstep.settlement.loss.LossTool",
            Stream.concat(Stream.of(verb, bridgeProperties.toString()), Stream.of(more)).toArray(String[]::new));
    }
}
