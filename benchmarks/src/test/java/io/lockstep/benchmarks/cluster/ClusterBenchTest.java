package io.lockstep.benchmarks.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the benchmark too briefly to measure, so that a broken one fails the build. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class ClusterBenchTest
{
    private static String run(final String more)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final int exitCode = ClusterBench.execute(new PrintStream(out, true, StandardCharsets.UTF_8),
            ("--idle backoff --rounds 1 --warm-up 0 --duration 1" + more).split(" "));
        final String text = out.toString(StandardCharsets.UTF_8);
        // On a busy machine a stall of a second makes the client resend, which also sets the exit code.
        assertEquals(text.matches("(?s).*lost or sent again: [1-9].*") ? 1 : 0, exitCode, text);
        return text;
    }

    @Test
    void shouldMeasureUpToTheFailOver()
    {
        final String table = run(" --flow plain");
        assertTrue(table.matches("(?s).*after a fail-over: p99, µs \\| [1-9].*"), table);
        assertTrue(table.matches("(?s).*one order in flight: context switches an order \\| [1-9].*"), table);
        assertTrue(table.matches("(?s).*4,096 orders in flight: orders/s( \\| [^|]+){3} \\| [1-9].*"), table);
    }

    @Test
    void shouldCompareSessionsWithAndWithoutProof()
    {
        final String table = run(" --proof --flow realistic --load 512");
        assertTrue(table.matches("(?s).*in flight: orders/s \\| [1-9][0-9,]* \\| [1-9].*"), table);
    }

    @Test
    void shouldJoinTheTracesOfClientAndLeader()
    {
        final String table = run(" --causes");
        assertTrue(table.matches("(?s).*\\| 10,000 orders/s \\| (send|ingress|commit|apply|egress) \\|.*"), table);
    }
}
