package io.lockstep.settlement.cql;

import io.lockstep.client.OrderTypes;
import io.lockstep.projection.OrderProjection;
import io.lockstep.sbe.CloseReasons;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Builds the rows of orders and order_history as partial updates, each from one event alone. A column that an event
 * does not carry is left unset: it keeps its value in orders and is null in order_history. Single-threaded.
 */
final class OrderRowBuilder
{
    private final RowBatch batch;
    private final HistoryRowBuilder names;

    OrderRowBuilder(final RowBatch batch, final HistoryRowBuilder names)
    {
        this.batch = batch;
        this.names = names;
    }

    void accepted(final OrderAcceptedDecoder order)
    {
        if (!batch.owns(order.accountId()) && !batch.owns(order.orderId()))
        {
            return;
        }
        final Row history = history(order.accountId(), order.accountSeq(), order.orderId(), "ACCEPTED");
        final Row current = order(order.orderId());
        final String clientOrderId = order.clientOrderId();
        final Object quantity = RowBatch.optional(order.quantity(), OrderAcceptedDecoder.quantityNullValue());
        final long expireTimeNs = order.expireTimeNs();
        for (final Row row : List.of(history, current))
        {
            row.set("client_order_id", clientOrderId)
                .set("instrument_id", order.instrumentId())
                .set("side", batch.word(order.side()))
                .set("order_type", batch.word(order.orderType()))
                .set("time_in_force", batch.word(order.timeInForce()))
                .set("price", RowBatch.optional(order.price(), OrderAcceptedDecoder.priceNullValue()))
                .set("quantity", quantity)
                .set("quote_quantity", RowBatch.optional(
                    order.quoteQuantity(), OrderAcceptedDecoder.quoteQuantityNullValue()))
                .set("stop_price", RowBatch.optional(order.stopPrice(), OrderAcceptedDecoder.stopPriceNullValue()))
                .set("display_quantity", RowBatch.optional(
                    order.displayQuantity(), OrderAcceptedDecoder.displayQuantityNullValue()))
                .set("expire_at", OrderAcceptedDecoder.expireTimeNsNullValue() == expireTimeNs ?
                    null : RowBatch.timeOf(expireTimeNs))
                .set("leaves_quantity", quantity);
            begin(row, OrderTypes.acceptedStatus(order.orderType()));
        }
        own(current, order.accountId(), order.selfTradePrevention())
            .set("hold_asset_id", order.holdAssetId())
            .set("hold_amount", order.holdAmount())
            .set("expire_at_ns", RowBatch.optional(expireTimeNs, OrderAcceptedDecoder.expireTimeNsNullValue()));
        names.order(order.accountId(), clientOrderId, order.instrumentId(), order.orderId());
    }

    /** A pending order of an order list has no hold yet. Its row is rewritten when the order is activated. */
    void pending(final OrderPendingDecoder order)
    {
        final Row current = order(order.orderId());
        final String clientOrderId = order.clientOrderId();
        for (final Row row : List.of(
            history(order.accountId(), order.accountSeq(), order.orderId(), "PENDING"), current))
        {
            row.set("client_order_id", clientOrderId)
                .set("instrument_id", order.instrumentId())
                .set("side", batch.word(order.side()))
                .set("order_type", batch.word(order.orderType()))
                .set("time_in_force", batch.word(order.timeInForce()))
                .set("price", RowBatch.optional(order.price(), OrderPendingDecoder.priceNullValue()))
                .set("quantity", order.quantity())
                .set("stop_price", RowBatch.optional(order.stopPrice(), OrderPendingDecoder.stopPriceNullValue()))
                .set("display_quantity", RowBatch.optional(
                    order.displayQuantity(), OrderPendingDecoder.displayQuantityNullValue()))
                .set("leaves_quantity", order.quantity());
            begin(row, OrderStatus.PENDING_NEW);
        }
        own(current, order.accountId(), order.selfTradePrevention())
            .set("pending_trailing_delta", 0 == order.trailingDelta() ? null : order.trailingDelta());
        names.order(order.accountId(), clientOrderId, order.instrumentId(), order.orderId());
    }

    void listed(final OrderListCreatedDecoder list)
    {
        batch.add(Table.ORDER_LISTS, list.orderListId())
            .set("order_list_id", list.orderListId())
            .set("user_id", list.accountId())
            .set("client_list_id", list.clientListId())
            .set("instrument_id", list.instrumentId())
            .set("contingency_type", batch.word(list.contingencyType()))
            .set("order_count", (int)list.orderCount())
            .set("event_seq", batch.eventSeq())
            .set("created_at", batch.time());
    }

