package io.lockstep.settlement.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.client.OrderTypes;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.CommandRejectedDecoder;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/**
 * Encodes order records as JSON, with the element names of the ISO 20022 order book message auth.113. Single-threaded.
 */
final class OrderRecordJson implements OrderRecordEncoder
{
    private static final JsonFactory JSON = new JsonFactory();

    private final String mic;
    private final boolean isFirstFormat;
    private final Markets markets;
    private JsonGenerator out;
    private Markets.Instrument instrument;

    OrderRecordJson(final ExportOptions options, final Markets markets)
    {
        this.mic = options.mic();
        this.isFirstFormat = 1 == options.format();
        this.markets = markets;
    }

    @Override
    public String encodeReject(final long sequence, final long timeNs, final CommandRejectedDecoder reject)
    {
        return null;
    }

    @Override
    public String encode(
        final long sequence, final long timeNs, final OrderFacts order, final OrderEvent event, final Fill fill)
    {
        instrument = markets.instrument(order.instrumentId);
        final StringWriter text = new StringWriter(1_024);
        try (JsonGenerator generator = JSON.createGenerator(text))
        {
            out = generator;
            out.writeStartObject();
            identification(sequence, timeNs, order, event.auth113);
            out.writeObjectFieldStart("OrdrData");
            out.writeObjectFieldStart("ClntId");
            out.writeObjectFieldStart("Prsn");
            out.writeStringField("Id", Long.toString(order.accountId));
            out.writeEndObject();
            out.writeEndObject();
            classification(order);
            prices(order);
            instructions(order);
            if (null != fill)
            {
                transaction(fill);
            }
            out.writeEndObject();
            out.writeEndObject();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return text.toString();
    }

    private void identification(final long sequence, final long timeNs, final OrderFacts order, final String eventType)
        throws IOException
    {
        out.writeObjectFieldStart("OrdrIdData");
        out.writeStringField("OrdrBookId", instrument.symbol());
        out.writeNumberField("SeqNb", sequence);
        out.writeObjectFieldStart("Prty");
        out.writeStringField("TmStmp",
            Times.text(isFirstFormat ? order.priorityNs : Math.max(order.priorityNs, order.requeuedNs)));
        out.writeEndObject();
        out.writeStringField("TmStmp", Times.text(timeNs));
        out.writeStringField("TradVn", mic);
        out.writeStringField("OrdrId", Long.toString(order.orderId));
        out.writeStringField("DtOfRct", DayFiles.dayOf(order.acceptedNs).toString());
        out.writeObjectFieldStart("VldtyPrd");
        out.writeStringField("VldtyPrdCd", validity(order.timeInForce));
        out.writeEndObject();
        if (OrderFacts.NONE != order.expireTimeNs)
        {
            out.writeStringField("VldtyDtTm", Times.text(order.expireTimeNs));
        }
        out.writeObjectFieldStart("EvtTp");
        out.writeStringField("Cd", eventType);
        out.writeEndObject();
        out.writeEndObject();
    }

    static String validity(final TimeInForce timeInForce)
    {
        return switch (timeInForce)
        {
            case GTC -> "GTCV";
            case IOC -> "IOCV";
            case FOK -> "FOKV";
            case GTD -> "GTTV";
            case NON_REPRESENTABLE, SBE_UNKNOWN, NULL_VAL ->
                throw new IllegalStateException("an order has a time in force that this version does not know");
        };
    }

    private void classification(final OrderFacts order) throws IOException
    {
        out.writeObjectFieldStart("OrdrClssfctn");
        out.writeStringField("OrdrTp", order.orderType.name());
        out.writeStringField("OrdrTpClssfctn", OrderTypes.isConditional(order.orderType) ? "STOP" : "LMTO");
        out.writeEndObject();
    }

    private void prices(final OrderFacts order) throws IOException
    {
        out.writeObjectFieldStart("OrdrPrics");
        price("LmtPric", order.price);
        price("StopPric", order.stopPrice);
        out.writeEndObject();
    }

    private void price(final String name, final long price) throws IOException
    {
        if (OrderFacts.NONE != price)
        {
            out.writeObjectFieldStart(name);
            out.writeObjectFieldStart("MntryVal");
            out.writeObjectFieldStart("Amt");
            out.writeStringField("value", instrument.price(price));
            out.writeStringField("Ccy", instrument.quote());
            out.writeEndObject();
            out.writeEndObject();
            out.writeEndObject();
        }
    }

    private void instructions(final OrderFacts order) throws IOException
    {
        out.writeObjectFieldStart("InstrData");
        out.writeStringField("BuySellInd", Side.BUY == order.side ? "BUYI" : "SELL");
        out.writeStringField("OrdrVldtySts", order.isOver || order.isWaiting ? "INAC" : "ACTI");
        quantity("InitlQty", order.quantity);
        quantity("RmngQty", order.leavesQuantity);
        quantity("DispdQty", !isFirstFormat ? order.displayedQuantity() : OrderFacts.NONE == order.displayQuantity ?
            order.leavesQuantity : Math.min(order.displayQuantity, order.leavesQuantity));
        out.writeBooleanField("PssvOnlyInd", OrderType.LIMIT_MAKER == order.orderType);
        out.writeBooleanField("SlfExctnPrvntn", SelfTradePrevention.NONE != order.selfTradePrevention);
        out.writeEndObject();
    }

    private void quantity(final String name, final long quantity) throws IOException
    {
        if (OrderFacts.NONE != quantity)
        {
            out.writeObjectFieldStart(name);
            out.writeStringField("Unit", instrument.quantity(quantity));
            out.writeEndObject();
        }
    }

    private void transaction(final Fill fill) throws IOException
    {
        out.writeObjectFieldStart("TxData");
        out.writeObjectFieldStart("TxPric");
        price("Pric", fill.price());
        out.writeEndObject();
        quantity("TraddQty", fill.quantity());
        out.writeStringField("PssvOrAggrssvInd", fill.isTaker() ? "AGRE" : "PASV");
        out.writeStringField("TxId", Long.toString(fill.tradeId()));
        out.writeEndObject();
    }
}
