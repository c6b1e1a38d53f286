package io.lockstep.settlement.sink;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.CloseReasons;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs one line per event, with the ids that correlate it with its command in the gateway's log. It is enabled in the
 * logging configuration.
 */
public final class EventLogger
{
    private static final Logger LOG = LoggerFactory.getLogger("io.lockstep.settlement.events");

    private EventLogger()
    {
    }

    public static void stored(final String sink, final long eventSeq, final int count)
    {
        if (LOG.isInfoEnabled())
        {
            LOG.atInfo().addKeyValue("sink", sink).addKeyValue("fromEventSeq", eventSeq - count + 1)
                .addKeyValue("toEventSeq", eventSeq).log("events stored");
        }
    }

    public static void received(final EventView event)
    {
        if (!LOG.isInfoEnabled())
        {
            return;
        }
        final LoggingEventBuilder line = LOG.atInfo()
            .addKeyValue("eventSeq", event.header().eventSeq())
            .addKeyValue("logPosition", event.header().logPosition());
        switch (event.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                order(line, event.accepted().accountId(), event.accepted().orderId(), event.accepted().clientOrderId())
                    .log("order accepted");
            case OrderReplacedDecoder.TEMPLATE_ID ->
                order(line, event.replaced().accountId(), event.replaced().orderId(), event.replaced().clientOrderId())
                    .addKeyValue("replacedOrderId", event.replaced().replacedOrderId()).log("order replaced");
            case OrderClosedDecoder.TEMPLATE_ID ->
                order(line, event.closed().accountId(), event.closed().orderId(), event.closed().clientOrderId())
                    .addKeyValue("reason", CloseReasons.exact(event.closed())).log("order closed");
            case TradeDecoder.TEMPLATE_ID -> line
                .addKeyValue("tradeId", event.trade().tradeId())
                .addKeyValue("buyerOrderId", event.trade().buyerOrderId())
                .addKeyValue("sellerOrderId", event.trade().sellerOrderId()).log("trade");
            case BalanceChangedDecoder.TEMPLATE_ID -> line
                .addKeyValue("accountId", event.balance().accountId())
                .addKeyValue("requestId", event.balance().transferId()).log("balance changed");
            case CommandRejectedDecoder.TEMPLATE_ID -> line
                .addKeyValue("accountId", event.rejected().accountId())
                .addKeyValue("requestId", event.rejected().requestId())
                .addKeyValue("reject", event.rejected().code()).log("command rejected");
            default -> line.addKeyValue("templateId", event.templateId()).log("event");
        }
    }

    private static LoggingEventBuilder order(
        final LoggingEventBuilder line, final long accountId, final long orderId, final String clientOrderId)
    {
        return line.addKeyValue("accountId", accountId)
            .addKeyValue("orderId", orderId)
            .addKeyValue("requestId", clientOrderId);
    }
}
