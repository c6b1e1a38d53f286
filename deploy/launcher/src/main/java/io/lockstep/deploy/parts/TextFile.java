package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/** Writes rendered configuration files. Stateless. */
public final class TextFile
{
    private static final char LAST_ASCII = 0x7f;

    private TextFile()
    {
    }

    /**
     * Writes a properties file and appends the user's overrides verbatim. A key that they set is left out.
     *
     * @param own the user's overrides; need not exist.
     */
    static void writeProperties(final Path file, final String text, final Path own)
    {
        final byte[] overrides;
        try
        {
            overrides = Files.exists(own) ? Files.readAllBytes(own) : new byte[0];
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read " + own + ": " + ex.getMessage(), ex);
        }
        final var decoded = io.lockstep.settings.TextFile.decode(own.toString(), overrides);
        final String ownText = decoded.text();
        // Convert UTF-16 to UTF-8, because it cannot be appended to ASCII. Other bytes are kept, so that the process
        // can report a line in an unknown encoding.
        final byte[] appended =
            StandardCharsets.UTF_8 == decoded.charset() ? overrides : ownText.getBytes(StandardCharsets.UTF_8);
        write(file, PropertiesParser.without(
            escape(text), (key) -> PropertiesParser.without(ownText, key::equals).length() < ownText.length()));
        UncheckedIo.run(() -> Files.write(file, appended, StandardOpenOption.APPEND));
    }

    /**
     * Writes a properties file, escaping characters that may occur in paths. Non-ASCII characters are escaped because
     * Kafka reads its file in a different charset. Backslashes and {@code #} are escaped too: our settings parser
     * treats a space followed by {@code #} as a trailing comment.
     */
    static void writeProperties(final Path file, final String text)
    {
        write(file, escape(text));
    }

    /** Writes a properties file that contains passwords, readable only by its owner. */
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

    /** Creates the folder too. */
    public static void write(final Path file, final String text)
    {
        UncheckedIo.run(() ->
        {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        });
    }
}
