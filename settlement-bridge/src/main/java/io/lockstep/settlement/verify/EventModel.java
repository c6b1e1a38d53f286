package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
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
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The verifier's independent model of the exchange. It recomputes balances and orders from the events' business fields,
 * compares them with the values that the events report, and derives the stores' expected contents. Single-threaded.
 */
public final class EventModel
{
    private final EventView view = new EventView();
    private final Check known = new Check("events known");
    private final ReferenceDataModel reference = new ReferenceDataModel();
    private final ExpectedTables tables = new ExpectedTables();
    private final Ledger ledger = new Ledger(tables);
    private final MoneyMovementModel money = new MoneyMovementModel(ledger);
    private final OrderModel orders = new OrderModel(ledger, reference);
    private final FillLimitChecks fillLimits = new FillLimitChecks(orders.fills());
    private final MakerProtectionChecks protections = new MakerProtectionChecks(orders.fills());
    private final TradeChecks tradeChecks = new TradeChecks(ledger, reference);
    private final ExpectedReference referenceRows = new ExpectedReference(tables);
    private final ExpectedOrders orderRows = new ExpectedOrders(tables, orders.orders());
    private final ExpectedTrades tradeRows = new ExpectedTrades(tables);
    private final ExpectedAggregates sums = new ExpectedAggregates(tables);
    private final ExpectedMovements movements = new ExpectedMovements(tables);
    private final ExpectedAudit auditRows = new ExpectedAudit(tables);
    private final RestoreTracker restores = new RestoreTracker();
    private final Map<Table, RowDigest> digests = new HashMap<>();
    private final TopicOffsets topicOffsets = new TopicOffsets();
    private final transient Map<Table, Predicate<ExpectedRow>> stillOpen = Map.of(
        Table.ORDERS, orderRows::isOpen,
        Table.TRAILING_STOPS, orderRows::isOpen,
        Table.CANDLES, sums::isOpen,
        Table.TRADE_DAYS, sums::isOpen,
        Table.ACCOUNT_STATISTICS, sums::isOpen,
        Table.DEPOSITS_AND_WITHDRAWALS, ExpectedMovements::isOpen,
        Table.FILLED_BUCKETS, this::mayBeFilledLater);
    /** The cluster time of each event in the current range. */
    private final LongArrayList timesNs = new LongArrayList();
    private long lastTradeId;
    private long events;
    private transient boolean mayBeFilled;

    /** Applies the next event, whose SBE message header is at the offset. */
    public void onEvent(final DirectBuffer buffer, final int offset)
    {
        view.wrap(buffer, offset);
        events++;
        final long eventSeq = view.header().eventSeq();
        final boolean isLastOfCommand = 0 != view.header().lastOfCommand();
        timesNs.addLong(view.header().clusterTimeNs());
        tables.beginEvent(eventSeq, view.header().clusterTimeNs());
        ledger.begin(eventSeq);
        money.begin(view);
        restores.onEvent(view);
        keepBooks();
        protections.onEvent(view);
        expectRows();
        auditRows.onEvent(view, buffer, offset);
        tables.endEvent();

        known.require(view.isKnown() || view.isSkippable(),
            () -> "event " + eventSeq + " is of template " + view.templateId() + ", which this version does not know");
        ledger.end(isLastOfCommand);
        if (isLastOfCommand)
        {
            tradeChecks.endCommand(eventSeq);
            orders.endCommand();
            fillLimits.endCommand();
        }
    }

    SiteModel site()
    {
        return money.site();
    }

    RestoreTracker restores()
    {
        return restores;
    }

