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

/** A child process that runs a {@link EngineRequestLoop} and idles between requests. Single-threaded. */
final class EngineProcess implements AutoCloseable
{
    private static final long END_TIMEOUT_S = 30;

    private final Engine engine;
    private final Process process;
    private final PrintStream in;
    private final BufferedReader out;

    /**
     * Starts the process, and blocks until the engine has loaded its stream. Lockstep's core also verifies the stream's
     * expected results first. The child inherits standard error.
     *
     * @throws IOException if the process cannot be started, or exits.
     */
    EngineProcess(final Engine engine, final List<String> command) throws IOException
    {
        this.engine = engine;
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        in = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        out = process.inputReader(StandardCharsets.UTF_8);
        while (!EngineRequestLoop.READY.equals(readLine()))
        {
            // Skip any output of libraries before the ready line.
        }
    }

    Engine engine()
    {
        return engine;
    }

    private String readLine() throws IOException
    {
        final String line = out.readLine();
        if (null == line)
        {
            throw new IOException(engine.key() + " exited; see its standard error");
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
        in.println(what);
        return RunTimer.parse(readLine());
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
