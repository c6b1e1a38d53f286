package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.ClusterRestorer;
import io.lockstep.deploy.hosts.HostRestorer;
import io.lockstep.deploy.hosts.RestoreProcedure;
import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.NodeInstaller;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.deploy.restore.TailPolicy;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.settings.Rule;
import io.lockstep.tools.roles.Placement;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The {@code restore} command: all steps for a local instance, a cluster or one of its hosts, or a single step. */
@Command(
    name = "restore",
    sortOptions = false,
    description = "Replace the exchange's data with a backup, start it closed, and list the changes that the backup " +
        "lacks. The earlier data is set aside, not deleted. After a crash, run the same command again.",
    footer = {
        "",
        "With the --dir of cluster init, it restores all hosts over ssh. FOLDER is then",
        "a path on one of them.",
        "",
        "Without ssh, run it as root on all hosts at the same time, and then open:",
        "  restore BACKUP      on one host; it prints the commands for the others",
        "  restore PREPARED    on each other node, and on the first bridge",
        "  restore --id ID     on each other host",
        "",
        "Without bundles, take these steps in order:",
        "  restore BACKUP --into PREPARED    once; copy PREPARED to each machine",
        "  stop gateways and feeds, then bridges, then nodes",
        "  restore PREPARED --node FILE      for each node; then start the nodes",
        "  restore PREPARED --bridge FILE    for one bridge",
        "  loss apply                        there; then start that bridge",
        "  restore PREPARED --gateway FILE   for each gateway",
        "  start the gateways and feeds, and open",
        "",
        "Exit codes: 0 done, 1 failure, 2 usage error, 3 corrections are open."})
