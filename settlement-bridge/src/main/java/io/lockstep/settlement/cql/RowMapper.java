package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.EventListener;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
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
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.StateHashTakenDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Maps events to rows. Row values are a pure function of the events, so rewriting them is idempotent. A mutable row is
 * written once per batch, and aggregates continue from their stored values. Single-threaded.
 */
public final class RowMapper
{
    /** Width of a bucket, in ids or sequence numbers. It bounds the size of a partition. */
    public static final long ROWS_PER_BUCKET = 100_000;
    /**
     * A mutable row's write timestamp is this plus its eventSeq. The base is far in the past (2001), so that a store
     * that rejects future timestamps accepts it.
     */
    public static final long MUTABLE_BASE_MICROS = 1_000_000_000_000_000L;

    private static final int DAY_OF_MONTH_BASE = 100;

    private final EventListener orderListener = new OrderListener();
    private final EventView view = new EventView();
    private final RowBatch rows;
    private final ReferenceRowBuilder reference;
    private final HistoryRowBuilder history;
    private final OrderRowBuilder orders;
    private final RowAggregator sums;
    private final StatisticsRowBuilder statistics;
    private final MoneyMovementRowBuilder moneyStates;
    private final TradeRowBuilder trades;
    private final AuditRowBuilder audit;
    private final Set<TableGroup> groups;
    private final boolean hasReference;
    private final boolean hasLedger;
    private final boolean hasRecords;
    private final boolean hasOrders;
    private final boolean hasStatistics;

    public RowMapper()
    {
        this(System::currentTimeMillis, RowReader.NONE, KeyRange.ALL);
    }

    /**
     * @param wallClockMs caps write timestamps, because a store may reject future ones.
     * @param store supplies existing rows.
     * @param range the shard whose rows are produced.
     */
    RowMapper(final LongSupplier wallClockMs, final RowReader store, final KeyRange range)
    {
        this(wallClockMs, store, range, EnumSet.allOf(TableGroup.class), 0);
    }

    /**
     * Builds only the rows of the given table groups.
     *
     * @param statisticsIntervalMs how long changed rows of account_statistics are held back.
     */
    RowMapper(
        final LongSupplier wallClockMs,
        final RowReader store,
        final KeyRange range,
        final Set<TableGroup> groups,
        final long statisticsIntervalMs)
    {
        this.groups = groups;
        hasReference = groups.contains(TableGroup.REFERENCE);
        hasLedger = groups.contains(TableGroup.LEDGER);
        hasRecords = groups.contains(TableGroup.RECORDS);
        hasOrders = groups.contains(TableGroup.ORDERS);
        hasStatistics = groups.contains(TableGroup.STATISTICS);
        trades = new TradeRowBuilder(wallClockMs, range);
        rows = new RowBatch(wallClockMs, range);
        reference = new ReferenceRowBuilder(rows);
        history = new HistoryRowBuilder(rows);
        audit = new AuditRowBuilder(rows);
        orders = new OrderRowBuilder(rows, history);
        sums = new RowAggregator(
            store, RowAggregator.capacity(range), TimeUnit.MILLISECONDS.toNanos(statisticsIntervalMs));
        statistics = new StatisticsRowBuilder(rows, sums);
        moneyStates = new MoneyMovementRowBuilder(rows, store);
    }

    /**
     * Returns the rows of consecutive events, without the progress row. The list is valid until the next call.
     *
     * @throws io.lockstep.settlement.sink.SinkHaltedException when an event holds a value that this version does not
     * know.
     */
    public List<Row> map(final List<SettlementEvent> batch)
    {
        return map(batch, Instant.MIN);
    }

    /** @param wholeAfter periods that began at or before this time have missing events, so they get no aggregates. */
    List<Row> map(final List<SettlementEvent> batch, final Instant wholeAfter)
    {
        rows.clear();
        moneyStates.clear();
        sums.begin(wholeAfter);
        for (final SettlementEvent event : batch)
        {
            map(event);
        }
        final List<Row> all = rows.finish();
        if (groups.contains(TableGroup.TRADES))
        {
            all.addAll(trades.map(batch));
        }
        if (hasStatistics)
        {
            all.addAll(sums.finish());
            all.addAll(moneyStates.finish());
        }
        return all;
    }

    /** Returns this mapper as the projection of its groups. */
    Projection asProjection()
    {
        return new Projection()
        {
            @Override
            public List<Row> map(final List<SettlementEvent> batch, final Instant wholeAfter)
            {
                return RowMapper.this.map(batch, wholeAfter);
            }

            @Override
            public List<Row> release(final boolean isUrgent)
            {
                return sums.release(isUrgent, System.nanoTime());
            }

            @Override
            public SettlementEvent complete(final SettlementEvent last)
            {
                return sums.isHolding() ? null : last;
            }
        };
    }

