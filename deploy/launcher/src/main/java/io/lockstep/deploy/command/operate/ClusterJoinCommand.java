package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.Bundle;
import io.lockstep.deploy.hosts.HostJoiner;
import io.lockstep.deploy.hosts.HostSystem;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** The {@code cluster join} command: installs and starts a bundle on its host. */
@Command(
    name = "join",
    description = "Install this host's bundle, load its firewall, start its services, and run the preflight check. " +
        "Run it as root, on the hosts in any order. A repeated run restarts only what a changed bundle or package " +
        "affects.")
final class ClusterJoinCommand extends BaseCommand implements Runnable
{
    @Parameters(paramLabel = "BUNDLE", description = "This host's file from DIR/bundles of cluster init.")
    private Path file;

    @Option(names = "--no-start",
        description = "Start or restart no Lockstep process. Use it before a restore, and at a standby site.")
    private boolean isHeld;

    static void requireRoot()
    {
        if (!"root".equals(System.getProperty("user.name")))
        {
            throw new CommandFailure("this command changes the host's services; run it with sudo");
        }
    }

    @Override
    public void run()
    {
        // A wrong name is a usage error for every user.
        if (!Files.notExists(file))
        {
            requireRoot();
        }
        final PrintWriter out = out();
        final Bundle bundle = Bundle.read(file);
        final HostJoiner joiner = new HostJoiner(HostSystem.LOCAL, bundle, out::println);
        joiner.install();
        if (!isHeld)
        {
            joiner.start();
        }
        out.flush();
        // It fails no join, because a peer's firewall may not know this host until that peer has its new bundle.
        if (0 != new CommandLine(new PreflightCommand()).setOut(out).execute())
        {
            out.println("warning: a check failed. Repeat it once all hosts have their bundles: lockstep preflight");
        }
        out.println(bundle.host() + (joiner.hasChanged() ? " has joined" : " is up to date") +
            (isHeld ? "; no process was started" : "; see the cluster with: lockstep status"));
        out.flush();
    }
}
