package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderFieldsDecoder;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.TimeInForce;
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
import io.lockstep.settlement.cql.Table;
import org.agrona.collections.Long2ObjectHashMap;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Expected rows of orders, of its history and of the other tables about single orders. The bridge copies
 * quantities and status from each event; here they come from the verifier's own model. So call this after {@link
 * OrderModel} has applied the event. Single-threaded.
 */
final class ExpectedOrders
{
    private static final String[] TERMS = {"client_order_id", "side", "order_type", "time_in_force", "price",
        "quantity", "quote_quantity", "stop_price", "display_quantity", "expire_at", "replaces_order_id", "status",
        "cum_quantity", "cum_quote_amount", "leaves_quantity"};

    private final ExpectedTables tables;
    private final Long2ObjectHashMap<ReplayedOrder> books;

    /** The order whose row has begun with its options, one event before the order itself; or 0. */
    private long announcedOrderId;

    ExpectedOrders(final ExpectedTables tables, final Long2ObjectHashMap<ReplayedOrder> books)
    {
        this.tables = tables;
        this.books = books;
    }

    /** Returns whether a row of orders or trailing_stops belongs to an open order. */
    boolean isOpen(final ExpectedRow order)
    {
        final ReplayedOrder state = books.get(order.number("order_id"));
        return null != state && state.isOpen() || announcedOrderId == order.number("order_id");
    }

    /** An order that the model does not know has already failed a check in {@link OrderModel}. */
    private ExpectedRow order(final long orderId)
    {
        final ExpectedRow row = tables.updated(Table.ORDERS, orderId).set("updated_at_ns", tables.timeNs());
        final ReplayedOrder state = books.get(orderId);
        return null == state ? row : row
            .set("user_id", state.accountId).set("instrument_id", state.instrumentId)
            .set("side", state.side).set("order_type", state.orderType)
            .set("price", state.price).set("stop_price", state.stopPrice)
            .set("quantity", state.quantity).set("quote_quantity", state.quoteQuantity)
            .set("cum_quantity", state.cumQuantity).set("cum_quote_amount", state.cumQuoteAmount)
            .set("leaves_quantity", state.leavesQuantity)
            .set("status", state.status).set("close_reason", state.reason);
    }

    /** Adds an order_history row, which has only the columns that its event type carries. */
    private ExpectedRow report(
        final ExpectedRow order, final long accountSeq, final String type, final String... columns)
    {
        final long accountId = order.number("user_id");
        return tables.row(Table.ORDER_HISTORY, accountId, tables.reportBucket(accountId, accountSeq), accountSeq,
            order.get("order_id"))
            .set("event_type", type).set("event_seq", tables.eventSeq()).set("created_at", tables.timeMs())
            .copy(order, "instrument_id").copy(order, columns);
    }

    private ExpectedRow named(final long orderId, final String clientOrderId)
    {
        final ExpectedRow order = order(orderId).set("client_order_id", clientOrderId);
        tables.row(Table.ORDERS_BY_CLIENT_ID, order.get("user_id"), clientOrderId, order.get("instrument_id"))
            .copy(order, "order_id", "event_seq");
        return order;
    }

    private ExpectedRow created(
        final long orderId, final String clientOrderId, final TimeInForce timeInForce, final SelfTradePrevention mode)
    {
        announcedOrderId = 0;
        return named(orderId, clientOrderId).set("time_in_force", timeInForce).set("self_trade_prevention", mode)
            .set("created_at", tables.timeMs()).set("created_at_ns", tables.timeNs());
    }

    void accepted(final OrderAcceptedDecoder event)
    {
        final long expireNs = event.expireTimeNs();
        report(created(event.orderId(), event.clientOrderId(), event.timeInForce(), event.selfTradePrevention())
            .set("display_quantity", event.displayQuantity()).set("expire_at_ns", expireNs)
            .set("expire_at", Fields.MISSING == expireNs ? null : TimeUnit.NANOSECONDS.toMillis(expireNs))
            .set("hold_asset_id", event.holdAssetId()).set("hold_amount", event.holdAmount()),
            event.accountSeq(), "ACCEPTED", TERMS);
    }

    void pending(final OrderPendingDecoder event)
    {
        report(created(event.orderId(), event.clientOrderId(), event.timeInForce(), event.selfTradePrevention())
            .set("pending_trailing_delta", 0 == event.trailingDelta() ? null : event.trailingDelta())
            .set("display_quantity", event.displayQuantity()), event.accountSeq(), "PENDING", TERMS);
    }

