package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file in which an instance remembers the folder of its event archive. Deleting the instance keeps the folder. */
public record EventArchiveLink(Instance instance)
{
    static final String FILE = "event-archive.path";

    /** Returns the folder, or null if the instance has no archive. */
    public Path folder()
    {
        final Path file = instance.dir().resolve(FILE);
        return UncheckedIo.get(() -> Files.exists(file) ? Path.of(Files.readString(file)) : null);
    }

    /** Returns the line for the configuration of a node, a gateway or a bridge; empty without an archive. */
    public String setting()
    {
        final Path folder = folder();
        return null == folder ? "" : "events.archive.dir=" + folder + "\n";
    }

    /** Makes the folder an archive, if it is none yet, and uses it from the next start of each process. */
    public void set(final Path folder)
    {
        try
        {
            Files.createDirectories(folder);
            if (!Files.exists(folder.resolve(EventArchive.MARKER)))
            {
                Files.createFile(folder.resolve(EventArchive.MARKER));
            }
            DurableFiles.write(instance.dir().resolve(FILE), folder.toString());
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("--event-archive: cannot use " + folder + ": " + ex, ex);
        }
    }
}
