package io.lockstep.node;

import io.lockstep.aeronpatch.RecordingLogRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.service.FatalEntryException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.function.Consumer;

/** Computes the events of a standby's whole log, for the record of a loss. The standby copies events only at times. */
@Command(name = "ReplicaReplayer", mixinStandardHelpOptions = true,
    description = "Copies a standby's replica into a new folder, and completes the events in the copy.")
public final class ReplicaReplayer implements Runnable
{
    @Parameters(paramLabel = "REPLICA")
    private Path from;

    @Parameters(paramLabel = "TARGET")
    private Path into;

    private ReplicaReplayer()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new ReplicaReplayer(), (ex) -> System.err.println(ex.getMessage())).execute(args));
    }

    @Override
    public void run()
    {
        replay(from, into, System.out::println);
    }

    /** @param target appears only when it is complete. Only its events are of use. */
    public static void replay(final Path replica, final Path target, final Consumer<String> progress)
    {
        final Path work = DurableFiles.unfinished(target.toAbsolutePath());
        progress.accept("replaying the log in " + replica);
        NodeDataCopier.copy(replica, work, progress);
        BackupVerifier.verify(replica, work, null, progress);
        final IsolatedNode node = new IsolatedNode(work, progress);
        try (node)
        {
            node.open((archive) ->
                RecordingLogRebuilder.rebuild(work.resolve(StorageContext.CLUSTER_FOLDER).toFile(), archive));
            node.start(new ExchangeClusteredService(node.status()));
            // A snapshot waits until the events are recorded.
            node.takeSnapshot();
        }
        catch (final FatalEntryException ex)
        {
            // The original cluster stopped at this entry too, so no later events exist.
            progress.accept(ex.getMessage());
        }
        // Delete the events of the replay's own new term. It has expired orders and closed sessions, which never
        // happened in the lost history.
        try (IsolatedNode stopped = new IsolatedNode(work, progress))
        {
            stopped.open((archive) -> LogCutter.cutEvents(work, archive, node.logEnd() + 1));
        }
        DurableFiles.rename(work, target);
    }
}
