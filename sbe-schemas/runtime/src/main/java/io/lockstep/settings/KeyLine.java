package io.lockstep.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The credentials in a key file, which has one line {@code name:secret}. Empty lines and lines that begin with
 * {@code #} are ignored.
 */
public record KeyLine(String name, String secret)
{
    /**
     * Reads a key file.
     *
     * @throws SettingsException unless the file has exactly one key; the message never contains the secret.
     */
    public static KeyLine read(final Path file) throws IOException
    {
        final List<TextFile.Line> lines = TextFile.read(file).content();
        if (1 != lines.size())
        {
            throw new SettingsException(file + ": must hold one line <name>:<secret>, not " + lines.size());
        }
        final String line = ValueSanitizer.unquoted(ValueSanitizer.trimmed(lines.get(0).text()));
        final int colon = line.indexOf(':');
        final String secret = ValueSanitizer.unquoted(ValueSanitizer.trimmed(line.substring(colon + 1)));
        if (colon < 1 || secret.isEmpty())
        {
            throw new SettingsException(file + ": must hold one line <name>:<secret>, with a colon between the two");
        }
        if (!ValueSanitizer.withoutComment(secret).equals(secret))
        {
            throw new SettingsException(file + ": has a comment after the secret; put it on its own line");
        }
        return new KeyLine(ValueSanitizer.trimmed(line.substring(0, colon)), secret);
    }

    @Override
    public String toString()
    {
        return "KeyLine{" + name + '}';
    }
}
