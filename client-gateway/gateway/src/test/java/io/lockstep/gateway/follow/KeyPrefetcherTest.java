package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.cluster.ListedEvents;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.ApiKeyChangedEncoder;
import io.lockstep.sbe.event.ApiKeyRevokedEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.StateHashTakenEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** In any interleaving of the two tails, the keys in force are those of one event, and never go back. */
class KeyPrefetcherTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int EVENTS = 5_000;
    private static final int KEYS = 5;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final List<UnsafeBuffer> events = new ArrayList<>();
    /** By event, the version of each key; 0 for one that is unknown or revoked. */
    private final List<long[]> versions = new ArrayList<>(List.of(new long[KEYS]));
    private final List<String> changes = new ArrayList<>();
    private final ModelUpdater updater = new ModelUpdater();
    private int failureCount;

    private void addEvent()
    {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[2 * ApiKeyChangedEncoder.BLOCK_LENGTH]);
        final long[] after = versions.get(events.size()).clone();
        final long eventSeq = events.size() + 1;
        final int key = random.nextInt(KEYS);
        final int kind = random.nextInt(8);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final EventHeaderEncoder eventHeader = switch (kind)
        {
            case 0 -> new ApiKeyRevokedEncoder().wrapAndApplyHeader(event, 0, header).digestHigh(key).eventHeader();
            case 1 -> new ApiKeyChangedEncoder().wrapAndApplyHeader(event, 0, header).digestHigh(key)
                .keyVersion(eventSeq).sealedBytes(1).eventHeader();
            default -> new StateHashTakenEncoder().wrapAndApplyHeader(event, 0, header).eventHeader();
        };
        eventHeader.eventSeq(eventSeq).lastOfCommand((short)1);
        if (kind <= 1)
        {
            after[key] = kind * eventSeq;
            changes.add(key + "@" + after[key]);
        }
        event.putLong(event.capacity() - Long.BYTES, random.nextLong(), ByteOrder.LITTLE_ENDIAN);
        events.add(event);
        versions.add(after);
    }

    /** A tail that delivers a few events at a time. A second one fails now and then. */
    private final class Tail implements EventFeed
    {
        private final EventFeed source;
        private final boolean mayFail;

        private Tail(final Checkpoint checkpoint, final EventHandler handler)
        {
            source = new ListedEvents(events, checkpoint, handler, Integer.MAX_VALUE);
            mayFail = handler != updater;
        }

        @Override
        public int poll(final int eventLimit)
        {
            if (mayFail && 0 == random.nextInt(40))
            {
                failureCount++;
                throw new TailHaltedException("no node can continue");
            }
            return source.poll(random.nextInt(mayFail ? 12 : 8));
        }

        @Override
        public EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
        {
            return new Tail(checkpoint, handler);
        }

        @Override
        public void close()
        {
        }
    }

    private static long[] versionsOf(final SealedKeys keys)
    {
        return LongStream.range(0, KEYS).mapToObj((key) -> keys.find(new KeyDigest(key, 0)))
            .mapToLong((key) -> null == key ? 0 : key.version()).toArray();
    }

    @Test
    void shouldPutEachChangeInForceOnceAndLeaveTheModelAlone()
    {
        IntStream.range(0, EVENTS).forEach((i) -> addEvent());
        final KeyPrefetcher keys = updater.keys();
        final List<String> announced = new ArrayList<>();
        keys.listen((old, key) -> announced.add(key.digest().high() + "@" + keys.keys().find(key.digest()).version()));
        updater.attach(new Tail(Checkpoint.START, updater));
        int aheadCount = 0;
        int levelCount = 0;
        for (long nowNs = 0; updater.eventSeq() < EVENTS; nowNs += TimeUnit.MILLISECONDS.toNanos(100))
        {
            final long before = keys.eventSeq();
            updater.poll();
            // The pauses let the model catch up, whatever the seed.
            final boolean isPause = updater.eventSeq() % 500 >= 200;
            keys.poll(nowNs, !isPause && 0 == random.nextInt(3), isPause || 0 == random.nextInt(20));
            final String name = "seed " + SEED + " at event " + updater.eventSeq();
            assertTrue(keys.eventSeq() >= before, name);
            assertArrayEquals(versions.get((int)keys.eventSeq()), versionsOf(keys.keys()), name);
            assertArrayEquals(versions.get((int)updater.eventSeq()), versionsOf(updater.model().apiKeys()), name);
            aheadCount += keys.keys() == updater.model().apiKeys() ? 0 : 1;
            levelCount += keys.eventSeq() == updater.eventSeq() ? 1 : 0;
        }
        assertEquals(changes, announced, "seed " + SEED);
        assertTrue(aheadCount > 20 && levelCount > 20 && failureCount > 0,
            "seed " + SEED + ": " + List.of(aheadCount, levelCount, failureCount));
    }
}