    /**
     * Returns a settlement_progress row.
     *
     * @param position up to which all rows are written.
     * @param nodes the fingerprint of the store's nodes, {@link NodeWatcher.Nodes#name()}, when the rows
     *     were written.
     * @param now the value of updated_at, which only operators read.
     */
    public static Row progress(final String id, final SinkPosition position, final String nodes, final Instant now)
    {
        return Row.of(Table.SETTLEMENT_PROGRESS, MUTABLE_BASE_MICROS + position.eventSeq())
            .set("id", id)
            .set("chain_id", Long.toUnsignedString(position.chainId()))
            .set("event_seq", position.eventSeq())
            .set("position", position.checkpoint().position())
            .set("chain_hash", Long.toUnsignedString(position.checkpoint().chainHash()))
            .set("nodes", nodes)
            .set("updated_at", now);
    }

    private void map(final SettlementEvent event)
    {
        view.wrap(event.buffer(), 0);
        rows.begin(view.header());
        if (!view.isSkippable())
        {
            mapKnown(view.requireKnown().templateId());
        }
        if (hasRecords)
        {
            audit.onEvent(view, event.buffer());
        }
        if (hasLedger)
        {
            LedgerLegs.forEach(view, this::leg);
        }
    }

    private void mapKnown(final int templateId)
    {
        final boolean isMoney = BalanceChangedDecoder.TEMPLATE_ID == templateId;
        if (hasReference)
        {
            reference.onEvent(view);
        }
        if (hasOrders)
        {
            EventDispatcher.dispatch(view, orderListener);
        }
        if (hasRecords && isMoney)
        {
            history.money(view.balance());
        }
        if (hasStatistics)
        {
            sums.onEvent(rows.eventSeq(), rows.time());
            statistics.onEvent(view);
            if (isMoney)
            {
                moneyStates.changed(view.balance());
            }
        }
    }

    private void leg(final LedgerLeg leg)
    {
        if (!rows.owns(leg.accountId()))
        {
            return;
        }
        rows.add(Table.BALANCE_LEDGER, leg.accountId())
            .set("user_id", leg.accountId())
            .set("asset_id", leg.assetId())
            .set("bucket", leg.version() / ROWS_PER_BUCKET)
            .set("version", leg.version())
            .set("event_seq", leg.eventSeq())
            .set("leg", leg.leg())
            .set("event_type", leg.type().word())
            .set("ref_id", leg.refId())
            .set("delta_avail", leg.availableDelta())
            .set("delta_frozen", leg.heldDelta())
            .set("avail", leg.available())
            .set("frozen", leg.held())
            .set("counterparty_user_id", RowBatch.optional(leg.counterpartyAccountId(), LedgerLeg.NO_ACCOUNT))
            .set("note", leg.note().isEmpty() ? null : leg.note())
            .set("created_at", rows.time());
    }

