package io.lockstep.benchmarks.replay;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/**
 * The request loop of an engine's child process, which lets the parent interleave runs of several engines. It prints
 * {@value #READY}, answers each input line with one line, and returns at the end of its input. Stateless.
 */
public final class EngineRequestLoop
{
    /** The line that signals the end of start-up. */
    public static final String READY = "ready";

    private EngineRequestLoop()
    {
    }

    public static void serve(final UnaryOperator<String> timing) throws IOException
    {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println(READY);
        for (String line = in.readLine(); null != line; line = in.readLine())
        {
            System.out.println(timing.apply(line));
        }
    }
}
