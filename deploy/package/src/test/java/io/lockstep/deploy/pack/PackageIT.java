package io.lockstep.deploy.pack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The archive as the build made it, unpacked in a folder with a blank in its name. Runs after the package phase. */
@Tag("system")
class PackageIT
{
    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([^()\\s:#]+)[#)]");

    @TempDir
    private Path dir;
    private Path unpacked;
    private String name;

    @BeforeEach
    void unpack() throws IOException, InterruptedException
    {
        try (Stream<Path> files = Files.list(TARGET))
        {
            // The build of an earlier version may have left its archive here.
            final Path archive = files.filter((file) -> file.toString().endsWith(".tar.gz"))
                .max(Comparator.comparingLong((file) -> file.toFile().lastModified())).orElseThrow();
            name = archive.getFileName().toString().replace(".tar.gz", "");
            final Path folder = Files.createDirectories(dir.resolve("my exchange"));
            run("tar", "xzf", archive.toString(), "-C", folder.toString());
            unpacked = folder.resolve(name);
        }
    }

    @Test
    void shouldHoldWhatTheClassPathsNameAndNothingElse() throws IOException
    {
        final Set<String> named = new TreeSet<>();
        try (Stream<Path> classpaths = Files.list(unpacked.resolve("classpath")))
        {
            for (final Path classpath : classpaths.toList())
            {
                named.addAll(Files.readAllLines(classpath));
            }
        }
        assertEquals(named, files("lib"));
        final Set<String> listed = new TreeSet<>();
        final JsonNode bill = new ObjectMapper().readTree(TARGET.resolve(name + "-sbom.json").toFile());
        bill.get("components").forEach((component) -> listed.add(component.get("bom-ref").asString()));
        assertEquals(named, listed);
    }

    @Test
    void shouldRunWithoutMavenAndSources() throws IOException, InterruptedException
    {
        assertTrue(run(unpacked.resolve("bin/lockstep").toString(), "up", "--help").contains("Usage: lockstep up"));
        final String refusal = run(unpacked.resolve("bin/lockstep").toString(), "bench", "core");
        assertTrue(refusal.contains("exchange-core is not in"), refusal);
        final String faults = run(unpacked.resolve("bin/lockstep").toString(), "chaos", "cluster", "--only", "none=1");
        assertTrue(faults.contains("leader-killed"), "only deploy/system-tests knows the faults: " + faults);
        assertTrue(run(unpacked.resolve("bin/run").toString(), "node", "--help").contains("cluster.members"));
        assertTrue(run(unpacked.resolve("bin/run").toString(), "verify", "--help").contains("--metrics-file"));
    }

    @Test
    void shouldHaveALicenceForEveryJarOfOthers() throws IOException
    {
        final List<String> table = Files.readAllLines(unpacked.resolve("licences/THIRD-PARTY.txt"));
        for (final String jar : files("lib"))
        {
            // By its content, because a library may have the same version number.
            try (ZipFile zip = new ZipFile(unpacked.resolve(jar).toFile()))
            {
                final boolean isOurs = zip.stream().anyMatch((entry) -> entry.getName().contains("io.lockstep/"));
                assertEquals(!isOurs, table.stream().anyMatch((line) -> line.startsWith(jar + ": ")), jar);
            }
        }
        assertFalse(files("licences/texts").isEmpty());
    }

    @Test
    void shouldHoldTheManualWithWorkingLinks() throws IOException
    {
        assertTrue(Files.readString(unpacked.resolve("README.txt")).contains("docs/README.md"));
        final Set<String> manual = files("docs");
        assertTrue(manual.containsAll(List.of("docs/README.md", "docs/operating/install.md")), manual.toString());
        for (final String page : manual.stream().filter((file) -> file.endsWith(".md")).toList())
        {
            final Matcher link = RELATIVE_LINK.matcher(Files.readString(unpacked.resolve(page)));
            while (link.find())
            {
                assertTrue(Files.exists(unpacked.resolve(page).resolveSibling(link.group(1))), page + link.group());
            }
        }
    }

    @Test
    void shouldCompileItsExamplesWithItsJars() throws IOException
    {
        final String jars = files("lib").stream().filter((jar) -> !jar.contains("/servers/"))
            .map((jar) -> unpacked.resolve(jar).toString()).collect(Collectors.joining(":"));
        final Stream<String> options = Stream.of("-proc:none", "-cp", jars, "-d", "target/example-classes");
        final Stream<String> sources = files("example").stream().map((file) -> unpacked.resolve(file).toString());

        assertFalse(files("example").isEmpty());
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow()
            .run(System.out, System.err, Stream.concat(options, sources).toArray(String[]::new)));
    }

    /** Java's source launcher rejects a file whose folders do not match its package. */
    @Test
    void shouldStartAnExampleFromItsSource() throws Exception
    {
        final String source =
            files("example").stream().filter((file) -> file.endsWith("/MarketBuy.java")).findAny().orElseThrow();

        final String output = run(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", unpacked.resolve("lib") + "/*", unpacked.resolve(source).toString());

        assertTrue(output.contains("at com.example.MarketBuy.main("), output);
    }

    private Set<String> files(final String folder) throws IOException
    {
        try (Stream<Path> files = Files.walk(unpacked.resolve(folder)))
        {
            final Set<String> names = new TreeSet<>();
            files.filter(Files::isRegularFile).forEach((file) -> names.add(unpacked.relativize(file).toString()));
            return names;
        }
    }

    private String run(final String... command) throws IOException, InterruptedException
    {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("HOME", dir.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PATH", "/usr/bin:/bin");
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
