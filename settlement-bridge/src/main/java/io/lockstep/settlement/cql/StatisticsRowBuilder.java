package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** Computes each event's contribution to the candles and the daily statistics. Single-threaded. */
final class StatisticsRowBuilder
{
    private static final int MONTH_OF_DATE = 100;

    private final RowBatch batch;
    private final RowAggregator sums;

    /** Candle intervals. Each candle starts at a multiple of its length since the epoch. */
    private enum Length
    {
        MINUTE_1("1m", 1),
        MINUTE_5("5m", 5),
        MINUTE_15("15m", 15),
        MINUTE_30("30m", 30),
        HOUR_1("1h", 60),
        DAY_1("1d", 1_440);

        private static final Length[] ALL = values();

        private final String code;
        private final long ms;

        Length(final String code, final int minutes)
        {
            this.code = code;
            this.ms = TimeUnit.MINUTES.toMillis(minutes);
        }

        private Instant beginOf(final Instant time)
        {
            final long timeMs = time.toEpochMilli();
            return Instant.ofEpochMilli(timeMs - Math.floorMod(timeMs, ms));
        }
    }

    StatisticsRowBuilder(final RowBatch batch, final RowAggregator sums)
    {
        this.batch = batch;
        this.sums = sums;
    }

    /** Returns the UTC month as yyyymm. */
    static int month(final Instant time)
    {
        return RowMapper.date(time) / MONTH_OF_DATE;
    }

    void onEvent(final EventView view)
    {
        switch (view.templateId())
        {
            case TradeDecoder.TEMPLATE_ID -> trade(view.trade());
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                account(view.accepted().accountId(), view.accepted().instrumentId()).set("orders", 1L);
            case OrderReplacedDecoder.TEMPLATE_ID ->
                account(view.replaced().accountId(), view.replaced().instrumentId())
                    .set("orders", 1L).set("canceled_orders", 1L);
            case OrderClosedDecoder.TEMPLATE_ID -> closed(view.closed());
            default ->
            {
                // No other event is counted.
            }
        }
    }

    private void market(final TradeDecoder trade)
    {
        final int day = RowMapper.date(batch.time());
        for (final Length length : Length.ALL)
        {
            candle(trade, length, day / MONTH_OF_DATE);
        }
        sums.add(Table.TRADE_DAYS, today(), batch.eventSeq())
            .set("instrument_id", trade.instrumentId())
            .set("day", day)
            .set("bucket", trade.tradeId() / RowMapper.ROWS_PER_BUCKET)
            .set("trades", 1L)
            .set("first_trade_id", trade.tradeId())
            .set("last_trade_id", trade.tradeId());
    }

    private void trade(final TradeDecoder trade)
    {
        if (batch.owns(trade.instrumentId()))
        {
            market(trade);
        }
        account(trade.buyerAccountId(), trade.instrumentId())
            .set("trades", 1L)
            .set("maker_trades", Side.BUY == trade.takerSide() ? 0L : 1L)
            .set("bought_quantity", trade.quantity())
            .set("bought_quote_amount", trade.quoteAmount())
            .set("base_fees", trade.buyerFee());
        account(trade.sellerAccountId(), trade.instrumentId())
            .set("trades", 1L)
            .set("maker_trades", Side.SELL == trade.takerSide() ? 0L : 1L)
            .set("sold_quantity", trade.quantity())
            .set("sold_quote_amount", trade.quoteAmount())
            .set("quote_fees", trade.sellerFee());
    }

    private void candle(final TradeDecoder trade, final Length length, final int month)
    {
        final Instant begin = length.beginOf(batch.time());
        ofOneTrade(sums.add(Table.CANDLES, begin, batch.eventSeq()), trade.tradeId(), trade.price(), trade.quantity(),
            trade.quoteAmount(), Side.BUY == trade.takerSide())
            .set("instrument_id", trade.instrumentId())
            .set("length", length.code)
            .set("month", month)
            .set("open_at", begin);
    }

    static Row ofOneTrade(
        final Row candle,
        final long tradeId,
        final long price,
        final long quantity,
        final long quoteAmount,
        final boolean isBuyerTaker)
    {
        return candle
            .set("open", price)
            .set("high", price)
            .set("low", price)
            .set("close", price)
            .set("quantity", quantity)
            .set("quote_amount", quoteAmount)
            .set("taker_buy_quantity", isBuyerTaker ? quantity : 0L)
            .set("taker_buy_quote_amount", isBuyerTaker ? quoteAmount : 0L)
            .set("trades", 1L)
            .set("first_trade_id", tradeId)
            .set("last_trade_id", tradeId);
    }

    private void closed(final OrderClosedDecoder order)
    {
        if (OrderStatus.CANCELED == order.orderStatus())
        {
            account(order.accountId(), order.instrumentId()).set("canceled_orders", 1L);
        }
    }

    private Instant today()
    {
        return batch.time().truncatedTo(ChronoUnit.DAYS);
    }

    private Row account(final long accountId, final int instrumentId)
    {
        if (!batch.owns(accountId))
        {
            return Row.FOREIGN;
        }
        final int day = RowMapper.date(batch.time());
        final Row row = sums.add(Table.ACCOUNT_STATISTICS, today(), batch.eventSeq())
            .set("user_id", accountId)
            .set("month", day / MONTH_OF_DATE)
            .set("day", day)
            .set("instrument_id", instrumentId);
        for (int i = Table.ACCOUNT_STATISTICS.indexOf("orders"); i < row.values().length - 1; i++)
        {
            row.values()[i] = 0L;
        }
        return row;
    }
}
