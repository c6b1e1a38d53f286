package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Builds the rows of settled_trades and balances. Each balance is written once per batch. Single-threaded. */
final class TradeRowBuilder
{
    private final EventView view = new EventView();
    private final Map<BalanceKey, LedgerLeg> balances = new HashMap<>();
    private final RowBatch rows;

    private record BalanceKey(long accountId, int assetId)
    {
    }

    TradeRowBuilder(final LongSupplier wallClockMs, final KeyRange range)
    {
        this.rows = new RowBatch(wallClockMs, range);
    }

    /** The returned list is valid until the next call. */
    List<Row> map(final List<SettlementEvent> batch)
    {
        return map(batch, true);
    }

    List<Row> map(final List<SettlementEvent> batch, final boolean hasBalances)
    {
        rows.clear();
        balances.clear();
        for (final SettlementEvent event : batch)
        {
            view.wrap(event.buffer(), 0).requireKnownOrSkippable();
            if (TradeDecoder.TEMPLATE_ID == view.templateId() && rows.owns(view.trade().tradeId()))
            {
                rows.begin(view.header());
                settledTrade(event, view.trade());
            }
        }
        final List<Row> all = rows.finish();
        if (hasBalances)
        {
            hold(batch);
            release(all);
        }
        return all;
    }

    /** Keeps the latest state of each balance that the events change. */
    void hold(final List<SettlementEvent> batch)
    {
        batch.forEach((event) -> LedgerLegs.forEach(view.wrap(event.buffer(), 0), this::onLeg));
    }

    int heldCount()
    {
        return balances.size();
    }

    void release(final List<Row> target)
    {
        balances.values().forEach((leg) -> target.add(balance(leg)));
        balances.clear();
    }

    private void onLeg(final LedgerLeg leg)
    {
        if (rows.owns(leg.accountId()))
        {
            balances.put(new BalanceKey(leg.accountId(), leg.assetId()), leg);
        }
    }

    private static Row balance(final LedgerLeg leg)
    {
        return Row.of(Table.BALANCES, RowMapper.MUTABLE_BASE_MICROS + leg.eventSeq())
            .set("user_id", leg.accountId())
            .set("asset_id", leg.assetId())
            .set("avail", leg.available())
            .set("frozen", leg.held())
            .set("version", leg.version())
            .set("event_seq", leg.eventSeq())
            .set("updated_at", RowBatch.timeOf(leg.clusterTimeNs()));
    }

    private void settledTrade(final SettlementEvent event, final TradeDecoder trade)
    {
        rows.add(Table.SETTLED_TRADES, trade.tradeId())
            .set("trade_id", trade.tradeId())
            .set("output_sequence", rows.eventSeq())
            .set("match_seq", trade.tradeId())
            .set("instrument_id", trade.instrumentId())
            .set("buy_order_id", trade.buyerOrderId())
            .set("sell_order_id", trade.sellerOrderId())
            .set("buyer_user_id", trade.buyerAccountId())
            .set("seller_user_id", trade.sellerAccountId())
            .set("taker_side", rows.word(trade.takerSide()))
            .set("price", trade.price())
            .set("quantity", trade.quantity())
            .set("base_amount", trade.baseAmount())
            .set("quote_amount", trade.quoteAmount())
            .set("base_asset_id", trade.baseAssetId())
            .set("quote_asset_id", trade.quoteAssetId())
            .set("buyer_fee", trade.buyerFee())
            .set("seller_fee", trade.sellerFee())
            .set("buyer_refund", trade.buyerRefund())
            // A sell order holds exactly the quantity that it sells, so a fill refunds nothing.
            .set("seller_refund", 0L)
            .set("buyer_base_version", trade.buyerBase().version())
            .set("buyer_quote_version", trade.buyerQuote().version())
            .set("seller_base_version", trade.sellerBase().version())
            .set("seller_quote_version", trade.sellerQuote().version())
            .set("buyer_base_balance_after", trade.buyerBase().available())
            .set("buyer_quote_balance_after", trade.buyerQuote().available())
            .set("seller_base_balance_after", trade.sellerBase().available())
            .set("seller_quote_balance_after", trade.sellerQuote().available())
            .set("settled_at", rows.time())
            .set("trade_date", RowMapper.date(rows.time()))
            .set("auction", Bool.TRUE == trade.auction())
            .set("chain_hash", Long.toUnsignedString(event.chainHash()));
    }
}
