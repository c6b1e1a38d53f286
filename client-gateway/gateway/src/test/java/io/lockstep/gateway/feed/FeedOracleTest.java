package io.lockstep.gateway.feed;

import io.lockstep.client.event.EventView;
import io.lockstep.client.feed.Book;
import io.lockstep.client.feed.BookKeeper;
import io.lockstep.client.feed.BookLevel;
import io.lockstep.client.feed.BookOrder;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.core.CoreBooks;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.projection.feed.PublicOrder;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.feed.FeedInstrumentDecoder;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * After every command of the oracle's streams, the client library's books equal the core's, order by order. The long
 * run takes {@code -Dlockstep.seeds=100 -Dlockstep.commands=12000}.
 */
class FeedOracleTest
{
    private static final long FIRST_SEED = Long.getLong("lockstep.seed", 1);
    private static final long SEEDS = Long.getLong("lockstep.seeds", 4);
    private static final int COMMANDS = Integer.getInteger("lockstep.commands", 3_000);
    private static final int OLD_LEVEL = 5;
    /** Only the last ones: the stream was made for an open exchange, and its later commands would miss their orders. */
    private static final int CLOSED_COMMANDS = 20;
    private static final int LOSS_PERCENT = 5;
    private static final List<String> GOALS = List.of(
        "add", "execute", "reduce", "delete", "cross", "front", "triggered", "moved", "replaced", "pegged", "pending",
        "decremented", "rules changed", "status DELISTED", "quotes", "late join", "recovery", "restart");

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void shouldGiveEveryReaderTheBooksOfTheCore() throws IOException
    {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            final Run run = new Run(seed);
            try
            {
                run.play();
            }
            catch (final AssertionError | RuntimeException ex)
            {
                throw new AssertionError("seed " + seed + " command " + run.step + ": " + ex, ex);
            }
        }

