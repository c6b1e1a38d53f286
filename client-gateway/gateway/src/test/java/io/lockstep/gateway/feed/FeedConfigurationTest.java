package io.lockstep.gateway.feed;

import io.lockstep.metrics.testing.Scraped;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.testing.ConfigurationPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FeedConfigurationTest
{
    @Test
    void shouldBeInTheManual() throws IOException
    {
        ConfigurationPage.assertShows("feed", FeedConfiguration.KEYS);
        Scraped.assertOnPage("feed", FeedMetrics.LIST);
    }

    @ParameterizedTest
    @CsvSource({"feed.port, 65535", "cluster.archives, 'a:1,b:1'", "websocket.tls.key.file, KEY"})
    void shouldNameTheKeyOfABadValue(final String key, final String value, @TempDir final Path folder)
        throws IOException
    {
        final String file = Files.createFile(folder.resolve("key")).toString();
        final Properties properties = new Properties();
        properties.putAll(Map.of(
            "cluster.ingress", "0=a:2", "cluster.archives", "a:1", "cluster.key.file", file, "data.dir", "data"));
        properties.setProperty(key, value.replace("KEY", file));

        final String message =
            assertThrows(SettingsException.class, () -> new FeedConfiguration(properties)).getMessage();

        assertTrue(message.startsWith(key + ":"), message);
    }
}