    private void keepBooks()
    {
        switch (view.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> reference.asset(view.asset());
            case InstrumentCreatedDecoder.TEMPLATE_ID -> reference.instrument(view.instrument());
            case InstrumentUpdatedDecoder.TEMPLATE_ID ->
            {
                reference.instrumentRules(view.instrumentUpdated());
                orders.rulesChanged(view.instrumentUpdated().instrumentId());
            }
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
            {
                reference.instrumentStatus(view.instrumentStatus());
                tradeChecks.uncrossed(view.instrumentStatus());
            }
            case AccountCreatedDecoder.TEMPLATE_ID -> reference.account(view.account());
            case AccountChangedDecoder.TEMPLATE_ID -> reference.account(view.accountChanged());
            case FeesChangedDecoder.TEMPLATE_ID -> reference.fees(view.fees());
            case BalanceChangedDecoder.TEMPLATE_ID -> money.changed(view, view.balance());
            case OrderAcceptedDecoder.TEMPLATE_ID -> orders.accepted(view, view.accepted());
            case OrderTriggeredDecoder.TEMPLATE_ID -> orders.triggered(view, view.triggered());
            case OrderPendingDecoder.TEMPLATE_ID -> orders.pending(view, view.pending());
            case OrderFollowingDecoder.TEMPLATE_ID -> orders.following(view.following());
            case OrderListCreatedDecoder.TEMPLATE_ID -> orders.listed(view.orderList());
            case OrderHoldRaisedDecoder.TEMPLATE_ID -> orders.raised(view.holdRaised());
            case OrderOptionsSetDecoder.TEMPLATE_ID -> orders.options(view.options());
            case OrderPeggedDecoder.TEMPLATE_ID -> orders.pegged(view.pegged());
            case SelfTradePreventedDecoder.TEMPLATE_ID ->
            {
                orders.prevented(view.prevented());
                fillLimits.prevented(view.prevented());
            }
            case CancelRequestedDecoder.TEMPLATE_ID -> orders.cancelRequested(view.cancelRequested());
            case OrderMovedDecoder.TEMPLATE_ID -> orders.moved(view, view.moved());
            case OrderReducedDecoder.TEMPLATE_ID -> orders.reduced(view, view.reduced());
            case OrderRenamedDecoder.TEMPLATE_ID -> orders.renamed(view.renamed());
            case OrderReplacedDecoder.TEMPLATE_ID -> orders.replaced(view, view.replaced());
            case OrderClosedDecoder.TEMPLATE_ID ->
            {
                orders.closed(view, view.closed());
                fillLimits.closed(view.closed());
            }
            case OrderLimitsChangedDecoder.TEMPLATE_ID -> fillLimits.changed(view.orderLimits());
            case TradeDecoder.TEMPLATE_ID -> trade(view.trade());
            default ->
            {
                // The other events affect neither balances nor orders.
            }
        }
    }

    /** Adds the event's expected rows. The ledger has already added those of its balance legs. */
    private void expectRows()
    {
        switch (view.templateId())
        {
            case BalanceChangedDecoder.TEMPLATE_ID -> movements.changed(view.balance());
            case OrderAcceptedDecoder.TEMPLATE_ID ->
            {
                orderRows.accepted(view.accepted());
                sums.accepted(view.accepted().accountId(), view.accepted().instrumentId());
            }
            case OrderTriggeredDecoder.TEMPLATE_ID -> orderRows.triggered(view.triggered());
            case OrderPendingDecoder.TEMPLATE_ID -> orderRows.pending(view.pending());
            case OrderFollowingDecoder.TEMPLATE_ID -> orderRows.following(view.following());
            case OrderListCreatedDecoder.TEMPLATE_ID -> orderRows.listed(view.orderList());
            case OrderOptionsSetDecoder.TEMPLATE_ID -> orderRows.options(view.options());
            case OrderPeggedDecoder.TEMPLATE_ID -> orderRows.pegged(view.pegged());
            case OrderMovedDecoder.TEMPLATE_ID -> orderRows.moved(view.moved());
            case OrderReducedDecoder.TEMPLATE_ID -> orderRows.reduced(view.reduced());
            case SelfTradePreventedDecoder.TEMPLATE_ID -> orderRows.prevented(view.prevented());
            case OrderRenamedDecoder.TEMPLATE_ID -> orderRows.renamed(view.renamed());
            case OrderReplacedDecoder.TEMPLATE_ID ->
            {
                orderRows.replaced(view.replaced());
                sums.replaced(view.replaced().accountId(), view.replaced().instrumentId());
            }
            case OrderClosedDecoder.TEMPLATE_ID ->
            {
                orderRows.closed(view.closed());
                sums.closed(view.closed());
            }
            case TradeDecoder.TEMPLATE_ID ->
            {
                tradeRows.trade(view.trade());
                orderRows.filled(view.trade());
                sums.trade(view.trade());
            }
            default -> referenceRows.onEvent(view);
        }
    }

    /**
     * Starts a new range after the last event, and drops the expected rows of earlier events. Memory is thus bounded by
     * one range plus the open state, regardless of the stream's length.
     */
    public void beginRange()
    {
        timesNs.clear();
        timesNs.trimToSize();
        orders.beginRange();
        tables.beginRange(stillOpen);
    }

