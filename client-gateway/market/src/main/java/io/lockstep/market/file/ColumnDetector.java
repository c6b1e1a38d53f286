package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;
import io.lockstep.market.file.VolumeConverter.Pairing;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Uses a file's first rows to decide the columns whose titles mean different things at different sources. */
record ColumnDetector(ColumnLayout layout, List<TextRow> sample, CellParser parser)
{
    private static final Pattern VOLUME_TITLE = Pattern.compile(
        "(?!.*(taker|buy|sell|bid|ask|last|ma\\d*$))(.*(vol|amount|value|turnover|notional|total|cost|qty|size).*)");
    private static final Pattern SIDE_TITLE = Pattern.compile("type|direction|.*side|tradetype|buysell");
    private static final Pattern SIDE_VALUE = Pattern.compile("(?i)b|s|buy|sell");
    private static final double MIN_PAIRED_SHARE = 0.9;
    private static final int MIN_PRICE_CHANGES = 50;
    /** A taker's buy lifts the price far more often than it lowers it. */
    private static final double MAX_MAKER_UPTICK_SHARE = 0.2;
    private static final List<String> COINBASE_TITLES = List.of("tradeid", "side", "size", "price", "time");
    private static final Set<String> BITSTAMP_TITLES = Set.of("date", "tid", "price", "amount", "type");
    /** A column that typically stays within this factor of the price is another price, such as an average. */
    private static final double MAX_PRICE_FACTOR = 2;
    private static final double MIN_TYPICAL_SHARE = 0.9;
    private static final int MAX_SHOWN_TITLES = 5;

    /** How often the price moved, and how often it moved as a taker on the row's side would move it. */
    private record PriceChanges(int count, int asTaker)
    {
    }

    /** The median close or price of one symbol; NaN if there is none. */
    double price(final String symbolCell)
    {
        final Column column = layout.hasCandles() ? Column.CLOSE : Column.PRICE;
        final double[] prices = sample.stream()
            .filter((row) -> layout.cell(row, Column.SYMBOL).equalsIgnoreCase(symbolCell))
            .mapToDouble((row) -> value(row, column)).filter((price) -> price > 0).sorted().toArray();
        return 0 == prices.length ? Double.NaN : prices[prices.length / 2];
    }

