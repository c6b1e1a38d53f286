package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.order.OrderAmendment;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Collects the steps of one order's life, in any order, and writes them oldest first. Not thread-safe. */
final class OrderLife
{
    private final List<Step> steps = new ArrayList<>();
    private final BackOfficeJson json;
    private final OrderInfo order;
    private final Instrument market;
    private AuditEntry closedBy;

    /** {@code eventSeq} orders the steps of one millisecond, and is 0 if it is unknown. */
    private record Step(long timeNs, long eventSeq, String event, long price, long quantity, String detail)
    {
    }

    /** The order is null if it was only ever rejected. */
    OrderLife(final BackOfficeJson json, final OrderInfo order)
    {
        this.json = json;
        this.order = order;
        this.market = null == order ? null : json.names().instrument(order.instrumentId());
    }

    /**
     * Adds the order's acceptance and its changes. The order has its latest price and quantity, so the first ones are
     * derived, and omitted if a change hides them.
     */
    void accept(final List<OrderChangeRecord> changes, final List<OrderAmendment> amendments)
    {
        final boolean hasMoved = changes.stream().anyMatch((change) -> OrderChangeRecord.Kind.MOVED == change.kind());
        final boolean hasQuantity = OrderInfo.NONE != order.quantity() && amendments.size() >=
            changes.stream().filter((change) -> CloseReason.USER_REQUEST.name().equals(change.reason())).count();
        final long amended = amendments.stream().mapToLong((one) -> one.oldQuantity() - one.quantity()).sum();
        final String quote = BackOfficeJson.decimal(order.quoteQuantity(), market.quote().scale());
        final String stopPrice = BackOfficeJson.decimal(order.stopPrice(), market.priceScale());
        steps.add(new Step(
            order.createTimeNs(), 0, "ACCEPTED", hasMoved ? OrderInfo.NONE : order.price(),
            hasQuantity ? order.originalQuantity() + amended : OrderInfo.NONE,
            order.side() + " " + order.orderType() + " " + order.timeInForce() + " in " + market.symbol() +
            (null == quote ? "" : " for " + quote + ' ' + market.quote().code()) +
            (null == stopPrice ? "" : ", stop price " + stopPrice)));
        changes.forEach(this::add);
    }

    boolean isEmpty()
    {
        return steps.isEmpty();
    }

    void add(final AccountTrade fill)
    {
        final Asset feeAsset = json.names().asset(fill.feeAssetId());
        steps.add(new Step(
            fill.timeNs(), fill.eventSeq(), "FILL", fill.trade().price(), fill.trade().quantity(),
            "trade " + fill.trade().tradeId() + " as " + (fill.isMaker() ? "maker" : "taker") + ", fee " +
            BackOfficeJson.decimal(fill.fee(), feeAsset.scale()) + ' ' + feeAsset.code()));
    }

    private void add(final OrderChangeRecord change)
    {
        final String detail = switch (change.kind())
        {
            case TRIGGERED -> "a trade reached the stop price";
            case REDUCED -> "new total quantity: " + change.reason();
            case MOVED -> "new price";
        };
        steps.add(new Step(
            change.timeNs(), change.eventSeq(), change.kind().name(), change.price(), change.quantity(), detail));
    }

    void add(final RejectedCommand reject)
    {
        final Instrument named = json.names().instrument(reject.instrumentId());
        steps.add(new Step(
            reject.timeNs(), reject.eventSeq(), "REJECTED", OrderInfo.NONE, OrderInfo.NONE,
            reject.command() + (null == named ? "" : " in " + named.symbol()) + ": " + reject.code()));
    }

    /** {@code cause} is the command of staff that closed the order, or null. */
    void close(final long eventSeq, final AuditEntry cause)
    {
        closedBy = cause;
        final StringBuilder detail = new StringBuilder(order.status().name());
        if (null != cause)
        {
            detail.append(" by ").append(json.call().shownKey(cause.requestedBy())).append(" with ")
                .append(cause.command()).append(null == cause.reason() ? "" : ": " + cause.reason());
        }
        else if (CloseReason.NONE != order.closeReason())
        {
            detail.append(": ").append(order.closeReason());
        }
        steps.add(new Step(
            order.updateTimeNs(), eventSeq, "CLOSED", OrderInfo.NONE, OrderInfo.NONE, detail.toString()));
    }

    JsonWriter toJson(final String incomplete)
    {
        final JsonWriter out = new JsonWriter().beginObject().name("order");
        if (null == order)
        {
            out.json("null");
        }
        else if (null == closedBy)
        {
            json.order(out.beginObject(), order);
            out.endObject();
        }
        else
        {
            // The core closes an order for staff as it does for its owner.
            final boolean isCancel = CloseReason.USER_REQUEST == order.closeReason();
            json.order(out.beginObject(), order, isCancel ? "STAFF_REQUEST" : order.closeReason().name());
            out.field("closedBy", json.call().shownKey(closedBy.requestedBy())).endObject();
        }
        out.beginArray("life");
        steps.sort(Comparator.comparingLong((final Step step) -> TimeUnit.NANOSECONDS.toMillis(step.timeNs()))
            .thenComparingLong(Step::eventSeq));
        for (final Step step : steps)
        {
            out.beginObject()
                .field("time", json.call().time(step.timeNs()))
                .field("event", step.event())
                .field("price", null == market ? null : BackOfficeJson.decimal(step.price(), market.priceScale()))
                .field("quantity",
                    null == market ? null : BackOfficeJson.decimal(step.quantity(), market.quantityScale()))
                .field("detail", step.detail())
                .endObject();
        }
        return out.endArray().field("incomplete", incomplete).endObject();
    }
}
