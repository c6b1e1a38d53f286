package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.HostRestorer;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StartGuard;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;

/** The {@code promote} command: turns a standby's copy into an exchange, by way of a restore. */
@Command(
    name = "promote",
    sortOptions = false,
    description = "Make the standby's copy the exchange. The standby closes the old cluster if that answers, and " +
        "stops following for good. The new exchange starts closed, as after a restore.",
    footer = {
        "",
        "On the standby's installed host, run it as root. It prints the command for",
        "each new host. Without bundles, run this there, as the standby's user:",
        "  promote --standby FILE --into PREPARED",
        "and then the steps of the command restore with PREPARED.",
        "",
        "Exit codes: 0 done, 1 failure, 2 usage error, 3 corrections are open."})
@RunsOnHost(role = Role.STANDBY, reason = "the copy is in the standby's data.dir")
public final class PromoteCommand extends InstanceCommand
{
    @Option(names = "--standby", paramLabel = "FILE", description = "Promote the standby with this properties file.")
    private Path standby;

    @Option(names = "--into", paramLabel = "PREPARED",
        description = "With --standby: write the new nodes' data into this new directory.")
    private Path into;

    @Mixin
    private RestoreOptions options;

    @Override
    public Integer call()
    {
        require((null == standby) == (null == into),
            null == into ? "--standby: requires --into" : "--into: requires --standby");
        if (null != standby && spec.commandLine().getParseResult().hasMatchedOption("--dir"))
        {
            throw usageError("--dir: cannot be used with --standby");
        }
        final Progress progress = new Progress(System.out);
        final List<String> tail = options.tail(into);
        int exitCode = 0;
        if (null == standby && HostRestorer.isMeant(instance()))
        {
            HostRestorer.ofThisHost(progress).promote(options.before());
        }
        else if (null == standby)
        {
            exitCode = promoteLocal(instance(), options.before(), progress);
        }
        else
        {
            runPromoter(options.before(), tail, standby, into);
            options.advise(progress,
                "promoted. Leave the standby running. Next: copy " + into + " to each new machine, and run " +
                "for each node: " + LauncherScript.command() + " restore " + ShellQuoter.of(into.toString()) +
                " --node FILE");
        }
        progress.say("before you open: " + OpenCommand.OLD_SITE);
        return exitCode;
    }

    /** The new nodes take the old ones' ports, so there is no old site to watch, and the standby starts anew. */
    private static int promoteLocal(final Instance instance, final LogPoint before, final Progress progress)
    {
        instance.settings();
        if (!instance.hasStandby())
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " has no standby; " +
                instance.adviceToStart("up --standby"));
        }
        StartGuard.requireNoUnfinishedRestore(instance);
        final SourceTree sources = SourceTree.find();
        final Path replica = InstanceLock.whileHeld(instance, () ->
        {
            runPromoter(null, List.of(), new ExchangeParts(sources, instance).writeStandbyConfig());
            new LocalExchange(sources, instance, progress, new SbeGenesis()).stopStandby();
            final Path promoted = instance.data(Instance.PROMOTED_PREFIX + System.currentTimeMillis());
            DurableFiles.move(instance.data(Instance.STANDBY), promoted);
            return promoted.resolve("replica");
        });
        progress.say("the standby is promoted; if this command fails from here on, resume with: " +
            instance.command("restore " + ShellQuoter.of(replica.toString()) + RestoreOptions.typed(before)));
        return new LocalRestore(sources, instance, progress).run(replica, before, List.of(), false);
    }

    private static void runPromoter(final LogPoint before, final List<String> tail, final Path... arguments)
    {
        final List<String> command = ToolCommandFactory.node(SourceTree.find(),
            "io.lockstep.node.standby.StandbyPromoter", RestoreOptions.toolArguments(before, tail, arguments));
        if (0 != Foreground.attached("promote", command))
        {
            throw new CommandFailure("the promotion did not finish; remove the cause, and run this command again");
        }
    }
}
