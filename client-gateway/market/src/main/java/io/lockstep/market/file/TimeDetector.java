package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Decides what the header says about a file's times: their zone, and whether they are the candles' ends. */
record TimeDetector(ColumnLayout layout, List<TextRow> sample, CellParser parser, DateOrder order)
{
    private static final Pattern OFFSET = Pattern.compile("(?:UTC|GMT) ?([-+])(\\d{1,2})(?::?(\\d\\d))?(?![.,]?\\d)");
    private static final Pattern REGION = Pattern.compile("[A-Z][a-z]+/[A-Z][A-Za-z_]+");
    private static final Map<String, String> ABBREVIATIONS = Map.of(
        "KST", "Asia/Seoul", "JST", "Asia/Tokyo", "HKT", "Asia/Hong_Kong", "SGT", "Asia/Singapore",
        "MSK", "Europe/Moscow");
    /** Each names several zones, or leaves open whether the file follows daylight saving time. */
    private static final Pattern VAGUE_ZONE =
        Pattern.compile("[ECMP][SD]?T|[CEW]ES?T|[IB]ST|AE[SD]T|EASTERN|CENTRAL|PACIFIC|LOCAL(TIME)?");
    private static final Pattern ZONE_TITLE = Pattern.compile(".*timezone|tz|zone|(utc|gmt|tz)offset");
    private static final Pattern UTC = Pattern.compile("(?i)(Etc/)?(UTC|GMT|Z)?[-+]?[0:.]*");

    /** BitMEX stamps its bucketed trades at the end of the period. */
    ColumnLayout withBitmexEndTimes()
    {
        final List<String> names = HeaderParser.normalise(layout.titles());
        if (!layout.hasCandles() || layout.has(Column.CLOSE_TIME) || !"timestamp".equals(layout.title(Column.TIME)) ||
            !names.contains("lastsize") && !names.containsAll(List.of("trades", "foreignnotional")))
        {
            return layout;
        }
        final Map<Column, Integer> indexes = new EnumMap<>(layout.indexes());
        indexes.put(Column.CLOSE_TIME, indexes.get(Column.TIME));
        return new ColumnLayout(indexes, layout.titles(), layout.width(), layout.origin() + ", which is BitMEX's");
    }

    /** An end without a time of day may be the candle's last day, or the midnight after it. */
    boolean hasEndDatesOnly()
    {
        final List<String> times = !layout.hasEndTimes() ? List.of() :
            sample.stream().map(layout::time).filter(parser::looksLikeTime).toList();
        return !times.isEmpty() && times.stream().allMatch((text) -> parser.isDateOnly(text, order));
    }

    /** Returns the zone that the time's title names, or null. */
    ZoneId zone()
    {
        final String title = title();
        final Matcher offset = OFFSET.matcher(title.toUpperCase(Locale.ROOT));
        final Matcher region = REGION.matcher(title);
        try
        {
            if (offset.find())
            {
                return ZoneOffset.of("%s%02d:%s".formatted(offset.group(1), Integer.parseInt(offset.group(2)),
                    null == offset.group(3) ? "00" : offset.group(3)));
            }
        }
        catch (final DateTimeException ex)
        {
            // The offset is invalid. zoneAdvice() reports the title to the user.
            return null;
        }
        if (region.find() && ZoneId.getAvailableZoneIds().contains(region.group()))
        {
            return ZoneId.of(region.group());
        }
        return words().stream().filter(ABBREVIATIONS::containsKey).map(ABBREVIATIONS::get).map(ZoneId::of).findFirst()
            .orElse(null);
    }

    /** Warns of dates that are taken as UTC, although a title or a column suggests another zone. */
    Optional<String> zoneAdvice()
    {
        if (null != zone() || sample.stream().noneMatch((row) -> parser.isLocalTime(layout.time(row), order)))
        {
            return Optional.empty();
        }
        final boolean isInTitle = words().stream().anyMatch(VAGUE_ZONE.asMatchPredicate()) ||
            title().matches("(?i).*(UTC|GMT) ?[-+].*");
        final Optional<String> hint = isInTitle ? Optional.of(title().trim()) :
            IntStream.range(0, words().contains("UTC") ? 0 : layout.titles().size())
            .filter((i) -> ZONE_TITLE.matcher(HeaderParser.normalise(layout.titles().get(i))).matches())
            .mapToObj(sample.get(0)::cell).filter((cell) -> !CellParser.isMissing(cell) && !UTC.matcher(cell).matches())
            .findFirst();
        return hint.map((text) -> TextRow.quote(text) + " suggests another zone than UTC; if so, name it, as in " +
            "--time-zone America/New_York");
    }

    private String title()
    {
        return layout.title(Column.DATE) + " " + layout.title(Column.TIME);
    }

    private List<String> words()
    {
        return List.of(title().toUpperCase(Locale.ROOT).split("[^A-Z]+"));
    }
}
