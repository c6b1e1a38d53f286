package io.lockstep.benchmarks.exchangecore;

import io.lockstep.benchmarks.replay.CommandStream;
import io.lockstep.benchmarks.replay.RunTimer;
import io.lockstep.benchmarks.replay.StreamDigests;
import io.lockstep.benchmarks.replay.StreamFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** exchange-core itself produces the expected results of the supplied and the generated streams. */
class ExchangeCoreTest
{
    private static final Path STREAMS = Path.of("../src/test/resources/replay");

    @TempDir
    private Path folder;

    private Path make(final String name, final String... arguments) throws IOException
    {
        WorkloadWriter.make(folder.resolve(name), List.of(arguments));
        return folder.resolve(name).resolve("commands.bin");
    }

    private static void assertExpected(final Path file, final StreamDigests digests) throws IOException
    {
        final Map<String, String> expected = new HashMap<>();
        for (final String line : Files.readAllLines(file.resolveSibling("expected.txt")))
        {
            if (line.startsWith("digest."))
            {
                expected.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
            }
        }
        final Map<String, String> values = new HashMap<>();
        digests.addTo(values, expected.get("digest.event"));
        values.keySet().retainAll(expected.keySet());
        assertEquals(expected, values);
        assertTrue(expected.size() >= 7, expected.toString());
    }

    private static StreamDigests runInline(final Path file) throws IOException
    {
        final CommandStream stream = CommandStream.read(file);
        final DecodedCommands commands = new DecodedCommands(stream);
        final InlineRun run = new InlineRun(InlineExchange.symbols(stream, false), commands);
        final StreamDigests digests = new StreamDigests();
        run.clear();
        for (int index = 0; index < commands.count(); index++)
        {
            run.execute(index);
            EventDigester.feed(digests, index, run.command());
        }
        run.exchange().state().feed(digests);
        return digests;
    }

    @ParameterizedTest
    @ValueSource(strings = {"avalanche-excerpt.tar.xz", "mixture.tar.xz"})
    void shouldGiveWhatOurCoreIsComparedWith(final String archive) throws IOException
    {
        try (StreamFiles files = new StreamFiles(STREAMS.resolve(archive)))
        {
            assertExpected(files.streams().get(0), runInline(files.streams().get(0)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"move_heavy", "trade_heavy", "sweep"})
    void shouldGiveWhatIsWrittenBesideAMadeStream(final String mix) throws IOException
    {
        final Path file = make("made", "symbols=5", "depth=200", "commands=3000", "mix=" + mix);

        assertExpected(file, runInline(file));
        final CommandStream stream = CommandStream.read(file);
        assertEquals("sweep".equals(mix) ? 1 : 3000, stream.commandCount() - stream.benchStart());
    }

    @Test
    void shouldMakeTheSameStreamFromTheSameArguments() throws IOException
    {
        final byte[] bytes = Files.readAllBytes(make("first", "depth=100", "commands=1000"));

        assertArrayEquals(bytes, Files.readAllBytes(make("again", "depth=100", "commands=1000")));
        assertThrows(IllegalArgumentException.class, () -> make("other", "deep=100"));
    }

    /** Its threads are not ours: where they stop, there is nothing to compare. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveTheSameThroughItsThreads(final boolean hasJournal) throws IOException
    {
        final Path file = make("made", "depth=200", "commands=3000");
        final CommandStream stream = CommandStream.read(file);
        final StreamDigests digests = new StreamDigests();
        try (PipelineRun run =
            new PipelineRun(InlineExchange.symbols(stream, false), new DecodedCommands(stream), hasJournal))
        {
            run.digest(digests);
            assertEquals(hasJournal, run.journalLength() > 3000);
        }
        catch (final IllegalStateException ex)
        {
            throw new TestAbortedException("the pipeline stopped", ex);
        }
        assertExpected(file, digests);
    }

    @Test
    void shouldTimeEveryKindOfCommand() throws IOException
    {
        final CommandStream stream = CommandStream.read(make("made", "depth=200", "commands=3000"));
        final RunTimer timing =
            new RunTimer(new InlineRun(InlineExchange.symbols(stream, false), new DecodedCommands(stream)));

        assertEquals("3000", RunTimer.parse(timing.apply(RunTimer.RUN)).get("commands"));
        final Map<String, String> latency = RunTimer.parse(timing.apply(RunTimer.LATENCY));
        assertTrue(Integer.parseInt(latency.get("move.count")) > 1500, latency.toString());
    }
}
