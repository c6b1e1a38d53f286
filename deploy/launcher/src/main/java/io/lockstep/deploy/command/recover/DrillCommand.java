package io.lockstep.deploy.command.recover;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.demo.CheckReporter;
import io.lockstep.deploy.demo.LocalSmokeTarget;
import io.lockstep.deploy.demo.SmokeScenario;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.tools.BlockingClient;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The {@code drill} command: proves that a backup is restorable by starting a temporary exchange from it. */
@Command(
    name = "drill",
    sortOptions = false,
    description = "Test a backup: verify the hash chain of its events, restore it into three temporary nodes and a " +
        "gateway, on free ports, and match two orders. The backup is not modified. Needs free disk space of four " +
        "times its size, or five from S3.",
    footer = {"", "Exit codes: 0 the backup is intact and trades, 1 failure, 2 usage error."})
public final class DrillCommand extends BaseCommand implements Callable<Integer>
{
    private static final int MAX_ASSET_ID = 4_096;

    @Parameters(paramLabel = "FOLDER", description = "A backup, the directory that backup --keep writes to, or " +
        "s3://BUCKET/PREFIX[/NAME]. Of several backups, the newest is tested.")
    private Path folder;

    @Override
    public Integer call()
    {
        folder = newestIn(folder);
        for (final String part : NodeDataCopier.FOLDERS)
        {
            require(RemoteBackups.isRemote(folder) || Files.isDirectory(folder.resolve(part)),
                "FOLDER: " + folder + " is not a backup: missing subdirectory " + part);
        }
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(sources.defaultInstanceDir().resolveSibling("drill"));
        final TemporaryExchange own = new TemporaryExchange(sources, instance);
        final Progress progress = new Progress(System.out);
        progress.say("starting an exchange from " + folder + "; log: " + own.log());
        return own.use(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST),
            (exchange) -> check(instance, exchange, progress)) ? 0 : 1;
    }

    /** Takes the newest backup of a folder that {@code backup --keep} writes to. Any other path stays as it is. */
    static Path newestIn(final Path path)
    {
        if (!Files.isDirectory(path) || NodeDataCopier.hasRecordings(path))
        {
            return path;
        }
        return UncheckedIo.list(path).stream()
            .filter((backup) -> backup.getFileName().toString().matches("[\\dT-]+Z"))
            .max(Comparator.naturalOrder()).orElse(path);
    }

    private boolean check(final Instance instance, final LocalExchange exchange, final Progress progress)
    {
        final List<String> nodes = List.of(Instance.node(0), Instance.node(1), Instance.node(2));
        final Path backup =
            RemoteBackups.isRemote(folder) ? RemoteBackups.fetch(folder, instance.dir(), List.of()) : folder;
        if (0 != Foreground.attached("drill", ToolCommandFactory.node(
            SourceTree.find(), RemoteBackups.READER, List.of("check", backup.toAbsolutePath().toString()))))
        {
            throw new CommandFailure(folder + " is damaged. Other backups may share the damaged file, so take a new " +
                "one with: backup --keep N --recheck");
        }
        final PreparedBackup prepared =
            RestoreCommand.prepare(SourceTree.find(), backup, instance.prepared(), null, List.of());
        nodes.forEach((node) -> prepared.copyTo(instance.data(node), progress::say));
        exchange.up(Set.copyOf(nodes));
        progress.say("the nodes are restored up to eventSeq " + prepared.manifest().lastCommonEventSeq());
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            // If the exchange stays closed, the orders below fail.
            if (RejectCode.UNAUTHORISED == client.send(ExchangeCommands::openExchange).rejectCode())
            {
                progress.say("removing the approval rules from this copy");
                removeRules(client, UncheckedIo.get(() -> RestoreToken.read(prepared.folder())).orElseThrow());
                client.send(ExchangeCommands::openExchange);
            }
            client.send((commands) -> commands.setPayoutFence(false));
        }
        exchange.up(Set.of(Instance.GATEWAY));
        final CheckReporter checks = new CheckReporter(System.out);
        new SmokeScenario(checks, new LocalSmokeTarget(instance, exchange)).run();
        final boolean isPassed = checks.summary();
        progress.say("stopping the temporary exchange");
        return isPassed;
    }

    /**
     * Removes the approval rules, under which the drill's own commands would wait for a second approver. It tries every
     * asset id, because no command lists the assets.
     */
    private static void removeRules(final BlockingClient client, final RestoreToken token)
    {
        final long none = ExchangeCommands.NO_THRESHOLD;
        client.send((commands) -> commands.claimRestore(token));
        IntStream.rangeClosed(1, MAX_ASSET_ID)
            .filter((assetId) -> correct(client, (commands) -> commands.setApprovalRule(assetId, none, none)))
            .forEach((assetId) -> correct(client, (commands) -> commands.setTransferRule(assetId, none, none)));
    }

    private static boolean correct(final BlockingClient client, final ToLongFunction<ExchangeCommands> command)
    {
        return client.send((commands) -> commands.attributed("drill", "restore: drill", command)).applied();
    }
}
