package io.lockstep.settlement.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.StateHashTakenDecoder;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Exports the audit log of administrator and cashier commands: one JSON object per command, with its requester, reason
 * and effects. Single-threaded.
 */
final class AuditRecordMapper implements RecordMapper
{
    private static final JsonFactory JSON = new JsonFactory();

    /** Writes the JSON fields of one event. */
    private interface Fields
    {
        void write(JsonGenerator out) throws IOException;
    }

    private final MarketFormatter markets = new MarketFormatter();
    private StringWriter text;
    private JsonGenerator out;
    private int orderEvents;

    @Override
    public void onEvent(final RecordedEvent event, final Consumer<String> target)
    {
        final EventView view = event.view().requireKnown();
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
        switch (view.templateId())
        {
            case CommandAttributedDecoder.TEMPLATE_ID -> begin(view, view.attribution());
            case AssetCreatedDecoder.TEMPLATE_ID -> change(view, "AssetCreated", asset(view.asset()));
            case InstrumentCreatedDecoder.TEMPLATE_ID -> change(
                view, "InstrumentCreated", (json) -> json.writeStringField("symbol", view.instrument().symbol()));
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
                change(view, "InstrumentStatusChanged", status(view.instrumentStatus()));
            case AccountCreatedDecoder.TEMPLATE_ID -> change(view, "AccountCreated", account(
                view.account().accountId(), view.account().feeGroupId(), view.account().accountStatus()));
            case AccountChangedDecoder.TEMPLATE_ID -> change(view, "AccountChanged", account(
                view.accountChanged().accountId(), view.accountChanged().feeGroupId(),
                view.accountChanged().accountStatus()));
            case FeesChangedDecoder.TEMPLATE_ID -> change(view, "FeesChanged", fees(view.fees()));
            case OrderRatesChangedDecoder.TEMPLATE_ID ->
                change(view, "OrderRatesChanged", rates(view.orderRates()));
            case OrderLimitsChangedDecoder.TEMPLATE_ID ->
                change(view, "OrderLimitsChanged", limits(view.orderLimits()));
            case BalanceChangedDecoder.TEMPLATE_ID -> change(view, "BalanceChanged", balance(view.balance()));
            case CommandRejectedDecoder.TEMPLATE_ID -> rejected(view.rejected());
            case GenesisRecordedDecoder.TEMPLATE_ID, StateHashTakenDecoder.TEMPLATE_ID ->
            {
                // These events change no state.
            }
            default -> orderEvents++;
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
    private void change(final EventView view, final String name, final Fields fields) throws IOException
    {
        if (null == out)
        {
            begin(view, null);
        }
        out.writeStartObject();
        out.writeStringField("event", name);
        fields.write(out);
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

    private static Fields asset(final AssetCreatedDecoder event)
    {
        return (json) ->
        {
            json.writeStringField("asset", event.code());
            json.writeNumberField("scale", event.scale());
        };
    }

    private Fields status(final InstrumentStatusChangedDecoder event)
    {
        return (json) ->
        {
            json.writeStringField("symbol", markets.instrument(event.instrumentId()).symbol());
            json.writeStringField("oldStatus", event.oldStatus().name());
            json.writeStringField("instrumentStatus", event.instrumentStatus().name());
        };
    }

    private static Fields account(final long accountId, final int feeGroupId, final Enum<?> status)
    {
        return (json) ->
        {
            json.writeNumberField("accountId", accountId);
            json.writeNumberField("feeGroupId", feeGroupId);
            json.writeStringField("accountStatus", status.name());
        };
    }

    private Fields fees(final FeesChangedDecoder event)
    {
        final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == event.instrumentId();
        return (json) ->
        {
            json.writeNumberField("feeGroupId", event.feeGroupId());
            json.writeStringField("symbol", isEverywhere ? null : markets.instrument(event.instrumentId()).symbol());
            json.writeNumberField("makerFeePpm", event.makerFeePpm());
            json.writeNumberField("takerFeePpm", event.takerFeePpm());
        };
    }

    private static Fields rates(final OrderRatesChangedDecoder event)
    {
        return (json) ->
        {
            if (OrderRatesChangedDecoder.accountIdNullValue() != event.accountId())
            {
                json.writeNumberField("accountId", event.accountId());
            }
            json.writeNumberField("ordersPer10Seconds", event.ordersPer10Seconds());
            json.writeNumberField("ordersPerDay", event.ordersPerDay());
        };
    }

    private Fields limits(final OrderLimitsChangedDecoder event)
    {
        final boolean isEverywhere = OrderLimitsChangedDecoder.instrumentIdNullValue() == event.instrumentId();
        return (json) ->
        {
            json.writeStringField("symbol", isEverywhere ? null : markets.instrument(event.instrumentId()).symbol());
            json.writeNumberField("maxOrders", event.maxOrders());
            json.writeNumberField("maxAlgoOrders", event.maxAlgoOrders());
            json.writeNumberField("maxIcebergOrders", event.maxIcebergOrders());
            json.writeNumberField("maxOrderLists", event.maxOrderLists());
            json.writeNumberField("maxAmendments", event.maxAmendments());
        };
    }

    private Fields balance(final BalanceChangedDecoder event)
    {
        return (json) ->
        {
            json.writeStringField("reason", event.reason().name());
            json.writeNumberField("accountId", event.accountId());
            json.writeStringField("asset", markets.asset(event.assetId()));
            json.writeStringField("available", markets.amount(event.availableDelta(), event.assetId()));
            json.writeStringField("held", markets.amount(event.heldDelta(), event.assetId()));
            json.writeStringField("transferId", event.transferId());
            json.writeStringField("note", event.note());
        };
    }
}
