package io.lockstep.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds a Java 17: the only Java that Cassandra runs on, and the oldest that the client runs on. */
public final class Java17Locator
{
    private Java17Locator()
    {
    }

    /** @return null if there is none. */
    public static Path home()
    {
        final List<Path> homes = new ArrayList<>();
        if (null != System.getenv("CASSANDRA_JAVA_HOME"))
        {
            homes.add(Path.of(System.getenv("CASSANDRA_JAVA_HOME")));
        }
        try (Stream<Path> siblings = Files.list(Path.of("/usr/lib/jvm")))
        {
            siblings.sorted().forEach(homes::add);
        }
        catch (final IOException ignore)
        {
            // No such folder on this system: the other candidates remain.
        }
        return homes.stream().filter(Java17Locator::isJava17).findFirst().orElse(null);
    }

    private static boolean isJava17(final Path home)
    {
        try
        {
            return Files.isExecutable(home.resolve("bin/java")) &&
                Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"17");
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
