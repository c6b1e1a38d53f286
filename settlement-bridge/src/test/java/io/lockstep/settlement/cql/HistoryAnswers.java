package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static io.lockstep.settlement.cql.CqlHistoryStoreTest.comparable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Asks a store random queries of every kind that a layout answers. Equal seeds give equal queries. */
final class HistoryAnswers
{
    private final Map<String, String> answers = new LinkedHashMap<>();
    private final Set<String> answeredKinds = new TreeSet<>();
    private final EventKeys keys = new EventKeys();
    private final List<SettlementEvent> events;
    private final HistoryStore history;
    private final Random random;

    HistoryAnswers(final HistoryStore history, final List<SettlementEvent> events, final long seed, final int rounds)
    {
        this.events = events;
        this.history = history;
        random = new Random(seed);
        assertTrue(history.isThere());
        for (int round = 0; round < rounds; round++)
        {
            final SettlementEvent last = random.nextBoolean() ? events.getLast() : any((event) -> true);
            final Dropped dropped = new Dropped(last.chainId(), last.eventSeq(), keys.wrap(last.bytes()).timeNs());
            askForPages(dropped);
            askForOrder(dropped);
            askForLists(dropped);
            askForMoney(dropped);
        }
    }

    /** Returns the events with times that span many windows. Some commands share a time. */
    static List<SettlementEvent> spread(final List<byte[]> events, final long seed)
    {
        final Random random = new Random(seed);
        final EventView view = new EventView();
        final EventStreamFixture stream =
            new EventStreamFixture(view.wrap(new UnsafeBuffer(events.get(0)), 0).genesis().chainId());
        // Five minutes before a month ends.
        long timeNs = Instant.parse("2025-11-30T23:55:00Z").getEpochSecond() * 1_000_000_000;
        for (final byte[] event : events)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(event.clone());
            timeNs += 0 != view.wrap(copy, 0).header().indexInCommand() || 0 == random.nextInt(4) ?
                0 : random.nextInt(600_000_000);
            new EventHeaderEncoder().wrap(copy, MessageHeaderEncoder.ENCODED_LENGTH).clusterTimeNs(timeNs);
            stream.append(copy.byteArray());
        }
        return stream.events();
    }

    /** Returns the events with every account's sequence numbers multiplied, so that they reach later buckets. */
    static List<SettlementEvent> ofBusyAccounts(final List<SettlementEvent> events)
    {
        final Map<Integer, List<Integer>> offsets = Map.of(
            OrderAcceptedDecoder.TEMPLATE_ID, List.of(OrderAcceptedDecoder.accountSeqEncodingOffset()),
            OrderPendingDecoder.TEMPLATE_ID, List.of(OrderPendingDecoder.accountSeqEncodingOffset()),
            OrderTriggeredDecoder.TEMPLATE_ID, List.of(OrderTriggeredDecoder.accountSeqEncodingOffset()),
            OrderReducedDecoder.TEMPLATE_ID, List.of(OrderReducedDecoder.accountSeqEncodingOffset()),
            OrderMovedDecoder.TEMPLATE_ID, List.of(OrderMovedDecoder.accountSeqEncodingOffset()),
            OrderReplacedDecoder.TEMPLATE_ID, List.of(OrderReplacedDecoder.accountSeqEncodingOffset()),
            OrderClosedDecoder.TEMPLATE_ID, List.of(OrderClosedDecoder.accountSeqEncodingOffset()),
            TradeDecoder.TEMPLATE_ID,
            List.of(TradeDecoder.buyerAccountSeqEncodingOffset(), TradeDecoder.sellerAccountSeqEncodingOffset()));
        final EventStreamFixture stream = new EventStreamFixture(events.get(0).chainId());
        for (final SettlementEvent event : events)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(event.bytes().clone());
            for (final int offset : offsets.getOrDefault(new EventView().wrap(copy, 0).templateId(), List.of()))
            {
                final long accountSeq = copy.getLong(MessageHeaderEncoder.ENCODED_LENGTH + offset);
                // Every 60 reports begin an era.
                copy.putLong(MessageHeaderEncoder.ENCODED_LENGTH + offset,
                    accountSeq * 5_000 + accountSeq / 60 * 50_000_000);
            }
            stream.append(copy.byteArray());
        }
        return stream.events();
    }

    /** Leaves {@link #keys} on the event. */
    private SettlementEvent any(final Predicate<EventKeys> filter)
    {
        final int first = random.nextInt(events.size());
        return IntStream.range(0, events.size()).mapToObj((i) -> events.get((first + i) % events.size()))
            .filter((event) -> filter.test(keys.wrap(event.bytes()))).findFirst().orElseThrow();
    }

    private long anyTimeNs()
    {
        any((event) -> true);
        return keys.timeNs() + (random.nextInt(3) - 1) * random.nextInt(2_000);
    }

    private HistoryQuery query(final int instrumentId, final long orderId, final long id, final boolean isByTime)
    {
        final long[] times = LongStream.of(anyTimeNs(), anyTimeNs()).sorted().toArray();
        return new HistoryQuery(
            instrumentId, orderId, 0 == random.nextInt(3) ? id + random.nextInt(2) : 0,
            0 == random.nextInt(3) ? times[0] : 0, 0 == random.nextInt(3) ? times[1] : Long.MAX_VALUE, isByTime,
            random.nextBoolean(), 1 + random.nextInt(random.nextBoolean() ? 10 : 300));
    }

    private void askForPages(final Dropped dropped)
    {
        any(EventKeys::isTrade);
        final int side = random.nextInt(EventKeys.SIDES);
        final long accountId = keys.accountId(side);
        final long orderId = keys.orderId(side);
        final long tradeId = keys.view().trade().tradeId();
        final int instrumentId = keys.instrumentId();
        final int market = random.nextBoolean() ? instrumentId : HistoryQuery.EVERYWHERE;

        final HistoryQuery fills = query(market, 0 == random.nextInt(4) ? orderId : 0, tradeId, false);
        note("fills", List.of(accountId, fills, dropped), history.trades(accountId, fills, dropped));
        final HistoryQuery drawn = query(market, 0, orderId, random.nextBoolean());
        final HistoryQuery orders = 0 == random.nextInt(3) ? drawn.byCreation() : drawn;
        note("orders", List.of(accountId, orders, dropped), history.orders(accountId, orders, dropped));

        final HistoryQuery trades = query(instrumentId, 0, tradeId, false);
        any(EventKeys::isTrade);
        final long lastId = keys.view().trade().tradeId();
        note("market", List.of(trades, lastId), history.marketTrades(trades, dropped.chainId(), lastId));
        note("aggregates", List.of(trades, lastId), history.aggregateTrades(trades, dropped.chainId(), lastId));
    }

    private void askForOrder(final Dropped dropped)
    {
        final List<Integer> changes = List.of(OrderAcceptedDecoder.TEMPLATE_ID, OrderMovedDecoder.TEMPLATE_ID,
            OrderReducedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID, OrderReplacedDecoder.TEMPLATE_ID);
        final int templateId = changes.get(random.nextInt(changes.size()));
        any((event) -> templateId == event.view().templateId());
        final long orderId = keys.orderId(EventKeys.NONE == keys.orderId(1) ? 0 : 1);
        final OrderInfo order = history.closedOrder(orderId, dropped);
        note("order", orderId, order);
        note("chain", orderId, history.endOfChain(orderId, dropped));
        note("changes", List.of(orderId, dropped), null == order ? null : history.changesOf(order, dropped));

        any((event) -> !event.isList() && null != event.clientId());
        final int market = random.nextInt(3) * keys.instrumentId();
        final String clientId = keys.clientId() + (0 == random.nextInt(10) ? "?" : "");
        note("client id", List.of(keys.accountId(0), market, clientId),
            history.order(keys.accountId(0), market, clientId, dropped));
    }

    private void askForLists(final Dropped dropped)
    {
        any(EventKeys::isList);
        final long accountId = keys.accountId(0) + (0 == random.nextInt(10) ? 1 : 0);
        final long listId = keys.view().orderList().orderListId() + (0 == random.nextInt(10) ? 1 : 0);
        final String clientId = keys.clientId();
        final HistoryQuery lists = query(HistoryQuery.EVERYWHERE, 0, listId, false);
        note("lists", List.of(accountId, lists, dropped), history.orderLists(accountId, lists, dropped));
        note("list", List.of(accountId, listId, dropped), history.orderList(accountId, listId, null, dropped));
        note("client list id", List.of(accountId, clientId, dropped),
            history.orderList(accountId, OrderInfo.NONE, clientId, dropped));
    }

    private void askForMoney(final Dropped dropped)
    {
        any((event) -> BalanceChangedDecoder.TEMPLATE_ID == event.view().templateId());
        final long accountId = keys.view().balance().accountId();
        final int assetId = random.nextBoolean() ? 0 : keys.view().balance().assetId();
        final boolean isDeposit = random.nextBoolean();
        final HistoryQuery query = query(HistoryQuery.EVERYWHERE, 0, 0, true);
        note("transfers", List.of(accountId, assetId, query, dropped),
            history.internalMovements(accountId, assetId, query, (any) -> true, dropped));
        note("movements", List.of(accountId, isDeposit, query, dropped),
            history.movements(accountId, isDeposit, query, (any) -> true, dropped));
    }

    /** Also asks for all closed orders of every account. */
    HistoryAnswers withAllOrders()
    {
        final SettlementEvent last = events.getLast();
        final Dropped dropped = new Dropped(last.chainId(), last.eventSeq(), keys.wrap(last.bytes()).timeNs());
        final HistoryQuery all = HistoryQuery.newest(HistoryQuery.EVERYWHERE, events.size());
        events.stream().map((event) -> keys.wrap(event.bytes()).accountId(0)).distinct().toList().forEach(
            (accountId) -> history.orders(accountId, all, dropped).forEach((one) -> note("all", one.orderId(), one)));
        return this;
    }

    private void note(final String kind, final Object query, final Object answer)
    {
        final String text = textOf(answer);
        answers.put(kind + ' ' + query, text);
        if (!text.isEmpty())
        {
            answeredKinds.add(kind);
        }
    }

    private static String textOf(final Object answer)
    {
        if (answer instanceof List<?> entries)
        {
            return entries.stream().map(HistoryAnswers::textOf).collect(Collectors.joining("\n"));
        }
        if (answer instanceof OrderListView list)
        {
            return comparable(list);
        }
        return answer instanceof OrderView order ?
            comparable(order) + ' ' + order.terms() + ' ' + order.chainOrderId() : Objects.toString(answer, "");
    }

    void assertPartOf(final HistoryAnswers expected, final long seed)
    {
        answers.forEach(
            (query, text) -> assertEquals(expected.answers.get(query), text, "seed " + seed + ", " + query));
    }

    void assertSameAs(final HistoryAnswers expected, final long seed)
    {
        assertEquals(expected.answers.keySet(), answers.keySet());
        assertPartOf(expected, seed);
        assertEquals(
            new TreeSet<>(Set.of("all", "fills", "orders", "market", "aggregates", "order", "chain", "changes",
            "client id", "lists", "list", "client list id", "transfers", "movements")), answeredKinds, "seed " + seed);
    }
}
