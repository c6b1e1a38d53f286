package io.lockstep.market;

import io.lockstep.market.TradeFeed.Trade;
import io.lockstep.market.file.FileScanner;
import io.lockstep.market.file.ReadOptions;
import io.lockstep.tools.ToolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.zip.GZIPOutputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** From a user's files to the trades of a replay, without an exchange. In the tables, ~ is a line break. */
class ReplayFilesTest
{
    private static final String HEADER = "time,price,qty~";

    @TempDir
    private Path dir;

    private Path write(final String name, final String text) throws IOException
    {
        return Files.writeString(dir.resolve(name), text.replace('~', '\n'));
    }

    private static List<Trade> trades(final ReadOptions options, final Path... files)
    {
        final List<Trade> trades = new ArrayList<>();
        try (FileScanner scanner = FileScanner.scan(List.of(files), options, System.out::println);
            TradeFeed feed = new TradeFeed(scanner.histories().get(0), rules(scanner)))
        {
            while (null != feed.peek())
            {
                trades.add(feed.take());
            }
        }
        return trades;
    }

    private static ReplayRules rules(final FileScanner scanner)
    {
        final Market market = ReplayPlanner.plan(scanner.histories()).get(0);
        return new ReplayRules(market, market.quote().scale());
    }

    private static List<String> summary(final Path... files)
    {
        try (FileReplay replay = new FileReplay(List.of(files), ReadOptions.NONE, System.out::println))
        {
            return replay.summary();
        }
    }

    private static void assertRejected(final String expected, final Path... files)
    {
        final String message = assertThrows(ToolException.class, () -> summary(files)).getMessage();
        assertTrue(message.contains(expected) && message.contains(files[0].getFileName().toString()), message);
    }

    @ParameterizedTest
    @CsvSource({"100000, false", "1E12, true"})
    void shouldSuggestTheQuoteAssetOnlyForAVolumeThatWouldBuyACoin(final String volume, final boolean isSuggested)
        throws IOException
    {
        final Path file = write("BTC-USD.csv", HEADER + "1738314000,12000000," + volume);
        final String message = assertThrows(ToolException.class, () -> summary(file)).getMessage();
        assertTrue(message.contains("of its largest orders"), message);
        assertEquals(isSuggested, message.contains("--volume-in quote"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "BTC-KRW.csv, 140000000,  25000.12345678, 5, BTC/KRW has tick 1 and lot 0.00001",
        "XRP-KRW.csv, 3500,       1800000000.5,   5, XRP/KRW has tick 1 and lot 0.1",
        "SHIB-KRW.csv, 0.0412,    30000000000000.5, 5, SHIB/KRW has tick 0.0001 and lot 0.1",
        "BTC-JPY.csv, 15000000,   90000.5,        6, BTC/JPY has tick 1 and lot 0.000001",
        "BTC-KRW.csv, 140000000,  2.12345678,     8, BTC/KRW has tick 1 and lot 0.00000001"})
    void shouldGiveACurrencyOfSmallUnitsFewerDecimalsForLargeCandles(
        final String name, final String price, final String volume, final int scale, final String rules)
        throws IOException
    {
        final Path file = write(name, "time,open,high,low,close,volume~1738281600," + (price + ",").repeat(4) + volume);

        assertEquals("  on a new exchange, " + rules, summary(file).get(1));
        try (FileScanner scanner = FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println))
        {
            final ReplayRules planned = rules(scanner);
            final Market market = planned.market();
            final long ticks = planned.ticks(new BigDecimal(price));
            assertEquals(scale, market.quote().scale());
            assertTrue(market.priceScale() + market.quantityScale() <= scale, market::toString);
            assertTrue(market.quantityScale() <= market.base().scale(), market::toString);
            assertTrue(planned.lots(scanner.histories().get(0).first()) / planned.maxLots(ticks) < 10_000);
        }
    }

    @Test
    void shouldNameAnOptionThatPlaysARowAboveTheLimit() throws IOException
    {
        final Path file = write("BTC-USD.csv", HEADER + "1738314000,100000,200000000");
        final ReadOptions part = new ReadOptions(
            null, null, null, null, null, null, null, false, null, new BigDecimal("0.01"), null, null, false);

        assertRejected("still too large, add --contract-size 0.01 ", file);
        assertEquals(1, trades(part, file).size());
    }

