package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.Bundle;
import io.lockstep.deploy.hosts.GuardedJoiner;
import io.lockstep.deploy.hosts.HostSystem;
import io.lockstep.deploy.hosts.Release;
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
        "affects, and waits until that is ready. A running node restarts only if both others are ready, and hands " +
        "the leadership over first.")
final class ClusterJoinCommand extends BaseCommand implements Runnable
{
    @Parameters(paramLabel = "BUNDLE", description = "This host's file from DIR/bundles of cluster init.")
    private Path file;

    @Option(names = "--no-start",
        description = "Start or restart no Lockstep process. Use it before a restore, and at a standby site.")
    private boolean isHeld;

    @Option(names = "--force",
        description = "Restart the node although another is not ready. Trading stops until this one is back.")
    private boolean isForced;

    /** A bundle's script passes the version of its package, before it installs that. */
    @Option(names = "--before-install", hidden = true)
    private String version;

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
        // Skip the root check for a missing file, so that any user gets the usage error about the file's name.
        if (!Files.notExists(file))
        {
            requireRoot();
        }
        final PrintWriter out = out();
        final Bundle bundle = Bundle.read(file);
        final GuardedJoiner joiner = new GuardedJoiner(HostSystem.LOCAL, bundle, out::println);
        if (null != version)
        {
            joiner.prepareForPackage(new Release(version), mode());
            out.flush();
            return;
        }
        final String notReady = joiner.join(mode());
        out.flush();
        // A failed preflight is only a warning, because a peer's firewall may not admit this host until that peer has
        // its new bundle.
        if (!passesPreflight(out))
        {
            out.println("warning: a check failed. Repeat it once all hosts have their bundles: lockstep preflight");
        }
        if (!notReady.isEmpty())
        {
            out.println("not ready yet: " + notReady);
        }
        out.println(bundle.host() + (joiner.hasChanged() ? " has joined" : " is up to date") +
            (isHeld ? "; no process was started" : "; see the cluster with: lockstep status"));
        out.flush();
    }

    private static boolean passesPreflight(final PrintWriter out)
    {
        return 0 == new CommandLine(new PreflightCommand()).setOut(out).setExecutionExceptionHandler((ex, line, args) ->
        {
            if (!(ex instanceof CommandFailure))
            {
                throw ex;
            }
            out.println(ex.getMessage());
            return 1;
        }).execute();
    }

    private GuardedJoiner.Mode mode()
    {
        if (isHeld)
        {
            return GuardedJoiner.Mode.HELD;
        }
        return isForced ? GuardedJoiner.Mode.FORCED : GuardedJoiner.Mode.GUARDED;
    }
}
