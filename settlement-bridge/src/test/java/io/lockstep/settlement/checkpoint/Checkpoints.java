package io.lockstep.settlement.checkpoint;

import io.lockstep.client.Checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Passes a model through a checkpoint file. */
public final class Checkpoints
{
    private Checkpoints()
    {
    }

    /** Returns the fresh model, with the state of the other. */
    public static <T> T copy(final Path dir, final T model, final T fresh) throws IOException
    {
        final CheckpointFolder folder = new CheckpointFolder(dir, "test", Files.writeString(dir.resolve("key"), "key"));
        folder.save(new CheckpointFolder.Mark(1, Checkpoint.START, 0), model);
        return folder.restore(folder.newest((mark) -> true, (mark) -> null), fresh);
    }
}
