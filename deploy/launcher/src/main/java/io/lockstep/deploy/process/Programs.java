package io.lockstep.deploy.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** Looks up optional system programs on the PATH. Stateless. */
public final class Programs
{
    private Programs()
    {
    }

    public static boolean has(final String name)
    {
        final String path = System.getenv("PATH");
        if (null == path)
        {
            return false;
        }
        for (final String directory : path.split(File.pathSeparator))
        {
            if (!directory.isEmpty() && Files.isExecutable(Path.of(directory, name)))
            {
                return true;
            }
        }
        return false;
    }
}
