package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.RandomMarket;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Clients on real sockets follow a randomly traded market, and their local book must match the HTTP depth. {@code
 * -Dlockstep.seed} sets the seed.
 */
class BookFromStreamTest
{
    private static final int COMMANDS = 5_000;
    private static final long FAR_ORDERS = 1_000_000_000;
    private static final String DEPTH = "/api/v3/depth?symbol=BTCUSDT&limit=5000";

    @Test
    void shouldFollowTheBookWithoutAGap(@TempDir final Path directory) throws IOException
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        try (HttpFixture http = new HttpFixture(directory))
        {
            final RandomMarket market = new RandomMarket(http.cluster.script, random);
            trade(http, market, random, 100);
            try (SocketClient fast = new SocketClient(http.port(), "/ws/btcusdt@depth@100ms");
                SocketClient slow = new SocketClient(http.port(), "/ws/btcusdt@depth"))
            {
                requireSubscribed(fast);
                requireSubscribed(slow);
                trade(http, market, random, 50);
                final StreamedBook fastBook = new StreamedBook(http.get(DEPTH).body());
                final StreamedBook slowBook = new StreamedBook(http.get(DEPTH).body());
                int levels = 0;
                for (int i = 0; i < COMMANDS; i += 100)
                {
                    trade(http, market, random, 100);
                    final long updateId = addLevel(http.cluster.script);
                    for (int tick = 0; tick < 10; tick++)
                    {
                        http.passTime(100);
                    }
                    final String snapshot = http.get(DEPTH).body();
                    final String where = "seed " + seed + ", command " + i;
                    hear(fast, fastBook, updateId).requireSameAs(snapshot, where);
                    hear(slow, slowBook, updateId).requireSameAs(snapshot, where);
                    levels = Math.max(levels, slowBook.levels());
                }
                assertTrue(levels > COMMANDS / 100 + 2, "seed " + seed + ": " + levels + " levels at most");
            }
        }
    }

    private static void requireSubscribed(final SocketClient client)
    {
        assertTrue(client.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}").contains("btcusdt@depth"));
    }

    /** Some commands change no level; this one does, so its update is the last. */
    private static long addLevel(final EventScript script)
    {
        final long price = script.eventSeq();
        script.limit(FAR_ORDERS + price, HttpFixture.ALICE, Side.BUY, TimeInForce.GTC, price, 1, "far-" + price);
        return script.eventSeq();
    }

    private static void trade(
        final HttpFixture http, final RandomMarket market, final Random random, final int commands)
    {
        for (int i = 0; i < commands; i++)
        {
            market.step();
            http.passTime(random.nextInt(60));
        }
    }

    private static StreamedBook hear(final SocketClient client, final StreamedBook book, final long updateId)
    {
        while (!book.hasReached(updateId))
        {
            book.update(client.next());
        }
        return book;
    }
}
