package io.lockstep.client;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HistoryMarkTest
{
    private static final long OTHER_HISTORY = 1_000;

    @TempDir
    private Path directory;
    private final List<String> warnings = new ArrayList<>();

    private HistoryMark open()
    {
        return new HistoryMark(directory.resolve("mark"), warnings::add);
    }

    /** An event's hash and time are its sequence plus the number of its history. */
    private static void read(final HistoryMark mark, final long eventSeq, final long history, final long historyBefore)
    {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[128]);
        new EventHeaderEncoder().wrap(event, MessageHeaderDecoder.ENCODED_LENGTH).clusterTimeNs(eventSeq + history);
        mark.onEvent(event, 0, eventSeq, eventSeq + history, 32 * (eventSeq - 1), eventSeq - 1 + historyBefore);
    }

    @Test
    void shouldKeepOneOfItsLastTwoStatesWhateverByteIsDamaged() throws IOException
    {
        final List<SeenHistory> lastTwo = new ArrayList<>();
        try (HistoryMark mark = open())
        {
            read(mark, 1, 0, 0);
            read(mark, 2, 0, 0);
            lastTwo.add(mark.seen());
            mark.onReply(3, 3);
            lastTwo.add(mark.seen());
        }
        try (HistoryMark mark = open())
        {
            assertEquals(new SeenHistory(new Checkpoint(1, 32, 1), 2, 2, 3, 3), mark.seen());
        }

        final byte[] intact = Files.readAllBytes(directory.resolve("mark"));
        for (int i = 0; i < intact.length; i++)
        {
            final byte[] damaged = intact.clone();
            damaged[i] ^= 1;
            Files.write(directory.resolve("mark"), damaged);
            try (HistoryMark mark = open())
            {
                assertTrue(lastTwo.contains(mark.seen()), "byte " + i);
            }
        }
    }

    @Test
    void shouldSkipEventsOnlyOnceTheLeaderHasConfirmedIt()
    {
        try (HistoryMark mark = open())
        {
            read(mark, 5, 0, 0);
            for (long eventSeq = 4; eventSeq < 8; eventSeq++)
            {
                read(mark, eventSeq, OTHER_HISTORY, OTHER_HISTORY);
            }
            assertEquals(5, mark.seen().chainHash());

            mark.isConfirmed(true);
            read(mark, 9, 0, 0);
            assertEquals(9, mark.seen().eventSeq());
        }
    }

    @Test
    void shouldNotTakeAYoungerEventForTheOneThatAReplyNamed()
    {
        try (HistoryMark mark = open())
        {
            read(mark, 5, 0, 0);
            mark.isConfirmed(true);
            mark.onReply(6, 6);

            read(mark, 6, OTHER_HISTORY, 0);
            read(mark, 7, OTHER_HISTORY, OTHER_HISTORY);

            assertEquals(5, mark.seen().eventSeq());
            assertEquals(1, mark.doubtCount());
        }
    }

    @Test
    void shouldWarnAndGoOnWithoutItsFile() throws IOException
    {
        Files.createDirectory(directory.resolve("mark"));
        try (HistoryMark mark = open())
        {
            read(mark, 1, 0, 0);
            assertEquals(1, mark.seen().eventSeq());
            assertEquals(1, warnings.size());
        }
    }
}
