package io.lockstep.settlement.cql;

import io.lockstep.client.event.LegType;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

/**
 * Builds the rows of the tables in which the gateway looks up past trades, deposits, withdrawals and orders.
 * Single-threaded.
 */
final class HistoryRowBuilder
{
    /** The taker order id of an auction trade, which has no taker. */
    private static final long NO_TAKER = 0;

    private final RowBatch batch;

    HistoryRowBuilder(final RowBatch batch)
    {
        this.batch = batch;
    }

    void trade(final TradeDecoder trade)
    {
        final boolean isBuyerTaker = Side.BUY == trade.takerSide();
        bucketed(Table.MARKET_TRADES, "instrument_id", trade.instrumentId(), "trade_id", trade.tradeId())
            .set("event_seq", batch.eventSeq())
            .set("price", trade.price())
            .set("quantity", trade.quantity())
            .set("quote_amount", trade.quoteAmount())
            .set("buyer_is_maker", !isBuyerTaker)
            .set("taker_order_id", Bool.TRUE == trade.auction() ? NO_TAKER :
                isBuyerTaker ? trade.buyerOrderId() : trade.sellerOrderId())
            .set("settled_at", batch.time());
    }

    /** Adds rows for deposits and withdrawals. Transfers between accounts and corrections are ignored. */
    void money(final BalanceChangedDecoder change)
    {
        switch (change.reason())
        {
            case DEPOSIT -> movement(change, LegType.DEPOSIT);
            case WITHDRAWAL -> movement(change, LegType.WITHDRAWAL);
            case WITHDRAWAL_HOLD -> movement(change, LegType.WITHDRAWAL_HOLD);
            case WITHDRAWAL_SETTLE -> withdrawalEnd(change, LegType.WITHDRAWAL_SETTLE);
            case WITHDRAWAL_RELEASE -> withdrawalEnd(change, LegType.WITHDRAWAL_RELEASE);
            default ->
            {
                // Other reasons appear only in balance_ledger.
            }
        }
    }

    private void movement(final BalanceChangedDecoder change, final LegType type)
    {
        bucketed(Table.MONEY_MOVEMENTS, "user_id", change.accountId(), "event_seq", batch.eventSeq())
            .set("asset_id", change.assetId())
            .set("event_type", type.word())
            .set("transfer_id", change.transferId())
            .set("amount", Math.abs(change.availableDelta()))
            .set("created_at", batch.time());
    }

    private void withdrawalEnd(final BalanceChangedDecoder change, final LegType type)
    {
        batch.add(Table.WITHDRAWAL_ENDS, change.accountId())
            .set("user_id", change.accountId())
            .set("transfer_id", change.transferId())
            .set("event_seq", batch.eventSeq())
            .set("event_type", type.word())
            .set("created_at", batch.time());
    }

    /** Indexes an order by account, market and client order id. The newest order with that key wins. */
    void order(final long accountId, final String clientOrderId, final int instrumentId, final long orderId)
    {
        batch.latest(Table.ORDERS_BY_CLIENT_ID, accountId)
            .set("user_id", accountId)
            .set("client_order_id", clientOrderId)
            .set("instrument_id", instrumentId)
            .set("order_id", orderId)
            .set("event_seq", batch.eventSeq());
    }

    private Row bucketed(
        final Table table, final String ownerColumn, final Number owner, final String idColumn, final long id)
    {
        final long bucket = id / RowMapper.ROWS_PER_BUCKET;
        batch.fill(table, owner.longValue(), bucket);
        return batch.add(table, owner.longValue()).set(ownerColumn, owner).set("bucket", bucket).set(idColumn, id);
    }
}
