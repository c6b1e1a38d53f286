package io.lockstep.client.trading;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;

import java.math.BigDecimal;

/** One trade of an own order. The fee is in the asset that the order receives, and is negative for a rebate. */
public record Fill(
    long tradeId,
    long orderId,
    String clientOrderId,
    Instrument instrument,
    Side side,
    BigDecimal price,
    BigDecimal quantity,
    BigDecimal fee,
    boolean isMaker)
{
    static Fill of(final ExecutionReportDecoder report, final Instrument instrument)
    {
        final Asset received = Side.BUY == report.side() ? instrument.base() : instrument.quote();
        return new Fill(report.tradeId(), report.orderId(), report.clientOrderId(), instrument, report.side(),
            instrument.price(report.lastPrice()), instrument.quantity(report.lastQuantity()),
            received.amount(report.feeAmount()), Bool.TRUE == report.isMaker());
    }
}
