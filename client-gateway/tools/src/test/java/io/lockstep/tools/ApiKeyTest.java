package io.lockstep.tools;

import io.lockstep.settings.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ApiKeyTest
{
    @TempDir
    Path dir;

    @Test
    void shouldReadTheFileThatItWrote()
    {
        final ApiKey key = new ApiKey("abc", "def");
        key.write(dir.resolve("one.key"));

        assertEquals(key, ApiKey.read(dir.resolve("one.key")));
        assertFalse(key.toString().contains("def"), "no secret in a message");
    }

    @Test
    void shouldRejectAMissingOrMalformedFile() throws IOException
    {
        final Path two = Files.writeString(dir.resolve("two.key"), "a:b\nc:d\n");

        assertThrows(SettingsException.class, () -> ApiKey.read(two));
        assertThrows(SettingsException.class, () -> ApiKey.read(dir.resolve("missing.key")));
    }
}
