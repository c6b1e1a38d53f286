package io.lockstep.gateway.feed;

import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.projection.feed.PublicOrder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

import static io.lockstep.core.types.Side.BUY;
import static io.lockstep.core.types.Side.SELL;
import static io.lockstep.gateway.feed.ScriptedMarket.GENESIS_NS;
import static io.lockstep.gateway.feed.ScriptedMarket.IOC;
import static io.lockstep.gateway.feed.ScriptedMarket.PLAIN;
import static io.lockstep.gateway.feed.ScriptedMarket.iceberg;
import static io.lockstep.gateway.feed.ScriptedMarket.preventing;
import static io.lockstep.gateway.feed.ScriptedMarket.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The exact messages that the translator publishes for the commands of a real core. */
class FeedMessagesTest
{
    private static final long ANN = 100;
    private static final long BOB = 101;

    private final ScriptedMarket market = new ScriptedMarket(ANN, BOB);
    private final TranslatedFeed feed = new TranslatedFeed(market.exchange);

    @BeforeEach
    void shouldPublishOnlyTheInstrumentOfTheSetUp()
    {
        assertPublished("instrument PAIR BASE:0/QUOTE:2 tick 1");
    }

    @Test
    void shouldAddAnOrderOnlyWhenItRests()
    {
        market.place(ANN, "a", SELL, 5, 100, PLAIN);
        market.place(BOB, "misses", BUY, 5, 99, IOC);
        market.place(BOB, "takes", BUY, 1, 100, IOC);
        assertPublished("add #1 SELL 5@100", "execute #1 SELL 1@100 trade 1");

        market.place(BOB, "rests", BUY, 50, 101, iceberg(10));
        assertPublished("execute #1 SELL 4@100 trade 2", "add #2 BUY 10@101");
    }

    @Test
    void shouldGiveEachPartOfAnIcebergANewIdAtTheBack()
    {
        market.place(ANN, "ice", SELL, 100, 100, iceberg(10));
        market.place(ANN, "plain", SELL, 5, 100, PLAIN);
        assertPublished("add #1 SELL 10@100", "add #2 SELL 5@100");

        market.place(BOB, "b", BUY, 17, 100, PLAIN);

        assertPublished(
            "execute #1 SELL 10@100 trade 1", "add #3 SELL 10@100", "execute #2 SELL 5@100 trade 2",
            "execute #3 SELL 2@100 trade 3");
        assertEquals(new PublicOrder(3, ANN, 1, Side.SELL, 100, 8), feed.translator.order(1));
        assertNull(feed.translator.order(2));
    }

    @Test
    void shouldPublishOnlyTheShownPartOfAReductionOrACancel()
    {
        market.place(ANN, "ice", SELL, 100, 100, iceberg(10));
        market.amend(ANN, "ice", 50);
        assertPublished("add #1 SELL 10@100");

        market.amend(ANN, "ice", 7);
        market.cancel(ANN, "ice");
        assertPublished("reduce #1 SELL 3@100", "delete #1 SELL 7@100");
    }

    @Test
    void shouldShowAStopOnlyWhenItHasTriggeredAndRests()
    {
        market.place(ANN, "a", SELL, 1, 100, PLAIN);
        market.place(ANN, "stop", BUY, 9, 102, stop(100));
        market.place(ANN, "never", BUY, 9, 200, stop(200));
        market.cancel(ANN, "never");
        assertPublished("add #1 SELL 1@100");
        assertNull(feed.translator.order(2));

        market.place(BOB, "b", BUY, 3, 100, PLAIN);
        assertPublished("execute #1 SELL 1@100 trade 1", "add #2 BUY 2@100", "add #3 BUY 9@102");
    }

    @Test
    void shouldDeleteAMovedOrderBeforeItTrades()
    {
        market.place(ANN, "a", SELL, 2, 100, PLAIN);
        market.place(BOB, "b", BUY, 5, 90, PLAIN);
        feed.poll();

        market.move(BOB, "b", 101);
        assertPublished("delete #2 BUY 5@90", "execute #1 SELL 2@100 trade 1", "add #3 BUY 3@101");
    }

    @Test
    void shouldPublishASelfTradeDecrementAsNoTrade()
    {
        market.place(ANN, "ice", SELL, 100, 100, iceberg(10));
        feed.poll();

        market.place(ANN, "own", BUY, 14, 100, preventing(SelfTradePrevention.DECREMENT));
        assertPublished("delete #1 SELL 10@100", "add #2 SELL 10@100", "reduce #2 SELL 4@100");
    }

    @Test
    void shouldNameNoOrderInAnAuctionTrade()
    {
        market.status(InstrumentStatus.PRE_OPEN);
        market.place(ANN, "ice", SELL, 100, 100, iceberg(10));
        market.place(ANN, "plain", SELL, 5, 100, PLAIN);
        market.place(BOB, "b", BUY, 35, 100, PLAIN);
        assertPublished("status PRE_OPEN", "add #1 SELL 10@100", "add #2 SELL 5@100", "add #3 BUY 35@100");

        market.status(InstrumentStatus.TRADING);

        assertPublished(
            "status TRADING auction 35@100", "cross 35@100 trade 1", "delete #1 SELL 10@100", "delete #3 BUY 35@100",
            "front #4 SELL 10@100");
    }

