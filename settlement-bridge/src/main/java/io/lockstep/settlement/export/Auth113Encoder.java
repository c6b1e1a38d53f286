package io.lockstep.settlement.export;

import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static io.lockstep.projection.OrderInfo.NONE;

/**
 * Encodes order records as JSON, with the element names of the ISO 20022 order book message auth.113. Single-threaded.
 */
final class Auth113Encoder implements OrderRecordEncoder
{
    private final String mic;
    private final boolean isFirstFormat;
    private final MarketFormatter markets;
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
        final ObjectNode record = JsonNodeFactory.instance.objectNode();
        identification(record.putObject("OrdrIdData"), sequence, timeNs, order, event);

        final ObjectNode data = record.putObject("OrdrData");
        data.putObject("ClntId").putObject("Prsn").put("Id", Long.toString(order.view().accountId()));
        data.putObject("OrdrClssfctn").put("OrdrTp", order.view().orderType().name())
            .put("OrdrTpClssfctn", order.view().isConditional() ? "STOP" : "LMTO");
        final ObjectNode prices = data.putObject("OrdrPrics");
        price(prices, "LmtPric", order.view().price());
        price(prices, "StopPric", order.view().stopPrice());
        instructions(data.putObject("InstrData"), order);
        if (null != fill)
        {
            final ObjectNode trade = data.putObject("TxData");
            price(trade.putObject("TxPric"), "Pric", fill.price());
            quantity(trade, "TraddQty", fill.quantity());
            trade.put("PssvOrAggrssvInd", fill.isTaker() ? "AGRE" : "PASV").put("TxId", Long.toString(fill.tradeId()));
        }
        return record.toString();
    }

    private void identification(
        final ObjectNode id, final long sequence, final long timeNs, final ExportedOrder order, final OrderEvent event)
    {
        id.put("OrdrBookId", instrument.symbol()).put("SeqNb", sequence);
        id.putObject("Prty")
            .put("TmStmp", TimestampFormatter.text(isFirstFormat ? order.priorityNs() : order.requeuedNs()));
        id.put("TmStmp", TimestampFormatter.text(timeNs))
            .put("TradVn", mic)
            .put("OrdrId", Long.toString(order.view().orderId()))
            .put("DtOfRct", DailyFileWriter.dayOf(order.view().createTimeNs()).toString());
        id.putObject("VldtyPrd").put("VldtyPrdCd", validity(order.view().timeInForce()));
        if (NONE != order.view().expireTimeNs())
        {
            id.put("VldtyDtTm", TimestampFormatter.text(order.view().expireTimeNs()));
        }
        id.putObject("EvtTp").put("Cd", event.auth113);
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

    private void price(final ObjectNode parent, final String name, final long price)
    {
        if (NONE != price)
        {
            parent.putObject(name).putObject("MntryVal").putObject("Amt")
                .put("value", MarketFormatter.price(instrument, price)).put("Ccy", instrument.quote().code());
        }
    }

    private void instructions(final ObjectNode data, final ExportedOrder order)
    {
        data.put("BuySellInd", Side.BUY == order.view().side() ? "BUYI" : "SELL")
            .put("OrdrVldtySts", order.isActive() ? "ACTI" : "INAC");
        quantity(data, "InitlQty", order.view().quantity());
        quantity(data, "RmngQty", order.leavesQuantity());
        final long peakQuantity = order.view().displayQuantity();
        quantity(data, "DispdQty", !isFirstFormat ? order.view().displayedQuantity() :
            NONE == peakQuantity ? order.leavesQuantity() : Math.min(peakQuantity, order.leavesQuantity()));
        data.put("PssvOnlyInd", OrderType.LIMIT_MAKER == order.view().orderType())
            .put("SlfExctnPrvntn", SelfTradePrevention.NONE != order.view().selfTradePrevention());
    }

    private void quantity(final ObjectNode parent, final String name, final long quantity)
    {
        if (NONE != quantity)
        {
            parent.putObject(name).put("Unit", MarketFormatter.quantity(instrument, quantity));
        }
    }
}
