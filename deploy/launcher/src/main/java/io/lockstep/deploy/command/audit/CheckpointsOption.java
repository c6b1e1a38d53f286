package io.lockstep.deploy.command.audit;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.stream.Stream;

/** Picocli mixin for {@code --checkpoints}, which the tools that read the recorded events share. */
final class CheckpointsOption
{
    private static final String NAME = "--checkpoints";

    @Option(names = NAME, paramLabel = "DIR",
        description = "Begin at the newest usable checkpoint in DIR instead of the first event, and leave one there.")
    private Path dir;

    /** Returns the tool's arguments, preceded by the option if it was given. */
    String[] before(final String... arguments)
    {
        return null == dir ? arguments :
            Stream.concat(Stream.of(NAME, dir.toAbsolutePath().toString()), Stream.of(arguments))
            .toArray(String[]::new);
    }
}
