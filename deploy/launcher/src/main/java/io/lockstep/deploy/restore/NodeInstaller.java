package io.lockstep.deploy.restore;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.UncheckedIo;

import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces the content of a node's data directory with a prepared backup. The copy is complete and checked before the
 * old content is moved away. From then until the last step, the node refuses to start, and calling again resumes the
 * installation.
 */
public final class NodeInstaller
{
    private static final Set<String> STAYING =
        Set.of(Instance.NODE_LOCK_FILE, RestoreManifest.INCOMING_FOLDER, "lost+found");

    private final Path dataDir;
    private final Path incoming;
    private final Progress progress;

    public NodeInstaller(final Path dataDir, final Progress progress)
    {
        this.dataDir = dataDir;
        this.incoming = dataDir.resolve(RestoreManifest.INCOMING_FOLDER);
        this.progress = progress;
    }

    /** @throws CommandFailure if the node is running, or the prepared backup is damaged or was replaced before. */
    public void install(final PreparedBackup prepared)
    {
        UncheckedIo.run(() ->
        {
            Files.createDirectories(dataDir);
            try (FileChannel lock = FileChannel.open(
                dataDir.resolve(Instance.NODE_LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
            {
                if (null == lock.tryLock())
                {
                    throw new CommandFailure("a node is running on " + dataDir + "; stop it first");
                }
                finishIncoming();
                replaceWith(prepared);
            }
        });
    }

    private void replaceWith(final PreparedBackup prepared)
    {
        final String id = prepared.manifest().id();
        if (RestoreManifest.read(dataDir).map(RestoreManifest::id).equals(Optional.of(id)))
        {
            progress.say(dataDir + " has restore " + id + " already");
            return;
        }
        if (new SetAsideFolder(dataDir, id).isBegun())
        {
            throw new CommandFailure("restore " + id + " was installed in " + dataDir +
                " before and has been replaced since; prepare the backup again");
        }
        final Path unfinished = DurableFiles.unfinished(incoming);
        DirectoryTree.delete(unfinished);
        progress.say("copying the prepared backup to " + dataDir);
        try
        {
            prepared.copyTo(unfinished, progress::say);
        }
        catch (final IllegalStateException | UncheckedIOException ex)
        {
            DirectoryTree.delete(unfinished);
            throw new CommandFailure(ex.getMessage(), ex);
        }
        DurableFiles.move(unfinished, incoming);
        finishIncoming();
    }

    /** The manifest moves last, so an incoming folder without one is empty. */
    private void finishIncoming()
    {
        RestoreManifest.read(incoming).ifPresent((manifest) ->
        {
            final SetAsideFolder old = new SetAsideFolder(dataDir, manifest.id());
            old.fill((name) -> !STAYING.contains(name));
            Stream.concat(NodeDataCopier.FOLDERS.stream(), Stream.of(PreparedBackup.DROPPED))
                .filter((folder) -> Files.exists(incoming.resolve(folder)))
                .forEach((folder) -> DurableFiles.move(incoming.resolve(folder), dataDir.resolve(folder)));
            DurableFiles.move(incoming.resolve(RestoreManifest.FILE), dataDir.resolve(RestoreManifest.FILE));
            progress.say(old.isEmpty() ? "installed" : "installed; the earlier data is in " + old.path());
        });
        DirectoryTree.delete(incoming);
    }
}
