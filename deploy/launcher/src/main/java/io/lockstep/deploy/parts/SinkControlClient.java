package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Sends operator requests to one of the bridge's sinks, as control files in the journal directory. Not thread-safe. */
public final class SinkControlClient
{
    private static final long TAKEN_WITHIN_MS = 60_000;

    private final Path journal;

    public SinkControlClient(final Instance instance)
    {
        journal = instance.data("journal");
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
        final Path unfinished = journal.resolve(sink + ".order");
        try
        {
            Files.createDirectories(journal);
            Files.writeString(unfinished, text);
            Files.move(unfinished, file(sink, order),
                StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot write " + file(sink, order) + ": " + ex.getMessage(), ex);
        }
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
