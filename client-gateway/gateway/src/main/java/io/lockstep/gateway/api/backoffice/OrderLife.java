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
    private record Step(long timeNs, long eventSeq, String event, String price, String quantity, String detail)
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
     * Adds the order's acceptance and its changes. The order holds only its latest price and quantity, so the original
     * values are derived from the changes, and omitted if they cannot be derived.
     */
    void accept(final List<OrderChangeRecord> changes, final List<OrderAmendment> amendments)
    {
        final boolean hasMoved = changes.stream().anyMatch((change) -> OrderChangeRecord.Kind.MOVED == change.kind());
        final boolean hasQuantity = OrderInfo.NONE != order.quantity() && amendments.size() >=
            changes.stream().filter((change) -> CloseReason.USER_REQUEST.name().equals(change.reason())).count();
        final long amended = amendments.stream().mapToLong((one) -> one.oldQuantity() - one.quantity()).sum();
        steps.add(new Step(
            order.createTimeNs(), 0, "ACCEPTED", hasMoved ? null : price(market, order.price()),
            hasQuantity ? quantity(market, order.originalQuantity() + amended) : null,
            order.side() + " " + order.orderType() + " " + order.timeInForce() +
            terms(market, order.quoteQuantity(), order.stopPrice())));
        changes.forEach(this::add);
    }

    private static String terms(final Instrument market, final long quoteQuantity, final long stopPrice)
    {
        final String quote = BackOfficeJson.decimal(quoteQuantity, market.quote().scale());

        return " in " + market.symbol() + (null == quote ? "" : " for " + quote + ' ' + market.quote().code()) +
            (OrderInfo.NONE == stopPrice ? "" : ", stop price " + price(market, stopPrice));
    }

    private static String price(final Instrument market, final long price)
    {
        return null == market ? null : BackOfficeJson.decimal(price, market.priceScale());
    }

    private static String quantity(final Instrument market, final long quantity)
    {
        return null == market ? null : BackOfficeJson.decimal(quantity, market.quantityScale());
    }

    boolean isEmpty()
    {
        return steps.isEmpty();
    }

    void add(final AccountTrade fill)
    {
        final Asset feeAsset = json.names().asset(fill.feeAssetId());
        steps.add(new Step(
            fill.timeNs(), fill.eventSeq(), "FILL", price(market, fill.trade().price()),
            quantity(market, fill.trade().quantity()),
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
            change.timeNs(), change.eventSeq(), change.kind().name(), price(market, change.price()),
            quantity(market, change.quantity()), detail));
    }

    void add(final RejectedCommand reject)
    {
        final Instrument named = json.names().instrument(reject.instrumentId());
        steps.add(new Step(
            reject.timeNs(), reject.eventSeq(), "REJECTED", price(named, reject.price()),
            quantity(named, reject.quantity()),
            reject.command() + (null == reject.side() ? "" : " " + reject.side()) +
            (null == reject.orderType() ? "" : " " + reject.orderType()) +
            (null == named ? "" : terms(named, reject.quoteQuantity(), reject.stopPrice())) + ": " + reject.code()));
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
        steps.add(new Step(order.updateTimeNs(), eventSeq, "CLOSED", null, null, detail.toString()));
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
            json.order(out.beginObject(), order, false);
            out.endObject();
        }
        else
        {
            json.order(out.beginObject(), order, true);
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
                .field("price", step.price())
                .field("quantity", step.quantity())
                .field("detail", step.detail())
                .endObject();
        }
        return out.endArray().field("incomplete", incomplete).endObject();
    }
}
