package io.lockstep.service;

import com.sun.management.ThreadMXBean;
import io.aeron.logbuffer.Header;
import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ingress.LogPrefetcher;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests how far the prefetcher reads ahead. {@link ReplicaSimulationTest} shows that no state depends on it. */
class LogPrefetcherTest
{
    private static final int RUNS = 20_000;

    private final ServiceFixture service = new ServiceFixture();
    private final LogTerm term = new LogTerm(64 * 1024);
    private LogPrefetcher lookahead;
    private byte[] order;

    @BeforeEach
    void open()
    {
        service.startEmpty().setUp();
        lookahead = new LogPrefetcher(service.core.prefetcher());
        order = new byte[service.limit(1001, Side.SELL, 5_000_000, 10, "a")];
        service.buffer.getBytes(0, order);
    }

    @Test
    void shouldShowWhatFollowsAMessage()
    {
        final int second = term.append(order);
        term.append(order);
        final int end = term.append(order);
        assertEquals(end - second, lookahead.prefetch(term.buffer, 0));
        assertEquals(end - 2 * second, lookahead.prefetch(term.buffer, second));
    }

    @Test
    void shouldNotLookWhereNothingFollows()
    {
        final int end = term.append(order);
        assertEquals(0, lookahead.prefetch(term.buffer, 0));
        // A frame is being written as long as its length is negative.
        term.buffer.putInt(end, -200, ByteOrder.LITTLE_ENDIAN);
        assertEquals(0, lookahead.prefetch(term.buffer, 0));
    }

    @Test
    void shouldNotReadBeyondTheBuffer()
    {
        final int second = term.append(order);
        final int end = term.append(order);
        for (int length = 0; length < end; length++)
        {
            final int shown = lookahead.prefetch(new UnsafeBuffer(term.buffer, 0, length), 0);
            // What only aligns a frame need not be there.
            assertEquals(length < second + LogTerm.HEADERS_LENGTH + order.length ? 0 : end - second, shown);
        }
    }

    @Test
    void shouldShowNoMoreThanTheCoreTakes()
    {
        final int length = term.append(order);
        for (int i = 0; i < 2 * CommandPrefetcher.MAX_COMMANDS; i++)
        {
            term.append(order);
        }
        assertEquals((CommandPrefetcher.MAX_COMMANDS - 1) * length, lookahead.prefetch(term.buffer, 0));
    }

    /** A replacement has the most records to prefetch. The second round fails if the first left any behind. */
    @Test
    void shouldHaveRoomForFullRoundsOfReplacements()
    {
        service.send(service.limit(1001, Side.SELL, 5_000_000, 10, "a"));
        final CommandPrefetcher prefetcher = service.core.prefetcher();
        final ReplaceOrder replace = new ReplaceOrder();
        replace.target.instrumentId = 1;
        replace.target.orderId = 1;
        replace.replacement.accountId = 1001;
        replace.replacement.price = 5_000_000;

        for (int round = 0; round < 2; round++)
        {
            for (int i = 0; i < CommandPrefetcher.MAX_COMMANDS; i++)
            {
                prefetcher.onReplace(replace);
            }
            assertDoesNotThrow(prefetcher::read);
        }
    }

    @Test
    void shouldWaitUntilLookingIsWorthwhile()
    {
        term.append(order);
        final int end = term.append(order);
        assertFalse(service.core.prefetcher().isWorthwhile());
        final Header header = new Header(0, 16, null).buffer(term.buffer);
        lookahead.onMessage(term.buffer, header);
        assertEquals(0, lookahead.prefetchedPosition());

        for (int i = 0; !service.core.prefetcher().isWorthwhile(); i++)
        {
            assertTrue(i < 100_000, "orders rest");
            service.send(service.limit(1001, Side.SELL, 5_000_000, 10, "rest-" + i));
        }
        lookahead.onMessage(new UnsafeBuffer(new byte[256]), header);
        assertEquals(0, lookahead.prefetchedPosition(), "a message that was put together lies elsewhere");
        lookahead.onMessage(term.buffer, header);
        assertEquals(end, lookahead.prefetchedPosition());
    }

    @Test
    void shouldTakeWhateverLiesThere()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final SplittableRandom random = new SplittableRandom(seed);
        final byte[] bytes = new byte[term.buffer.capacity()];
        for (int i = 0; i < RUNS; i++)
        {
            final LogTerm spoilt = new LogTerm(32 * (6 + random.nextInt(60)));
            while (spoilt.append(order) + LogTerm.HEADERS_LENGTH + order.length < spoilt.buffer.capacity())
            {
                spoilt.buffer.putByte(random.nextInt(spoilt.buffer.capacity()), (byte)random.nextInt());
            }
            try
            {
                lookahead.prefetch(spoilt.buffer, 0);
            }
            catch (final RuntimeException ex)
            {
                throw new AssertionError("seed " + seed + " run " + i, ex);
            }
        }
        random.nextBytes(bytes);
        lookahead.prefetch(new UnsafeBuffer(bytes), 0);
    }

    @Test
    void shouldAllocateNothing()
    {
        for (int i = 0; i < CommandPrefetcher.MAX_COMMANDS; i++)
        {
            term.append(order);
        }
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        showOften();
        threads.getCurrentThreadAllocatedBytes();
        final long before = threads.getCurrentThreadAllocatedBytes();
        showOften();
        assertEquals(0, threads.getCurrentThreadAllocatedBytes() - before);
    }

    private void showOften()
    {
        for (int i = 0; i < RUNS; i++)
        {
            lookahead.prefetch(term.buffer, 0);
        }
    }
}
