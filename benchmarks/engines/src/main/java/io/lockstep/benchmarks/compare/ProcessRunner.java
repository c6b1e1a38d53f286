package io.lockstep.benchmarks.compare;

import java.io.IOException;
import java.util.List;

/** Runs a child process to completion. Stateless. */
public final class ProcessRunner
{
    private ProcessRunner()
    {
    }

    /**
     * Returns the lines of standard output. The child inherits standard error.
     *
     * @throws IOException if the exit code is not 0.
     */
    public static List<String> run(final List<String> command) throws IOException
    {
        final Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var out = process.inputReader())
        {
            final List<String> lines = out.lines().toList();
            final int code = process.waitFor();
            if (0 != code)
            {
                throw new IOException(String.join(" ", command) + " exited with " + code + ", output " + lines);
            }
            return lines;
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ex);
        }
    }
}
