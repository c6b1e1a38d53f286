package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The times, prices and volumes of a file's first symbol, far enough into the file to cover any daily history. */
final class VolumeSample
{
    private static final int MAX_ROWS = 20_000;
    private static final int MIN_WEEKDAYS = 4;
    private static final double DAY_US = TimeUnit.DAYS.toMicros(1);
    /** An exchange's tick leaves a price fewer digits than this. */
    private static final int MIN_COMPUTED_DIGITS = 10;
    /** The usual change of a volume from one candle to the next stays below this factor. */
    private static final double MAX_VOLUME_STEP = 10;

    private final List<Entry> entries = new ArrayList<>();
    private final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    private final boolean isPartial;

    private record Entry(long timeUs, BigDecimal price, double volume)
    {
    }

    VolumeSample(
        final TextRowReader reader,
        final ColumnLayout layout,
        final String symbolCell,
        final CellParser parser,
        final DateOrder order)
    {
        final Column priceColumn = layout.hasCandles() ? Column.OPEN : Column.PRICE;
        for (TextRow row = reader.next(); null != row && entries.size() < MAX_ROWS; row = reader.next())
        {
            final String price = layout.cell(row, priceColumn);
            if (parser.approximate(price) > 0 && layout.cell(row, Column.SYMBOL).equalsIgnoreCase(symbolCell) &&
                (!layout.hasCandles() || isCandle(row, layout, parser)))
            {
                try
                {
                    final Entry entry = new Entry(parser.timeUs(layout.time(row), order), parser.price(price),
                        parser.approximate(layout.cell(row, layout.quantity())));
                    entries.add(entry);
                    days.add(Segment.instant(entry.timeUs()).atOffset(ZoneOffset.UTC).getDayOfWeek());
                }
                catch (final IllegalArgumentException ignored)
                {
                    // The full scan of the file reports the invalid row later.
                }
            }
        }
        isPartial = entries.size() == MAX_ROWS;
    }

    /** Whether a row is a valid candle. An invalid row must not influence how the volume column is read. */
    private static boolean isCandle(final TextRow row, final ColumnLayout layout, final CellParser parser)
    {
        final double low = parser.approximate(layout.cell(row, Column.LOW));
        final double high = parser.approximate(layout.cell(row, Column.HIGH));
        final double close = parser.approximate(layout.cell(row, Column.CLOSE));
        return row.cells().size() <= layout.width() && low > 0 && low <= close && close <= high &&
            MarketRowReader.isNearRange(parser.approximate(layout.cell(row, Column.OPEN)), low, high);
    }

    int size()
    {
        return entries.size();
    }

    boolean hasEveryDay()
    {
        return days.size() == DayOfWeek.values().length;
    }

    /** A stock does not trade on Saturdays, and every source counts its volume in shares. */
    boolean hasWeekdaysOnly()
    {
        return days.size() >= MIN_WEEKDAYS && !days.contains(DayOfWeek.SATURDAY) &&
            days.containsAll(List.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY));
    }

    /** The median time between two rows; a day if there is only one. */
    double intervalDays()
    {
        final long[] gaps = IntStream.range(1, entries.size())
            .mapToLong((i) -> Math.abs(entries.get(i).timeUs() - entries.get(i - 1).timeUs()))
            .filter((gap) -> gap > 0).sorted().toArray();
        return 0 == gaps.length ? 1 : gaps[gaps.length / 2] / DAY_US;
    }

    /**
     * Whether all volumes are whole numbers. False if the whole file has no volume, because the volume's asset then
     * does not matter.
     */
    boolean hasWholeVolumes()
    {
        return traded().isEmpty() ? isPartial : traded().stream().allMatch((entry) -> 0 == entry.volume() % 1);
    }

    /** Whether most prices are averages or conversions, which no exchange's tick would allow. */
    boolean hasComputedPrices()
    {
        return share((entry) -> entry.price().stripTrailingZeros().precision() >= MIN_COMPUTED_DIGITS) > 0.5;
    }

    /** Yahoo's prices are 32-bit floats, which pandas prints with all their digits. */
    boolean hasFloatPrices()
    {
        return hasComputedPrices() && share((entry) -> entry.price().floatValue() == entry.price().doubleValue()) > 0.5;
    }

    /** The share of the rows with volume that would be worth more than an amount, if the volume counted coins. */
    double shareWorthOver(final double amount)
    {
        return share((entry) -> entry.volume() * entry.price().doubleValue() > amount);
    }

    /** Whether the volume somewhere jumps by about the price or more, as between coins and dollars. */
    boolean changesUnit()
    {
        final List<Entry> traded = traded();
        return IntStream.range(1, traded.size()).anyMatch((i) ->
        {
            final double step = traded.get(i).volume() / traded.get(i - 1).volume();
            return Math.max(step, 1 / step) >
                Math.max(MAX_VOLUME_STEP, traded.get(i).price().doubleValue() / MAX_VOLUME_STEP);
        });
    }

    double meanWorth()
    {
        return traded().stream().mapToDouble((entry) -> entry.volume() * entry.price().doubleValue()).average()
            .orElse(0);
    }

    private double share(final Predicate<Entry> test)
    {
        return (double)traded().stream().filter(test).count() / Math.max(1, traded().size());
    }

    private List<Entry> traded()
    {
        return entries.stream().filter((entry) -> entry.volume() > 0).toList();
    }
}
