package io.lockstep.gateway.store;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AggregateTrades;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.store.OrderReplayer.Listed;
import io.lockstep.gateway.store.OrderReplayer.Replayed;
import io.lockstep.gateway.store.PageScanner.Reports;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.compact.ClientIdIndex;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Reads the blocks and pages of the compact layout. */
final class CompactOrderHistory implements OrderHistory, StoredChainReader.Orders<Replayed>
{
    private static final int ORDERS_PER_BATCH = 100;
    private static final int PLACEMENTS_PER_BATCH = 1_000;

    private final StoreSession store;
    private final QueryTimeout timeout;
    private final PageScanner scanner;
    private final OrderReplayer replayer;
    private final EventKeys keys = new EventKeys();

    /** A report that may be the first or the last of an order. */
    private record Change(long orderId, long eventSeq, long timeNs)
    {
    }

    /** @param lastSeq the event up to which the layout is complete. */
    CompactOrderHistory(
        final StoreSession store, final QueryTimeout timeout, final OpenWindowCache cache, final long lastSeq)
    {
        this.store = store;
        this.timeout = timeout;
        this.scanner = new PageScanner(new PageStore(store, timeout), cache, lastSeq);
        this.replayer = new OrderReplayer(scanner);
    }

    @Override
    public List<AccountTrade> trades(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        HistoryQuery market = query;
        long startNs = Math.max(query.startNs(), tradeTimeNs(query.fromId()));
        long endNs = Math.min(query.endNs(), dropped.timeNs());
        final Replayed of = HistoryQuery.ANY_ORDER == query.orderId() ? null : replayer.order(query.orderId());
        if (null != of)
        {
            startNs = Math.max(startNs, of.order().createTimeNs());
            endNs = Math.min(endNs, of.order().updateTimeNs());
            market = HistoryQuery.EVERYWHERE == query.instrumentId() ?
                direction(of.order().instrumentId(), query.isOldestFirst()) : query;
        }
        final Iterator<AccountTrade> fills = Iterators.flatMap(
            scanner.reports(accountId, market, Reports.FILLS, startNs, endNs, dropped.eventSeq()),
            (event) -> Iterators.inOrder(fillsOf(accountId, event), query.isOldestFirst()));
        final List<AccountTrade> found = Iterators.take(query.limit(),
            Iterators.filter(fills, (fill) -> fill.eventSeq() <= dropped.eventSeq() && query.isWanted(fill)));
        final Map<Long, Listed> lists =
            replayer.lists(found.stream().map(AccountTrade::orderId).toList(), dropped.eventSeq());
        found.replaceAll(
            (fill) -> lists.containsKey(fill.orderId()) ? fill.inList(lists.get(fill.orderId()).id()) : fill);
        return found;
    }

    private static HistoryQuery direction(final int instrumentId, final boolean isOldestFirst)
    {
        return new HistoryQuery(instrumentId, HistoryQuery.ANY_ORDER, 0, 0, Long.MAX_VALUE, false, isOldestFirst, 1);
    }

    /**
     * The time of a trade, or else of the trade before it. A polling client asks for the id after its last trade, which
     * may not exist yet.
     */
    private long tradeTimeNs(final long tradeId)
    {
        return tradeId <= 0 ? 0 :
            store.selectAll("settled_at FROM KS.settled_trades WHERE trade_id IN ?", List.of(tradeId - 1, tradeId))
            .stream().mapToLong((row) -> TimeUnit.MILLISECONDS.toNanos(row.getInstant(0).toEpochMilli()))
            .max().orElse(0);
    }

    /** An account can be on both sides of a trade. */
    private List<AccountTrade> fillsOf(final long accountId, final byte[] event)
    {
        final TradeDecoder trade = keys.wrap(event).view().trade();
        final List<AccountTrade> fills = new ArrayList<>(1);
        for (final int side : keys.accountSeq(0) <= keys.accountSeq(1) ? new int[]{0, 1} : new int[]{1, 0})
        {
            final boolean isBuyer = 0 == side;
            if (accountId == keys.accountId(side))
            {
                fills.add(new AccountTrade(
                    tradeOf(trade), trade.instrumentId(), keys.orderId(side), OrderInfo.NO_LIST,
                    isBuyer ? trade.buyerFee() : trade.sellerFee(),
                    isBuyer ? trade.baseAssetId() : trade.quoteAssetId(), isBuyer,
                    trade.takerSide() != (isBuyer ? Side.BUY : Side.SELL), keys.eventSeq()));
            }
        }
        return fills;
    }

