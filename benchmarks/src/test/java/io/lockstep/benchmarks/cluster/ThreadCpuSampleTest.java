package io.lockstep.benchmarks.cluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ThreadCpuSampleTest
{
    private static final long TICK_NS = 10_000_000;

    @TempDir
    private Path proc;

    /** As the manual page proc(5) has it: name, state and ten other values come before the two times. */
    private void thread(final int process, final int id, final String name, final int userTicks, final int systemTicks)
        throws IOException
    {
        final Path folder = Files.createDirectories(proc.resolve(process + "/task/" + id));
        Files.writeString(folder.resolve("stat"),
            id + " (" + name + ") R 1 2 3 4 5 6 7 8 9 10 " + userTicks + ' ' + systemTicks + " 0 0 20 0\n");
    }

    private ThreadCpuSample read()
    {
        return new ThreadCpuSample(List.of(proc.resolve("7"), proc.resolve("8"), proc.resolve("9")));
    }

    @Test
    void shouldFindTheThreadThatHadMostSince() throws IOException
    {
        thread(7, 71, "sender", 900, 100);
        thread(8, 81, "[a (b) c] R 1", 5, 5);
        final ThreadCpuSample before = read();
        thread(7, 71, "sender", 910, 120);
        thread(8, 81, "[a (b) c] R 1", 30, 25);
        assertEquals(45 * TICK_NS, read().busiestNs(before));
        thread(8, 82, "new", 46, 0);
        assertEquals(46 * TICK_NS, read().busiestNs(before));
    }
}
