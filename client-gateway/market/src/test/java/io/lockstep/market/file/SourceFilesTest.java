package io.lockstep.market.file;

import io.lockstep.tools.ToolException;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The layouts of real sources, from the cases of {@code sources.txt}, and their names and orders. */
class SourceFilesTest
{
    private static final String CANDLES = "time,open,high,low,close,volume";
    private static final long BEGIN_S = 1_738_314_000;

    @TempDir
    private Path dir;

    static Stream<Named<List<String>>> cases() throws IOException
    {
        try (InputStream in = SourceFilesTest.class.getResourceAsStream("sources.txt"))
        {
            return Arrays.stream(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n== ")).skip(1)
                .map((text) -> text.lines().toList()).map((lines) -> Named.of(lines.get(0), lines));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldReadAFileAsItsSourceMeansIt(final List<String> lines) throws IOException
    {
        final String[] words = lines.get(0).split(" (?=[a-z]+=)");
        final List<Path> files = List.of(write(words[0], lines.subList(1, lines.size())));
        final ReadOptions options = options(words);
        if (!marked(lines, "! ").isEmpty())
        {
            assertContainsAll(marked(lines, "! "), assertThrows(
                ToolException.class, () -> FileScanner.scan(files, options, System.out::println)).getMessage());
            return;
        }
        try (FileScanner scanner = FileScanner.scan(files, options, System.out::println))
        {
            assertEquals(marked(lines, "> "), rows(scanner), lines.get(0));
            final String report = String.join("\n", scanner.readings());
            assertContainsAll(marked(lines, "? "), report);
            marked(lines, "~ ").forEach((part) -> assertFalse(report.contains(part), report));
        }
    }

    private Path write(final String name, final List<String> lines) throws IOException
    {
        final Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream raw = Files.newOutputStream(file);
            OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(raw) : raw)
        {
            out.write(lines.stream().filter((line) -> !line.matches("[>?~!] .*")).collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private static ReadOptions options(final String[] words)
    {
        final Map<String, String> values = Arrays.stream(words).skip(1).map((word) -> word.split("=", 2))
            .collect(Collectors.toMap((parts) -> parts[0], (parts) -> parts[1]));
        return new ReadOptions(values.get("symbol"), values.get("select"), values.get("columns"), null, null,
            values.containsKey("zone") ? ZoneId.of(values.get("zone")) : null,
            Interval.parse(values.getOrDefault("interval", "")), values.containsKey("starts"),
            values.containsKey("volume") ? ReadOptions.VolumeAsset.valueOf(values.get("volume")) : null,
            values.containsKey("contract") ? new BigDecimal(values.get("contract")) : null, null, null,
            values.containsKey("skip"));
    }

    private static List<String> marked(final List<String> lines, final String mark)
    {
        return lines.stream().filter((line) -> line.startsWith(mark)).map((line) -> line.substring(2)).toList();
    }

    private static void assertContainsAll(final List<String> parts, final String text)
    {
        parts.forEach((part) -> assertTrue(text.contains(part), () -> part + " is not in: " + text));
    }

    private static List<String> rows(final FileScanner scanner)
    {
        final List<String> rows = new ArrayList<>();
        for (final SymbolHistory history : scanner.histories())
        {
            final RowStatistics played = new RowStatistics();
            try (SymbolHistory.Cursor cursor = history.rows())
            {
                for (MarketRow row = cursor.next(); null != row; row = cursor.next())
                {
                    played.add(row);
                    final Stream<BigDecimal> prices = row.high().equals(row.low()) ?
                        Stream.of(row.open()) : Stream.of(row.open(), row.high(), row.low(), row.close());
                    rows.add(row.symbol().separated() + " " + Segment.instant(row.timeUs()) + " " +
                        Stream.concat(prices, Stream.of(row.quantity(), row.takerBuyQuantity()))
                        .filter(Objects::nonNull).map(BigDecimal::toPlainString).collect(Collectors.joining(" ")));
                }
            }
            assertEquals(played.describe(), history.statistics().describe());
        }
        return rows;
    }

    @ParameterizedTest
    @CsvSource({
        "BTCFDUSD.csv, BTC/FDUSD", "BTCBUSD.csv, BTC/BUSD", "BNBUSD.csv, BNB/USD", "DOTUSD.csv, DOT/USD",
        "XBTUSD_1440.csv, XBT/USD", "ETHTUSD.csv, ETH/TUSD", "OP_FDUSD.csv, OP/FDUSD", "OPUSDT.csv, OP/USDT",
        "FOOBUSD-1m-2022-01.zip, FOO/BUSD", "Binance_BTC_USDT.csv, BTC/USDT", "2024_BTC_ETH-EUR.csv, ETH/EUR",
        "XXBTZCAD.csv, XBT/CAD", "EURUSD60.csv, EUR/USD", "btc_data_usd.csv, BTC/USD", "bitcoin-eur.csv, BTC/EUR"})
    void shouldFindTheSymbolInAName(final String name, final String symbol)
    {
        assertEquals(symbol, new SymbolParser(List.of()).inFileName(name).separated());
    }

    @ParameterizedTest
    @CsvSource({
        "OPFDUSD-1m-2025-01.csv, OP/FDUSD or OPFD/USD", "SHIBUSD.csv, SHI/BUSD or SHIB/USD",
        "USDTUSD.csv, USD/TUSD or USDT/USD", "OPBUSD-1m-2022-01.csv, OP/BUSD or OPB/USD",
        "ARBUSD-1m-2022-01.csv, AR/BUSD or ARB/USD"})
    void shouldAskWhereANameHasTwoReadings(final String name, final String readings) throws IOException
    {
        final List<Path> files = List.of(write(name, List.of("time,price,qty", "1738314000,5,1")));

        assertContainsAll(List.of(readings + "; choose with --symbol"), assertThrows(
            ToolException.class, () -> FileScanner.scan(files, ReadOptions.NONE, System.out::println)).getMessage());
    }

    /** Each case gives the symbol column, the price, the reading, and the other reading that a note must offer. */
    @ParameterizedTest
    @CsvSource({
        "USDC_XRP, 0.5, USDC/XRP, XRP/USDC", "USDT_XRP, 0.5, XRP/USDT, USDT/XRP", "USDC_DOT, 1.1, USDC/DOT, DOT/USDC",
        "USDT_FOO, 3, USDT/FOO, FOO/USDT", "KRW-SHIB, 0.03, SHIB/KRW,", "ETH_YFI, 0.05, ETH/YFI, YFI/ETH",
        "USDT-ARS, 1185, USDT/ARS,", "USDT/IDR, 16000, USDT/IDR,", "USDTTHB, 33, USDT/THB,",
        "FOOTUSD, 5, FOO/TUSD, FOOT/USD", "ARBUSD, 5, ARB/USD, AR/BUSD", "KRW_BTC, 0.00000001, KRW/BTC,",
        "KRW-XRP, 3000, XRP/KRW,", "USDT_DOGE, 0.1, DOGE/USDT,", "ETH_XRP, 0.0005, XRP/ETH,", "BTCBUSD, 5, BTC/BUSD,",
        "EUR_USD, 1.1, EUR/USD,", "ETH_BTC, 0.03, ETH/BTC,", "ETH-TUSD, 0.005, ETH/TUSD, TUSD/ETH"})
    void shouldTakeTheLikelierReadingOfASymbolAndOfferTheOther(
        final String cell, final String price, final String symbol, final String other) throws IOException
    {
        final String report =
            report(write("trades.csv", List.of("symbol,time,price,qty", cell + ",1738314000," + price + ",2")));

        assertContainsAll(List.of("symbol:  " + symbol), report);
        assertTrue(null == other ? !report.contains("note:") : report.contains("say --symbol " + other), report);
    }

    /** Each case gives the file's times, the interval in the report, and the days that each candle lasts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "2024-01-01 2024-02-01 2024-03-01 2024-04-01                  | 1 month  | 31 29 31 30",
        "2025-03-01 2025-02-01 2024-12-01                             | 1 month  | 31 28 31",
        "2025-01-01T00:00+09 2025-02-01T00:00+09 2025-03-01T00:00+09  | 1 month  | 31 28 31",
        "2025-01-31T23:59:59 2025-02-28T23:59:59 2025-03-31T23:59:59  | 1 month  | 31 28 31",
        "2025-01-31 2025-02-28 2025-03-31                             | 1 month  | 31 28 31",
        "2025-01-01 2025-02-01 2025-03-01 2025-03-15                  | 1 month  | 31 28 14 31",
        "2025-01-01 2025-04-01 2025-07-01                             | 3 months | 90 91 92",
        "2025-01-02 2025-02-03 2025-03-03 2025-04-01                  | 1 month  | 32 28 29 30",
        "2025-04-01 2025-05-01 2025-06-02 2025-07-01 2025-08-01       | 1 month  | 30 32 29 31 31",
        "2025-01-02 2025-02-03 2025-04-01 2025-05-01 2025-05-14       | 1 month  | 32 28 30 13 31",
        "2021-01-04 2021-04-01 2021-07-01 2021-10-01 2022-01-03       | 3 months | 87 91 92 94 90",
        "2021-01-04 2022-01-03 2023-01-03 2024-01-02                  | 12 months | 364 365 364 366",
        "2024-02-29 2024-03-28 2024-04-30 2024-05-31 2024-06-28       | 1 month  | 29 31 30 31 30",
        "2024-06-28T23:59:59 2024-07-31T23:59:59 2024-08-30T23:59:59  | 1 month  | 30 31 31",
        "2024-06-28T00:00-04 2024-07-31T00:00-04 2024-08-30T00:00-04  | 1 month  | 30 31 31",
        "2023-03-31 2023-06-30 2023-09-29 2023-12-29                  | 3 months | 90 91 92 92",
        "2022-12-30 2023-12-29 2024-12-31                             | 12 months | 365 365 366",
        "2025-01-28 2025-02-28 2025-03-28 2025-04-28                  | 1 month  | 31 28 31 30",
        "2025-07-02 2025-08-01 2025-08-31 2025-09-30                  | 30d      | 30 30 30 30",
        "2024-03-31 2024-04-30 2024-05-30                             | 30d      | 30 30 30",
        "2025-05-01 2025-05-31 2025-06-30                             | 30d      | 30 30 30",
        "2024-03-31T23:59:59 2024-04-30T23:59:59 2024-05-30T23:59:59  | 30d      | 30 30 30",
        "2025-04-15 2025-05-15                                        | 30d      | 30 30",
        "2018-09-04 2018-10-01                                        | 27d      | 27 27",
        "2025-01-03 2025-01-31 2025-02-28                             | 28d      | 28 28 28",
        "2025-01-01 2025-06-30                                        | 180d     | 180 180",
        "2025-04-01 2025-05-01                                        | 1 month  | 30 31",
        "2025-03-31 2025-04-30                                        | 1 month  | 31 30",
        "2023-06-30T16:00-04 2023-09-29T16:00-04 2023-12-29T16:00-05  | 3 months | 91 92 92",
        "2025-01-01 2025-04-01 2025-07-01 2025-07-28                  | 3 months | 90 91 27 92",
        "2024-10-01 2025-01-01 2025-04-01 2025-07-01 2025-08-14       | 3 months | 92 90 91 44 92",
        "2025-01-29 2025-01-30 2025-01-31 2025-02-03                  | 1d       | 1 1 1 1",
        "2025-01-04 2025-02-01 2025-03-01 2025-03-29                  | 28d      | 28 28 28 28"})
    void shouldPlayEachMonthOverItsOwnLength(final String times, final String interval, final String days)
        throws IOException
    {
        try (FileScanner scanner = scanTimes("BTCUSDT.csv", "time", times))
        {
            assertContainsAll(List.of("candles of " + interval + ","), scanner.readings().get(0));
            assertEquals(days, days(scanner));
            assertEquals(!"1d".equals(interval), scanner.readings().toString().contains("--interval"));
        }
    }

    /** Each case gives the file's times, the options, the first start, and the days that each candle lasts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "2025-04-01 2025-05-01                   | interval=30d            | 2025-04-01 | 30 30",
        "2025-03-31 2025-04-30                   | interval=30d            | 2025-03-31 | 30 30",
        "2025-03-31T23:59:59 2025-04-30T23:59:59 | interval=30d            | 2025-03-02 | 30 30",
        "2023-01-01 2024-01-01                   | interval=365d           | 2023-01-01 | 365 365",
        "2025-01-06                              | interval=1w             | 2025-01-06 | 7",
        "2024-12-31                              | interval=12M            | 2024-01-01 | 366",
        "2025-03-31 2025-04-30 2025-05-30        | interval=1M             | 2025-03-01 | 31 30 31",
        "2024-08-30 2024-09-30                   | interval=1M             | 2024-08-01 | 31 30",
        "2024-08-30 2024-09-30                   | columns=close_time=time | 2024-08-01 | 31 30",
        "2024-03-28 2024-06-28                   | interval=3M             | 2024-01-01 | 91 91",
        "2023-09-29T23:59:59 2023-12-29T23:59:59 | interval=3M             | 2023-07-01 | 92 92",
        "2021-12-30 2022-12-30                   | interval=12M            | 2021-01-01 | 365 365",
        "2025-01-27 2025-02-27            | interval=1M columns=close_time=time | 2025-01-01 | 31 28",
        "2025-01-25                       | interval=1M columns=close_time=time | 2025-01-01 | 31",
        "2025-01-31 2025-02-22 2025-03-25 | interval=1M columns=close_time=time | 2025-01-01 | 31 28 31",
        "2025-01-15 2025-02-15            | interval=1M columns=close_time=time | 2024-12-15 | 31 31",
        "2025-03-27 2025-04-27 2025-05-27 | interval=1M columns=close_time=time | 2025-02-27 | 28 31 30",
        "2025-01-28 2025-02-28                   | interval=1M             | 2025-01-28 | 31 28",
        "2021-01-04 2021-02-01 2021-03-01        | interval=1M             | 2021-01-04 | 28 28 31",
        "2025-04-14T23:59:59 2025-05-14T23:59:59 | interval=1M             | 2025-03-15 | 31 30",
        "2021-01-04 2021-04-01 2021-04-15        | interval=3M             | 2021-01-04 | 87 14 91",
        "2025-03-31 2025-04-30 2025-05-30        | interval=1M starts=true | 2025-03-31 | 30 30 31",
        "2025-01-31 2025-02-28 2025-03-31        | starts=true             | 2025-01-31 | 28 31 30"})
    void shouldLetOptionsDecideTheCandles(final String times, final String given, final String start, final String days)
        throws IOException
    {
        final String[] cells = times.split(" ");
        final Path file = write("BTCUSDT.csv", CANDLES, cells.length, (i) -> cells[i] + ",5,6,4,5,1");
        final ReadOptions options = options(("BTCUSDT.csv " + given).split(" "));

        try (FileScanner scanner = FileScanner.scan(List.of(file), options, System.out::println))
        {
            assertContainsAll(List.of(start + "T00:00:00Z to"), scanner.histories().get(0).describe());
            assertEquals(days, days(scanner));
        }
    }

    @ParameterizedTest
    @CsvSource({"BTC-XRP, 0.00002", "KRW-BTC, 150000000", "ETH_YFI, 0.05", "BTC-USDT, 0.00001", "USDT_BTC, 0.00001"})
    void shouldCheckASelectedPairWhereverItBegins(final String cell, final String price) throws IOException
    {
        final ReadOptions options = options(new String[]{"trades.csv", "select=" + cell});
        final List<List<String>> reports = new ArrayList<>();
        for (final int position : List.of(1, 1_500))
        {
            final Path file = write("trades.csv", "symbol,price,time,qty", 2_000,
                (i) -> (position == i ? cell + "," + price : "KRW-XRP,3000") + "," + BEGIN_S + ",2");
            try (FileScanner scanner = FileScanner.scan(List.of(file), options, System.out::println))
            {
                reports.add(scanner.readings());
            }
        }

        assertEquals(reports.get(0), reports.get(1));
    }

    @Test
    void shouldTakeAMonthFromItsCloseTime() throws IOException
    {
        final Path file = write("BTCUSDT.csv", List.of(
            CANDLES + ",close_time", "2025-02-01,5,6,4,5,1,2025-02-28 23:59:59",
            "2025-03-01,5,6,4,5,1,2025-03-31 23:59:59"));

        try (FileScanner scanner = FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println))
        {
            assertContainsAll(List.of("candles of 1 month"), scanner.readings().get(0));
            assertEquals("28 31", days(scanner));
            assertContainsAll(List.of("to 2025-04-01T00:00:00Z"), scanner.histories().get(0).describe());
        }
    }

    private static String days(final FileScanner scanner)
    {
        try (SymbolHistory.Cursor rows = scanner.histories().get(0).rows())
        {
            return Stream.generate(rows::next).takeWhile(Objects::nonNull)
                .map((row) -> Long.toString(TimeUnit.MICROSECONDS.toDays(row.lengthUs())))
                .collect(Collectors.joining(" "));
        }
    }

    /** A coin that was listed later than the download begins. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {",,,,,,", ",null,null,null,null,null,null", ",,,,,,0", ",1,1,1,1,1,0"})
    void shouldRecogniseYahoosVolumeAfterManyRowsWithoutAny(final String cells) throws IOException
    {
        final List<String> lines = new ArrayList<>(List.of("Date,Open,High,Low,Close,Adj Close,Volume"));
        LongStream.range(0, 1_500).forEach((day) -> lines.add(LocalDate.ofEpochDay(17_000 + day) + cells));
        lines.add("2022-02-14,0.04,0.05,0.03,0.04,0.04,33000000");
        final List<Path> files = List.of(write("ACH-USD.csv", lines));

        assertContainsAll(List.of("in USD, as in Yahoo's files"), report(files.get(0)));
    }

    private static String report(final Path file)
    {
        try (FileScanner scanner = FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println))
        {
            return String.join("\n", scanner.readings());
        }
    }

    private Path write(final String name, final String header, final int count, final IntFunction<String> row)
        throws IOException
    {
        return write(name, Stream.concat(Stream.of(header), IntStream.range(0, count).mapToObj(row)).toList());
    }

    @Test
    void shouldPlayATradeThatLacksBitstampsType() throws IOException
    {
        final Path file = write(
            "bitstamp-BTCUSD.csv", "time,type,price,qty", 1_101, (i) -> BEGIN_S + i + (i < 1_100 ? ",0,5,1" : ",,5,1"));

        assertContainsAll(List.of("1101 trades", "1 row without a side"), report(file));
    }

    @Test
    void shouldNoteASecondInterval() throws IOException
    {
        final Path file = write("BTCUSDT.csv", CANDLES, 25,
            (i) -> BEGIN_S + 900 * Math.min(i, 12) + 60 * Math.max(0, i - 12) + ",5,6,4,5,1");

        assertContainsAll(List.of("25 candles of 1m",
            "12 rows at intervals of 15m, where each is played within 1m (first: line 2)"), report(file));
    }

    /** Each case gives the title, the file's times, and the starts that they stand for. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Date       | 2025-01-30T23:59:59 2025-01-31T23:59:59                 | 2025-01-30 2025-01-31",
        "Date       | 2025-02-03T23:59:59 2025-01-31T23:59:59 2025-01-30T23:59:59 | 2025-02-03 2025-01-31 2025-01-30",
        "Date       | 2025-01-30T23:59 2025-01-31T23:59                       | 2025-01-30 2025-01-31",
        "time       | 1738314059999 1738314119999                             | 1738314000 1738314060",
        "time       | 1738314000999999 1738314001999999                       | 1738314000 1738314001",
        "time       | 1738314000099 1738314000199                             | 1738314000000 1738314000100",
        "time       | 1738314004 1738314009                                   | 1738314000 1738314005",
        "time       | 2025-01-12T23:59:59+05:45 2025-01-19T23:59:59+05:45     | 2025-01-05T18:15 2025-01-12T18:15",
        "time       | 2024-01-31T23:59:59 2024-02-29T23:59:59 2024-04-30T23:59:59 | 2024-01-01 2024-02-01 2024-04-01",
        "time       | 2024-12-31T23:59:59+09 2025-03-31T23:59:59+09           | 2024-09-30T15:00 2024-12-31T15:00",
        "time       | 2025-01-31 2025-02-28 2025-03-31                        | 2025-01-01 2025-02-01 2025-03-01",
        "time       | 2025-01-31T23:59:59 2025-03-02T23:59:59                 | 2025-01-02 2025-02-01",
        "time       | 2025-01-29T23:59:59 2025-01-30T23:59:59 2025-02-01      | 2025-01-29 2025-01-30 2025-02-01",
        "time       | 1761343199 1761429599 1761519599                        | 1761256800 1761343200 1761429600",
        "Close time | 1738314059999 1738314119999                             | 1738314000 1738314060",
        "time_close | 1738314060 1738314120 1738314300                        | 1738314000 1738314060 1738314240",
        "end        | 2025-02-01T00:00 2025-03-01T00:00                       | 2025-01-01 2025-02-01",
        "period_end | 2025-01-31T10:00 2025-01-31T11:00                       | 1738314000 1738317600"})
    void shouldPlayCandlesThatAreStampedAtTheirEnds(final String title, final String ends, final String starts)
        throws IOException
    {
        try (FileScanner actual = scanTimes("BTCUSDT-a.csv", title, ends);
            FileScanner expected = scanTimes("BTCUSDT-b.csv", "time", starts))
        {
            assertEquals(rows(expected), rows(actual));
            assertEquals(expected.histories().get(0).first().timeUs(), actual.histories().get(0).first().timeUs());
            assertEquals(checksum(expected), checksum(actual));
            assertContainsAll(List.of("the times are the candles' ends (for starts, say --start-times)"),
                String.join("\n", actual.readings()));
        }
    }

    private static String checksum(final FileScanner scanner)
    {
        return scanner.histories().get(0).statistics().describe();
    }

    private FileScanner scanTimes(final String name, final String title, final String times) throws IOException
    {
        final String[] cells = times.split(" ");
        final Path file = write(name, CANDLES.replace("time", title), cells.length, (i) -> cells[i] + ",5,6,4,5,1");
        return FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println);
    }

    @ParameterizedTest
    @CsvSource({"1738314059 1738314060", "1738367940 1738368000", "1738314059 1738317659", "1738252800 1740672000"})
    void shouldKeepStartsThatResembleEnds(final String times) throws IOException
    {
        try (FileScanner scanner = scanTimes("BTCUSDT.csv", "time", times))
        {
            assertEquals(times.split(" ")[0] + "000000", Long.toString(scanner.histories().get(0).first().timeUs()));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "BITSTAMP_BTCUSD, 1D.csv | note      | 2.5 | taken as BTC",
        "NEWVENUE_BTCUSD, 1D.csv | note      | 2.5 | taken as BTC",
        "kraken-btcusd.csv       | note      | 2.5 | Heikin-Ashi",
        "BTCUSD.csv              | Volume MA | 2.5 | taken as BTC",
        "BTCUSD.csv              | note      | 2.5 | may be in USD",
        "CRYPTO_BTCUSD, 1D.csv   | Volume MA | 2.5 | may be in USD",
        "BITSTAMP_BTCUSD, 1D.csv | note      | 25  | may be in USD"})
    void shouldDoubtComputedPricesOnlyWithoutAnExchange(
        final String name, final String title, final String volume, final String answer) throws IOException
    {
        final Path file = write(name, CANDLES + "," + title, 14,
            (i) -> BEGIN_S + 86_400 * i + "," + (100 + i) + ".123456789,120,90," + (102 + i) + ".123456789," + volume);

        assertContainsAll(List.of(answer), report(file));
        assertEquals(answer.startsWith("may be"), report(file).contains("may be in"));
    }

    @Test
    void shouldCheckAFirstPairWhosePricesBeginLate() throws IOException
    {
        final Path file = write("trades.csv", "symbol,time,price,qty", 2_000,
            (i) -> "BTC_ETH," + BEGIN_S + (i < 1_500 ? ",NaN,NaN" : ",0.03,2"));

        assertContainsAll(List.of("symbol:  ETH/BTC"), report(file));
    }

    @Test
    void shouldEndAShortWeekWhereTheNextFileBegins() throws IOException
    {
        final List<Path> files = List.of(write("BTCUSDT-a.csv", List.of(CANDLES, "2025-01-21,5,6,4,5,1")),
            write("BTCUSDT-b.csv", List.of(CANDLES, "2025-01-27,5,6,4,5,1")));
        final ReadOptions options = options(new String[]{"", "interval=1w"});

        try (FileScanner scanner = FileScanner.scan(files, options, System.out::println))
        {
            assertEquals("6 7", days(scanner));
        }
    }

    @Test
    void shouldSwapVolumesThatOnlyALateRowDecides() throws IOException
    {
        final Path file = write("XMRUSDT.csv", CANDLES + ",quoteVolume", 2_000,
            (i) -> BEGIN_S + 60 * i + (i < 1_500 ? ",1,1.2,0.8,1,11,10" : ",5,5,5,5,50,10"));

        assertContainsAll(List.of("2000 rows with volume and quoteVolume swapped"), report(file));
    }

    @ParameterizedTest
    @CsvSource({"when(x)", "when(x?)"})
    void shouldFindATitleWithAControlCharacter(final String name) throws IOException
    {
        final Path file = write("BTCUSDT.csv", List.of("price,qty,when(x\035)", "5,1," + BEGIN_S));
        final ReadOptions options = options(new String[]{"", "columns=time=" + name});

        try (FileScanner scanner = FileScanner.scan(List.of(file), options, System.out::println))
        {
            assertEquals(List.of("BTC/USDT 2025-01-31T09:00:00Z 5 1"), rows(scanner));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "2025-01-31T08:00      | 2025-01-31T11:00 | interval=4h                    | overlaps",
        "2025-01-30T00:00      | 2025-01-30T23:00 | interval=1d zone=Europe/Berlin | overlaps",
        "2025-01-20            | 2025-01-24       | interval=1w                    | overlaps",
        "2025-01-16 2025-01-23 | 2025-01-27       | interval=1w                    | overlaps",
        "2025-01-01            | 2025-01-26       | interval=1M                    | overlaps",
        "2025-01-01            | 2025-01-30       | interval=1M starts=true        | overlaps",
        "2025-01-13 2025-01-21 | 2025-01-27       | interval=1w                    | lasts only 6d",
        "2018-09-04            | 2018-10-01       | interval=1M                    | lasts only 27d",
        "2025-03-30            | 2025-03-31       | interval=1d zone=Europe/Berlin | lasts only 23h"})
    void shouldTellAShortLastCandleFromAnOverlap(
        final String times, final String next, final String given, final String answer) throws IOException
    {
        final String[] cells = times.split(" ");
        final List<Path> files = List.of(write("BTCUSDT-a.csv", CANDLES, cells.length, (i) -> cells[i] + ",5,6,4,5,1"),
            write("BTCUSDT-b.csv", List.of(CANDLES, next + ",5,6,4,5,1")));

        try (FileScanner scanner = FileScanner.scan(files, options((" " + given).split(" ")), System.out::println))
        {
            assertContainsAll(List.of(answer), String.join("\n", scanner.readings()));
        }
        catch (final ToolException ex)
        {
            assertContainsAll(List.of(answer), ex.getMessage());
        }
    }

    /** A day has 23 hours where daylight saving time begins. */
    @Test
    void shouldShortenOnlyTheCandleBeforeAStrayTime() throws IOException
    {
        final Path file =
            write("BTCUSDT.csv", CANDLES, 20, (i) -> BEGIN_S + 86_400 * i - (i > 1 ? 3_600 : 0) + ",5,6,4,5,1");

        assertContainsAll(List.of("20 candles of 1d", "1 row less than 1d before the next, and so shorter (line 3)"),
            report(file));
        try (FileScanner scanner = FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println);
            SymbolHistory.Cursor rows = scanner.histories().get(0).rows())
        {
            assertEquals(List.of(24L, 23L, 24L), Stream.generate(rows::next).limit(3)
                .map((row) -> TimeUnit.MICROSECONDS.toHours(row.lengthUs())).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, buy, sell, maker_side", "-1, buy, sell, maker_side", "1, sell, buy, side", "-1, sell, buy, side"})
    void shouldTellTheMakersSideFromTheTakers(
        final int direction, final String atBid, final String atAsk, final String column) throws IOException
    {
        final Path file = write("BTC-USD.csv", "time,price,size,side", 60,
            (i) -> BEGIN_S + direction * i + (0 == i % 2 ? ",100,0.5," + atBid : ",101,0.5," + atAsk));

        assertContainsAll(List.of("\"size\", " + column + " "), report(file));
    }

    @Test
    void shouldAskAboutVolumesThatAreTooLargeForCoins() throws IOException
    {
        final Path file = write("BTCUSDT.csv", CANDLES, 10, (i) -> BEGIN_S + 60 * i + ",50000,50000,50000,50000,20000");

        assertContainsAll(List.of("as its size suggests", "--contract-size"),
            assertThrows(ToolException.class, () -> report(file)).getMessage());
    }

    @Test
    void shouldNoteAVolumeThatTheSecondDoesNotConfirm() throws IOException
    {
        final Path file = write(
            "BTCUSDT.csv", CANDLES + ",turnover", 10, (i) -> BEGIN_S + 60 * i + ",50000,50000,50000,50000,20,1000");

        assertContainsAll(
            List.of("taken as BTC", "volume times the price is not turnover", "--contract-size"), report(file));
    }

    @Test
    void shouldCorrectTheSideAlthoughAnotherColumnIsNamed() throws IOException
    {
        final Path file = write("BTC-USD.csv", "when,price,size,side", 60,
            (i) -> BEGIN_S + i + (0 == i % 2 ? ",100,0.5,buy" : ",101,0.5,sell"));

        try (FileScanner scanner =
            FileScanner.scan(List.of(file), options(new String[]{"", "columns=time=when"}), System.out::println))
        {
            assertEquals("BTC/USD 2025-01-31T09:00:00Z 100 0.5 0", rows(scanner).get(0));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "200,2,100,1 | 200,2,7,1 | close, -, quantity, quote_quantity",
        "100,2       | 100,7     | close, quantity, quote_quantity",
        "0,0         | 3,7       | close, quantity, - "})
    void shouldKeepALayoutDespiteOneOddRow(final String usual, final String odd, final String columns)
        throws IOException
    {
        final Path file = write("BTCUSDT.csv", IntStream.range(0, 20)
            .mapToObj((i) -> BEGIN_S + 60 * i + ",50,52,49,51," + (5 == i ? odd : usual)).toList());

        assertContainsAll(List.of(columns), report(file));
    }

    @Test
    void shouldNoteWhereOneTimeHasTooManyTradesToFindEveryRepeat() throws IOException
    {
        final Path file =
            write("BTCUSDT.csv", "id,time,price,qty", 10_003, (i) -> i % 10_002 + "," + BEGIN_S + ",5,1");

        assertContainsAll(List.of("10003 trades", "1 row compared for a repeated id with only the last"), report(file));
    }

    @Test
    void shouldTakeCoinMarketCapsVolumeAsDollarsWithoutAMarketCap() throws IOException
    {
        final Path file = write("ZIL-USD.csv", List.of(
            "timeOpen;timeClose;timeHigh;timeLow;priceOpen;priceHigh;priceLow;priceClose;volume",
            "1738281600000;1738367999999;1738290000000;1738300000000;2;3;1;2;1000",
            "1738368000000;1738454399999;1738370000000;1738380000000;4;5;3;4;1000"));

        assertEquals(List.of("ZIL/USD 2025-01-31T00:00:00Z 2 3 1 2 500", "ZIL/USD 2025-02-01T00:00:00Z 4 5 3 4 250"),
            rows(FileScanner.scan(List.of(file), ReadOptions.NONE, System.out::println)));
    }

    @Test
    void shouldSortInSeveralPassesAndLeaveNoFile() throws IOException
    {
        final TextSource source = new TextSource(dir.resolve("rows.csv"), null, false);
        final List<MarketRow> expected = LongStream.range(0, 5_000).mapToObj((i) -> new MarketRow(
            source, i + 1, Long.toString(i), new Symbol(i < 900 ? "A" : "B", "USD"), i / 7, i % 2, BigDecimal.TEN,
            BigDecimal.valueOf(10 + i % 3), BigDecimal.TEN, BigDecimal.TEN, new BigDecimal("12345678901234567890." + i),
            0 == i % 5 ? null : BigDecimal.valueOf(i, -2))).toList();
        final List<MarketRow> shuffled = new ArrayList<>(expected);
        Collections.shuffle(shuffled, new Random(3));
        final List<MarketRow> sorted = new ArrayList<>();
        final List<String> progress = new ArrayList<>();

        try (RowSorter sorter = new RowSorter(source, dir, 300, 3))
        {
            shuffled.forEach(sorter::add);
            sorter.drain(progress::add, sorted::add);
        }

        assertEquals(expected, sorted);
        assertEquals(2, progress.size(), progress::toString);
        try (Stream<Path> left = Files.list(dir))
        {
            assertEquals(List.of(), left.toList());
        }
    }
}
