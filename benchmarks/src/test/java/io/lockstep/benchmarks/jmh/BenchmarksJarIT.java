package io.lockstep.benchmarks.jmh;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code benchmarks.jar} as the manual does, with JMH's options and none for the JVM's modules. */
@Timeout(240)
@Tag("system")
class BenchmarksJarIT
{
    private static final String BRIEFLY = " -wi 0 -i 1 -r 20ms -foe true -p kind=FOK -p orders=1000";

    @TempDir
    private Path folder;

    @Test
    void shouldListEveryBenchmark() throws Exception
    {
        assertEquals(
            BenchmarkSmokeTest.entries().stream().map(BenchmarkListEntry::getUsername).collect(Collectors.toSet()),
            run("-l").lines().filter((line) -> line.startsWith("io.lockstep.")).collect(Collectors.toSet()));
    }

    @Test
    @Tag("slow")
    void shouldSampleABookACodecAndThreeNodes() throws Exception
    {
        run("BookLatency encodeNewOrder RoundTrip -p nodes=durable-backoff -bm sample -f 1 -prof gc -rf json" +
            BRIEFLY);

        final List<String> names = new ArrayList<>();
        for (final JsonNode result : new ObjectMapper().readTree(folder.resolve("jmh-result.json").toFile()))
        {
            names.add(result.get("benchmark").asString().replaceAll(".*\\.", ""));
            assertTrue(result.at("/primaryMetric/scorePercentiles/99.0").asDouble() > 0, result::toString);
            assertTrue(result.get("secondaryMetrics").has("gc.alloc.rate.norm"), result::toString);
        }
        assertEquals(Set.of("apply", "encodeNewOrder", "order"), Set.copyOf(names));
    }

    @Test
    void shouldRunWithoutAFork() throws Exception
    {
        final String output = run("BookLatency -f 0" + BRIEFLY);

        assertTrue(output.contains("BookLatencyBenchmark.apply:p0.99"), output);
    }

    private String run(final String options) throws Exception
    {
        // JMH's lock is for the whole machine, and nothing is measured here.
        final List<String> command = new ArrayList<>(List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Djmh.ignoreLock=true",
            "-jar", Path.of("target", "benchmarks.jar").toAbsolutePath().toString()));
        command.addAll(List.of(options.split(" ")));
        final Path output = folder.resolve("output");
        final Process jmh = new ProcessBuilder(command).directory(folder.toFile())
            .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try
        {
            final int exitCode = jmh.waitFor();
            assertEquals(0, exitCode, Files.readString(output));
            return Files.readString(output);
        }
        finally
        {
            jmh.descendants().forEach(ProcessHandle::destroy);
            jmh.destroy();
        }
    }
}
