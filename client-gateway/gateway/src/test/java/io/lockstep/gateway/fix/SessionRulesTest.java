package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import static io.lockstep.gateway.fix.FixClient.get;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.RawFixClient.frame;
import static io.lockstep.gateway.fix.RawFixClient.time;
import static io.lockstep.gateway.fix.RawFixClient.withCheckSum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The session rules, over raw sockets. Another session on the same event loop must outlive each test. */
class SessionRulesTest
{
    private static final String ORDER = "55=BTCUSDT|54=1|40=1|38=1";

    private SessionFixture fixture;
    private RawFixClient bystander;
    private RawFixClient client;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        fixture = new SessionFixture(directory, null);
        bystander = fixture.logOn(PLAIN);
        client = fixture.logOn(PLAIN);
    }

    @AfterEach
    void stop()
    {
        try
        {
            bystander.assertQuiet();
        }
        finally
        {
            client.close();
            bystander.close();
            fixture.close();
        }
    }

    private void switchTo(final FixProfile profile) throws IOException
    {
        if (BINANCE == profile)
        {
            client.close();
            Await.until("the first session has ended", () -> fixture.calls.remove("close"));
            client = fixture.logOn(profile);
        }
    }

    private static String resent()
    {
        return "43=Y|122=" + time(Instant.now().minusSeconds(1));
    }

    @Test
    void shouldAskOnceForAGapAndServeEachOrderOnceInSequence()
    {
        client.at(3).send("D", "11=b", ORDER).send("D", "11=c", ORDER).next("2", "7=2", "16=0");
        client.at(2).send("D", resent(), "11=a", ORDER).send("D", resent(), "11=b", ORDER)
            .send("D", resent(), "11=c", ORDER).assertQuiet();
        client.at(3).send("D", resent(), "11=b", ORDER).at(6).assertQuiet();
        assertEquals(List.of("D a", "D b", "D c"), fixture.calls);
    }

    @Test
    void shouldTakeAGapFillAndAskAgainForALaterGap()
    {
        client.at(5).send("0").next("2", "7=2");
        client.at(2).send("4", resent(), "123=Y|36=6").at(6).assertQuiet();
        client.at(9).send("0").next("2", "7=7");
    }

    @Test
    void shouldResetTheSequenceOnlyForwards()
    {
        client.at(77).send("4", "36=20").at(20).assertQuiet();
        client.at(1).send("4", "36=5").next("3", "371=36", "373=5");
        client.at(0).send("4", "36=1").next("3", "45=0", "371=36", "373=5");
        client.at(21).send("4", "123=Y|36=21").next("3", "45=21", "371=36", "373=5");
        client.assertQuiet();
    }

    @Test
    void shouldLogOutOnALowNumberThatIsNoDuplicate()
    {
        client.at(1).send("D", "11=a", ORDER);
        assertEquals("MsgSeqNum too low, expecting 2 but received 1", client.awaitLogout());
        assertFalse(fixture.calls.contains("D a"));
    }

    @Test
    void shouldCheckTheOriginalTimeOfADuplicate()
    {
        client.send("D", "43=Y|11=a", ORDER).next("3", "371=122", "373=1");
        client.send("D", "43=Y|122=" + time(Instant.now().plusSeconds(60)), "11=a", ORDER).next("3", "373=10");
        client.awaitLogout();
        assertFalse(fixture.calls.contains("D a"));
    }

    @Test
    void shouldAnswerAResendRequestWithAGapFill()
    {
        client.assertQuiet();
        client.assertQuiet();
        client.send("2", "7=2|16=0").next("4", "34=2", "43=Y", "123=Y", "36=4");
        client.send("2", "7=1|16=2").next("4", "34=1", "36=3");
        client.send("2", "7=2|16=999999").next("4", "34=2", "36=4");
        client.send("2", "7=4|16=0").next("3", "371=7", "373=5");
        client.send("2", "7=3|16=2").next("3", "371=16", "373=5");
    }

    @Test
    void shouldServeAResendRequestAndALogoutBeyondAGap()
    {
        client.at(5).send("2", "7=1|16=0").next("4", "34=1", "36=2");
        client.next("2", "7=2");
        assertEquals("Logout acknowledgment.", client.send("5").awaitLogout());
    }

    @ParameterizedTest
    @CsvSource({"1, low", "3, high"})
    void shouldEndBinancesSessionOnAWrongNumber(final long seqNum, final String word) throws IOException
    {
        switchTo(BINANCE);
        client.at(seqNum).send("D", "11=a", ORDER).next("3", "45=" + seqNum, "25016=-1179");
        assertEquals("MsgSeqNum too " + word + ", expecting 2 but received " + seqNum, client.awaitLogout());
        assertFalse(fixture.calls.contains("D a"));
    }

    @ParameterizedTest
    @EnumSource(FixProfile.class)
    void shouldIgnoreGarbledMessages(final FixProfile profile) throws IOException
    {
        switchTo(profile);
        final String fields = client.fields("D", "11=a", ORDER);
        final List<String> garbled = List.of(
            frame(fields).replace("11=a", "11=b"), withCheckSum("8=FIX.4.4|9=" + (fields.length() - 1) + '|' + fields),
            withCheckSum("8=FIX.4.4|9=" + (fields.length() + 9) + '|' + fields), withCheckSum("8=FIX.4.4|9=-12|"),
            withCheckSum("8=FIX.4.4|9=x|" + fields), withCheckSum("8=FIX.4.4|" + fields), frame(""),
            frame("49=X|" + fields), frame(fields + "58|"), frame(fields).substring(0, 40), "GET / HTTP/1.1\r\n\r\n");
        long seqNum = 2;
        for (final String text : garbled)
        {
            // Two messages, because a frame that is cut short waits for the bytes that it has announced.
            client.write(text).at(seqNum).send("0").assertQuiet();
            seqNum += 2;
        }
        assertEquals(List.of(), fixture.calls);
        assertTrue(fixture.hasMetric("garbled_total " + garbled.size()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "11=a|55=X|54=1;              40;   1;  1;  OrdType(40): is required",
        "11=a|55=X|54=1|40=1|110=1;   110;  2;  2;  tag 110: is not a field of NewOrderSingle",
        "11=a|55=X|54=1|40=1|999=1;   999;  0;  2;  tag 999: is not a field of NewOrderSingle",
        "11=|55=X|54=1|40=1;          11;   4;  5;  ClOrdID(11): must not be empty",
        "11=a|55=X|54=1|40=2|18=G;    18;   5;  5;  'ExecInst(18): must be one of 6; not G'",
        "11=a|55=X|54=1|40=1|38=1e3;  38;   6;  6;  OrderQty(38): must be a decimal number, not 1e3",
        "11=a|55=X|54=1|40=1|55=Y;    55;   13; 13; Symbol(55): appears more than once",
        "11=a|55=X|54=1|40=1|0=1;     0;    0;  0;  a tag must be a number above 0",
        "11=a|55=X|54=1|40=2|3>=1;    null; 0;  0;  a tag must be a number above 0",
        "11=a|55=X|54=1|40=2|4294967340=1; null; 0; 0; a tag must be a number above 0",
        "11=a|55=X|54=1|40=1|=1;      null; 0;  0;  a tag must be a number above 0",
        "11=a|55=X|54=1|40=1|-1=1;    -1;   0;  0;  a tag must be a number above 0"})
    void shouldRejectWhatBreaksTheDictionaryAndGoOn(
        final String body, final String tag, final int reason, final int binanceReason, final String text)
        throws IOException
    {
        client.send("D", body).next("3", "45=2", "372=D", "371=" + tag, "373=" + reason, "58=" + text);
        client.assertQuiet();
        switchTo(BINANCE);
        client.send("D", body).next("3", "45=2", "371=" + tag, "373=" + binanceReason, "58=" + text);
        client.assertQuiet();
        assertEquals(List.of(), fixture.calls);
    }

    @Test
    void shouldRejectFaultsOfTheHeader()
    {
        client.send("D", "11=a", ORDER, "97=N").next("3", "371=97", "373=14");
        client.write(frame(client.fieldsAt("20260230-10:00:00", "0"))).next("3", "371=52", "373=6");
        client.write(frame(client.fields("0").replace("56=LOCKSTEP|", ""))).next("3", "371=56", "373=1");
        client.send("ZZ").next("3", "372=ZZ", "373=11");
        client.send("").next("3", "373=11");
        client.send("R", "131=quote").next("j", "45=7", "372=R", "380=3");
        client.send("F", "11=a|41=b|55=X").next("j", "372=F", "380=3");
        client.send("A", "98=0|108=30").next("j", "372=A");
        client.send("3", "45=1").send("j", "372=8|380=0").assertQuiet();
    }

    @ParameterizedTest
    @CsvSource({"49=RAW\\d+, 49", "56=LOCKSTEP, 56"})
    void shouldRejectAnEmptyCompIdAndGoOn(final String field, final int tag)
    {
        client.write(frame(client.fields("0").replaceFirst(field, tag + "="))).next("3", "371=" + tag, "373=4");
        client.assertQuiet();
    }

    @ParameterizedTest
    @CsvSource({"21=1, 21=4", "63=0, 63=6", "423=2, 423=1", "544=1, 544=2", "854=0, 854=1"})
    void shouldTakeAStandardFieldOnlyWithAValueThatFitsASpotOrder(final String fitting, final String other)
    {
        client.send("D", "11=a", ORDER, fitting).assertQuiet();
        client.send("D", "11=b", ORDER, other).next("3", "371=" + other.split("=")[0], "373=5");
        assertEquals(List.of("D a"), fixture.calls);
    }

    @Test
    void shouldTakeTheStandardFieldsThatOnlyDescribeAnOrder()
    {
        client.send("D", "11=a", ORDER, "75=20260101|107=text|229=20260101|376=c|377=N|461=MRCXXX|529=5 6|581=1|582=4",
            "583=link|660=99|453=2|448=desk|802=1|523=name|803=2|448=firm|452=1").assertQuiet();
        assertEquals(List.of("D a"), fixture.calls);
    }

    @Test
    void shouldRejectWhatBinancesProfileLacks() throws IOException
    {
        switchTo(BINANCE);
        client.send("2", "7=1|16=0").next("3", "372=2", "25016=-1020");
        client.send("XLQ", "6136=a").next("3", "372=XLQ", "25016=-1186");
        client.assertQuiet();
    }

    @Test
    void shouldReadNestedGroups() throws IOException
    {
        switchTo(BINANCE);
        final List<String> seen = new ArrayList<>();
        fixture.onMessage((session, list) -> list.group(73).forEach((order) -> seen.add(order.required(11) + ':' +
            order.group(25010).stream().map((trigger) -> trigger.required(25012)).collect(Collectors.joining(",")))));
        final String first = "11=a|" + ORDER + "|25010=2|25011=3|25012=7|25013=1|25011=3|25013=1|25012=8";

        client.send("E", "73=2", first, "11=b", ORDER, "1385=2|25014=list").assertQuiet();
        assertEquals(List.of("a:7,8", "b:"), seen);
        client.send("E", "73=3", first, "1385=2|25014=list").next("3", "371=73", "373=16");
        client.send("E", "73=1", ORDER, "11=a|1385=2|25014=list").next("3", "371=55", "373=15");
        client.send("E", "73=1|11=a|55=X|54=1|1385=2|25014=list").next("3", "371=40", "373=1");
        client.send("E", "73=99999999999999999999", first).next("3", "371=73", "373=6");
    }

    @ParameterizedTest
    @CsvSource({"49=RAW, 49=OTHER, 49", "56=LOCKSTEP, 56=SPOT, 56"})
    void shouldLogOutOnAnotherCompId(final String own, final String other, final int tag)
    {
        client.write(frame(client.fields("D", "11=a", ORDER).replace(own, other))).next("3", "371=" + tag, "373=9");
        client.awaitLogout();
        assertFalse(fixture.calls.contains("D a"));
    }

    @ParameterizedTest
    @CsvSource({"-200", "200"})
    void shouldLogOutOnAWrongClock(final long seconds)
    {
        client.write(frame(client.fieldsAt(time(Instant.now().plusSeconds(seconds)), "0"))).next("3", "373=10");
        client.awaitLogout();
    }

    @Test
    void shouldAllowAClockErrorOfExactlyTwoMinutes()
    {
        final FixMessage message = new FixMessage();
        message.put(Tags.SENDING_TIME, "20260101-00:00:00");
        SessionRules.checkAccuracy(message, message.sendingTimeUs() + 120_000_000);

        assertThrows(FixRejectException.class,
            () -> SessionRules.checkAccuracy(message, message.sendingTimeUs() - 120_000_001));
    }

    @Test
    void shouldApplyAReceiveWindowOnlyIfItIsSent() throws IOException
    {
        switchTo(BINANCE);
        final String old = time(Instant.now().minusSeconds(200));
        client.write(frame(client.fieldsAt(old, "D", "25000=60000|11=a", ORDER))).next("3", "25016=-1021");
        client.write(frame(client.fieldsAt(old, "D", "11=b", ORDER))).assertQuiet();
        assertEquals(List.of("D b"), fixture.calls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "length;  BodyLength(9): at most 16384, not 99999999999",
        "value;   a value has at most 1024 bytes",
        "fields;  a message has at most 2048 fields",
        "version; BeginString(8): must be FIX.4.4, not FIX.4.2",
        "number;  MsgSeqNum(34): is missing or malformed"})
    void shouldLogOutOnWhatCannotBeRead(final String fault, final String text)
    {
        final String heartbeat = client.fields("0");
        client.write(switch (fault)
        {
            case "length" -> "8=FIX.4.4|9=99999999999|35=0|";
            case "value" -> frame(heartbeat + "112=" + "x".repeat(1_025) + '|');
            case "fields" -> frame(heartbeat + "1=a|".repeat(2_044));
            case "version" -> withCheckSum("8=FIX.4.2|9=" + heartbeat.length() + '|' + heartbeat);
            default -> frame(heartbeat.replace("34=2", "34=two"));
        });
        assertEquals(text, client.awaitLogout());
    }

    @Test
    void shouldTakeTheLongestValue()
    {
        final String id = "112=" + "x".repeat(1_024);
        client.send("1", id).next("0", id);
    }

    @Test
    void shouldKeepATextFromAnotherInterfaceInItsField()
    {
        fixture.onMessage((session, order) ->
        {
            throw ApiErrors.badRequest(-2010, "größer\u000139=2\u000110=000\u0001", null);
        });
        final Message reject = client.send("D", "11=a", ORDER).next("j", "380=0");
        assertEquals(
            "-2010 größer?39=2?10=000?",
            new String(get(reject, 58).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        assertNull(get(reject, 39));
    }

    @Test
    void shouldEndOnlyTheSessionWhoseApplicationFails()
    {
        fixture.onMessage((session, order) ->
        {
            throw new IllegalStateException("planted by a test");
        });
        assertEquals("internal error", client.send("D", "11=a", ORDER).awaitLogout());
    }

    @Test
    void shouldSendHeartbeatsThenATestRequestThenLogOut() throws IOException
    {
        try (RawFixClient silent = fixture.connect(PLAIN))
        {
            silent.write(frame(silent.logonFields(FixExchange.BOB, Instant.now()).replace("108=30", "108=1")));
            silent.next("A", "108=1");
            final StringBuilder types = new StringBuilder();
            for (Message message = silent.read(); null != message; message = silent.read())
            {
                if ("1".equals(get(message, 35)) && types.indexOf("1") < 0)
                {
                    silent.send("0", "112=" + get(message, 112));
                }
                types.append(get(message, 35));
            }
            // A stalled machine may skip a Heartbeat, or lose the race for the answer.
            assertTrue(types.toString().matches("0*1(0*1)?0*5"), types::toString);
            assertTrue(fixture.hasMetric("ended_sessions_total{reason=\"heartbeat_timeout\"} 1"));
        }
    }

    @Test
    void shouldServeWhatCameBeforeADisconnectAndThenClose()
    {
        final FixSession session = fixture.lastSession;
        fixture.hasRoom = false;
        client.write(frame(client.fields("D", "11=a", ORDER)) + frame(client.fields("D", "11=b", ORDER))).close();
        Await.until("both have come", () -> fixture.hasMetric("messages_total{direction=\"in\"} 4"));
        assertEquals(List.of(), fixture.calls);

        fixture.hasRoom = true;
        session.resume();
        Await.until("the session has ended", () -> fixture.calls.contains("close"));
        assertEquals(List.of("D a", "D b", "close"), fixture.calls);
    }

    @Test
    void shouldLetTheLastRequestBeforeADisconnectFinish()
    {
        final FixSession session = fixture.lastSession;
        fixture.onMessage((own, order) -> fixture.hasRoom = false);
        client.send("D", "11=a", ORDER);
        Await.until("the request is under way", () -> !fixture.hasRoom);
        session.channel().close().syncUninterruptibly();
        // The second task runs after those that the close has queued.
        session.channel().eventLoop().submit(() -> {}).syncUninterruptibly();
        assertTrue(session.channel().eventLoop().submit(session::isOpen).syncUninterruptibly().getNow());

        fixture.hasRoom = true;
        session.resume();
        Await.until("the session has ended", () -> fixture.calls.contains("close"));
    }

    @Test
    void shouldDisconnectASlowReader()
    {
        final FixSession session = fixture.lastSession;
        final FixWriter large = session.message("0").add(112, "x".repeat(1_000_000));
        Await.until("the session has ended", () ->
        {
            session.send(large);
            return fixture.calls.contains("close");
        });
        assertTrue(fixture.hasMetric("ended_sessions_total{reason=\"slow_reader\"} 1"));
        assertTrue(fixture.hasMetric("sessions{kind=\"order_entry\"} 1"));
    }
}
