package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import io.lockstep.settlement.sink.FailureDiagnoser;
import io.lockstep.settlement.sink.StoreUnfitException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the writer lease of a shard, with an in-memory lease table and a manual clock. */
class CqlWriterLeaseTest
{
    private static final KeyRange PART = new KeyRange(1, 2);
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private final Rows rows = new Rows();
    private long nowNs = 5;

    /** A store that may be away. */
    private static final class Rows implements LeaseTable
    {
        private final Map<String, Writer> writers = new HashMap<>();
        private boolean isAway;
        /** What an outdated replica holds, or null. */
        private Writer outdated;
        /** The outcome of every asynchronous renewal, or null if they work. */
        private CompletableFuture<Boolean> stuck;
        private int serialReadCount;
        private boolean isRejecting;

        @Override
        public Writer read(final String id)
        {
            serialReadCount++;
            return writers.getOrDefault(id, NONE);
        }

        @Override
        public Writer peek(final String id)
        {
            return null == outdated ? writers.getOrDefault(id, NONE) : outdated;
        }

        @Override
        public CompletableFuture<Boolean> renewAsync(final String id, final Writer before, final Writer after)
        {
            return null == stuck ? CompletableFuture.completedFuture(renew(id, before, after)) : stuck;
        }

        @Override
        public boolean renew(final String id, final Writer before, final Writer after)
        {
            assertTrue(after.epoch() > before.epoch(), "an epoch must never come again");
            final boolean isUnchanged = !isRejecting && before.equals(read(id));
            if (isUnchanged)
            {
                writers.put(id, after);
            }
            return isUnchanged;
        }

        @Override
        public void free(final String id, final long epoch)
        {
            if (isAway)
            {
                throw new DriverTimeoutException("away");
            }
            writers.computeIfPresent(id, (key, writer) -> writer.epoch() == epoch ? new Writer(epoch, "") : writer);
        }
    }

    /** What a sink does with its fence, once a second. */
    private final class Bridge
    {
        private final String name;
        private final boolean isOwn;
        private final CqlWriterLease fence;
        private boolean isWriter;

        private Bridge(final String name, final boolean isOwn)
        {
            this.name = name;
            this.isOwn = isOwn;
            this.fence = new CqlWriterLease(name, PART, isOwn, () -> nowNs);
        }

        private void step()
        {
            if (!isWriter)
            {
                isWriter = null == fence.take(rows);
                return;
            }
            try
            {
                fence.renew();
            }
            catch (final IllegalStateException ex)
            {
                isWriter = false;
                fence.release();
            }
        }
    }

    private void run(final int seconds, final Bridge... bridges)
    {
        for (int i = 0; i < seconds; i++)
        {
            nowNs += STEP_NS;
            List.of(bridges).forEach(Bridge::step);
        }
    }

