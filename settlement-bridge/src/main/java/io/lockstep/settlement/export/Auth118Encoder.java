package io.lockstep.settlement.export;

import io.lockstep.projection.Instrument;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.LocalDate;
import java.util.Set;

import static io.lockstep.projection.OrderInfo.NONE;

/**
 * Encodes order records as JSON of the ISO 20022 message auth.118, CryptoAssetOrderBookReport. Its schema uses strings
 * for all numbers and booleans. Single-threaded.
 */
final class Auth118Encoder implements OrderRecordEncoder
{
    /** Closes {@link #documentStart}. */
    static final String DOCUMENT_END = "]}}}}}";

    private static final String NOT_APPLICABLE = "NOAP";
    /** The schema requires an end of validity for every order. */
    private static final String NEVER = "9999-12-31T23:59:59.999999Z";
    private static final Set<Integer> ORDER_ENTRY = Set.of(NewOrderDecoder.TEMPLATE_ID,
        NewOrderAgainDecoder.TEMPLATE_ID, ReplaceOrderDecoder.TEMPLATE_ID, NewOrderListDecoder.TEMPLATE_ID,
        NewTrailingStopDecoder.TEMPLATE_ID, NewLinkedOrdersDecoder.TEMPLATE_ID);

    private final ExportOptions options;
    private final MarketFormatter markets;
    private Instrument instrument;

    Auth118Encoder(final ExportOptions options, final MarketFormatter markets)
    {
        this.options = options;
        this.markets = markets;
    }

    /** Returns the start of a day's document, up to its first order record. */
    static String documentStart(final ExportOptions options, final LocalDate day)
    {
        final ObjectNode header = JsonNodeFactory.instance.objectNode();
        header.putObject("RptgNtty").put(options.lei().isEmpty() ? "MktIdCd" : "LEI",
            options.lei().isEmpty() ? options.mic() : options.lei());
        header.putObject("RptgPrd").put("Dt", day.toString());
        return "{\"Document\":{\"CrptAsstOrdrBookRpt\":{\"RptHdr\":" + header + ",\"OrdrRpt\":{\"New\":{\"RptId\":\"" +
            options.mic() + '-' + day + "\",\"Ordr\":[";
    }

    @Override
    public String encode(
        final long sequence, final long timeNs, final ExportedOrder order, final OrderEvent event, final Fill fill)
    {
        instrument = markets.instrument(order.view().instrumentId());
        final ObjectNode record = JsonNodeFactory.instance.objectNode();
        final ObjectNode id = identification(record, sequence, timeNs, Long.toString(order.view().orderId()), event);
        id.put("DtOfRct", DailyFileWriter.dayOf(order.view().createTimeNs()).toString());
        id.putObject("Prty").put("TmStmp", TimestampFormatter.text(order.requeuedNs()));
        validity(id, order);

        final ObjectNode data = parties(record, order.view().accountId());
        data.putObject("OrdrClssfctn").put("OrdrTp", order.view().orderType().name())
            .put("OrdrTpClssfctn", order.view().isConditional() ? "STOP" : "LMTO");
        final ObjectNode prices = data.putObject("OrdrPrics");
        price(prices, "LmtPric", order.view().price());
        price(prices, "StopPric", order.view().stopPrice());
        price(prices, "AddtlLmtPric", NONE);
        final boolean isPegged = PegPriceType.NONE != order.view().extras().pegPriceType();
        price(prices, "PggdPric", isPegged ? order.view().price() : NONE);
        instructions(data.putObject("InstrData"), order);
        if (null != fill)
        {
            final ObjectNode trade = data.putObject("TxData");
            price(trade, "TxPric", fill.price());
            quantity(trade, "TraddQty", fill.quantity());
            trade.put("PssvOrAggrssvInd", fill.isTaker() ? "AGRE" : "PASV").put("TxId", Long.toString(fill.tradeId()));
        }
        return record.toString();
    }

    /** A reject event has no side, price, quantity or validity, and the order never got an id. */
    @Override
    public String encodeReject(final long sequence, final long timeNs, final CommandRejectedDecoder reject)
    {
        instrument = markets.instrument(reject.instrumentId());
        if (!ORDER_ENTRY.contains(reject.refTemplateId()) || null == instrument)
        {
            return null;
        }
        final ObjectNode record = JsonNodeFactory.instance.objectNode();
        final ObjectNode id = identification(
            record, sequence, timeNs, "R" + reject.eventHeader().eventSeq(), OrderEvent.REJECTED);
        id.put("DtOfRct", DailyFileWriter.dayOf(timeNs).toString()).put("VldtyDtTm", endOfDay(timeNs));
        id.putObject("VldtyPrd").putObject("Prtry").put("Id", "UNKN").put("Issr", options.mic());
        parties(record, reject.accountId());
        return record.toString();
    }

