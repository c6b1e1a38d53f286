package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.stream.BookLevels;
import io.lockstep.gateway.stream.LevelChange;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.fix.market.MarketDataTags.AGGRESSOR_SIDE;
import static io.lockstep.gateway.fix.market.MarketDataTags.FIRST_BOOK_UPDATE_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.LAST_BOOK_UPDATE_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_DATE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_PX;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_SIZE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_TIME;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_UPDATE_ACTION;
import static io.lockstep.gateway.fix.market.MarketDataTags.NO_MD_ENTRIES;
import static io.lockstep.gateway.fix.market.MarketDataTags.SYMBOL;
import static io.lockstep.gateway.fix.market.MarketDataTags.TRADE_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.TRANSACT_TIME;

/**
 * Encodes the snapshots (W) and the increments (X) of one request and symbol. The two profiles order the fields of an
 * entry differently, and FIX engines check that order.
 */
record MarketDataEncoder(FixProfile profile, String requestId, Instrument instrument)
{
    /** For a message without a FirstBookUpdateID. */
    static final long NO_UPDATE_ID = -1;

    private static final char NEW = '0';
    private static final char CHANGE = '1';
    private static final char DELETE = '2';
    private static final char TRADE = '2';
    private static final DateTimeFormatter DATE =
        DateTimeFormatter.ofPattern("uuuuMMdd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    FixWriter snapshot(final BookLevels book, final Set<Side> sides)
    {
        final FixWriter message =
            new FixWriter(profile, "W").add(MD_REQ_ID, requestId).add(SYMBOL, instrument.compactSymbol());
        if (FixProfile.BINANCE == profile)
        {
            message.add(LAST_BOOK_UPDATE_ID, book.lastUpdateId());
        }
        message.add(NO_MD_ENTRIES, sides.stream().mapToInt((side) -> book.side(side).size()).sum());
        sides.forEach((side) -> book.side(side).forEach((level) -> message
            .add(MD_ENTRY_TYPE, entryType(side))
            .add(MD_ENTRY_PX, price(level.price()))
            .add(MD_ENTRY_SIZE, Decimals.toText(level.quantity(), instrument.quantityScale()))));
        return message;
    }

    FixWriter changes(final List<LevelChange> changes, final long firstUpdateId, final long lastUpdateId)
    {
        final FixWriter message = increment(changes.size());
        for (int i = 0; i < changes.size(); i++)
        {
            final LevelChange change = changes.get(i);
            final char action = 0 == change.after().signum() ? DELETE : 0 == change.before().signum() ? NEW : CHANGE;
            entry(message, action, entryType(change.side()), null, change.price(),
                DELETE == action ? null : Decimals.toText(change.after(), instrument.quantityScale()));
            if (FixProfile.BINANCE == profile && 0 == i)
            {
                if (NO_UPDATE_ID != firstUpdateId)
                {
                    message.add(FIRST_BOOK_UPDATE_ID, firstUpdateId);
                }
                message.add(LAST_BOOK_UPDATE_ID, lastUpdateId);
            }
        }
        return message;
    }

    FixWriter trades(final List<TradeView> trades)
    {
        final FixWriter message = increment(trades.size());
        for (final TradeView trade : trades)
        {
            final String id = Long.toString(trade.tradeId());
            final String size = Decimals.toText(trade.quantity(), instrument.quantityScale());
            entry(message, NEW, TRADE, id, trade.price(), size);
            if (FixProfile.BINANCE == profile)
            {
                message.addTime(TRANSACT_TIME, TimeUnit.NANOSECONDS.toMicros(trade.timeNs()))
                    .add(TRADE_ID, id)
                    .add(AGGRESSOR_SIDE, trade.buyerIsMaker() ? '2' : '1');
            }
            else
            {
                final Instant time = Instant.ofEpochSecond(0, trade.timeNs());
                message.add(MD_ENTRY_DATE, DATE.format(time)).add(MD_ENTRY_TIME, TIME.format(time));
            }
        }
        return message;
    }

    private FixWriter increment(final int entries)
    {
        return new FixWriter(profile, "X").add(MD_REQ_ID, requestId).add(NO_MD_ENTRIES, entries);
    }

    /** A null id or size is left out. */
    private void entry(
        final FixWriter message, final char action, final char type, final String id, final long price,
        final String size)
    {
        message.add(MD_UPDATE_ACTION, action);
        if (FixProfile.BINANCE == profile)
        {
            message.add(MD_ENTRY_PX, price(price)).add(MD_ENTRY_SIZE, size)
                .add(MD_ENTRY_TYPE, type).add(SYMBOL, instrument.compactSymbol());
        }
        else
        {
            message.add(MD_ENTRY_TYPE, type).add(MD_ENTRY_ID, id).add(SYMBOL, instrument.compactSymbol())
                .add(MD_ENTRY_PX, price(price)).add(MD_ENTRY_SIZE, size);
        }
    }

    private String price(final long mantissa)
    {
        return Decimals.toText(mantissa, instrument.priceScale());
    }

    private static char entryType(final Side side)
    {
        return Side.BUY == side ? '0' : '1';
    }
}
