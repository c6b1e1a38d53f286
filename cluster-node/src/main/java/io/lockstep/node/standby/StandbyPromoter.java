package io.lockstep.node.standby;

import io.lockstep.node.BackupPreparer;
import io.lockstep.node.NodeTool;
import io.lockstep.node.ProcessBootstrap;
import io.lockstep.node.TailOptions;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.settings.SettingsException;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Promotes a standby: has it close the old cluster and make its copy final. If none runs, it runs one meanwhile. */
@Command(name = "StandbyPromoter", mixinStandardHelpOptions = true,
    description = "Ends the standby's following for good, and closes the old cluster if it answers.")
public final class StandbyPromoter implements Callable<Integer>
{
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    @Parameters(index = "0", paramLabel = "CONFIG.properties")
    private Path config;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FOLDER",
        description = "Becomes the data.dir of a cluster that starts closed.")
    private Path into;

    @Option(names = "--before", paramLabel = "POSITION", description = "With FOLDER: ends the log before this command.")
    private String point;

    @Mixin
    private TailOptions tail;

    private StandbyPromoter()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new StandbyPromoter(),
            (ex) -> System.err.println("the promotion failed, and can be repeated: " + ex)).execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        if (null == into)
        {
            promote(StandbyConfiguration.read(config), System.out::println);
        }
        else
        {
            promoteInto(StandbyConfiguration.read(config), into, null == point ? null : LogPoint.parse(point),
                tail, System.out::println);
        }
        return 0;
    }

    /**
     * Promotes the standby, and prepares the data of the new nodes as a restore does.
     *
     * @param target must not exist, unless an earlier call has prepared it.
     * @param before the first command to leave out; null for none.
     */
    public static void promoteInto(
        final StandbyConfiguration configuration, final Path target, final LogPoint before,
        final Consumer<String> progress) throws IOException
    {
        promoteInto(configuration, target, before, new TailOptions(), progress);
    }

    private static void promoteInto(
        final StandbyConfiguration configuration, final Path target, final LogPoint before, final TailOptions tail,
        final Consumer<String> progress) throws IOException
    {
        final StandbyFolder folder = new StandbyFolder(configuration.dataDir());
        final String replica = folder.replica().toAbsolutePath().normalize().toString();
        if (null != folder.promotionSummary() && PreparedBackup.isPrepared(target) &&
            replica.equals(PreparedBackup.open(target).manifest().backup()))
        {
            progress.accept(folder.promotionSummary());
            folder.markSuccessor(PreparedBackup.open(target).manifest().id());
            return;
        }
        // A promotion cannot be undone, so a mistaken target must stop it first.
        if (Files.exists(target) || !Files.isWritable(target.toAbsolutePath().getParent()))
        {
            throw new SettingsException(target + " must be new, and in a writable directory");
        }
        folder.markSuccessor(
            BackupPreparer.prepare(promote(configuration, progress), target, before, tail, progress).id());
    }

    /**
     * Promotes the standby, unless it is promoted.
     *
     * @return the folder of the final copy, which is a node's data directory.
     * @throws SettingsException if the standby has no complete copy; nothing has changed then.
     */
    public static Path promote(final StandbyConfiguration configuration, final Consumer<String> progress)
        throws IOException
    {
        final StandbyFolder folder = new StandbyFolder(configuration.dataDir());
        if (!folder.hasReplica())
        {
            throw new SettingsException(
                "data.dir: the standby has no complete copy in " + folder.dir() + ", so it cannot be promoted");
        }
        folder.requestPromotion();
        Standby own = null;
        try
        {
            long reportNs = System.nanoTime() + REPORT_INTERVAL_NS;
            while (null == folder.promotionSummary())
            {
                own = null == own ? startUnlessRunning(configuration, progress) : own;
                if (System.nanoTime() - reportNs > 0)
                {
                    progress.accept("waiting for the standby to close the old cluster and end its copy; see its log");
                    reportNs += REPORT_INTERVAL_NS;
                }
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
        }
        finally
        {
            CloseHelper.close(own);
        }
        progress.accept(folder.promotionSummary());
        return folder.replica();
    }

    private static Standby startUnlessRunning(final StandbyConfiguration configuration, final Consumer<String> progress)
        throws IOException
    {
        try
        {
            final Standby standby = new Standby(configuration);
            progress.accept("the standby is not running; it watches the old site only once it is started again");
            return standby;
        }
        catch (final IllegalStateException ex)
        {
            // The running standby holds the data directory's lock, and sees the request.
            return null;
        }
    }
}
