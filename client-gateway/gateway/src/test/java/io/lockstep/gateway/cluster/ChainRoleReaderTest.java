package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.testing.Await;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ChainRoleReaderTest
{
    private static final long ALICE = 1;

    private final ReadModel model = new ReadModel();
    private final List<UnsafeBuffer> events = new ArrayList<>();
    /** The event after which each tail began. */
    private final List<Long> starts = new CopyOnWriteArrayList<>();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final AtomicInteger polledTailCount = new AtomicInteger();
    private final AtomicInteger closedCount = new AtomicInteger();
    private final ChainRoleReader reader = new ChainRoleReader(this::tail, clock);
    private EventScript script;
    private long firstReplacementSeq;
    private volatile RuntimeException failure;
    private volatile boolean haltsAtStart;
    private volatile long deletedSeq;
    private volatile String refusal;
    private volatile long suppliedSeq = Long.MAX_VALUE;

    @BeforeEach
    void record()
    {
        script = new EventScript((buffer, offset) ->
        {
            model.apply(buffer, offset);
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[buffer.capacity() - offset]);
            copy.putBytes(0, buffer, offset, copy.capacity());
            events.add(copy);
        });
        script.reference().account(ALICE).limit(1, ALICE, Side.SELL, TimeInForce.GTC, 100, 10, "chain")
            .chained(2, ALICE, 1, 0).replaced(2, 1, ALICE, Side.SELL, TimeInForce.GTC, 100, 10);
        firstReplacementSeq = script.eventSeq();
        script.limit(3, ALICE, Side.SELL, TimeInForce.GTC, 100, 10, "plain")
            .replaced(4, 3, ALICE, Side.SELL, TimeInForce.GTC, 100, 10);
    }

    @AfterEach
    void close()
    {
        reader.close();
    }

    @Test
    void shouldReadEachEventOnce()
    {
        assertEquals(ChainRole.FIRST, reader.read(model.order(1), firstReplacementSeq).join());
        Await.until("the first run ends", () -> 1 == closedCount.get());
        assertEquals(ChainRole.NONE, read(3).join());
        assertEquals(ChainRole.FIRST, read(1).getNow(null));

        assertEquals(List.of(0L, firstReplacementSeq), starts);
    }

    @Test
    void shouldMakeRequestsWaitOnlyAtTheStartOfALongRun()
    {
        suppliedSeq = firstReplacementSeq;
        final CompletableFuture<ChainRole> late = read(3);
        assertEquals(ChainRole.FIRST, read(1).join());
        assertFalse(late.isDone());

        clock.advance(ChainRoleReader.WAIT_NS);
        assertBusy(late);
        assertTrue(read(3).isCompletedExceptionally());
        assertEquals(ChainRole.FIRST, read(1).getNow(null));

        suppliedSeq = Long.MAX_VALUE;
        awaitRole(ChainRole.NONE);
        assertEquals(List.of(0L), starts);
    }

    /** A real tail does not halt while a node is unreachable. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAnswerAtOnceWhileTheEventsAreGoneAndRetryInTheBackground(final boolean halts)
    {
        suppliedSeq = 0;
        failure = halts ? new TailHaltedException("deleted") : null;
        refusal = "deleted";
        read(3);
        Await.until("the tail is polled", () -> polledTailCount.get() > 0);
        clock.advance(halts ? 0 : ChainRoleReader.GONE_AFTER_NS);
        awaitRole(ChainRole.UNKNOWN);

        failure = null;
        refusal = null;
        assertEquals(ChainRole.UNKNOWN, read(3).getNow(null));
        assertFalse(reader.isRunning());
        clock.advance(ChainRoleReader.RETRY_INTERVAL_NS);
        assertEquals(ChainRole.UNKNOWN, read(3).getNow(null));
        suppliedSeq = Long.MAX_VALUE;
        awaitRole(ChainRole.NONE);
    }

    @Test
    void shouldDecideFromTheEventsThatAreLeft()
    {
        deletedSeq = firstReplacementSeq - 1;

        assertEquals(ChainRole.NONE, read(3).join());
        assertEquals(ChainRole.UNKNOWN, read(1).join());
    }

    @Test
    void shouldStartOverOnlyIfSkippedEventsHaveTurnedUp()
    {
        deletedSeq = firstReplacementSeq - 1;
        assertEquals(ChainRole.UNKNOWN, read(1).join());
        Await.until("the run ends", () -> !reader.isRunning());

        clock.advance(ChainRoleReader.RETRY_INTERVAL_NS);
        assertEquals(ChainRole.UNKNOWN, read(1).join());
        Await.until("the probe ends", () -> !reader.isRunning());
        assertEquals(List.of(0L, 0L), starts.subList(0, 2));

        deletedSeq = 0;
        assertEquals(ChainRole.UNKNOWN, read(1).getNow(null));
        clock.advance(ChainRoleReader.RETRY_INTERVAL_NS);
        script.limit(5, ALICE, Side.SELL, TimeInForce.GTC, 100, 10, "later");
        assertEquals(ChainRole.FIRST, read(1).join());
    }

    @Test
    void shouldReadOnAfterAProbeThatFails()
    {
        deletedSeq = firstReplacementSeq - 1;
        assertEquals(ChainRole.UNKNOWN, read(1).join());
        Await.until("the run ends", () -> !reader.isRunning());

        haltsAtStart = true;
        clock.advance(ChainRoleReader.RETRY_INTERVAL_NS);
        script.limit(5, ALICE, Side.SELL, TimeInForce.GTC, 100, 10, "later")
            .replaced(6, 5, ALICE, Side.SELL, TimeInForce.GTC, 100, 10);
        assertEquals(ChainRole.NONE, read(5).join());
    }

    @Test
    void shouldBeBusyAfterAnyOtherFailure()
    {
        failure = new IllegalStateException("no media driver");
        assertBusy(read(3));

        failure = null;
        awaitRole(ChainRole.NONE);
    }

    private void awaitRole(final ChainRole role)
    {
        Await.until("order 3 is " + role, () -> role == read(3).exceptionally((busy) -> null).join());
    }

    private static void assertBusy(final CompletableFuture<ChainRole> role)
    {
        final Throwable cause = assertThrows(CompletionException.class, role::join).getCause();
        assertEquals(-1001, assertInstanceOf(ApiException.class, cause).code());
    }

    private CompletableFuture<ChainRole> read(final long orderId)
    {
        return reader.read(model.order(orderId), model.eventSeq());
    }

    /** Delivers one event a poll. */
    private EventFeed tail(final Checkpoint start, final EventHandler handler)
    {
        starts.add(start.eventSeq());
        return new EventFeed()
        {
            private int next = (int)Math.max(start.eventSeq(), deletedSeq);
            private boolean isPolled;

            @Override
            public int poll(final int eventLimit)
            {
                polledTailCount.addAndGet(isPolled ? 0 : 1);
                isPolled = true;
                if (haltsAtStart && start.isStart())
                {
                    throw new TailHaltedException("deleted");
                }
                if (null != failure)
                {
                    throw failure;
                }
                if (next >= suppliedSeq)
                {
                    return 0;
                }
                final UnsafeBuffer event = events.get(next++);
                handler.onEvent(event, 0, event.capacity(), next, 32L * next, next);
                return 1;
            }

            @Override
            public String refusal()
            {
                return refusal;
            }

            @Override
            public void close()
            {
                closedCount.incrementAndGet();
            }
        };
    }
}