    private static TradeView tradeOf(final TradeDecoder trade)
    {
        return new TradeView(
            trade.tradeId(), trade.price(), trade.quantity(), trade.quoteAmount(),
            PageScanner.storedNs(trade.eventHeader().clusterTimeNs()), Side.BUY != trade.takerSide());
    }

    @Override
    public StoredTradeReader market(final HistoryQuery query, final long lastTradeId, final long eventSeq)
    {
        return new StoredTradeReader(store, timeout, HistoryCoverage.WHOLE, query, lastTradeId,
            (firstId, lastId, gaps) -> Iterators.map(
            scanner.trades(query.instrumentId(), firstId, lastId, query.isOldestFirst(), eventSeq), (event) ->
            {
                final TradeDecoder trade = keys.wrap(event).view().trade();
                return new StoredTradeReader.TakerTrade(tradeOf(trade), Bool.TRUE == trade.auction() ?
                    AggregateTrades.NO_TAKER : keys.orderId(Side.BUY == trade.takerSide() ? 0 : 1));
            }));
    }

    @Override
    public List<OrderInfo> orders(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        final Iterator<Change> changes = query.isByTime() ?
            ends(accountId, query, dropped) :
            placements(accountId, query, query.isByCreation() ? query.startNs() : 0, dropped);
        final List<OrderInfo> found = new ArrayList<>();
        Change next = changes.hasNext() ? changes.next() : null;
        while (found.size() < query.limit() && null != next)
        {
            // Orders that closed at the same time are sorted by id, so they must be in one batch.
            final List<Change> some = new ArrayList<>();
            while (null != next && (some.size() < Math.min(ORDERS_PER_BATCH, query.limit()) ||
                query.isByTime() && next.timeNs == some.getLast().timeNs))
            {
                some.add(next);
                next = changes.hasNext() ? changes.next() : null;
            }
            if (query.isByTime())
            {
                final Comparator<Change> order =
                    Comparator.comparingLong(Change::timeNs).thenComparingLong(Change::orderId);
                some.sort(query.isOldestFirst() ? order : order.reversed());
            }
            final Map<Long, Replayed> orders = replayer.orders(some.stream().map(Change::orderId).toList());
            some.stream().filter((change) -> isWanted(change, orders.get(change.orderId), query, dropped))
                .limit(query.limit() - found.size()).toList()
                .forEach((change) -> found.add(orders.get(change.orderId).order()));
        }
        return found;
    }

    /** An order may have two such changes, and must appear once. */
    private static boolean isWanted(
        final Change change, final Replayed found, final HistoryQuery query, final Dropped dropped)
    {
        return null != found && found.isClosedBy(dropped.eventSeq()) &&
            change.eventSeq == (query.isByTime() ? found.order().updateEventSeq() : found.placedSeq()) &&
            query.isWanted(
            change.orderId, query.isByCreation() ? found.order().createTimeNs() : found.order().updateTimeNs());
    }

    private Iterator<Change> placements(
        final long accountId, final HistoryQuery query, final long startNs, final Dropped dropped)
    {
        final Iterator<byte[]> reports = scanner.reports(
            accountId, query, Reports.ORDERS, Math.max(replayer.beginNs(query.fromId()), startNs),
            Math.min(query.endNs(), dropped.timeNs()), dropped.eventSeq());
        return Iterators.map(
            Iterators.filter(reports, (event) -> keys.wrap(event).isPlacement() && keys.orderId(0) >= query.fromId()),
            (event) -> change(event, 0));
    }

    private Iterator<Change> ends(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        final Iterator<byte[]> reports = scanner.reports(
            accountId, query, Reports.ALL, query.startNs(), Math.min(query.endNs(), dropped.timeNs()),
            dropped.eventSeq());
        return Iterators.flatMap(reports, (event) -> IntStream.range(0, EventKeys.SIDES)
            .filter((side) -> accountId == keys.wrap(event).accountId(side) && keys.isEnd(side))
            .mapToObj((side) -> change(event, side)).toList().iterator());
    }

