package io.lockstep.deploy.soak;

import io.lockstep.deploy.chaos.topology.CommandRunner;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives each node of a new instance a tmpfs of its own. It needs root. */
final class SmallDisks implements AutoCloseable
{
    private final List<Path> mounted = new ArrayList<>();
    private final CommandRunner commands;

    /** @param megabytes 0 to mount nothing. */
    SmallDisks(final Instance instance, final int megabytes)
    {
        commands = new CommandRunner(instance.log("disks"));
        for (int node = 0; 0 != megabytes && node < instance.settings().ports().nodes().size(); node++)
        {
            final Path folder = instance.data(Instance.node(node));
            // The mount would hide the marker file that lets the folder create the cluster, so it is created again
            // afterwards.
            final List<Path> markers = Files.exists(folder) ? UncheckedIo.list(folder) : List.of();
            UncheckedIo.run(() -> Files.createDirectories(folder));
            commands.run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m,mode=700", "tmpfs", folder.toString());
            mounted.add(folder);
            markers.forEach((marker) -> UncheckedIo.run(() -> Files.createFile(marker)));
        }
    }

    @Override
    public void close()
    {
        mounted.forEach((folder) -> commands.run("umount", folder.toString()));
    }
}
