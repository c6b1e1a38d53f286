package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.HostRestorer;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.NodeInstaller;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.settings.Rule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The {@code restore} command: all steps for a local instance or an installed host, or a single step. */
@Command(
    name = "restore",
    sortOptions = false,
    description = "Replace the exchange's data with a backup, start it closed, and list the changes that the backup " +
        "lacks. The earlier data is set aside, not deleted. After a crash, run the same command again.",
    footer = {
        "",
        "On installed hosts, run it as root, on all at the same time, and then open:",
        "  restore BACKUP      on one host; it prints the commands for the others",
        "  restore PREPARED    on each other node, and on the first bridge",
        "  restore --id ID     on each other host",
        "",
        "Without bundles, stop gateways and feeds, then bridges, then nodes.",
        "Run these steps in order:",
        "  restore BACKUP --into PREPARED    once; copy PREPARED to each machine",
        "  restore PREPARED --node FILE      for each node; then start the nodes",
        "  restore PREPARED --bridge FILE    for one bridge; then start it",
        "  restore PREPARED --gateway FILE   for each gateway; leave it stopped",
        "",
        "Afterwards: loss apply, start the gateways and feeds, and open.",
        "",
        "Exit codes: 0 done, 1 failure, 2 usage error, 3 corrections are open."})
public final class RestoreCommand extends InstanceCommand
{
    private static final long GATEWAY_PORT = 3001;
    private static final long BRIDGE_PORT = 3011;

    @Option(names = "--into", paramLabel = "PREPARED",
        description = "Only write a closed copy of the backup into this new directory.")
    private Path into;

    @Option(names = "--node", paramLabel = "FILE",
        description = "Install the prepared backup for the stopped node with this properties file.")
    private Path node;

    @Option(names = "--bridge", paramLabel = "FILE",
        description = "Record the lost changes for the stopped bridge with this properties file, and have it " +
            "rebuild the stores. The restored nodes and the stores must be running.")
    private Path bridge;

    @Option(names = "--gateway", paramLabel = "FILE",
        description = "Set aside the model file of the stopped gateway with this properties file.")
    private Path gateway;

    @Mixin
    private RestoreOptions options;

    @Option(names = "--id", paramLabel = "ID",
        description = "Instead of FOLDER, on an installed host that has neither a node nor the first bridge.")
    private String id;

    @Option(names = "--old-data", paramLabel = "DIR",
        description = "Also list the lost changes in this copy of an old node's or standby's data.dir.")
    private List<Path> oldData = new ArrayList<>();

    @Option(names = "--review", description = "On the first bridge's host: stop before the corrections are applied.")
    private boolean isReview;

    @Parameters(paramLabel = "FOLDER", arity = "0..1",
        description = "A backup, a stopped node's data.dir, or a prepared backup. On an installed host, - reads a " +
            "prepared backup from standard input, as a tar archive.")
    private Path folder;

    /** Writes a closed copy of a backup into a new directory. */
    static PreparedBackup prepare(final SourceTree sources, final Path backup, final Path target, final LogPoint before)
    {
        final List<String> command = ToolCommandFactory.node(
            sources, "io.lockstep.node.BackupPreparer", RestoreOptions.toolArguments(before, backup, target));
        if (0 != Foreground.attached("restore", command))
        {
            throw new CommandFailure("the backup was not prepared, and no data has changed");
        }
        return PreparedBackup.open(target);
    }

