package io.lockstep.gateway.websocket;

import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A client follows book and account during random trading, two leader kills and a gateway restart. {@code
 * -Dstreams.commands} sets the number of commands, {@code -Dlockstep.seed} the seed.
 */
@Tag("system")
@Timeout(1_800)
class StreamsThroughFailuresTest
{
    private static final int ROUNDS = 10;
    private static final int COMMANDS = Integer.getInteger("streams.commands", 600);
    private static final long SEED = Long.getLong("lockstep.seed", 1);

    @TempDir
    private Path directory;
    private RealExchange exchange;
    private RandomTrader trader;
    private ReconnectingSubscriber follower;
    private int killed;

    @BeforeEach
    void start() throws IOException
    {
        exchange = new RealExchange(directory);
        trader = new RandomTrader(exchange, new Random(SEED));
        follower = new ReconnectingSubscriber(exchange);
    }

    @AfterEach
    void stop()
    {
        follower.close();
        exchange.close();
    }

    private void trade(final int commands)
    {
        for (int i = 0; i < commands; i++)
        {
            trader.step();
        }
    }

    @Test
    void shouldTellSubscribersThatTheGatewayStops()
    {
        try (SocketClient client = new SocketClient(exchange.listeningPort(), "/stream?streams=btcusdt@trade"))
        {
            client.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}");
            exchange.stopListening();
            assertEquals("1001 the gateway is stopping", client.closing.join());
            assertTrue(client.next().startsWith("{\"stream\":\"!serverShutdown\","));
        }
    }

    @Test
    void shouldMissNothing() throws IOException
    {
        for (int round = 0; round < ROUNDS; round++)
        {
            trade(COMMANDS / ROUNDS / 2);
            switch (round)
            {
                case 2, 7 ->
                {
                    killed = exchange.cluster.awaitReady();
                    exchange.cluster.kill(killed);
                }
                case 3, 8 -> exchange.cluster.start(killed);
                case 5 -> exchange.stopListening();
                default ->
                {
                    // A quiet round.
                }
            }
            trade(COMMANDS / ROUNDS / 2);
            if (5 == round)
            {
                exchange.startListening();
            }
            follower.requireSameAsAsked("seed " + SEED + ", round " + round);
        }
        final String told = "seed " + SEED + ": " + COMMANDS + " commands, " + trader.applied() + " applied, " +
            trader.unknown() + " unknown; " + follower;
        System.out.println(told);
        assertTrue(trader.applied() > COMMANDS / 2, told);
        assertTrue(follower.connections() == 2, told);
        Await.until("the nodes agree", () -> exchange.cluster.awaitReady() >= 0);
    }
}
