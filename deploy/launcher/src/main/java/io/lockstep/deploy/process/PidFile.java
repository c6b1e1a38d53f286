package io.lockstep.deploy.process;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Records a started process by pid and {@link ProcessIdentity}. A reused pid is never reported as live, so an unrelated
 * process is never signalled. The instance lock ensures a single writer.
 */
public final class PidFile
{
    private final Path path;

    public PidFile(final Path path)
    {
        this.path = path;
    }

    public void write(final long pid)
    {
        final String identity = ProcessIdentity.of(pid).orElse("gone");
        DurableFiles.writeWithoutFsync(path, (pid + "\n" + identity + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The pid, if the recorded process is still running and the pid has not been reused. */
    public OptionalLong livePid()
    {
        try
        {
            final List<String> lines = Files.readAllLines(path);
            if (lines.size() < 2)
            {
                return OptionalLong.empty();
            }
            final long pid = Long.parseLong(lines.get(0).trim());
            final boolean same = ProcessIdentity.of(pid).filter(lines.get(1).trim()::equals).isPresent();
            return same ? OptionalLong.of(pid) : OptionalLong.empty();
        }
        catch (final NoSuchFileException | NumberFormatException ex)
        {
            return OptionalLong.empty();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Whether the file exists, even if the process has died. */
    public boolean exists()
    {
        return Files.exists(path);
    }

    public void delete()
    {
        UncheckedIo.run(() -> Files.deleteIfExists(path));
    }
}
