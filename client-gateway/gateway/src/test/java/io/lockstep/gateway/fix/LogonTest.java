package io.lockstep.gateway.fix;

import static io.lockstep.gateway.fix.FixExchange.ADMIN;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.ALICE_ED25519;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.RawFixClient.frame;
import static io.lockstep.gateway.fix.SessionKind.DROP_COPY;
import static io.lockstep.gateway.fix.SessionKind.MARKET_DATA;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Who may log on, how often, and for how long. */
class LogonTest
{
    private static final ConnectionLimits CONNECTIONS = new ConnectionLimits(100, 0, 1_024);

    private final List<RawFixClient> clients = new ArrayList<>();
    @TempDir
    private Path directory;
    private SessionFixture fixture;

    @BeforeEach
    void start() throws IOException
    {
        fixture = new SessionFixture(directory, null);
    }

    @AfterEach
    void stop()
    {
        clients.forEach(RawFixClient::close);
        fixture.close();
    }

    private void restart(final FixLimits limits, final ConnectionLimits connections, final long weightPerMinute)
        throws IOException
    {
        fixture.close();
        fixture = new SessionFixture(directory, limits, connections, new RateLimits(weightPerMinute, 0, 0, 0), null);
    }

    private RawFixClient connect(final SessionKind kind, final FixProfile profile) throws IOException
    {
        clients.add(new RawFixClient(fixture.port(kind), profile));
        return clients.getLast();
    }

    private RawFixClient plain() throws IOException
    {
        return connect(ORDER_ENTRY, PLAIN);
    }

    private static void assertLogout(final String part, final RawFixClient client)
    {
        final String text = client.awaitLogout();
        assertTrue(text.contains(part), text);
    }

    private static void assertRefused(final int code, final String part, final RawFixClient client)
    {
        client.next("3", "25016=" + code);
        assertLogout(part, client);
    }

    @Test
    void shouldAnswerInTheProfileOfTheLogon() throws IOException
    {
        final String time = FixClient.get(
            plain().named("A").sendLogon(ALICE).next("A", "49=LOCKSTEP", "56=A", "98=0", "108=30", "141=Y"), 52);
        assertTrue(time.matches("\\d{8}-\\d\\d:\\d\\d:\\d\\d\\.\\d{3}"), time);
        plain().logOn(ALICE_ED25519).assertQuiet();

        final var answer = connect(ORDER_ENTRY, BINANCE).sendLogon(ALICE_ED25519).next("A", "49=SPOT", "108=30");
        assertNotNull(FixClient.get(answer, Tags.UUID));
        assertTrue(FixClient.get(answer, 52).matches("\\d{8}-\\d\\d:\\d\\d:\\d\\d\\.\\d{6}"));
    }

    @Test
    void shouldTakeTheOptionalFieldsOfAStandardLogon() throws IOException
    {
        plain().sendLogon(ALICE, "383=65536", "384=1|372=D|385=S", "464=N").next("A", "789=null");
        plain().sendLogon(ALICE, "789=1").next("A", "789=2");
        assertLogout("NextExpectedMsgSeqNum(789): must be 1, not 7", plain().sendLogon(ALICE, "789=7"));
    }

    @Test
    void shouldRefuseAKeyThatIsNotProven() throws IOException
    {
        assertLogout("Password(554): must be", plain().sendLogon(new FixKey("alice", 0, "", BOB.secret(), null)));
        assertLogout("Username(553): no such key", plain().sendLogon(FixKey.hmac("nobody", 0, "")));
        assertLogout("may not be used from 127.0.0.1", plain().sendLogon(SessionFixture.ELSEWHERE));
        assertLogout("route signatures", plain().sendLogon(SessionFixture.ROUTED));
        final String publicKey = ALICE_ED25519.lines().replaceAll("(?s).*ed25519=(\\S+).*", "$1");
        assertLogout("Password(554): must be", plain().sendLogon(new FixKey("aliceEd", 0, "", publicKey, null)));
        assertRefused(-1022, "RawData(96)", connect(ORDER_ENTRY, BINANCE).sendLogon(FixKey.ed25519("aliceEd", 0, "")));
        assertRefused(-1170, "tag 554", connect(ORDER_ENTRY, BINANCE).sendLogon(ALICE));
        assertTrue(fixture.hasMetric("refused_logons_total 7"));
        assertNull(fixture.lastSession);
    }

