package io.lockstep.deploy;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Runs deploy/lockstep in a temporary tree, with stubs of mvn and java that record their arguments. */
class LauncherScriptTest
{
    private static final Path REAL_ROOT = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
    private static final String MAVEN = """
        #!/bin/sh
        echo "$PWD" >> "$CALLS"
        echo "$@" >> "$CALLS.arguments"
        mkdir -p deploy/launcher/target
        touch "$LIBRARY" deploy/launcher/target/launcher-0.7.0.jar
        printf %s "$LIBRARY:/other.jar" > deploy/launcher/target/classpath.txt
        """;
    private static final String JAVA = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n";

    @TempDir(factory = SharedTempDir.class)
    private Path dir;
    private Path root;
    private Path calls;
    private Path library;

    /** Other users may be unable to reach the build folder, which is the default. */
    static final class SharedTempDir implements TempDirFactory
    {
        @Override
        public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext context)
            throws IOException
        {
            return Files.createTempDirectory(Path.of("/tmp"), "lockstep-script");
        }
    }

    private record Result(int exitCode, List<String> lines)
    {
        String option(final String start)
        {
            return lines.stream().filter((line) -> line.startsWith(start)).findFirst().orElse("").replace(start, "");
        }
    }

    @BeforeEach
    void makeTree() throws IOException
    {
        root = dir.resolve("my \"exchange\" * 100% (é) $HOME's");
        calls = dir.resolve("calls");
        library = dir.resolve("repository").resolve("library.jar");
        Files.createDirectories(library.getParent());
        for (final String folder : List.of("deploy/kafka", "deploy/cassandra", "deploy/launcher", "sbe-schemas",
            "cluster-node", "client-gateway", "settlement-bridge", "benchmarks", ".mvn"))
        {
            Files.createDirectories(root.resolve(folder));
        }
        Files.createFile(root.resolve("pom.xml"));
        Files.createFile(root.resolve("deploy/pom.xml"));
        copyScripts(root.resolve("deploy"));
        program(dir.resolve("bin/mvn"), MAVEN);
        program(dir.resolve("java/bin/java"), JAVA);
        Files.writeString(dir.resolve("java/release"), "JAVA_VERSION=\"25.0.1\"\n");
    }

    @Test
    void shouldBuildAndRunInAFolderOfAnyName() throws Exception
    {
        final Path target = Files.createDirectories(root.resolve("deploy/launcher/target"));
        Files.setLastModifiedTime(Files.createFile(target.resolve("launcher-0.1.0.jar")), FileTime.fromMillis(0));

        final Result result = run("deploy/lockstep", "cql", "SELECT 1");

        assertEquals(0, result.exitCode, result.toString());
        assertEquals(root + "/deploy/launcher/target/launcher-0.7.0.jar:" + library + ":/other.jar",
            result.lines.get(result.lines.indexOf("-cp") + 1));
        assertEquals(root.toString(), result.option("-Dlockstep.home="));
        assertEquals(root + "/deploy/lockstep", result.option("-Dlockstep.command="));
        assertEquals(List.of("io.lockstep.deploy.Lockstep", "cql", "SELECT 1"),
            result.lines.subList(result.lines.size() - 3, result.lines.size()));
        assertEquals(List.of(root.toString()), Files.readAllLines(calls));
    }

    @Test
    void shouldBuildAgainOnlyBeforeWhatRunsTheSources() throws Exception
    {
        run("deploy/lockstep", "up");
        assertEquals(0, run("deploy/lockstep", "up").exitCode);
        assertEquals(1, Files.readAllLines(calls).size());

        final Path source = Files.createFile(root.resolve("cluster-node/New.java"));
        Files.setLastModifiedTime(source, FileTime.fromMillis(
            Files.getLastModifiedTime(root.resolve("deploy/target/built")).toMillis() + 10_000));
        run("deploy/lockstep", "status");
        run("deploy/lockstep", "up", "--help");
        assertEquals(1, Files.readAllLines(calls).size());
        run("deploy/lockstep", "up");
        assertEquals(2, Files.readAllLines(calls).size());
    }

    @Test
    void shouldBuildExchangeCoreForBenchCoreAlone() throws Exception
    {
        run("deploy/lockstep", "up");
        run("deploy/lockstep", "bench", "gateway");
        run("deploy/lockstep", "bench", "--dir", "mine", "cluster");
        assertEquals(1, Files.readAllLines(Path.of(calls + ".arguments")).size());
        run("deploy/lockstep", "bench", "core", "--help");
        run("deploy/lockstep", "bench", "core");
        run("deploy/lockstep", "bench", "core");
        run("deploy/lockstep", "up");

        final List<String> arguments = Files.readAllLines(Path.of(calls + ".arguments"));
        assertEquals(List.of(false, true),
            arguments.stream().map((line) -> line.contains("-Pexchange-core")).toList(), arguments.toString());
    }

    @Test
    void shouldTranslateTestCommandsForMaven() throws Exception
    {
        program(root.resolve("cluster-node/src/test/java/OneTest.java"), "Long.getLong(\"lockstep.seed\", 1)");
        program(root.resolve("client-gateway/client/src/test/java/TwoIT.java"), "");

        run("deploy/lockstep", "test");
        run("deploy/lockstep", "test", "--system");
        run("deploy/lockstep", "test", "OneTest#shouldWork", "-Dx=1");
        run("deploy/lockstep", "test", "TwoIT");
        final Result unknown = run("deploy/lockstep", "test", "ThreeTest");

        final List<String> arguments = Files.readAllLines(Path.of(calls + ".arguments"));
        assertEquals(List.of("-B verify", "-B verify -Psystem"), arguments.subList(0, 2));
        assertTrue(arguments.get(2).matches("-B package -pl cluster-node -am .*-Dtest=OneTest#shouldWork -Dx=1"));
        assertTrue(arguments.get(3).matches("-B verify -pl client-gateway/client -am .*-Dit.test=TwoIT"));
        assertEquals(4, arguments.size());
        assertEquals(1, unknown.exitCode);
        assertEquals(List.of("lockstep: no test class is named ThreeTest"), unknown.lines);
    }

    @Test
    void shouldDrawANewSeedForRandomTestsOnly() throws Exception
    {
        program(root.resolve("cluster-node/src/test/java/OneTest.java"), "Long.getLong(\"lockstep.seed\", 1)");
        program(root.resolve("cluster-node/src/test/java/TwoTest.java"), "");

        final Result result = run("deploy/lockstep", "test", "--new-seeds", "0");

        final String seed = result.option("lockstep: seed ");
        assertTrue(seed.matches("\\d+"), result.toString());
        final String arguments = Files.readString(Path.of(calls + ".arguments"));
        assertTrue(arguments.endsWith(" -Dtest=OneTest -Dlockstep.seed=" + seed + "\n"), arguments);
    }

    @Test
    void shouldHelpWithoutABuild() throws Exception
    {
        final Path help = Path.of("deploy/launcher/src/main/resources/io/lockstep/deploy/help.txt");
        Files.createDirectories(root.resolve(help).getParent());
        Files.copy(REAL_ROOT.resolve(help), root.resolve(help));
        for (final String[] command : new String[][]{{"--help"}, {"-h"}, {"up", "--help"}})
        {
            final Result result = run("deploy/lockstep", command);
            assertEquals(0, result.exitCode);
            for (final String name : Lockstep.commandLine().getSubcommands().keySet())
            {
                assertTrue(result.lines.stream().anyMatch((line) -> line.startsWith("  " + name + " ")), name);
            }
        }
        assertFalse(Files.exists(calls), "it was built");
    }

    @Test
    void shouldServeAUserWhoMayNotWriteThere() throws Exception
    {
        run("deploy/lockstep", "status");
        openToOthers();

        final Result result = runAsAnother("up");
        assertEquals(0, result.exitCode, result.toString());
        assertEquals(dir + "/home/.lockstep", result.option("-Dlockstep.files="));
        assertEquals(1, Files.readAllLines(calls).size());

        Files.setPosixFilePermissions(library.getParent(), PosixFilePermissions.fromString("rwx------"));
        final Result refused = runAsAnother("up");
        assertEquals(1, refused.exitCode);
        assertTrue(refused.lines.get(0).contains("cannot read " + library), refused.toString());
        assertTrue(refused.lines.get(1).contains("mvn -DskipTests package"), refused.toString());
    }

    @Test
    void shouldRunAPackage() throws Exception
    {
        final Path unpacked = dir.resolve("un packed");
        copyScripts(unpacked.resolve("bin"));
        Files.createDirectories(unpacked.resolve("classpath"));
        Files.writeString(unpacked.resolve("classpath/launcher"), "lib/launcher-1.jar\nlib/b.jar\n");
        root = unpacked;

        final Result result = run("bin/lockstep", "up");

        assertEquals(0, result.exitCode, result.toString());
        assertEquals(unpacked + "/lib/launcher-1.jar:" + unpacked + "/lib/b.jar:",
            result.lines.get(result.lines.indexOf("-cp") + 1));
        assertEquals(dir + "/home/.lockstep", result.option("-Dlockstep.files="));
        assertFalse(Files.exists(calls), "it was built");
    }

    @Test
    void shouldHaveUnixLineEndsInACheckoutOfWindows() throws Exception
    {
        assumeTrue(Programs.has("git"), "git is not installed");
        final List<String> scripts = List.of("deploy/lockstep", ".ci/run");
        Files.copy(REAL_ROOT.resolve(".gitattributes"), root.resolve(".gitattributes"));
        program(root.resolve(".ci/run"), Files.readString(REAL_ROOT.resolve(".ci/run")));
        final Path clone = dir.resolve("clone");
        final Result result = execute(new ProcessBuilder("sh", "-c",
            "git init -q && git add . && git -c core.autocrlf=true checkout-index -a --prefix=../clone/")
            .directory(root.toFile()));
        assertEquals(0, result.exitCode, result.toString());
        for (final String script : scripts)
        {
            assertFalse(Files.readString(clone.resolve(script)).contains("\r"), script);
        }
    }

    private static void copyScripts(final Path folder) throws IOException
    {
        for (final String script : List.of("lockstep", "java.sh", "test.sh"))
        {
            program(folder.resolve(script), Files.readString(REAL_ROOT.resolve("deploy").resolve(script)));
        }
    }

    private void openToOthers() throws IOException
    {
        final Path home = Files.createDirectories(dir.resolve("home"));
        for (final Path open : List.of(dir, root, library.getParent()))
        {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        if (!isRoot())
        {
            Files.setPosixFilePermissions(
                root.resolve("deploy/target"), PosixFilePermissions.fromString("r-xr-xr-x"));
        }
    }

    private static boolean isRoot()
    {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Root may write anywhere, so a test that runs as root has to become somebody else. */
    private Result runAsAnother(final String command) throws Exception
    {
        final List<String> words = new ArrayList<>();
        if (isRoot())
        {
            words.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        words.addAll(List.of(root.resolve("deploy/lockstep").toString(), command));
        return execute(new ProcessBuilder(words));
    }

    private Result run(final String script, final String... arguments) throws Exception
    {
        final List<String> command = new ArrayList<>(List.of(root.resolve(script).toString()));
        command.addAll(Arrays.asList(arguments));
        return execute(new ProcessBuilder(command));
    }

    private Result execute(final ProcessBuilder builder) throws Exception
    {
        builder.environment().remove("LOCKSTEP_SKIP_BUILD");
        builder.environment().putAll(Map.of(
            "PATH", dir.resolve("bin") + ":" + System.getenv("PATH"),
            "JAVA_HOME", dir.resolve("java").toString(),
            "HOME", dir.resolve("home").toString(),
            "CALLS", calls.toString(),
            "LIBRARY", library.toString()));
        final Path output = dir.resolve("output");
        Files.write(output, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
        final Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        assertTrue(process.waitFor(60, SECONDS), "it does not end");
        return new Result(process.exitValue(), Files.readAllLines(output, StandardCharsets.UTF_8));
    }

    private static void program(final Path file, final String text) throws IOException
    {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