    /** The order's first event follows in the same command, and writes the rest of the row. */
    void options(final OrderOptionsSetDecoder order)
    {
        final boolean isPegged = PegPriceType.NONE != order.pegPriceType();
        final Row row = order(order.orderId())
            .set("strategy_id", RowBatch.optional(order.strategyId(), OrderOptionsSetDecoder.strategyIdNullValue()))
            .set("strategy_type", 0 == order.strategyType() ? null : order.strategyType())
            .set("peg_price_type", isPegged ? batch.word(order.pegPriceType()) : null)
            .set("peg_offset", isPegged ? Integer.valueOf(order.pegOffset()) : null);
        if (null != order.fields())
        {
            final OrderFieldValues fields = OrderFieldsCodec.get(order, new OrderFieldValues());
            OrderField.IN_STORE.stream().filter(fields::has).forEach((field) ->
                row.set(field.column, field.isLong() ? (Object)fields.get(field) : (Object)(int)fields.get(field)));
            row.set("memo", 0 == fields.memoSize() ? null : ByteBuffer.wrap(fields.memo()));
        }
    }

    void pegged(final OrderPeggedDecoder order)
    {
        order(order.orderId()).set("price", order.price());
    }

    /** Records a trailing stop. A second event overwrites the row when trailing starts. */
    void following(final OrderFollowingDecoder order)
    {
        batch.mutable(Table.TRAILING_STOPS, order.orderId(), 0)
            .set("order_id", order.orderId())
            .set("user_id", order.accountId())
            .set("instrument_id", order.instrumentId())
            .set("trailing_delta", order.trailingDelta())
            .set("updated_at_ns", batch.timeNs())
            .set("from_price", RowBatch.optional(order.price(), OrderFollowingDecoder.priceNullValue()));
    }

    void triggered(final OrderTriggeredDecoder order)
    {
        final Row history = history(order.accountId(), order.accountSeq(), order.orderId(), "TRIGGERED")
            .set("client_order_id", order.clientOrderId())
            .set("instrument_id", order.instrumentId())
            .set("side", batch.word(order.side()))
            .set("order_type", batch.word(order.orderType()))
            .set("stop_price", order.stopPrice())
            .set("last_price", order.lastPrice());
        // An untriggered stop has no fills.
        begin(history, OrderStatus.NEW);
        order(order.orderId())
            .set("status", OrderStatus.NEW.name())
            .set("triggered_at", batch.time())
            .set("triggered_at_ns", batch.timeNs());
    }

    /** The event lacks the cumulative quote amount; the cumulative quantity is derived from the leaves quantity. */
    void reduced(final OrderReducedDecoder order)
    {
        final long cumQuantity = order.quantity() - order.leavesQuantity();
        final Row history = history(order.accountId(), order.accountSeq(), order.orderId(), "REDUCED")
            .set("instrument_id", order.instrumentId())
            .set("side", batch.word(order.side()))
            .set("close_reason", batch.word(order.closeReason()))
            .set("reduced_quantity", order.reducedQuantity());
        for (final Row row : List.of(history, order(order.orderId())))
        {
            row.set("status", batch.word(OrderTypes.reducedStatus(order)))
                .set("quantity", order.quantity())
                .set("cum_quantity", cumQuantity)
                .set("leaves_quantity", order.leavesQuantity());
        }
        if (CloseReason.SELF_TRADE == order.closeReason())
        {
            decremented(order.orderId(), order.reducedQuantity());
        }
    }

    /** The event's sequence number is the id of the prevented match. */
    void prevented(final SelfTradePreventedDecoder match)
    {
        if (SelfTradePrevention.EXPIRE_MAKER != match.selfTradePrevention())
        {
            order(match.takerOrderId()).set("prevented_match_id", batch.eventSeq());
        }
        if (SelfTradePrevention.EXPIRE_TAKER != match.selfTradePrevention())
        {
            order(match.makerOrderId()).set("prevented_match_id", batch.eventSeq());
        }
        if (OrderProjection.isQuoteDecrement(match))
        {
            decremented(match.takerOrderId(), match.makerPreventedQuantity());
        }
    }

    /** No event has the order's total, so each decrement is a row, and the reader adds them up. */
    private void decremented(final long orderId, final long quantity)
    {
        order(orderId).set("decremented", true);
        batch.add(Table.ORDER_DECREMENTS, orderId)
            .set("order_id", orderId)
            .set("event_seq", batch.eventSeq())
            .set("quantity", quantity);
    }

    void renamed(final OrderRenamedDecoder order)
    {
        final String clientOrderId = order.clientOrderId();
        order(order.orderId()).set("client_order_id", clientOrderId);
        names.order(order.accountId(), clientOrderId, order.instrumentId(), order.orderId());
    }

