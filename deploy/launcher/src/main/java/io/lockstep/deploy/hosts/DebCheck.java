package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.SettingsException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Checks the outline of a Debian package, so that a wrong or cut file fails before any host has it. Stateless. */
final class DebCheck
{
    /** A package is an ar archive, in which each member follows a header with its name and size. */
    private static final String MAGIC = "!<arch>\n";
    private static final int HEADER_BYTES = 60;
    private static final Pattern HEADER = Pattern.compile("(.{16}).{32}(\\d{1,10}) *`\n");

    private DebCheck()
    {
    }

    static void requireComplete(final Path file)
    {
        try (InputStream in = Files.newInputStream(file))
        {
            if (!isComplete(in))
            {
                throw new UsageFailure("--package: " + file + " is not a complete Debian package; name " +
                    "lockstep_VERSION_all.deb, or copy it again");
            }
        }
        catch (final IOException ex)
        {
            throw new UsageFailure("--package: " + SettingsException.unreadable(file, ex).getMessage(), ex);
        }
    }

    private static boolean isComplete(final InputStream in) throws IOException
    {
        if (!MAGIC.equals(read(in, MAGIC.length())))
        {
            return false;
        }
        for (boolean isFirst = true; ; isFirst = false)
        {
            final Matcher header = HEADER.matcher(read(in, HEADER_BYTES));
            if (!header.matches() || isFirst != header.group(1).startsWith("debian-binary"))
            {
                return false;
            }
            final long sizeBytes = Long.parseLong(header.group(2));
            try
            {
                in.skipNBytes(sizeBytes);
            }
            catch (final EOFException ex)
            {
                return false;
            }
            if (header.group(1).startsWith("data.tar"))
            {
                return true;
            }
            // Headers start at even offsets.
            read(in, (int)(sizeBytes % 2));
        }
    }

    private static String read(final InputStream in, final int bytes) throws IOException
    {
        return new String(in.readNBytes(bytes), ISO_8859_1);
    }
}