    @Test
    void shouldRefuseASignatureOfAnotherLogon() throws IOException
    {
        final RawFixClient renamed = connect(ORDER_ENTRY, BINANCE).named("ONE");
        renamed.write(frame(renamed.logonFields(ALICE_ED25519, Instant.now()).replace("49=ONE", "49=TWO")));
        assertRefused(-1022, "RawData(96)", renamed);

        final RawFixClient late = connect(ORDER_ENTRY, BINANCE);
        late.write(frame(late.logonFields(ALICE_ED25519, Instant.now().minusSeconds(6)).replace("25000=60000|", "")));
        assertRefused(-1021, "SendingTime(52)", late);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "PLAIN;   56=LOCKSTEP; 56=OTHER;     TargetCompID(56): must be LOCKSTEP for FIX 4.4 or SPOT",
        "PLAIN;   49=RAW;      49=a b;       SenderCompID(49): must match",
        "PLAIN;   34=1;        34=7;         Send ResetSeqNumFlag(141)=Y",
        "PLAIN;   108=30;      108=0;        HeartBtInt(108): must be from 1 to 60, not 0",
        "PLAIN;   98=0;        98=1;         EncryptMethod(98): must be one of 0",
        "PLAIN;   553=alice|;  '';           tag 553: is required",
        "PLAIN;   35=A;        35=D;         The first message must be a Logon.",
        "PLAIN;   35=A|;       '';           The message is garbled",
        "BINANCE; 49=RAW;      49=TOOLONGID; SenderCompID(49): must match",
        "BINANCE; 108=30;      108=4;        HeartBtInt(108): must be from 5 to 60, not 4",
        "BINANCE; 141=Y;       141=N;        Send ResetSeqNumFlag(141)=Y",
        "BINANCE; 25035=2|;    '';           tag 25035: is required",
        "BINANCE; 98=0;        98=0|9406=Y;  DropCopyFlag(9406): must not be Y"})
    void shouldSayWhatIsWrongWithALogonAndServeNothingAfterIt(
        final FixProfile profile, final String good, final String bad, final String text) throws IOException
    {
        final RawFixClient client = connect(ORDER_ENTRY, profile);
        final String logon = client.logonFields(PLAIN == profile ? ALICE : ALICE_ED25519, Instant.now());
        client.write(frame(logon.replace(good, bad)) + frame(logon));
        if (BINANCE == profile)
        {
            client.next("3");
        }
        assertLogout(text, client);
        assertNull(fixture.lastSession);
    }

    @Test
    void shouldRequireThePermissionsOfTheKind() throws IOException
    {
        assertLogout("lacks the permission TRADE", plain().sendLogon(SessionFixture.READER));
        assertLogout("lacks the permission READ", connect(DROP_COPY, PLAIN).sendLogon(ADMIN));
        assertRefused(-1185, "must be Y", connect(DROP_COPY, BINANCE).sendLogon(ALICE_ED25519));
        connect(DROP_COPY, PLAIN).logOn(SessionFixture.READER);
        connect(MARKET_DATA, PLAIN).logOn(ADMIN);
    }

    @Test
    void shouldGiveACompIdToOneSessionOfAnAccountAndKind() throws IOException
    {
        final RawFixClient first = plain().named("SAME").logOn(ALICE);
        assertRefused(-1033, "in use", connect(ORDER_ENTRY, BINANCE).named("SAME").sendLogon(ALICE_ED25519));
        plain().named("SAME").logOn(BOB);
        connect(DROP_COPY, PLAIN).named("SAME").logOn(ALICE);

        first.send("5").next("5");
        plain().named("SAME").logOn(ALICE);
    }

    @Test
    void shouldLimitSessions() throws IOException
    {
        restart(new FixLimits(2, 0, 1, 0, 1_024, 262_144), CONNECTIONS, 0);
        plain().logOn(ALICE);
        assertLogout("fix.max.sessions.per.account", plain().sendLogon(ALICE));
        final RawFixClient second = plain().logOn(BOB);
        assertRefused(-1034, "'2'", connect(MARKET_DATA, BINANCE).sendLogon(ALICE_ED25519));

        second.close();
        Await.until("the session has ended", () -> fixture.calls.contains("close"));
        connect(MARKET_DATA, BINANCE).logOn(ALICE_ED25519);
    }

    @Test
    void shouldReserveSessionsForAccountsThatHaveNone() throws IOException
    {
        restart(new FixLimits(2, 1, 9, 0, 1_024, 262_144), CONNECTIONS, 0);
        plain().logOn(ALICE);
        plain().logOn(ALICE);
        assertLogout("fix.max.sessions", plain().sendLogon(ALICE));
        plain().logOn(BOB);
        assertLogout("fix.max.sessions", connect(MARKET_DATA, PLAIN).sendLogon(BOB));
    }

    @Test
    void shouldShareTheConnectionsOfAnAddressWithHttp() throws IOException
    {
        restart(SessionFixture.LIMITS, new ConnectionLimits(100, 2, 1_024), 0);
        final RawFixClient first = plain().logOn(ALICE);
        final RawFixClient idle = plain();
        first.assertQuiet();
        plain().logOn(ALICE);
        assertNull(idle.read(), "a connection without a Logon is evicted");

        assertLogout("2 per IP address", plain().sendLogon(ALICE));
        try (Socket http = new Socket(InetAddress.getLoopbackAddress(), fixture.httpPort()))
        {
            http.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEquals("HTTP/1.1 429", new String(http.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
        }
        first.assertQuiet();
    }

    @Test
    void shouldLogOutOnTooManyMessages() throws IOException
    {
        restart(new FixLimits(2, 0, 2, 3, 1_024, 262_144), CONNECTIONS, 0);
        final RawFixClient client = plain().logOn(ALICE);
        // Seven are too many even if a window ends among them.
        for (int i = 0; i < 7; i++)
        {
            client.send("0");
        }
        assertEquals("Too many messages; current limit is 3 messages per 10 seconds.", client.awaitLogout());
    }

    @Test
    void shouldChargeWeightAndLogOutABannedAddress() throws IOException
    {
        restart(SessionFixture.LIMITS, CONNECTIONS, 3);
        final RawFixClient client = connect(MARKET_DATA, BINANCE).logOn(ALICE_ED25519);
        client.send("0").send("0").send("V", "262=a|263=2");
        for (int i = 0; i < 21; i++)
        {
            client.send("V", "262=a|263=2").next("3", "25016=-1003");
        }
        assertLogout("banned", client);
        assertLogout("banned", plain().sendLogon(ALICE));
        assertEquals(1, fixture.calls.stream().filter((call) -> call.startsWith("V")).count());
    }

    @Test
    void shouldChargeOrderEntryForMessagesThatReachNoRoute() throws IOException
    {
        restart(SessionFixture.LIMITS, CONNECTIONS, 2);
        final RawFixClient client = plain().logOn(ALICE);
        for (int i = 0; i < 21; i++)
        {
            client.send("S").next("j", "380=3");
        }
        assertLogout("IP banned", client);
    }

    @Test
    void shouldEndOnlyTheSessionsOfARevokedKey() throws IOException
    {
        final RawFixClient orders = plain().logOn(ALICE);
        final RawFixClient data = connect(MARKET_DATA, PLAIN).logOn(ALICE);
        final RawFixClient otherKey = plain().logOn(ALICE_ED25519);

        fixture.keys.revoke(ALICE.apiKey());
        assertLogout("revoked", orders);
        assertLogout("revoked", data);
        otherKey.assertQuiet();
    }

    @Test
    void shouldLogOutEverybodyAndAdmitNobodyWhenItStops() throws IOException
    {
        final RawFixClient plain = plain().logOn(ALICE);
        final RawFixClient binance = connect(ORDER_ENTRY, BINANCE).logOn(ALICE_ED25519);
        final RawFixClient late = plain();

        fixture.acceptor.close();
        assertLogout("stopping", plain);
        binance.next("B");
        assertLogout("stopping", binance);
        assertLogout("stopping", late.sendLogon(BOB));
        assertEquals(List.of("close", "close"), fixture.calls);
        assertFalse(fixture.lastSession.isOpen());
    }
}