    void moved(final OrderMovedDecoder order)
    {
        history(order.accountId(), order.accountSeq(), order.orderId(), "MOVED")
            .set("instrument_id", order.instrumentId())
            .set("price", order.price());
        order(order.orderId()).set("price", order.price());
    }

    /** Closes the old order and opens the new one. Both history rows share one account sequence number. */
    void replaced(final OrderReplacedDecoder order)
    {
        final Row oldHistory = history(order.accountId(), order.accountSeq(), order.replacedOrderId(), "CLOSED")
            .set("instrument_id", order.instrumentId())
            .set("side", batch.word(order.side()))
            .set("price", order.replacedPrice());
        for (final Row row : List.of(oldHistory, order(order.replacedOrderId())))
        {
            row.set("status", OrderStatus.CANCELED.name())
                .set("close_reason", CloseReason.REPLACED.name())
                .set("leaves_quantity", order.replacedLeavesQuantity())
                .set("replaced_by_order_id", order.orderId());
        }
        final Row history = history(order.accountId(), order.accountSeq(), order.orderId(), "ACCEPTED");
        final Row current = order(order.orderId());
        final String clientOrderId = order.clientOrderId();
        for (final Row row : List.of(history, current))
        {
            row.set("client_order_id", clientOrderId)
                .set("instrument_id", order.instrumentId())
                .set("side", batch.word(order.side()))
                .set("order_type", batch.word(order.orderType()))
                .set("time_in_force", batch.word(order.timeInForce()))
                .set("price", order.price())
                .set("quantity", order.quantity())
                .set("leaves_quantity", order.quantity())
                .set("replaces_order_id", order.replacedOrderId());
            begin(row, OrderStatus.NEW);
        }
        own(current, order.accountId(), order.selfTradePrevention())
            .set("hold_asset_id", order.holdAssetId())
            .set("hold_amount", order.holdAmount());
        names.order(order.accountId(), clientOrderId, order.instrumentId(), order.orderId());
    }

    void closed(final OrderClosedDecoder order)
    {
        final Row history = history(order.accountId(), order.accountSeq(), order.orderId(), "CLOSED")
            .set("instrument_id", order.instrumentId())
            .set("side", batch.word(order.side()));
        final Row current = order(order.orderId());
        final CloseReason exactReason = CloseReasons.exact(order);
        if (exactReason != order.closeReason())
        {
            current.set("exact_close_reason", batch.word(exactReason));
        }
        for (final Row row : List.of(history, current))
        {
            row.set("status", batch.word(order.orderStatus()))
                .set("close_reason", batch.word(order.closeReason()))
                .set("cum_quantity", order.cumQuantity())
                .set("cum_quote_amount", order.cumQuoteAmount())
                .set("leaves_quantity", order.leavesQuantity());
        }
    }

    /** Updates the order only; the fill itself is a row of user_trades. */
    void filled(final TradeDecoder trade, final Side side)
    {
        final boolean buyer = Side.BUY == side;
        final long orderId = buyer ? trade.buyerOrderId() : trade.sellerOrderId();
        final long leaves = buyer ? trade.buyerLeavesQuantity() : trade.sellerLeavesQuantity();
        order(orderId)
            .set("status", (0 == leaves ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED).name())
            .set("cum_quantity", buyer ? trade.buyerCumQuantity() : trade.sellerCumQuantity())
            .set("cum_quote_amount", buyer ? trade.buyerCumQuoteAmount() : trade.sellerCumQuoteAmount())
            .set("leaves_quantity", leaves);
    }

    private static void begin(final Row row, final OrderStatus status)
    {
        row.set("status", status.name()).set("cum_quantity", 0L).set("cum_quote_amount", 0L);
    }

    private Row own(final Row current, final long accountId, final SelfTradePrevention mode)
    {
        return current.set("user_id", accountId)
            .set("self_trade_prevention", batch.word(mode))
            .set("created_at", batch.time())
            .set("created_at_ns", batch.timeNs());
    }

    private Row history(final long accountId, final long accountSeq, final long orderId, final String type)
    {
        batch.fillTimeline(accountId, accountSeq);
        return batch.add(Table.ORDER_HISTORY, accountId)
            .set("user_id", accountId)
            .set("bucket", accountSeq / RowMapper.ROWS_PER_BUCKET)
            .set("account_seq", accountSeq)
            .set("order_id", orderId)
            .set("event_seq", batch.eventSeq())
            .set("event_type", type)
            .set("created_at", batch.time());
    }

    private Row order(final long orderId)
    {
        return batch.mutable(Table.ORDERS, orderId, 0).set("order_id", orderId).set("updated_at_ns", batch.timeNs());
    }
}
