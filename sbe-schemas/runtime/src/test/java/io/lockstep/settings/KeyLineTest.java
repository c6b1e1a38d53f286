package io.lockstep.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyLineTest
{
    @TempDir
    private Path directory;

    private KeyLine read(final byte[] bytes) throws IOException
    {
        return KeyLine.read(Files.write(directory.resolve("key"), bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "a:s+/=\n", "\uFEFFa:s+/=", "# B\u00FCro\r\n\r\na:s+/= \r\n", "\"a:s+/=\"", "a:'s+/='", " a : s+/=\u00A0"})
    void shouldReadTheKeyHoweverItWasSaved(final String text) throws IOException
    {
        assertEquals(new KeyLine("a", "s+/="), read(text.getBytes(StandardCharsets.UTF_8)));
        assertEquals(new KeyLine("a", "s+/="), read(text.getBytes(StandardCharsets.UTF_16LE)));
        if (!text.matches("(?s).*[\uFEFF\u00A0].*"))
        {
            assertEquals(new KeyLine("a", "s+/="), read(text.getBytes(StandardCharsets.ISO_8859_1)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# a:secret", "secret", ":secret", "a:", "a:\"\"", "a:secret\nb:secret",
        "a:secret # b"})
    void shouldNameTheFileButNeverTheSecret(final String text)
    {
        final String message = assertThrows(
            SettingsException.class, () -> read(text.getBytes(StandardCharsets.UTF_8))).getMessage();
        assertTrue(message.startsWith(directory.resolve("key") + ": "), message);
        assertFalse(message.replace("<secret>", "").contains(":secret"), message);
    }

    @Test
    void shouldNotPrintTheSecret()
    {
        assertEquals("KeyLine{a}", new KeyLine("a", "s").toString());
    }
}
