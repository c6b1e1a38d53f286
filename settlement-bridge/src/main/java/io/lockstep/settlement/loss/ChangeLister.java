package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.settlement.export.TimestampFormatter;
import io.lockstep.settlement.export.TradeRecordMapper;

import java.math.BigDecimal;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists lost events in the record's CSV files, and counts them. Single-threaded. */
final class ChangeLister
{
    static final String MONEY = "money.csv";
    static final String TRADES = "trades.csv";
    static final String ORDERS = "orders.csv";
    static final String CHANGES = "changes.csv";

    private final RecordFiles files;
    private final MarketNames names;
    private final Map<String, Long> counts = new TreeMap<>();
    /** The first event of the current command. */
    private long commandSeq;
    private String requestedBy = "";
    private String reason = "";
    private long highestOrderId;
    private long highestTradeId;
    private long highestAccountId;

    ChangeLister(final RecordFiles files, final MarketNames names)
    {
        this.files = files;
        this.names = names;
        files.line(MONEY, "event_seq,time,change,account_id,asset,available,held,transfer_id,counterparty_account_id," +
            "note,requested_by,reason");
        files.line(TRADES, TradeRecordMapper.HEADER);
        files.line(ORDERS, "event_seq,time,change,order_id,account_id,symbol,client_order_id,side,price,quantity");
        files.line(CHANGES, "event_seq,time,change,details,requested_by,reason");
    }

    void onEvent(final EventView event)
    {
        if (commandSeq != event.header().eventSeq() - event.header().indexInCommand())
        {
            commandSeq = event.header().eventSeq() - event.header().indexInCommand();
            requestedBy = "";
            reason = "";
        }
        OrderTouch.of(event).forEach((order) -> order(event, order));
        final Runnable listing = switch (event.type())
        {
            case COMMAND_ATTRIBUTED -> () ->
            {
                requestedBy = event.attribution().requestedBy();
                reason = event.attribution().reason();
                change(event);
            };
            case BALANCE_CHANGED -> () -> movement(event, event.balance());
            case TRADE -> () ->
            {
                files.line(TRADES, TradeRecordMapper.line(event, names.referenceData()));
                counts.merge(TRADES, 1L, Long::sum);
                highestTradeId = Math.max(highestTradeId, event.trade().tradeId());
            };
            case ACCOUNT_CREATED -> () ->
            {
                highestAccountId = Math.max(highestAccountId, event.account().accountId());
                change(event);
            };
            // Apart from their effects on orders, these events are listed only if the audit trail includes them.
            case GENESIS_RECORDED, ASSET_CREATED, INSTRUMENT_CREATED, ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED,
                ORDER_CLOSED, COMMAND_REJECTED, STATE_HASH_TAKEN, ORDER_REPLACED, ACCOUNT_CHANGED,
                INSTRUMENT_STATUS_CHANGED, INSTRUMENT_UPDATED, FEES_CHANGED, ORDER_MOVED, ORDER_LIST_CREATED,
                ORDER_HOLD_RAISED, ORDER_PENDING, ORDER_RATES_CHANGED, ORDER_RENAMED, ORDER_FOLLOWING, CLOSURE_CHANGED,
                APPROVAL_RULE_CHANGED, APPROVAL_CHANGED, ORDER_OPTIONS_SET, ORDER_PEGGED, SELF_TRADE_PREVENTED,
                CANCEL_REQUESTED, ORDER_LIMITS_CHANGED, API_KEY_CHANGED, API_KEY_REVOKED, LISTEN_KEY_CHANGED,
                SKIPPABLE -> () -> change(event);
        };
        listing.run();
    }

    private void movement(final EventView event, final BalanceChangedDecoder it)
    {
        highestAccountId = Math.max(highestAccountId, it.accountId());
        line(MONEY, event, it.reason(), it.accountId(), names.asset(it.assetId()).code(),
            names.amount(it.availableDelta(), it.assetId()), names.amount(it.heldDelta(), it.assetId()),
            text(it.transferId()), it.counterpartyAccountId() > 0 ? it.counterpartyAccountId() : "", text(it.note()),
            text(requestedBy), text(reason));
    }

    private void order(final EventView event, final OrderTouch it)
    {
        highestOrderId = Math.max(highestOrderId, it.orderId());
        highestAccountId = Math.max(highestAccountId, it.accountId());
        final Instrument instrument = names.instrument(it.instrumentId());
        line(ORDERS, event, it.change(), it.orderId(), it.accountId(), instrument.symbol(), text(it.clientOrderId()),
            null == it.side() ? "" : it.side(), decimal(it.price(), instrument.priceScale()),
            decimal(it.quantity(), instrument.quantityScale()));
    }

    private void change(final EventView event)
    {
        final Map<String, Object> change = AuditChanges.describe(event, names.referenceData());
        if (null != change)
        {
            final String details = change.entrySet().stream()
                .filter((field) -> !"event".equals(field.getKey()) && null != field.getValue())
                .map((field) -> field.getKey() + "=" + field.getValue()).collect(Collectors.joining(" "));
            line(CHANGES, event, change.get("event"), text(details), text(requestedBy), text(reason));
        }
    }

    private void line(final String file, final EventView event, final Object... fields)
    {
        final long timeNs = event.header().clusterTimeNs();
        final StringJoiner line = new StringJoiner(",")
            .add(Long.toString(event.header().eventSeq())).add(0 == timeNs ? "" : TimestampFormatter.text(timeNs));
        for (final Object field : fields)
        {
            line.add(field.toString());
        }
        files.line(file, line.toString());
        counts.merge(file, 1L, Long::sum);
    }

    private static String decimal(final long mantissa, final int scale)
    {
        return OrderTouch.ABSENT == mantissa ? "" : BigDecimal.valueOf(mantissa, scale).toPlainString();
    }

    /** Quotes a user's text for CSV. An apostrophe keeps a spreadsheet from taking it as a formula. */
    static String text(final String value)
    {
        final String inert = !value.isEmpty() && "=+-@\t\r".indexOf(value.charAt(0)) >= 0 ? "'" + value : value;
        return inert.chars().anyMatch((c) -> ",\"\r\n".indexOf(c) >= 0) ?
            '"' + inert.replace("\"", "\"\"") + '"' : inert;
    }

    /** The number of lines in a file, without its header. */
    long count(final String file)
    {
        return counts.getOrDefault(file, 0L);
    }

    long highestOrderId()
    {
        return highestOrderId;
    }

    long highestTradeId()
    {
        return highestTradeId;
    }

    long highestAccountId()
    {
        return highestAccountId;
    }
}
