package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.ForkOptions;
import io.lockstep.benchmarks.cluster.RoundTripBenchmark;
import io.lockstep.service.ScratchExchange;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs every JMH benchmark once, too briefly to measure, so that a broken one fails the build. */
class BenchmarkSmokeTest
{
    private static final Path SOURCES = Path.of("src/main/java");

    @Test
    void shouldKnowEveryBenchmarkClassThatIsThere() throws IOException
    {
        final Set<String> sources;
        try (Stream<Path> files = Files.walk(SOURCES))
        {
            sources = files.filter((file) -> file.getFileName().toString().endsWith("Benchmark.java"))
                .map((file) -> SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.'))
                .collect(Collectors.toCollection(TreeSet::new));
        }
        assertFalse(sources.isEmpty());
        assertEquals(sources, new TreeSet<>(classes()), "classes in META-INF/BenchmarkList");
    }

    /** {@link BenchmarksJarIT} runs the round trip, and {@link BookFixtureTest} the other kinds. */
    @TestFactory
    Stream<DynamicTest> shouldRun()
    {
        return classes().stream().filter((name) -> !name.equals(RoundTripBenchmark.class.getName()))
            .map((name) -> DynamicTest.dynamicTest(name, () -> run(name)));
    }

    @Test
    void shouldGiveEveryForkItsOptions()
    {
        entries().forEach((entry) -> assertEquals(List.of(ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS),
            List.copyOf(entry.getJvmArgsPrepend().orElse(List.of())), entry.getUsername()));
    }

    @Test
    void shouldSampleEveryCommandOfTheScript() throws NoSuchFieldException
    {
        assertEquals(ScratchExchange.commandNames(),
            List.of(CommandLatencyBenchmark.class.getField("command").getAnnotation(Param.class).value()));
    }

    private static Set<String> classes()
    {
        return entries().stream().map(BenchmarkListEntry::getUserClassQName)
            .collect(Collectors.toCollection(TreeSet::new));
    }

    static Collection<BenchmarkListEntry> entries()
    {
        return BenchmarkList.defaultList().getAll(
            OutputFormatFactory.createFormatInstance(
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), VerboseMode.SILENT),
            List.of());
    }

    private static void run(final String className) throws RunnerException
    {
        final Collection<RunResult> results = new Runner(new OptionsBuilder()
            .include("^" + className.replace(".", "\\.") + "\\.")
            .param("orders", "1000")
            .param("kind", BookCommand.IOC.name())
            .param("command", "matching order")
            .forks(0)
            .warmupIterations(0)
            .measurementIterations(1)
            .measurementTime(TimeValue.milliseconds(5))
            .shouldFailOnError(true)
            .shouldDoGC(false)
            .verbosity(VerboseMode.SILENT)
            .build()).run();
        final Set<String> ran = results.stream().map((result) -> result.getParams().getBenchmark())
            .collect(Collectors.toCollection(TreeSet::new));
        final Set<String> expected = entries().stream()
            .filter((entry) -> entry.getUserClassQName().equals(className))
            .map(BenchmarkListEntry::getUsername)
            .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(expected, ran);
        results.forEach((result) ->
            assertTrue(result.getPrimaryResult().getStatistics().getN() > 0, result.getParams().id()));
    }
}
