package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.CommandNames;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;

/** Builds the rows of audit_events and rejected_commands, which the back office reads. Single-threaded. */
final class AuditRowBuilder
{
    private final RowBatch batch;

    AuditRowBuilder(final RowBatch batch)
    {
        this.batch = batch;
    }

    /** Takes every event. The view wraps the buffer at offset 0. */
    void onEvent(final EventView view, final DirectBuffer buffer)
    {
        if (AuditEvent.isAudited(view))
        {
            final AuditEvent event = AuditEvent.copyOf(view, buffer, 0);
            add(Table.AUDIT_EVENTS, AuditEvent.NO_ACCOUNT)
                .set("command_seq", event.commandSeq())
                .set("event", ByteBuffer.wrap(event.bytes()));
            if (AuditEvent.NO_ACCOUNT != event.accountId())
            {
                add(Table.AUDIT_EVENTS, event.accountId()).set("command_seq", event.commandSeq());
            }
        }
        if (CommandRejectedDecoder.TEMPLATE_ID == view.templateId() && view.rejected().accountId() > 0)
        {
            final CommandRejectedDecoder reject = view.rejected();
            add(Table.REJECTED_COMMANDS, reject.accountId())
                .set("command", CommandNames.of(reject.refTemplateId()))
                .set("code", batch.word(reject.code()))
                .set("instrument_id", reject.instrumentId() > 0 ? reject.instrumentId() : null)
                .set("asset_id", reject.assetId() > 0 ? reject.assetId() : null)
                .set("order_id", reject.orderId() > 0 ? reject.orderId() : null)
                .set("request_id", reject.requestId().isEmpty() ? null : reject.requestId())
                .set("side", Side.NULL_VAL == reject.side() ? null : batch.word(reject.side()))
                .set("order_type", OrderType.NULL_VAL == reject.orderType() ? null : batch.word(reject.orderType()))
                .set("price", RowBatch.optional(reject.price(), CommandRejectedDecoder.priceNullValue()))
                .set("stop_price", RowBatch.optional(reject.stopPrice(), CommandRejectedDecoder.stopPriceNullValue()))
                .set("quantity", RowBatch.optional(reject.quantity(), CommandRejectedDecoder.quantityNullValue()))
                .set("quote_quantity", RowBatch.optional(
                    reject.quoteQuantity(), CommandRejectedDecoder.quoteQuantityNullValue()));
        }
    }

    private Row add(final Table table, final long accountId)
    {
        final long bucket = batch.eventSeq() / RowMapper.ROWS_PER_BUCKET;
        batch.fill(table, accountId, bucket);

        return batch.add(table, accountId)
            .set("user_id", accountId)
            .set("bucket", bucket)
            .set("event_seq", batch.eventSeq())
            .set("created_at", batch.time());
    }
}