    @Override
    public Integer call()
    {
        requireAtMostOne("--dir", "--into", "--node", "--bridge", "--gateway", "--id");
        requireAtMostOne("--before", "--node", "--bridge", "--gateway", "--id");
        requireAtMostOne("--old-data", "--into", "--node", "--gateway");
        final boolean isHost =
            Stream.of(into, node, bridge, gateway).allMatch(Objects::isNull) && HostRestorer.isMeant(instance());
        require(null == id != (null == folder), null == id ? "FOLDER: is missing" : "--id: cannot be used with FOLDER");
        require(isHost || null == id && !isReview, (isReview ? "--review" : "--id") + ": is for a host with a bundle");
        require(null == id || id.matches("[\\dT-]{19}Z-\\p{XDigit}{8}"),
            "--id: must be like 2026-03-02T00-12-30Z-5f3a9c01, not " + id);
        final boolean isPiped = isHost && Path.of("-").equals(folder);
        require(null == folder || isPiped || Files.isDirectory(folder), "FOLDER: " + folder + " is not a directory");
        require(null == options.before() || !isPiped && !PreparedBackup.isPrepared(folder),
            "--before: cannot be used with a prepared backup");
        LossCommand.requireOldData(oldData);
        final Progress progress = new Progress(System.out);
        if (isHost)
        {
            return restoreHost(HostRestorer.ofThisHost(progress), isPiped);
        }
        if (null != into)
        {
            final RestoreManifest manifest = prepare(SourceTree.find(), folder, into, options.before()).manifest();
            options.advise(progress,
                "prepared restore " + manifest.id() + ". Next: copy " + into + " to each machine. Stop the " +
                "gateways and feeds, then the bridges, then the nodes. Run for each node: " + step(into, "--node"));
        }
        else if (null != node)
        {
            restoreNode(prepared(), new ProcessProperties(node), progress);
        }
        else if (null != bridge)
        {
            restoreBridge(prepared().manifest(), new ProcessProperties(bridge), progress);
        }
        else if (null != gateway)
        {
            restoreGateway(prepared().manifest(), new ProcessProperties(gateway), progress);
        }
        else if (!ClusterProcess.in(instance().dir()).isEmpty())
        {
            throw new CommandFailure("run this command with sudo on the host that has the backup, because each host " +
                "replaces its own data. It prints the commands for the other hosts");
        }
        else
        {
            new LocalRestore(SourceTree.find(), instance(), progress).run(folder, options.before(), oldData);
        }
        return 0;
    }

    private void requireAtMostOne(final String... names)
    {
        final List<String> given =
            Stream.of(names).filter(spec.commandLine().getParseResult()::hasMatchedOption).toList();
        if (given.size() > 1)
        {
            throw usageError(given.get(0) + ": cannot be used with " + given.get(1));
        }
    }

    private int restoreHost(final HostRestorer host, final boolean isPiped)
    {
        if (null != id)
        {
            return host.restore(id, null, oldData, isReview);
        }
        final Path source = folder.toAbsolutePath().normalize();
        final PreparedBackup prepared = isPiped ? host.receive() :
            PreparedBackup.isPrepared(source) ? PreparedBackup.open(source) : host.prepare(source, options.before());
        return host.restore(prepared.manifest().id(), prepared.folder(), oldData, isReview);
    }

    private PreparedBackup prepared()
    {
        if (!PreparedBackup.isPrepared(folder))
        {
            throw usageError("FOLDER: " + folder + " is not prepared; do that once " +
                "for all machines with: " + LauncherScript.command() + " restore BACKUP --into PREPARED");
        }
        return PreparedBackup.open(folder);
    }

    private void restoreNode(final PreparedBackup prepared, final ProcessProperties properties, final Progress progress)
    {
        new NodeInstaller(properties.requireOwn("data.dir", properties.get("data.dir", Rule.path())), progress)
            .install(prepared);
        options.advise(progress,
            "Next: do the same for the other nodes, start all, and run: " + step(folder, "--bridge"));
    }

    private void restoreBridge(
        final RestoreManifest manifest, final ProcessProperties properties, final Progress progress)
    {
        properties.requireStopped("bridge", BRIDGE_PORT);
        final String running = ClusterAccess.restoreId(ClusterAccess.leaderStatus(properties));
        if (!manifest.id().equals(running))
        {
            throw new CommandFailure("the running nodes do not have restore " + manifest.id() +
                "; first run for each: " + step(folder, "--node"));
        }
        BridgeRestore.run(properties, new PreparedBackup(folder, manifest), true, oldData, progress);
        options.advise(progress, "Next: start the bridge, and run for each gateway: " + step(folder, "--gateway"));
    }

    private void restoreGateway(
        final RestoreManifest manifest, final ProcessProperties properties, final Progress progress)
    {
        properties.requireStopped("gateway", GATEWAY_PORT);
        GatewayModelMover.setAside(GatewayModelMover.modelFile(properties), manifest.id(), progress);
        // Until the corrections are applied, a gateway would serve keys that were revoked after the backup.
        final String files = " --config FILE --key-file FILE";
        progress.say("Next: do the same for the other gateways, and leave all stopped. Run on the bridge's machine: " +
            LauncherScript.command() + " loss apply" + files + ". Then start the gateways and feeds, and run: " +
            LauncherScript.command() + " open" + files);
    }

    private static String step(final Path prepared, final String option)
    {
        return LauncherScript.command() + " restore " + ShellQuoter.of(prepared.toString()) + " " + option + " FILE";
    }
}
