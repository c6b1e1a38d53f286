package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Warns of prices and volumes that are played as written, although the file shows that they mean something else. */
record ValueAdvisor(ColumnLayout layout, List<TextRow> sample, CellParser parser)
{
    private static final Pattern PRICE_ASSET = Pattern.compile(".*[(\\[]([A-Z]{3,5})[)\\]]");
    private static final Pattern SCALED_TITLE =
        Pattern.compile("(?i).*[(\\[](in )?(k|m|mn|bn|'?000s?|thousands?|millions?|billions?)[)\\]]");
    private static final int MIN_AVERAGED_ROWS = 10;
    private static final double MIN_AVERAGED_SHARE = 0.9;
    private static final double AVERAGE_TOLERANCE = 1e-9;

    List<String> advice(final Symbol symbol, final ReadOptions options)
    {
        final List<String> advice = new ArrayList<>();
        final String currency = currency();
        if (Assets.isMoney(currency) && !currency.equals(symbol.quote()) && !currency.equals(symbol.base()) &&
            !(currency.contains("USD") && symbol.quote().contains("USD")))
        {
            advice.add("the file names the currency " + currency + "; if its prices are not in " + symbol.quote() +
                ", say --symbol " + symbol.base() + "/" + currency);
        }
        if (null == options.contractSize() && SCALED_TITLE.matcher(layout.title(layout.quantity())).matches())
        {
            advice.add(layout.name(layout.quantity()) + " is not multiplied; give its unit as in --contract-size 1000");
        }
        if (layout.hasCandles() && (isHeikinAshi(0, 1) || isHeikinAshi(1, 0)))
        {
            advice.add("these are Heikin-Ashi candles, whose opens and closes are averages and no traded prices");
        }
        return advice;
    }

    /** From a title such as Close (EUR), or from a column; empty if neither names one. */
    private String currency()
    {
        final Matcher title = PRICE_ASSET.matcher(layout.title(layout.prices().get(0)).toUpperCase(Locale.ROOT));
        final int column = HeaderParser.normalise(layout.titles()).indexOf("currency");
        return title.matches() ? title.group(1) : column < 0 ? "" : sample.get(0).cell(column).toUpperCase(Locale.ROOT);
    }

    /** Such a candle opens at the middle of the previous one's body. The offsets give the file's direction. */
    private boolean isHeikinAshi(final int earlier, final int later)
    {
        final long count = IntStream.range(0, sample.size() - 1).filter((i) ->
        {
            final double open = value(i + earlier, Column.OPEN);
            final double close = value(i + earlier, Column.CLOSE);
            return Math.abs(open - close) > 2 * AVERAGE_TOLERANCE * open &&
                Math.abs(value(i + later, Column.OPEN) - (open + close) / 2) <= AVERAGE_TOLERANCE * open;
        }).count();
        return count >= MIN_AVERAGED_ROWS && count >= MIN_AVERAGED_SHARE * (sample.size() - 1);
    }

    private double value(final int row, final Column column)
    {
        return parser.approximate(layout.cell(sample.get(row), column));
    }
}
