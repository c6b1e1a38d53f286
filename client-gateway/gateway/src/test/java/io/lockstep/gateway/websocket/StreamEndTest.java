package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An account's events are delivered once, and exactly as long as the subscription's logon or key is valid. */
class StreamEndTest
{
    private static final String LISTEN_KEYS = "/api/v3/userDataStream";
    private static final String LIST = "{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":1}";

    private HttpFixture http;
    private ApiClient client;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        client = new ApiClient(http, "");
    }

    @AfterEach
    void stop()
    {
        client.close();
        http.close();
    }

    @Test
    void shouldEndTheSubscriptionOfALogonAtLogout()
    {
        logOnAndSubscribe();
        client.askSigned("userDataStream.subscribe.signature", Map.of(), http.newKey(BOB));

        assertHas("\"apiKey\":null", client.ask("session.logout", Map.of()));

        assertHas("{\"subscriptionId\":0,\"event\":{\"e\":\"eventStreamTerminated\"", client.socket().next());
        assertDeposits(client.socket(), ALICE, 0);
        assertDeposits(client.socket(), BOB, 1);
    }

    @Test
    void shouldEndTheSubscriptionOfALogonAtALogonWithAnotherKey()
    {
        logOnAndSubscribe();
        assertHas("\"userDataStream\":true", client.askSigned("session.logon", Map.of(), http.alice));
        assertDeposits(client.socket(), ALICE, 1);

        assertHas("\"userDataStream\":false", client.askSigned("session.logon", Map.of(), http.newKey(BOB)));

        assertHas("eventStreamTerminated", client.socket().next());
        assertDeposits(client.socket(), ALICE, 0);
    }

    @Test
    void shouldNotVisitOtherConnectionsWhenAKeyEnds() throws IOException
    {
        final EmbeddedChannel bystander = http.connect();
        bystander.writeInbound(Unpooled.copiedBuffer(
            "GET /ws-api/v3 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n",
            StandardCharsets.US_ASCII));
        bystander.runPendingTasks();
        assertNotNull(bystander.pipeline().get(ApiConnection.class));
        logOnAndSubscribe();

        http.keys.revoke(http.alice.key());

        assertHas("eventStreamTerminated", client.socket().next());
        assertFalse(bystander.hasPendingTasks());
        bystander.finishAndReleaseAll();
    }

    @Test
    void shouldRejectASecondSubscriptionToAnAccount()
    {
        logOnAndSubscribe();

        assertHas("\"status\":400,\"error\":{\"code\":-2035", client.ask("userDataStream.subscribe", Map.of()));
        assertHas("-2035", client.askSigned("userDataStream.subscribe.signature", Map.of(), http.reader));
        assertDeposits(client.socket(), ALICE, 1);

        client.ask("userDataStream.unsubscribe", Map.of());
        assertHas("eventStreamTerminated", client.socket().next());
        assertHas("{\"subscriptionId\":1}", client.ask("userDataStream.subscribe", Map.of()));
    }

    @Test
    void shouldDeliverAStreamOnceHoweverItIsSpelled()
    {
        try (SocketClient reader = new SocketClient(http.port(), "/ws/btcusdt@bookTicker/BTCUSDT@bookTicker"))
        {
            http.cluster.script.limit(1, ALICE, Side.BUY, TimeInForce.GTC, 5_000_000, 1_000, "a");
            http.passTime(1);
            assertHas("\"b\":\"50000.00\"", reader.next());
            assertHas("\"result\"", reader.ask(LIST));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE /api/v1/admin/api-keys", "POST /api/v1/admin/api-keys/rotation"})
    void shouldEndOnlyTheListenKeyOfTheKeyThatEnds(final String route)
    {
        final String old = listenKey(http.alice);
        final String next = listenKey(http.reader);
        try (SocketClient moved = new SocketClient(http.port(), "/ws/" + next);
            SocketClient both = new SocketClient(http.port(), "/ws/" + old + '/' + next))
        {
            assertDeposits(both, ALICE, 1);
            assertHas("balanceUpdate", moved.next());
            assertDeposits(moved, BOB, 0);

            final String[] parts = route.split(" ");
            assertEquals(200, http.signed(parts[0], parts[1], "apiKey=alice", http.admin).statusCode());

            assertHas("\"listenKey\":\"" + old, both.next());
            assertDeposits(both, ALICE, 1);
            assertHas("balanceUpdate", moved.next());
            assertEquals(next, listenKey(http.reader));
        }
    }

    @Test
    void shouldEndTheStreamOfADeletedListenKeyAtOnce()
    {
        final String name = listenKey(http.alice);
        try (SocketClient reader = new SocketClient(http.port(), "/ws/" + name))
        {
            http.send("DELETE", LISTEN_KEYS + "?listenKey=" + name, "alice", null, null);

            assertHas("listenKeyExpired", reader.next());
            assertDeposits(reader, ALICE, 0);
        }
    }

    @Test
    void shouldNotClaimALogonWithARevokedKey()
    {
        client.askSigned("session.logon", Map.of(), http.alice);
        http.signed("DELETE", "/api/v1/admin/api-keys", "apiKey=alice", http.admin);

        assertHas("\"apiKey\":null", client.ask("session.status", Map.of()));
    }

    private void logOnAndSubscribe()
    {
        client.askSigned("session.logon", Map.of(), http.alice);
        assertHas("{\"subscriptionId\":0}", client.ask("userDataStream.subscribe", Map.of()));
    }

    private String listenKey(final NewKey key)
    {
        return http.send("POST", LISTEN_KEYS, key.key(), null, null).body().split("\"")[3];
    }

    /** Events are queued on the event loop before the request is read, so its answer marks their end. */
    private void assertDeposits(final SocketClient socket, final long accountId, final int expected)
    {
        http.cluster.script.deposit(accountId, EventScript.USDT, 1);
        http.passTime(1);
        http.get("/api/v3/ping");
        int count = 0;
        for (String message = socket.ask(LIST); !message.contains("\"id\":1"); message = socket.next())
        {
            count += message.contains("balanceUpdate") ? 1 : 0;
        }
        assertEquals(expected, count);
    }

    private static void assertHas(final String part, final String message)
    {
        assertTrue(message.contains(part), message);
    }
}
