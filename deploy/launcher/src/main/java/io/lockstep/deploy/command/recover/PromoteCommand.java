package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.restore.DurableFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The {@code promote} command: turns a standby's copy into an exchange, by way of a restore. */
@Command(
    name = "promote",
    sortOptions = false,
    description = "Make the standby's copy the exchange. The standby closes the old cluster if that answers, and " +
        "stops following for good. The new exchange starts closed, as after a restore.",
    footer = {
        "",
        "At another site, run this on the standby's machine, as its user:",
        "  promote --standby FILE --into PREPARED",
        "and then the steps of the command restore with PREPARED.",
        "",
        "Exit codes: 0 done, 1 failure, 2 usage error."})
public final class PromoteCommand extends InstanceCommand
{
    @Option(names = "--standby", paramLabel = "FILE", description = "Promote the standby with this properties file.")
    private Path standby;

    @Option(names = "--into", paramLabel = "PREPARED",
        description = "With --standby: write the new nodes' data into this new directory.")
    private Path into;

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
        if (null == standby)
        {
            promoteLocal(instance(), progress);
        }
        else
        {
            runPromoter(standby, into);
            progress.say("promoted. Leave the standby running. Next: copy " + into + " to each new machine, and run " +
                "for each node: " + LauncherScript.command() + " restore " + ShellQuoter.of(into.toString()) +
                " --node FILE");
        }
        return 0;
    }

    /** The new nodes take the old ones' ports, so there is no old site to watch, and the standby starts anew. */
    private static void promoteLocal(final Instance instance, final Progress progress)
    {
        instance.settings();
        if (!instance.hasStandby())
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " has no standby; " +
                instance.adviceToStart("up --standby"));
        }
        LocalRestore.requireFinished(instance);
        final SourceTree sources = SourceTree.find();
        final Path replica = InstanceLock.whileHeld(instance, () ->
        {
            runPromoter(new ExchangeParts(sources, instance).writeStandbyConfig());
            new LocalExchange(sources, instance, progress, new SbeGenesis()).stopStandby();
            final Path promoted = instance.data("promoted-" + System.currentTimeMillis());
            DurableFiles.move(instance.data(Instance.STANDBY), promoted);
            return promoted.resolve("replica");
        });
        progress.say("the standby is promoted; if this command fails from here on, resume with: " +
            instance.command("restore " + ShellQuoter.of(replica.toString())));
        new LocalRestore(sources, instance, progress).run(replica);
    }

    private static void runPromoter(final Path... arguments)
    {
        final List<String> command = ToolCommandFactory.node(SourceTree.find(),
            "io.lockstep.node.standby.StandbyPromoter", Stream.of(arguments).map(Path::toString).toList());
        if (0 != Foreground.attached("promote", command))
        {
            throw new CommandFailure("the promotion did not finish; remove the cause, and run this command again");
        }
    }
}
