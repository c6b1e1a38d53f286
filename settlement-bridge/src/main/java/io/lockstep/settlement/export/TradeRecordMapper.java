package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.function.Consumer;

/** Exports one CSV line per trade. Single-threaded. */
public final class TradeRecordMapper implements RecordMapper
{
    public static final String HEADER =
        "trade_id,time,symbol,price,quantity,quote_amount,taker_side,buyer_account," +
        "seller_account,buyer_order,seller_order,buyer_fee,buyer_fee_asset,seller_fee,seller_fee_asset,auction," +
        "event_seq";

    private final MarketFormatter markets = new MarketFormatter();

    @Override
    public void onEvent(final RecordedEvent event, final Consumer<String> target)
    {
        markets.learn(event.view());
        if (TradeDecoder.TEMPLATE_ID == event.view().templateId())
        {
            target.accept(line(event.view(), markets.referenceData()));
        }
    }

    /** @param names has the trade's instrument and assets. */
    public static String line(final EventView event, final ReferenceData names)
    {
        final MarketFormatter markets = new MarketFormatter(names);
        final TradeDecoder trade = event.trade();
        final Instrument instrument = markets.instrument(trade.instrumentId());
        // No field needs quoting: the core allows no comma in codes and symbols.
        return String.join(",",
            Long.toString(trade.tradeId()),
            TimestampFormatter.text(event.header().clusterTimeNs()),
            instrument.symbol(),
            MarketFormatter.price(instrument, trade.price()),
            MarketFormatter.quantity(instrument, trade.quantity()),
            markets.amount(trade.quoteAmount(), trade.quoteAssetId()),
            trade.takerSide().name(),
            Long.toString(trade.buyerAccountId()),
            Long.toString(trade.sellerAccountId()),
            Long.toString(trade.buyerOrderId()),
            Long.toString(trade.sellerOrderId()),
            markets.amount(trade.buyerFee(), trade.baseAssetId()),
            markets.asset(trade.baseAssetId()),
            markets.amount(trade.sellerFee(), trade.quoteAssetId()),
            markets.asset(trade.quoteAssetId()),
            Boolean.toString(Bool.TRUE == trade.auction()),
            Long.toString(event.header().eventSeq()));
    }
}
