package io.lockstep.settlement.archive;

import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A term has ten events here. The archive has terms 0 to 4, and the node has terms 4 and 5. */
class ArchiveCheckTest
{
    private static final int PER_TERM = 10;

    private final List<SettlementEvent> events = history(EventStreamFixture.CHAIN_ID, Integer.MAX_VALUE);
    private final List<Path> files = new ArrayList<>();
    @TempDir
    private Path dir;
    private EventArchive archive;

    private record Node(List<SettlementEvent> events, long firstTerm, long lastTerm) implements ArchiveCheck.NodeTerms
    {
        @Override
        public long firstHash(final long term)
        {
            assertTrue(term >= firstTerm && term <= lastTerm, "the node has term " + term);
            return events.get((int)term * PER_TERM).chainHash();
        }
    }

    private static List<SettlementEvent> history(final long chainId, final int sharedCount)
    {
        final EventStreamFixture stream = new EventStreamFixture(chainId).begin();
        while (stream.events().size() < 100)
        {
            stream.reject(stream.events().size() < sharedCount ? 1 : 2);
        }
        return stream.events();
    }

    private static EventFile file(final List<SettlementEvent> history, final int term) throws IOException
    {
        final EventFile.Builder builder = new EventFile.Builder((long)term * EventStream.TERM_LENGTH);
        history.subList(term * PER_TERM, (term + 1) * PER_TERM + 1)
            .forEach((event) -> builder.add(event.buffer(), 0, event.bytes().length));
        return builder.build("the test");
    }

    private Path write(final List<SettlementEvent> history, final int term) throws IOException
    {
        final EventFile file = file(history, term);
        archive.write(file);
        return archive.path(file.name());
    }

    @BeforeEach
    void fill() throws IOException
    {
        Files.createFile(dir.resolve(EventArchive.MARKER));
        archive = new EventArchive(dir);
        for (int term = 0; term < 5; term++)
        {
            files.add(write(events, term));
        }
    }

    private ArchiveCheck check() throws IOException
    {
        final ArchiveCheck check = new ArchiveCheck(archive);
        check.checkFiles(new ArrayList<>()::add);
        check.checkHistory(new Node(events, 4, 5));
        return check;
    }

    @Test
    void shouldAcceptTheFilesOfALostHistoryBesideTheCurrentOne() throws IOException
    {
        final List<SettlementEvent> lost = history(EventStreamFixture.CHAIN_ID, 35);
        for (int term = 0; term < 8; term++)
        {
            write(lost, term);
        }

        final ArchiveCheck check = check();

        assertEquals(List.of(), check.faults());
        assertEquals(5, check.notes().size());
        assertEquals("10 files, 5 of the current history, up to term 4", check.summary());
    }

    @Test
    void shouldNameEveryDamagedAndForeignFile() throws IOException
    {
        final Path foreign = write(history(77, 0), 3);
        final byte[] bytes = Files.readAllBytes(files.get(0));
        bytes[100] ^= 1;
        Files.write(files.get(0), bytes);
        Files.write(files.get(1), Arrays.copyOf(Files.readAllBytes(files.get(1)), 60));
        Files.copy(foreign, files.get(2), StandardCopyOption.REPLACE_EXISTING);
        final Path stray = Files.createFile(foreign.resolveSibling("notes.txt"));
        Files.createFile(foreign.resolveSibling("being-written.tmp"));

        assertEquals(List.of(
            files.get(0) + " is truncated or changed: its SHA-256 is wrong",
            files.get(1) + " is truncated: it has 60 bytes",
            files.get(2) + " is foreign: it has the content of " + foreign.getFileName(),
            stray + " is foreign: no node writes a file of that name there",
            foreign + " is foreign: nothing links it to this exchange's events"), check().faults());
    }

    @Test
    void shouldNameEveryMissingFileThatTheNodeLacksToo() throws IOException
    {
        Files.delete(files.get(4));
        assertEquals(List.of(), check().faults());

        Files.delete(files.get(3));
        Files.delete(files.get(0));
        Files.delete(files.get(1));

        assertEquals(List.of(
            files.get(3).resolveSibling("000000003-*-%016x.events".formatted(events.get(40).chainHash())) +
                " is missing",
            "the files of terms 0 to 1 are missing"), check().faults());
    }

    @Test
    void shouldFindThatTheNewestFilesAreMissingWhileTheNodeStillHasTheirEvents() throws IOException
    {
        for (final int lastTerm : new int[]{7, 8})
        {
            final ArchiveCheck check = new ArchiveCheck(archive);
            check.checkFiles(new ArrayList<>()::add);
            check.checkHistory(new Node(events, 0, lastTerm));

            assertEquals(7 == lastTerm ? List.of() : List.of("the files of terms 5 to 7 are missing"), check.faults());
        }
    }

    @Test
    void shouldLetSeveralWritersAddTheSameFileAtOnce() throws Exception
    {
        final EventFile file = file(events, 5);
        final Callable<Object> writer = () ->
        {
            archive.write(file);
            return file;
        };
        final ExecutorService writers = Executors.newFixedThreadPool(3);
        for (final Future<Object> result : writers.invokeAll(List.of(writer, writer, writer)))
        {
            result.get();
        }
        writers.shutdown();

        assertEquals(6, files.get(0).getParent().toFile().list().length);
        assertEquals(file.lastSeq(), archive.read(file.name()).lastSeq());
    }
}
