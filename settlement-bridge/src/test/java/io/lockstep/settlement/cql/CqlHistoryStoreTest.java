package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.gateway.model.candle.EvictedCandlePage;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.RandomTraffic;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.WorkingOrders;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The gateway finds in a real Cassandra what the bridge has written: the same pages as from a read model that keeps
 * everything. Both have the documented permissions, and most reads pass through the ScyllaDB proxy. Skipped, with
 * the reason, where no Cassandra can be started.
 */
@Tag("system")
@Timeout(180)
class CqlHistoryStoreTest
{
    private static final int EVENTS = 6_000;
    private static final int QUERIES = Integer.getInteger("lockstep.queries", 60);
    private static final int EVERYTHING = 100_000;
    private static final String KEYSPACE = "looked_up";
    private static final int ROWS_AT_ONCE = 200;
    private static final long SUB_MILLISECOND_NS = 123_000;
    private static final ScyllaDialect SCYLLA = new ScyllaDialect(ScyllaDialect.Release.V2026_2);

    @TempDir
    private static Path directory;
    private static SecuredStore store;
    private static ScyllaProxy proxy;
    private static long pendingTrailingListId;
    private static List<SettlementEvent> events;
    private static boolean isLongAccountWritten;
    private static final ReadModel MODEL = new ReadModel(EVERYTHING, EVERYTHING);

    @BeforeAll
    static void store() throws Exception
    {
        store = SecuredStore.get();
        proxy = store.proxy(SCYLLA);
        final EventStreamFixture stream = RandomTraffic.withTimeOffset(11, EVENTS, SUB_MILLISECOND_NS);
        pendingTrailingListId = WorkingOrders.oto(stream, 1001, 10, 5_000_000, 4_000_000, 250);
        events = stream.more().cancel(pendingTrailingListId).cancel(pendingTrailingListId + 1).events();
        events.forEach((event) -> MODEL.apply(event.buffer(), 0));
        store.createKeyspace(KEYSPACE);
        write(configuration(KEYSPACE), 0, 0, events.size());
    }

