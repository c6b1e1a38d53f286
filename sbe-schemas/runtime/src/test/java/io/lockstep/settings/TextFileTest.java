package io.lockstep.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TextFileTest
{
    private static final String MARK = "\uFEFF";

    private static List<TextFile.Line> content(final byte[] bytes)
    {
        return TextFile.decode("keys", bytes).content();
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''", "UTF-8, mark", "UTF-16LE, ''", "UTF-16LE, mark", "UTF-16BE, ''", "UTF-16BE, mark"})
    void shouldReadTheSameFromEveryUnicodeEncoding(final String charset, final String mark)
    {
        final String text = (mark.isEmpty() ? "" : MARK) + "# B\u00FCro \uD83D\uDE80\r\n  a=\u00FC\uD83D\uDE80 \r\rb\n";
        assertEquals(
            List.of(new TextFile.Line(2, "a=\u00FC\uD83D\uDE80"), new TextFile.Line(4, "b")),
            content(text.getBytes(Charset.forName(charset))));
    }

    @Test
    void shouldReadFilesThatWereJoinedWithTheirMarks()
    {
        assertEquals(
            List.of(new TextFile.Line(1, "a"), new TextFile.Line(2, "b")),
            content((MARK + "a\n" + MARK + "b").getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "ISO-8859-1", "IBM850"})
    void shouldReadCommentsInAnotherEncodingButNoValues(final String charset)
    {
        final String comment = "# B\u00FCro Gen\u00E8ve\n";
        assertEquals(List.of(new TextFile.Line(2, "a")), content((comment + "a").getBytes(Charset.forName(charset))));

        final byte[] value = (comment + "a\nfolder=B\u00FCro").getBytes(Charset.forName(charset));
        final String message = assertThrows(SettingsException.class, () -> content(value)).getMessage();
        assertEquals("keys, line 3: is not UTF-8. Save the file as UTF-8 (line 1 is in another encoding)", message);
    }

    @Test
    void shouldNotGuessWhatAValueMeansInAFileOfTwoEncodings() throws IOException
    {
        // Both bytes of this letter are letters of their own in Windows-1252.
        final byte[] bytes = "#?\na=\u00FC".getBytes(StandardCharsets.UTF_8);
        assertEquals(1, content(bytes).size());
        bytes[1] = (byte)0xFC;
        assertThrows(SettingsException.class, () -> content(bytes));
    }

    @Test
    void shouldRefuseWhatIsNoText()
    {
        for (final byte[] bytes : new byte[][]{
            {'a', 'b', 0, 0, 1}, {0, 0, 0, 0}, {(byte)0xFF, (byte)0xFE, 'a'}, {'a', 0, 0, (byte)0xD8, 'b', 0}})
        {
            final String message = assertThrows(SettingsException.class, () -> content(bytes)).getMessage();
            assertTrue(message.startsWith("keys: ") && message.endsWith("Save it as UTF-8"), message);
        }
    }

    @Test
    void shouldHaveNoLinesInAnEmptyFile()
    {
        assertEquals(List.of(), content(new byte[0]));
        assertEquals(List.of(), content(MARK.getBytes(StandardCharsets.UTF_16LE)));
    }

    @Test
    void shouldNotReadAFileThatIsTooLargeToBeOne(@TempDir final Path directory) throws IOException
    {
        final Path path = directory.resolve("large");
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            file.setLength(64 * 1024 * 1024 + 1);
        }
        assertTrue(assertThrows(SettingsException.class, () -> TextFile.read(path)).getMessage().contains("64 MiB"));
    }
}
