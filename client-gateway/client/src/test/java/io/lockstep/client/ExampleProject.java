package io.lockstep.client;

import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The example project, built as a user's: in a folder of its own, from a Maven repository that holds what
 * {@code mvn install} puts there. Everything else comes from the files that this build has used, not from the network.
 */
final class ExampleProject
{
    /** What Java must be started with. */
    static final List<String> OPTIONS = List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED");

    private static final String VERSION = System.getProperty("project.version");
    private static final Path SOURCES = Path.of("..", "example");
    private static final Path WORK = Path.of("target", "example").toAbsolutePath();
    private static final Path REPOSITORY = WORK.resolve("repository");
    private static final Path PROJECT = WORK.resolve("a project");

    private ExampleProject()
    {
    }

    static void build() throws IOException, InterruptedException
    {
        IoUtil.delete(WORK.toFile(), true);
        Files.createDirectories(REPOSITORY);
        install("lockstep", Path.of("..", ".."), false);
        install("client-gateway", Path.of(".."), false);
        install("sbe-schemas", Path.of("..", "..", "sbe-schemas"), true);
        install("runtime", Path.of("..", "..", "sbe-schemas", "runtime"), true);
        install("client", Path.of(""), true);
        copy(SOURCES.resolve("pom.xml"), PROJECT.resolve("pom.xml"));
        try (Stream<Path> files = Files.walk(SOURCES.resolve("src")))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                copy(file, PROJECT.resolve(SOURCES.relativize(file).toString()));
            }
        }

        final Path settings = Files.writeString(WORK.resolve("settings.xml"), settings());
        final List<String> command = List.of(
            Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(), "-B", "-q",
            "-s", settings.toString(), "-gs", settings.toString(), "-Dmaven.repo.local=" + REPOSITORY, "package");
        try (Program maven = new Program(PROJECT, WORK.resolve("mvn.log"), command))
        {
            if (0 != maven.awaitExit())
            {
                throw new AssertionError("the example does not build: " + maven.output());
            }
        }
    }

    /**
     * Start a class of the example.
     *
     * @param options of Java.
     * @param name    of the class.
     * @param args    of the program.
     */
    static Program start(final List<String> options, final String name, final String... args) throws IOException
    {
        return startOn(Program.java(), options, name, args);
    }

    /** @param java the executable. */
    static Program startOn(final String java, final List<String> options, final String name, final String... args)
        throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(java));
        command.addAll(options);
        command.addAll(List.of("-cp", "target/classes:target/lib/*", name));
        command.addAll(List.of(args));
        return new Program(PROJECT, Files.createTempFile(WORK, "java", ".log"), command);
    }

    private static void install(final String artifactId, final Path module, final boolean hasJar) throws IOException
    {
        final Path folder = REPOSITORY.resolve("io").resolve("lockstep").resolve(artifactId).resolve(VERSION);
        final String name = artifactId + "-" + VERSION;
        copy(module.resolve("pom.xml"), folder.resolve(name + ".pom"));
        if (hasJar)
        {
            copy(module.resolve("target").resolve(name + ".jar"), folder.resolve(name + ".jar"));
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }

    private static String settings()
    {
        final String url = Path.of(System.getProperty("maven.repository")).toUri().toString();
        final String source =
            "<id>central</id><url>" + url + "</url><releases><checksumPolicy>ignore</checksumPolicy></releases>";
        return """
            <settings>
              <mirrors><mirror><id>files</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors>
              <profiles>
                <profile>
                  <id>files</id>
                  <repositories><repository>%s</repository></repositories>
                  <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
                </profile>
              </profiles>
              <activeProfiles><activeProfile>files</activeProfile></activeProfiles>
            </settings>
            """.formatted(url, source, source);
    }
}
