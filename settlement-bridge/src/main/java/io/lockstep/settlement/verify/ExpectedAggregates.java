package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.cql.Table;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Expected rows of candles, trade_days and account_statistics. Single-threaded. */
final class ExpectedAggregates
{
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final Map<String, Long> CANDLE_MS = Map.of("1m", MINUTE_MS, "5m", 5 * MINUTE_MS,
        "15m", 15 * MINUTE_MS, "30m", 30 * MINUTE_MS, "1h", 60 * MINUTE_MS, "1d", DAY_MS);
    private static final List<String> ACCOUNT_SUMS = List.of("orders", "canceled_orders", "trades", "maker_trades",
        "bought_quantity", "bought_quote_amount", "base_fees", "sold_quantity", "sold_quote_amount", "quote_fees");

    private final ExpectedTables tables;

    ExpectedAggregates(final ExpectedTables tables)
    {
        this.tables = tables;
    }

    /** Whether a later event may still fall into the row's period. */
    boolean isOpen(final ExpectedRow sum)
    {
        final long lengthMs = Table.CANDLES == sum.table() ? CANDLE_MS.get(sum.text("length")) : DAY_MS;
        return sum.beginMs() + lengthMs > tables.timeMs();
    }

    private long beginMs(final long lengthMs)
    {
        return tables.timeMs() - tables.timeMs() % lengthMs;
    }

    private ExpectedRow sum(final Table table, final long lengthMs, final Object... key)
    {
        return tables.row(table, key).since(beginMs(lengthMs)).set("event_seq", tables.eventSeq());
    }

    void trade(final TradeDecoder trade)
    {
        final boolean isBuyerTaker = Side.BUY == trade.takerSide();
        final int market = trade.instrumentId();
        CANDLE_MS.forEach((length, lengthMs) ->
            count(sum(Table.CANDLES, lengthMs, market, length, tables.month(), beginMs(lengthMs)), trade.tradeId())
                .first("open", trade.price())
                .highest("high", trade.price())
                .lowest("low", trade.price())
                .set("close", trade.price())
                .add("quantity", trade.quantity())
                .add("quote_amount", trade.quoteAmount())
                .add("taker_buy_quantity", isBuyerTaker ? trade.quantity() : 0)
                .add("taker_buy_quote_amount", isBuyerTaker ? trade.quoteAmount() : 0));
        count(sum(Table.TRADE_DAYS, DAY_MS, market, tables.day(), trade.tradeId() / ExpectedTables.BUCKET_SIZE),
            trade.tradeId());

        account(trade.buyerAccountId(), market)
            .add("trades", 1)
            .add("maker_trades", isBuyerTaker ? 0 : 1)
            .add("bought_quantity", trade.quantity())
            .add("bought_quote_amount", trade.quoteAmount())
            .add("base_fees", trade.buyerFee());
        account(trade.sellerAccountId(), market)
            .add("trades", 1)
            .add("maker_trades", isBuyerTaker ? 1 : 0)
            .add("sold_quantity", trade.quantity())
            .add("sold_quote_amount", trade.quoteAmount())
            .add("quote_fees", trade.sellerFee());
    }

    private static ExpectedRow count(final ExpectedRow sum, final long tradeId)
    {
        return sum.add("trades", 1).first("first_trade_id", tradeId).set("last_trade_id", tradeId);
    }

    private ExpectedRow account(final long accountId, final int instrumentId)
    {
        final ExpectedRow sum =
            sum(Table.ACCOUNT_STATISTICS, DAY_MS, accountId, tables.month(), tables.day(), instrumentId);
        ACCOUNT_SUMS.forEach((column) -> sum.first(column, 0));
        return sum;
    }

    void accepted(final long accountId, final int instrumentId)
    {
        account(accountId, instrumentId).add("orders", 1);
    }

    void closed(final OrderClosedDecoder order)
    {
        if (OrderStatus.CANCELED == order.orderStatus())
        {
            account(order.accountId(), order.instrumentId()).add("canceled_orders", 1);
        }
    }

    void replaced(final long accountId, final int instrumentId)
    {
        account(accountId, instrumentId).add("orders", 1).add("canceled_orders", 1);
    }
}
