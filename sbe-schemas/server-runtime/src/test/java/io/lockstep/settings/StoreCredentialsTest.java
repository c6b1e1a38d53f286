package io.lockstep.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

class StoreCredentialsTest
{
    @TempDir
    private Path directory;

    private StoreCredentials access(final String... lines) throws IOException
    {
        final Properties properties = new Properties();
        for (final String line : lines)
        {
            final String[] keyAndValue = line.split("=", 2);
            properties.setProperty(keyAndValue[0], keyAndValue[0].endsWith(".file") ?
                Files.writeString(directory.resolve(keyAndValue[0]), keyAndValue[1]).toString() : keyAndValue[1]);
        }
        final Settings settings = new Settings();
        final StoreCredentials.Keys keys = new StoreCredentials.Keys(settings, "cql");
        return keys.of(settings.of(properties));
    }

    @Test
    void shouldBeOpenUnlessToldOtherwise() throws IOException
    {
        assertNull(access().login());
        assertNull(access().sslContext());
    }

    @Test
    void shouldTakeAPasswordThatWasReplaced() throws IOException
    {
        final StoreCredentials access = access("cql.key.file=bridge:old");
        Files.writeString(directory.resolve("cql.key.file"), "bridge:new\n");
        assertEquals("new", access.login().secret());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "cql.key.file=secret | cql.key.file: DIR/cql.key.file: must hold one line <name>:<secret>, with a colon " +
            "between the two",
        "cql.tls=on;cql.tls.ca.file=secret | cql.tls.ca.file: must hold PEM certificates, and there is none in " +
            "DIR/cql.tls.ca.file",
        "cql.tls.ca.file=secret | cql.tls.ca.file: has no effect while cql.tls is off",
        "cql.tls=on;cql.tls.certificate.file=secret | cql.tls.key.file: must be given with cql.tls.certificate.file",
        "cql.tls=maybe | cql.tls: must be one of off, on, not maybe"})
    void shouldNameTheKeyAndNeverTheSecret(final String lines, final String message)
    {
        assertEquals(message.replace("DIR", directory.toString()),
            assertThrows(SettingsException.class, () -> access(lines.split(";"))).getMessage());
    }
}
