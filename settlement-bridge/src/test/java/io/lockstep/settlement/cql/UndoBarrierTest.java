package io.lockstep.settlement.cql;

import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.FutureTask;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UndoBarrierTest
{
    private static final KeyRange FIRST = new KeyRange(1, 2);
    private static final KeyRange SECOND = new KeyRange(2, 2);

    private UndoBarrier barrier;
    private SinkCommands commands;

    @BeforeEach
    void setUp(@TempDir final Path directory)
    {
        barrier = new UndoBarrier(TestConfiguration.with("journal.dir", directory.toString()));
        commands = new SinkCommands(directory, "cql");
    }

    @Test
    void shouldBeginTheUndoOnlyAfterTheOtherShardHasClosed() throws Exception
    {
        barrier.onOpening(SECOND);
        assertFalse(barrier.isReopenDue(SECOND));
        commands.issue(SinkCommands.Command.REBUILD, SinkCommands.UNDO);
        final FutureTask<Void> undo = new FutureTask<>(() ->
        {
            barrier.awaitClosed();
            return null;
        });
        final Thread thread = new Thread(undo);
        thread.start();

        Await.until("the undo to wait", () -> Thread.State.TIMED_WAITING == thread.getState());
        assertTrue(barrier.isReopenDue(SECOND));
        assertFalse(barrier.isReopenDue(FIRST));
        barrier.onClosed(SECOND);
        undo.get();
    }

    @Test
    void shouldKeepTheOtherShardClosedUntilTheUndoHasEnded()
    {
        commands.issue(SinkCommands.Command.REBUILD, SinkCommands.UNDO);
        assertThrows(IllegalStateException.class, () -> barrier.onOpening(SECOND));
        assertFalse(barrier.isReopenDue(SECOND), "it retries by itself");

        commands.done(SinkCommands.Command.REBUILD);
        barrier.onOpening(SECOND);
        commands.issue(SinkCommands.Command.REBUILD, SinkCommands.UNDO);
        assertTrue(barrier.isReopenDue(SECOND), "for the next undo");
    }
}
