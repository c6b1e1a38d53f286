package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.CommandNames;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.function.Consumer;

/**
 * Exports the audit log of administrator and cashier commands: one JSON object per command, with its requester, reason
 * and effects. Single-threaded.
 */
final class AuditRecordMapper implements RecordMapper
{
    private final MarketFormatter markets = new MarketFormatter();
    // Checkpoints are taken between commands, when no record is open.
    private transient ObjectNode record;
    private transient ArrayNode changes;
    private int orderEvents;

    @Override
    public void onEvent(final RecordedEvent event, final Consumer<String> target)
    {
        final EventView view = event.view().requireKnownOrSkippable();
        markets.learn(view);
        read(view);
        if (0 != view.header().lastOfCommand() && null != record)
        {
            target.accept(record.put("orderEvents", orderEvents).toString());
            record = null;
        }
    }

    private void read(final EventView view)
    {
        switch (view.type())
        {
            case COMMAND_ATTRIBUTED -> attributed(view);
            case COMMAND_REJECTED -> rejected(view.rejected());
            case GENESIS_RECORDED, STATE_HASH_TAKEN, SKIPPABLE ->
            {
                // These events change no state.
            }
            default -> change(view);
        }
    }

    private void attributed(final EventView view)
    {
        if (AuditEvent.isAudited(view))
        {
            begin(view, view.attribution());
            final Map<String, Object> setting = AuditChanges.describe(view, markets.referenceData());
            if (null != setting)
            {
                setting.forEach(changes.addObject()::putPOJO);
            }
        }
    }

    private void begin(final EventView view, final CommandAttributedDecoder attribution)
    {
        final boolean hasRequester = null != attribution && !attribution.requestedBy().isEmpty();
        record = JsonNodeFactory.instance.objectNode()
            .put("eventSeq", view.header().eventSeq())
            .put("time", TimestampFormatter.text(view.header().clusterTimeNs()))
            .put("requestedBy", hasRequester ? attribution.requestedBy() : null)
            .put("reason", hasRequester ? attribution.reason() : null)
            .put("principal", null == attribution ? null : attribution.principalId())
            .put("command", null == attribution ? null : CommandNames.of(attribution.refTemplateId()));
        if (null != attribution && CommandAttributedDecoder.accountIdNullValue() != attribution.accountId())
        {
            record.put("accountId", attribution.accountId());
        }
        changes = record.putArray("changes");
        orderEvents = 0;
    }

    /**
     * Adds one change to the current record. Commands of older clients have no attribution event to start the record,
     * so it is started here if necessary.
     */
    private void change(final EventView view)
    {
        final Map<String, Object> change = AuditChanges.describe(view, markets.referenceData());
        if (null == change)
        {
            orderEvents++;
            return;
        }
        if (null == record)
        {
            begin(view, null);
        }
        change.forEach(changes.addObject()::putPOJO);
    }

    private void rejected(final CommandRejectedDecoder event)
    {
        if (null != record)
        {
            changes.addObject().put("event", "CommandRejected").put("code", event.code().name());
        }
    }
}
