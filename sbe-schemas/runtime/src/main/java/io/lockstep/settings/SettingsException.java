package io.lockstep.settings;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** An invalid configuration or key file. The message names the key, the rule, the file and the line. */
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

    private static String reason(final Path file, final IOException cause)
    {
        if (cause instanceof NoSuchFileException)
        {
            return "there is no such file";
        }
        if (cause instanceof AccessDeniedException)
        {
            return "permission denied";
        }
        return Files.isDirectory(file) ? "it is a folder" : cause.getMessage();
    }
}
