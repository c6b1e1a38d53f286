package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.TailPolicy;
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

    @Option(names = "--event-archive", paramLabel = "DIR",
        description = "With --into: as --tail, but only if this archive has those events. The defaults of 0.8 " +
            "imply it for a whole exchange.")
    private Path eventArchive;

    /** The old nodes' last event, if the journal was not awaited. */
    @Option(names = "--last-seq", hidden = true)
    long lastSeq;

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

    /**
     * The options that tell a node's tool when to leave out older events.
     *
     * @param into the value of that option, or null.
     */
    List<String> tail(final Path into)
    {
        if (null == into && (isTail || null != eventArchive))
        {
            throw new UsageFailure((isTail ? "--tail" : "--event-archive") + ": requires --into");
        }
        return isTail ? List.of("--tail") : TailPolicy.options(eventArchive);
    }

    /** The option as a user types it, after a space; empty for null. */
    static String typed(final LogPoint before)
    {
        return null == before ? "" : " --before " + before;
    }

    /** The arguments of a node's tool. */
    static List<String> toolArguments(final LogPoint before, final List<String> tail, final Path... paths)
    {
        final Stream<String> options =
            Stream.concat(tail.stream(), Stream.ofNullable(before).map((it) -> "--before=" + it));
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
