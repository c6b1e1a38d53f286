package io.lockstep.client;

import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.ReplyBatchEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The client's batches, against a fake transport. Commands are told apart by their correlation ids. */
class BatchingTransportTest
{
    private static final int MIN_IN_FLIGHT = 16;
    private static final int MAX_LENGTH = 400;

    private final RecordingListener listener = new RecordingListener();
    private final List<Throwable> errors = new ArrayList<>();
    private long nowNs = 1_000;
    private final ExchangeClient.Context context =
        new ExchangeClient.Context().listener(listener).errorHandler(errors::add).nanoClock(() -> nowNs);
    private final BatchReader reader = new BatchReader();
    private FakeTransport transport;
    private ExchangeClient client;

    @AfterEach
    void close()
    {
        client.close();
    }

    @Test
    void shouldSendEachCommandAtOnceUntilItIsBusyAndTheClusterHasAgreed()
    {
        connect();
        send(MIN_IN_FLIGHT);
        assertEquals(singles(1, MIN_IN_FLIGHT), takeSent());

        send(2);
        assertEquals(List.of(List.of(), List.of(17L), List.of(18L)), takeSent(), "it asks once");
    }

    @Test
    void shouldSendWhatHasGatheredBeforeItSleeps()
    {
        becomeBusy();
        send(2);
        client.idle(0);
        assertEquals(1, transport.sentBeforeIdle);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGatherUntilThePollAndSplitAtTheDatagram(final boolean isPacked)
    {
        context.packing(isPacked);
        becomeBusy();
        send(200);
        client.poll();

        assertTrue(transport.sent.stream().allMatch((message) -> message.length <= MAX_LENGTH));
        final List<List<Long>> sent = takeSent();
        assertEquals(ids(18, 217), flat(sent));
        assertTrue(sent.size() < 50, sent.size() + " messages");
        assertEquals(sent.stream().filter((message) -> message.size() > 1).count(), client.batchCount());
        assertEquals(isPacked ? Packing.XOR : Packing.NONE, reader.packing());
    }

    @Test
    void shouldSendABatchWhoseOwnerStopsPolling()
    {
        becomeBusy();
        for (int round = 0; round < 3; round++)
        {
            // The fake is read only while the batch is held back, so that the watchdog does not write it meanwhile.
            transport.offerResult = ExchangeClient.BACK_PRESSURED;
            send(3);
            final long offerCount = transport.offerCount;
            transport.offerResult = ClusterTransport.OFFERED;
            Await.until(() -> "the watchdog has sent the batch", () -> transport.offerCount > offerCount);
            assertEquals(List.of(ids(18 + 3 * round, 20 + 3 * round)), takeSent());
            Await.until(() -> "it sleeps", () -> Thread.getAllStackTraces().keySet().stream().anyMatch(
                (thread) -> thread.getName().contains("batch-watchdog") && Thread.State.WAITING == thread.getState()));
        }
    }

    @Test
    void shouldSendWhatHasGatheredOnClose()
    {
        becomeBusy();
        send(3);
        client.close();
        assertEquals(ids(18, 20), flat(takeSent()));
    }

    @Test
    void shouldLetNoCommandOvertakeABackPressuredBatch()
    {
        becomeBusy();
        transport.offerResult = ExchangeClient.BACK_PRESSURED;
        send(2);
        transport.deliver(replies(LongStream.rangeClosed(1, 17).toArray()));
        client.poll();
        assertEquals(ExchangeClient.BACK_PRESSURED, client.queryBalances(1), "the client is no longer busy");

        transport.offerResult = ClusterTransport.OFFERED;
        send(1);
        assertEquals(List.of(List.of(18L, 19L), List.of(20L)), takeSent());
    }

    @Test
    void shouldDeliverEachReplyAndResendOnlyTheRestToANewLeader()
    {
        becomeBusy();
        transport.offerResult = ExchangeClient.BACK_PRESSURED;
        send(3);
        transport.deliver(replies(2, 1));
        client.poll();
        assertEquals(List.of("result 2 NONE", "result 1 NONE"), listener.lines);

        transport.connect(1);
        transport.offerResult = ClusterTransport.OFFERED;
        client.poll();
        final List<List<Long>> sent = takeSent();
        assertEquals(List.of(), sent.remove(0), "it asks the new leader");
        assertEquals(singles(3, 20), sent);
    }

    @Test
    void shouldHideTheRejectOfAnOlderClusterAndAskAgainLater()
    {
        connect();
        send(MIN_IN_FLIGHT + 1);
        transport.deliver(Answers.refusal(0, CommandBatchEncoder.TEMPLATE_ID, RejectCode.UNKNOWN_MESSAGE));
        client.poll();
        takeSent();
        send(2);
        assertEquals(singles(18, 19), takeSent());
        assertEquals(List.of(), listener.lines);

        nowNs += MILLISECONDS.toNanos(1_000);
        client.poll();
        assertEquals(List.of(), takeSent().get(0));
    }

    @Test
    void shouldNotAskIfBatchesAreOff()
    {
        context.batchThreshold(Integer.MAX_VALUE);
        connect();
        send(40);
        assertEquals(singles(1, 40), takeSent());
    }

    @Test
    void shouldReportAMalformedBatchAndKeepItsCommandsPending()
    {
        becomeBusy();
        final byte[] batch = replies(1, 2);
        transport.deliver(Arrays.copyOf(batch, batch.length - 1));
        client.poll();

        assertEquals(List.of(), listener.lines);
        assertEquals(17, client.inFlight());
        assertEquals(1, errors.size());
    }

    private void connect()
    {
        client = new ExchangeClient(context, (receiver) -> transport = new FakeTransport(receiver));
        transport.maxMessageLength = MAX_LENGTH;
        client.poll();
        transport.connect(0);
        listener.lines.clear();
    }

    /** The commands 1 to 17 are in flight afterwards. */
    private void becomeBusy()
    {
        connect();
        send(MIN_IN_FLIGHT + 1);
        transport.deliver(replies());
        client.poll();
        transport.sent.clear();
    }

    private void send(final int count)
    {
        IntStream.range(0, count).forEach((i) -> assertTrue(client.queryBalances(1000 + i) > 0));
    }

    private static byte[] replies(final long... correlationIds)
    {
        final BatchWriter writer = new BatchWriter(ReplyBatchEncoder.TEMPLATE_ID);
        writer.begin(Packing.XOR, BatchFormat.MAX_LENGTH);
        for (final long correlationId : correlationIds)
        {
            final byte[] reply = Answers.result(correlationId, RejectCode.NONE);
            writer.add(new UnsafeBuffer(reply), 0, reply.length);
        }
        final byte[] bytes = new byte[writer.length()];
        writer.buffer().getBytes(0, bytes);
        return bytes;
    }

    private List<List<Long>> takeSent()
    {
        final List<List<Long>> sent = new ArrayList<>();
        for (final byte[] message : transport.sent)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(message);
            if (BatchFormat.hasTemplate(CommandBatchEncoder.TEMPLATE_ID, buffer, 0, message.length))
            {
                assertTrue(reader.wrap(buffer, 0, message.length));
                sent.add(IntStream.range(0, reader.count())
                    .mapToObj((i) -> reader.buffer().getLong(reader.offset(i) + MessageHeaderDecoder.ENCODED_LENGTH))
                    .toList());
            }
            else
            {
                sent.add(List.of(buffer.getLong(MessageHeaderDecoder.ENCODED_LENGTH)));
            }
        }
        transport.sent.clear();
        return sent;
    }

    private static List<Long> flat(final List<List<Long>> messages)
    {
        return messages.stream().flatMap(List::stream).toList();
    }

    private static List<Long> ids(final long first, final long last)
    {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private static List<List<Long>> singles(final long first, final long last)
    {
        return ids(first, last).stream().map(List::of).toList();
    }
}
