package io.lockstep.deploy.command.audit;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Picocli mixin for the options on checkpoints, which the tools that read the recorded events share. */
final class CheckpointsOption
{
    private static final String NAME = "--checkpoints";
    private static final String KEEP = "--keep-checkpoints";

    @Option(names = NAME, paramLabel = "DIR",
        description = "Begin at the newest usable checkpoint in DIR instead of the first event, and leave one there.")
    private Path dir;

    @Option(names = KEEP, paramLabel = "N",
        description = "After writing a checkpoint, delete all but the last N. Default: keep all")
    private Integer keptCount;

    /** Returns the tool's arguments, preceded by the options that were given. */
    String[] before(final String... arguments)
    {
        final List<String> all = new ArrayList<>();
        if (null != dir)
        {
            all.addAll(List.of(NAME, dir.toAbsolutePath().toString()));
        }
        if (null != keptCount)
        {
            all.addAll(List.of(KEEP, keptCount.toString()));
        }
        all.addAll(List.of(arguments));
        return all.toArray(String[]::new);
    }
}
