package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.SettingsException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Checks the outline of a Debian package, so that a wrong or cut file fails before any host has it. Stateless. */
final class DebCheck
{
    /** A package is an ar archive, in which each member follows a header with its name and size. */
    private static final String MAGIC = "!<arch>\n";
    private static final int HEADER_BYTES = 60;
    private static final Pattern HEADER = Pattern.compile("(.{16}).{32}(\\d{1,10}) *`\n");
    private static final int MAX_CONTROL_BYTES = 1 << 20;
    private static final Pattern VERSION = Pattern.compile("(?m)^Version: (\\d[\\w.+~-]*)$");

    private DebCheck()
    {
    }

    /** Returns the release that the package states. */
    static Release requireComplete(final Path file)
    {
        try (InputStream in = Files.newInputStream(file))
        {
            final byte[] control = controlIfComplete(in);
            if (null == control)
            {
                throw new UsageFailure("--package: " + file + " is not a complete Debian package; name " +
                    "lockstep_VERSION_all.deb, or copy it again");
            }
            return releaseOf(control, file);
        }
        catch (final IOException ex)
        {
            throw new UsageFailure("--package: " + SettingsException.unreadable(file, ex).getMessage(), ex);
        }
    }

    /** Returns the compressed archive of the control files, or null. */
    private static byte[] controlIfComplete(final InputStream in) throws IOException
    {
        if (!MAGIC.equals(read(in, MAGIC.length())))
        {
            return null;
        }
        byte[] control = new byte[0];
        for (boolean isFirst = true; ; isFirst = false)
        {
            final Matcher header = HEADER.matcher(read(in, HEADER_BYTES));
            if (!header.matches() || isFirst != header.group(1).startsWith("debian-binary"))
            {
                return null;
            }
            final long sizeBytes = Long.parseLong(header.group(2));
            try
            {
                if (header.group(1).startsWith("control.tar") && sizeBytes <= MAX_CONTROL_BYTES)
                {
                    control = in.readNBytes((int)sizeBytes);
                }
                else
                {
                    in.skipNBytes(sizeBytes);
                }
            }
            catch (final EOFException ex)
            {
                return null;
            }
            if (header.group(1).startsWith("data.tar"))
            {
                return control;
            }
            // Headers start at even offsets.
            read(in, (int)(sizeBytes % 2));
        }
    }

    private static Release releaseOf(final byte[] control, final Path file)
    {
        String text;
        try (InputStream tar = new GZIPInputStream(new ByteArrayInputStream(control)))
        {
            text = read(tar, MAX_CONTROL_BYTES);
        }
        catch (final IOException ex)
        {
            // The build uses gzip. A package that was repacked may have a compression that Java lacks.
            text = HostSystem.LOCAL.run("dpkg-deb", "--field", file.toAbsolutePath().toString()).output();
        }
        final Matcher version = VERSION.matcher(text);
        return version.find() ? new Release(version.group(1)) : Release.UNKNOWN;
    }

    private static String read(final InputStream in, final int bytes) throws IOException
    {
        return new String(in.readNBytes(bytes), ISO_8859_1);
    }
}
