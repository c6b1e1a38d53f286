package io.lockstep.node;

import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.feature.Feature;
import io.lockstep.node.storage.DataDirLock;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.IdFloor;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.settings.SettingsException;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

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

    private BackupPreparer()
    {
    }

    public static void main(final String[] args)
    {
        System.setProperty("logback.configurationFile", "io/lockstep/node/logback-tool.xml");
        System.exit(NodeTool.of(new BackupPreparer(), (ex) -> System.err.println(ex.getMessage())).execute(args));
    }

    @Override
    public void run()
    {
        prepare(from, into, System.out::println);
    }

    /**
     * Prepares a backup. The target appears only when it is complete, so a crashed call can be repeated.
     *
     * @param backup a backup, or the data directory of a stopped node; it is only read.
     * @param target must not exist.
     * @throws SettingsException if a folder is unfit.
     * @throws IllegalStateException if no node can start from the backup.
     */
    public static RestoreManifest prepare(final Path backup, final Path target, final Consumer<String> progress)
    {
        final Path source = backup.toAbsolutePath().normalize();
        final Path work = DurableFiles.unfinished(target.toAbsolutePath().normalize());
        requireBackup(source);
        if (Files.exists(target) || Files.exists(work) && !Files.exists(work.resolve(WORK_MARK)))
        {
            throw new SettingsException((Files.exists(target) ? target : work) + " exists already");
        }
        clear(work);
        try
        {
            progress.accept("copying " + source);
            NodeDataCopier.copy(source, work, progress);
            final RestoreManifest manifest = close(source, work, progress);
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

    /** The mark stays, so that a crash in between leaves a folder that the next call may clear too. */
    private static void clear(final Path work)
    {
        IoUtil.ensureDirectoryExists(work.toFile(), "target");
        IoUtil.createEmptyFile(work.resolve(WORK_MARK).toFile(), 1);
        NodeDataCopier.FOLDERS.forEach((folder) -> IoUtil.delete(work.resolve(folder).toFile(), false));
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

    private static RestoreManifest close(final Path backup, final Path dataDir, final Consumer<String> progress)
        throws InterruptedException
    {
        final Instant now = Instant.now();
        final String id = now.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-') + "-" +
            HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        try (IsolatedNode node = new IsolatedNode(dataDir, progress))
        {
            progress.accept("loading the snapshot and replaying the log");
            node.start();
            final LogCheckpoint end = node.status().termStart();
            final long idFloor = IdFloor.at(System.currentTimeMillis());
            progress.accept("the backup ends at event " + end.eventSeq());
            node.raiseSessionIds(idFloor);
            try (ClosingSession session = new ClosingSession(node))
            {
                if (!Feature.CLOSURE.isOn(node.status().featureLevel()))
                {
                    session.setFeatureLevel(Feature.CLOSURE.level());
                    progress.accept("feature level raised to " + Feature.CLOSURE.level() + ", which a closure needs; " +
                        "all processes and event consumers must be of release 0.6.0 or later");
                }
                session.closeExchange(id, idFloor);
            }
            progress.accept("the exchange is closed; new order ids and trade ids begin at " + idFloor);
            node.awaitNoSessions();
            node.takeSnapshot();
            return new RestoreManifest(
                id, backup.toString(), end.eventSeq(), end.chainHash(), end.eventPosition(), idFloor);
        }
    }
}