    private ObjectNode identification(
        final ObjectNode record, final long sequence, final long timeNs, final String orderId, final OrderEvent event)
    {
        final ObjectNode id = record.putObject("OrdrIdData").put("OrdrBookId", instrument.symbol())
            .put("SeqNb", Long.toString(sequence)).put("TmStmp", TimestampFormatter.text(timeNs))
            .put("TradVn", options.mic()).put("OrdrId", orderId);
        token(id.putObject("CrptAsst").putObject("DgtlTknIdr"), instrument.base().code());
        id.putObject("EvtTp").put("Cd", event.auth118);
        return id;
    }

    private static void validity(final ObjectNode id, final ExportedOrder order)
    {
        final TimeInForce timeInForce = order.view().timeInForce();
        final boolean isImmediate = TimeInForce.IOC == timeInForce || TimeInForce.FOK == timeInForce;
        id.putObject("VldtyPrd").put("VldtyPrdCd",
            TimeInForce.GTD == timeInForce ? "GTSV" : Auth113Encoder.validity(timeInForce));
        id.put("VldtyDtTm", NONE != order.view().expireTimeNs() ? TimestampFormatter.text(order.view().expireTimeNs()) :
            isImmediate && order.isActivated() ? endOfDay(order.priorityNs()) : NEVER);
    }

    private static String endOfDay(final long timeNs)
    {
        return DailyFileWriter.dayOf(timeNs) + "T23:59:59.999999Z";
    }

    private static ObjectNode parties(final ObjectNode record, final long accountId)
    {
        final ObjectNode data = record.putObject("OrdrData");
        data.putObject("Clnt").putObject("AltrnId").put("Id", Long.toString(accountId));
        data.putObject("NonExctgBrkr").put("PtyXcptn", NOT_APPLICABLE);
        return data.put("TradgCpcty", "DEAL");
    }

    private void instructions(final ObjectNode data, final ExportedOrder order)
    {
        data.put("BuySellInd", Side.BUY == order.view().side() ? "BUYI" : "SELL")
            .put("OrdrVldtySts", order.isActive() ? "ACTI" : "INAC");
        if (NONE == order.view().quantity())
        {
            amount(data.putObject("InitlQty"), instrument.quote().code(),
                MarketFormatter.quoteAmount(instrument, order.view().quoteQuantity()));
            amount(data.putObject("RmngQty"), instrument.quote().code(),
                MarketFormatter.quoteAmount(instrument, order.view().quoteQuantity() - order.view().cumQuoteAmount()));
        }
        else
        {
            quantity(data, "InitlQty", order.view().quantity());
            quantity(data, "RmngQty", order.leavesQuantity());
        }
        quantity(data, "DispdQty", order.view().displayedQuantity());
        data.put("PssvOnlyInd", Boolean.toString(OrderType.LIMIT_MAKER == order.view().orderType()))
            .put("SlfExctnPrvntn", Boolean.toString(SelfTradePrevention.NONE != order.view().selfTradePrevention()));
    }

    private void price(final ObjectNode parent, final String name, final long price)
    {
        if (NONE == price)
        {
            parent.putObject(name).putObject("NoPric").put("Pdg", NOT_APPLICABLE);
        }
        else
        {
            amount(parent.putObject(name).putObject("DgtlTknPric"), instrument.quote().code(),
                MarketFormatter.price(instrument, price));
        }
    }

    private void quantity(final ObjectNode parent, final String name, final long quantity)
    {
        amount(parent.putObject(name), instrument.base().code(), MarketFormatter.quantity(instrument, quantity));
    }

    private void amount(final ObjectNode parent, final String asset, final String units)
    {
        token(parent.putObject("DgtlTknQty").put("Unit", units).putObject("Idr"), asset);
    }

    private void token(final ObjectNode identifier, final String asset)
    {
        identifier.put(options.dtis().containsKey(asset) ? "DTI" : "DTIShrtNm",
            options.dtis().getOrDefault(asset, asset));
    }
}
