package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;
import io.lockstep.market.file.VolumeConverter.Pairing;

import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Uses a file's first rows to decide the columns whose titles mean different things at different sources. */
record ColumnDetector(ColumnLayout layout, List<TextRow> sample, CellParser parser)
{
    private static final Pattern VOLUME_TITLE = Pattern.compile(
        "(?!.*(taker|buy|sell|bid|ask|last|ma\\d*$))(.*(vol|amount|value|turnover|notional|total|cost|qty|size).*)");
    private static final Pattern SIDE_TITLE = Pattern.compile("type|direction|.*side|tradetype|buysell");
    private static final Pattern SIDE_VALUE = Pattern.compile("(?i)b|s|buy|sell");
    private static final long MAX_ZONE_OFFSET_US = TimeUnit.HOURS.toMicros(14);
    private static final long ZONE_STEP_US = TimeUnit.MINUTES.toMicros(30);
    private static final double MIN_PAIRED_SHARE = 0.9;
    private static final int MIN_PRICE_CHANGES = 50;
    /** A taker's buy lifts the price far more often than it lowers it. */
    private static final double MAX_MAKER_UPTICK_SHARE = 0.2;

    /** The median close or price of one symbol; NaN if there is none. */
    double price(final String symbolCell)
    {
        final Column column = layout.hasCandles() ? Column.CLOSE : Column.PRICE;
        final double[] prices = sample.stream().filter((row) -> layout.cell(row, Column.SYMBOL).equals(symbolCell))
            .mapToDouble((row) -> value(row, column)).filter((price) -> price > 0).sorted().toArray();
        return 0 == prices.length ? Double.NaN : prices[prices.length / 2];
    }

    /**
     * Takes two columns that differ by the price as the base and the quote volume. Huobi's vol is the quote volume,
     * and OKX's may count contracts.
     */
    ColumnLayout withPairedVolumes()
    {
        if (layout.has(Column.SIGNED_QUANTITY) || share(Pairing.AS_NAMED, Pairing.SWAPPED) > 0.5)
        {
            return layout;
        }
        final List<Integer> named = Arrays.asList(
            layout.indexes().get(Column.QUANTITY), layout.indexes().get(Column.QUOTE_QUANTITY));
        final List<Integer> candidates = IntStream.range(0, layout.titles().size()).boxed()
            .filter((i) -> named.contains(i) || isFree(i) && VOLUME_TITLE.matcher(name(i)).matches())
            .sorted(Comparator.comparing((i) -> !named.contains(i))).toList();
        for (final int base : candidates)
        {
            for (final int quote : candidates)
            {
                final Map<Column, Integer> indexes = new EnumMap<>(layout.indexes());
                indexes.put(Column.QUANTITY, base);
                indexes.put(Column.QUOTE_QUANTITY, quote);
                if (base != layout.indexes().getOrDefault(Column.QUANTITY, base))
                {
                    // It counts what the column that was replaced counts.
                    indexes.remove(Column.TAKER_BUY_QUANTITY);
                }
                final ColumnLayout paired = with(indexes, ", and from the price between two volumes");
                if (base != quote && new ColumnDetector(paired, sample, parser).hasPairedVolumes())
                {
                    return paired;
                }
            }
        }
        return layout;
    }

    /** Whether the quote volume is the quantity times the price. */
    boolean hasPairedVolumes()
    {
        final List<TextRow> rows = rowsWithBothVolumes();
        return !rows.isEmpty() && rows.stream().filter((row) -> VolumeConverter.isProduct(
            value(row, Column.QUANTITY), value(row, Column.QUOTE_QUANTITY), low(row), high(row))).count() >=
            MIN_PAIRED_SHARE * rows.size();
    }

    /** Whether there are two volumes, and the price relates them in few rows. */
    boolean hasUnrelatedVolumes()
    {
        return share(Pairing.UNRELATED) > MIN_PAIRED_SHARE;
    }

    /** Of the rows that have both volumes; NaN if there are none. */
    private double share(final Pairing... pairings)
    {
        final List<TextRow> rows = rowsWithBothVolumes();
        return (double)rows.stream().map((row) -> VolumeConverter.pairing(
            value(row, Column.QUANTITY), value(row, Column.QUOTE_QUANTITY), low(row), high(row)))
            .filter(List.of(pairings)::contains).count() / rows.size();
    }

    private List<TextRow> rowsWithBothVolumes()
    {
        return sample.stream()
            .filter((row) -> value(row, Column.QUANTITY) > 0 && value(row, Column.QUOTE_QUANTITY) > 0 && low(row) > 0)
            .toList();
    }

