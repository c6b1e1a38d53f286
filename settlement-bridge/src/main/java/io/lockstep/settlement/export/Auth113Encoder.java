package io.lockstep.settlement.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.CommandRejectedDecoder;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

import static io.lockstep.projection.OrderInfo.NONE;

/**
 * Encodes order records as JSON, with the element names of the ISO 20022 order book message auth.113. Single-threaded.
 */
final class Auth113Encoder implements OrderRecordEncoder
{
    private static final JsonFactory JSON = new JsonFactory();

    private final String mic;
    private final boolean isFirstFormat;
    private final MarketFormatter markets;
    private JsonGenerator out;
    private Instrument instrument;

    Auth113Encoder(final ExportOptions options, final MarketFormatter markets)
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
        final long sequence, final long timeNs, final ExportedOrder order, final OrderEvent event, final Fill fill)
    {
        instrument = markets.instrument(order.view().instrumentId());
        final StringWriter text = new StringWriter(1_024);
        try (JsonGenerator generator = JSON.createGenerator(text))
        {
            out = generator;
            out.writeStartObject();
            identification(sequence, timeNs, order, event.auth113);
            out.writeObjectFieldStart("OrdrData");
            out.writeObjectFieldStart("ClntId");
            out.writeObjectFieldStart("Prsn");
            out.writeStringField("Id", Long.toString(order.view().accountId()));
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

    private void identification(
        final long sequence, final long timeNs, final ExportedOrder order, final String eventType) throws IOException
    {
        out.writeObjectFieldStart("OrdrIdData");
        out.writeStringField("OrdrBookId", instrument.symbol());
        out.writeNumberField("SeqNb", sequence);
        out.writeObjectFieldStart("Prty");
        out.writeStringField("TmStmp",
            TimestampFormatter.text(isFirstFormat ? order.priorityNs() : order.requeuedNs()));
        out.writeEndObject();
        out.writeStringField("TmStmp", TimestampFormatter.text(timeNs));
        out.writeStringField("TradVn", mic);
        out.writeStringField("OrdrId", Long.toString(order.view().orderId()));
        out.writeStringField("DtOfRct", DailyFileWriter.dayOf(order.view().createTimeNs()).toString());
        out.writeObjectFieldStart("VldtyPrd");
        out.writeStringField("VldtyPrdCd", validity(order.view().timeInForce()));
        out.writeEndObject();
        if (NONE != order.view().expireTimeNs())
        {
            out.writeStringField("VldtyDtTm", TimestampFormatter.text(order.view().expireTimeNs()));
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

    private void classification(final ExportedOrder order) throws IOException
    {
        out.writeObjectFieldStart("OrdrClssfctn");
        out.writeStringField("OrdrTp", order.view().orderType().name());
        out.writeStringField("OrdrTpClssfctn", order.view().isConditional() ? "STOP" : "LMTO");
        out.writeEndObject();
    }

    private void prices(final ExportedOrder order) throws IOException
    {
        out.writeObjectFieldStart("OrdrPrics");
        price("LmtPric", order.view().price());
        price("StopPric", order.view().stopPrice());
        out.writeEndObject();
    }

    private void price(final String name, final long price) throws IOException
    {
        if (NONE != price)
        {
            out.writeObjectFieldStart(name);
            out.writeObjectFieldStart("MntryVal");
            out.writeObjectFieldStart("Amt");
            out.writeStringField("value", MarketFormatter.price(instrument, price));
            out.writeStringField("Ccy", instrument.quote().code());
            out.writeEndObject();
            out.writeEndObject();
            out.writeEndObject();
        }
    }

    private void instructions(final ExportedOrder order) throws IOException
    {
        out.writeObjectFieldStart("InstrData");
        out.writeStringField("BuySellInd", Side.BUY == order.view().side() ? "BUYI" : "SELL");
        out.writeStringField("OrdrVldtySts", order.isActive() ? "ACTI" : "INAC");
        quantity("InitlQty", order.view().quantity());
        quantity("RmngQty", order.leavesQuantity());
        final long peakQuantity = order.view().displayQuantity();
        quantity("DispdQty", !isFirstFormat ? order.view().displayedQuantity() :
            NONE == peakQuantity ? order.leavesQuantity() : Math.min(peakQuantity, order.leavesQuantity()));
        out.writeBooleanField("PssvOnlyInd", OrderType.LIMIT_MAKER == order.view().orderType());
        out.writeBooleanField("SlfExctnPrvntn", SelfTradePrevention.NONE != order.view().selfTradePrevention());
        out.writeEndObject();
    }

    private void quantity(final String name, final long quantity) throws IOException
    {
        if (NONE != quantity)
        {
            out.writeObjectFieldStart(name);
            out.writeStringField("Unit", MarketFormatter.quantity(instrument, quantity));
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
