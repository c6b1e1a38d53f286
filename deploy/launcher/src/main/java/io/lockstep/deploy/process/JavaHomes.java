package io.lockstep.deploy.process;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Locates the {@code java} executable for child processes. Lockstep's own processes use the same executable as the
 * launcher; Cassandra 5.0 needs exactly Java 17. Stateless.
 */
public final class JavaHomes
{
    /** Environment variable with the Java 17 home for Cassandra. */
    public static final String CASSANDRA_JAVA_HOME = "LOCKSTEP_CASSANDRA_JAVA_HOME";
    private static final int CASSANDRA_FEATURE = 17;

    private JavaHomes()
    {
    }

    /** The executable of the running JVM. */
    public static Path ours()
    {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /**
     * Finds a Java 17 executable for Cassandra.
     *
     * @param environment in which {@value #CASSANDRA_JAVA_HOME} and JAVA_HOME are looked up.
     * @throws CommandFailure if there is none.
     */
    public static Path cassandra(final Map<String, String> environment)
    {
        final String named = environment.get(CASSANDRA_JAVA_HOME);
        if (null != named && !named.isBlank())
        {
            if (CASSANDRA_FEATURE != feature(Path.of(named)))
            {
                throw new CommandFailure(CASSANDRA_JAVA_HOME + "=" + named +
                    " is not a Java 17; Cassandra runs on 17 only");
            }
            return Path.of(named, "bin", "java");
        }
        for (final Path home : candidates(environment))
        {
            if (CASSANDRA_FEATURE == feature(home))
            {
                return home.resolve("bin").resolve("java");
            }
        }
        throw new CommandFailure("no Java 17 found for Cassandra, " +
            "which runs on 17 only (the rest runs on 25 or newer): " +
            "install one (Debian: apt-get install openjdk-17-jdk-headless) or set " + CASSANDRA_JAVA_HOME);
    }

    private static List<Path> candidates(final Map<String, String> environment)
    {
        final List<Path> homes = new ArrayList<>();
        final String javaHome = environment.get("JAVA_HOME");
        if (null != javaHome && !javaHome.isBlank())
        {
            homes.add(Path.of(javaHome));
        }
        homes.add(Path.of(System.getProperty("java.home")));
        addChildren(homes, Path.of("/usr/lib/jvm"));
        addChildren(homes, Path.of("/usr/java"));
        addChildren(homes, Path.of("/opt"));
        addChildren(homes, Path.of("/opt/java"));
        addChildren(homes, Path.of(System.getProperty("user.home"), ".jdks"));
        addChildren(homes, Path.of(System.getProperty("user.home"), ".sdkman", "candidates", "java"));
        return homes;
    }

    private static void addChildren(final List<Path> homes, final Path folder)
    {
        if (Files.isDirectory(folder))
        {
            homes.addAll(UncheckedIo.list(folder));
        }
    }

    /**
     * The feature version from a Java home's {@code release} file, such as 17; 0 if the directory is not a Java home.
     */
    static int feature(final Path home)
    {
        final Path release = home.resolve("release");
        if (!Files.isExecutable(home.resolve("bin").resolve("java")) || !Files.isReadable(release))
        {
            return 0;
        }
        final Properties properties = new Properties();
        try (var reader = Files.newBufferedReader(release))
        {
            properties.load(reader);
        }
        catch (final IOException ex)
        {
            return 0;
        }
        final String version = properties.getProperty("JAVA_VERSION", "0").replace("\"", "");
        final String first = version.split("[.+-]")[0];
        return first.chars().allMatch(Character::isDigit) && !first.isEmpty() ? Integer.parseInt(first) : 0;
    }
}
