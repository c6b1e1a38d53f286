package io.lockstep.settlement.checkpoint;

import io.lockstep.settlement.sink.ConfigurationException;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Picocli mixin for the tools that leave checkpoints. */
public final class CheckpointOptions
{
    @Option(names = "--checkpoints", paramLabel = "DIR",
        description = "Begin at the newest checkpoint in DIR, and leave one there.")
    private Path dir;

    @Option(names = "--keep-checkpoints", paramLabel = "N",
        description = "After writing a checkpoint, delete all but the last N. Default: keep all")
    private int keptCount = Integer.MAX_VALUE;

    /** @throws ConfigurationException if an option has a bad value. */
    public void validate()
    {
        if (keptCount < 1)
        {
            throw new ConfigurationException("--keep-checkpoints: must be at least 1, not " + keptCount);
        }
    }

    /** Null if the tool uses no checkpoints. */
    public Path dir()
    {
        return dir;
    }

    public int keptCount()
    {
        return keptCount;
    }
}
