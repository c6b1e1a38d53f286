package io.lockstep.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class PropertiesParserTest
{
    private static final String[] PIECES = {
        "a", "b", "=", ":", " ", "\t", "\f", "\\", "\\", "\n", "\r", "\r\n", "#", "!", "\\u0061", "\u00FC"};

    private static List<PropertiesParser.Entry> parse(final String text)
    {
        return PropertiesParser.parse(TextFile.decode("f", text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldReadWhatPropertiesRead() throws IOException
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++)
        {
            final StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(16); length > 0; length--)
            {
                text.append(PIECES[random.nextInt(PIECES.length)]);
            }
            final Properties expected = new Properties();
            expected.load(new StringReader(text.toString()));
            expected.replaceAll((key, value) -> value.toString().strip());
            // No process takes an empty key.
            expected.remove("");
            final Properties actual = new Properties();
            parse(text.toString()).forEach((entry) -> actual.setProperty(entry.key(), entry.value()));
            actual.remove("");
            assertEquals(expected, actual, () -> "seed " + seed + ", text " + ValueSanitizer.shown(text.toString()));
            expected.remove("a");
            actual.clear();
            parse(PropertiesParser.without(text.toString(), "a"::equals))
                .forEach((entry) -> actual.setProperty(entry.key(), entry.value()));
            actual.remove("");
            assertEquals(expected, actual,
                () -> "seed " + seed + ", without a: " + ValueSanitizer.shown(text.toString()));
        }
    }

    @Test
    void shouldTakeOutOneEntryAndLeaveTheRestAsItWas()
    {
        assertEquals(
            "# a=1\r\n\r\n b : 2\n  # end",
            PropertiesParser.without("# a=1\r\na=1\\\r\n2\r\n\r\n b : 2\na 3\n  # end", "a"::equals));
    }

    @Test
    void shouldSayWhereAnEntryBegins()
    {
        assertEquals(
            List.of(
                new PropertiesParser.Entry("a", "12", "f, line 3", false),
                new PropertiesParser.Entry("b", "x  # y", "f, line 6", true),
                new PropertiesParser.Entry("b", "x  # y", "f, line 7", false)),
            parse("# c \\\r\n\r\na = 1\\\r\n   2\r\n! c\r\nb:x  # y\r\nb x  \\# y\r\n"));
    }

    @Test
    void shouldExplainABrokenEscape()
    {
        assertEquals(
            "f, line 2: \\u needs four hexadecimal digits; write \\\\ for a backslash",
            assertThrows(SettingsException.class, () -> parse("a=1\nb=C:\\users")).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " a b ", "C:\\users\\", "a #b", "#", "!=:", "\t\r\n\f", "\u00FC"})
    void shouldReadBackWhatItEscapes(final String value) throws IOException
    {
        final String line = "a=" + PropertiesParser.escape(value);
        final Properties properties = new Properties();
        properties.load(new StringReader(line));
        assertEquals(value, properties.getProperty("a"));
        assertEquals(value.strip(), parse(line).get(0).value());
        assertEquals(false, parse(line).get(0).isRemarked());
    }
}
