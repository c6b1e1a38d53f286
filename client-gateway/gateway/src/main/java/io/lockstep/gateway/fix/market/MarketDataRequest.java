package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.gateway.fix.market.MarketDataRejectException.Reason;
import io.lockstep.gateway.stream.MarketWatch;
import io.lockstep.sbe.common.Side;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import static io.lockstep.gateway.fix.market.MarketDataTags.AGGREGATED_BOOK;
import static io.lockstep.gateway.fix.market.MarketDataTags.MARKET_DEPTH;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_ENTRY_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_UPDATE_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.NO_MD_ENTRY_TYPES;
import static io.lockstep.gateway.fix.market.MarketDataTags.NO_RELATED_SYM;
import static io.lockstep.gateway.fix.market.MarketDataTags.SUBSCRIPTION_REQUEST_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.SYMBOL;

/**
 * A validated MarketDataRequest (V) for a snapshot or a subscription.
 *
 * @param kinds the watches that each symbol needs.
 * @param levels the most levels per side in a snapshot.
 */
record MarketDataRequest(
    String id, List<String> symbols, Set<Side> sides, List<MarketWatch.Kind> kinds, int levels, Updates updates)
{
    /** The messages that follow the first snapshot. */
    enum Updates
    {
        NONE, SNAPSHOTS, INCREMENTS
    }

    /** The limit of the HTTP depth. */
    private static final int MAX_LEVELS = 5_000;
    /** Lower, because the best levels are copied and compared every 100 ms. */
    private static final int MAX_WINDOW_LEVELS = 1_000;

    static MarketDataRequest of(final FixMessage message, final FixProfile profile)
    {
        final List<String> symbols =
            entries(message, NO_RELATED_SYM).stream().map((entry) -> entry.required(SYMBOL)).distinct().toList();
        final Set<Side> sides = EnumSet.noneOf(Side.class);
        boolean hasTrades = false;
        for (final FixFields entry : entries(message, NO_MD_ENTRY_TYPES))
        {
            final String type = entry.required(MD_ENTRY_TYPE);
            switch (type)
            {
                case "0" -> sides.add(Side.BUY);
                case "1" -> sides.add(Side.SELL);
                case "2" -> hasTrades = true;
                default -> throw new MarketDataRejectException(Reason.UNSUPPORTED_ENTRY_TYPE,
                    "MDEntryType (269): must be 0, 1 or 2, not " + ApiException.abbreviate(type));
            }
        }
        final Updates updates = updates(message, hasTrades);
        final List<MarketWatch.Kind> kinds = new ArrayList<>(hasTrades ? List.of(MarketWatch.Kind.TRADES) : List.of());
        final int depth = sides.isEmpty() ? 0 : depth(message, profile, updates);
        if (!sides.isEmpty())
        {
            // In Binance's profile, the depth limits only the snapshot. In FIX 4.4 it defines a window of best levels,
            // which levels enter and leave.
            kinds.add(1 == depth ? MarketWatch.Kind.BEST_PRICES :
                0 == depth || FixProfile.BINANCE == profile ? MarketWatch.Kind.CHANGES : MarketWatch.Kind.BEST_LEVELS);
        }
        return new MarketDataRequest(
            message.required(MD_REQ_ID), symbols, sides, kinds, 0 == depth ? MAX_LEVELS : depth, updates);
    }

    private static List<FixFields> entries(final FixMessage message, final int countTag)
    {
        final List<FixFields> entries = message.group(countTag);
        if (entries.isEmpty())
        {
            throw FixRejectException.missing(countTag);
        }
        return entries;
    }

    private static Updates updates(final FixMessage message, final boolean hasTrades)
    {
        final boolean isSnapshot = "0".equals(message.required(SUBSCRIPTION_REQUEST_TYPE));
        if (isSnapshot && hasTrades)
        {
            throw new MarketDataRejectException(
                Reason.UNSUPPORTED_REQUEST_TYPE, "SubscriptionRequestType (263): must be 1 for trades, not 0");
        }
        return isSnapshot ? Updates.NONE :
            "0".equals(message.optional(MD_UPDATE_TYPE)) ? Updates.SNAPSHOTS : Updates.INCREMENTS;
    }

    private static int depth(final FixMessage message, final FixProfile profile, final Updates updates)
    {
        if (message.has(AGGREGATED_BOOK) && !message.isSet(AGGREGATED_BOOK))
        {
            throw new MarketDataRejectException(
                Reason.UNSUPPORTED_AGGREGATION, "AggregatedBook (266): must be Y, not N");
        }
        final long depth = message.requiredLong(MARKET_DEPTH);
        final int min = FixProfile.BINANCE == profile ? 1 : 0;
        final int max = FixProfile.BINANCE == profile || Updates.NONE == updates ? MAX_LEVELS : MAX_WINDOW_LEVELS;
        if (depth < min || depth > max)
        {
            throw new MarketDataRejectException(
                Reason.UNSUPPORTED_DEPTH, "MarketDepth (264): must be " + min + " to " + max + ", not " + depth);
        }
        if (0 == depth && Updates.SNAPSHOTS == updates)
        {
            throw new MarketDataRejectException(
                Reason.UNSUPPORTED_UPDATE_TYPE, "MDUpdateType (265): must be 1 for the full book, not 0");
        }
        return (int)depth;
    }
}
