package io.lockstep.market.file;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Finds the columns of a file without a header, by testing the layouts of known sources against its first rows. */
final class LayoutMatcher
{
    private static final String BINANCE = "Binance's ";
    private static final String CANDLES = "the shape of the rows";
    /** A price rarely moves by more than this factor from one trade to the next, and a quantity usually does. */
    private static final double MAX_PRICE_STEP = 1.1;
    /** Most candles have a far smaller ratio of high to low. */
    private static final double MAX_CANDLE_RANGE = 2;
    private static final double MAX_SPREAD = 0.01;
    /**
     * Two volumes whose ratio is the price are strong evidence, so their layout wins if this percentage of the rows
     * fits.
     */
    private static final int MIN_PAIRED_PERCENT = 90;
    /** In order of preference, where two fit equally many rows. */
    private static final List<Shape> SHAPES = List.of(
        shape(BINANCE + "klines", 12, 12,
            "time,open,high,low,close,quantity,close_time,quote_quantity,-,taker_buy_quantity"),
        shape(CANDLES, 7, 11, "time,open,high,low,close,quantity,quote_quantity"),
        shape("OKX's candles of contracts", 9, 9, "time,open,high,low,close,-,quantity,quote_quantity"),
        shape(CANDLES, 6, 11, "time,open,high,low,close,quantity"),
        shape("Kraken's candles with an average price", 8, 8, "time,open,high,low,close,-,quantity"),
        shape("Bitfinex's and KuCoin's candles", 6, 7, "time,open,close,high,low,quantity"),
        shape("Coinbase's candles", 6, 6, "time,low,high,open,close,quantity"),
        shape("Gate's candles", 7, 8, "time,quote_quantity,close,high,low,open,quantity"),
        shape(CANDLES, 5, 5, "time,open,high,low,close"),
        shape("MetaTrader's candles", 7, 9, "date,time,open,high,low,close,quantity"),
        shape(BINANCE + "trades", 6, 7, "id,price,quantity,quote_quantity,time,is_buyer_maker"),
        shape(BINANCE + "aggTrades", 7, 8, "id,price,quantity,-,-,time,is_buyer_maker"),
        shape("freqtrade's trades", 7, 7, "time,id,-,side,price,quantity"),
        shape("Kraken's trades", 4, 7, "time,price,quantity,side"),
        shape("Kraken's trades", 3, 3, "time,price,quantity"),
        shape("Kraken's trades", 5, 7, "price,quantity,time,side"),
        shape("Bitfinex's trades", 4, 4, "id,time,signed_quantity,price"));

    private final List<TextRow> sample;
    private final CellParser parser;

    private record Shape(String origin, int minWidth, int maxWidth, ColumnsOption columns)
    {
    }

    private LayoutMatcher(final List<TextRow> sample)
    {
        this.sample = sample;
        parser = CellParser.of(sample.stream().flatMap((row) -> row.cells().stream()).map(CellParser::decimalMark)
            .filter(Objects::nonNull).findFirst().orElse('.'));
    }

    private static Shape shape(final String origin, final int minWidth, final int maxWidth, final String columns)
    {
        return new Shape(origin, minWidth, maxWidth, ColumnsOption.parse(columns));
    }

    /**
     * Returns the layout that fits most rows, or null if none fits half. The other rows are then rejected by line.
     *
     * @param hasIndex whether the first column only numbers the rows.
     */
    static ColumnLayout match(final List<TextRow> sample, final boolean hasIndex)
    {
        final LayoutMatcher matcher = new LayoutMatcher(sample);
        final List<String> first = sample.get(0).cells();
        final int margin = hasIndex ? 1 : (int)first.stream().takeWhile(String::isEmpty).count();
        ColumnLayout best = null;
        long bestScore = 0;
        for (final Shape shape : SHAPES)
        {
            if (first.size() - margin >= shape.minWidth() && first.size() - margin <= shape.maxWidth())
            {
                final ColumnLayout layout = shape.columns().layout(margin, List.of(), first.size(), shape.origin());
                final long count = sample.stream().filter((row) -> matcher.fits(layout, row)).count();
                final long score = count * (matcher.hasPairedVolumes(layout) ? 100 : MIN_PAIRED_PERCENT);
                if (2 * count >= sample.size() && score > bestScore &&
                    (isBinance(layout) || matcher.isPlausible(layout)))
                {
                    best = layout;
                    bestScore = score;
                }
            }
        }
        return best;
    }

    /** Only these layouts have enough structure to be trusted below a header that was not understood. */
    static boolean isBinance(final ColumnLayout layout)
    {
        return layout.origin().startsWith(BINANCE);
    }

