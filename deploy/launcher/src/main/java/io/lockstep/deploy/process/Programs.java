package io.lockstep.deploy.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Looks up optional system programs on the PATH. Stateless. */
public final class Programs
{
    private Programs()
    {
    }

    public static boolean has(final String name)
    {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch((directory) -> !directory.isEmpty() && Files.isExecutable(Path.of(directory, name)));
    }
}
