package io.lockstep.aeronpatch;

import io.aeron.cluster.RecordingLog;

import java.io.File;

/**
 * Opens Aeron's recording log, the file that lists a node's leadership terms and snapshots. Aeron intends the file for
 * the consensus module alone. Other code may safely open it while the consensus module runs, as long as that code only
 * reads.
 */
public final class RecordingLogFile
{
    private RecordingLogFile()
    {
    }

    /** False until a consensus module has run in this directory. */
    public static boolean exists(final File clusterDir)
    {
        return new File(clusterDir, RecordingLog.RECORDING_LOG_FILE_NAME).exists();
    }

    /** Loads the file's current entries. Modify them only while the consensus module is stopped. */
    public static RecordingLog open(final File clusterDir)
    {
        return new RecordingLog(clusterDir, false);
    }
}