public final class RestoreCommand extends InstanceCommand
{
    private static final long GATEWAY_PORT = 3001;
    private static final long BRIDGE_PORT = 3011;
    private static final String BRIDGE_FILES = " --config FILE --key-file FILE";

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
        description = "Instead of FOLDER, on an installed host that has neither a node nor the first bridge. With " +
            "the --dir of a cluster: start the further bridges.")
    private String id;

    @Option(names = "--old-data", paramLabel = "DIR",
        description = "Also list the lost changes in this copy of an old node's or standby's data.dir.")
    private List<Path> oldData = new ArrayList<>();

    @Option(names = "--review",
        description = "Stop before the corrections are applied. Of the hosts, only the first bridge's takes it.")
    private boolean isReview;

    @Option(names = "--host", paramLabel = "NAME",
        description = "With the --dir of a cluster: the host whose FOLDER is meant, if several have one.")
    private String sourceHost;

    @Option(names = "--without-host", paramLabel = "NAME",
        description = "With the --dir of a cluster: leave out a host that is down.")
    private List<String> leftOut = new ArrayList<>();

    /** Set by the operator's machine. */
    @Option(names = ClusterRestorer.UNTIL, hidden = true)
    private Goal until;

    @Parameters(paramLabel = "FOLDER", arity = "0..1",
        description = "A backup, a stopped node's data.dir, a prepared backup, or s3://BUCKET/PREFIX[/NAME]. On an " +
            "installed host, - reads a prepared backup from standard input, as a tar archive.")
    private Path folder;

    /** Writes a closed copy of a backup into a new directory. */
    static PreparedBackup prepare(
        final SourceTree sources, final Path backup, final Path target, final LogPoint before, final List<String> tail)
    {
        final List<String> command = ToolCommandFactory.node(
            sources, "io.lockstep.node.BackupPreparer", RestoreOptions.toolArguments(before, tail, backup, target));
        if (0 != Foreground.attached("restore", command))
        {
            throw new CommandFailure("the backup was not prepared, and no data has changed");
        }
        return PreparedBackup.open(target);
    }

    @Override
    public Integer call()
    {
        requireAtMostOne("--dir", "--into", "--node", "--bridge", "--gateway");
        requireAtMostOne("--id", "--into", "--node", "--bridge", "--gateway", "--host");
        requireAtMostOne("--review", "--into", "--node", "--bridge", "--gateway");
        requireAtMostOne("--before", "--node", "--bridge", "--gateway", "--id");
        requireAtMostOne("--old-data", "--into", "--node", "--gateway");
        final List<String> tail = options.tail(into);
        final boolean isWhole = Stream.of(into, node, bridge, gateway).allMatch(Objects::isNull);
        final boolean isHost = isWhole && HostRestorer.isMeant(instance());
        require(null == id != (null == folder), null == id ? "FOLDER: is missing" : "--id: cannot be used with FOLDER");
        require(null == id || id.matches("[\\dT-]{19}Z-\\p{XDigit}{8}"),
            "--id: must be like 2026-03-02T00-12-30Z-5f3a9c01, not " + id);
        final Progress progress = new Progress(System.out);
        if (isWhole && !isHost && !ClusterProcess.in(instance().dir()).isEmpty() &&
            deployment() instanceof ClusterDeployment cluster)
        {
            return restoreCluster(cluster, progress);
        }
        require(null == sourceHost && leftOut.isEmpty(),
            (null == sourceHost ? "--without-host" : "--host") + ": needs the --dir of cluster init");
        require(isHost || null == id && null == until,
            (null == id ? ClusterRestorer.UNTIL : "--id") + ": is for a host with a bundle");
        if (RemoteBackups.isRemote(folder))
        {
            fetch(isHost, tail, progress);
        }
        final boolean isPiped = isHost && Path.of("-").equals(folder);
        require(null == folder || isPiped || Files.isDirectory(folder), "FOLDER: " + folder + " is not a directory");
        require(null == options.before() || !isPiped && !PreparedBackup.isPrepared(folder),
            "--before: cannot be used with a prepared backup");
        LossCommand.requireOldData(oldData);
        if (isHost)
        {
            return restoreHost(HostRestorer.ofThisHost(progress), isPiped);
        }
        if (null != into)
        {
            final RestoreManifest manifest =
                prepare(SourceTree.find(), folder, into, options.before(), tail).manifest();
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
        else
        {
            return new LocalRestore(SourceTree.find(), instance(), progress)
                .run(folder, options.before(), oldData, isReview);
        }
        return 0;
    }

    private void fetch(final boolean isHost, final List<String> tail, final Progress progress)
    {
        require(Stream.of(node, bridge, gateway).allMatch(Objects::isNull),
            "FOLDER: is not prepared; do that once with --into");
        final Path parent;
        List<String> trimming = tail.contains("--tail") ? List.of() : tail;
        if (isHost)
        {
            // This creates the folder on a new host.
            trimming = HostRestorer.ofThisHost(progress).tailOptions();
            parent = Path.of(Placement.DATA);
        }
        else if (null == into)
        {
            // Fails unless the instance exists.
            instance().settings();
            parent = instance().dir();
            trimming = TailPolicy.of(instance());
        }
        else
        {
            parent = into.toAbsolutePath().getParent();
        }
        folder = RemoteBackups.fetch(folder, parent, null == options.before() ? trimming : List.of());
        progress.say("delete " + folder + " once the exchange is open, and the nodes have all older events");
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

    private int restoreCluster(final ClusterDeployment cluster, final Progress progress)
    {
        requireAtMostOne("--id", "--old-data");
        requireAtMostOne("--id", "--review");
        final ClusterRestorer restorer = new ClusterRestorer(cluster.processes(), leftOut, cluster::onHostOf, progress);
        if (null != id)
        {
            return restorer.resume(id, Goal.DONE).exitCode();
        }
        final ClusterRestorer.Result result = restorer.restore(
            new ClusterRestorer.Request(folder, sourceHost, options.before(), oldData),
            isReview ? Goal.RECORDED : Goal.SERVING);
        if (isReview)
        {
            progress.say(RestoreProcedure.REVIEW_ADVICE);
            return result.exitCode();
        }
        progress.say("restore " + result.id() + " is done, and the exchange is closed. Next:");
        if (0 != result.exitCode())
        {
            progress.say("  " + instance().command("loss status") + "    lists the open corrections");
        }
        progress.say("  " + instance().command("open"));
        if (restorer.hasFurtherBridges())
        {
            progress.say("  " + instance().command("restore --id " + result.id()) + "    starts the other bridges");
        }
        leftOut.forEach((host) -> progress.say("keep " + host + " away from the nodes until it has had this restore"));
        return result.exitCode();
    }

    private int restoreHost(final HostRestorer host, final boolean isPiped)
    {
        if (!host.isRecorder() && (isReview || !oldData.isEmpty()))
        {
            throw new UsageFailure((isReview ? "--review" : "--old-data") + ": is only for the first bridge's host");
        }
        if (null != until && !isPiped)
        {
            exitAtEndOfInput();
        }
        final Goal goal = Objects.requireNonNullElse(until, isReview ? Goal.RECORDED : Goal.DONE);
        if (null != id)
        {
            return host.restore(id, null, oldData, goal);
        }
        final PreparedBackup prepared = isPiped ? host.receive() : prepareOn(host);
        if (Goal.PREPARED == goal)
        {
            System.out.println(ClusterRestorer.report(prepared));
            return 0;
        }
        return host.restore(prepared.manifest().id(), prepared.folder(), oldData, goal);
    }

    private PreparedBackup prepareOn(final HostRestorer host)
    {
        final Path source = folder.toAbsolutePath().normalize();
        if (PreparedBackup.isPrepared(source))
        {
            return PreparedBackup.open(source);
        }
        final PreparedBackup prepared = host.prepare(source, options.before());
        if (null == until)
        {
            host.announce(prepared);
        }
        return prepared;
    }

    /**
     * Exits when standard input closes, because sshd sends no signal to a command without a terminal. A command that
     * outlived its connection would race with the operator's retry.
     */
    private static void exitAtEndOfInput()
    {
        Threads.daemon("hang-up", () ->
        {
            UncheckedIo.run(() -> System.in.transferTo(OutputStream.nullOutputStream()));
            System.exit(1);
        }).start();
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
        BridgeRestore.run(properties, new PreparedBackup(folder, manifest), true, oldData, options.lastSeq, progress);
        options.advise(progress, "Next: run " + LauncherScript.command() + " loss apply" + BRIDGE_FILES +
            ". Then start the bridge, and run for each gateway: " + step(folder, "--gateway"));
    }

    private void restoreGateway(
        final RestoreManifest manifest, final ProcessProperties properties, final Progress progress)
    {
        properties.requireStopped("gateway", GATEWAY_PORT);
        GatewayModelMover.setAside(GatewayModelMover.modelFile(properties), manifest.id(), progress);
        // Until the corrections are applied, a gateway would serve keys that were revoked after the backup.
        progress.say("Next: do the same for the other gateways. Once loss apply has run, start the gateways and " +
            "feeds, and run on the bridge's machine: " + LauncherScript.command() + " open" + BRIDGE_FILES);
    }

    private static String step(final Path prepared, final String option)
    {
        return LauncherScript.command() + " restore " + ShellQuoter.of(prepared.toString()) + " " + option + " FILE";
    }
}
