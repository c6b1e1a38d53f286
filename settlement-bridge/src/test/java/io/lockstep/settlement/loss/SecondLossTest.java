package io.lockstep.settlement.loss;

import io.lockstep.client.ExchangeCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The nodes are lost again, and get the same prepared backup. Its record must not pass for that of the new loss. */
class SecondLossTest
{
    @ParameterizedTest
    @CsvSource({"200, lacks the corrections", "100, neither the cluster nor a record"})
    void shouldNoticeAPreparedBackupThatIsInstalledTwice(
        final int commandCount, final String reason, @TempDir final Path directory) throws IOException
    {
        try (RestoreFixture first = new RestoreFixture(directory, 1, 100, commandCount);
            RestoreFixture second = new RestoreFixture(directory, 1, 100, commandCount))
        {
            first.apply(first.recordAll());
            first.send(ExchangeCommands::openExchange);
            final EventStore journal = RestoreFixture.store(first.restoredEvents());

            assertEquals("", secondLoss(first, journal));
            assertTrue(secondLoss(second, journal).contains(reason));
        }
    }

    @Test
    void shouldNotTakeARepeatedRejectForALostCorrection(@TempDir final Path directory) throws IOException
    {
        try (RestoreFixture restore = new RestoreFixture(directory, 1, 100, 200))
        {
            final LossRecord record = restore.recordAll();
            for (final String file : List.of(LossRecord.PROPOSED, LossRecord.CORRECTIONS))
            {
                Files.writeString(record.folder().resolve(file),
                    "1.9999,9,REPEAT_REJECT,7001,,,rejected,assetId=1 units=5\n", StandardOpenOption.APPEND);
            }
            Files.writeString(record.folder().resolve(LossRecord.SUMS), "");

            assertEquals(List.of(), restore.apply(record));
            assertEquals("", secondLoss(restore, RestoreFixture.store(restore.restoredEvents())));
        }
    }

    private static String secondLoss(final RestoreFixture restore, final EventStore journal) throws IOException
    {
        try (LossSources sources = new LossSources(); RestoredHistory history = restore.history())
        {
            sources.add(journal);
            return new LossRecorder(restore.records, history, sources).findSecondLoss().orElse("");
        }
    }
}
