package io.lockstep.tools;

import io.lockstep.settings.KeyLine;
import io.lockstep.settings.SettingsException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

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
        final FileAttribute<?>[] ownerOnly =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix") ?
            new FileAttribute<?>[]{
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))} :
            new FileAttribute<?>[0];
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try
        {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(unfinished);
            Files.createFile(unfinished, ownerOnly);
            Files.writeString(unfinished, name + ":" + secret + "\n");
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot write the API key to " + file, ex);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString()
    {
        return "ApiKey{name=" + name + '}';
    }
}
