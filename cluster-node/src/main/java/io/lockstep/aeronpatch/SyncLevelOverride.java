package io.lockstep.aeronpatch;

import java.util.function.IntConsumer;

/**
 * Starts one recording without fsync in an archive that fsyncs all others. Aeron has only one sync level per archive,
 * but reads it from the archive's context whenever a recording starts.
 */
public final class SyncLevelOverride
{
    private SyncLevelOverride()
    {
    }

    /**
     * Sets the sync level to 0 while a recording starts. No other recording may start meanwhile.
     *
     * @param archiveSyncLevel sets the sync level in the context of the running archive.
     * @param syncLevel the level to restore.
     * @param begin starts the recording and returns once the archive has created it.
     */
    public static void beginUnsynced(final IntConsumer archiveSyncLevel, final int syncLevel, final Runnable begin)
    {
        archiveSyncLevel.accept(0);
        try
        {
            begin.run();
        }
        finally
        {
            archiveSyncLevel.accept(syncLevel);
        }
    }
}