    private Change change(final byte[] event, final int side)
    {
        return new Change(keys.wrap(event).orderId(side), keys.eventSeq(), PageScanner.storedNs(keys.timeNs()));
    }

    @Override
    public OrderInfo order(
        final long accountId, final int instrumentId, final String clientOrderId, final Dropped dropped)
    {
        final Replayed found = latestIds(accountId, clientOrderId, false).entrySet().stream()
            .filter((market) -> HistoryQuery.EVERYWHERE == instrumentId || instrumentId == market.getKey())
            .map(Map.Entry::getValue).max(Long::compare).map(replayer::order).orElse(null);
        if (null != found && found.events().stream().noneMatch((event) ->
            clientOrderId.equals(keys.wrap(event).clientId())))
        {
            throw ApiErrors.tooFarBack("another client order id of this account has the same hash; send orderId");
        }
        return null == found ? null : found.order();
    }

    private Map<Integer, Long> latestIds(final long accountId, final String clientId, final boolean isList)
    {
        final Map<Integer, Long> ids = ClientIdIndex.find(
            scanner.pages(), accountId, ClientIdIndex.hash(accountId, clientId, isList), scanner.windowSeq());
        for (final byte[] event :
            scanner.openWindow((entry) -> accountId == entry.accountId() && isList == entry.isList()))
        {
            if (clientId.equals(keys.wrap(event).clientId()))
            {
                ids.put(keys.instrumentId(), isList ? keys.view().orderList().orderListId() : keys.orderId(0));
            }
        }
        return ids;
    }

    @Override
    public OrderInfo closedOrder(final long orderId)
    {
        final Replayed found = replayer.order(orderId);
        return null != found && found.isClosedBy(Long.MAX_VALUE) ? found.order() : null;
    }

    @Override
    public List<OrderChangeRecord> changesOf(final OrderInfo order, final Dropped last)
    {
        final List<OrderChangeRecord> changes = new ArrayList<>();
        scanner.reports(order.accountId(), direction(order.instrumentId(), true), Reports.ORDERS,
            order.createTimeNs(), last.timeNs(), last.eventSeq()).forEachRemaining((event) ->
            {
                if (order.orderId() == keys.wrap(event).orderId(0) && keys.eventSeq() <= last.eventSeq())
                {
                    Optional.ofNullable(changeOf(keys.view())).ifPresent(changes::add);
                }
            });
        return changes;
    }

    private static OrderChangeRecord changeOf(final EventView event)
    {
        final long eventSeq = event.header().eventSeq();
        final long timeNs = PageScanner.storedNs(event.header().clusterTimeNs());
        return switch (event.templateId())
        {
            case OrderTriggeredDecoder.TEMPLATE_ID -> new OrderChangeRecord(
                eventSeq, timeNs, OrderChangeRecord.Kind.TRIGGERED, event.triggered().lastPrice(), OrderInfo.NONE,
                null);
            case OrderReducedDecoder.TEMPLATE_ID -> new OrderChangeRecord(
                eventSeq, timeNs, OrderChangeRecord.Kind.REDUCED, OrderInfo.NONE, event.reduced().quantity(),
                event.reduced().closeReason().name());
            case OrderMovedDecoder.TEMPLATE_ID -> new OrderChangeRecord(
                eventSeq, timeNs, OrderChangeRecord.Kind.MOVED, event.moved().price(), OrderInfo.NONE, null);
            default -> null;
        };
    }

    @Override
    public List<OrderListView> orderLists(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return lists(accountId, query, null, dropped);
    }

