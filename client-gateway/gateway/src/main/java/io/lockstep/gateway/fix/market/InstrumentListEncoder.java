package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.projection.Instrument;

import java.util.Collection;

import static io.lockstep.gateway.fix.market.MarketDataTags.CURRENCY;
import static io.lockstep.gateway.fix.market.MarketDataTags.END_PRICE_RANGE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MARKET_MAX_TRADE_VOL;
import static io.lockstep.gateway.fix.market.MarketDataTags.MARKET_MIN_QTY_INCREMENT;
import static io.lockstep.gateway.fix.market.MarketDataTags.MARKET_MIN_TRADE_VOL;
import static io.lockstep.gateway.fix.market.MarketDataTags.MAX_TRADE_VOL;
import static io.lockstep.gateway.fix.market.MarketDataTags.MIN_PRICE_INCREMENT;
import static io.lockstep.gateway.fix.market.MarketDataTags.MIN_QTY_INCREMENT;
import static io.lockstep.gateway.fix.market.MarketDataTags.MIN_TRADE_VOL;
import static io.lockstep.gateway.fix.market.MarketDataTags.NO_RELATED_SYM;
import static io.lockstep.gateway.fix.market.MarketDataTags.ROUND_LOT;
import static io.lockstep.gateway.fix.market.MarketDataTags.SECURITY_REQUEST_RESULT;
import static io.lockstep.gateway.fix.market.MarketDataTags.SECURITY_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.SECURITY_RESPONSE_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.START_PRICE_RANGE;
import static io.lockstep.gateway.fix.market.MarketDataTags.SYMBOL;

/** Encodes the list of instruments (y): Binance's InstrumentList, and the SecurityList of FIX 4.4. Stateless. */
final class InstrumentListEncoder
{
    private static final int VALID_REQUEST = 0;
    private static final int NO_INSTRUMENTS_FOUND = 2;

    private InstrumentListEncoder()
    {
    }

    static FixWriter binance(final String requestId, final Collection<Instrument> instruments)
    {
        final FixWriter message = new FixWriter(FixProfile.BINANCE, "y")
            .add(SECURITY_REQ_ID, requestId).add(NO_RELATED_SYM, instruments.size());
        for (final Instrument instrument : instruments)
        {
            final String min = Decimals.toText(instrument.minQuantity(), instrument.quantityScale());
            final String max = Decimals.toText(instrument.maxQuantity(), instrument.quantityScale());
            final String lot = Decimals.toText(instrument.lotSize(), instrument.quantityScale());
            message.add(SYMBOL, instrument.compactSymbol()).add(CURRENCY, instrument.quote().code())
                .add(MIN_TRADE_VOL, min).add(MAX_TRADE_VOL, max).add(MIN_QTY_INCREMENT, lot)
                .add(MARKET_MIN_TRADE_VOL, min).add(MARKET_MAX_TRADE_VOL, max).add(MARKET_MIN_QTY_INCREMENT, lot)
                .add(START_PRICE_RANGE, Decimals.toText(instrument.minPrice(), instrument.priceScale()))
                .add(END_PRICE_RANGE, Decimals.toText(instrument.maxPrice(), instrument.priceScale()))
                .add(MIN_PRICE_INCREMENT, Decimals.toText(instrument.tickSize(), instrument.priceScale()));
        }
        return message;
    }

    static FixWriter plain(final String requestId, final String responseId, final Collection<Instrument> instruments)
    {
        final FixWriter message =
            new FixWriter(FixProfile.PLAIN, "y").add(SECURITY_REQ_ID, requestId).add(SECURITY_RESPONSE_ID, responseId);
        if (instruments.isEmpty())
        {
            return message.add(SECURITY_REQUEST_RESULT, NO_INSTRUMENTS_FOUND);
        }
        message.add(SECURITY_REQUEST_RESULT, VALID_REQUEST).add(NO_RELATED_SYM, instruments.size());
        instruments.forEach((instrument) -> message
            .add(SYMBOL, instrument.compactSymbol()).add(CURRENCY, instrument.quote().code())
            .add(ROUND_LOT, Decimals.toText(instrument.lotSize(), instrument.quantityScale()))
            .add(MIN_TRADE_VOL, Decimals.toText(instrument.minQuantity(), instrument.quantityScale())));
        return message;
    }
}