    private void trade(final TradeDecoder trade)
    {
        history.trade(trade);
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            userTrade(trade, side);
            orders.filled(trade, side);
        }
    }

    /** Returns the UTC date as yyyymmdd. */
    public static int date(final Instant time)
    {
        final java.time.LocalDate day = time.atOffset(ZoneOffset.UTC).toLocalDate();
        return (day.getYear() * DAY_OF_MONTH_BASE + day.getMonthValue()) * DAY_OF_MONTH_BASE + day.getDayOfMonth();
    }

    private void userTrade(final TradeDecoder trade, final Side side)
    {
        final boolean buyer = Side.BUY == side;
        final long accountSeq = buyer ? trade.buyerAccountSeq() : trade.sellerAccountSeq();
        final long accountId = buyer ? trade.buyerAccountId() : trade.sellerAccountId();
        if (!rows.owns(accountId))
        {
            return;
        }
        rows.fillTimeline(accountId, accountSeq);
        rows.add(Table.USER_TRADES, accountId)
            .set("user_id", accountId)
            .set("bucket", accountSeq / ROWS_PER_BUCKET)
            .set("account_seq", accountSeq)
            .set("trade_id", trade.tradeId())
            .set("output_sequence", rows.eventSeq())
            .set("instrument_id", trade.instrumentId())
            .set("role", buyer ? 0 : 1)
            .set("is_maker", trade.takerSide() != side)
            .set("order_id", buyer ? trade.buyerOrderId() : trade.sellerOrderId())
            .set("counterparty_user_id", buyer ? trade.sellerAccountId() : trade.buyerAccountId())
            .set("counterparty_order_id", buyer ? trade.sellerOrderId() : trade.buyerOrderId())
            .set("price", trade.price())
            .set("quantity", trade.quantity())
            .set("quote_amount", trade.quoteAmount())
            .set("fee", buyer ? trade.buyerFee() : trade.sellerFee())
            .set("fee_asset_id", buyer ? trade.baseAssetId() : trade.quoteAssetId())
            .set("auction", Bool.TRUE == trade.auction())
            .set("settled_at", rows.time());
    }

    private final class OrderListener implements EventListener
    {
        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder decoder)
        {
            orders.accepted(decoder);
        }

        @Override
        public void onOrderTriggered(final OrderTriggeredDecoder decoder)
        {
            orders.triggered(decoder);
        }

        @Override
        public void onOrderPending(final OrderPendingDecoder decoder)
        {
            orders.pending(decoder);
        }

        @Override
        public void onOrderFollowing(final OrderFollowingDecoder decoder)
        {
            orders.following(decoder);
        }

        @Override
        public void onOrderOptionsSet(final OrderOptionsSetDecoder decoder)
        {
            orders.options(decoder);
        }

        @Override
        public void onOrderPegged(final OrderPeggedDecoder decoder)
        {
            orders.pegged(decoder);
        }

        @Override
        public void onOrderListCreated(final OrderListCreatedDecoder decoder)
        {
            orders.listed(decoder);
        }

        @Override
        public void onOrderMoved(final OrderMovedDecoder decoder)
        {
            orders.moved(decoder);
        }

        @Override
        public void onOrderReduced(final OrderReducedDecoder decoder)
        {
            orders.reduced(decoder);
        }

        @Override
        public void onSelfTradePrevented(final SelfTradePreventedDecoder decoder)
        {
            orders.prevented(decoder);
        }

        @Override
        public void onOrderRenamed(final OrderRenamedDecoder decoder)
        {
            orders.renamed(decoder);
        }

        @Override
        public void onOrderReplaced(final OrderReplacedDecoder decoder)
        {
            orders.replaced(decoder);
        }

        @Override
        public void onOrderClosed(final OrderClosedDecoder decoder)
        {
            orders.closed(decoder);
        }

        @Override
        public void onTrade(final TradeDecoder decoder)
        {
            trade(decoder);
        }

        // The remaining events change no order.

        @Override
        public void onAssetCreated(final AssetCreatedDecoder decoder)
        {
        }

        @Override
        public void onInstrumentCreated(final InstrumentCreatedDecoder decoder)
        {
        }

        @Override
        public void onInstrumentUpdated(final InstrumentUpdatedDecoder decoder)
        {
        }

        @Override
        public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder decoder)
        {
        }

        @Override
        public void onAccountCreated(final AccountCreatedDecoder decoder)
        {
        }

        @Override
        public void onAccountChanged(final AccountChangedDecoder decoder)
        {
        }

        @Override
        public void onFeesChanged(final FeesChangedDecoder decoder)
        {
        }

        @Override
        public void onBalanceChanged(final BalanceChangedDecoder decoder)
        {
        }

        @Override
        public void onClosureChanged(final ClosureChangedDecoder decoder)
        {
        }

        @Override
        public void onGenesisRecorded(final GenesisRecordedDecoder decoder)
        {
        }

        @Override
        public void onCommandRejected(final CommandRejectedDecoder decoder)
        {
        }

        @Override
        public void onStateHashTaken(final StateHashTakenDecoder decoder)
        {
        }

        @Override
        public void onOrderHoldRaised(final OrderHoldRaisedDecoder decoder)
        {
        }

        @Override
        public void onApprovalRuleChanged(final ApprovalRuleChangedDecoder decoder)
        {
        }

        @Override
        public void onApprovalChanged(final ApprovalChangedDecoder decoder)
        {
        }

        @Override
        public void onOrderRatesChanged(final OrderRatesChangedDecoder decoder)
        {
        }

        @Override
        public void onCancelRequested(final CancelRequestedDecoder decoder)
        {
        }

        @Override
        public void onApiKeyChanged(final ApiKeyChangedDecoder decoder)
        {
        }

        @Override
        public void onApiKeyRevoked(final ApiKeyRevokedDecoder decoder)
        {
        }

        @Override
        public void onListenKeyChanged(final ListenKeyChangedDecoder decoder)
        {
        }

        @Override
        public void onOrderLimitsChanged(final OrderLimitsChangedDecoder decoder)
        {
        }

        @Override
        public void onCommandAttributed(final CommandAttributedDecoder decoder)
        {
        }
    }
}
