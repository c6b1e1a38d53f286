package io.lockstep.restore.testing;

import org.tukaani.xz.XZInputStream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Unpacks with the tar program, which keeps recordings sparse. Java decompresses, because a host may lack xz. */
public final class TarExtractor
{
    private TarExtractor()
    {
    }

    /** Unpacks a .tar.gz or .tar.xz into a folder, and returns that folder. */
    public static Path extract(final Path archive, final Path dir) throws IOException
    {
        Files.createDirectories(dir);
        final Process tar = new ProcessBuilder("tar", "-xf", "-").directory(dir.toFile())
            .inheritIO().redirectInput(ProcessBuilder.Redirect.PIPE).start();
        try (OutputStream out = tar.getOutputStream();
            InputStream file = new BufferedInputStream(Files.newInputStream(archive));
            InputStream in = archive.toString().endsWith(".xz") ? new XZInputStream(file) : new GZIPInputStream(file))
        {
            in.transferTo(out);
        }
        try
        {
            if (0 != tar.waitFor())
            {
                throw new IOException("tar ended with " + tar.exitValue() + ": " + archive);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("while tar unpacked " + archive);
        }
        return dir;
    }
}