    private static void write(
        final SettlementConfiguration configuration, final int held, final int from, final int until)
        throws InterruptedException
    {
        try (CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test"))
        {
            assertEquals(held, sink.open().eventSeq());
            for (int i = from; i < until; i += 500)
            {
                sink.write(events.subList(i, Math.min(i + 500, until)));
            }
        }
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(proxy);
        assertEquals(List.of(), SCYLLA.queries().stream().filter((query) -> query.contains("FILTERING")).toList());
    }

    static CqlHistoryStore open(final SettlementConfiguration configuration)
    {
        return new CqlHistoryStore(
            () -> List.of(configuration.cqlContacts()), "datacenter1", configuration.cqlKeyspace(),
            configuration.cqlAccess(), SystemNanoClock.INSTANCE);
    }

    private static CqlHistoryStore open()
    {
        return open(store.through(proxy, SecuredStore.GATEWAY, KEYSPACE));
    }

    private static CqlHistoryStore open(final String keyspace)
    {
        return open(store.direct(SecuredStore.GATEWAY, keyspace));
    }

    private static SettlementConfiguration configuration(final String keyspace, final String... keysAndValues)
    {
        return store.direct(SecuredStore.BRIDGE, keyspace, keysAndValues);
    }

    /** Both the bridge and the gateway; all other tests here have the password and trust the certificate. */
    @Test
    void shouldSayWhyTheStoreLetsNobodyIn() throws Exception
    {
        final SettlementConfiguration guess = configuration(
            KEYSPACE, "cql.key.file", Files.writeString(directory.resolve("guess.key"), "bridge:guess").toString());
        final String refusal =
            assertThrows(IllegalStateException.class, () -> CqlSessions.open(guess).close()).getMessage();
        assertTrue(refusal.contains("and/or password are incorrect"), refusal);
        try (CqlHistoryStore history = open(guess))
        {
            assertFalse(history.isThere());
        }
        final SettlementConfiguration mistrust = configuration(
            KEYSPACE, "cql.tls.ca.file", TestCertificate.create(directory, "stranger").pemFile().toString());
        final String reason =
            assertThrows(IllegalStateException.class, () -> CqlSessions.open(mistrust).close()).getMessage();
        assertTrue(reason.contains("certification path"), reason);
    }

    private static Dropped everything()
    {
        return everything(MODEL);
    }

    private static Dropped everything(final ReadModel model)
    {
        return new Dropped(model.chainId(), model.eventSeq(), model.clusterTimeNs());
    }

    private static HistoryQuery random(final Random random, final boolean isOfOrders)
    {
        final long beginNs = 1_765_315_724_848_000_000L;
        final long spanNs = MODEL.clusterTimeNs() - beginNs;
        final boolean isByTime = isOfOrders && random.nextBoolean();
        final long startNs = random.nextBoolean() ? -1 : beginNs + (long)(random.nextDouble() * spanNs);
        return new HistoryQuery(
            random.nextBoolean() ? 1 : HistoryQuery.EVERYWHERE,
            !isOfOrders && 0 == random.nextInt(4) ? 1 + random.nextInt(2_000) : HistoryQuery.ANY_ORDER,
            isByTime || random.nextBoolean() ? -1 : random.nextInt(1_500),
            isOfOrders && !isByTime ? -1 : startNs,
            random.nextBoolean() ? Long.MAX_VALUE : startNs + (long)(random.nextDouble() * spanNs),
            isByTime, random.nextBoolean(), 1 + random.nextInt(40));
    }

    @Test
    void shouldFindTheSameTradesAsAModelThatKeepsAll()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (int i = 0; i < QUERIES; i++)
            {
                final long accountId = 1001 + random.nextInt(8);
                final HistoryQuery query = random(random, false);
                final List<AccountTrade> expected = MODEL.account(accountId).trades(query).entries();
                assertEquals(expected, history.trades(accountId, query, everything()),
                    () -> "seed " + seed + ", account " + accountId + ", " + query);
                found += expected.size();
            }
        }
        assertTrue(found > QUERIES, "seed " + seed + " finds only " + found);
    }

    @Test
    void shouldHaveTheTrailAndTheRejectsOfAModelThatKeepsAll()
    {
        final List<AuditEvent> trail = MODEL.recentEvents().auditEvents().entries();
        final List<RejectedCommand> rejects = MODEL.recentEvents().rejects().entries();
        final long accountId = rejects.get(0).accountId();
        final Set<Long> commands = trail.stream().filter((event) -> accountId == event.accountId())
            .map(AuditEvent::commandSeq).collect(Collectors.toSet());
        final Function<AuditEvent, String> text = (event) -> HexFormat.of().formatHex(event.bytes());
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            assertEquals(new TrailCoverage(1, MODEL.eventSeq()), history.trailCoverage(MODEL.chainId()));
            assertEquals(
                rejects.stream().filter((reject) -> accountId == reject.accountId()).toList(),
                oldestFirst(history.rejects(accountId, MODEL.eventSeq())).toList());
            assertEquals(
                trail.stream().map(text).toList(),
                oldestFirst(history.auditEvents(0, MODEL.eventSeq(), Long.MAX_VALUE)).map(text).toList());
            assertEquals(
                trail.stream().filter((event) -> commands.contains(event.commandSeq())).map(text).toList(),
                oldestFirst(history.auditEvents(accountId, MODEL.eventSeq(), Long.MAX_VALUE)).map(text).toList());
            final AuditEvent middle = trail.get(trail.size() / 2);
            final long foundSeq = history.auditEvents(0, MODEL.eventSeq(), middle.timeNs()).next().eventSeq();
            assertTrue(foundSeq >= middle.eventSeq() && foundSeq <= middle.eventSeq() + 1_100, "event " + foundSeq);
        }
    }

    static <T> Stream<T> oldestFirst(final Iterator<T> newestFirst)
    {
        final Deque<T> all = new ArrayDeque<>();
        newestFirst.forEachRemaining(all::addFirst);
        return all.stream();
    }

    @Test
    void shouldFindAnOrderWithoutItsMarketAndListItsMoves()
    {
        final EventView view = new EventView();
        final Map<Long, List<Long>> pricesByOrder = new TreeMap<>();
        events.stream().filter((event) -> OrderMovedDecoder.TEMPLATE_ID == view.wrap(event.buffer(), 0).templateId())
            .forEach((event) -> pricesByOrder.computeIfAbsent(view.moved().orderId(), (id) -> new ArrayList<>())
            .add(view.moved().price()));
        assertTrue(pricesByOrder.size() > 10);
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            pricesByOrder.keySet().stream().limit(10).map(MODEL::order).forEach((order) ->
            {
                assertEquals(pricesByOrder.get(order.orderId()), history.changesOf(order, everything()).stream()
                    .filter((change) -> OrderChangeRecord.Kind.MOVED == change.kind())
                    .map(OrderChangeRecord::price).toList());
                assertEquals(order.orderId(), history.order(
                    order.accountId(), HistoryQuery.EVERYWHERE, order.clientOrderId(), everything()).orderId());
            });
        }
    }

    /** Every field that an answer can have. */
    static String comparable(final OrderInfo order)
    {
        return OrderReport.of(order) + ", trailing since " + order.trailingTimeNs();
    }

    @Test
    void shouldKeepEveryFieldOfEveryClosedOrder()
    {
        final List<OrderInfo> closed = MODEL.account(1001).orders(HistoryQuery.newest(1, EVERYTHING)).entries()
            .stream().filter((order) -> !((OrderView)order).isOpen()).toList();
        final OrderInfo trailing =
            closed.stream().filter((order) -> OrderInfo.NONE != order.trailingTimeNs()).findFirst().orElseThrow();
        final OrderInfo pending = MODEL.account(1001).order(pendingTrailingListId + 1);
        assertEquals(250, pending.trailingDelta());
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            assertEquals(
                closed.stream().map(CqlHistoryStoreTest::comparable).toList(),
                history.orders(1001, HistoryQuery.newest(1, EVERYTHING), everything()).stream()
                    .map(CqlHistoryStoreTest::comparable).toList());
            for (final OrderInfo order : List.of(trailing, pending))
            {
                assertEquals(comparable(order), comparable(history.closedOrder(order.orderId(), MODEL.chainId())));
                assertEquals(
                    comparable(order), comparable(history.order(1001, 1, order.clientOrderId(), everything())));
            }
        }
    }

    /** The gateway is upgraded before the bridge, which then migrates the tables that the release created. */
    @Test
    void shouldMigrateTheOrdersOfAReleasedStore() throws Exception
    {
        final String keyspace = "released";
        final List<SettlementEvent> some = events.subList(0, 300);
        final ReadModel model = new ReadModel(EVERYTHING, EVERYTHING);
        some.forEach((event) -> model.apply(event.buffer(), 0));
        store.createKeyspace(keyspace);
        ReleasedStore.fill(store, "bb08123", keyspace, some);
        final OrderInfo trailing = LongStream.rangeClosed(1001, 1008).boxed()
            .flatMap((id) -> model.account(id).orders(HistoryQuery.newest(1, EVERYTHING)).entries().stream())
            .filter((order) -> 0 != order.trailingDelta()).findFirst().orElseThrow();
        try (CqlHistoryStore history = open(keyspace))
        {
            assertTrue(history.isThere());
            final OrderInfo old = history.closedOrder(trailing.orderId(), model.chainId());
            assertEquals(SelfTradePrevention.NULL_VAL, old.selfTradePrevention());
            assertEquals(trailing.stopPrice(), old.stopPrice());
            assertEquals(trailing.trailingTimeNs() - SUB_MILLISECOND_NS, old.trailingTimeNs());

            try (CqlSink sink = new CqlSink(store.through(proxy, SecuredStore.BRIDGE, keyspace), new SinkStatus(), "b"))
            {
                sink.open();
                assertEquals(comparable(old), comparable(history.closedOrder(trailing.orderId(), model.chainId())));
                assertTrue(CqlSchema.addedColumns(store.admin(), keyspace).containsAll(List.of(
                    "orders.self_trade_prevention", "orders.chain_filled_quantity", "trailing_stops.updated_at_ns")));
                // An operator's reset writes the events again.
                sink.write(some);
            }
            assertEquals(comparable(trailing), comparable(history.closedOrder(trailing.orderId(), model.chainId())));
        }
        assertEquals(Set.of(), CqlSchema.addedColumns(store.admin(), KEYSPACE));
    }

    /** A bridge of release 0.6.0 has stored an order of feature level 8, with the tags that stand for its chain. */
    @Test
    void shouldAddTheColumnsOfOrderFieldsToAStoreOfTheLastRelease() throws Exception
    {
        final String keyspace = "last_release";
        final EventStreamFixture stream = new EventStreamFixture().begin().account(1001);
        stream.transfer(1001, EventStreamFixture.BTC, 1_000_000, "funds");
        WorkingOrders.chain(stream, 1001, 7);
        final long orderId = stream.order(1001, Side.SELL, 105, 10);
        final List<SettlementEvent> some =
            stream.reduce(orderId, 3, CloseReason.SELF_TRADE).cancel(orderId).reject(1001).events();
        final long chainId = some.get(0).chainId();
        store.createKeyspace(keyspace);
        ReleasedStore.fill(store, "e7cff65d", keyspace, some);
        try (CqlHistoryStore history = open(keyspace);
            CqlSink sink = new CqlSink(store.through(proxy, SecuredStore.BRIDGE, keyspace), new SinkStatus(), "b"))
        {
            assertTrue(history.isThere());
            assertEquals(
                new OrderFieldValues().setShortForm(7, -1000, 0, 0),
                history.closedOrder(orderId, chainId).extras().fields());
            assertFalse(history.rejects(1001, some.size()).hasNext());

            sink.open();
            assertTrue(CqlSchema.addedColumns(store.admin(), keyspace).contains("orders.chain_filled_quantity"));
            sink.write(some);

            assertEquals(
                new OrderFieldValues().set(OrderField.CHAIN_FILLED_QUANTITY, 7),
                history.closedOrder(orderId, chainId).extras().fields());
            assertEquals(3, history.closedOrder(orderId, chainId).preventedQuantity());
            assertEquals("refused", history.rejects(1001, some.size()).next().requestId());
        }
        assertEquals(-1000, store.admin().execute("SELECT strategy_type FROM " + keyspace + ".orders").one().getInt(0),
            "readers of the release find the chain in the tags");
    }

    @Test
    void shouldResolveTheStoreAgainWhenAllItsAddressesHaveChanged() throws Exception
    {
        final HistoryQuery query = HistoryQuery.newest(1, 10);
        final List<AccountTrade> expected = MODEL.account(1001).trades(query).entries();
        final ScyllaProxy before = store.proxy(SCYLLA);
        final AtomicReference<ScyllaProxy> resolved = new AtomicReference<>(before);
        try (CqlHistoryStore history = new CqlHistoryStore(
            () -> List.of(resolved.get().address()), "datacenter1", KEYSPACE,
            store.through(before, SecuredStore.GATEWAY, KEYSPACE).cqlAccess(), SystemNanoClock.INSTANCE))
        {
            assertTrue(history.isThere());
            assertEquals(expected, history.trades(1001, query, everything()));
            before.close();
            assertEquals(
                503, assertThrows(ApiException.class, () -> history.trades(1001, query, everything())).httpStatus());
            assertTrue(history.isThere());
            resolved.set(proxy);
            await().atMost(60, TimeUnit.SECONDS).ignoreException(ApiException.class)
                .untilAsserted(() -> assertEquals(expected, history.trades(1001, query, everything())));
        }
    }

    @Test
    void shouldFindFewFillsOfOneMarketBehindManyOfAnother()
    {
        final long accountId = 9_001;
        writeTrades(accountId, 2_005);
        for (int seq = 1; seq <= 5; seq++)
        {
            store.run("UPDATE " + KEYSPACE + ".user_trades SET instrument_id = 2 WHERE user_id = " + accountId +
                " AND bucket = 0 AND account_seq = " + seq);
        }
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L), history.trades(accountId, HistoryQuery.newest(2, 10), everything())
                .stream().map((trade) -> trade.trade().tradeId()).toList());
        }
    }

    @Test
    void shouldFindTheSameOrdersAsAModelThatKeepsAll()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (int i = 0; i < QUERIES; i++)
            {
                final long accountId = 1001 + random.nextInt(8);
                final HistoryQuery drawn = random(random, true);
                final HistoryQuery query = drawn.isByTime() && 0 == i % 2 ? drawn.byCreation() : drawn;
                final HistoryQuery unlimited = new HistoryQuery(
                    query.instrumentId(), query.orderId(), query.fromId(), query.startNs(), query.endNs(),
                    query.isByTime(), query.isOldestFirst(), EVERYTHING, query.isByCreation());
                final List<String> ended = MODEL.account(accountId).orders(unlimited).entries().stream()
                    .filter((order) -> OrderStatus.FILLED == order.status() || OrderStatus.CANCELED == order.status() ||
                        OrderStatus.EXPIRED == order.status()).map(CqlHistoryStoreTest::comparable).toList();
                final int size = Math.min(query.limit(), ended.size());
                final List<String> expected = query.isOldestFirst() ?
                    ended.subList(0, size) : ended.subList(ended.size() - size, ended.size());
                assertEquals(
                    String.join("\n", expected), String.join("\n", history.orders(accountId, query, everything())
                    .stream().map(CqlHistoryStoreTest::comparable).toList()),
                    () -> "seed " + seed + ", account " + accountId + ", " + query);
                found += size;
            }
        }
        assertTrue(found > QUERIES, "seed " + seed + " finds only " + found);
    }

    static String comparable(final OrderListView list)
    {
        return list.orderListId() + " of " + list.accountId() + " in " + list.instrumentId() + ' ' +
            list.contingencyType() + ' ' + list.clientListId() + ' ' + list.statusName() + " from " +
            list.createTimeNs() + " to " + list.updateTimeNs() +
            list.orders().stream().map(CqlHistoryStoreTest::comparable).toList();
    }

    /** Also those that had ended when half of the events had come. */
    @Test
    @Tag("slow")
    void shouldFindTheSameOrderListsAsAModelThatKeepsAll()
    {
        final ReadModel half = new ReadModel(EVERYTHING, EVERYTHING);
        events.subList(0, EVENTS / 2).forEach((event) -> half.apply(event.buffer(), 0));
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (int i = 0; i < QUERIES; i++)
            {
                final long accountId = 1001 + random.nextInt(8);
                final HistoryQuery any = random(random, false);
                final HistoryQuery query = new HistoryQuery(
                    HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, any.fromId(), any.startNs(), any.endNs(), false,
                    any.isOldestFirst(), any.limit());
                final ReadModel model = random.nextBoolean() ? MODEL : half;
                final List<String> ended = model.orderLists().lists(accountId, (list) ->
                    list.isDone() && query.isWanted(list.orderListId(), list.createTimeNs()))
                    .stream().map(CqlHistoryStoreTest::comparable).toList();
                final int size = Math.min(query.limit(), ended.size());
                final List<String> expected = query.isOldestFirst() ?
                    ended.subList(0, size) : ended.subList(ended.size() - size, ended.size());
                final List<String> actual = history.orderLists(accountId, query, everything(model)).stream()
                    .map(CqlHistoryStoreTest::comparable).toList();
                assertEquals(String.join("\n", expected), String.join("\n", actual),
                    () -> "seed " + seed + ", account " + accountId + ", until " + model.eventSeq() + ", " + query);
                found += size;
            }
        }
        assertTrue(found > QUERIES, "seed " + seed + " finds only " + found);
    }

    @Test
    @Tag("slow")
    void shouldFindOneOrderListByEitherId()
    {
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            final List<OrderListView> lists = MODEL.orderLists().lists(1001, OrderListView::isDone);
            assertTrue(lists.size() > 10, "lists: " + lists.size());
            for (final OrderListView list : lists)
            {
                final long listId = list.orderListId();
                final String expected = comparable(list);
                assertEquals(expected, comparable(history.orderList(1001, listId, null, everything())));
                assertEquals(expected, comparable(
                    history.orderList(1001, OrderInfo.NONE, list.clientListId(), everything())));
                assertNull(history.orderList(1002, listId, null, everything()));
                assertNull(history.orderList(1001, listId + 1, null, everything()));
            }
            assertNull(history.orderList(1001, OrderInfo.NONE, "nobody's", everything()));
        }
    }

    /** What it has, beside what it has in pages of whatever size. */
    @Test
    @Tag("slow")
    void shouldFindTheSameMarketTradesAsAModelThatKeepsAll()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            final long lastTradeId = MODEL.book(1).trades(1).get(0).tradeId();
            for (int i = 0; i < QUERIES; i++)
            {
                final HistoryQuery any = random(random, false);
                final HistoryQuery query = new HistoryQuery(
                    1, HistoryQuery.ANY_ORDER, any.fromId(), any.startNs(), any.endNs(), false, any.isOldestFirst(),
                    any.limit());
                final List<TradeView> expected = MODEL.book(1).trades(query).entries();
                assertEquals(expected, history.marketTrades(query, MODEL.chainId(), lastTradeId),
                    () -> "seed " + seed + ", " + query);
                assertEquals(
                    MODEL.book(1).aggregateTrades().page(query).entries(),
                    history.aggregateTrades(query, MODEL.chainId(), lastTradeId), () -> "seed " + seed + ", " + query);
                found += expected.size();
            }
        }
        assertTrue(found > QUERIES, "seed " + seed + " finds only " + found);
    }

    @ParameterizedTest
    @EnumSource(CandleInterval.class)
    @Tag("slow")
    void shouldFindTheSameCandlesAsAModelThatKeepsAll(final CandleInterval interval)
    {
        final Candles candles = MODEL.book(1).candles();
        final long endMs = candles.lastTradeMs();
        final long firstMs = candles.oldest(CandleInterval.SECOND_1, 0, 0, endMs, 1).candles().get(0).openTimeMs();
        final long partMs = Map.of("1s", 1_000L, "30m", 900_000L, "4h", 3_600_000L, "1w", 86_400_000L)
            .getOrDefault(interval.code(), 60_000L);
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (final long startMs : List.of(0L, interval.beginOf((firstMs + endMs) / 2, 0)))
            {
                final List<Candle> expected = candles.oldest(interval, 0, startMs, endMs, 50).candles();
                assertFalse(expected.isEmpty());
                assertEquals(expected, new EvictedCandlePage(
                    interval, 0, startMs, interval.beginOf(endMs, 0), 50, partMs, (endMs / partMs + 1) * partMs,
                    List.of(), 0, null).complete(history, 1, MODEL.chainId(), MODEL.book(1).lastTradeId()));
            }
        }
    }

    @Test
    void shouldFindTheSameDepositsAndWithdrawalsAsAModelThatKeepsAll()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (int i = 0; i < QUERIES; i++)
            {
                final long accountId = 1001 + random.nextInt(8);
                final boolean isDeposit = random.nextBoolean();
                final HistoryQuery any = random(random, false);
                final HistoryQuery query = new HistoryQuery(
                    HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, 0, any.startNs(), any.endNs(), true, false,
                    any.limit());
                final int state = random.nextInt(MoneyMovement.State.values().length + 1);
                final Predicate<MoneyMovement> filter = (movement) ->
                    MoneyMovement.State.values().length == state || state == movement.state().ordinal();
                final List<MoneyMovement> expected =
                    MODEL.account(accountId).money().movements(isDeposit, query, filter).entries();
                assertEquals(expected, history.movements(accountId, isDeposit, query, filter, everything()),
                    () -> "seed " + seed + ", account " + accountId + ", deposits " + isDeposit + ", " + query);
                found += expected.size();
            }
        }
        assertTrue(found > QUERIES / 10, "seed " + seed + " finds only " + found);
    }

    @Test
    void shouldFindTheSameTransfersAsAModelThatKeepsAll()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        int found = 0;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            for (int i = 0; i < QUERIES / 5; i++)
            {
                final long accountId = 1001 + random.nextInt(8);
                final int assetId = random.nextInt(3);
                final HistoryQuery any = random(random, false);
                final HistoryQuery query = new HistoryQuery(
                    HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, 0, any.startNs(), any.endNs(), true, false,
                    any.limit());
                final Predicate<MoneyMovement> filter = (movement) -> 0 == assetId || assetId == movement.assetId();
                final List<MoneyMovement> expected =
                    MODEL.account(accountId).money().internalMovements(query, filter).entries();
                assertEquals(expected, history.internalMovements(accountId, assetId, query, filter, everything()),
                    () -> "seed " + seed + ", account " + accountId + ", " + query);
                found += expected.size();
            }
        }
        assertTrue(found > 10, "seed " + seed + " finds only " + found);
    }

    @Test
    void shouldFindOrdersByTheIdsThatTheirAccountsGaveThem()
    {
        final long accountId = 1001;
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            final Map<String, Long> newest = new TreeMap<>();
            MODEL.account(accountId).orders(HistoryQuery.newest(1, EVERYTHING)).entries()
                .forEach((order) -> newest.put(order.clientOrderId(), order.orderId()));
            assertTrue(newest.size() > 20, "orders: " + newest.size());
            newest.entrySet().stream().limit(50).forEach((name) -> assertEquals(
                name.getValue(), history.order(accountId, 1, name.getKey(), everything()).orderId()));
            assertNull(history.order(accountId, 2, newest.keySet().iterator().next(), everything()));
            assertNull(history.order(accountId, 1, "nobody's", everything()));
        }
    }

    private static void change(final CqlSession session, final String statement)
    {
        session.execute(SimpleStatement.newInstance(statement).setTimeout(CqlSessions.DDL_TIMEOUT));
    }

    /** The first half was written by a release that did not know the tables. */
    @Test
    @Tag("slow")
    void shouldSayWhereTheHistoryOfAnUpgradedStoreBegins() throws Exception
    {
        final String keyspace = "upgraded";
        final SettlementConfiguration configuration = configuration(keyspace);
        final int half = EVENTS / 2;
        store.createKeyspace(keyspace);
        write(configuration, 0, 0, half);
        try (CqlSession session = CqlSessions.open(configuration))
        {
            for (final String table : List.of("history_progress", "market_trades", "money_movements",
                "withdrawal_ends", "orders_by_client_id", "filled_buckets"))
            {
                change(session, "DROP TABLE " + keyspace + '.' + table);
            }
            ReleasedStore.forgetWitnesses(session, keyspace);
        }
        write(configuration, half, half, events.size());
        final long lastTradeId = MODEL.book(1).trades(1).get(0).tradeId();
        final HistoryQuery oldest = new HistoryQuery(
            1, HistoryQuery.ANY_ORDER, 0, -1, Long.MAX_VALUE, false, true, 10);
        final OrderInfo firstOrder = MODEL.account(1001).orders(oldest).entries().get(0);
        try (CqlHistoryStore history = open(keyspace))
        {
            assertTrue(history.isThere());
            final HistoryQuery newest = HistoryQuery.newest(1, 10);
            assertEquals(
                MODEL.book(1).trades(newest).entries(), history.marketTrades(newest, MODEL.chainId(), lastTradeId));
            assertEquals(-1127, assertThrows(
                ApiException.class, () -> history.marketTrades(oldest, MODEL.chainId(), lastTradeId)).code());
            assertThrows(ApiException.class, () -> history.marketTrades(
                HistoryQuery.newest(1, EVERYTHING), MODEL.chainId(), lastTradeId));
            assertThrows(ApiException.class, () -> history.movements(
                1001, true, HistoryQuery.newest(HistoryQuery.EVERYWHERE, EVERYTHING), (any) -> true, everything()));
            assertEquals(firstOrder.orderId(),
                history.order(1001, 1, firstOrder.clientOrderId(), everything()).orderId());
        }

        // What an operator's reset does.
        write(configuration, events.size(), 0, events.size());
        try (CqlHistoryStore history = open(keyspace))
        {
            assertTrue(history.isThere());
            assertEquals(
                MODEL.book(1).trades(oldest).entries(), history.marketTrades(oldest, MODEL.chainId(), lastTradeId));
        }
    }

    /** More events than share a partition, a trade each millisecond. */
    private static void writeTrades(final long accountId, final int trades)
    {
        try (CqlSession session = CqlSessions.open(configuration(KEYSPACE)))
        {
            final PreparedStatement insert = session.prepare(
                "INSERT INTO " + KEYSPACE + ".user_trades (user_id, bucket, account_seq, trade_id, output_sequence, " +
                "instrument_id, role, is_maker, order_id, price, quantity, quote_amount, fee, fee_asset_id, " +
                "settled_at) VALUES (?, ?, ?, ?, 1, 1, 0, true, 1, 1, 1, 1, 0, 2, ?)");
            for (long begin = 0; begin <= trades; begin += ROWS_AT_ONCE)
            {
                final BatchStatementBuilder rows = BatchStatement.builder(BatchType.UNLOGGED);
                for (long seq = Math.max(1, begin); seq < begin + ROWS_AT_ONCE && seq <= trades; seq++)
                {
                    rows.addStatement(insert.bind(accountId, seq / 100_000, seq, seq, Instant.ofEpochMilli(seq)));
                }
                session.execute(rows.build());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 99980, true", "99990, 0, true", "0, 100015, false", "99000, 99995, false", "1, 1, true"})
    @Tag("slow")
    void shouldReadAcrossPartitions(final long startMs, final long endMs, final boolean isOldestFirst)
    {
        final long accountId = 9_000;
        final int trades = 100_020;
        if (!isLongAccountWritten)
        {
            writeTrades(accountId, trades);
            isLongAccountWritten = true;
        }
        final int limit = 25;
        final long first = Math.max(1, startMs);
        final long last = 0 == endMs ? trades : endMs;
        final List<Long> expected = LongStream.rangeClosed(
            isOldestFirst ? first : Math.max(first, last - limit + 1),
            isOldestFirst ? Math.min(last, first + limit - 1) : last).boxed().toList();
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            final HistoryQuery query = new HistoryQuery(
                1, HistoryQuery.ANY_ORDER, 0, TimeUnit.MILLISECONDS.toNanos(startMs),
                0 == endMs ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(endMs), false, isOldestFirst, limit);
            assertEquals(expected, history.trades(accountId, query, everything()).stream()
                .map((trade) -> trade.trade().tradeId()).toList());
        }
    }

    @Test
    void shouldRefuseWhatTheStoreDoesNotHaveYet()
    {
        final HistoryQuery query = HistoryQuery.newest(1, 10);
        try (CqlHistoryStore history = open())
        {
            assertTrue(history.isThere());
            final Dropped ahead = new Dropped(MODEL.chainId(), MODEL.eventSeq() + 1, MODEL.clusterTimeNs());
            assertEquals(503, assertThrows(ApiException.class, () -> history.trades(1001, query, ahead)).httpStatus());
            final Dropped foreign = new Dropped(MODEL.chainId() + 1, 1, MODEL.clusterTimeNs());
            assertEquals(
                503, assertThrows(ApiException.class, () -> history.orders(1001, query, foreign)).httpStatus());
        }
    }
}