    /** Returns whether a later event may update the row, so that the next range keeps it. */
    boolean isOpen(final ExpectedRow row)
    {
        final Predicate<ExpectedRow> isOpen = stillOpen.get(row.table());
        return null == isOpen ? !ExpectedTables.isHistory(row.table()) : isOpen.test(row);
    }

    /** filled_buckets has no eventSeq, so infer from the bucket whether a later event could write the row. */
    boolean mayBeFilledLater(final Fields row)
    {
        final long lastId = switch (row.text("of_table"))
        {
            case "market_trades" -> lastTradeId;
            case "money_movements", "audit_events", "rejected_commands" -> events;
            case "order_history" -> orders.accountSeq(row.number("owner_id")) + ExpectedTables.BUCKET_SIZE;
            default -> Long.MAX_VALUE;
        };
        final long bucket = row.number("bucket");
        return bucket >= lastId / ExpectedTables.BUCKET_SIZE &&
            row.number("era") == bucket / ExpectedTables.BUCKET_SIZE;
    }

    /** Returns the summary of a table's rows that were compared, and that no later event updates. */
    RowDigest digest(final Table table)
    {
        return digests.computeIfAbsent(table, (any) -> new RowDigest());
    }

    TopicOffsets topicOffsets()
    {
        return topicOffsets;
    }

    /** Records that the tables may have gained rows that they lacked when their range was compared. */
    void onPossibleFill()
    {
        mayBeFilled = true;
    }

    boolean mayBeFilled()
    {
        return mayBeFilled;
    }

    private void trade(final TradeDecoder trade)
    {
        final int base = trade.baseAssetId();
        final int quote = trade.quoteAssetId();
        final long paid = Math.addExact(trade.quoteAmount(), trade.buyerRefund());
        tradeChecks.trade(trade);
        fillLimits.trade(trade);
        orders.filled(view, trade, paid);

        final long buyer = trade.buyerAccountId();
        final long seller = trade.sellerAccountId();
        final String refId = Long.toString(trade.tradeId());
        ledger.leg(0, buyer, quote, trade.buyerRefund(), -paid, trade.buyerQuote(), "trade_debit", refId);
        ledger.leg(1, buyer, base, trade.baseAmount() - trade.buyerFee(), 0, trade.buyerBase(), "trade_credit", refId);
        ledger.leg(2, seller, base, 0, -trade.baseAmount(), trade.sellerBase(), "trade_debit", refId);
        ledger.leg(3, seller, quote, trade.quoteAmount() - trade.sellerFee(), 0, trade.sellerQuote(), "trade_credit",
            refId);
        if (0 != trade.buyerFee())
        {
            ledger.leg(4, TradeChecks.REVENUE_ACCOUNT_ID, base, trade.buyerFee(), 0, trade.revenueBase(), "trade_fee",
                refId);
        }
        if (0 != trade.sellerFee())
        {
            ledger.leg(5, TradeChecks.REVENUE_ACCOUNT_ID, quote, trade.sellerFee(), 0, trade.revenueQuote(),
                "trade_fee", refId);
        }
        tradeChecks.amounts().require(trade.tradeId() > lastTradeId,
            () -> "trade " + trade.tradeId() + " follows trade " + lastTradeId);
        lastTradeId = trade.tradeId();
    }

    /** Returns the cluster time of an event in the current range, or 0 for any other. */
    long timeNs(final long eventSeq)
    {
        final long index = timesNs.size() - 1 - (events - eventSeq);
        return index < 0 || index >= timesNs.size() ? 0 : timesNs.getLong((int)index);
    }

    ReferenceDataModel reference()
    {
        return reference;
    }

    ExpectedReference referenceRows()
    {
        return referenceRows;
    }

    OrderModel orders()
    {
        return orders;
    }

    ExpectedTables tables()
    {
        return tables;
    }

    /** Returns the number of events applied. */
    public long events()
    {
        return events;
    }

    public List<Check> checks()
    {
        return List.of(known, reference.changes(), ledger.conservation(), ledger.versions(), ledger.balances(),
            ledger.reservations(), money.movements(), tradeChecks.amounts(), tradeChecks.fees(),
            tradeChecks.auctions(), orders.holds(), orders.triggers(), orders.fills(), orders.sequences());
    }
}
