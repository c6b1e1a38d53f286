package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.websocket.KeyGateway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.SessionKind.DROP_COPY;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Plain sessions across connections, restarts and gateways. */
@Tag("system")
class FixRecoveryTest
{
    private static final String BID = "55=BTCUSDT|54=1|40=2|38=100|44=10|60=20260101-00:00:00";

    @TempDir
    private static Path directory;
    private static FixExchange exchange;

    @BeforeAll
    static void start()
    {
        exchange = new FixExchange(directory);
    }

    @AfterAll
    static void stop()
    {
        exchange.close();
    }

    @AfterEach
    void emptyBook()
    {
        exchange.signed(ALICE, "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT");
    }

    private static void hit()
    {
        exchange.ok(BOB, "POST", "/api/v3/order", "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1");
    }

    private static RawFixClient connect(final String name, final long seqNum) throws IOException
    {
        return exchange.connect(ORDER_ENTRY, PLAIN).named(name).at(seqNum);
    }

    /** Each side sends a Logon, one message about an order, and a Logout. */
    private static void bidAndLeave(final String name) throws IOException
    {
        try (RawFixClient client = connect(name, 1).logOn(ALICE))
        {
            client.send("D", "11=" + name, BID).next("8", "150=0");
            client.send("5").awaitLogout();
        }
    }

    @Test
    void shouldRejectAChangeThatTakesAnEarlierIdOfAnotherChain() throws IOException
    {
        try (RawFixClient client = connect("CHAINS", 1).logOn(ALICE))
        {
            client.send("D", "11=cx", BID).next("8", "150=0");
            client.send("D", "11=cp", BID).next("8", "150=0");
            client.send("G", "11=cy|41=cx", BID.replace("38=100", "38=90")).next("8", "150=5");

            client.send("G", "11=cx|41=cp", BID.replace("38=100", "38=80")).next("9", "41=cp", "39=0", "102=6");
        }
    }

    /** FIX 4.4, matrix D.2.c. */
    @Test
    void shouldNameTheAcceptedIdWhenAChangeFollowsARejectedOne() throws IOException
    {
        try (RawFixClient client = connect("PIPELINED", 1).logOn(ALICE))
        {
            client.send("D", "11=px", BID).next("8", "150=0");
            hit();
            client.next("8", "150=F");

            client.send("G", "11=py|41=px", BID.replace("44=10", "44=90000000")).send("G", "11=pz|41=py", BID);
            client.send("F", "11=pc|41=pz|55=BTCUSDT|54=1");

            client.next("9", "11=py", "41=px", "39=1");
            client.next("9", "11=pz", "41=px", "39=1", "434=2");
            client.next("9", "11=pc", "41=px", "39=1", "434=1");
            client.send("F", "11=pd|41=px|55=BTCUSDT|54=1").next("8", "150=4");
        }
    }

    @Test
    void shouldPlaceARecentResentOrderThatIsUnseen() throws IOException
    {
        try (RawFixClient client = connect("RESENT", 1).logOn(ALICE))
        {
            final String order = "55=BTCUSDT|54=1|40=2|38=1|44=100|60=";
            final String recent = order + RawFixClient.time(Instant.now().minusSeconds(100));
            client.send("D", "97=Y", "11=recent", recent).next("8", "150=0");
            client.send("D", "97=Y", "11=recent", recent).next("8", "150=I");
            client.send("D", "97=Y", "11=old", order + RawFixClient.time(Instant.now().minusSeconds(130))).next("j");
        }
    }

    /** The first attempt may have passed the check that fails now, and traded. */
    @Test
    void shouldNotReportAResentOrderAsRejected() throws IOException
    {
        try (RawFixClient client = connect("REJECTED", 1).logOn(ALICE))
        {
            final String tooDear = "55=BTCUSDT|54=1|40=2|38=90000|44=900000|60=" + RawFixClient.time(Instant.now());
            client.send("D", "11=plain", tooDear).next("8", "150=8");
            client.send("D", "97=Y", "11=resent", tooDear).next("j");
        }
    }

    @Test
    void shouldGoOnTradingAfterALogonHasResetTheNumbers() throws IOException
    {
        try (RawFixClient client = connect("RESET", 1).logOn(ALICE))
        {
            client.send("D", "11=before", BID).next("8", "34=2", "150=0");
            client.restartNumbers().next("A", "34=1", "141=Y");
            client.send("D", "11=after", BID).next("8", "34=2", "11=after", "150=0");
            client.send("2", "7=2|16=0").next("8", "34=2", "43=Y", "11=after");
            hit();
            client.next("8", "34=3", "11=before", "150=F");
        }
    }

