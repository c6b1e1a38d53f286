package io.lockstep.settlement.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.CommandNames;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Exports the audit log of administrator and cashier commands: one JSON object per command, with its requester, reason
 * and effects. Single-threaded.
 */
final class AuditRecordMapper implements RecordMapper
{
    private static final JsonFactory JSON = new JsonFactory();

    private final MarketFormatter markets = new MarketFormatter();
    // Checkpoints are taken between commands, when no record is open.
    private transient StringWriter text;
    private transient JsonGenerator out;
    private int orderEvents;

    @Override
    public void onEvent(final RecordedEvent event, final Consumer<String> target)
    {
        final EventView view = event.view().requireKnownOrSkippable();
        markets.learn(view);
        try
        {
            read(view);
            if (0 != view.header().lastOfCommand())
            {
                end(target);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void read(final EventView view) throws IOException
    {
        switch (view.type())
        {
            case COMMAND_ATTRIBUTED -> begin(view, view.attribution());
            case COMMAND_REJECTED -> rejected(view.rejected());
            case GENESIS_RECORDED, STATE_HASH_TAKEN, SKIPPABLE ->
            {
                // These events change no state.
            }
            default -> change(view);
        }
    }

    private void begin(final EventView view, final CommandAttributedDecoder attribution) throws IOException
    {
        text = new StringWriter();
        out = JSON.createGenerator(text);
        out.writeStartObject();
        out.writeNumberField("eventSeq", view.header().eventSeq());
        out.writeStringField("time", TimestampFormatter.text(view.header().clusterTimeNs()));
        out.writeStringField("requestedBy", null == attribution ? null : attribution.requestedBy());
        out.writeStringField("reason", null == attribution ? null : attribution.reason());
        out.writeStringField("principal", null == attribution ? null : attribution.principalId());
        out.writeStringField("command", null == attribution ? null : CommandNames.of(attribution.refTemplateId()));
        if (null != attribution && CommandAttributedDecoder.accountIdNullValue() != attribution.accountId())
        {
            out.writeNumberField("accountId", attribution.accountId());
        }
        out.writeArrayFieldStart("changes");
        orderEvents = 0;
    }

    /**
     * Adds one change to the current record. Commands of older clients have no attribution event to start the record,
     * so it is started here if necessary.
     */
    private void change(final EventView view) throws IOException
    {
        final Map<String, Object> change = AuditChanges.describe(view, markets.referenceData());
        if (null == change)
        {
            orderEvents++;
            return;
        }
        if (null == out)
        {
            begin(view, null);
        }
        out.writeStartObject();
        for (final Map.Entry<String, Object> field : change.entrySet())
        {
            out.writeObjectField(field.getKey(), field.getValue());
        }
        out.writeEndObject();
    }

    private void rejected(final CommandRejectedDecoder event) throws IOException
    {
        if (null != out)
        {
            out.writeStartObject();
            out.writeStringField("event", "CommandRejected");
            out.writeStringField("code", event.code().name());
            out.writeEndObject();
        }
    }

    private void end(final Consumer<String> target) throws IOException
    {
        if (null != out)
        {
            out.writeEndArray();
            out.writeNumberField("orderEvents", orderEvents);
            out.writeEndObject();
            out.close();
            target.accept(text.toString());
            out = null;
        }
    }
}