    private String writer()
    {
        return rows.read("main 1/2").owner();
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldReportAStoreThatRejectsEveryClaim()
    {
        rows.isRejecting = true;
        final CqlWriterLease lease = new CqlWriterLease("a", PART, true, () -> nowNs);
        assertTrue(FailureDiagnoser.diagnose(assertThrows(StoreUnfitException.class, () -> lease.take(rows)))
            .startsWith("the store rejected 10 claims of the writer lease in a row: stop"));
        rows.isRejecting = false;
        assertNull(lease.take(rows));
    }

    @Test
    void shouldLeaveAPartToTheBridgeWhoseOwnItIs()
    {
        final Bridge own = new Bridge("own", true);
        final Bridge other = new Bridge("other", false);
        run(9, other);
        assertFalse(other.isWriter, "the one whose own it is may be starting");
        run(1, own);
        assertTrue(own.isWriter, "at once");
        run(60, other, own);
        assertTrue(own.isWriter && !other.isWriter);
    }

    @Test
    void shouldTakeAPartThatNobodyWritesAndGiveItBack()
    {
        final Bridge own = new Bridge("own", true);
        final Bridge other = new Bridge("other", false);
        run(5, own, other);
        run(12, other);
        assertTrue(other.isWriter, "10 s after the last sign of the other");
        final Bridge startedAgain = new Bridge("own", true);
        run(4, startedAgain, other);
        assertTrue(startedAgain.isWriter && !other.isWriter);
        run(60, startedAgain, other);
        assertEquals("own", writer(), "it stays there");
    }

    @Test
    void shouldGiveAPartBackWhenTheStoreAnswersAgain()
    {
        final Bridge own = new Bridge("own", true);
        final Bridge other = new Bridge("other", false);
        run(12, other);
        rows.isAway = true;
        run(20, own, other);
        assertTrue(other.isWriter, "nobody else may write, so it must");
        rows.isAway = false;
        run(4, own, other);
        assertTrue(own.isWriter && !other.isWriter);
    }

    @Test
    void shouldLetOneWriteOfTwoThatCallAPartTheirOwn()
    {
        final Bridge first = new Bridge("first", true);
        final Bridge second = new Bridge("second", true);
        run(60, first, second);
        assertTrue(first.isWriter && !second.isWriter, "it is not given back to the second");
        run(12, second);
        assertTrue(second.isWriter, "the first sleeps");
        assertEquals("another bridge has become the writer",
            assertThrows(IllegalStateException.class, first.fence::renew).getMessage());
        first.isWriter = false;
        run(60, first, second);
        assertEquals("second", writer(), "the first does not take it back");
        second.fence.release();
        assertNull(first.fence.take(rows), "at once after a clean stop");
    }

    @Test
    void shouldWaitForNoLightweightTransactionWhileItWrites()
    {
        final Bridge own = new Bridge("own", true);
        run(3, own);
        rows.stuck = new CompletableFuture<>();
        rows.serialReadCount = 0;
        run(5, own);
        assertTrue(own.isWriter);
        assertEquals(0, rows.serialReadCount);

        final long epoch = rows.read("main 1/2").epoch();
        rows.stuck.completeExceptionally(new DriverTimeoutException("slow"));
        rows.stuck = null;
        run(1, own);
        assertEquals(epoch + 1, rows.read("main 1/2").epoch());
    }

    @Test
    void shouldNotTrustAnOutdatedReplica()
    {
        final Bridge first = new Bridge("first", true);
        run(3, first);
        rows.outdated = LeaseTable.NONE;
        run(3, first);
        assertTrue(first.isWriter, "the lease is not lost");

        rows.outdated = rows.read("main 1/2");
        final Bridge second = new Bridge("second", true);
        run(12, second);
        assertTrue(second.isWriter);
        run(2, first);
        assertFalse(first.isWriter, "its rejected renewal tells it");
    }

    /** Bridges sleep and wake at random. Whoever renews has been the only writer since it last did. */
    @Test
    void shouldHaveOneWriterWhoeverSleeps()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final List<Bridge> bridges = new ArrayList<>();
        for (int i = 0; i < 4; i++)
        {
            bridges.add(new Bridge("bridge-" + i, i < 2));
        }
        final Map<Bridge, Long> awakeNs = new HashMap<>();
        Bridge last = null;
        int changes = 0;
        for (int i = 0; i < 20_000; i++)
        {
            nowNs += random.nextInt((int)(STEP_NS / 2));
            final Bridge bridge = bridges.get(random.nextInt(bridges.size()));
            if (nowNs < awakeNs.getOrDefault(bridge, 0L))
            {
                continue;
            }
            final boolean wasWriter = bridge.isWriter;
            final long epoch = rows.read("main 1/2").epoch();
            bridge.step();
            if (bridge.isWriter && epoch != rows.read("main 1/2").epoch())
            {
                assertTrue(!wasWriter || last == bridge, "seed " + seed + ": " + bridge.name + " renews after another");
                changes += last == bridge ? 0 : 1;
                last = bridge;
            }
            if (0 == random.nextInt(50))
            {
                awakeNs.put(bridge, nowNs + random.nextInt(30) * STEP_NS);
            }
        }
        assertTrue(changes > 10, "seed " + seed + ": " + changes);
        run(60, bridges.toArray(new Bridge[0]));
        assertEquals(1, bridges.stream().filter((bridge) -> bridge.isWriter).count(), "seed " + seed);
        assertTrue(bridges.stream().anyMatch((bridge) -> bridge.isWriter && bridge.isOwn), "seed " + seed);
    }

    @Test
    void shouldBeginAnUndoOnlyAfterTheLeasesOfOtherBridgesHaveEnded()
    {
        final Bridge other = new Bridge("b", true);
        other.step();
        rows.writers.put("orders", new LeaseTable.Writer(3, "crashed"));
        rows.writers.put("ledger", new LeaseTable.Writer(3, "a"));
        final UndoLock lock = new UndoLock(rows, () -> nowNs);
        lock.acquire("a");

        for (int second = 0; second < 20; second++)
        {
            assertNotNull(lock.findWriter(rows.writers.keySet()));
            nowNs += STEP_NS;
            other.step();
        }
        assertEquals("b", lock.findWriter(rows.writers.keySet()));
        other.fence.release();

        assertNull(lock.findWriter(rows.writers.keySet()));
    }

    @Test
    void shouldRejectAPositionThatWasReadBeforeOrDuringAnUndo()
    {
        final UndoLock before = new UndoLock(rows, () -> nowNs);
        before.requireNoUndo();
        new UndoLock(rows, () -> nowNs).acquire("crashed");
        final UndoLock during = new UndoLock(rows, () -> nowNs);
        assertThrows(IllegalStateException.class, before::poll);
        assertThrows(IllegalStateException.class, during::requireNoUndo);

        final UndoLock repeated = new UndoLock(rows, () -> nowNs);
        repeated.acquire("a");
        final UndoLock late = new UndoLock(rows, () -> nowNs);
        repeated.release();

        List.of(before, during, late).forEach((it) -> assertThrows(IllegalStateException.class, it::requireNoUndo));
        new UndoLock(rows, () -> nowNs).requireNoUndo();
    }
}