    private List<OrderListView> lists(
        final long accountId, final HistoryQuery query, final String clientListId, final Dropped dropped)
    {
        final HistoryQuery everywhere = new HistoryQuery(
            HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, query.fromId(), query.startNs(), query.endNs(), false,
            query.isOldestFirst(), query.limit());
        final Iterator<Long> orderIds =
            Iterators.map(placements(accountId, everywhere, query.startNs(), dropped), Change::orderId);
        final List<OrderListView> found = new ArrayList<>();
        while (found.size() < query.limit() && orderIds.hasNext())
        {
            final Iterator<Listed> lists = listsWithIds(Iterators.take(PLACEMENTS_PER_BATCH, orderIds)).stream()
                .filter((list) -> query.isWanted(list.id(), list.timeNs()) &&
                (null == clientListId || clientListId.equals(list.clientId()))).iterator();
            while (found.size() < query.limit() && lists.hasNext())
            {
                found.addAll(
                    ended(Iterators.take(Math.min(ORDERS_PER_BATCH, query.limit() - found.size()), lists), dropped));
            }
        }
        return found;
    }

    private List<Listed> listsWithIds(final List<Long> ids)
    {
        final Map<Long, Listed> lists = replayer.lists(ids, Long.MAX_VALUE);
        return ids.stream().filter((id) -> lists.containsKey(id) && id == lists.get(id).id()).map(lists::get).toList();
    }

    private List<OrderListView> ended(final List<Listed> lists, final Dropped dropped)
    {
        final Map<Long, Replayed> orders =
            replayer.orders(lists.stream().flatMap((list) -> list.orderIds().stream()).toList());
        final List<OrderListView> found = new ArrayList<>();
        for (final Listed list : lists)
        {
            final List<OrderInfo> closed = list.orderIds().stream().map(orders::get)
                .filter((order) -> null != order && order.isClosedBy(dropped.eventSeq()))
                .<OrderInfo>map(Replayed::order).toList();
            if (closed.size() == list.orderCount())
            {
                found.add(OrderListView.ended(list.accountId(), list.type(), list.clientId(), list.timeNs(), closed));
            }
        }
        return found;
    }

    @Override
    public OrderListView orderList(
        final long accountId, final long orderListId, final String clientListId, final Dropped dropped)
    {
        final boolean isByName = OrderInfo.NONE == orderListId;
        final List<Long> ids = isByName ?
            latestIds(accountId, clientListId, true).values().stream().max(Long::compare).stream().toList() :
            List.of(orderListId);
        final List<Listed> lists = listsWithIds(ids).stream().filter((list) -> accountId == list.accountId()).toList();
        List<OrderListView> found = ended(
            lists.stream().filter((list) -> !isByName || clientListId.equals(list.clientId())).toList(), dropped);
        if (isByName && found.isEmpty() && !lists.isEmpty())
        {
            // Fall back to a scan. The index has only the latest list with this id, which did not match, but an earlier
            // one may have closed.
            found = lists(accountId, HistoryQuery.newest(HistoryQuery.EVERYWHERE, 1), clientListId, dropped);
        }
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public long lastOrderId(final StoredChainReader chains, final long chainOrderId, final QueryTimeout limit)
    {
        return chains.lastOrderId(this, chainOrderId, limit);
    }

    @Override
    public Replayed read(final long orderId)
    {
        return replayer.order(orderId);
    }

    @Override
    public StoredChainReader.Link linkOf(final Replayed found)
    {
        final OrderView order = found.order();
        final OrderFieldValues fields = order.extras().fields();
        keys.wrap(found.events().get(found.events().size() - 1));
        final boolean namesReplacement =
            OrderReplacedDecoder.TEMPLATE_ID == keys.view().templateId() && order.orderId() == keys.orderId(1);
        return new StoredChainReader.Link(
            fields.has(OrderField.CHAIN_ORDER_ID) ? order.chainOrderId() : OrderInfo.NONE,
            CloseReason.REPLACED == order.closeReason(), namesReplacement ? keys.orderId(0) : OrderInfo.NONE);
    }

    @Override
    public long nextPlacedId(final Replayed closed, final QueryTimeout limit)
    {
        final OrderView order = closed.order();
        final Iterator<byte[]> placements = Iterators.filter(
            scanner.reports(order.accountId(), direction(order.instrumentId(), true), Reports.ORDERS,
            order.updateTimeNs(), order.updateTimeNs(), Long.MAX_VALUE),
            (event) -> keys.wrap(event).isPlacement() && keys.eventSeq() > order.updateEventSeq());
        return placements.hasNext() ? keys.wrap(placements.next()).orderId(0) : OrderInfo.NONE;
    }
}
