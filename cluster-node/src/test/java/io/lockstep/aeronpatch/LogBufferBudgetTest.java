package io.lockstep.aeronpatch;

import io.aeron.driver.buffer.RawLog;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

/** All sizes are in MiB. What a buffer touches is taken from the free space. */
class LogBufferBudgetTest
{
    private static final int MIB = 1024 * 1024;

    private final List<BudgetedLog> evicted = new ArrayList<>();
    private long freeBytes = 962L * MIB;
    private final LogBufferBudget budget = new LogBufferBudget(1024L * MIB, () -> freeBytes, 5_000);
    private long nowNs;
    private long nextId;
    private BudgetedLog log;
    private BudgetedLog events;

    @BeforeEach
    void start()
    {
        log = open(Priority.NODE, 16, true);
        events = open(Priority.NODE, 16, false);
    }

    @Test
    void shouldServeAQuietExchangeWhoseStreamsCouldNotWrap()
    {
        setFree(60);

        assertNull(budget.lack(Priority.ANONYMOUS));
        assertNull(budget.lack(Priority.CLIENT));
        touch(open(Priority.CLIENT, 1, true), 3);
        touch(open(Priority.CLIENT, 1, false), 3);
        touch(open(Priority.CLIENT, 16, true), 2);
        touch(open(Priority.CLIENT, 16, false), 2);
        assertEquals(List.of(), evicted);
    }

    @Test
    void shouldLetAnotherLogUseTheReserveUntilSmallBuffersAreAtRisk()
    {
        wrapOwnStreams();
        final BudgetedLog session = touch(open(Priority.CLIENT, 1, true), 1);
        final List<BudgetedLog> replays =
            Stream.generate(() -> touch(open(Priority.CLIENT, 16, false), 48)).limit(17).toList();
        assertEquals(49L * MIB, freeBytes);
        assertEquals(List.of(), evicted);

        touch(open(Priority.NODE, 16, true), 31);
        assertEquals(List.of(), evicted);

        setFree(17);
        assertEquals(replays.subList(0, 1), evicted);
        assertFalse(session.isEvicted());
    }

    @Test
    void shouldEvictALargeBufferAndNoSmallOneForWhatTheNodeWillTouch()
    {
        final BudgetedLog session = touch(open(Priority.CLIENT, 1, true), 3);
        final BudgetedLog large = touch(open(Priority.CLIENT, 64, true), 4);
        setFree(145);
        assertEquals(List.of(), evicted);

        setFree(100);
        assertEquals(List.of(large), evicted);

        setFree(10);
        assertEquals(List.of(large, session), evicted);
        assertNotNull(budget.lack(Priority.CLIENT));
    }

    @Test
    void shouldEvictASmallBufferWithoutALogonForWhatTheNodeWillTouch()
    {
        setFree(100);

        final BudgetedLog anonymous = touch(open(Priority.ANONYMOUS, 1, true), 1);

        assertEquals(List.of(anonymous), evicted);
    }

    @Test
    void shouldEvictAReplayThatGrowsWhenAllCouldRunAheadIntoTheLastBytes()
    {
        final List<BudgetedLog> replays = Stream.generate(() -> open(Priority.CLIENT, 16, false)).limit(10).toList();
        setFree(90);
        assertNull(budget.lack(Priority.CLIENT));
        assertNotNull(budget.lackForReplay(Priority.CLIENT));
        touch(open(Priority.CLIENT, 1, true), 1);

        touch(replays.get(0), 1);

        assertEquals(replays.subList(0, 1), evicted);
    }

    @Test
    void shouldAlsoKeepRoomForTwoSnapshotsOfTheSizeThatItHasSeen()
    {
        wrapOwnStreams();
        final BudgetedLog replay = touch(open(Priority.CLIENT, 16, false), 48);
        budget.remove(touch(open(Priority.NODE, 4, false), 5));
        setFree(58);
        assertEquals(List.of(), evicted);

        setFree(57);

        assertEquals(List.of(replay), evicted);
    }

    @ParameterizedTest
    @CsvSource({"962, false, 100", "400, false, 50", "200, false, 10", "60, false, 10", "962, true, 10"})
    void shouldCheckMoreOftenAsMemoryGetsScarce(final int freeMib, final boolean addsBuffer, final int intervalMs)
    {
        setFree(freeMib);
        if (addsBuffer)
        {
            budget.remove(events);
            budget.add(events);
        }
        freeBytes = 0;

        budget.poll(nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs) - 1, 0);
        assertNull(budget.lack(Priority.CLIENT));

        budget.poll(nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs), 0);
        assertNotNull(budget.lack(Priority.CLIENT));
    }

    private void wrapOwnStreams()
    {
        touch(log, 48);
        touch(events, 48);
    }

    private BudgetedLog open(final Priority priority, final int termMib, final boolean isImage)
    {
        final UnsafeBuffer metaData =
            new UnsafeBuffer(ByteBuffer.allocateDirect(LogBufferDescriptor.LOG_META_DATA_LENGTH));
        final RawLog file = (RawLog)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ RawLog.class },
            (proxy, method, arguments) -> "termLength".equals(method.getName()) ? termMib * MIB : metaData);
        final BudgetedLog buffer = budget.add(new BudgetedLog(budget, nextId++, file, isImage));
        buffer.classify(priority, (reason) -> evicted.add(buffer));
        buffer.onReceived(0, 0);
        check();
        return buffer;
    }

    /** Advances a new buffer, both as an image and as a publication. */
    private BudgetedLog touch(final BudgetedLog buffer, final int mib)
    {
        final int bytes = mib * MIB;
        buffer.onReceived(0, bytes);
        LogBufferDescriptor.rawTail(buffer.metaData(), 0,
            LogBufferDescriptor.packTail(bytes / buffer.termLength(), bytes % buffer.termLength()));
        freeBytes -= bytes;
        check();
        return buffer;
    }

    private void setFree(final int mib)
    {
        freeBytes = (long)mib * MIB;
        check();
    }

    private void check()
    {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        budget.poll(nowNs, 0);
    }
}
