package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.restore.DurableFiles;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sends operator requests to one of the bridge's sinks, as control files in the journal directory. Not thread-safe. */
public final class SinkControlClient
{
    private static final long TAKEN_WITHIN_MS = 60_000;

    private final Path journal;

    public SinkControlClient(final Instance instance)
    {
        this(instance.data("journal"));
    }

    /** @param journal the bridge's {@code journal.dir}. */
    public SinkControlClient(final Path journal)
    {
        this.journal = journal;
    }

    /**
     * Writes a request atomically.
     *
     * @param sink kafka or cql.
     * @param order pause, resume, rebuild, reset or skip.
     * @param text the request's argument.
     */
    public void give(final String sink, final String order, final String text)
    {
        DurableFiles.writeWithoutFsync(file(sink, order), text.getBytes(StandardCharsets.UTF_8));
    }

    private Path file(final String sink, final String order)
    {
        return journal.resolve(sink + "." + order);
    }

    /** Waits up to a minute for the bridge to carry out a request, and returns whether it did. */
    public boolean isDone(final String sink, final String order)
    {
        return Await.until(TAKEN_WITHIN_MS, () -> !isPending(sink, order));
    }

    /** Whether the request's file still exists. The bridge deletes it when the request is done. */
    public boolean isPending(final String sink, final String order)
    {
        return Files.exists(file(sink, order));
    }
}
