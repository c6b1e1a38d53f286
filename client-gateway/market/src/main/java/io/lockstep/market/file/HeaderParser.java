package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the columns of a file by their names. A header that cannot be used throws an
 * {@link IllegalArgumentException} with the cause. Single-threaded.
 */
final class HeaderParser
{
    private static final Pattern DECORATION = Pattern.compile("^\\d\\. |\\(.*\\)|\\[.*]|[^a-z0-9]");
    private static final Pattern TIME_UNIT = Pattern.compile("(?<=time|timestamp|date)(utc|ms|us|ns|s)$");
    private static final Pattern VOLUME_OF_ASSET =
        Pattern.compile("(?:VOLUME|VOL|AMOUNT|SIZE|QTY|QUANTITY)[ _(\\[]+([A-Z0-9]{2,10})[)\\]]?");
    private static final Pattern QUOTE_WORD = Pattern.compile("CURRENCY|QUOTE|USD[TC]?|EUR");
    /** A spreadsheet saves an epoch time as 1.64395E+12, but keeps a date beside it. */
    private static final Pattern SHORTENED_TIME = Pattern.compile("\\d([.,]\\d{1,5})?E\\+1\\d");
    private static final Pattern INDEX_NAME = Pattern.compile("|index|unnamed0");
    private static final Pattern NUMBERED_TITLE = Pattern.compile(".*[(\\[]\\d+[)\\]]");
    private static final Pattern END_NAME = Pattern.compile(
        "(candle|bar|period|interval|window)?(end(ing)?|(close|closing|closed|end|ended)(time|timestamp|ts|date|" +
        "datetime|at))|(time|timestamp|date|datetime|timeperiod)(end|close)");
    private static final List<Column> OF_CANDLES =
        List.of(Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE, Column.CLOSE_TIME, Column.TAKER_BUY_QUANTITY);
    private static final List<Column> OF_TRADES =
        List.of(Column.PRICE, Column.ID, Column.SIGNED_QUANTITY, Column.SIDE, Column.MAKER_SIDE, Column.IS_BUYER_MAKER);

    private final List<String> titles;
    private final List<String> names;
    private final Map<Column, String> chosen;
    private final Map<Column, Integer> indexes = new EnumMap<>(Column.class);

    /** @param chosen the titles that the user gave for some columns; an empty one leaves its column out. */
    HeaderParser(final List<String> titles, final Map<Column, String> chosen)
    {
        this.titles = titles;
        this.chosen = chosen;
        names = new ArrayList<>(normalise(titles));
        removeNumberedCopies();
        removeAffixes();
        // Upbit's market is the symbol. Elsewhere it may be the market cap.
        if (names.contains("candledatetime"))
        {
            Collections.replaceAll(names, "market", "symbol");
        }
        matchNames();
    }

    static List<String> normalise(final List<String> titles)
    {
        return titles.stream().map(HeaderParser::normalise).toList();
    }

    static String normalise(final String title)
    {
        final String english = ForeignTitles.translate(title.toLowerCase(Locale.ROOT));
        final String name = TIME_UNIT.matcher(DECORATION.matcher(english).replaceAll("")).replaceAll("");
        // OKX writes each name in two languages, and Nasdaq writes Close/Last.
        final int slash = title.indexOf('/');
        final boolean isTwoNames = slash > 0 && null == Column.named(name) &&
            ("closelast".equals(name) || !title.substring(slash + 1).matches("[A-Za-z][ -~]*"));
        return isTwoNames ? normalise(title.substring(0, slash)) : name;
    }

    /** Returns the asset in a title such as Volume BTC, or null. */
    static String assetOf(final String title)
    {
        final Matcher matcher = VOLUME_OF_ASSET.matcher(title.toUpperCase(Locale.ROOT));
        return matcher.matches() ? matcher.group(1) : null;
    }

    /** Ignores close(2) beside close. Copies such as close.1 and close_1 have other names anyway. */
    private void removeNumberedCopies()
    {
        final List<String> originals = normalise(
            titles.stream().filter(NUMBERED_TITLE.asMatchPredicate().negate()).toList());
        for (int i = 0; i < titles.size(); i++)
        {
            if (NUMBERED_TITLE.matcher(titles.get(i)).matches() && originals.contains(names.get(i)))
            {
                names.set(i, "");
            }
        }
    }

