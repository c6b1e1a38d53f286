package io.lockstep.market.file;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The data sources that can be recognised from their header. Each quotes coins in dollars, unless its user chooses
 * another currency.
 */
enum KnownSource
{
    /** CoinMarketCap, CoinGecko and their like. */
    MARKET_CAP("(marketcap|mcap).*"),
    COIN_MARKET_CAP("timehigh", "timelow"),
    YAHOO("adjclose|.*adjusted|dividends|stocksplits"),
    INVESTING("date", "price", "open", "change"),
    FTX("starttime", "time", "open", "volume"),
    OTHER;

    private final List<Pattern> titles;

    KnownSource(final String... titles)
    {
        this.titles = Arrays.stream(titles).map(Pattern::compile).toList();
    }

    static KnownSource of(final FileHead head)
    {
        final List<String> names = HeaderParser.normalise(head.titles());
        return !head.ticker().isEmpty() ? YAHOO : Arrays.stream(values())
            .filter((source) -> source.titles.stream().allMatch(
            (title) -> names.stream().anyMatch(title.asMatchPredicate())))
            // Other sources use FTX's titles too, but write their start time as a number.
            .filter((source) -> FTX != source ||
            head.sample().stream().anyMatch((row) -> row.cell(names.indexOf("starttime")).endsWith("+00:00")))
            .findFirst().orElseThrow();
    }
}
