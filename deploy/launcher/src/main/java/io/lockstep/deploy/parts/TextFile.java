package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/**
 * Writes rendered configuration. Stateless; any thread.
 */
final class TextFile
{
    private static final char LAST_ASCII = 0x7f;

    private TextFile()
    {
    }

    /**
     * Write Java properties, followed by those of a user. Of a key that is there twice the last value counts.
     *
     * @param file to write.
     * @param text with one key a line.
     * @param own  properties of the user, as they are; need not exist.
     */
    static void writeProperties(final Path file, final String text, final Path own)
    {
        writeProperties(file, text);
        if (Files.exists(own))
        {
            try
            {
                Files.write(file, Files.readAllBytes(own), StandardOpenOption.APPEND);
            }
            catch (final IOException ex)
            {
                throw new CommandFailure("cannot read " + own + ": " + ex.getMessage(), ex);
            }
        }
    }

    /**
     * Write Java properties. Letters beyond ASCII are escaped, because Kafka reads its file in another code page than
     * we do. So are backslashes and {@code #}: here they belong to a folder's name, and our own processes take a blank
     * with {@code #} for a comment that somebody wrote behind a value.
     *
     * @param file to write.
     * @param text with one key a line.
     */
    static void writeProperties(final Path file, final String text)
    {
        write(file, escape(text));
    }

    /** The same for properties with passwords, which only their owner may read. */
    static void writeSecretProperties(final Path file, final String text)
    {
        DirectoryTree.delete(file);
        SecretFile.create(file, escape(text));
    }

    private static String escape(final String text)
    {
        final StringBuilder escaped = new StringBuilder();
        for (final char each : text.toCharArray())
        {
            if ('\\' == each || '#' == each)
            {
                escaped.append('\\').append(each);
            }
            else if (LAST_ASCII < each)
            {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", (int)each));
            }
            else
            {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }

    static void write(final Path file, final String text)
    {
        try
        {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
