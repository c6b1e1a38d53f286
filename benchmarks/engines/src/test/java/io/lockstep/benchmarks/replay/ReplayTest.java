package io.lockstep.benchmarks.replay;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Replays excerpts of the supplied streams, intact and corrupted. The avalanche-100k excerpt has sweeps, and the
 * mixture has every result code of exchange-core. exchange-core itself produced the digests of both.
 */
@Timeout(120)
class ReplayTest
{
    private static final Path RESOURCES = Path.of("src/test/resources/replay");
    private static final int HEADER_LENGTH = 256;
    private static final int RECORD_LENGTH = 64;
    private static final int FIRST_PLACE_OF_EXCERPT = HEADER_LENGTH + RECORD_LENGTH * (1 + 3000);

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int replay(final Path file)
    {
        return Replay.execute(new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8), file.toString(), "--runs", "0");
    }

    private String printed()
    {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String complaint()
    {
        return err.toString(StandardCharsets.UTF_8);
    }

    private Path unpack(final String archive) throws IOException, InterruptedException
    {
        final Process tar = new ProcessBuilder("tar", "-xf",
            RESOURCES.resolve(archive + ".tar.xz").toAbsolutePath().toString(), "-C", folder.toString())
            .inheritIO().start();
        assertEquals(0, tar.waitFor());
        return folder.resolve(archive);
    }

    @BeforeEach
    void copyEdgeCases() throws IOException
    {
        Files.createDirectory(folder.resolve("edge"));
        try (Stream<Path> files = Files.list(RESOURCES.resolve("edge")))
        {
            for (final Path file : files.toList())
            {
                Files.copy(file, folder.resolve("edge").resolve(file.getFileName()));
            }
        }
    }

    @Test
    void shouldEqualExchangeCoreOnAnExcerptInAnArchive()
    {
        assertEquals(0, replay(RESOURCES.resolve("avalanche-excerpt.tar.xz")), complaint());

        assertTrue(printed().contains("\ndigest.trade=31768f836f42c867\n"), printed());
        assertTrue(printed().contains("\ndigest.l2=78deb62f6c8c586b\n"), printed());
        assertTrue(printed().contains("\nresult=equal, 12 values compared\n"), printed());
    }

    @Test
    void shouldEqualExchangeCoreHoweverACommandFails()
    {
        assertEquals(0, replay(RESOURCES.resolve("mixture.tar.xz")), complaint());

        assertTrue(printed().contains("\nresultCodes={-4201=26, -4133=14, -4132=57, -4131=24, -4103=47, -4102=38, " +
            "-4101=18, -4001=87, -3051=14, -3041=1, -3005=28, -3002=790, -2001=485, -1001=331, 100=1040}\n"));
        assertTrue(printed().contains("\nresult=equal, 10 values compared\n"), printed());
    }

    @Test
    void shouldEqualThePublicBenchmarkOnEdgeCasesInAFolder()
    {
        assertEquals(0, replay(folder.resolve("edge")), complaint());

        assertEquals(3, printed().lines().filter("result=equal, 3 values compared"::equals).count(), printed());
        assertTrue(printed().contains("\nsha256=28b54b07e353dd2ca2220c08c0bf8c946a8601ff66c9cbe8b55ea6099b0d7d9d\n"));
    }

    @Test
    void shouldSayWhenThereIsNothingToCompareWith() throws IOException
    {
        final Path file = folder.resolve("edge/reuse_id_after_cancel.bin");
        Files.delete(folder.resolve("edge/reuse_id_after_cancel.expected.txt"));
        Files.delete(folder.resolve("edge/hashes.csv"));

        assertEquals(0, replay(file));

        assertTrue(printed().contains("\nresult=unchecked, there is nothing to compare with beside the file\n"));
    }

    @Test
    @Tag("system")
    void shouldTimeTheCore()
    {
        assertEquals(0, Replay.execute(new PrintStream(out, true, StandardCharsets.UTF_8), System.err,
            RESOURCES.resolve("avalanche-excerpt.tar.xz").toString(), "--warm-up", "1", "--runs", "2"));

        assertTrue(printed().contains("\nspeed.commands=2500\n"), printed());
        assertTrue(printed().contains("\nspeed.rules=full\n"), printed());
        assertTrue(printed().matches("(?s).*\nspeed.ns_per_command=[0-9]+\\.[0-9]\n.*"), printed());
    }

    private int compareBalances(final Path excerpt)
    {
        return Replay.execute(new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8), excerpt.toString(), "--runs", "0",
            "--zero-fee-balances", excerpt.resolve("zero-fee-balances.csv").toString());
    }

    @Test
    void shouldHaveTheBalancesOfExchangeCoreWithoutFees() throws Exception
    {
        assertEquals(0, compareBalances(unpack("avalanche-excerpt")), complaint());

        assertTrue(printed().contains("\nbalances.compared=2000\n"), printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "3,3928,9214157844157950,34817850|3,3928,9214157844157949,34817851",
        "3,3928,9214157844157950,34817850|3,3928,9214157844157951,34817850",
        "3,3928,9214157844157950,34817850|3,3928,x,34817850"})
    void shouldNameTheBalanceThatDiffers(final String from, final String to) throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        change(excerpt.resolve("zero-fee-balances.csv"), from, to);

        assertEquals(to.contains("x") ? 2 : 1, compareBalances(excerpt));

        assertTrue(complaint().contains("zero-fee-balances.csv: line 7: "), complaint());
    }

    private void change(final Path file, final String from, final String to) throws IOException
    {
        final String text = Files.readString(file);
        assertTrue(text.contains(from), text);
        Files.writeString(file, text.replace(from, to));
    }

    @Test
    void shouldNotCallEqualWhatItCannotCompare() throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        change(excerpt.resolve("expected.txt"), "digest.trade=", "digest.fills=");

        assertEquals(1, replay(excerpt));
        assertTrue(complaint().contains("digest.fills: is not known here"), complaint());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "digest.trade=31768f836f42c867|digest.trade=31768f836f42c868",
        "digest.l3=a0c1b56043648e7d|digest.l3=0",
        "resultCodes={100=6500}|resultCodes={100=6499, -3002=1}",
        "trades.count=1124|trades.count=1123"})
    void shouldNameTheValueThatDiffers(final String from, final String to) throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        change(excerpt.resolve("expected.txt"), from, to);

        assertEquals(1, replay(excerpt));

        final String name = to.substring(0, to.indexOf('='));
        assertTrue(complaint().contains("first difference: ") && complaint().contains(name + ": expected " +
            to.substring(to.indexOf('=') + 1) + ", is "), complaint());
        assertTrue(printed().contains("\nresult=different\n"), printed());
    }

    @Test
    void shouldNameTheRowThatDiffers() throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        change(excerpt.resolve("expected-balances.csv"), "\n2,3762,", "\n2,3762,1");

        assertEquals(1, replay(excerpt));

        assertTrue(complaint().contains("expected-balances.csv: line 4: expected 2,3762,1"), complaint());
    }

    @Test
    void shouldNameTheEventThatDiffers() throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        final Path file = excerpt.resolve("expected-events.bin");
        final byte[] events = Files.readAllBytes(file);
        final int recordLength = 80;
        events[7 * recordLength + 56]++;
        Files.write(file, events);

        assertEquals(1, replay(excerpt));

        assertTrue(complaint().contains("expected-events.bin: record 7: size: expected "), complaint());
    }

    @Test
    void shouldNameTheEventThatIsMissing() throws Exception
    {
        final Path excerpt = unpack("avalanche-excerpt");
        final Path file = excerpt.resolve("expected-events.bin");
        final byte[] events = Files.readAllBytes(file);
        Files.write(file, java.util.Arrays.copyOf(events, events.length - 80));

        assertEquals(1, replay(excerpt));

        assertTrue(complaint().contains("ends after 1334 records, but command "), complaint());
    }

    @Test
    void shouldNameTheLineThatDiffers() throws IOException
    {
        change(folder.resolve("edge/reuse_id_after_cancel.expected.txt"), "1,3,200,10,1,2", "1,3,200,10,2,1");

        assertEquals(1, replay(folder.resolve("edge")));

        assertTrue(complaint().contains(
            "reuse_id_after_cancel.expected.txt: line 5: expected 1,3,200,10,2,1, is 1,3,200,10,1,2"), complaint());
        assertEquals(2, printed().lines().filter("result=equal, 3 values compared"::equals).count(), printed());
    }

    @Test
    void shouldNameTheHashThatDiffers() throws IOException
    {
        change(folder.resolve("edge/hashes.csv"), ",4,28b5", ",4,28b6");

        assertEquals(1, replay(folder.resolve("edge/reuse_id_after_cancel.bin")));

        assertTrue(complaint().contains("hashes.csv: line 1: sha256: expected 28b6"), complaint());
    }

    /** Place in the file, the value to put there, and what must be said of it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0|1|header: magic: must be XCMDSTR1",
        "8|2|header: version: must be 1, found 2",
        "12|128|header: header length: must be 256, found 128",
        "16|32|header: record length: must be 64, found 32",
        "20|-1|header: number of symbols: must be 0 to",
        "24|3001|whole file: length: the counts in the header make it 416384 bytes, found 416320",
        "260|2|symbol 0: type: must be 0, a currency exchange pair, found 2",
        "272|0|symbol 0: baseScaleK: must be at least 1, found 0",
        "280|0|symbol 0: quoteScaleK: must be at least 1, found 0",
        "272|7|symbol 0: baseScaleK: must divide quoteScaleK times a power of ten",
        "268|3762|symbol 0: quoteCurrency: must differ from the base currency, found 3762",
        "192320|5|record 3000: command: must be 1 to 4 or 10 to 13, found 5",
        "192320|513|record 3000: order type: must be 0 GTC, 1 IOC or 4 FOK_BUDGET, found 2",
        "192320|131073|record 3000: side: must be 0 ASK or 1 BID, found 2",
        "192320|50331649|record 3000: phase: must be 0 setup, 1 fill or 2 bench, found 3",
        "192368|1|record 3000: seq: must be the record's number from 0, found 1",
        "192352|0|record 3000: size: must be at least 1, found 0",
    })
    void shouldNameTheFieldAndTheRuleOfABadStream(final int offset, final int value, final String said)
        throws Exception
    {
        assertEquals(192_320, FIRST_PLACE_OF_EXCERPT);
        final Path file = unpack("avalanche-excerpt").resolve("commands.bin");
        put(file, offset, value);

        assertEquals(2, replay(file), printed());

        assertTrue(complaint().startsWith("replay: " + file + ": " + said), complaint());
        assertFalse(printed().contains("result="), printed());
    }

    private static void put(final Path file, final int offset, final int value) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(file);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(offset, value);
        Files.write(file, bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "8|2|header: version: must be 1, found 2",
        "12|5|whole file: length: the count in the header makes it 216 bytes, found 176",
        "16|3|record 0: type: must be 0 to 2, found 3",
        "16|512|record 0: side: must be 0 to 1, found 2",
        "16|131072|record 0: ioc: must be 0 to 1, found 2",
        "20|0|record 0: qty: must be at least 1, found 0",
        "40|0|record 0: price: must be at least 1, found 0",
        // The cancel names another order, so that the first still rests when its id comes again.
        "72|99|record 2: orderId: must not be the id of a resting order, found 1",
    })
    void shouldNameTheFieldAndTheRuleOfABadBook(final int offset, final int value, final String said)
        throws IOException
    {
        final Path file = folder.resolve("edge/reuse_id_after_cancel.bin");
        put(file, offset, value);

        assertEquals(2, replay(file), printed());

        assertTrue(complaint().startsWith("replay: " + file + ": " + said), complaint());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "edge/hashes.csv|no,row|line 1: row: must be file,messages,SHA-256, found no,row",
        "edge/nothing.bin|short|header: magic: must be XCMDSTR1",
        "edge/nothing.tar.xz|no archive|cannot be unpacked: "})
    void shouldNameTheFileThatIsNotWhatItShouldBe(final String name, final String text, final String said)
        throws IOException
    {
        final Path file = folder.resolve(name);
        Files.writeString(file, text);

        assertEquals(2, replay(name.endsWith(".csv") ? folder.resolve("edge/reuse_id_after_cancel.bin") : file));

        assertTrue(complaint().startsWith("replay: " + file + ": " + said), complaint());
    }

    @Test
    void shouldRefuseWhatIsNotThere()
    {
        assertEquals(2, replay(folder.resolve("missing")));
        assertEquals(2, replay(RESOURCES.resolve("../../java/io/lockstep/benchmarks/replay")));

        assertTrue(complaint().contains("missing: must be a file or folder that can be read"), complaint());
        assertTrue(complaint().contains("must hold at least one stream"), complaint());
    }

    @Test
    void shouldHelp()
    {
        assertEquals(0, Replay.execute(new PrintStream(out, true, StandardCharsets.UTF_8), System.err, "--help"));

        assertTrue(printed().contains("Usage: replay") && printed().contains("bad input"), printed());
    }
}
