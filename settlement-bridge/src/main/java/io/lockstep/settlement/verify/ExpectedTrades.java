package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.cql.Table;

/** Expected rows of settled_trades, user_trades and market_trades. Single-threaded. */
final class ExpectedTrades
{
    private final ExpectedTables tables;

    ExpectedTrades(final ExpectedTables tables)
    {
        this.tables = tables;
    }

    void trade(final TradeDecoder trade)
    {
        final boolean isAuction = Bool.TRUE == trade.auction();
        final boolean isBuyerTaker = Side.BUY == trade.takerSide();
        final ExpectedRow settled = tables.row(Table.SETTLED_TRADES, trade.tradeId())
            .set("match_seq", trade.tradeId()).set("instrument_id", trade.instrumentId())
            .set("output_sequence", tables.eventSeq()).set("chain_hash", Long.toUnsignedString(trade.chainHash()))
            .set("settled_at", tables.timeMs()).set("trade_date", tables.day())
            .set("taker_side", trade.takerSide()).set("auction", isAuction)
            .set("price", trade.price()).set("quantity", trade.quantity())
            .set("base_amount", trade.baseAmount()).set("quote_amount", trade.quoteAmount())
            .set("base_asset_id", trade.baseAssetId()).set("quote_asset_id", trade.quoteAssetId())
            .set("buy_order_id", trade.buyerOrderId()).set("sell_order_id", trade.sellerOrderId())
            .set("buyer_user_id", trade.buyerAccountId()).set("seller_user_id", trade.sellerAccountId())
            .set("buyer_fee", trade.buyerFee()).set("seller_fee", trade.sellerFee())
            .set("buyer_refund", trade.buyerRefund()).set("seller_refund", 0);
        balance(settled, "buyer_base", trade.buyerBase());
        balance(settled, "buyer_quote", trade.buyerQuote());
        balance(settled, "seller_base", trade.sellerBase());
        balance(settled, "seller_quote", trade.sellerQuote());

        fill(settled, trade.buyerAccountId(), trade.buyerAccountSeq())
            .set("role", 0).set("is_maker", !isBuyerTaker).set("order_id", trade.buyerOrderId())
            .set("counterparty_user_id", trade.sellerAccountId()).set("counterparty_order_id", trade.sellerOrderId())
            .set("fee", trade.buyerFee()).set("fee_asset_id", trade.baseAssetId());
        fill(settled, trade.sellerAccountId(), trade.sellerAccountSeq())
            .set("role", 1).set("is_maker", isBuyerTaker).set("order_id", trade.sellerOrderId())
            .set("counterparty_user_id", trade.buyerAccountId()).set("counterparty_order_id", trade.buyerOrderId())
            .set("fee", trade.sellerFee()).set("fee_asset_id", trade.quoteAssetId());

        final long bucket = tables.fillBucket(Table.MARKET_TRADES, trade.instrumentId(), trade.tradeId());
        tables.row(Table.MARKET_TRADES, trade.instrumentId(), bucket, trade.tradeId())
            .copy(settled, "price", "quantity", "quote_amount", "settled_at")
            .set("event_seq", tables.eventSeq())
            .set("buyer_is_maker", !isBuyerTaker)
            .set("taker_order_id", isAuction ? 0 : settled.number(isBuyerTaker ? "buy_order_id" : "sell_order_id"));
    }

    private static void balance(final ExpectedRow settled, final String prefix, final BalanceLegDecoder leg)
    {
        settled.set(prefix + "_version", leg.version()).set(prefix + "_balance_after", leg.available());
    }

    private ExpectedRow fill(final ExpectedRow settled, final long accountId, final long accountSeq)
    {
        return tables.row(Table.USER_TRADES, accountId, tables.reportBucket(accountId, accountSeq), accountSeq).copy(
            settled, "trade_id", "output_sequence", "instrument_id", "price", "quantity", "quote_amount", "auction",
            "settled_at");
    }
}
