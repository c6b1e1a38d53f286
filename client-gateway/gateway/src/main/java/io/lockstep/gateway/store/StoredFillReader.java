package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.OrderInfo;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads an account's fills from the store. Stateless. */
final class StoredFillReader
{
    private static final String COLUMNS =
        "trade_id, output_sequence, instrument_id, role, is_maker, order_id, price, quantity, quote_amount, fee, " +
        "fee_asset_id, settled_at, WRITETIME(price) AS written_at FROM KS.user_trades";
    private static final int BUYER = 0;

    private final StoreSession store;

    StoredFillReader(final StoreSession store)
    {
        this.store = store;
    }

    List<AccountTrade> find(
        final long accountId, final HistoryQuery query, final Dropped dropped, final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, accountId, query.isOldestFirst());
        long startNs = query.startNs();
        long endNs = Math.min(query.endNs(), dropped.timeNs());
        if (HistoryQuery.ANY_ORDER != query.orderId())
        {
            final Row order = store.select(
                "created_at, updated_at FROM KS.orders WHERE order_id = ?", query.orderId()).one();
            if (null != order && !order.isNull(0))
            {
                startNs = Math.max(startNs, TimeUnit.MILLISECONDS.toNanos(order.getInstant(0).toEpochMilli()));
                endNs = Math.min(endNs, TimeUnit.MILLISECONDS.toNanos(order.getInstant(1).toEpochMilli() + 1) - 1);
            }
        }
        final Row begin = query.fromId() <= 0 ? null :
            store.select("settled_at FROM KS.settled_trades WHERE trade_id = ?", query.fromId()).one();
        if (null != begin)
        {
            startNs = Math.max(startNs, TimeUnit.MILLISECONDS.toNanos(begin.getInstant(0).toEpochMilli()));
        }
        scanner.within(startNs, endNs);
        final List<AccountTrade> found = new ArrayList<>();
        final Iterator<Row> rows = scanner.rows(COLUMNS, (row) -> AccountEventScanner.isInMarket(row, query), timeout);
        while (found.size() < query.limit() && rows.hasNext())
        {
            final AccountTrade trade = read(rows.next());
            if (trade.eventSeq() <= dropped.eventSeq() && query.isWanted(trade))
            {
                found.add(trade);
            }
        }
        final OrderListLookup lists = new OrderListLookup(store, found.stream().map(AccountTrade::orderId).toList());
        found.replaceAll((trade) -> trade.inList(lists.idOf(trade.orderId())));
        return found;
    }

    private static AccountTrade read(final Row row)
    {
        final boolean isBuyer = BUYER == row.getInt("role");
        final boolean isMaker = row.getBoolean("is_maker");
        return new AccountTrade(
            new TradeView(
                row.getLong("trade_id"), row.getLong("price"), row.getLong("quantity"), row.getLong("quote_amount"),
                AccountEventScanner.timeNs(row.getInstant("settled_at"), row.getLong("written_at")),
                isBuyer == isMaker),
            row.getInt("instrument_id"), row.getLong("order_id"), OrderInfo.NO_LIST, row.getLong("fee"),
            row.getInt("fee_asset_id"), isBuyer, isMaker, row.getLong("output_sequence"));
    }
}