    @Test
    void shouldContinueAfterARestartWithTheMissedFillsAndResendOnRequest() throws IOException
    {
        bidAndLeave("A");
        hit();
        exchange.stopGateway();
        exchange.startGateway();
        hit();
        try (RawFixClient client = connect("A", 4).resume(ALICE, 4))
        {
            client.next("A");
            client.next("8", "150=F", "14=1.000000");
            client.next("8", "150=F", "14=2.000000");
            client.send("2", "7=1|16=5").next("4", "34=1", "36=2", "123=Y");
            client.next("8", "34=2", "43=Y", "150=0");
            client.next("4", "34=3", "36=5");
            client.next("8", "34=5", "43=Y", "14=1.000000");
            hit();
            client.next("8", "14=3.000000");
            client.assertQuiet();
        }
    }

    @Test
    void shouldJudgeTheNumbersOfALogon() throws IOException
    {
        bidAndLeave("B");
        try (RawFixClient low = connect("B", 3); RawFixClient unknown = connect("nobody", 3);
            RawFixClient ahead = connect("B", 4); RawFixClient high = connect("B", 6))
        {
            assertEquals("MsgSeqNum too low, expecting 4 but received 3", low.resume(ALICE, 4).awaitLogout());
            assertTrue(unknown.resume(ALICE, 1).awaitLogout().contains("LastExecID(8014)"));
            assertTrue(ahead.resume(ALICE, 5, "789=6").awaitLogout().contains("from 1 to 5, not 6"));
            high.resume(ALICE, 6).next("A");
            try (RawFixClient twin = connect("B", 7).resume(ALICE, 1))
            {
                assertNull(twin.read(), "a Logout would have a number outside the session");
            }
            high.next("2", "7=4", "16=0");
            high.at(4).send("D", "43=Y|122=20260101-00:00:00|11=stale", BID).next("j");
            high.send("4", "43=Y|123=Y|36=7").at(7).send("5").awaitLogout();
        }
        try (RawFixClient behind = connect("B", 8).resume(ALICE, 10, "789=8"))
        {
            behind.next("A", "789=9");
            behind.next("j", "34=8", "43=Y");
            behind.next("4", "34=9", "36=11");
            behind.send("5").awaitLogout();
        }
        hit();
        try (RawFixClient released = connect("B", 1).resume(ALICE, 1))
        {
            released.next("A");
            released.assertQuiet();
        }
    }

    @Test
    void shouldReplayTheSameReportsAtAnotherGatewayFromAnExecId() throws IOException
    {
        final List<Message> live = new ArrayList<>();
        try (RawFixClient client = connect("C", 1).logOn(ALICE))
        {
            live.add(client.send("D", "11=c1", BID).next("8"));
            hit();
            live.add(client.next("8", "150=F"));
            live.add(client.send("G", "11=c2|41=c1", BID.replace("38=100", "38=90")).next("8", "150=5"));
            live.add(client.send("G", "11=c3|41=c2", BID.replace("44=10", "44=11")).next("8", "150=5"));
            client.send("D", "11=c4|55=BTCUSDT|54=2|40=1|152=25|25001=1|60=20260101-00:00:00");
            Stream.of("150=0", "11=c3", "39=2").forEach((field) -> live.add(client.next("8", field)));
            live.add(client.send("F", "11=c5|41=c3|55=BTCUSDT|54=1|60=20260101-00:00:00").next("8", "150=4"));
        }
        final int port = exchange.cluster.freePort();
        final KeyGateway other = exchange.addGateway(directory.resolve("other"), port);
        try (other)
        {
            for (int last = 0; last < live.size(); last++)
            {
                try (RawFixClient copy = new RawFixClient(port, PLAIN))
                {
                    copy.logOn(ALICE, "8014=" + FixClient.get(live.get(last), 17)).send("5");
                    live.stream().skip(last + 1).forEach((sent) -> assertEquals(bodyOf(sent), bodyOf(copy.next("8"))));
                    copy.awaitLogout();
                }
            }
        }
    }

    private static String bodyOf(final Message message)
    {
        return FixClient.text(message).replaceAll("\\|(9|10|34|52|56)=[^|]*", "");
    }

    @Test
    void shouldAnswerAnUnknownExecIdWithARejectAndTheOpenOrders() throws IOException
    {
        bidAndLeave("D");
        try (RawFixClient copy = exchange.connect(DROP_COPY, PLAIN); RawFixClient wrong = connect("D", 1))
        {
            final String text = FixClient.get(copy.logOn(ALICE, "8014=1-1").next("j", "372=A"), 58);
            assertTrue(text.contains("after ExecID 1-1 are unknown") && text.endsWith("follow: 1"), text);
            copy.next("8", "150=I", "11=D");
            hit();
            copy.next("8", "150=F");
            assertTrue(wrong.sendLogon(ALICE, "8014=x").awaitLogout().startsWith("LastExecID(8014): must be"));
        }
    }

