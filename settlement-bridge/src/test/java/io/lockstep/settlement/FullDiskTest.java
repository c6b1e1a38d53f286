package io.lockstep.settlement;

import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs tail, journal and two sinks in a child process, on a small tmpfs that really fills. */
@Tag("system")
@Timeout(120)
final class FullDiskTest
{
    private static final class Store implements EventSink
    {
        private final String name;
        private volatile SinkPosition held = SinkPosition.EMPTY;
        private volatile boolean isDown;

        private Store(final String name)
        {
            this.name = name;
        }

        @Override
        public String name()
        {
            return name;
        }

        @Override
        public SinkPosition open() throws IOException
        {
            if (isDown)
            {
                throw new IOException("store is down");
            }
            return held;
        }

        @Override
        public SinkPosition check() throws IOException
        {
            return open();
        }

        @Override
        public void write(final List<SettlementEvent> batch) throws IOException
        {
            for (final SettlementEvent event : batch)
            {
                assertEquals(open().eventSeq() + 1, event.eventSeq());
                held = SinkPosition.after(event);
            }
        }

        @Override
        public void skip(final SettlementEvent event, final String reason)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void wipe(final String what)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close()
        {
        }
    }

    static final class Child
    {
        private final List<SettlementEvent> events = EventStreamFixture.random(1, 60_000).events();
        private final List<SettlementEvent> cluster = new CopyOnWriteArrayList<>();
        private final List<AutoCloseable> running = new ArrayList<>();
        private final Store timely = new Store("timely");
        private final Store late = new Store("late");
        private final Path disk;
        private EventJournal journal;
        private JournalingAgent tail;

        private Child(final Path disk)
        {
            this.disk = disk;
        }

        public static void main(final String[] args)
        {
            try
            {
                new Child(Path.of(args[0])).run();
                Runtime.getRuntime().halt(0);
            }
            catch (final Throwable ex)
            {
                ex.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        }

        private void run() throws IOException
        {
            restart();
            trade(100);
            await(late);
            late.isDown = true;
            trade(40_000);
            assertTrue(journal.firstEventSeq() > 101, "the backlog is larger than the disk");

            fillDisk();
            restart();
            assertEquals(40_000, journal.lastEventSeq(), "the journal survives a restart on a full disk");
            trade(45_000);

            fillDisk();
            trade(50_000);
            fillDisk();
            restart();
            trade(55_000);
            assertTrue(journal.firstEventSeq() > 45_000, "the tail does not go back for a store that is down");

            late.isDown = false;
            trade(60_000);
            await(late);
        }

        private void restart()
        {
            CloseHelper.quietCloseAll(running);
            running.clear();
            journal = EventJournal.open(disk);
            final List<SinkStatus> statuses = List.of(new SinkStatus(), new SinkStatus());
            if (late.isDown)
            {
                // Spares the tail its wait for the store's position.
                statuses.get(1).halted("store is down");
            }
            tail = new JournalingAgent(new ListedEvents(cluster), journal, statuses);
            for (final Store store : List.of(timely, late))
            {
                final SinkRunner runner = new SinkRunner(store, statuses.get(running.size()), journal,
                    new ListedEvents(cluster), new SinkCommands(disk, store.name), tail::journalDamaged, 1_000);
                running.add(runner);
                runner.start();
            }
            tail.start();
            running.addAll(List.of(tail, journal));
        }

        private void trade(final int lastEventSeq)
        {
            cluster.addAll(events.subList(cluster.size(), lastEventSeq));
            await(timely);
            Await.until("the tail has all events", () -> tail.isHalted() || journal.lastEventSeq() == lastEventSeq);
            assertFalse(tail.isHalted(), tail.error());
        }

        private void await(final Store store)
        {
            Await.until(store.name + " has all events",
                () -> tail.isHalted() || store.held.eventSeq() == cluster.size());
        }

        private void fillDisk() throws IOException
        {
            final Path file = Files.createTempFile(disk, "other", null);
            try (OutputStream out = Files.newOutputStream(file))
            {
                while (true)
                {
                    out.write(new byte[4096]);
                }
            }
            catch (final IOException ex)
            {
                System.out.println(ex.getMessage());
            }
        }
    }

    @Test
    void shouldServeBothStoresFromADiskThatTheBacklogAndOtherProgramsFill(@TempDir final Path directory)
        throws Exception
    {
        final Path disk = Files.createDirectory(directory.resolve("disk"));
        final List<String> command = new ArrayList<>(BridgeSurvivalTest.onTmpfs(disk, "size=6m", ""));
        assumeTrue(BridgeSurvivalTest.succeeds(command), "no mount allowed");
        command.addAll(BridgeSurvivalTest.java(Child.class.getName(), disk.toString()));
        final Path log = directory.resolve("log.txt");

        final Process child =
            new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        child.waitFor(100, TimeUnit.SECONDS);

        final int exitCode = child.destroyForcibly().waitFor();
        final String output = Files.readString(log);
        assertEquals(0, exitCode, output);
        assertFalse(output.contains("InternalError") || output.contains("corrupt"), output);
    }
}