    void options(final OrderOptionsSetDecoder event)
    {
        final boolean isPegged = PegPriceType.NONE != event.pegPriceType();
        announcedOrderId = event.orderId();
        order(event.orderId()).set("strategy_id", event.strategyId())
            .set("strategy_type", 0 == event.strategyType() ? null : event.strategyType())
            .set("peg_price_type", isPegged ? event.pegPriceType() : null)
            .set("peg_offset", isPegged ? Integer.valueOf(event.pegOffset()) : null);
        final OrderFieldsDecoder fields = event.fields();
        if (null != fields && fields.presence().chainFilledQuantity())
        {
            order(event.orderId()).set("chain_filled_quantity", fields.chainFilledQuantity());
        }
        if (null != fields && fields.presence().chainOrderId())
        {
            order(event.orderId()).set("chain_order_id", fields.chainOrderId());
        }
        if (null != fields && fields.presence().chainFilledAmount())
        {
            order(event.orderId()).set("chain_filled_amount", fields.chainFilledAmount());
        }
        if (null != fields && fields.presence().memoSize() && fields.memoSize() > 0)
        {
            final byte[] memo = new byte[fields.memoSize()];
            fields.buffer().getBytes(fields.offset() + OrderFieldsDecoder.memoEncodingOffset(), memo);
            order(event.orderId()).set("memo", ByteBuffer.wrap(memo));
        }
    }

    void pegged(final OrderPeggedDecoder event)
    {
        order(event.orderId());
    }

    void replaced(final OrderReplacedDecoder event)
    {
        report(order(event.replacedOrderId()).set("replaced_by_order_id", event.orderId()), event.accountSeq(),
            "CLOSED", "side", "price", "status", "close_reason", "leaves_quantity", "replaced_by_order_id");
        report(created(event.orderId(), event.clientOrderId(), event.timeInForce(), event.selfTradePrevention())
            .set("replaces_order_id", event.replacedOrderId())
            .set("hold_asset_id", event.holdAssetId()).set("hold_amount", event.holdAmount()),
            event.accountSeq(), "ACCEPTED", TERMS);
    }

    void triggered(final OrderTriggeredDecoder event)
    {
        report(order(event.orderId()).set("triggered_at", tables.timeMs()).set("triggered_at_ns", tables.timeNs()),
            event.accountSeq(), "TRIGGERED", "side", "stop_price", "status", "cum_quantity", "cum_quote_amount")
            .set("client_order_id", event.clientOrderId()).set("order_type", event.orderType())
            .set("last_price", event.lastPrice());
    }

    void reduced(final OrderReducedDecoder event)
    {
        report(order(event.orderId()), event.accountSeq(), "REDUCED",
            "side", "status", "quantity", "cum_quantity", "leaves_quantity")
            .set("close_reason", event.closeReason()).set("reduced_quantity", event.reducedQuantity());
        if (CloseReason.SELF_TRADE == event.closeReason())
        {
            decremented(event.orderId(), event.reducedQuantity());
        }
    }

    void prevented(final SelfTradePreventedDecoder event)
    {
        final SelfTradePrevention mode = event.selfTradePrevention();
        if (SelfTradePrevention.EXPIRE_TAKER != mode)
        {
            order(event.makerOrderId()).set("prevented_match_id", tables.eventSeq());
        }
        if (SelfTradePrevention.EXPIRE_MAKER != mode)
        {
            final ExpectedRow taker = order(event.takerOrderId()).set("prevented_match_id", tables.eventSeq());
            if (SelfTradePrevention.DECREMENT == mode && null == taker.get("quantity"))
            {
                decremented(event.takerOrderId(), event.makerPreventedQuantity());
            }
        }
    }

    private void decremented(final long orderId, final long quantity)
    {
        order(orderId).set("decremented", true);
        tables.row(Table.ORDER_DECREMENTS, orderId, tables.eventSeq()).set("quantity", quantity);
    }

    void moved(final OrderMovedDecoder event)
    {
        report(order(event.orderId()), event.accountSeq(), "MOVED", "price");
    }

    void closed(final OrderClosedDecoder event)
    {
        final CloseReason exactReason = 0 == event.reserved() ? null : CloseReason.get(event.reserved());
        report(order(event.orderId()).set("exact_close_reason", exactReason), event.accountSeq(), "CLOSED",
            "side", "status", "close_reason", "cum_quantity", "cum_quote_amount", "leaves_quantity");
    }

    void renamed(final OrderRenamedDecoder event)
    {
        named(event.orderId(), event.clientOrderId());
    }

    void filled(final TradeDecoder trade)
    {
        order(trade.buyerOrderId());
        order(trade.sellerOrderId());
    }

    void following(final OrderFollowingDecoder event)
    {
        tables.updated(Table.TRAILING_STOPS, event.orderId()).set("updated_at_ns", tables.timeNs())
            .set("user_id", event.accountId()).set("instrument_id", event.instrumentId())
            .set("trailing_delta", event.trailingDelta()).set("from_price", event.price());
    }

    void listed(final OrderListCreatedDecoder event)
    {
        tables.row(Table.ORDER_LISTS, event.orderListId())
            .set("user_id", event.accountId()).set("instrument_id", event.instrumentId())
            .set("client_list_id", event.clientListId()).set("contingency_type", event.contingencyType())
            .set("order_count", event.orderCount())
            .set("event_seq", tables.eventSeq()).set("created_at", tables.timeMs());
    }
}