    @Test
    void shouldReportAnOrderThatWasPlacedWhileTheReplayWasFailing() throws IOException
    {
        try (RawFixClient client = connect("E", 1).logOn(ALICE, "8014=999999999-1"))
        {
            client.send("D", "11=e|59=3", BID).next("j", "372=A");
            client.next("8", "11=e", "150=0");
            client.next("8", "11=e", "150=4");
        }
    }

    @Test
    void shouldEchoAnOrdersFieldsThroughItsChainAndARestart() throws IOException
    {
        final String parties = "453=2|448=desk|447=D|452=1|802=2|523=x|803=2|523=y|448=me|452=11";
        final String[] echoed = {"57=anna", "1=fund", "526=second"};
        final String accepted;
        try (RawFixClient client = connect("F", 1).logOn(ALICE, "8016=Y"))
        {
            client.send("D", "50=anna|11=f1|1=fund|526=second", parties, BID);
            accepted = FixClient.get(client.next("8", echoed), 17);
            client.send("D", "11=f0|1=other", BID.replace("BTC", "NO")).next("8", "150=8", "1=other");
            client.send("D", "11=f0|1=" + "x".repeat(127), BID).next("3", "371=1");
            client.send("D", "50=ben|11=f1|1=other", BID.replace("44=10", "44=9")).next("8", "103=6", "57=ben");
            client.send("G", "50=anna|11=f2|41=f1", BID.replace("44=10", "44=11")).next("8", echoed);
            hit();
            client.next("8", echoed);
            client.send("G", "11=f3|41=f2", BID.replace("38=100", "38=1")).next("8", "39=2");
        }
        exchange.stopGateway();
        exchange.startGateway();

        try (RawFixClient copy = exchange.connect(DROP_COPY, PLAIN).logOn(ALICE, "8016=Y", "8014=" + accepted);
            RawFixClient client = connect("F", 1).logOn(ALICE, "8016=Y");
            RawFixClient released = connect("G", 1).logOn(ALICE))
        {
            assertTrue(FixClient.text(copy.next("8", echoed)).contains(parties));
            client.send("H", "11=f3|55=BTCUSDT|54=1").next("8", "11=f3", "39=2", "1=fund");
            assertFalse(released.send("H", "11=f3|55=BTCUSDT|54=1").next("8", "39=2").isSetField(1));
        }
    }

    @Test
    void shouldTakeASignedLogonOnceAtAllGateways() throws IOException
    {
        final int port = exchange.cluster.freePort();
        final KeyGateway other = exchange.addGateway(directory.resolve("second"), port);
        try (other; RawFixClient first = connect("H", 1); RawFixClient again = connect("H", 1);
            RawFixClient copy = exchange.connect(DROP_COPY, PLAIN).named("H");
            RawFixClient elsewhere = new RawFixClient(port, PLAIN).named("H"))
        {
            final String logon = RawFixClient.frame(first.logonFields(FixExchange.ALICE_ED25519, Instant.now()));
            first.write(logon + RawFixClient.frame(first.fields("5"))).next("A");
            first.awaitLogout();

            for (final RawFixClient replay : List.of(again, copy, elsewhere))
            {
                assertTrue(replay.write(logon).awaitLogout().contains("has been used"));
            }
        }
    }

    @Test
    void shouldReportEachChangeOfAMarketsStatus() throws IOException
    {
        try (RawFixClient client = exchange.connect(SessionKind.MARKET_DATA, PLAIN).logOn(ALICE))
        {
            client.send("e", "324=s|55=NOSUCH|263=0").next("f", "326=20");
            client.send("e", "324=s|55=BTCUSDT|263=1").next("f", "324=s", "326=17", "325=N");
            client.send("e", "324=s|55=BTCUSDT|263=1").next("j");
            exchange.admin("instrument-status", "symbol=BTCUSDT&instrumentStatus=HALT");
            exchange.admin("instrument-status", "symbol=BTCUSDT&instrumentStatus=TRADING");
            exchange.admin("closure", "closed=true&reason=test");
            Stream.of("326=2", "326=17", "326=18").forEach((status) -> client.next("f", "325=Y", status));
            client.send("e", "324=s|55=BTCUSDT|263=2").assertQuiet();
            exchange.admin("closure", "closed=false&reason=test");
            client.assertQuiet();
        }
    }
}
