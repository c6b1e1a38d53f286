package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the user how one text was understood, and counts the rows that were skipped or changed. Single-threaded. */
final class FileReport
{
    private final FileFormat format;
    private final ReadOptions options;
    private final Set<String> timeForms = new LinkedHashSet<>();
    private final Map<String, Tally> skipped = new LinkedHashMap<>();
    private final Map<String, Tally> noted = new LinkedHashMap<>();

    private static final class Tally
    {
        private final String first;
        private long count;

        private Tally(final String first)
        {
            this.first = first;
        }
    }

    FileReport(final FileFormat format, final ReadOptions options)
    {
        this.format = format;
        this.options = options;
    }

    void addTimeForm(final String form)
    {
        timeForms.add(form);
    }

    /**
     * @param reason printed after a count such as "3 rows". It must not vary with the row, because every distinct
     *     reason is stored.
     */
    void skip(final long line, final String reason)
    {
        skipped.computeIfAbsent(reason, (key) -> new Tally(format.source().place(line))).count++;
    }

    /** @throws ToolException unless the user asked to skip bad rows. */
    void skipBadRow(final long line, final String cause)
    {
        requireSkipping(line, cause, "such rows, and counts them");
        skipped.computeIfAbsent("with a fault", (key) -> new Tally(format.source().place(line) + ": " + cause)).count++;
    }

    /** @param leftOut printed after the words "--skip-bad-rows leaves out". */
    void requireSkipping(final long line, final String cause, final String leftOut)
    {
        if (!options.isSkippingBadRows())
        {
            throw format.source().failure(line, cause + "\n  --skip-bad-rows leaves out " + leftOut);
        }
    }

    /** Counts a row that is played, but not quite as it is written. */
    void note(final long line, final String remark)
    {
        note(line, 1, remark);
    }

    void note(final long firstLine, final long count, final String remark)
    {
        noted.computeIfAbsent(remark, (key) -> new Tally(format.source().place(firstLine))).count += count;
    }

    ToolException noRowsFailure()
    {
        return new ToolException(format.source().name() + ": has no rows to play; skipped " +
            String.join("; ", tallies("", skipped)));
    }

    String headline(final Collection<Segment> segments, final String order)
    {
        final long count = segments.stream().mapToLong((segment) -> segment.statistics().count()).sum();
        final String lengths =
            segments.stream().map(Segment::interval).distinct().collect(Collectors.joining(" and "));
        return format.source().name() + ": " +
            (format.layout().hasCandles() ? plural(count, "candle") + " of " + lengths : plural(count, "trade")) +
            ", " + order;
    }

    static String length(final long lengthUs)
    {
        final Duration length = Duration.of(lengthUs, ChronoUnit.MICROS);
        return Duration.ofDays(length.toDays()).equals(length) ?
            length.toDays() + "d" : length.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** The lines that files of one source have in common. */
    List<String> reading(final Collection<Segment> segments)
    {
        final List<String> lines = new ArrayList<>();
        lines.add("  columns: " + format.layout().describe());
        lines.add("  symbol:  " + segments.stream().map((segment) -> segment.first().symbol().separated())
            .collect(Collectors.joining(", ")) + " (from " + format.symbol().origin() + ")");
        lines.add("  time:    " + String.join("; ", timeForms) +
            (segments.stream().anyMatch(Segment::hasEndTimes) ? endsRemark() : startsRemark()));
        if (null == options.interval() && segments.stream().anyMatch(Segment::mayBeMonths))
        {
            lines.add("  length:  from the times (--interval says otherwise, as in 30d, 1M or 3M)");
        }
        lines.add("  volume:  " + (segments.size() > 1 ?
            format.volume().describe(new Symbol("the base asset", "the quote asset"), format.layout().hasCandles()) :
            format.volume().describe(format.symbol().symbol(), format.layout().hasCandles())));
        if (!format.layout().hasCandles() && !format.layout().hasSide())
        {
            lines.add("  side:    none, so an uptick is a buy");
        }
        segments.stream().filter(Segment::hasUnusualInterval).map(Segment::interval).distinct().forEach((length) ->
            lines.add("  note:    " + length + " is an unusual interval; --interval gives another, and --columns " +
            "chooses the time and the close_time"));
        format.advice().forEach((advice) -> lines.add("  note:    " + advice));
        if (',' == format.decimalMark())
        {
            lines.add("  numbers: with a decimal comma");
        }
        if (null != options.priceDecimals())
        {
            lines.add("  rounded: prices to " + plural(options.priceDecimals(), "decimal"));
        }
        if (null != options.quantityDecimals())
        {
            lines.add("  rounded: quantities to " + plural(options.quantityDecimals(), "decimal"));
        }
        return lines;
    }

    private String endsRemark()
    {
        final ColumnsOption columns = ColumnsOption.parse(options.columns());
        final boolean isGiven = format.layout().hasEndTimes() && columns.names(Column.CLOSE_TIME);
        return "; the times are the candles' ends" + (isGiven ? "" : " (for starts, say --start-times)");
    }

    /**
     * Says that the times were taken as starts. The values alone cannot show whether a time on a candle boundary is the
     * start or the end.
     */
    private String startsRemark()
    {
        final ColumnLayout layout = format.layout();
        final String title = layout.title(Column.TIME);
        if (layout.hasCandles() && options.hasStartTimes())
        {
            return "; the times are the candles' starts";
        }
        if (!layout.hasCandles() || layout.has(Column.CLOSE_TIME) || title.matches("(?i).*(open|start).*"))
        {
            return "";
        }
        final String remark = "; taken as the candles' starts";
        if (title.isEmpty() || layout.origin().equals("--columns"))
        {
            // A positional --columns list cannot combine a date column with a close time, so give no hint then.
            return remark +
                (layout.has(Column.DATE) ? "" : " (for ends, list all columns in --columns, with close_time for time)");
        }
        // If the file has another time column, the hint must exclude it, or it would be read as the start time.
        final boolean hasOtherTime =
            HeaderParser.normalise(layout.titles()).stream().filter(Column.TIME.names()::contains).count() > 1;
        final String columns = (hasOtherTime ? "time=-," : "") + "close_time=" + layout.name(Column.TIME);
        return remark + " (for ends, say --columns " + (title.matches("\\w+") ? columns : "'" + columns + "'") + ")";
    }

    List<String> exceptions()
    {
        final List<String> lines = new ArrayList<>(tallies("  skipped: ", skipped));
        lines.addAll(tallies("  note:    ", noted));
        return lines;
    }

    private static List<String> tallies(final String prefix, final Map<String, Tally> tallies)
    {
        final List<String> lines = new ArrayList<>();
        tallies.forEach((reason, tally) -> lines.add(prefix + plural(tally.count, "row") + " " + reason + " (" +
            (tally.count > 1 ? "first: " : "") + tally.first + ")"));
        return lines;
    }

    static String plural(final long count, final String noun)
    {
        return count + " " + noun + (1 == count ? "" : "s");
    }
}
