package io.lockstep.client.feed;

import com.sun.management.ThreadMXBean;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.feed.FeedAuctionTradeDecoder;
import io.lockstep.sbe.feed.FeedAuctionTradeEncoder;
import io.lockstep.sbe.feed.FeedInstrumentStatusEncoder;
import io.lockstep.sbe.feed.FeedOrderAddedDecoder;
import io.lockstep.sbe.feed.FeedOrderExecutedDecoder;
import io.lockstep.sbe.feed.FeedPacketEncoder;
import io.lockstep.sbe.feed.PacketKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;

import static io.lockstep.client.feed.FeedScript.INSTRUMENT_ID;
import static io.lockstep.sbe.common.Side.BUY;
import static io.lockstep.sbe.common.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BookKeeperTest implements FeedListener
{
    private final List<String> calls = new ArrayList<>();
    private final FeedScript feed = new FeedScript(100);
    private BookKeeper keeper = new BookKeeper(this);
    private boolean isFailing;

    @Test
    void shouldJoinLateFromASnapshotAndTheBufferedIncrements()
    {
        feed.add(BUY, 10, 1).add(BUY, 10, 2).add(SELL, 12, 3).command();
        give(feed.add(BUY, 11, 4).command());
        final List<UnsafeBuffer> snapshot = feed.snapshot();
        give(feed.execute(2, 1).command());
        assertCalls();
        assertEquals(List.of(), keeper.books());

        give(snapshot);
        assertCalls("M1", "end 2", "1 at 12", "M1", "end 3", "live");
        assertCurrent(feed);
        assertEquals(11, keeper.book("M1").best(BUY).price());
        assertEquals(3000, keeper.timeNs());
        assertNull(keeper.book("M"));
    }

    @Test
    void shouldShowACommandOnlyWhenItIsComplete()
    {
        join();
        final List<UnsafeBuffer> packets = feed.add(BUY, 1, 1).add(BUY, 2, 1).add(BUY, 3, 1).add(BUY, 4, 1).command();
        give(packets.subList(0, 1));
        assertNull(keeper.book(INSTRUMENT_ID).best(BUY));
        give(packets.subList(1, 2));
        assertCalls("M1", "end 2");
        assertCurrent(feed);
    }

    @Test
    void shouldCloseAGapFromTheOtherFeedAndDropItsDuplicates()
    {
        join();
        final List<UnsafeBuffer> first = feed.add(BUY, 10, 5).command();
        final List<UnsafeBuffer> second = feed.execute(0, 2).command();
        give(second);
        assertCalls("stale");
        give(first);
        give(second);
        assertFalse(give(first));
        assertCalls("M1", "end 1", "2 at 10", "M1", "end 2", "live");
        assertCurrent(feed);
    }

    @Test
    void shouldLearnOfALostLastPacketFromTheHeartbeatAndIgnoreAnOlderSnapshot()
    {
        join();
        final List<UnsafeBuffer> old = feed.snapshot();
        give(feed.heartbeat());
        assertCalls();
        feed.add(BUY, 10, 5).command();
        give(feed.heartbeat());
        give(old);
        assertCalls("stale");
        give(feed.snapshot());
        assertCalls("M1", "end 1", "live");
        assertCurrent(feed);
    }

    @Test
    void shouldAssembleOneOfTwoInterleavedSnapshots()
    {
        final List<UnsafeBuffer> missed = feed.add(BUY, 1, 1).add(BUY, 1, 2).add(BUY, 1, 3).snapshot();
        feed.command();
        final List<UnsafeBuffer> ofA = feed.snapshot();
        give(feed.delete(0).command());
        final List<UnsafeBuffer> ofB = feed.snapshot();
        give(List.of(ofA.get(0), ofB.get(0), missed.get(1), ofA.get(1)));
        assertCurrent(feed);
    }

    @Test
    void shouldStartANewSessionFromItsSnapshotAndIgnoreTheOldOne()
    {
        join();
        give(feed.add(BUY, 10, 5).message(FeedScript.instrument(8, 1)).command());
        final Book kept = keeper.book(INSTRUMENT_ID);
        final Book lost = keeper.book(8);
        calls.clear();

        final FeedScript restored = new FeedScript(200);
        give(restored.add(SELL, 20, 1).command());
        assertFalse(give(feed.add(BUY, 11, 5).command()));
        give(feed.snapshot());
        assertCalls("stale");
        give(restored.snapshot());
        assertCalls("M1", "M8", "end 1", "live");
        assertCurrent(restored);
        assertEquals(List.of(kept), keeper.books());
        assertNull(keeper.book(8));
        assertEquals(InstrumentStatus.DELISTED, lost.status());

        keeper.onSilence();
        assertTrue(give(feed.heartbeat()));
        give(feed.snapshot());
        assertEquals(100, keeper.sessionId());
        assertCurrent(feed);
    }

    @Test
    void shouldBeStaleFromSilenceToTheNextSignOfLife()
    {
        join();
        keeper.onSilence();
        assertFalse(give(feed.snapshot()));
        assertCalls("stale");
        assertTrue(give(feed.heartbeat()));
        assertCalls("live");
    }

    @ParameterizedTest
    @CsvSource({"INCREMENT, false", "HEARTBEAT, false", "SNAPSHOT, false", "INCREMENT, true", "SNAPSHOT, true"})
    void shouldForgetAFalseSequenceThatNoFeedRepeats(final PacketKind kind, final boolean isAfterSilence)
    {
        join();
        if (isAfterSilence)
        {
            keeper.onSilence();
        }
        final UnsafeBuffer packet = feed.snapshot().get(0);
        new FeedPacketEncoder().wrap(packet, MessageHeaderEncoder.ENCODED_LENGTH).kind(kind).sequence(Long.MAX_VALUE);
        final boolean isSilent = !give(List.of(packet)) && isAfterSilence;

        // As a transport does, which reports each silence once.
        if (!give(feed.add(BUY, 10, 1).command()) && !give(feed.heartbeat()) && !isSilent)
        {
            keeper.onSilence();
        }
        give(feed.heartbeat());
        give(feed.snapshot());

        assertCurrent(feed);
    }

    @Test
    void shouldNotGoBackToALaggingFeedAfterSilence()
    {
        join();
        final List<UnsafeBuffer> lagging = feed.heartbeat();
        give(feed.add(BUY, 10, 1).command());
        keeper.onSilence();

        assertFalse(give(lagging));
        assertTrue(give(feed.heartbeat()));
        assertCurrent(feed);
    }

    @Test
    void shouldFollowRulesStatesAndAuctionsAndSkipUnknownMessages()
    {
        join();
        assertTrue(keeper.isExchangeOpen());
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        give(feed.add(BUY, 10, 5).message(FeedScript.instrument(INSTRUMENT_ID, 5))
            .message(FeedScript.encode((buffer) -> header.wrap(buffer, 0).blockLength(16).templateId(999)
                .schemaId(FeedPacketEncoder.SCHEMA_ID).encodedLength() + 16))
            .message(FeedScript.encode((buffer) -> new FeedInstrumentStatusEncoder()
                .wrapAndApplyHeader(buffer, 0, header).instrumentId(INSTRUMENT_ID)
                .instrumentStatus(InstrumentStatus.HALT).limit()))
            .message(FeedScript.encode((buffer) -> new FeedAuctionTradeEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(INSTRUMENT_ID).price(10).quantity(9).limit()))
            .message(FeedScript.exchangeStatus(Bool.FALSE)).command());
        assertCalls("auction 9 at 10", "M1", "end 2");
        assertCurrent(feed);
        assertEquals(1, keeper.books().size());
        assertEquals(5, keeper.book(INSTRUMENT_ID).definition().tickSize());
        assertEquals(InstrumentStatus.HALT, keeper.book(INSTRUMENT_ID).status());
        assertFalse(keeper.isExchangeOpen());
    }

    @Test
    void shouldRejectAMalformedPacketWholeAndStayLive()
    {
        join();
        final UnsafeBuffer packet = feed.add(BUY, 10, 5).add(BUY, 10, 6).command().get(0);
        for (int length = 0; length < packet.capacity(); length++)
        {
            final int cut = length;
            assertThrows(IllegalArgumentException.class, () -> keeper.onPacket(packet, 0, cut));
        }
        assertEquals("blockLength of feed message 5 must be 32 or more: 8", rejection(packet, 80, 8));
        assertEquals("a feed packet must start with templateId 1: 5", rejection(packet, 2, 5));
        assertEquals("schemaId of a feed message must be 4: 1", rejection(packet, 4, 1));
        assertCalls();
        give(List.of(packet));
        assertCurrent(feed);
    }

    @Test
    void shouldRecoverFromAContradictionAndFromAFailedListener()
    {
        join();
        assertEquals("the feed deletes quantity 4 of order 1, but the book of M1 has 5 of it", assertThrows(
            IllegalStateException.class,
            () -> give(feed.add(BUY, 10, 5).message(FeedScript.deleted(1, 4)).command())).getMessage());
        give(feed.add(BUY, 10, 1).command());
        assertCalls("stale");
        give(feed.snapshot());
        assertCurrent(feed);

        isFailing = true;
        assertThrows(ArithmeticException.class, () -> give(feed.execute(0, 1).add(SELL, 11, 1).command()));
        assertFalse(keeper.isLive());
        give(feed.snapshot());
        assertCurrent(feed);
    }

    @Test
    void shouldDropAFullBufferAndRecoverFromALaterSnapshot()
    {
        final List<UnsafeBuffer> early = feed.snapshot();
        final UnsafeBuffer padded = new UnsafeBuffer(new byte[BookKeeper.MAX_BUFFERED_BYTES / 4]);
        for (int i = 0; i < 5; i++)
        {
            padded.putBytes(0, feed.add(BUY, 10, 1).command().get(0).byteArray());
            give(List.of(padded));
        }
        give(early);
        assertFalse(keeper.isLive());
        give(feed.snapshot());
        assertCurrent(feed);
    }

    @Test
    void shouldEqualTheFeedsBookAfterEveryCommandOfTwoLossyFeeds()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("-Dlockstep.seed=" + seed);
        final Random random = new Random(seed);
        final Map<Long, String> expected = new HashMap<>(Map.of(0L, feed.book()));
        keeper = new BookKeeper(new FeedListener()
        {
            @Override
            public void onCommandEnd(final long sequence)
            {
                assertEquals(expected.get(sequence), FeedScript.describe(keeper.book(INSTRUMENT_ID)));
                calls.add("end");
            }
        });
        final List<Queue<UnsafeBuffer>> channels =
            List.of(new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>());
        for (int i = 0; i < 3000; i++)
        {
            final List<UnsafeBuffer> packets = feed.randomCommand(random);
            expected.put(feed.sequence(), feed.book());
            channels.get(0).addAll(packets);
            channels.get(1).addAll(packets);
            final Queue<UnsafeBuffer> snapshots = channels.get(2 + random.nextInt(2));
            if (!keeper.isLive() && snapshots.isEmpty())
            {
                snapshots.addAll(feed.snapshot());
            }
            for (int step = random.nextInt(24); step > 0; step--)
            {
                final UnsafeBuffer packet = channels.get(random.nextInt(channels.size())).poll();
                if (null != packet && random.nextInt(20) > 0)
                {
                    give(List.of(packet));
                }
            }
        }
        give(feed.snapshot());
        assertCurrent(feed);
        assertTrue(calls.size() > 1000, "commands compared: " + calls.size());
    }

    @Test
    void shouldNotAllocateInSteadyStateNorForAGapThatTheOtherFeedCloses()
    {
        final List<UnsafeBuffer> packets = new ArrayList<>();
        final Random random = new Random(1);
        keeper = new BookKeeper(new FeedListener()
        {
        });
        give(feed.snapshot());
        while (packets.size() < 40_000)
        {
            packets.addAll(feed.randomCommand(random));
        }
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long before = 0;
        for (int i = 0; i < packets.size(); i++)
        {
            before = packets.size() / 2 == i ? threads.getCurrentThreadAllocatedBytes() : before;
            final UnsafeBuffer ofA = packets.get(Math.min(i + i % 3, packets.size() - 1));
            keeper.onPacket(ofA, 0, ofA.capacity());
            keeper.onPacket(packets.get(i), 0, packets.get(i).capacity());
        }
        final long allocatedBytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocatedBytes <= 4096, "allocated " + allocatedBytes);
        assertCurrent(feed);
    }

    private String rejection(final UnsafeBuffer packet, final int offset, final int value)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(Arrays.copyOf(packet.byteArray(), packet.capacity()));
        copy.putShort(offset, (short)value);
        return assertThrows(IllegalArgumentException.class, () -> give(List.of(copy))).getMessage();
    }

    private void join()
    {
        give(feed.snapshot());
        assertCalls("M1", "end 0", "live");
    }

    private boolean give(final List<UnsafeBuffer> packets)
    {
        boolean isSignOfLife = false;
        for (final UnsafeBuffer packet : packets)
        {
            isSignOfLife |= keeper.onPacket(packet, 0, packet.capacity());
        }
        return isSignOfLife;
    }

    private void assertCalls(final String... expected)
    {
        assertEquals(List.of(expected), calls);
        calls.clear();
    }

    private void assertCurrent(final FeedScript script)
    {
        assertTrue(keeper.isLive());
        assertEquals(script.sequence(), keeper.sequence());
        assertEquals(script.book(), FeedScript.describe(keeper.book(INSTRUMENT_ID)));
    }

    @Override
    public void onLive()
    {
        calls.add("live");
    }

    @Override
    public void onStale()
    {
        calls.add("stale");
    }

    @Override
    public void onOrderExecuted(final Book book, final FeedOrderExecutedDecoder trade)
    {
        if (isFailing)
        {
            throw new ArithmeticException("of the listener");
        }
        calls.add(trade.quantity() + " at " + trade.price());
    }

    @Override
    public void onAuctionTrade(final Book book, final FeedAuctionTradeDecoder trade)
    {
        calls.add("auction " + trade.quantity() + " at " + trade.price());
    }

    @Override
    public void onBookChanged(final Book book)
    {
        calls.add(book.symbol());
    }

    @Override
    public void onCommandEnd(final long sequence)
    {
        calls.add("end " + sequence);
    }

    @Test
    void shouldReportAnAddedOrderOnceTheBookShowsIt()
    {
        keeper = new BookKeeper(new FeedListener()
        {
            @Override
            public void onOrderAdded(final Book book, final FeedOrderAddedDecoder order)
            {
                calls.add("added " + book.order(order.publicOrderId()).quantity());
            }
        });
        give(feed.add(BUY, 10, 1).command());
        give(feed.snapshot());
        give(feed.add(BUY, 11, 4).command());

        assertCalls("added 1", "added 4");
    }
}
