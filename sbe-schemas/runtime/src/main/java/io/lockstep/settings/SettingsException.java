package io.lockstep.settings;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** An invalid configuration, key file or argument. The message names the key and the rule, and any file and line. */
public final class SettingsException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1L;

    public SettingsException(final String message)
    {
        super(message);
    }

    public static SettingsException unreadable(final Path file, final IOException cause)
    {
        final SettingsException exception = new SettingsException(file + ": cannot be read: " + reason(file, cause));
        exception.initCause(cause);
        return exception;
    }

    /** Why a file could not be used, without the name of an exception's class. */
    public static String reason(final Path file, final IOException cause)
    {
        if (cause instanceof NoSuchFileException)
        {
            return "there is no such file";
        }
        if (cause instanceof AccessDeniedException)
        {
            return "permission denied";
        }
        if (cause instanceof FileAlreadyExistsException)
        {
            return "it exists already";
        }
        if (Files.isDirectory(file))
        {
            return "it is a folder";
        }
        return cause instanceof FileSystemException failure && null != failure.getReason() ?
            failure.getReason() : cause.getMessage();
    }
}