    @Test
    void shouldNotRevealAnIcebergByTheSequenceOfAMassCancel()
    {
        market.place(ANN, "older", SELL, 5, 102, PLAIN);
        market.place(ANN, "ice", SELL, 100, 100, iceberg(10));
        market.place(ANN, "newer", SELL, 5, 101, PLAIN);
        market.place(BOB, "b", BUY, 10, 100, PLAIN);
        feed.poll();

        market.cancelAll(ANN);
        assertPublished("delete #1 SELL 5@102", "delete #3 SELL 5@101", "delete #4 SELL 10@100");
    }

    @Test
    void shouldSplitALargeCommandAndASnapshotIntoPackets()
    {
        for (int i = 0; i < 70; i++)
        {
            market.place(ANN, "a" + i, SELL, 1, 100 + i, PLAIN);
        }
        feed.poll();
        assertEquals(
            List.of("SNAPSHOT 71 chunk 0 messages 30 last FALSE", "SNAPSHOT 71 chunk 1 messages 32 last FALSE",
            "SNAPSHOT 71 chunk 2 messages 10 last TRUE"), headers(feed.snapshot()));

        final long timeNs = market.nowNs;
        market.status(InstrumentStatus.DELISTED);
        market.deposit(ANN, 1);

        assertEquals(
            List.of("INCREMENT 72 chunk 0 messages 32 last FALSE", "INCREMENT 73 chunk 1 messages 32 last FALSE",
            "INCREMENT 74 chunk 2 messages 7 last TRUE"), headers(feed.poll()));
        assertEquals(List.of("HEARTBEAT 74 chunk 0 messages 0 last TRUE"), headers(feed.heartbeat()));
        assertEquals(timeNs, PacketText.header(feed.heartbeat().get(0)).timeNs(), "not the deposit's time");
    }

    @Test
    void shouldBeginASessionAtARestoreButNotAtAnotherClosure()
    {
        market.place(ANN, "a", SELL, 5, 100, PLAIN);
        market.place(BOB, "b", BUY, 7, 90, PLAIN);
        feed.poll();
        ScriptedMarket.close(market.exchange, ClosureReason.OPERATOR);
        assertPublished("exchange open FALSE");
        assertEquals(GENESIS_NS, feed.translator.sessionId());

        ScriptedMarket.close(market.exchange, ClosureReason.RESTORE);

        final FeedPacketDecoder first = PacketText.header(feed.poll().get(0));
        assertEquals(market.exchange.nowNs(), first.sessionId());
        assertEquals(1, first.sequence());
        assertEquals(
            List.of("exchange open FALSE", "instrument PAIR BASE:0/QUOTE:2 tick 1", "add #1 BUY 7@90",
            "add #2 SELL 5@100"), PacketText.of(feed.snapshot()));
        ScriptedMarket.open(market.exchange);
        assertPublished("exchange open TRUE");
    }

    @Test
    void shouldRejectAGapAndRefuseToShowHalfACommand()
    {
        market.place(ANN, "a", SELL, 5, 100, PLAIN);
        feed.poll();
        market.place(BOB, "b", BUY, 5, 100, PLAIN);
        final long next = feed.translator.lastEventSeq() + 1;
        final List<byte[]> events = market.exchange.eventsAfter(next - 1);

        assertEquals(
            "eventSeq must be " + next + ": " + (next + 1),
            assertThrows(IllegalArgumentException.class, () -> feed.onEvent(events.get(1))).getMessage());
        feed.onEvent(events.get(0));
        assertThrows(IllegalStateException.class, feed::snapshot);
        assertThrows(IllegalStateException.class, feed::save);
        assertThrows(IllegalStateException.class, () -> feed.translator.order(1));
    }

    @Test
    void shouldRejectAStateThatIsCutShortOrOfALaterFormat() throws IOException
    {
        market.place(ANN, "a", SELL, 5, 100, PLAIN);
        feed.poll();
        final byte[] state = feed.save();
        for (int length = 0; length < state.length; length++)
        {
            final byte[] cut = Arrays.copyOf(state, length);
            assertThrows(IOException.class, () -> feed.load(cut), "length " + length);
        }

        ByteBuffer.wrap(state).putInt(0, 99);
        assertEquals(
            "feed state has format 99, but this version reads format 1",
            assertThrows(IOException.class, () -> feed.load(state)).getMessage());
    }

    private void assertPublished(final String... messages)
    {
        assertEquals(List.of(messages), PacketText.of(feed.poll()));
    }

    private static List<String> headers(final List<ByteBuffer> packets)
    {
        return packets.stream().map(PacketText::header).map((packet) -> packet.kind() + " " + packet.sequence() +
            " chunk " + packet.chunkIndex() + " messages " + packet.messageCount() + " last " + packet.last()).toList();
    }
}
