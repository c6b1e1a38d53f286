package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.storage.StorageContext;

import java.nio.file.Path;

/**
 * A range of a recording that has no intact frame, and that no source has replaced.
 *
 * @param isEverywhere whether every source has answered that its own copy is damaged there too.
 */
record Damage(StoredRecording recording, long from, long to, boolean isEverywhere)
{
    String segmentName()
    {
        return recording.segmentName(from);
    }

    Path file()
    {
        return recording.files().file(recording.files().beginOfFile(from));
    }

    String describe()
    {
        return "positions " + from + " to " + to + " of the " + recording.content() + ", in " +
            StorageContext.ARCHIVE_FOLDER + "/" + segmentName();
    }
}
