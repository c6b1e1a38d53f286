package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.restore.JournalFiles;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.settings.Rule;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The bridge's part of a restore. It records the lost changes, and only then orders the stores to be rebuilt and sets
 * the journal aside. The restored nodes must be running, and the bridge must be stopped.
 */
final class BridgeRestore
{
    private static final String JOURNAL_DIR = "journal.dir";

    private BridgeRestore()
    {
    }

    /** Whether the changes that this restore lost have been recorded from this bridge's journal. */
    static boolean isDone(final ProcessProperties bridge, final String restoreId)
    {
        return new SetAsideFolder(bridge.get(JOURNAL_DIR, Rule.path()), restoreId).isFilled();
    }

    /**
     * @param hasStores false if Kafka and the CQL store have never run.
     * @param oldData the data directories of old nodes and standbys.
     * @param lastSeq an event that a source must reach, or 0.
     */
    static void run(
        final ProcessProperties bridge, final PreparedBackup prepared, final boolean hasStores,
        final List<Path> oldData, final long lastSeq, final Progress progress)
    {
        final RestoreManifest manifest = prepared.manifest();
        final Path journal = bridge.requireOwn(JOURNAL_DIR, bridge.get(JOURNAL_DIR, Rule.path()));
        final SetAsideFolder old = new SetAsideFolder(journal, manifest.id());
        if (old.isFilled() && hasJournal(journal))
        {
            // The bridge has run since it recorded this restore's lost changes. If the nodes were restored again,
            // they have also lost the newer changes, and that record does not list them.
            throw new CommandFailure("the bridge has run since restore " + manifest.id() + " was recorded. If the " +
                "nodes were given the same prepared backup a second time, do not open the exchange: prepare the " +
                "backup again, and repeat all steps with that. Otherwise this step is done");
        }
        if (!old.isBegun())
        {
            progress.say("recording the changes after event " + manifest.lastCommonEventSeq());
            final List<String> options = new ArrayList<>(List.of("--shared-seq", "" + manifest.lastCommonEventSeq()));
            if (0 != lastSeq)
            {
                options.add("--last-seq=" + lastSeq);
            }
            if (!hasStores)
            {
                options.addAll(List.of("--sources", "journal,archive"));
            }
            require(LossCommand.runRecord(bridge.file(), options, oldData), "recorded");
            require(LossCommand.run(bridge.file(), "realign"), "recorded from every store");
        }
        UncheckedIo.run(() -> keepToken(prepared.folder(), lossDir(bridge)));
        old.fill(JournalFiles::isOfHistory);
        if (!old.isEmpty())
        {
            progress.say("the earlier journal is in " + old.path());
        }
    }

    static Path lossDir(final ProcessProperties bridge)
    {
        return bridge.find("loss.dir", Rule.path())
            .orElseGet(() -> bridge.get(JOURNAL_DIR, Rule.path()).toAbsolutePath().resolveSibling("losses"));
    }

    /** The prepared folder may be gone by the time of {@code loss apply} and {@code open}. */
    private static void keepToken(final Path prepared, final Path lossDir) throws IOException
    {
        final Path kept = lossDir.resolve(RestoreToken.FILE);
        Files.deleteIfExists(kept);
        RestoreToken.read(prepared)
            .ifPresent((token) -> DurableFiles.writeSecret(kept, token.text().getBytes(StandardCharsets.US_ASCII)));
    }

    private static boolean hasJournal(final Path journalDir)
    {
        final String[] generations = journalDir.toFile().list((dir, name) -> JournalFiles.isGeneration(name));
        return null != generations && generations.length > 0;
    }

    private static void require(final int exitCode, final String outcome)
    {
        if (0 != exitCode)
        {
            throw new CommandFailure("the lost changes were not " + outcome + ", so no store is rebuilt and the " +
                "exchange stays closed. Remove the cause, and run this command again");
        }
    }
}
