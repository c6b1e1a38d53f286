package io.lockstep.benchmarks.cluster;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Counts the system calls of some processes with {@code perf stat}, which needs the right to read tracepoints. */
final class SystemCallCounter
{
    private static final String EVENT = "raw_syscalls:sys_enter";

    private final Process perf;

    /** Begins to count. */
    SystemCallCounter(final List<Long> pids) throws IOException
    {
        // perf counts for as long as its command runs.
        perf = new ProcessBuilder("perf", "stat", "-x", ",", "-e", EVENT,
            "-p", pids.stream().map(Object::toString).collect(Collectors.joining(",")),
            "--", "sh", "-c", "echo counting; read end; true").start();
        perf.inputReader().readLine();
    }

    static boolean isAvailable()
    {
        try
        {
            return new SystemCallCounter(List.of(ProcessHandle.current().pid())).finish() > 0;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Ends the count, and returns it. */
    long finish() throws IOException
    {
        perf.getOutputStream().close();
        final List<String> lines = perf.errorReader().lines().toList();
        return lines.stream().filter((line) -> line.matches("\\d+,," + EVENT + ",.*"))
            .mapToLong((line) -> Long.parseLong(line.substring(0, line.indexOf(',')))).findAny()
            .orElseThrow(() -> new IOException("perf counted no system calls: " + lines));
    }
}
