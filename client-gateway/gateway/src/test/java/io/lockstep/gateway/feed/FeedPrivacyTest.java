package io.lockstep.gateway.feed;

import io.lockstep.client.event.EventView;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import static io.lockstep.gateway.feed.ScriptedMarket.IOC;
import static io.lockstep.gateway.feed.ScriptedMarket.PLAIN;
import static io.lockstep.gateway.feed.ScriptedMarket.iceberg;
import static io.lockstep.gateway.feed.ScriptedMarket.preventing;
import static io.lockstep.gateway.feed.ScriptedMarket.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two exchanges that differ only in what is private send equal bytes: increments, heartbeats and snapshots. */
class FeedPrivacyTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int STEPS = 1_500;
    private static final long[] ACCOUNTS = {100, 101, 102};
    private static final long[] OTHER_ACCOUNTS = {9_000_000_007L, 55, 4_711};
    private static final long PART = 20;
    /** The quantities of icebergs. No run trades so much of one. */
    private static final long SMALL = 70 * PART + 1;
    private static final long LARGE = 100 * PART;

    @Test
    void shouldRevealNeitherAccountIdsNorUntouchedReserves()
    {
        assertSameBytes(run(ACCOUNTS, SMALL, false), run(OTHER_ACCOUNTS, LARGE, false));
    }

    /** The private commands also shift the core's order ids and event sequence. */
    @Test
    void shouldRevealNoCommandThatLeavesTheBookAlone()
    {
        assertSameBytes(run(ACCOUNTS, LARGE, false), run(ACCOUNTS, LARGE, true));
    }

    private static void assertSameBytes(final List<ByteBuffer> expected, final List<ByteBuffer> actual)
    {
        final List<String> messages = PacketText.of(expected);
        assertIterableEquals(messages, PacketText.of(actual), "seed " + SEED);
        assertEquals(expected, actual, "seed " + SEED);
        for (final String kind : List.of("add", "execute", "reduce", "delete", "cross"))
        {
            assertTrue(messages.stream().anyMatch((line) -> line.startsWith(kind)), "seed " + SEED + ": no " + kind);
        }
    }

    private static List<ByteBuffer> run(final long[] accounts, final long reserve, final boolean hasPrivateCommands)
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        final ScriptedMarket market = new ScriptedMarket(accounts);
        final TranslatedFeed feed = new TranslatedFeed(market.exchange);
        final List<ByteBuffer> packets = new ArrayList<>();
        openByAuction(market, accounts, reserve);
        for (int step = 0; step < STEPS; step++)
        {
            final long account = accounts[step % accounts.length];
            market.nowNs = ScriptedMarket.GENESIS_NS + (step + 1) * 1_000_000L;
            trade(market, random, account, step, reserve);
            if (hasPrivateCommands)
            {
                actPrivately(market, account, step);
            }
            packets.addAll(feed.poll());
            packets.addAll(0 == step % 50 ? feed.snapshot() : feed.heartbeat());
        }
        assertIcebergsWereAtWork(market, hasPrivateCommands);
        return packets;
    }

    /** Equal bytes would show nothing if the core had rejected the icebergs. */
    private static void assertIcebergsWereAtWork(final ScriptedMarket market, final boolean hasPrivateCommands)
    {
        boolean isReplenished = false;
        boolean isReserveAmended = false;
        for (final byte[] bytes : market.exchange.events())
        {
            final EventView event = new EventView().wrap(new UnsafeBuffer(bytes), 0);
            isReplenished |= TradeDecoder.TEMPLATE_ID == event.templateId() && event.trade().buyerCumQuantity() > PART;
            isReserveAmended |= OrderReducedDecoder.TEMPLATE_ID == event.templateId() &&
                LARGE - SMALL == event.reduced().reducedQuantity();
        }
        assertTrue(isReplenished, "seed " + SEED + ": no iceberg traded a second part");
        assertEquals(hasPrivateCommands, isReserveAmended, "seed " + SEED + ": whether a reserve was amended");
    }

    /** An auction trades reserves, so its iceberg is beyond its price. */
    private static void openByAuction(final ScriptedMarket market, final long[] accounts, final long reserve)
    {
        market.status(InstrumentStatus.PRE_OPEN);
        market.place(accounts[0], "bid", Side.BUY, 9, 100, PLAIN);
        market.place(accounts[1], "ask", Side.SELL, 5, 100, PLAIN);
        market.place(accounts[2], "ice", Side.SELL, reserve, 101, iceberg(PART));
        market.status(InstrumentStatus.TRADING);
    }

    private static void trade(
        final ScriptedMarket market,
        final SplittableRandom random,
        final long account,
        final int step,
        final long reserve)
    {
        final String name = "o" + step;
        final String earlier = "o" + Math.max(0, step - ACCOUNTS.length * random.nextInt(1, 6));
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final long behind = Side.BUY == side ? -1 : 1;
        final long price = random.nextLong(95, 106);
        final long quantity = random.nextLong(1, PART);
        switch (random.nextInt(12))
        {
            // Bids and asks of icebergs never cross: one that takes liquidity would trade its reserve.
            case 0, 1 -> market.place(
                account, "i" + step, side, reserve, 100 + behind * random.nextLong(1, 4), iceberg(PART));
            case 2 -> market.place(account, name, side, quantity, price, IOC);
            case 3 -> market.place(account, name, side, quantity, price, stop(100 - behind));
            case 4 -> market.place(account, name, side, quantity, price, preventing(SelfTradePrevention.DECREMENT));
            case 5 -> market.cancel(account, earlier);
            case 6 -> market.move(account, earlier, price);
            case 7 -> market.amend(account, earlier, quantity);
            case 8 -> market.cancelAll(account);
            default -> market.place(account, name, side, quantity, price, PLAIN);
        }
    }

    private static void actPrivately(final ScriptedMarket market, final long account, final int step)
    {
        switch (step % 5)
        {
            case 0 -> market.deposit(account, 1);
            case 1 -> market.place(account, "p" + step, Side.BUY, 5, 1, IOC);
            case 2 -> market.place(account, "p" + step, Side.BUY, 5, 9_000, stop(9_000));
            case 3 -> market.place(account, "p" + step, Side.BUY, -1, 100, PLAIN);
            default -> market.amend(account, "i" + step, SMALL);
        }
    }
}
