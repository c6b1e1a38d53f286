package io.lockstep.benchmarks.replay;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
@Tag("system")
class CoreRunTimerTest
{
    private static final int TIMED_COMMANDS = 2500;
    private static final int TRADES = 1124;

    private StreamFiles files;
    private Path stream;
    private StreamTranslator translation;

    @BeforeEach
    void translate() throws IOException
    {
        files = new StreamFiles(Path.of("src/test/resources/replay/avalanche-excerpt.tar.xz"));
        stream = files.streams().get(0);
        translation = new CommandReplay(stream, StreamFiles.map(stream)).translation();
    }

    @AfterEach
    void close()
    {
        files.close();
    }

    private IsolatedCoreRunner core(final CoreMode mode)
    {
        return new IsolatedCoreRunner(translation.prepared().toArray(), translation.benchStart(), stream, mode,
            InstrumentRules.FULL);
    }

    @Test
    void shouldApplyEveryCommandAndTimeIt() throws IOException
    {
        try (IsolatedCoreRunner core = core(CoreMode.CORE))
        {
            core.run();
            final Map<String, String> run = core.run();

            assertEquals("0", run.get("not_applied"), run.toString());
            assertEquals("2500", run.get("commands"), run.toString());
            assertTrue(Double.parseDouble(run.get("wall_ns")) > 0, run.toString());
        }
    }

    @Test
    void shouldTellTheSameEventsHoweverItRuns()
    {
        final CoreRun run = run(CoreMode.CORE);
        final CoreRun oneByOne = run(CoreMode.ONE_BY_ONE);
        final CoreRun recorded = run(CoreMode.RECORDED);

        assertNotEquals(0, run.fingerprint());
        assertEquals(run.fingerprint(), oneByOne.fingerprint());
        assertEquals(run.fingerprint(), recorded.fingerprint());
        assertEquals(TRADES, run(CoreMode.UNHEARD).fingerprint());
        assertNotEquals(run.fingerprint(), run(CoreMode.RANDOM_IDS).fingerprint(), "other ids make other events");
        recorded.close();
    }

    private CoreRun run(final CoreMode mode)
    {
        final CoreRun run = new CoreRun(new PreparedCommands(translation.prepared().toArray()),
            translation.market(), translation.benchStart(), InstrumentRules.FULL, mode);
        run.prepare();
        run.execute(run.begin(), run.end());
        assertEquals(0, run.notAppliedCount());
        return run;
    }

    @Test
    void shouldRecordEveryCommandUnderItsKind() throws IOException
    {
        try (IsolatedCoreRunner core = core(CoreMode.CORE))
        {
            final Map<String, String> latency = RunTimer.parse(core.apply(RunTimer.LATENCY));

            assertEquals(TIMED_COMMANDS, latency.keySet().stream().filter((name) -> name.endsWith(".count"))
                .mapToInt((name) -> Integer.parseInt(latency.get(name))).sum(), latency.toString());
            assertTrue(Integer.parseInt(latency.get("move.count")) > TIMED_COMMANDS / 2, latency.toString());
            assertTrue(Long.parseLong(latency.get("move.p50_ns")) <= Long.parseLong(latency.get("move.p99.9_ns")));
            assertNull(latency.get("other.count"), latency.toString());
        }
    }

    @Test
    void shouldFillACore()
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertEquals(0, CapacityRun.run(1000, 20_000, new PrintStream(out, true, StandardCharsets.UTF_8)));

        final String printed = out.toString(StandardCharsets.UTF_8);
        assertTrue(printed.contains("fits=true\naccounts=1000\norders=20000\n"), printed);
    }
}
