package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.ClusterDirectory;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.HostSystem;
import io.lockstep.deploy.hosts.NodeResetter;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The {@code cluster replace} command: gives a node new data, or a new host. */
@Command(
    name = "replace",
    sortOptions = false,
    description = "Replace a node. Without options, as root on its host: set its data aside, and let it copy the " +
        "data of the others. Both must be ready, and one must be the leader.")
final class ClusterReplaceCommand extends BaseCommand implements Runnable
{
    @ArgGroup(exclusive = false, heading = "To give the node a new host, where cluster init ran:%n")
    private NewHost newHost;

    /** The options that move a node. */
    private static final class NewHost
    {
        @Option(names = "--dir", required = true, paramLabel = "DIR", description = "The directory of cluster init.")
        private Path dir;

        @Option(names = "--node", required = true, paramLabel = "NAME", description = "The node's present host.")
        private String node;

        @Option(names = "--with", paramLabel = "NAME[=IP]",
            description = "The new host, which takes all roles of the old one. Default: the same name and address")
        private String replacement;

        @Option(names = "--package", paramLabel = "FILE.deb",
            description = "The package for the bundles. Default: that of cluster init")
        private Path deb;
    }

    @Override
    public void run()
    {
        final PrintWriter out = out();
        if (null == newHost)
        {
            ClusterJoinCommand.requireRoot();
            final String label =
                "replace-" + Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-');
            new NodeResetter(HostSystem.LOCAL, ClusterPoller::poll).reset(label)
                .ifPresent((old) -> out.println("the old data is in " + old + "; delete it once the node is ready"));
            out.println("the node copies the data of the others; follow it with: lockstep status");
        }
        else
        {
            new ClusterDirectory(newHost.dir, out::println).replace(newHost.node, newHost.replacement, newHost.deb);
            out.println("Switch the old host off for good, and run lockstep cluster apply.");
            out.println("Or run the bundle on the new host; its node copies the data once it reaches both others.");
            out.println("Then run each changed bundle on its host, the other two nodes last and one at a time. " +
                "Trading pauses while a node restarts for a changed node.properties.");
        }
        out.flush();
    }
}