    /** Rows without volume fit any pair of columns, so they do not count. */
    private boolean hasPairedVolumes(final ColumnLayout layout)
    {
        if (!layout.hasCandles() || !layout.has(Column.QUOTE_QUANTITY))
        {
            return false;
        }
        final List<TextRow> traded = sample.stream().filter((row) -> value(layout, row, Column.QUANTITY) > 0).toList();
        return 100 * traded.stream().filter((row) -> fits(layout, row)).count() >= MIN_PAIRED_PERCENT * traded.size();
    }

    private boolean fits(final ColumnLayout layout, final TextRow row)
    {
        if (!parser.looksLikeTime(layout.time(row)) ||
            layout.has(Column.CLOSE_TIME) && !parser.looksLikeTime(layout.cell(row, Column.CLOSE_TIME)) ||
            layout.has(Column.DATE) && !layout.cell(row, Column.TIME).contains(":"))
        {
            return false;
        }
        if (layout.hasCandles())
        {
            return layout.prices().stream().allMatch((column) -> CellParser.isMissing(layout.cell(row, column))) ||
                isCandle(layout, row);
        }
        return value(layout, row, Column.PRICE) >= 0 && !Double.isNaN(value(layout, row, layout.quantity())) &&
            (!layout.has(Column.SIDE) || layout.cell(row, Column.SIDE).matches("(?i)b|s|buy|sell|null")) &&
            (!layout.has(Column.IS_BUYER_MAKER) || null != CellParser.flag(layout.cell(row, Column.IS_BUYER_MAKER)));
    }

    private boolean isCandle(final ColumnLayout layout, final TextRow row)
    {
        final double low = value(layout, row, Column.LOW);
        final double high = value(layout, row, Column.HIGH);
        final double open = value(layout, row, Column.OPEN);
        final double close = value(layout, row, Column.CLOSE);
        final double quantity = layout.has(Column.QUANTITY) ? value(layout, row, Column.QUANTITY) : 0;
        return low <= Math.min(open, close) && high >= Math.max(open, close) && quantity >= 0 &&
            (!layout.has(Column.QUOTE_QUANTITY) || isBinance(layout) || 0 == quantity ||
            VolumeConverter.arePaired(quantity, value(layout, row, Column.QUOTE_QUANTITY), low, high));
    }

    /** Rules out a layout whose cells all have the right type, but another meaning. */
    private boolean isPlausible(final ColumnLayout layout)
    {
        if (layout.hasCandles())
        {
            if (2 * sample.stream().filter((row) -> value(layout, row, Column.HIGH) >
                MAX_CANDLE_RANGE * value(layout, row, Column.LOW)).count() > sample.size())
            {
                return false;
            }
            // A volume that always lies between the low and the high is an average or an adjusted price.
            final List<TextRow> traded =
                sample.stream().filter((row) -> value(layout, row, Column.QUANTITY) > 0).toList();
            if (traded.isEmpty())
            {
                // Without any volume, nothing can confirm a layout with two volumes.
                return !layout.has(Column.QUOTE_QUANTITY);
            }
            return layout.indexes().get(Column.QUANTITY) == layout.width() - 1 || !traded.stream().allMatch((row) ->
                value(layout, row, Column.QUANTITY) >= value(layout, row, Column.LOW) &&
                value(layout, row, Column.QUANTITY) <= value(layout, row, Column.HIGH));
        }
        // A quantity that is always close to the price is the ask beside a bid.
        if (sample.size() > 1 && sample.stream().allMatch((row) ->
            Math.abs(value(layout, row, layout.quantity()) / value(layout, row, Column.PRICE) - 1) < MAX_SPREAD))
        {
            return false;
        }
        final double priceStep = medianStep(layout, Column.PRICE);
        return !(priceStep > MAX_PRICE_STEP && priceStep > medianStep(layout, layout.quantity()));
    }

    /** The typical factor between the values of two successive rows. */
    private double medianStep(final ColumnLayout layout, final Column column)
    {
        final double[] values =
            sample.stream().mapToDouble((row) -> Math.abs(value(layout, row, column))).filter((v) -> v > 0).toArray();
        final double[] steps = IntStream.range(1, values.length)
            .mapToDouble((i) -> Math.max(values[i] / values[i - 1], values[i - 1] / values[i])).toArray();
        Arrays.sort(steps);
        return 0 == steps.length ? 1 : steps[steps.length / 2];
    }

    private double value(final ColumnLayout layout, final TextRow row, final Column column)
    {
        return parser.approximate(layout.cell(row, column));
    }
}
