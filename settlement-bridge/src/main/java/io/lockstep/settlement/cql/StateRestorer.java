package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.AccountRecordDecoder;
import io.lockstep.sbe.snapshot.FeeRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the undo of balances, accounts, instruments and fees. A balance is derived from its first lost leg. The other
 * rows come from a snapshot; if that is later than the fork, the events in between write the same values again.
 * <p>
 * The last event before the fork that changed such a row is unknown, so the row gets the fork's eventSeq and time.
 */
final class StateRestorer
{
    private final Fork fork;
    private final UndoPlan plan;
    private final EventView view = new EventView();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RowBatch batch = new RowBatch(System::currentTimeMillis, KeyRange.ALL);
    private final ReferenceRowBuilder reference = new ReferenceRowBuilder(batch);
    private final Map<RowKey, LedgerLeg> firstLegs = new HashMap<>();
    /** The rows that the lost history has changed. The value is true if it also created the row. */
    private final Map<RowKey, Boolean> changed = new HashMap<>();

    StateRestorer(final Fork fork, final UndoPlan plan)
    {
        this.fork = fork;
        this.plan = plan;
    }

    void onLost(final List<SettlementEvent> events)
    {
        batch.clear();
        for (final SettlementEvent event : events)
        {
            batch.begin(view.wrap(event.buffer(), 0).header());
            reference.onEvent(view);
            LedgerLegs.forEach(
                view, (leg) -> firstLegs.putIfAbsent(RowKey.of(Table.BALANCES, leg.accountId(), leg.assetId()), leg));
        }
        for (final Row row : batch.finish())
        {
            if (WriteTimestamps.isNumbered(row.table()))
            {
                changed.merge(row.key(), Table.ACCOUNTS == row.table() && null != row.get("created_at") ||
                    Table.INSTRUMENTS == row.table() && null != row.get("symbol"), Boolean::logicalOr);
            }
        }
    }

    void finish(final Instant forkTime)
    {
        for (final Row row : plan.readLost(firstLegs.keySet()))
        {
            final LedgerLeg leg = firstLegs.get(row.key());
            if (1 == leg.version())
            {
                plan.deleted.add(row.key());
            }
            else
            {
                restore(row.set("avail", leg.available() - leg.availableDelta())
                    .set("frozen", leg.held() - leg.heldDelta()).set("version", leg.version() - 1), forkTime);
            }
        }

        final Map<RowKey, Row> older = new HashMap<>();
        for (final Row row : plan.readLost(changed.keySet()))
        {
            if (changed.get(row.key()))
            {
                plan.deleted.add(row.key());
            }
            else
            {
                older.put(row.key(), row);
            }
        }
        if (!older.isEmpty())
        {
            fork.state().accept((buffer, offset) ->
                Optional.ofNullable(take(older, buffer, offset)).ifPresent((row) -> restore(row, forkTime)));
        }
        for (final RowKey key : older.keySet())
        {
            if (Table.FEES != key.table())
            {
                throw new UndoRejectedException("the snapshot lacks " + key.table().cqlName() + " " + key.values());
            }
            plan.deleted.add(key);
        }
    }

    private void restore(final Row row, final Instant forkTime)
    {
        plan.restore(row.set("event_seq", fork.sharedSeq()).set("updated_at", forkTime));
    }

    /** Removes the row of a snapshot's record, and returns it with that record's values; or null. */
    private Row take(final Map<RowKey, Row> rows, final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (AccountRecordDecoder.TEMPLATE_ID == templateId)
        {
            final AccountRecordDecoder it = new AccountRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            final Row row = rows.remove(RowKey.of(Table.ACCOUNTS, it.accountId()));

            return null == row ? null :
                row.set("fee_group_id", it.feeGroupId()).set("status", batch.word(it.accountStatus()));
        }
        if (FeeRecordDecoder.TEMPLATE_ID == templateId)
        {
            final FeeRecordDecoder it = new FeeRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            final boolean isEverywhere = FeeRecordDecoder.instrumentIdNullValue() == it.instrumentId();
            final Row row = rows.remove(RowKey.of(Table.FEES, it.feeGroupId(), isEverywhere ? 0 : it.instrumentId()));

            return null == row ? null :
                row.set("maker_fee_ppm", it.makerFeePpm()).set("taker_fee_ppm", it.takerFeePpm());
        }
        if (InstrumentRecordDecoder.TEMPLATE_ID == templateId)
        {
            final InstrumentRecordDecoder it = new InstrumentRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            final Row row = rows.remove(RowKey.of(Table.INSTRUMENTS, it.instrumentId()));

            return null == row ? null : row.set("tick_size", it.tickSize()).set("lot_size", it.lotSize())
                .set("min_quantity", it.minQuantity()).set("max_quantity", it.maxQuantity())
                .set("maker_fee_ppm", it.ownMakerFeePpm()).set("taker_fee_ppm", it.ownTakerFeePpm())
                .set("status", batch.word(it.instrumentStatus()));
        }

        return null;
    }
}
