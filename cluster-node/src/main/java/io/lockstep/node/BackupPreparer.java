package io.lockstep.node;

import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.feature.Feature;
import io.lockstep.node.storage.DataDirLock;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.FatalEntryException;
import io.lockstep.service.PreparingService;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.ingress.LoggedCommand;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.settings.SettingsException;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * Turns a backup into a {@link PreparedBackup}. The exchange is closed on an {@link IsolatedNode}, so the nodes that
 * start from the result are closed before any client can reach them.
 */
@Command(name = "BackupPreparer", mixinStandardHelpOptions = true,
    description = "Copies a backup into a new folder, and closes the exchange in the copy.")
public final class BackupPreparer implements Runnable
{
    /** Marks an unfinished target as ours, so that no other folder of that name is deleted. */
    private static final String WORK_MARK = "preparing";

    @Parameters(paramLabel = "BACKUP")
    private Path from;

    @Parameters(paramLabel = "TARGET")
    private Path into;

    @Option(names = "--before", paramLabel = "POSITION", description = "Ends the log before this command.")
    private String point;

    @Mixin
    private TailOptions tail;

    private BackupPreparer()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new BackupPreparer(), (ex) -> System.err.println(ex.getMessage())).execute(args));
    }

    @Override
    public void run()
    {
        prepare(from, into, null == point ? null : LogPoint.parse(point), tail, System.out::println);
    }

    /** Prepares a backup with its whole log. */
    public static RestoreManifest prepare(final Path backup, final Path target, final Consumer<String> progress)
    {
        return prepare(backup, target, null, progress);
    }

    /**
     * Prepares a backup. The target appears only when it is complete, so a crashed call can be repeated.
     *
     * @param backup a backup, or the data directory of a stopped node; it is only read.
     * @param target must not exist.
     * @param before the first command to leave out, which is barred too; null for none.
     * @throws SettingsException if a folder is unfit.
     * @throws IllegalStateException if no node can start from the backup.
     */
    public static RestoreManifest prepare(
        final Path backup, final Path target, final LogPoint before, final Consumer<String> progress)
    {
        return prepare(backup, target, before, new TailOptions(), progress);
    }

    /** @param tail when to leave out the events before the snapshot. */
    public static RestoreManifest prepare(
        final Path backup, final Path target, final LogPoint before, final TailOptions tail,
        final Consumer<String> progress)
    {
        final Path source = backup.toAbsolutePath().normalize();
        final Path work = DurableFiles.unfinished(target.toAbsolutePath().normalize());
        requireBackup(source);
        if (Files.exists(target) || Files.exists(work) && !Files.exists(work.resolve(WORK_MARK)))
        {
            throw new SettingsException((Files.exists(target) ? target : work) + " exists already");
        }
        try
        {
            final HistorySplit split = HistorySplit.of(source, before, tail, progress);
            final RestoreManifest manifest = attempt(source, work, before, split, false, progress);
            PreparedBackup.seal(work, manifest);
            DurableFiles.move(work, target);
            IoUtil.delete(target.resolve(WORK_MARK).toFile(), false);
            return manifest;
        }
        catch (final RuntimeException | InterruptedException ex)
        {
            IoUtil.delete(work.toFile(), true);
            throw new IllegalStateException("cannot restore " + source + ": " + ex.getMessage(), ex);
        }
    }

    private static RestoreManifest attempt(
        final Path source, final Path work, final LogPoint before, final HistorySplit split,
        final boolean mustCancelAhead, final Consumer<String> progress) throws InterruptedException
    {
        clear(work);
        progress.accept("copying " + source);
        NodeDataCopier.copy(source, work, split::isLeftOut, progress);
        final long damagePoint = BackupVerifier.verify(source, work, before, progress);
        split.applyTo(work, progress);
        final LogCutter cutter =
            null == before || damagePoint == before.position() ? null : new LogCutter(work, before);
        final boolean isShortened = null != cutter && cutter.keepsPartOfEntry();
        final IsolatedNode node = new IsolatedNode(work, progress);
        final RestoreManifest manifest;
        try (node)
        {
            node.open((archive) ->
            {
                if (null != cutter)
                {
                    cutter.cut(archive);
                }
                else if (null != before)
                {
                    LogCutter.alignWithLog(work, archive);
                }
            });
            progress.accept("loading the snapshot and replaying the log");
            node.start(new PreparingService(
                node.status(), node.logEnd(), isShortened ? cutter::shorten : null, mustCancelAhead));
            // If a timer or a session's close stops the node, this wait reports it. Otherwise the logon below would
            // just time out.
            node.awaitNoSessions();
            manifest = close(source, node, progress);
            if (null != cutter)
            {
                progress.accept(cutter.droppedCount() + " commands from " + before + " on are left out; each node's " +
                    "data.dir will list them in " + PreparedBackup.DROPPED);
                cutter.command().ifPresent((command) -> bar(node, command, progress));
            }
            node.awaitNoSessions();
            node.takeSnapshot();
        }
        catch (final FatalEntryException ex)
        {
            if (ex.point().position() <= node.logEnd())
            {
                throw new IllegalStateException(ex.getMessage() + ". To leave it out, add --before " + ex.point(), ex);
            }
            if (mustCancelAhead)
            {
                throw ex;
            }
            progress.accept("WARNING: a timer or a session's end stops the node: " + ex.getCause() + ". Cancelling " +
                "all orders with an expiry, a dead man's switch or cancel-on-disconnect. New ones may stop it again");
            return attempt(source, work, before, split, true, progress);
        }
        if (isShortened)
        {
            cutter.store();
        }
        return manifest;
    }

    private static void bar(final IsolatedNode node, final LoggedCommand command, final Consumer<String> progress)
    {
        final int level = CommandKind.SET_COMMAND_BAR.featureLevel;
        if (0 == command.fingerprint() || node.status().featureLevel() < level)
        {
            progress.accept("WARNING: stop the sender of this command, which cannot be barred" +
                (0 == command.fingerprint() ? "" : " below feature level " + level) + ": " + command.text());
        }
        else
        {
            try (CommandSession session = CommandSession.connect(node))
            {
                session.setCommandBar(command.fingerprint());
            }
            progress.accept("barred until lockstep unbar: " + command.text());
        }
    }

    /** Clears the work folder but keeps its mark, so that the next call may clear it again after a crash. */
    private static void clear(final Path work)
    {
        IoUtil.ensureDirectoryExists(work.toFile(), "target");
        IoUtil.createEmptyFile(work.resolve(WORK_MARK).toFile(), 1);
        NodeDataCopier.FOLDERS.forEach((folder) -> IoUtil.delete(work.resolve(folder).toFile(), false));
        IoUtil.delete(work.resolve(PreparedBackup.DROPPED).toFile(), false);
    }

    private static void requireBackup(final Path backup)
    {
        for (final String folder : NodeDataCopier.FOLDERS)
        {
            if (!Files.isDirectory(backup.resolve(folder)))
            {
                throw new SettingsException(backup + " is not a backup: missing subdirectory " + folder);
            }
        }
        if (!RecordingLogFile.exists(backup.resolve(StorageContext.CLUSTER_FOLDER).toFile()) ||
            NodeRebuilder.isIncomplete(backup))
        {
            throw new SettingsException(backup + " is incomplete: the backup did not finish");
        }
        if (DataDirLock.isHeld(backup))
        {
            throw new SettingsException("a node is running on " + backup + "; stop it, or take a backup");
        }
        QuarantineMarker.check(backup);
    }

    private static RestoreManifest close(final Path backup, final IsolatedNode node, final Consumer<String> progress)
        throws InterruptedException
    {
        final Instant now = Instant.now();
        final String id = now.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-') + "-" +
            HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        final LogCheckpoint end = node.status().termStart();
        final long idFloor = IdFloor.at(System.currentTimeMillis());
        progress.accept("the backup ends at event " + end.eventSeq());
        node.raiseSessionIds(idFloor);
        try (CommandSession session = CommandSession.connect(node))
        {
            if (!Feature.CLOSURE.isOn(node.status().featureLevel()))
            {
                session.setFeatureLevel(Feature.CLOSURE.level());
                progress.accept("feature level raised to " + Feature.CLOSURE.level() + ", which a closure needs; " +
                    "all processes and event consumers must be of release 0.6.0 or later");
            }
            session.closeAsRestored(id, idFloor);
            if (Feature.SITE_EPOCHS.isOn(node.status().featureLevel()))
            {
                final RestoreToken token = RestoreToken.random();
                DurableFiles.writeSecret(
                    node.dataDir().resolve(RestoreToken.FILE), token.text().getBytes(StandardCharsets.US_ASCII));
                session.beginEpoch(token);
            }
            else
            {
                progress.accept("WARNING: the backup is below feature level " + Feature.SITE_EPOCHS.level() +
                    ", so it gets no epoch: copies of rejected withdrawals can be paid, and holds do not wait");
            }
        }
        progress.accept("the exchange is closed; new order ids and trade ids begin at " + idFloor);
        return new RestoreManifest(
            id, backup.toString(), end.eventSeq(), end.chainHash(), end.eventPosition(), idFloor);
    }
}