    @Test
    void shouldSuggestANewExchangeIfTheCurrencyExistsWithMoreDecimals() throws IOException
    {
        final Path file = write("BTC-KRW.csv", HEADER + "1738314000,140000000,25000.5");

        try (FileScanner scanner = FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println))
        {
            final ReplayRules existing = new ReplayRules(rules(scanner).market(), Asset.SCALE);
            final String message =
                assertThrows(ToolException.class, () -> existing.requireFit(scanner.histories().get(0))).getMessage();
            assertTrue(message.contains("use a new --dir"), message);
        }
    }

    @Test
    void shouldReadTheSameTradesFromTenForms() throws IOException
    {
        final MadeUpTrades hour = new MadeUpTrades(31, 60, 5_000);
        final List<Trade> expected = hour.rows.stream()
            .map((row) -> new Trade(row.timeMs() * 1_000, row.ticks(), row.lots(), row.isTakerBuy())).toList();
        final List<List<Path>> forms = hour.saveAll(dir);

        assertEquals(10, forms.size());
        for (final List<Path> form : forms)
        {
            assertEquals(expected, trades(ReadOptions.NONE, form.toArray(Path[]::new)), form::toString);
            assertEquals(summary(forms.get(0).get(0)), summary(form.toArray(Path[]::new)), form::toString);
        }
    }

    @Test
    void shouldChangeTheChecksumWithASide() throws IOException
    {
        assertNotEquals(
            summary(write("BTCUSDT-1.csv", "time,price,qty,side~1738314000,5,1,buy")),
            summary(write("BTCUSDT-2.csv", "time,price,qty,side~1738314000,5,1,sell")));
    }

    @Test
    void shouldTurnCandlesIntoTradesThatAddUp() throws IOException
    {
        final Random random = new Random(5);
        final StringBuilder text = new StringBuilder();
        final List<List<Long>> expected = new ArrayList<>();
        for (long minute = 0; minute < 2_000; minute++)
        {
            final int lots = 1 + random.nextInt(random.nextBoolean() ? 8 : 100_000);
            final long[] prices = random.longs(Math.min(4, lots), 4_000_000, 4_000_000 + (1 << random.nextInt(10)))
                .toArray();
            final LongSummaryStatistics range = Arrays.stream(prices).summaryStatistics();
            final List<Long> candle = List.of(prices[0], range.getMax(), range.getMin(), prices[prices.length - 1],
                (long)lots, (long)random.nextInt(lots + 1));
            final long openMs = MadeUpTrades.BEGIN_MS + minute * 60_000;
            text.append(openMs);
            candle.subList(0, 4).forEach((ticks) -> text.append(',').append(BigDecimal.valueOf(ticks, 2)));
            text.append(',').append(BigDecimal.valueOf(lots, 5)).append(',').append(openMs + 59_999).append(",1,1,")
                .append(BigDecimal.valueOf(candle.get(5), 5)).append(",1,0~");
            expected.add(candle);
        }

        final List<Trade> trades = trades(ReadOptions.NONE, write("BTCUSDT-1m.csv", text.toString()));

        int from = 0;
        for (int minute = 0; minute < expected.size(); minute++)
        {
            final long endUs = (MadeUpTrades.BEGIN_MS + (minute + 1) * 60_000L) * 1_000;
            final List<Trade> own =
                trades.subList(from, trades.size()).stream().takeWhile((trade) -> trade.timeUs() < endUs).toList();
            final LongSummaryStatistics range = own.stream().mapToLong(Trade::ticks).summaryStatistics();
            assertEquals(expected.get(minute), List.of(
                own.get(0).ticks(), range.getMax(), range.getMin(), own.getLast().ticks(),
                own.stream().mapToLong(Trade::lots).sum(),
                own.stream().filter(Trade::isTakerBuy).mapToLong(Trade::lots).sum()), "minute " + minute);
            assertTrue(own.stream().allMatch((trade) -> trade.lots() > 0), own::toString);
            from += own.size();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1738314000", "1738314000000", "1738314000000000", "1738314000000000000", "1738314000.000", "1.738314000000E12",
        "2025-01-31T09:00:00Z", "2025-01-31 10:00:00+01:00", "2025/01/31 9:00 AM", "31.01.2025 09:00",
        "2025-01-31 09:00:00 UTC", "31-Jan-2025 09:00", "2025-01-31D09:00:00.000000000", "2025-01-31 09-AM",
        "2025.01.31 09:00", "20250131 090000", "20250131090000", "Jan 31 2025 09:00", "01/31/2025 09:00",
        "31/01/2025 09:00", "31.01.2025 10:00:00.000 GMT+0100", "2025-01-31 04:00:00-05:00"})
    void shouldReadEveryKindOfTime(final String time) throws IOException
    {
        assertEquals(
            MadeUpTrades.BEGIN_MS * 1_000,
            trades(ReadOptions.NONE, write("BTCUSDT.csv", HEADER + time + ",5,1")).get(0).timeUs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "time,price,qty~1.73831E+12,5,1                    | line 2: time \"1.73831E+12\" has lost digits",
        "time,price,qty~01/02/2025 09:00,5,1               | line 2: time \"01/02/2025 09:00\" may have the day or",
        "time,price,qty~45688.375,5,1                      | line 2: time \"45688.375\" is not an epoch time",
        "time,price,qty~2025-02-30,5,1                     | line 2: time \"2025-02-30\" is not a time",
        "time,price,qty~1738314000,5,1~1738314000,#N/A,1   | line 3: price \"#N/A\" is not a number",
        "time,price,qty~1738314000,-5,1                    | line 2: price \"-5\" must be above 0",
        "time,price,qty~1738314000,5,1~1738314000,5        | line 3: qty is empty",
        "time,price,qty~1738314000,5,25,1                  | line 2: has a value in cell 4, but line 1 has none",
        "time,price,qty~1738314000,5,1~Total,5,1           | line 3: time \"Total\" is not a time",
        "time;price;qty~1738314000;1.234;1                 | line 2: price 1.234 may have three decimals or",
        "time;price;qty~1738314000;1,5;1~1738314000;1.5;1  | line 3: price \"1.5\" is not a number such as 1234,5",
        "time,price,qty,side~1738314000,5,1,bid            | line 2: side \"bid\" must be buy or sell",
        "time,price,qty,note~1738314000,5,1,\"a~1738314001,5,1,b | line 2: a quote is not closed",
        "time,price~1738314000,5                           | line 1: the header lacks the quantity column",
        "time,price,qty,Price~1738314000,5,1,6             | line 1: the header has two columns named price",
        "time,price,qty                                    | has a header, but no rows",
        "``                                                | has neither a header",
        "1,5,1,5,1738314000000,true~2,5,1,5,17383          | line 2: has 5 cells, but line 1 has 6",
        "time,price,qty~1738314000,5,1E30                  | line 2: quantity 1000000000000000000000000000000 is above",
        "time,price,qty~1738314000,5,1E30                  | which is 100000 of its largest orders",
        "time,price,qty~1738314000,1E30,1                  | line 2: price 1000000000000000000000000000000 is outside",
        "symbol,time,price,qty~BTC-USDT,1738314000,0.00001,2 | the quote asset first, say --symbol USDT/BTC",
        "time,open,high,low,close,volume~1738314000,5,4,3,4,1 | line 2: high \"4\" is below the open or the close",
        "date,open,high,low,close,vol~2025-01-31,5,5,5,5,1~2025-01-31,5,5,5,5,2 | line 3: line 2 already has the",
        "time,price,qty~1738314000,5,1~#VALUE!,50,1        | line 3: time \"#VALUE!\" is not a time",
        "time,price,qty~#DIV/0!,50,1~1738314000,5,1        | line 2: time \"#DIV/0!\" is not a time",
        "time,price,qty~1738314000,5,1~########,50,1       | line 3: time \"########\" is not a time",
        "#N/A,5,1~1738314000,5,1~1738314001,5,1            | line 1: time \"#N/A\" is not a time",
        "time,price,qty~1738314000,5,1~1738314001          | line 3: price is empty",
        "time,open,high,low,close,vol~1738314000,5,5,5,5   | line 2: vol is empty",
        "time,open,high,low,close,vol~1738314000,5,NaN,5,5,1 | line 2: high \"NaN\" is not a number",
        "time,open,high,low,close,vol~1738314000,,,,,      | has no rows to play; skipped 1 row with a time, but no",
        "time,open,high,low,close,Volumen~1738314000,5,5,5,5,1 | line 1: the header lacks the quantity column",
        "time,price,qty~1738314000,0.0000000123,1          | round anyway with --price-decimals 8",
        "[[1738314000,5,1],[1738314001,5                   | row 2: the JSON text is truncated",
        "[[1738314000,5,1],[1738314001,\"x\",1]]           | row 2: price \"x\" is not a number",
        "{\"a\":[[1738314000,5,1]],\"b\":[[1738314001,5,1]]} | row 2: \"b\" is a second array of rows",
        "{\"open\":{\"1738314000000\":5}}                  | has no JSON array of trades or candles",
        "<!DOCTYPE html><title>404</title>                 | is a web page",
    })
    void shouldNameTheLineAndTheCause(final String text, final String message) throws IOException
    {
        assertRejected(message, write("BTCUSDT.csv", text));
    }

    @Test
    void shouldTellADamagedArchiveFromInvalidJson() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes))
        {
            // Longer than what is read to detect the format.
            gzip.write("[1738314000,5,1]\n".repeat(10_000).getBytes(StandardCharsets.UTF_8));
        }

        assertRejected("is damaged",
            Files.write(dir.resolve("BTCEUR.json.gz"), Arrays.copyOf(bytes.toByteArray(), bytes.size() - 20)));
    }

    @Test
    void shouldRejectFilesAsAWhole() throws IOException
    {
        final String text = HEADER + "1738314000,5,1~1738314009,5,1";
        final Path gzip = new MadeUpTrades(1, 60, 1_000).saveAll(dir).get(2).get(0);
        final byte[] bytes = Files.readAllBytes(gzip);

        assertRejected("is damaged", Files.write(gzip, Arrays.copyOf(bytes, bytes.length - 20)));
        assertRejected("no such file", dir.resolve("missing.csv"));
        assertRejected("is a directory", dir);
        assertRejected("name one, as in --symbol", write("prices.csv", text));
        assertRejected("overlaps", write("BTCUSDT-a.csv", text), write("BTCUSDT-b.csv", HEADER + "1738314005,5,1"));
    }

    private static ReadOptions options(final ReadOptions.DateOrder order)
    {
        return new ReadOptions("btcusdt", null, null, ',', order, null, null, false, null, null, 2, 2, false);
    }

    @Test
    void shouldFollowTheOptions() throws IOException
    {
        final Path file = write("prices.csv", "time;price;qty~1/2/2025;1,235;0,001~1/2/2025;1,225;1,499");
        final long timeUs = Instant.parse("2025-01-02T00:00:00Z").toEpochMilli() * 1_000;

        assertEquals(
            List.of(new Trade(timeUs, 124, 1_000, true), new Trade(timeUs, 122, 150_000, false)),
            trades(options(ReadOptions.DateOrder.MDY), file));
        assertEquals(
            Instant.parse("2025-02-01T00:00:00Z").toEpochMilli() * 1_000,
            trades(options(ReadOptions.DateOrder.DMY), file).get(0).timeUs());
    }

    @ParameterizedTest
    @CsvSource({
        "BTCUSDT-1m.csv,      42000.5,    0.001,       BTC/USDT has tick 0.01 and lot 0.00001",
        "BTCUSDT-2020.csv,    7200.01,    0.000001,    BTC/USDT has tick 0.01 and lot 0.000001",
        "PEPEUSDT.csv,        0.00000912, 91000000000, PEPE/USDT has tick 0.00000001 and lot 1",
        "Binance_DOTUSD.csv,  7,          3,           DOT/USD has tick 0.001 and lot 0.1",
        "old_OPBTC.csv,       0.0000181,  3.5,         OP/BTC has tick 0.0000001 and lot 0.1",
        "ADABTC.csv,          0.00002731, 1520.5,      ADA/BTC has tick 0.00000001 and lot 1",
        "XBTUSD.csv,          42000.1,    0.12345678,  XBT/USD has tick 0.1 and lot 0.0000001",
        "BTCUSD.csv,          42000.12109375, 0.12345678, BTC/USD has tick 0.001 and lot 0.00001",
        "ETHUSD.csv,          3300.3000000000002, 0.30000000000000004, ETH/USD has tick 0.1 and lot 0.0001",
    })
    void shouldChooseRulesThatFit(final String name, final String price, final String quantity, final String rules)
        throws IOException
    {
        final Path file = write(name, HEADER + "1738314000," + price + "," + quantity);

        assertEquals("  on a new exchange, " + rules, summary(file).get(1));
    }

    @ParameterizedTest
    @CsvSource({
        "58725.26171875,    note,   0,   tick 0.001 and lot 0.00001",
        "58725.261719,      volume, 0,   tick 0.001 and lot 0.00001",
        "95012.10000000001, note,   0,   tick 0.1 and lot 0.00001",
        "58725.26171875,    volume, 12,  tick 0.00000001 and lot 1",
        "58725.26171875,    volume, 12,  --price-decimals",
        "58725.261719,      volume, 1.5, --price-decimals"})
    void shouldLeaveBotsASmallLotOrNameTheOption(
        final String price, final String title, final String volume, final String expected) throws IOException
    {
        final String summary = summary(write("BTCUSD.csv",
            "time,open,high,low,close," + title + "~1738314000," + (price + ",").repeat(4) + volume)).toString();

        assertTrue(summary.contains(expected), summary);
    }

    @Test
    void shouldEndAFilesLastMonthWhereTheNextFileBegins() throws IOException
    {
        final String text = "date,open,high,low,close,volume~" + "%s,5,6,4,5,100~".repeat(3);
        final List<Long> times = trades(ReadOptions.NONE,
            write("BTCUSDT-1.csv", text.formatted("2025-01-02", "2025-02-03", "2025-03-03")),
            write("BTCUSDT-2.csv", text.formatted("2025-04-01", "2025-05-01", "2025-06-02")))
            .stream().map(Trade::timeUs).toList();

        assertEquals(times.stream().sorted().toList(), times);
    }

    @Test
    void shouldRoundWhatNoMarketCanTradeAndSaySo() throws IOException
    {
        final Path file = write("ADABTC.csv", "time,open,high,low,close,volume~" +
            "1738314000,0.00002731,0.00002731,0.00002731,0.00002731,1520.7~" +
            "1738314060,0.00002732,0.00002734,0.00002731,0.00002733,0");

        final List<Trade> trades = trades(ReadOptions.NONE, file);

        assertEquals(1_521 + 4, trades.stream().mapToLong(Trade::lots).sum());
        assertEquals(List.of(2732L, 2731L, 2734L, 2733L),
            trades.subList(trades.size() - 4, trades.size()).stream().map(Trade::ticks).toList());
        assertEquals(List.of(
            "  quantities are rounded to the lot, but never to 0: 1520.7 becomes 1521",
            "  a thin candle gets one lot for each of its prices: 0 becomes 4",
            "  tick and lot have 8 decimals together; --price-decimals 7 gives the lot one more"),
            summary(file).subList(2, 5));
    }

    @Test
    void shouldPlayTheSameTradesInAnyOrderOfRows() throws IOException
    {
        final Path file = new MadeUpTrades(9, 1, 20).saveAll(dir).get(0).get(0);
        final List<Trade> expected = trades(ReadOptions.NONE, file);
        final List<String> summary = summary(file);
        final List<String> lines = new ArrayList<>(Files.readAllLines(file));

        Collections.reverse(lines);
        assertEquals(expected, trades(ReadOptions.NONE, Files.write(file, lines)));
        lines.addAll(List.copyOf(lines.subList(0, 100)));
        Collections.shuffle(lines, new Random(9));
        assertEquals(expected, trades(ReadOptions.NONE, Files.write(file, lines)));
        assertEquals(summary, summary(file));
    }

    @ParameterizedTest
    @CsvSource({"1, 60000, 60000", "5, 300000, 60000", "60, 60000, 1000", "3600, 3600000, 1000"})
    void shouldMapEachCandleOfTheFileOntoOneOfOurs(final double speed, final long fileCandleMs, final long ourCandleMs)
    {
        final long nowMs = Instant.parse("2026-05-06T07:08:09.876Z").toEpochMilli();
        final ReplaySchedule schedule = ReplaySchedule.of((MadeUpTrades.BEGIN_MS + 12_345) * 1_000, nowMs, speed);

        assertEquals((nowMs / ourCandleMs + 1) * ourCandleMs, schedule.startMs());
        for (long candle = 0; candle < 100; candle++)
        {
            final long openUs = (MadeUpTrades.BEGIN_MS + candle * fileCandleMs) * 1_000;
            final long ourOpenMs = schedule.startMs() + candle * ourCandleMs;
            assertEquals(ourOpenMs + 20, schedule.dueMs(openUs));
            assertEquals(ourOpenMs + ourCandleMs - 481, schedule.dueMs(openUs + fileCandleMs * 1_000 - 1));
        }
    }
}