    /** Reads btc_open or BTC-USD.Open as open, if just one set of four prices has such names. */
    private void removeAffixes()
    {
        final List<String> patterns = names.stream().filter((name) -> name.contains("open"))
            .map((name) -> name.replaceFirst("open", "%s"))
            .filter((pattern) -> Stream.of("high", "low", "close").map(pattern::formatted).allMatch(names::contains))
            .toList();
        if (1 == patterns.size() && Column.OPEN.names().stream().noneMatch(names::contains))
        {
            Stream.of("open", "high", "low", "close", "volume").filter((word) -> !names.contains(word)).forEach(
                (word) -> names.replaceAll((name) -> name.equals(patterns.get(0).formatted(word)) ? word : name));
        }
    }

    private void matchNames()
    {
        indexes.clear();
        for (final Column column : Column.values())
        {
            column.names().stream().filter(names::contains).findFirst()
                .ifPresent((name) -> indexes.put(column, names.indexOf(name)));
        }
        chosen.forEach((column, title) ->
        {
            final int index = indexOf(title);
            indexes.remove(column);
            if (index >= 0)
            {
                indexes.values().removeIf((other) -> other == index);
                indexes.put(column, index);
            }
        });
    }

    private int indexOf(final String title)
    {
        for (int i = 0; i < titles.size() && !title.isEmpty(); i++)
        {
            // A control character is invisible in an editor, and a question mark in the report.
            final String written = titles.get(i);
            if (Stream.of(written, written.replaceAll("\\p{Cc}", ""), written.replaceAll("\\p{Cc}", "?"))
                .anyMatch(title::equalsIgnoreCase))
            {
                return i;
            }
        }
        return -1;
    }

    /** The number of cells that name a known column. */
    long knownCount()
    {
        return indexes.values().stream().distinct().count();
    }

    /** The assets that the volume columns name, in the header's order. */
    List<String> assets()
    {
        return titles.stream().map(HeaderParser::assetOf).filter(Objects::nonNull).toList();
    }

    /** Returns the position of the symbol column, or null. */
    Integer symbolIndex()
    {
        return indexes.get(Column.SYMBOL);
    }

    /**
     * @param symbol tells the base asset's volume from the quote asset's; null if it is not known.
     * @param width the number of cells of a complete row.
     * @param sample the first rows of data.
     */
    ColumnLayout layout(final Symbol symbol, final int width, final List<TextRow> sample, final String origin)
    {
        chosen.values().stream().filter((title) -> !title.isEmpty() && indexOf(title) < 0).forEach((title) ->
        {
            throw new IllegalArgumentException("--columns names " + TextRow.quote(title) + ", which the header " +
                "lacks; you can also list all columns in order, as in --columns -,time,price,quantity");
        });
        renameVolumes(symbol);
        matchNames();
        final boolean hasCandles = has(Column.PRICE) ?
            has(Column.OPEN) && has(Column.HIGH) : has(Column.OPEN) || has(Column.CLOSE);
        if (hasCandles && has(Column.PRICE))
        {
            // Investing.com calls the close the price.
            indexes.putIfAbsent(Column.CLOSE, indexes.get(Column.PRICE));
        }
        (hasCandles ? OF_TRADES : OF_CANDLES).forEach(indexes::remove);
        if (!has(Column.TIME) && hasTimeIndex(hasCandles, sample))
        {
            indexes.put(Column.TIME, 0);
        }
        if (hasCandles && !has(Column.TIME))
        {
            useEndTime();
        }
        if (hasCandles && has(Column.DATE) && has(Column.TIME) && !chosen.containsKey(Column.TIME) &&
            sample.stream().anyMatch((row) -> SHORTENED_TIME.matcher(row.cell(indexes.get(Column.TIME))).matches()))
        {
            indexes.put(Column.TIME, indexes.get(Column.DATE));
        }
        if (has(Column.DATE) && !isTimeOfDay(sample))
        {
            indexes.remove(Column.DATE);
        }
        // Bitfinex gives the side as the amount's sign.
        if (!hasCandles && names.contains("mts") && has(Column.QUANTITY) && !has(Column.SIDE))
        {
            indexes.put(Column.SIGNED_QUANTITY, indexes.remove(Column.QUANTITY));
        }
        requireComplete(hasCandles);
        return new ColumnLayout(new EnumMap<>(indexes), titles, width, origin);
    }

