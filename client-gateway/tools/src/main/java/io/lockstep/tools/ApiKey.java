package io.lockstep.tools;

import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.KeyLine;
import io.lockstep.settings.SettingsException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * An HMAC API key of the gateway. Its file has one line, {@code name:secret}. Immutable.
 *
 * @param name sent with each request, in the header X-MBX-APIKEY.
 */
public record ApiKey(String name, String secret)
{
    /**
     * Reads a key file.
     *
     * @throws SettingsException if the file is unreadable or malformed. The message never contains the secret.
     */
    public static ApiKey read(final Path file)
    {
        try
        {
            final KeyLine line = KeyLine.read(file);
            return new ApiKey(line.name(), line.secret());
        }
        catch (final IOException ex)
        {
            throw SettingsException.unreadable(file, ex);
        }
    }

    /** Creates or replaces a key file atomically, readable only by its owner. */
    public void write(final Path file)
    {
        DurableFiles.writeSecret(file, (name + ":" + secret + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secret. */
    @Override
    public String toString()
    {
        return "ApiKey{name=" + name + '}';
    }
}
