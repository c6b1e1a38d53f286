package io.lockstep.settings;

import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Any file is read as the JDK reads it, or rejected with a {@link SettingsException} that names the file. */
class SettingsFuzzTest
{
    private static final String FILE = "fuzz.properties";
    private static final String SAMPLE = """
        # comment \\
        port = 3001
        HOSTS: a.example, 10.0.0.1
        endpoints "a:1,[::1]:2"  # remark
        members=0=a:1,\\
           1=b:2
        unit=Seconds
        folder=/no/such\\#folder
        former.port=7
        """;
    private static final String[] TOKENS = {
        "\\", "\\u", "\\u0041", "\\u0000", "\\ud800", "\n", "\r\n", "=", ":", " ", "#", " #", "!", "\"", "'", ",", ",a",
        ",a:1", "\uFEFF", "\u00A0", "\u200B", "\u201C", "\u0661", "65536", "-1", "9223372036854775808", "port=", "x\n"};

    private final Settings settings = new Settings();
    private final Setting<Long> port = settings.add("port", Rule.number(1, 65_535, ""), "1", "");
    private final AtomicInteger accepted = new AtomicInteger();
    @TempDir
    private Path directory;

    SettingsFuzzTest()
    {
        settings.addOptional("hosts", Rule.hosts(), "none", "");
        settings.addOptional("endpoints", Rule.endpoints(), "none", "");
        settings.addOptional("members", Rule.members(), "none", "");
        settings.addOptional("unit", Rule.choice(TimeUnit.class), "none", "");
        settings.addOptional("folder", Rule.path(), "none", "");
        settings.addFormerName("former.port", port);
    }

    private static Fuzzer fuzzer(final String name, final String sample)
    {
        return new Fuzzer(name).samples(sample).tokens(TOKENS).maxInputBytes(8_192)
            .samples(List.of(sample.getBytes(StandardCharsets.UTF_16), sample.getBytes(StandardCharsets.UTF_16LE)))
            // An entry with an escape can have three bytes, and Properties.load allocates 18 KB for it.
            .maxAllocation(256 * 1024, 8_192);
    }

    /** Null for the documented error. */
    private <T> T orRejected(final Callable<T> parser) throws Exception
    {
        try
        {
            final T result = parser.call();
            accepted.incrementAndGet();
            return result;
        }
        catch (final SettingsException ex)
        {
            assertTrue(ex.getMessage().contains(FILE), ex.getMessage());
            return null;
        }
    }

    private SettingValues read(final byte[] bytes)
    {
        return new SettingValues(settings, PropertiesParser.parse(TextFile.decode(FILE, bytes)), FILE);
    }

    @Test
    void shouldSplitEntriesAsTheJdkDoes()
    {
        fuzzer("properties", SAMPLE).run(
            10_000, (bytes) ->
                orRejected(() -> PropertiesParser.parse(TextFile.decode(FILE, bytes))), (bytes, entries) ->
            {
                if (null != entries)
                {
                    final Properties actual = new Properties();
                    entries.forEach((entry) -> actual.setProperty(entry.key(), entry.value()));
                    actual.remove("");
                    assertEquals(readByJdk(bytes), actual);
                }
            });
        assertTrue(accepted.get() > 1_000, accepted + " files were accepted");
    }

    private static Properties readByJdk(final byte[] bytes) throws IOException
    {
        final Properties properties = new Properties();
        properties.load(new StringReader(
            new String(bytes, TextFile.decode(FILE, bytes).charset()).replaceAll("(\\A|[\r\n])\uFEFF", "$1")));
        properties.replaceAll((key, value) -> value.toString().strip());
        properties.remove("");
        return properties;
    }

    @Test
    void shouldKeepValuesInRangeAndReadBackWhatItPrints()
    {
        fuzzer("settings", SAMPLE).run(10_000, (bytes) -> orRejected(() -> read(bytes)), (bytes, values) ->
        {
            if (null != values)
            {
                assertTrue(values.get(port) >= 1 && values.get(port) <= 65_535);
                assertEquals(values.describe(), read(values.describe().getBytes(StandardCharsets.UTF_8)).describe());
            }
        });
        assertTrue(accepted.get() > 200, accepted + " files were accepted");
    }

    @Test
    void shouldTakeNameAndSecretFromAKeyFileWithoutShowingTheSecret()
    {
        final Path file = directory.resolve(FILE);
        fuzzer("key line", "# comment\r\n\"name:Zq7secret\"\n").run(3_000, (bytes) ->
        {
            try
            {
                return KeyLine.read(Files.write(file, bytes));
            }
            catch (final SettingsException ex)
            {
                return ex;
            }
        }, (bytes, result) ->
        {
            if (result instanceof KeyLine key)
            {
                accepted.incrementAndGet();
                final String text = new String(bytes, TextFile.decode(FILE, bytes).charset());
                assertTrue(text.contains(key.name()) && text.contains(key.secret()), key.toString());
                assertFalse(key.name().isEmpty() || key.secret().isEmpty() || key.name().contains(":"));
            }
            else
            {
                assertFalse(result.toString().contains("Zq7"), result.toString());
            }
        });
        assertTrue(accepted.get() > 300, accepted + " files were accepted");
    }

    /** A backtracking pattern needs hours for these, or overflows the stack. */
    @ParameterizedTest
    @ValueSource(strings = {" ", "\t", "\u00A0", "\u200B", ",a", ",a:1", "a:", "#", "\\\n", "\""})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("system")
    void shouldJudgeALongValueInLinearTime(final String unit) throws Exception
    {
        final String value = "x" + unit.repeat(500_000) + "y";
        for (final String key : List.of("port", "hosts", "endpoints", "folder"))
        {
            orRejected(() -> read((key + '=' + value).getBytes(StandardCharsets.UTF_8)));
        }
    }
}
