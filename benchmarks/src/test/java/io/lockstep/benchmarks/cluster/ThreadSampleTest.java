package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.ThreadSample.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ThreadSampleTest
{
    @TempDir
    private Path proc;

    private void thread(final int process, final int id, final String name, final String schedstat) throws IOException
    {
        final Path folder = Files.createDirectories(proc.resolve(process + "/task/" + id));
        Files.writeString(folder.resolve("comm"), name + '\n');
        Files.writeString(folder.resolve("schedstat"), schedstat + '\n');
    }

    private ThreadSample read()
    {
        return new ThreadSample(List.of(proc.resolve("7"), proc.resolve("8"), proc.resolve("9")));
    }

    @Test
    void shouldSumAllThreadsButTheCompilers() throws IOException
    {
        thread(7, 71, "sender", "1000 7 10");
        thread(7, 72, "C2 CompilerThre", "5000 7 3");
        thread(8, 81, "archive", "10 7 1");
        final ThreadSample before = read();
        thread(7, 71, "sender", "1030 99 12");
        thread(7, 72, "C2 CompilerThre", "5500 99 9");
        thread(8, 81, "archive", "55 99 5");
        thread(8, 82, "new", "40 99 1");

        assertEquals(new Usage(30 + 45 + 40, 2 + 4 + 1, 45, 500), read().since(before));
    }
}
