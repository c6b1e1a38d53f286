package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.EngineRequestLoop;
import io.lockstep.benchmarks.replay.RunTimer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A child process that answers lines, as a {@link EngineRequestLoop} does. Single-threaded. */
public final class WorkerProcess implements AutoCloseable
{
    private static final long END_TIMEOUT_S = 30;

    private final String name;
    private final Process process;
    private final PrintStream in;
    private final BufferedReader out;

    /**
     * Starts the process, and blocks until it is ready. The child inherits standard error.
     *
     * @throws IOException if the process cannot be started, or exits.
     */
    public WorkerProcess(final String name, final List<String> command) throws IOException
    {
        this.name = name;
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        in = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        out = process.inputReader(StandardCharsets.UTF_8);
        while (!EngineRequestLoop.READY.equals(readLine()))
        {
            // Skip any output of libraries before the ready line.
        }
    }

    String name()
    {
        return name;
    }

    public long pid()
    {
        return process.pid();
    }

    private String readLine() throws IOException
    {
        final String line = out.readLine();
        if (null == line)
        {
            throw new IOException(name + " exited; see its standard error");
        }
        return line;
    }

    /**
     * Requests one run over fresh state, and returns its values by name.
     *
     * @param what {@link RunTimer#RUN} or {@link RunTimer#LATENCY}.
     * @throws IOException if the process exits instead.
     */
    Map<String, String> ask(final String what) throws IOException
    {
        return RunTimer.parse(request(what));
    }

    /** @throws IOException if the process exits instead of answering. */
    public String request(final String line) throws IOException
    {
        in.println(line);
        return readLine();
    }

    @Override
    public void close()
    {
        in.close();
        try
        {
            if (!process.waitFor(END_TIMEOUT_S, TimeUnit.SECONDS))
            {
                process.destroyForcibly();
            }
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
