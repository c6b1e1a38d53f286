package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SinkStatus;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class AckTrackingProducerTest
{
    private final AtomicLong nowNs = new AtomicLong();
    private final MockProducer<byte[], byte[]> broker =
        new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final AckTrackingProducer sends = new AckTrackingProducer(broker, new SinkStatus(), nowNs::get);

    private static List<ProducerRecord<byte[], byte[]>> records(final int count)
    {
        return IntStream.range(0, count)
            .mapToObj((i) -> new ProducerRecord<byte[], byte[]>("topic", 0, null, new byte[]{(byte)i})).toList();
    }

    @Test
    void shouldCountRecordsThatAnotherThreadHasYetToSendAndSendNoneAfterAFailure() throws Exception
    {
        final MockProducer<byte[], byte[]> quick =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        final AckTrackingProducer tracked = new AckTrackingProducer(quick, new SinkStatus());
        tracked.send(records(1));
        final List<Runnable> lane = new ArrayList<>();
        final AckTrackingProducer.Group group = new AckTrackingProducer.Group(5);
        tracked.send("topic", 0, List.of(0, 9, 0), records(1)::get, group, lane::add);
        tracked.send("topic", 0, List.of(0, 0), records(1)::get, group, lane::add);
        assertFalse(tracked.drain(Duration.ZERO), "the lease must not be released yet");

        lane.forEach(Runnable::run);

        assertThrows(IndexOutOfBoundsException.class, () -> tracked.await(group));
        assertEquals(2, quick.history().size());
    }

    private CompletableFuture<Void> send(final int count)
    {
        return CompletableFuture.runAsync(() ->
        {
            try
            {
                sends.send(records(count));
            }
            catch (final Exception ex)
            {
                throw new IllegalStateException(ex);
            }
        });
    }

    /** How many arrive before any is acknowledged. */
    private void expectInFlight(final int already, final int inFlight, final int count)
    {
        final CompletableFuture<Void> sent = send(count);
        await().until(() -> broker.history().size() >= already + inFlight);
        if (inFlight < count)
        {
            assertEquals(already + inFlight, broker.history().size(), "others wait for the first");
            assertTrue(broker.completeNext());
        }
        sent.join();
        while (broker.completeNext())
        {
            assertTrue(broker.history().size() <= already + count);
        }
    }

    @Test
    void shouldSendTheFirstRecordAloneAndAgainAfterAQuietDay()
    {
        expectInFlight(0, 1, 3);
        expectInFlight(3, 3, 3);
        nowNs.addAndGet(TimeUnit.DAYS.toNanos(1));
        expectInFlight(6, 1, 3);
    }

    @Test
    void shouldSendNothingAfterARecordThatWasRefused()
    {
        final CompletableFuture<Void> sent = send(2);
        await().until(() -> 1 == broker.history().size());
        assertTrue(broker.errorNext(new InvalidTimestampException("too old")));
        final ExecutionException failure = assertThrows(ExecutionException.class, sent::get);
        assertInstanceOf(InvalidTimestampException.class, failure.getCause().getCause());
        assertTrue(broker.closed());
        assertEquals(1, broker.history().size());
    }
}
