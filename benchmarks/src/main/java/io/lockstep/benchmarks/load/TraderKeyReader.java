package io.lockstep.benchmarks.load;

import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.TextFile;
import io.lockstep.tools.ApiKey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Reads the gateway's API key file, so that a load can reuse the keys of an earlier run. */
final class TraderKeyReader
{
    private static final String PREFIX = "key.";
    private static final String SECRET = ".secret";

    private TraderKeyReader()
    {
    }

    /** Returns one key with the permission TRADE per account, by account id. */
    static Map<Long, ApiKey> read(final Path file)
    {
        final Properties properties = new Properties();
        try
        {
            PropertiesParser.parse(TextFile.read(file))
                .forEach((entry) -> properties.setProperty(entry.key(), entry.value()));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("API keys file cannot be read: " + file, ex);
        }
        final Map<Long, ApiKey> traders = new HashMap<>();
        for (final String name : properties.stringPropertyNames())
        {
            if (name.startsWith(PREFIX) && name.endsWith(SECRET))
            {
                final String key = name.substring(PREFIX.length(), name.length() - SECRET.length());
                final long accountId = Long.parseLong(properties.getProperty(PREFIX + key + ".account", "0").trim());
                if (accountId > 0 && properties.getProperty(PREFIX + key + ".permissions", "").contains("TRADE"))
                {
                    traders.put(accountId, new ApiKey(key, properties.getProperty(name).trim()));
                }
            }
        }
        return traders;
    }
}
