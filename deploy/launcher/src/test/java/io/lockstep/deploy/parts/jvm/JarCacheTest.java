package io.lockstep.deploy.parts.jvm;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarCacheTest
{
    private static final int COMMANDS = 4;
    private static final int ROUNDS = 50;

    @TempDir
    private Path dir;

    /** Two terminals may start two exchanges right after a build. */
    @Test
    void shouldCopyForCommandsThatStartTogether() throws IOException, InterruptedException, ExecutionException
    {
        final Path jar = Files.createDirectory(dir.resolve("target")).resolve("module.jar");
        final byte[] content = new byte[1 << 20];
        Files.write(jar, content);
        final var threads = Executors.newFixedThreadPool(COMMANDS);
        try
        {
            for (int round = 0; round < ROUNDS; round++)
            {
                final Path cache = dir.resolve("cache" + round);
                final List<Future<List<Path>>> copies = threads.invokeAll(IntStream.range(0, COMMANDS)
                    .mapToObj((i) -> (Callable<List<Path>>)() ->
                        JarCache.copy(cache, List.of(jar))).toList());
                for (final Future<List<Path>> copy : copies)
                {
                    assertArrayEquals(content, Files.readAllBytes(copy.get().get(0)));
                }
                try (var files = Files.list(cache))
                {
                    assertEquals(1, files.count(), "something unfinished was left behind");
                }
            }
        }
        finally
        {
            threads.shutdownNow();
        }
    }
}
