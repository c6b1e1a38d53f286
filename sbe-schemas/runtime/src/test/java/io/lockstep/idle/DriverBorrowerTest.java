package io.lockstep.idle;

import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The driver is a script, because a real one's heartbeats would hide a cycle that was skipped by mistake. */
class DriverBorrowerTest implements Agent, DriverBorrower.Scheduler
{
    private final SocketSleeper sleeper = new SocketSleeper();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final DriverBorrower borrower = new DriverBorrower(sleeper, this, this, LangUtil::rethrowUnchecked, clock);
    private final Deque<Cycle> script = new ArrayDeque<>();
    private final List<Integer> reported = new ArrayList<>();
    /** Stands for a socket. */
    private Pipe pipe;
    private int cycleCount;
    private boolean isCoalescing;

    private record Cycle(int receivedBytes, int otherWork)
    {
    }

    @BeforeEach
    void open() throws IOException
    {
        sleeper.open();
        pipe = Pipe.open();
        sleeper.register(pipe.source().configureBlocking(false), () -> {});
    }

    @AfterEach
    void close() throws IOException
    {
        sleeper.close();
        pipe.source().close();
        pipe.sink().close();
    }

    @Test
    void shouldEndAfterACycleThatOnlyReceivedAndReportTheDriverIdle()
    {
        script.add(new Cycle(96, 0));
        borrower.run();

        assertEquals(1, cycleCount);
        assertEquals(List.of(96, 0), reported);
    }

    @Test
    void shouldGoOnAfterACycleWithOtherWork()
    {
        script.add(new Cycle(96, 1));
        borrower.run();

        assertEquals(2, cycleCount);
    }

    @Test
    void shouldNeitherEndEarlyNorDeferWhileASocketIsReadable() throws IOException
    {
        pipe.sink().write(ByteBuffer.allocate(1));
        script.add(new Cycle(96, 0));
        borrower.run();

        assertEquals(2, cycleCount);
        assertFalse(borrower.tryDefer());
    }

    @Test
    void shouldDeferOnlyOnceAndKeepTheDriverSignalled()
    {
        assertTrue(borrower.tryDefer());
        assertTrue(sleeper.awaitSignal(0));
        assertFalse(borrower.tryDefer());

        assertTrue(borrower.tryFlush());
        assertFalse(sleeper.awaitSignal(0));
        assertTrue(borrower.tryDefer());
    }

    @Test
    void shouldFlushOneDatagramButNeverTwiceInARow()
    {
        borrower.run();
        script.add(new Cycle(0, 96));

        assertTrue(borrower.tryFlush());
        assertEquals(List.of(0, 96, 0), reported);
        assertFalse(borrower.tryFlush());
    }

    @Test
    void shouldLeaveASecondDatagramToARun()
    {
        borrower.run();
        script.addAll(List.of(new Cycle(0, 1408), new Cycle(0, 1408)));

        assertFalse(borrower.tryFlush());
    }

    @Test
    void shouldNotFlushAfterAnOldSelectOrWhileCoalescing()
    {
        borrower.run();
        clock.advance(DriverBorrower.SELECT_VALIDITY_NS + 1);
        assertFalse(borrower.tryFlush());

        borrower.run();
        isCoalescing = true;
        assertFalse(borrower.tryFlush());
        isCoalescing = false;
        assertTrue(borrower.tryFlush());
    }

    @Override
    public int doWork()
    {
        cycleCount++;
        final Cycle cycle = script.isEmpty() ? new Cycle(0, 0) : script.remove();
        sleeper.onReceived(cycle.receivedBytes);
        return cycle.receivedBytes + cycle.otherWork;
    }

    @Override
    public String roleName()
    {
        return "script";
    }

    @Override
    public void afterCycle(final int workCount)
    {
        reported.add(workCount);
    }

    @Override
    public void sleep(final long timeoutNs)
    {
        sleeper.sleep(timeoutNs);
    }

    @Override
    public boolean isCoalescing()
    {
        return isCoalescing;
    }
}
