package io.lockstep.service;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Commands that share a request time and differ in a few bytes. Some have the same hash below feature level 9. */
class SimilarCommandsTest extends DeduplicatorFixture
{
    private void start(final int featureLevel, final int capacity)
    {
        service = new ServiceFixture(new VerdictStore(capacity)).atLevel(featureLevel).startEmpty().setUp();
    }

    private byte[] buy(final String id, final long quantity, final long requestTimeNs)
    {
        final int length = service.limit(BUYER, Side.BUY, 100, quantity, id);
        service.newOrder.requestTimeNs(requestTimeNs);
        return bytes(length);
    }

    private byte[] raise()
    {
        return withCorrelationId(bytes(service.setFeatureLevel(FeatureLevel.LATEST)), ++correlationId);
    }

    @ParameterizedTest
    @CsvSource({"8, copy NEW #1 duplicate", "9, NEW #2"})
    void shouldPlaceAnOrderWithASimilarId(final int featureLevel, final String answer)
    {
        start(featureLevel, CAPACITY);
        final long requestTimeNs = ServiceFixture.NOW_NS + 2_000;
        assertEquals("NEW #1", send(buy("desk-00100410041", 10, requestTimeNs)));

        assertEquals(answer, send(buy("desk-00200000000", 10, requestTimeNs)));
    }

    /** The ids differ in the last byte of a word, and in the bytes of the next word that could cancel it. */
    @Test
    void shouldTakeNoneOfManySimilarOrdersForACopy()
    {
        start(FeatureLevel.LATEST, 1 << 17);
        final long requestTimeNs = nowNs();
        for (int i = 0; i < 100_000; i++)
        {
            final String id = Integer.toString(100_000 + i).replaceAll("1(.)(..)(..)", "desk-00$100$200$3");
            assertEquals("INVALID_QUANTITY", send(buy(id, 0, requestTimeNs)), id);
        }
    }

    /** Whether a pair could collide depends on the low bits of the seed and of the running hash. */
    @Test
    void shouldTakeNoOrderForACopyOfOneWithOppositeSigns()
    {
        start(FeatureLevel.LATEST, 1 << 17);
        final int words = NewOrderEncoder.BLOCK_LENGTH / Long.BYTES;
        for (int i = 0; i < 64 * words * words; i++)
        {
            final byte[] order = buy("x" + i, 0, nowNs());
            send(order);
            final UnsafeBuffer changed = new UnsafeBuffer(order);
            final int first = HEADER + Long.BYTES * Math.max(1, i % words);
            final int second = HEADER + Long.BYTES * Math.max(1, i / words % words);
            changed.putLong(first, changed.getLong(first) ^ ~1L);
            changed.putLong(second, changed.getLong(second) ^ (first == second ? 0 : ~1L));

            assertFalse(send(order).startsWith("copy"), "order " + i);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKnowCopiesFromBeforeTheLevelWasRaised(final boolean isRestarted)
    {
        start(8, CAPACITY);
        final byte[] withdrawal = withdraw("w");
        assertEquals("INSUFFICIENT_BALANCE", send(withdrawal));
        deposit();
        final byte[] cancel = cancel("x");
        assertEquals("UNKNOWN_ORDER", send(cancel));
        final byte[] halt = withCorrelationId(bytes(service.setStatus(InstrumentStatus.HALT)), ++correlationId);
        assertEquals("NONE", send(halt));
        setStatus(InstrumentStatus.TRADING);
        assertEquals("NONE", send(raise()));
        assertEquals("NEW #1", send(sell("x")));
        if (isRestarted)
        {
            restart();
        }

        assertEquals("copy UNKNOWN_ORDER duplicate", sendCopy(cancel));
        assertEquals("copy NONE duplicate", sendCopy(halt));
        service.tick(TimeUnit.DAYS.toNanos(5));
        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(withdrawal));
    }

    /** The prefetcher has hashed the order before the level was raised. */
    @Test
    void shouldKnowTheCopyOfAnOrderThatFollowedTheRaiseInItsBatch()
    {
        start(8, CAPACITY);
        final byte[] order = buy("x", 0, nowNs());
        final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
        batch.begin(Packing.NONE, BatchFormat.MAX_LENGTH);
        for (final byte[] command : new byte[][] {raise(), order})
        {
            assertTrue(batch.add(new UnsafeBuffer(command), 0, command.length));
        }
        service.buffer.putBytes(0, batch.buffer(), 0, batch.length());
        service.send(batch.length());
        service.session.packing(null);
        // These evict the verdicts of the lower level, after which only the new hash is looked up.
        for (int i = 1; i < CAPACITY; i++)
        {
            send(buy("y" + i, 0, nowNs()));
        }

        assertEquals("copy INVALID_QUANTITY duplicate", sendCopy(order));
    }
}