    /** Gives columns such as Volume BTC and Volume USDT the names of the base and the quote quantity. */
    private void renameVolumes(final Symbol symbol)
    {
        int otherAsset = -1;
        boolean hasQuote = false;
        for (int i = 0; i < titles.size(); i++)
        {
            final String asset = assetOf(titles.get(i));
            final boolean isKnown = null != Column.named(names.get(i));
            if (null == asset)
            {
                continue;
            }
            if (null != symbol && asset.equals(symbol.base()))
            {
                names.set(i, isKnown ? names.get(i) : "basequantity");
            }
            else if (null != symbol && asset.equals(symbol.quote()) || QUOTE_WORD.matcher(asset).matches())
            {
                names.set(i, hasQuote ? "" : "quotequantity");
                hasQuote = true;
            }
            else if (otherAsset < 0 && !isKnown)
            {
                otherAsset = i;
            }
        }
        // Take the other asset's volume as the base volume, because the user's symbol may name the base asset
        // differently.
        if (hasQuote && otherAsset >= 0 && !names.contains("basequantity"))
        {
            names.set(otherAsset, "basequantity");
        }
    }

    /**
     * Whether the first column is a pandas index of times. pandas leaves its index unnamed, and yfinance writes Price
     * above it. In a file of trades the title must fit too, because a trade id can look like a time.
     */
    private boolean hasTimeIndex(final boolean hasCandles, final List<TextRow> sample)
    {
        return !sample.isEmpty() && !indexes.containsValue(0) && !chosen.containsKey(Column.TIME) &&
            (hasCandles ? !END_NAME.matcher(names.get(0)).matches() : INDEX_NAME.matcher(names.get(0)).matches()) &&
            CellParser.of('.').looksLikeTime(sample.get(0).cell(0));
    }

    private void useEndTime()
    {
        if (!has(Column.CLOSE_TIME) && !chosen.containsKey(Column.CLOSE_TIME))
        {
            names.stream().filter(END_NAME.asMatchPredicate()).findFirst()
                .ifPresent((name) -> indexes.put(Column.CLOSE_TIME, names.indexOf(name)));
        }
        if (has(Column.CLOSE_TIME))
        {
            indexes.put(Column.TIME, indexes.get(Column.CLOSE_TIME));
        }
    }

    private boolean isTimeOfDay(final List<TextRow> sample)
    {
        return has(Column.TIME) && !indexes.get(Column.TIME).equals(indexes.get(Column.DATE)) &&
            (sample.isEmpty() || sample.stream().anyMatch(
            (row) -> !CellParser.of('.').looksLikeTime(row.cell(indexes.get(Column.TIME)))));
    }

    private void requireComplete(final boolean hasCandles)
    {
        final Stream<Column> required = hasCandles ?
            Stream.of(Column.TIME, Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE) :
            Stream.of(Column.TIME, Column.PRICE);
        // Candles need no volume, unless a column may hold it under a name that is not known.
        final boolean needsQuantity = !has(Column.SIGNED_QUANTITY) && !has(Column.QUOTE_QUANTITY) && (!hasCandles ||
            !chosen.containsKey(Column.QUANTITY) && names.stream().anyMatch((name) -> name.contains("vol")));
        Stream.concat(required, needsQuantity ? Stream.of(Column.QUANTITY) : Stream.empty())
            .filter((column) -> !has(column)).forEach((column) ->
            {
                throw new IllegalArgumentException("the header lacks the " + column.label() + " column; if it has " +
                    "another name, give it as --columns " + column.label() + "=NAME");
            });
        indexes.forEach((column, index) ->
        {
            final String name = names.get(index);
            if (!chosen.containsKey(column) && Column.QUOTE_QUANTITY != column && !name.isEmpty() &&
                !(Column.TIME == column && index.equals(indexes.get(Column.CLOSE_TIME))) &&
                names.lastIndexOf(name) != index)
            {
                throw new IllegalArgumentException("the header has two columns named " + name +
                    "; name all columns in order, as in --columns " +
                    (hasCandles ? "time,open,high,low,close,-,volume" : "time,-,price,quantity"));
            }
        });
    }

    private boolean has(final Column column)
    {
        return indexes.containsKey(column);
    }
}
