package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Replays a stream of exchange-core commands, and compares the outcome with the expected results in the same folder.
 */
final class CommandReplay
{
    private static final String[] TABLES = {"expected-l2.csv", "expected-l3.csv", "expected-balances.csv"};

    private final Path file;
    private final CommandStream stream;
    private final StreamTranslator translation;
    private final ReplayResult result = new ReplayResult();

    /**
     * Runs the replay and the comparison.
     *
     * @throws BadInputException if the stream or the expected results are malformed.
     */
    CommandReplay(final Path file, final ByteBuffer buffer) throws IOException
    {
        this.file = file;
        stream = new CommandStream(file, buffer);
        final Path valuesFile = file.resolveSibling(ExpectedValues.FILE_NAME);
        final Path eventsFile = file.resolveSibling(ExpectedEvents.FILE_NAME);
        final ExpectedValues values = Files.exists(valuesFile) ? new ExpectedValues(valuesFile) : null;
        final ExpectedEvents events =
            Files.exists(eventsFile) ? new ExpectedEvents(eventsFile, StreamFiles.map(eventsFile)) : null;
        final StreamDigests digests = new StreamDigests();
        final StreamRecorder recorder = new StreamRecorder(stream, events, digests);
        translation = new StreamTranslator(stream, recorder).run();
        if (null != translation.rejection())
        {
            result.differs(file + ": " + translation.rejection());
            return;
        }
        final FinalStateCollector state = new FinalStateCollector(stream, translation, digests, hasTables());
        addHeader(result.values());
        recorder.addTo(result.values());
        state.addTo(result.values());
        digests.addTo(result.values(), null == values ? null : values.get("digest.event"));
        compare(values, events, state);
    }

    private boolean hasTables()
    {
        return Arrays.stream(TABLES).map(file::resolveSibling).anyMatch(Files::exists);
    }

    private void addHeader(final Map<String, String> values)
    {
        values.put("records.setup", Integer.toString(stream.setupCount()));
        values.put("records.fill", Integer.toString(stream.fillCount()));
        values.put("records.bench", Integer.toString(stream.benchCount()));
        values.put("users", Integer.toString(stream.userCount()));
        values.put("symbols", Integer.toString(stream.symbolCount()));
    }

    private void compare(final ExpectedValues values, final ExpectedEvents events, final FinalStateCollector state)
        throws IOException
    {
        // Compare events and tables first: they locate a difference, whereas a digest only detects it.
        if (null != events)
        {
            result.checked(1);
            result.differs(events.firstDifference());
        }
        for (final Map.Entry<String, List<String>> table : state.tables().entrySet())
        {
            final Path tableFile = file.resolveSibling(table.getKey());
            if (Files.exists(tableFile))
            {
                result.checked(1);
                final List<String> rows = table.getValue();
                result.differs(ExpectedValues.firstDifferentLine(tableFile, rows.size(), rows::get));
            }
        }
        if (null != values)
        {
            final int count = values.commonNames(result.values()).size();
            if (0 == count)
            {
                throw BadInputException.of(file.resolveSibling(ExpectedValues.FILE_NAME),
                    "must hold at least one name=value line for a value that replay prints");
            }
            result.checked(count);
            result.differs(values.firstDifference(result.values()));
        }
    }

    /** Also compares Lockstep's own balances with those of exchange-core after the same commands without fees. */
    void compareBalances(final Path balancesFile) throws IOException
    {
        if (!result.isDifferent())
        {
            final BalanceComparison balances = new BalanceComparison(stream, translation, balancesFile);
            result.values().put("balances.compared", Integer.toString(balances.comparedCount()));
            result.checked(balances.comparedCount());
            result.differs(balances.firstDifference());
        }
    }

    ReplayResult result()
    {
        return result;
    }

    StreamTranslator translation()
    {
        return translation;
    }
}
