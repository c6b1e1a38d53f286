package io.lockstep.gateway.badday;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.badday.Fault.Occasion;
import io.lockstep.gateway.error.ApiException;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.NetUtil;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The schedule, the durations and the bounds of a bad day, with a clock that the test moves. */
class BadDayTest
{
    private long nowMs = 1_700_000_000_123L;

    private BadDay day(final String apiKey, final String query)
    {
        final Params params = new Params();
        params.addEncoded(query);
        return new BadDay(apiKey, 1, BadDayPlan.of(params), new KeylessSelector(null), () -> nowMs);
    }

    private static BotRequest order(final String price, final Channel channel)
    {
        return new BotRequest("POST /api/v3/order", Map.of("price", price), true, channel);
    }

    private static JsonNode report(final BadDay day) throws IOException
    {
        return new ObjectMapper().readTree(day.report(Map.of()).toString());
    }

    /** Retries each request until it is admitted, with a pause after every attempt. */
    private List<String> faultsOf(final long seed, final long pauseMs) throws IOException
    {
        final BadDay day = day("bot", "seed=" + seed);
        for (int admitted = 0; admitted < 1_000; nowMs += pauseMs)
        {
            try
            {
                day.admit(order("1", null));
                admitted++;
                day.onMessage("btcusdt@depth", Occasion.DEPTH_UPDATE);
                day.onMessage("user data", Occasion.USER_EVENT);
            }
            catch (final ApiException ex)
            {
                assertTrue(List.of(-1003, -2010).contains(ex.code()));
            }
        }
        final List<String> faults = new ArrayList<>();
        report(day).get("injected").forEach((one) -> faults.add(
            one.get("fault").asString() + ' ' + one.get("at").asString() + ' ' + one.get("effect").asString()));
        return faults;
    }

    @Test
    void shouldGiveTheSameFaultsForASeedAtAnyPace() throws IOException
    {
        final List<String> fast = faultsOf(1, 7);
        assertEquals(fast, faultsOf(1, 60_000));
        assertNotEquals(fast, faultsOf(2, 7));
        // A tester's seed must keep its faults in later releases.
        assertTrue(fast.get(0).startsWith("closed-user-stream user data #4 "), fast.get(0));
        assertTrue(fast.get(1).startsWith("closed-user-stream user data #9 "), fast.get(1));
    }

    @Test
    void shouldInjectAsOftenAsChosenAndKeepOnlyTheFirst() throws IOException
    {
        final BadDay day = day("bot", "faults=all:1000000,depth-gap:4,closed-market-stream:10");
        for (int i = 0; i < 100_000; i++)
        {
            day.onMessage("btcusdt@depth", Occasion.DEPTH_UPDATE);
        }
        final JsonNode report = report(day);
        assertEquals(25_000, report.at("/injectedCounts/depth-gap").asLong(), 500);
        assertEquals(10_000, report.at("/injectedCounts/closed-market-stream").asLong(), 500);
        assertEquals(InjectionLog.MAX_ENTRIES, report.get("injected").size());
    }

    @Test
    void shouldBlameARequestOnlyIfTheBotCouldKnowOfTheBan() throws IOException
    {
        final BadDay day = day("bot", "faults=418:1");
        final Channel http = new EmbeddedChannel(new HttpRequestDecoder());
        final Channel webSocket = new EmbeddedChannel();
        final long seconds = assertThrows(ApiException.class, () -> day.admit(order("1", http))).retryAfterSeconds();
        final List<Integer> counts = new ArrayList<>();
        for (final Channel channel : List.of(webSocket, webSocket, http, webSocket))
        {
            nowMs += Ban.IN_FLIGHT_MS / 3;
            assertThrows(ApiException.class, () -> day.requireNoBan(order("1", channel)));
            counts.add(report(day).at("/findingCounts/REQUEST_DURING_BAN").asInt());
        }
        assertEquals(List.of(0, 0, 1, 2), counts);
        nowMs += seconds * 1_000 - 4 * (Ban.IN_FLIGHT_MS / 3);
        day.requireNoBan(order("1", http));
        assertEquals(2, report(day).at("/findingCounts/REQUEST_DURING_BAN").asInt());
    }

    @Test
    void shouldEndAHaltAndASkewInTime()
    {
        final BadDay halted = day("a", "faults=halt:1&maxSeconds=1");
        final BadDay skewed = day("b", "faults=clock:1&maxSeconds=1");
        assertThrows(ApiException.class, () -> halted.admit(order("1", null)));
        skewed.admit(order("1", null));
        nowMs += 999;
        assertTrue(halted.isHalted() && 0 != skewed.clockOffsetMs());
        nowMs++;
        assertTrue(!halted.isHalted() && 0 == skewed.clockOffsetMs());
    }

    private static void placeHidden(final BadDay day, final long orderId, final String price)
    {
        day.audit((auditor, timeMs) -> auditor.onPlaced(
            order(price, null), auditor.onRequest(timeMs), List.of(new OrderMention(orderId, false, false)), "a 503",
            () -> true, timeMs));
    }

    @Test
    void shouldTakeOnlyAnEqualOrderSoonAfterForARetry() throws IOException
    {
        final BadDay day = day("bot", "");
        placeHidden(day, 1, "100.50");
        placeHidden(day, 2, "100.5");
        placeHidden(day, 3, "10");
        placeHidden(day, 4, "100");
        nowMs += OrderAuditor.RETRY_MS + 1;
        placeHidden(day, 5, "100.0");
        assertEquals(1, report(day).at("/findingCounts/DOUBLED_ORDER").asInt());
        assertEquals("[1,2]", report(day).at("/findings/0/orderIds").toString());
    }

    @Test
    void shouldCountTheFindingsOfOrdersThatItNoLongerKeeps() throws IOException
    {
        final BadDay day = day("bot", "");
        final int orders = 2 * OrderAuditor.MAX_PLACEMENTS;
        for (int i = 1; i <= orders; i++, nowMs += 1_000)
        {
            placeHidden(day, i, "" + i);
        }
        assertEquals(OrderAuditor.MAX_PLACEMENTS, day.unsettledOrderIds().size());
        assertEquals(orders, report(day).at("/findingCounts/FORGOTTEN_ORDER").asInt());
        assertEquals(FindingLog.MAX_PER_KIND, report(day).get("findings").size());
    }

    @Test
    void shouldTakeBothLoopbackAddressesForOne()
    {
        final BadDay day = day("bot", "");
        day.onKey("bot", NetUtil.LOCALHOST6);
        assertTrue(day.ownsKeyless(NetUtil.LOCALHOST4) && day.ownsKeyless(NetUtil.LOCALHOST6));
        day.onKey("other", NetUtil.LOCALHOST4);
        assertTrue(!day.ownsKeyless(NetUtil.LOCALHOST6));
    }

    @Test
    void shouldMakeRoomOnlyByDroppingAnEndedDay()
    {
        final BadDayRegistry days = new BadDayRegistry();
        for (int i = 0; i < BadDayRegistry.MAX_DAYS; i++)
        {
            days.add(day("key" + i, ""));
        }
        assertThrows(ApiException.class, () -> days.add(day("late", "")));
        days.of("key3").end();
        days.add(day("late", ""));
        assertNull(days.of("key3"));
        assertEquals(BadDayRegistry.MAX_DAYS, days.all().size());
    }
}