    /**
     * Takes two columns that differ by the price as the base and the quote volume. Huobi's vol is the quote volume,
     * and OKX's may count contracts.
     *
     * @param chosen the columns that the user named, which stay as they are.
     * @param contractUsd null unless the file's name shows inverse contracts of this size.
     */
    ColumnLayout withPairedVolumes(final Set<Column> chosen, final BigDecimal contractUsd)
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
                if (base != layout.indexes().getOrDefault(Column.QUANTITY, base) &&
                    !chosen.contains(Column.TAKER_BUY_QUANTITY))
                {
                    // Drop the taker buy volume, because it is in the unit of the quantity column that was just
                    // replaced.
                    indexes.remove(Column.TAKER_BUY_QUANTITY);
                }
                final ColumnLayout paired = with(indexes, ", and from the price between two volumes");
                final ColumnDetector detector = new ColumnDetector(paired, sample, parser);
                final boolean isAllowed = base != quote && (!chosen.contains(Column.QUOTE_QUANTITY) ||
                    quote == layout.indexes().getOrDefault(Column.QUOTE_QUANTITY, quote));
                if (isAllowed && detector.hasPairedVolumes() && !detector.hasContractsAndCoins(contractUsd))
                {
                    return paired;
                }
            }
        }
        return layout;
    }

    /**
     * Finds the column with the volume in coins next to a volume in contracts, and makes it the second volume, as in
     * Binance's own files.
     */
    ColumnLayout withCoinColumn(final BigDecimal contractUsd)
    {
        for (final int index : IntStream.range(0, layout.titles().size()).filter(this::isFree).toArray())
        {
            final Map<Column, Integer> indexes = new EnumMap<>(layout.indexes());
            indexes.put(Column.QUOTE_QUANTITY, index);
            if (!layout.has(Column.QUOTE_QUANTITY) && VOLUME_TITLE.matcher(name(index)).matches() &&
                new ColumnDetector(with(indexes, ""), sample, parser).hasContractsAndCoins(contractUsd))
            {
                return with(indexes, "");
            }
        }
        return layout;
    }

    /**
     * Whether the first volume counts inverse contracts, and the second their coins. At a price near the square root of
     * the contract's size, the two also look like a base and a quote volume.
     *
     * @param contractUsd null if the file has no such contracts.
     */
    boolean hasContractsAndCoins(final BigDecimal contractUsd)
    {
        final List<TextRow> rows = null == contractUsd ? List.of() : rowsWithBothVolumes();
        return 2 * rows.stream().filter((row) -> 0 == value(row, Column.QUANTITY) % 1 && VolumeConverter.isProduct(
            value(row, Column.QUOTE_QUANTITY), contractUsd.doubleValue() * value(row, Column.QUANTITY), low(row),
            high(row))).count() > rows.size();
    }

    /** Names the ignored columns that may hold the volume, if no title is known as one. */
    Optional<String> volumeAdvice()
    {
        final String titles = layout.has(layout.quantity()) ? "" : IntStream.range(0, layout.titles().size())
            .filter((i) -> isFree(i) && !layout.titles().get(i).isEmpty() && mayBeVolume(i)).limit(MAX_SHOWN_TITLES)
            .mapToObj((i) -> TextRow.quote(layout.titles().get(i))).collect(Collectors.joining(" or "));
        return titles.isEmpty() ? Optional.empty() :
            Optional.of("no title is known as a volume; if " + titles + " is one, say --columns quantity=TITLE");
    }

    private boolean mayBeVolume(final int index)
    {
        int numbers = 0;
        int others = 0;
        int likePrice = 0;
        for (final TextRow row : sample)
        {
            try
            {
                final double number =
                    CellParser.isMissing(row.cell(index)) ? 0 : parser.volume(row.cell(index)).doubleValue();
                numbers += number > 0 ? 1 : 0;
                others += number < 0 ? 1 : 0;
                likePrice += number <= MAX_PRICE_FACTOR * high(row) && number > low(row) / MAX_PRICE_FACTOR ? 1 : 0;
            }
            catch (final IllegalArgumentException ex)
            {
                others++;
            }
        }
        return likePrice < MIN_TYPICAL_SHARE * numbers && numbers >= MIN_TYPICAL_SHARE * (numbers + others) &&
            null == Column.named(name(index));
    }

    /** Warns of a side that is taken as the taker's, although the source or the few price changes suggest otherwise. */
    Optional<String> sideAdvice(final TextSource source, final DateOrder order)
    {
        if (!layout.has(Column.SIDE) || name(layout.indexes().get(Column.SIDE)).contains("taker"))
        {
            return Optional.empty();
        }
        final PriceChanges changes = priceChanges(layout.indexes().get(Column.SIDE), order);
        final boolean mayBeCoinbase = HeaderParser.normalise(layout.titles()).containsAll(COINBASE_TITLES) ||
            source.names().stream().anyMatch((name) -> name.toLowerCase(Locale.ROOT).matches(".*(coinbase|gdax).*"));
        return mayBeCoinbase && changes.count() < MIN_PRICE_CHANGES || 2 * changes.asTaker() < changes.count() ?
            Optional.of("the side is taken as the taker's, which the prices do not confirm; if it is the maker's, as " +
            "at Coinbase, say --columns maker_side=" + layout.name(Column.SIDE)) : Optional.empty();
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

    /** Whether there are two volumes, but no row with a first volume has a second. */
    boolean hasEmptySecondVolume()
    {
        return layout.has(Column.QUOTE_QUANTITY) && rowsWithBothVolumes().isEmpty() &&
            sample.stream().anyMatch((row) -> value(row, Column.QUANTITY) > 0);
    }

    /** As {@link VolumeConverter#quotePerUnit}, but null if the row does not decide. */
    Double quotePerUnit(final TextRow row)
    {
        final double first = value(row, Column.QUANTITY);
        final double second = value(row, Column.QUOTE_QUANTITY);
        final boolean decides = first > 0 && second > 0 && low(row) > 0 &&
            !VolumeConverter.fitEitherWay(first, second, low(row), high(row)) &&
            Pairing.UNRELATED != VolumeConverter.pairing(first, second, low(row), high(row));
        return decides ? VolumeConverter.quotePerUnit(first, second, low(row), high(row)) : null;
    }

    /** The share of rows with one of these pairings, among the rows that have both volumes; NaN if there are none. */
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
        // Keep an open time: an epoch time an hour later would be the close, and not the same time in another zone.
        if (layout.has(Column.DATE) || layout.title(Column.TIME).matches("(?i).*(open|start|utc).*") ||
            layout.hasEndTimes() || parser.isNumber(sample.get(0).cell(chosen)))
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
                offsetUs <= TimeZones.MAX_OFFSET_US && 0 == offsetUs % TimeZones.STEP_US;
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
    }

    /**
     * Finds a side column with a vague title, and decides whether it gives the taker's side or, as at Coinbase, the
     * maker's.
     */
    ColumnLayout withSide(final TextSource source, final DateOrder order)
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
        if (!indexes.containsKey(Column.SIDE) && isFromBitstamp(source))
        {
            // Bitstamp's type is 0 if the taker buys, and 1 if the taker sells. Other sources number the sides
            // differently.
            find((i) -> "type".equalsIgnoreCase(layout.titles().get(i)), Set.of("0", "1")::contains)
                .forEach((i) -> indexes.putIfAbsent(Column.IS_BUYER_MAKER, i));
        }
        if (indexes.containsKey(Column.SIDE) && isMakerSide(indexes.get(Column.SIDE), order))
        {
            indexes.put(Column.MAKER_SIDE, indexes.remove(Column.SIDE));
            return with(indexes, "; the side is the maker's, because its buys lower the price");
        }
        return with(indexes, "");
    }

    /** By the file's name, or by the titles of Bitstamp's HTTP or WebSocket API. */
    private boolean isFromBitstamp(final TextSource source)
    {
        final Set<String> names = HeaderParser.normalise(layout.titles()).stream().filter((name) -> !name.isEmpty())
            .collect(Collectors.toSet());
        return BITSTAMP_TITLES.equals(names) || names.containsAll(List.of("microtimestamp", "buyorderid")) ||
            source.names().stream().anyMatch((name) -> name.toLowerCase(Locale.ROOT).contains("bitstamp"));
    }

    private IntStream find(final IntPredicate isTitle, final Predicate<String> isValue)
    {
        return IntStream.range(0, layout.titles().size()).filter(this::isFree).filter(isTitle)
            .filter((i) -> sample.stream().allMatch((row) -> isValue.test(row.cell(i)))).limit(1);
    }

    private boolean isMakerSide(final int index, final DateOrder order)
    {
        final PriceChanges changes = priceChanges(index, order);
        return changes.count() >= MIN_PRICE_CHANGES && changes.asTaker() < MAX_MAKER_UPTICK_SHARE * changes.count();
    }

    private PriceChanges priceChanges(final int index, final DateOrder order)
    {
        final boolean isNewestFirst;
        try
        {
            isNewestFirst = parser.timeUs(layout.time(sample.get(0)), order) >
                parser.timeUs(layout.time(sample.getLast()), order);
        }
        catch (final IllegalArgumentException ex)
        {
            // The full scan of the file reports the invalid row later.
            return new PriceChanges(0, 0);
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
        return new PriceChanges(changes, asTaker);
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