    /** Prefers an epoch time to a date beside it that is the same time in some local zone. */
    ColumnLayout withEpochTime(final DateOrder order)
    {
        final int chosen = layout.indexes().get(Column.TIME);
        // Beside an open time, a time that is an hour later is the close.
        if (layout.has(Column.DATE) || layout.title(Column.TIME).matches("(?i).*(open|start|utc).*") ||
            parser.isNumber(sample.get(0).cell(chosen)))
        {
            return layout;
        }
        final Map<Column, Integer> indexes = new EnumMap<>(layout.indexes());
        find((i) -> Column.TIME.names().contains(name(i)), parser::isNumber)
            .filter((i) -> sample.stream().allMatch((row) -> isZoneApart(row.cell(i), row.cell(chosen), order)))
            .forEach((i) -> indexes.put(Column.TIME, i));
        return with(indexes, "");
    }

    private boolean isZoneApart(final String epoch, final String date, final DateOrder order)
    {
        try
        {
            final long offsetUs = Math.abs(parser.timeUs(epoch, order) - parser.timeUs(date, order));
            return parser.describeTime(epoch, order).startsWith("epoch") && date.contains(":") &&
                offsetUs <= MAX_ZONE_OFFSET_US && 0 == offsetUs % ZONE_STEP_US;
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
    }

    /** Finds a side under a vague title, and tells the maker's side, which Coinbase gives, from the taker's. */
    ColumnLayout withSide(final DateOrder order)
    {
        if (layout.hasCandles() || layout.has(Column.IS_BUYER_MAKER) || layout.has(Column.MAKER_SIDE))
        {
            return layout;
        }
        final Map<Column, Integer> indexes = new EnumMap<>(layout.indexes());
        if (!layout.has(Column.SIDE))
        {
            // Binance's API abbreviates isBuyerMaker as m, and has another flag M.
            find((i) -> "m".equals(layout.titles().get(i)), (cell) -> null != CellParser.flag(cell))
                .forEach((i) -> indexes.put(Column.IS_BUYER_MAKER, i));
            find((i) -> SIDE_TITLE.matcher(name(i)).matches(), SIDE_VALUE.asMatchPredicate())
                .forEach((i) -> indexes.put(Column.SIDE, i));
        }
        if (indexes.containsKey(Column.SIDE) && isMakerSide(indexes.get(Column.SIDE), order))
        {
            indexes.put(Column.MAKER_SIDE, indexes.remove(Column.SIDE));
            return with(indexes, "; the side is the maker's, because its buys lower the price");
        }
        return with(indexes, "");
    }

    private IntStream find(final IntPredicate isTitle, final Predicate<String> isValue)
    {
        return IntStream.range(0, layout.titles().size()).filter(this::isFree).filter(isTitle)
            .filter((i) -> sample.stream().allMatch((row) -> isValue.test(row.cell(i)))).limit(1);
    }

    private boolean isMakerSide(final int index, final DateOrder order)
    {
        final boolean isNewestFirst;
        try
        {
            isNewestFirst = parser.timeUs(layout.time(sample.get(0)), order) >
                parser.timeUs(layout.time(sample.get(sample.size() - 1)), order);
        }
        catch (final IllegalArgumentException ex)
        {
            // The scan reports the row.
            return false;
        }
        int changes = 0;
        int asTaker = 0;
        for (int i = 1; i < sample.size(); i++)
        {
            final TextRow later = sample.get(isNewestFirst ? i - 1 : i);
            final double step = value(later, Column.PRICE) - value(sample.get(isNewestFirst ? i : i - 1), Column.PRICE);
            if (Math.abs(step) > 0 && SIDE_VALUE.matcher(later.cell(index)).matches())
            {
                changes++;
                asTaker += step > 0 == ('b' == Character.toLowerCase(later.cell(index).charAt(0))) ? 1 : 0;
            }
        }
        return changes >= MIN_PRICE_CHANGES && asTaker < MAX_MAKER_UPTICK_SHARE * changes;
    }

    private ColumnLayout with(final Map<Column, Integer> indexes, final String reason)
    {
        return new ColumnLayout(indexes, layout.titles(), layout.width(), layout.origin() + reason);
    }

    private boolean isFree(final int index)
    {
        return !layout.indexes().containsValue(index);
    }

    private String name(final int index)
    {
        return HeaderParser.normalise(layout.titles().get(index));
    }

    private double low(final TextRow row)
    {
        return value(row, layout.hasCandles() ? Column.LOW : Column.PRICE);
    }

    private double high(final TextRow row)
    {
        return value(row, layout.hasCandles() ? Column.HIGH : Column.PRICE);
    }

    private double value(final TextRow row, final Column column)
    {
        return parser.approximate(layout.cell(row, column));
    }
}
