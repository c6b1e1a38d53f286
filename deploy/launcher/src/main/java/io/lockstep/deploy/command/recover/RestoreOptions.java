package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.LogPoint;
import io.lockstep.settings.SettingsException;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Picocli mixin for the options that the commands restore and promote share. */
final class RestoreOptions
{
    @Option(names = "--before", paramLabel = "POSITION",
        description = "End the log before the command at this position, as the nodes' report names it, and bar that " +
            "command.")
    private String before;

    @Option(names = "--tail",
        description = "With --into: leave out the events before the snapshot. The nodes fetch them in the background.")
    private boolean isTail;

    /** Set by the command of a whole host, which takes the next step itself. */
    @Option(names = "--no-advice", hidden = true)
    private boolean hasNoAdvice;

    /** Null to keep the whole log. */
    LogPoint before()
    {
        try
        {
            return null == before ? null : LogPoint.parse(before);
        }
        catch (final SettingsException ex)
        {
            throw new UsageFailure(ex.getMessage());
        }
    }

    /** @param into the value of that option, or null. */
    boolean isTail(final Path into)
    {
        if (isTail && (null == into || null != before))
        {
            throw new UsageFailure(null == into ? "--tail: requires --into" : "--tail: cannot be used with --before");
        }
        return isTail;
    }

    /** The option as a user types it, after a space; empty for null. */
    static String typed(final LogPoint before)
    {
        return null == before ? "" : " --before " + before;
    }

    /** The arguments of a node's tool. */
    static List<String> toolArguments(final LogPoint before, final boolean isTail, final Path... paths)
    {
        final Stream<String> options =
            isTail ? Stream.of("--tail") : Stream.ofNullable(before).map((it) -> "--before=" + it);
        return Stream.concat(options, Stream.of(paths).map(Path::toString)).toList();
    }

    void advise(final Progress progress, final String nextStep)
    {
        if (!hasNoAdvice)
        {
            progress.say(nextStep);
        }
    }
}