        System.out.println("feed oracle: seeds " + FIRST_SEED + " to " + (FIRST_SEED + SEEDS - 1) + ", " + counts);
        assertEquals(List.of(), GOALS.stream().filter((goal) -> !counts.containsKey(goal)).toList(), "not reached");
        assertEquals(counts.get("trade"), counts.get("execute") + counts.get("cross"), "each trade is published once");
    }

    private void count(final String what)
    {
        counts.merge(what, 1, Integer::sum);
    }

    /** One exchange, three feeds and three readers. */
    private final class Run
    {
        private final SplittableRandom random;
        private final List<Command> commands;
        private final SteppedExchange exchange;
        private final TranslatedFeed feed;
        /** It is restarted again and again, from its own state or from a copy of the other's. */
        private final TranslatedFeed twin;
        /** It starts from a node's snapshot, so it has a session of its own until the restore. */
        private final TranslatedFeed latecomer;
        private final BookKeeper steadyReader = newReader();
        private final BookKeeper latecomersReader = newReader();
        private final boolean hasRestore;
        private BookKeeper lossyReader = newReader();
        private int step;

        Run(final long seed)
        {
            final int featureLevel = 4 == seed % 6 ? OLD_LEVEL : FeatureLevel.LATEST;
            hasRestore = OLD_LEVEL != featureLevel;
            random = new SplittableRandom(seed);
            commands = OracleRun.commands(seed, COMMANDS, featureLevel);
            exchange = new SteppedExchange(commands, featureLevel);
            feed = new TranslatedFeed(exchange);
            twin = new TranslatedFeed(exchange);
            latecomer = new TranslatedFeed(exchange);
        }

        void play() throws IOException
        {
            final int latecomerStep = commands.size() / 2;
            final int restoreStep = hasRestore ? commands.size() * 3 / 4 : Integer.MAX_VALUE;
            for (; step < commands.size(); step++)
            {
                exchange.advance(1);
                if (restoreStep == step)
                {
                    assertNotEquals(feed.translator.sessionId(), latecomer.translator.sessionId());
                    ScriptedMarket.close(exchange, ClosureReason.RESTORE);
                    ScriptedMarket.open(exchange);
                }
                else if (hasRestore && commands.size() - CLOSED_COMMANDS == step)
                {
                    ScriptedMarket.close(exchange, ClosureReason.OPERATOR);
                }
                else if (latecomerStep == step)
                {
                    latecomer.startFromNodeSnapshot();
                }

                countEvents();
                final List<ByteBuffer> packets = feed.poll();
                countMessages(packets);
                if (Command.Kind.QUOTES == commands.get(step).kind() && !packets.isEmpty())
                {
                    count("quotes");
                }
                checkTwin(packets);
                if (0 != feed.translator.sessionId())
                {
                    checkSteady(steadyReader, feed, packets);
                    checkLossy(packets);
                }
                if (step >= latecomerStep)
                {
                    final List<ByteBuffer> own = latecomer.poll();
                    checkSteady(latecomersReader, latecomer, own);
                    assertTrue(step <= restoreStep || packets.equals(own), "equal bytes after the restore");
                }
            }
        }

        private void checkTwin(final List<ByteBuffer> packets) throws IOException
        {
            assertEquals(packets, twin.poll(), "the twin's increments");
            if (0 == random.nextInt(50))
            {
                assertArrayEquals(feed.save(), twin.save());
                twin.load((random.nextBoolean() ? feed : twin).save());
                assertEquals(feed.snapshot(), twin.snapshot(), "the twin's snapshot");
                assertEquals(feed.heartbeat(), twin.heartbeat(), "the twin's heartbeat");
                count("restart");
            }
        }

        /** The reader loses nothing, and gets one snapshot in each session. */
        private void checkSteady(final BookKeeper reader, final TranslatedFeed source, final List<ByteBuffer> packets)
        {
            final boolean isNewSession = reader.sessionId() != source.translator.sessionId();
            deliver(packets, reader, 0);
            if (isNewSession)
            {
                deliver(source.snapshot(), reader, 0);
            }
            assertTrue(reader.isLive());
            assertSameBooks(exchange.core(), source, reader);
        }

        /** The reader loses increments and chunks, waits for its snapshots, and is sometimes replaced by a new one. */
        private void checkLossy(final List<ByteBuffer> packets)
        {
            if (0 == random.nextInt(300))
            {
                lossyReader = newReader();
                count("late join");
            }
            deliver(packets, lossyReader, LOSS_PERCENT);
            deliver(twin.heartbeat(), lossyReader, 0);
            if (!lossyReader.isLive() && 0 == random.nextInt(4))
            {
                deliver(twin.snapshot(), lossyReader, LOSS_PERCENT);
                count(lossyReader.isLive() ? "recovery" : "snapshot with a lost chunk");
            }
            if (lossyReader.isLive())
            {
                assertSameBooks(exchange.core(), feed, lossyReader);
                count("lossy reader compared");
            }
        }

        private void deliver(final List<ByteBuffer> packets, final BookKeeper reader, final int lossPercent)
        {
            for (final ByteBuffer packet : packets)
            {
                if (random.nextInt(100) >= lossPercent)
                {
                    reader.onPacket(new UnsafeBuffer(packet), 0, packet.capacity());
                }
            }
        }

        private void countMessages(final List<ByteBuffer> packets)
        {
            for (final String line : PacketText.of(packets))
            {
                count(line.equals("status DELISTED") ? line : line.substring(0, line.indexOf(' ')));
            }
        }

        private void countEvents()
        {
            final EventView view = new EventView();
            for (final byte[] event : exchange.eventsAfter(feed.translator.lastEventSeq()))
            {
                count(switch (view.wrap(new UnsafeBuffer(event), 0).templateId())
                {
                    case TradeDecoder.TEMPLATE_ID -> "trade";
                    case OrderTriggeredDecoder.TEMPLATE_ID -> "triggered";
                    case OrderMovedDecoder.TEMPLATE_ID -> "moved";
                    case OrderReplacedDecoder.TEMPLATE_ID -> "replaced";
                    case OrderPeggedDecoder.TEMPLATE_ID -> "pegged";
                    case OrderPendingDecoder.TEMPLATE_ID -> "pending";
                    case InstrumentUpdatedDecoder.TEMPLATE_ID -> "rules changed";
                    case OrderReducedDecoder.TEMPLATE_ID ->
                        CloseReason.SELF_TRADE == view.reduced().closeReason() ? "decremented" : "amended";
                    default -> "other event";
                });
            }
        }
    }

    private static BookKeeper newReader()
    {
        return new BookKeeper(new FeedListener()
        {
        });
    }

    private static void assertSameBooks(
        final ExchangeStateMachine core, final TranslatedFeed feed, final BookKeeper reader)
    {
        assertEquals("NONE".equals(core.closure().name()), reader.isExchangeOpen());
        int instrumentCount = 0;
        int orderCount = 0;
        for (int instrumentId = 1; instrumentId < core.referenceData().instrumentIdLimit(); instrumentId++)
        {
            final Instrument instrument = core.referenceData().instrument(instrumentId);
            if (null != instrument)
            {
                final Book book = reader.book(instrumentId);
                assertSameRules(instrument, book);
                for (final io.lockstep.core.types.Side side : io.lockstep.core.types.Side.values())
                {
                    final List<CoreBooks.Resting> orders = CoreBooks.orders(core, instrument, side);
                    assertSameQueue(orders, feed, book, Side.valueOf(side.name()));
                    orderCount += orders.size();
                }
                instrumentCount++;
            }
        }
        assertEquals(instrumentCount, reader.books().size());
        assertEquals(orderCount, feed.translator.orderCount());
    }

    /** The owner's look-up ties each public id to the core's order, so equal quantities cannot hide a wrong queue. */
    private static void assertSameQueue(
        final List<CoreBooks.Resting> expected, final TranslatedFeed feed, final Book book, final Side side)
    {
        final List<BookOrder> orders = new ArrayList<>();
        for (BookLevel level = book.best(side); null != level; level = level.next())
        {
            for (BookOrder order = level.first(); null != order; order = order.next())
            {
                orders.add(order);
            }
        }

        assertEquals(expected.size(), orders.size(), () -> book.symbol() + " " + side + " " + expected);
        for (int i = 0; i < orders.size(); i++)
        {
            final CoreBooks.Resting resting = expected.get(i);
            final BookOrder order = orders.get(i);
            assertEquals(resting.price(), order.price(), resting::toString);
            assertEquals(resting.shownQuantity(), order.quantity(), resting::toString);
            assertEquals(
                new PublicOrder(
                order.publicOrderId(), resting.accountId(), book.instrumentId(), side, order.price(), order.quantity()),
                feed.translator.order(resting.orderId()), resting::toString);
        }
    }

    private static void assertSameRules(final Instrument instrument, final Book book)
    {
        assertNotNull(book);
        final InstrumentDefinition core = instrument.definition();
        final FeedInstrumentDecoder rules = book.definition();
        assertEquals(instrument.status().name(), book.status().name());
        assertArrayEquals(
            new long[]{core.tickSize(), core.minPrice(), core.maxPrice(), core.lotSize(), core.minQuantity(),
                core.maxQuantity(), core.minNotional(), core.maxNotional(), core.baseAssetId(), core.quoteAssetId(),
                core.priceBandBps(), core.priceScale(), core.quantityScale()},
            new long[]{rules.tickSize(), rules.minPrice(), rules.maxPrice(), rules.lotSize(), rules.minQuantity(),
                rules.maxQuantity(), rules.minNotional(), rules.maxNotional(), rules.baseAssetId(),
                rules.quoteAssetId(), rules.priceBandBps(), rules.priceScale(), rules.quantityScale()});
    }
}
