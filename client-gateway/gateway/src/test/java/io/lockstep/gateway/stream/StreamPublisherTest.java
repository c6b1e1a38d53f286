package io.lockstep.gateway.stream;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ModelWriterTest;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.service.RandomExchange;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.ImmediateEventExecutor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The messages of account and trade streams, without sockets. {@code -Dlockstep.seed} sets the first seed, {@code
 * -Dmodel.seeds} their number.
 */
class StreamPublisherTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long CAROL = 1003;
    private static final long PRICE = 5_000_000;
    private static final Set<String> FINAL = Set.of("FILLED", "CANCELED", "EXPIRED", "EXPIRED_IN_MATCH");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Gateway gateway = new Gateway(new ReadModel());
    private final EventScript script = new EventScript(gateway.model::apply);

    private static final class Gateway
    {
        private final StreamHub hub = new StreamHub();
        private final StreamPublisher publisher = new StreamPublisher(hub, () -> 0, ExecutionIds.REPORT);
        private final ReadModel model;
        private long nowNs;

        private Gateway(final ReadModel model)
        {
            this.model = model;
            publisher.onReady(model, nowNs);
            model.listen(publisher);
        }

        private Client subscribe(final Topic topic)
        {
            final Client client = new Client();
            hub.subscribe(new Subscription(topic, client, ""), ImmediateEventExecutor.INSTANCE);
            return client;
        }

        private Client subscribe(final long accountId)
        {
            return subscribe(hub.accountTopic(accountId, TimeUnit.MILLISECONDS, Dialect.IDEMPOTENT));
        }

        private void cycles(final int count)
        {
            for (int i = 0; i < count; i++)
            {
                publisher.onCycle(++nowNs);
            }
        }
    }

    private static final class Client implements Subscription.Reader
    {
        private final List<String> messages = new ArrayList<>();
        private long roomBytes = Long.MAX_VALUE;
        private boolean isLost;

        @Override
        public void onFrame(final ByteBuf frame)
        {
            final int headerLength = frame.getUnsignedByte(1) < 126 ? 2 : 4;
            messages.add(frame.skipBytes(headerLength).toString(StandardCharsets.UTF_8));
            frame.release();
        }

        @Override
        public long roomBytes()
        {
            return roomBytes;
        }

        @Override
        public void onFramesEnd()
        {
        }

        @Override
        public void onLoss()
        {
            isLost = true;
        }

        private List<JsonNode> reports()
        {
            return messages.stream().filter((message) -> message.contains("executionReport"))
                .map(StreamPublisherTest::parse).toList();
        }
    }

    private static JsonNode parse(final String message)
    {
        try
        {
            return JSON.readTree(message);
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(message, ex);
        }
    }

    static LongStream seeds()
    {
        return ModelWriterTest.seeds().limit(Long.getLong("model.seeds", 3));
    }

    /** The messages of every account. */
    private static Map<Long, Client> run(final RandomExchange exchange, final ReadModel model)
    {
        final Gateway gateway = new Gateway(model);
        final Map<Long, Client> clients = new TreeMap<>();
        final EventView view = new EventView();
        for (int eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            if (AccountCreatedDecoder.TEMPLATE_ID == view.wrap(exchange.event(eventSeq), 0).templateId())
            {
                clients.computeIfAbsent(view.account().accountId(), gateway::subscribe);
            }
            model.apply(exchange.event(eventSeq), 0);
            gateway.cycles(model.isAtCommandBoundary() ? 1 : 0);
        }
        gateway.cycles(1_000);
        return clients;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("system")
    void shouldEndEveryClosedOrderWithOneFinalReportWhateverHistoryIsKept(final long seed)
    {
        final RandomExchange exchange = new RandomExchange(seed, 4_000, 0, FeatureLevel.LATEST);
        final ReadModel model = new ReadModel(Integer.MAX_VALUE, Integer.MAX_VALUE);
        final Map<Long, Client> clients = run(exchange, model);
        final Map<Long, Client> withoutHistory = run(exchange, new ReadModel(0, 1));
        final Map<Long, List<JsonNode>> byOrder = new HashMap<>();
        clients.forEach((accountId, client) ->
        {
            assertEquals(client.messages, withoutHistory.get(accountId).messages, "seed " + seed);
            client.reports().forEach((report) ->
                byOrder.computeIfAbsent(report.get("i").asLong(), (id) -> new ArrayList<>()).add(report));
        });
        assertTrue(byOrder.size() > 100, "seed " + seed);
        byOrder.forEach((orderId, reports) ->
        {
            final OrderInfo order = model.order(orderId);
            final String where = "seed " + seed + ' ' + reports;
            final List<String> statuses = reports.stream().map((report) -> report.get("X").asString()).toList();
            final int last = statuses.size() - 1;
            assertEquals(OrderInfo.statusName(order.status(), order.closeReason()), statuses.get(last), where);
            assertTrue(statuses.subList(0, last).stream().noneMatch(FINAL::contains), where);
            if (OrderInfo.NONE == order.quantity())
            {
                assertEquals(1, reports.stream().map((report) -> report.get("q")).distinct().count(), where);
            }
        });
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldGiveEveryReportAHigherExecutionIdThanAnyBefore(final long seed)
    {
        final RandomExchange exchange = new RandomExchange(seed, 4_000, 0, FeatureLevel.LATEST);
        final Set<String> secondsOfAnEvent = new HashSet<>();
        for (final Client client : run(exchange, new ReadModel(0, 1)).values())
        {
            // Release 0.6.0 sent the event's sequence number.
            long last = exchange.eventCount();
            for (final JsonNode report : client.reports())
            {
                final long id = report.get("I").asLong();
                assertTrue(id > last && id < 1L << 53, "seed " + seed + ": after " + last + " comes " + report);
                if (id / 2 == last / 2)
                {
                    secondsOfAnEvent.add(report.get("x").asString());
                }
                last = id;
            }
        }
        assertEquals(Set.of("NEW", "TRADE"), secondsOfAnEvent, "seed " + seed + ": replacements and self-trades");
    }

    private void asks(final int count, final int priceStep)
    {
        script.reference().account(ALICE).account(BOB).account(CAROL);
        for (int i = 1; i <= count; i++)
        {
            script.limit(i, BOB, Side.SELL, TimeInForce.GTC, PRICE + (long)i * priceStep, 10, "s" + i);
        }
    }

    /** One order of Alice takes all asks. */
    private void sweep(final int count, final int priceStep)
    {
        script.more().limit(count + 1, ALICE, Side.BUY, TimeInForce.GTC, 2 * PRICE, 10L * count, "sweep");
        for (int i = 1; i <= count; i++)
        {
            (i < count ? script.more() : script)
                .trade(i, count + 1, ALICE, i, BOB, PRICE + (long)i * priceStep, 10, Side.BUY);
        }
    }

    /** The leaves quantity after the fill: what the budget buys at its price, or an overflow of older events. */
    @ParameterizedTest
    @ValueSource(longs = {20, -7, 0})
    void shouldReportTheLastFillAsFinalWhenTheBudgetBuysNoLotAtTheNextPrice(final long leavesQuantity)
    {
        asks(1, 0);
        final Client alice = gateway.subscribe(ALICE);
        script.more().accepted(
            2, ALICE, Side.BUY, OrderType.MARKET, TimeInForce.IOC, OrderInfo.NONE, OrderInfo.NONE, 30 * PRICE,
            30 * PRICE, "m");
        script.more().buyerLeaves(leavesQuantity).trade(1, 2, ALICE, 1, BOB, PRICE, 10, Side.BUY);
        assertTrue(gateway.model.account(ALICE).isOpen(2));
        script.closed(2, ALICE, Side.BUY, OrderStatus.FILLED, CloseReason.BUDGET_SPENT, 10, 10 * PRICE, 20 * PRICE);
        gateway.cycles(1);
        assertEquals(List.of("NEW NEW 0.000010", "TRADE FILLED 0.000010"), alice.reports().stream()
            .map((report) ->
                report.get("x").asString() + ' ' + report.get("X").asString() + ' ' + report.get("q").asString())
            .toList());
    }

    @Test
    @Tag("system")
    void shouldPublishAHugeOrderInBoundedStepsAndServeOthersMeanwhile()
    {
        final int fills = 80_000;
        asks(fills, 0);
        final Client alice = gateway.subscribe(ALICE);
        final Client carol = gateway.subscribe(CAROL);
        sweep(fills, 0);
        script.deposit(CAROL, EventScript.USDT, 5).deposit(ALICE, EventScript.USDT, 5);
        gateway.cycles(1);
        assertEquals(2, carol.messages.size());
        final int total = 1 + fills + 1 + 2;
        for (int before = 0; before < total; gateway.cycles(1))
        {
            final int step = alice.messages.size() - before;
            assertTrue(step > 0 && step <= 3 * StreamEventQueue.BATCH_MESSAGES, step + " messages after " + before);
            before += step;
        }
        assertEquals(total, alice.messages.size());
        for (int i = 1; i <= fills; i++)
        {
            assertTrue(alice.messages.get(i).contains(",\"t\":" + i + ','), alice.messages.get(i));
        }
        assertEquals("FILLED", parse(alice.messages.get(fills)).get("X").asString());
        assertEquals(
            5, usdt(alice.messages.get(total - 1)).subtract(usdt(alice.messages.get(total - 3))).unscaledValue()
            .intValue(), "a balance is that of its own command");
    }

    private static BigDecimal usdt(final String position)
    {
        final JsonNode balances = parse(position).get("B");
        return new BigDecimal(balances.get(balances.size() - 1).get("f").asString());
    }

    @Test
    void shouldPublishMoreAggregateTradesThanTheModelKeeps()
    {
        asks(6_000, 1);
        final Client client = gateway.subscribe(gateway.hub.topic("btcusdt@aggTrade", TimeUnit.MILLISECONDS));
        sweep(6_000, 1);
        gateway.cycles(200);
        assertEquals(
            LongStream.rangeClosed(1, 6_000).boxed().toList(),
            client.messages.stream().map((message) -> parse(message).get("a").asLong()).toList());
    }

    @Test
    void shouldWaitForAReaderWithoutRoomUntilTheTimeout()
    {
        asks(1_000, 0);
        final Client alice = gateway.subscribe(ALICE);
        alice.roomBytes = 0;
        sweep(1_000, 0);
        gateway.cycles(100);
        assertEquals(StreamEventQueue.BATCH_MESSAGES, alice.messages.size());
        gateway.nowNs += StreamEventQueue.STALL_TIMEOUT_NS;
        gateway.cycles(100);
        assertEquals(1_002, alice.messages.size());
    }

    @Test
    void shouldDisconnectTheReadersOfTheLongestBacklogAtTheLimit()
    {
        final Client alice = gateway.subscribe(ALICE);
        final Client bob = gateway.subscribe(BOB);
        final StreamEventQueue queue = new StreamEventQueue(gateway.hub, new Outbox(gateway.hub), 500);
        for (int i = 0; i < 700; i++)
        {
            queue.add(gateway.hub.accountTopics(i < 500 ? ALICE : BOB), (json, times) -> json.writeNullProperty("e"));
        }
        queue.onCommandEnd();
        IntStream.range(0, 10).forEach(queue::drain);
        assertTrue(alice.isLost);
        assertEquals(StreamEventQueue.BATCH_MESSAGES, alice.messages.size());
        assertFalse(bob.isLost);
        assertEquals(200, bob.messages.size());
    }

    @Test
    void shouldDisconnectReadersWhoSubscribedWhileTheModelWasCatchingUp()
    {
        final StreamHub hub = new StreamHub();
        final Client early = new Client();
        hub.subscribe(new Subscription(hub.accountTopic(ALICE, TimeUnit.MILLISECONDS, Dialect.IDEMPOTENT), early, ""),
            ImmediateEventExecutor.INSTANCE);

        new StreamPublisher(hub, () -> 0, ExecutionIds.REPORT).onReady(new ReadModel(), 0);

        assertTrue(early.isLost);
    }

    @Test
    void shouldDisconnectPresentAndLaterReadersWhenTheModelHasStopped()
    {
        final Client alice = gateway.subscribe(ALICE);
        gateway.publisher.onStopped(1);
        assertTrue(alice.isLost);
        final Client bob = gateway.subscribe(BOB);
        gateway.publisher.onStopped(TimeUnit.SECONDS.toNanos(1));
        assertTrue(bob.isLost);
    }
}
