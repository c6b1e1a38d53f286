package io.lockstep.market;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Fixture: seeded trades of BTCUSDT, some below the minimum notional, and the forms in which people save them. */
final class MadeUpTrades
{
    static final long BEGIN_MS = Instant.parse("2025-01-31T09:00:00Z").toEpochMilli();

    private static final String HEADER = "id,price,qty,quote_qty,time,is_buyer_maker\n";

    final List<Row> rows = new ArrayList<>();

    record Row(long id, long timeMs, long ticks, long lots, boolean isTakerBuy)
    {
        BigDecimal price()
        {
            return BigDecimal.valueOf(ticks, 2);
        }

        BigDecimal quantity()
        {
            return BigDecimal.valueOf(lots, 5);
        }
    }

    MadeUpTrades(final long seed, final int minutes, final int meanGapMs)
    {
        final Random random = new Random(seed);
        long ticks = 4_200_000;
        for (long timeMs = BEGIN_MS; timeMs < BEGIN_MS + minutes * 60_000L; timeMs += random.nextInt(2 * meanGapMs))
        {
            ticks += random.nextInt(3) * (random.nextInt(401) - 200);
            final long lots = 1 + random.nextInt(random.nextBoolean() ? 20 : 200_000);
            rows.add(new Row(rows.size() + 1, timeMs, ticks, lots, random.nextBoolean()));
        }
    }

    /** Saves the trades in ten forms, and returns the files of each. */
    List<List<Path>> saveAll(final Path dir) throws IOException
    {
        final String spot = text(rows, (row) -> binance(row, "") + ",True");
        final String micros = text(rows, (row) -> binance(row, "000") + ",True");
        final String aggregates = text(rows, (row) -> String.format(Locale.ROOT, "%d,%s,%s,%1$d,%1$d,%d,%s,True",
            row.id(), row.price(), row.quantity(), row.timeMs(), row.isTakerBuy() ? "False" : "True"));
        final String german = "sep=;\r\nTrades Januar;;;\r\n;;;\r\nTime;Side;Price;Quantity\r\n" + text(rows, (row) ->
            String.format(Locale.GERMANY, "%s;%s;%,.2f;%.5f;\r", iso(row), side(row), row.price(), row.quantity()));
        final String quoted = "\uFEFF\"Timestamp\",\"Price\",\"Size\",\"Side\"\n" + text(rows, (row) -> String.format(
            Locale.US, "\"%,d\",\"%,.2f\",\"%.5E\",%S", row.timeMs(), row.price(), row.quantity(), side(row)));
        final String tabs = "symbol\tside\tamount\tprice\ttime\n" + text(rows, (row) -> "BTC/USDT\t" +
            side(row) + "\t" + row.quantity() + "\t" + row.price() + "\t" + BigDecimal.valueOf(row.timeMs(), 3));
        final Path zip = dir.resolve("download.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip)))
        {
            out.putNextEntry(new ZipEntry("BTCUSDT-trades-2025-01-31.csv"));
            out.write(micros.getBytes(StandardCharsets.UTF_8));
        }
        final Path gzip = dir.resolve("BTCUSDT-aggTrades.csv.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(gzip)))
        {
            out.write(aggregates.getBytes(StandardCharsets.UTF_8));
        }
        final int half = rows.size() / 2;
        return List.of(
            List.of(Files.writeString(dir.resolve("BTCUSDT-trades.csv"), spot)),
            List.of(zip),
            List.of(gzip),
            List.of(Files.writeString(dir.resolve("BTCUSDT-futures.csv"), futures(rows))),
            List.of(Files.writeString(dir.resolve("btc_usdt german.csv"), german, StandardCharsets.ISO_8859_1)),
            List.of(Files.writeString(dir.resolve("BTC-USDT quoted.csv"), quoted)),
            List.of(Files.writeString(dir.resolve("unicode.txt"), "\uFEFF" + tabs, StandardCharsets.UTF_16LE)),
            List.of(Files.writeString(dir.resolve("BTCUSDT-mac.csv"), spot.replace('\n', '\r').replace("rue", "RUE"))),
            List.of(Files.writeString(dir.resolve("BTCUSDT-joined.csv"),
                futures(rows.subList(0, half)) + ",,,,,\n" + futures(rows.subList(half, rows.size())))),
            List.of(
                Files.writeString(dir.resolve("BTCUSDT-2.csv"), futures(rows.subList(half, rows.size()))),
                Files.writeString(dir.resolve("BTCUSDT-1.csv"), futures(rows.subList(0, half)))));
    }

    private static String futures(final List<Row> part)
    {
        return HEADER + text(part, (row) -> binance(row, "").toLowerCase(Locale.ROOT));
    }

    private static String binance(final Row row, final String moreDigits)
    {
        return String.format(Locale.ROOT, "%d,%.8f,%.8f,%.8f,%d%s,%s", row.id(), row.price(), row.quantity(),
            row.price().multiply(row.quantity()), row.timeMs(), moreDigits, row.isTakerBuy() ? "False" : "True");
    }

    private static String iso(final Row row)
    {
        return Instant.ofEpochMilli(row.timeMs()).toString().replace('T', ' ').replace("Z", "");
    }

    private static String side(final Row row)
    {
        return row.isTakerBuy() ? "buy" : "sell";
    }

    private static String text(final List<Row> part, final Function<Row, String> line)
    {
        return part.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }
}
