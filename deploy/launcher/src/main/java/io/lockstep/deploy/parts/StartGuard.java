package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Rejects a start on data that needs a restore or a promotion first. */
public final class StartGuard
{
    private StartGuard()
    {
    }

    /**
     * @param names the processes to start.
     * @throws CommandFailure with the command that recovers the instance.
     */
    public static void check(final SourceTree sources, final Instance instance, final Collection<String> names)
    {
        requireNoUnfinishedRestore(instance);
        if (instance.hasStandby() && names.stream().anyMatch(StartGuard::isNode) &&
            instance.processNames().stream().filter(StartGuard::isNode)
            .noneMatch((node) -> Files.exists(instance.data(node).resolve("archive"))))
        {
            requireNoCopy(instance);
        }
        HandCopyDetector.requireNothingLost(sources, instance);
    }

    /** @throws CommandFailure if a restore has begun to replace the instance's data, and has not finished. */
    public static void requireNoUnfinishedRestore(final Instance instance)
    {
        if (Files.exists(instance.restoreMark()))
        {
            final String[] mark = (instance.unfinishedRestore() + "\n").split("\n", -1);
            throw new CommandFailure("a restore did not finish; resume it with: " +
                instance.command("restore " + ShellQuoter.of(mark[0]) + mark[1]));
        }
    }

    /** Empty nodes would trade on a new history, whose trades a later promotion would book as corrections. */
    private static void requireNoCopy(final Instance instance)
    {
        final Path standby = instance.data(Instance.STANDBY);
        if (hasCopy(standby))
        {
            throw rejection("the standby has a copy", instance.command("promote"), standby);
        }
        // A promotion may be interrupted after it has moved the copy, and before its restore has begun.
        final List<Path> folders = instance.hasData() ? UncheckedIo.list(standby.getParent()) : List.of();
        folders.stream()
            .filter((folder) -> folder.getFileName().toString().startsWith(Instance.PROMOTED_PREFIX) && hasCopy(folder))
            .max(Path::compareTo).ifPresent((folder) ->
            {
                final String copy = ShellQuoter.of(folder.resolve(NodeDataCopier.REPLICA).toString());
                throw rejection("an earlier promotion has left a copy, which lacks all that followed that promotion",
                    instance.command("restore " + copy) + "\nIf you have a newer backup, restore that instead.",
                    folder);
            });
    }

    private static CommandFailure rejection(final String reason, final String command, final Path folder)
    {
        return new CommandFailure("no node has data, but " + reason + "; recover it with: " + command +
            "\nTo start without that copy, first move " + folder + " out of " + folder.getParent() + ".");
    }

    private static boolean hasCopy(final Path folder)
    {
        return Files.exists(folder.resolve(NodeDataCopier.REPLICA));
    }

    private static boolean isNode(final String name)
    {
        return name.startsWith(Instance.NODE);
    }
}
