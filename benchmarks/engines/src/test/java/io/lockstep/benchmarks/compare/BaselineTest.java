package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.CoreStarter;
import io.lockstep.settings.NodeJitOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BaselineTest
{
    private static final String CODECS_OF_0_7 =
        "../../client-gateway/client/src/test/resources/released/f9d01ff7/sbe-schemas.jar";

    @TempDir
    private Path folder;

    @Test
    void shouldStartAReleasesCoreAtItsOwnNewestLevel() throws Exception
    {
        final Baseline released =
            new Baseline(CODECS_OF_0_7 + File.pathSeparator + System.getProperty("java.class.path"));
        final List<URL> entries = new ArrayList<>();
        for (final String entry : released.atNewestLevel(folder).classpath().split(File.pathSeparator))
        {
            entries.add(Path.of(entry).toUri().toURL());
        }

        try (URLClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), null))
        {
            final URL market = loader.getResource("io/lockstep/benchmarks/replay/StreamSymbolMapper.class");
            assertTrue(Path.of(market.toURI()).startsWith(folder), market.toString());
            assertEquals(8, loader.loadClass(CoreStarter.class.getName()).getMethod("newestLevel").invoke(null));
        }
    }

    @Test
    void shouldGiveABaselineOnlyTheJitOptionsThatItShips() throws Exception
    {
        assertEquals(List.of(), new Baseline(CODECS_OF_0_7).nodeJitOptions());
        assertEquals(NodeJitOptions.OPTIONS, new Baseline(System.getProperty("java.class.path")).nodeJitOptions());
    }

    @Test
    void shouldLeaveALaterBaselineItsOwnBenchmark() throws Exception
    {
        final Baseline later = new Baseline("target/classes");

        assertEquals(later, later.atNewestLevel(folder));
    }
}
