package io.lockstep.node;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Picocli mixin: when a restore leaves the events before its snapshot to the nodes' background fetch. */
public final class TailOptions
{
    @Option(names = "--tail", description = "Leaves out the events before the snapshot.")
    private boolean isAlways;

    @Option(names = "--event-archive", paramLabel = "DIR", description = "The same, if this archive has them.")
    private Path archive;

    /** Leaves nothing out. */
    public TailOptions()
    {
    }

    /** @param archive null for none. */
    public TailOptions(final boolean isAlways, final Path archive)
    {
        this.isAlways = isAlways;
        this.archive = archive;
    }

    boolean isAlways()
    {
        return isAlways;
    }

    Path archive()
    {
        return archive;
    }
}
