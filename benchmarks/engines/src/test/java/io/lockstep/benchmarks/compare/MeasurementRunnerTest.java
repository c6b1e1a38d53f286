package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.RunTimer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(180)
class MeasurementRunnerTest
{
    private static final int JAVA = 25;
    private static final Path EXCERPT = Path.of("src/test/resources/replay/avalanche-excerpt.tar.xz");

    @TempDir
    private Path folder;
    private Results results;

    @BeforeEach
    void open() throws IOException
    {
        results = new Results(folder.resolve("results.csv"));
    }

    private MeasurementRunner measurements(final Path given)
    {
        final EngineCommandFactory java = new EngineCommandFactory(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "", folder, null);
        return new MeasurementRunner(java, JAVA, new WorkloadRepository(java, folder, given), results, 1, 2,
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
    }

    @Test
    @Tag("system")
    void shouldLetWorkersTakeTurns() throws IOException
    {
        measurements(EXCERPT).interleave(
            "throughput", WorkloadRepository.GIVEN, RunTimer.RUN, Engine.CORE, Engine.CORE_RECORDED);

        final Results read = new Results(folder.resolve("results.csv"));
        assertEquals(List.of("2500", "2500"),
            read.values(JAVA, "throughput", WorkloadRepository.GIVEN, "core", "commands"));
        assertEquals(2, read.values(JAVA, "throughput", WorkloadRepository.GIVEN, "core_recorded", "wall_ns").size());
    }

    @Test
    @Tag("system")
    @Tag("slow")
    void shouldCompareWithABaselineInSeveralJvms() throws IOException
    {
        final EngineCommandFactory java = new EngineCommandFactory(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "", folder,
            new Baseline(System.getProperty("java.class.path")));
        final ByteArrayOutputStream progress = new ByteArrayOutputStream();
        new MeasurementRunner(java, JAVA, new WorkloadRepository(java, folder, EXCERPT), results, 1, 6,
            new PrintStream(progress, true, StandardCharsets.UTF_8))
            .interleave("throughput", WorkloadRepository.GIVEN, RunTimer.RUN, Engine.CORE, Engine.BASELINE);

        assertEquals(List.of("  starting [core, baseline]", "  starting [baseline, core]"),
            progress.toString(StandardCharsets.UTF_8).lines().filter((line) -> line.contains("starting")).toList());
        assertEquals(6, results.values(JAVA, "throughput", WorkloadRepository.GIVEN, "baseline", "wall_ns").size());
    }

    @Test
    void shouldSayThatAWorkerFailed() throws IOException
    {
        final MeasurementRunner measurements =
            measurements(Files.writeString(folder.resolve("no-stream.bin"), "no stream"));

        final IOException failure = assertThrows(IOException.class, () ->
            measurements.interleave("throughput", WorkloadRepository.GIVEN, RunTimer.RUN, Engine.CORE));

        assertEquals("core exited; see its standard error", failure.getMessage());
    }

    @Test
    void shouldTakeRatiosRoundByRound()
    {
        final RoundValues ratio = new RoundValues(100, 200, 100).ratioOf(new RoundValues(150, 300, 180));

        assertEquals(1.5, ratio.median());
        assertEquals(1.5, ratio.min());
        assertEquals(1.8, ratio.max());
        assertEquals(150, new RoundValues(100, 200).median());
    }

    private void put(final String part, final String stream, final String name, final String ours, final String theirs)
        throws IOException
    {
        final List<Results.Row> rows = new ArrayList<>();
        for (int round = 1; round <= ours.split(" ").length; round++)
        {
            Results.add(rows, JAVA, part, stream, "core", round, Map.of(name, ours.split(" ")[round - 1]));
            Results.add(rows, JAVA, part, stream, "exchange_core", round, Map.of(name, theirs.split(" ")[round - 1]));
        }
        results.replace(rows);
    }

    @Test
    void shouldReplaceWhatIsMeasuredAgain() throws IOException
    {
        put("throughput", "single-1m", "cpu_ns", "1 2 3", "1 2 3");
        put("throughput", "deep-1m", "cpu_ns", "4", "4");
        put("throughput", "single-1m", "cpu_ns", "5 6", "5 6");

        final Results read = new Results(folder.resolve("results.csv"));
        assertEquals(List.of("5", "6"), read.values(JAVA, "throughput", "single-1m", "core", "cpu_ns"));
        assertEquals(List.of("4"), read.values(JAVA, "throughput", "deep-1m", "core", "cpu_ns"));
    }

    @Test
    void shouldPutTableAndPlotIntoThePage() throws Exception
    {
        put("throughput", "single-1m", "cpu_ns", "50 60", "100 150");
        put("latency", "single-1m", "move.p50_ns", "1200", "1100");
        put("depth", "depth-1000", "cpu_ns", "10", "30");
        put("depth", "depth-1000000", "cpu_ns", "20", "90");
        final Report report = new Report(results);

        report.write(folder);
        final Path page = folder.resolve("performance.md");
        Files.writeString(page, "Before.\n" + Files.readString(page) + "After.\n");
        put("throughput", "single-1m", "cpu_ns", "50", "25");
        report.write(folder);

        final String text = Files.readString(page);
        assertTrue(text.startsWith("Before.\n") && text.endsWith("After.\n"), text);
        assertTrue(text.contains("| single-1m | 50 | 25 | **0.50** |\n"), text);
        assertTrue(!text.contains("2.25"), text);
        assertTrue(!text.contains("move"), text);
        assertTrue(report.table().contains("| single-1m, move, p50 / p99 / p99.9 | 1,200 | 1,100 | |\n"));
        final String svg = Files.readString(folder.resolve("performance/core.svg"));
        final var document = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)));
        assertEquals(2, document.getElementsByTagName("polyline").getLength(), svg);
        assertEquals(List.of("25"), new Results(folder.resolve("performance/core.csv"))
            .values(JAVA, "throughput", "single-1m", "exchange_core", "cpu_ns"));
    }

    @Test
    void shouldHaveTheManualsTableFromTheManualsResults() throws IOException
    {
        final Path docs = Path.of("..", "..", "docs");
        new Report(new Results(docs.resolve("performance/core.csv"))).write(folder);

        final String table = Files.readString(folder.resolve("performance.md"));
        assertTrue(Files.readString(docs.resolve("performance.md")).contains(table), table);
    }

    @Test
    void shouldRefuseAPageWithoutAPlaceForTheTable() throws IOException
    {
        Files.writeString(folder.resolve("performance.md"), "Nothing here.\n");

        final IOException failure = assertThrows(IOException.class, () -> new Report(results).write(folder));

        assertTrue(failure.getMessage().contains("performance.md: must have a line"), failure.getMessage());
    }

    @Test
    void shouldTakeEveryReleasedOption()
    {
        final ByteArrayOutputStream said = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);

        final int code = BenchCore.execute(out, out, "--peer-classpath=", "--part=BALANCES,THROUGHPUT,BOOKS,PIPELINE",
            "--part", "latency,depth,distance,instruments,sweep,capacity,profile", "--stream=single-1m,deep-1m",
            "--single-1m=single-1m.tar.xz", "--rounds=7", "--warm-up=4", "--java=" + System.getProperty("java.home"),
            "--work=" + folder, "--publish=" + folder);

        assertEquals(0, code, said.toString(StandardCharsets.UTF_8));
        assertTrue(Files.exists(folder.resolve("performance.md")));
    }

    @Test
    void shouldRefuseWrongUsage()
    {
        final PrintStream nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);

        assertEquals(2, BenchCore.execute(nowhere, nowhere, "--exchange-core-classpath", "", "--rounds", "0"));
        assertEquals(2, BenchCore.execute(nowhere, nowhere, "--exchange-core-classpath", "", "--part", "nothing"));
        assertEquals(0, BenchCore.execute(nowhere, nowhere, "--help"));
    }
}
