package io.lockstep.deploy.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes how to start one process and probe its readiness. Immutable.
 *
 * @param name unique in an instance; names the pid file and the log file.
 * @param workingDirectory receives the JVM's crash files.
 * @param log to which standard output and standard error are appended.
 * @param endpoint shown in the progress message.
 * @param retryForMs for how long a process that exits before it is ready is restarted. It gets at least two restarts
 *     even if they take longer. 0 disables restarts.
 * @param prepare runs on the calling thread just before the start.
 */
public record ProcessSpec(
    String name,
    List<String> command,
    Path workingDirectory,
    Path log,
    String endpoint,
    Readiness readiness,
    long retryForMs,
    Runnable prepare)
{
    /** A copy whose command line is prefixed by a wrapper program, which must exec the process. */
    public ProcessSpec by(final List<String> starter)
    {
        final List<String> whole = new ArrayList<>(starter);
        whole.addAll(command);
        return new ProcessSpec(
            name, List.copyOf(whole), workingDirectory, log, endpoint, readiness, retryForMs, prepare);
    }
}
