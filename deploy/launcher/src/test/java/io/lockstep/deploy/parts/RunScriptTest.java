package io.lockstep.deploy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the package's {@code bin/run} with a stub of java that prints its command line. */
class RunScriptTest
{
    private static final Pattern LISTS = Pattern.compile("-XX:DumpLoadedClassList=(\\S+)\\.loaded");
    private static final Pattern READS = Pattern.compile("-XX:SharedArchiveFile=(\\S+)");
    /** A process that lists its classes runs until their archive exists, or for 20 s. */
    private static final String JAVA = """
        #!/bin/sh
        echo "$@"
        for option; do
          case "$option" in
            -XX:SharedArchiveFile=*.part) echo "$@" > "${option#*=}" ;;
            -XX:DumpLoadedClassList=*)
              list="${option#*=}"
              echo Class > "$list"
              timeout 20 sh -c 'while [ -e "$0" ]; do /bin/sleep 0.02; done' "$list" ;;
          esac
        done
        """;
    /** The minute has passed as soon as there is a list. */
    private static final String SLEEP = """
        #!/bin/sh
        timeout 20 sh -c 'until [ -s "$LOCKSTEP_CLASSES"/*.loaded ]; do /bin/sleep 0.02; done'
        """;

    @TempDir
    private Path dir;
    private Path jar;

    @BeforeEach
    void setUp() throws IOException
    {
        final Path sources = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
        final Path bin = Files.createDirectories(dir.resolve("bin"));
        Files.copy(sources.resolve("deploy/package/src/dist/bin/run"), bin.resolve("run"));
        Files.copy(sources.resolve("deploy/java.sh"), bin.resolve("java.sh"));
        assertTrue(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true));
        assertTrue(Files.writeString(bin.resolve("sleep"), SLEEP).toFile().setExecutable(true));
        Files.writeString(dir.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.writeString(Files.createDirectories(dir.resolve("classpath")).resolve("settlement-bridge"), "a.jar\n");
        jar = Files.writeString(dir.resolve("a.jar"), "1");
    }

    private String command(final String classes) throws IOException, InterruptedException
    {
        final String output = run(classes, "bridge bridge.properties");
        assertTrue(output.endsWith("SettlementBridge bridge.properties"), output);
        return output;
    }

    private String run(final String classes, final String arguments) throws IOException, InterruptedException
    {
        final ProcessBuilder run =
            new ProcessBuilder("bash", dir.resolve("bin/run").toString()).redirectErrorStream(true);
        run.command().addAll(List.of(arguments.split(" ")));
        run.environment().put("JAVA_HOME", dir.toString());
        run.environment().put("PATH", dir.resolve("bin") + ":" + System.getenv("PATH"));
        run.environment().put("LOCKSTEP_CLASSES", classes);
        final Process process = run.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private static Path archive(final Pattern use, final String command)
    {
        final Matcher matcher = use.matcher(command);
        assertTrue(matcher.find(), command);
        return Path.of(matcher.group(1));
    }

    @Test
    void shouldKeepNoClassesUnlessToldWhere() throws IOException, InterruptedException
    {
        assertFalse(command("").contains(".jsa"));
    }

    @Test
    void shouldCheckTheEventArchive() throws IOException, InterruptedException
    {
        final String command = run("", "archive check bridge.properties");
        assertTrue(command.endsWith("ArchiveTool check bridge.properties"), command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http.host=::1                                          | false
        http.host=localhost                                    | false
        http.host=0.0.0.0                                      | true
        http.host=0.0.0.0;metrics.readers=127.0.0.0/8,::1      | true
        http.host=0.0.0.0;#fix.host=::                         | true
        http.host=0.0.0.0;cql.contact=[2001:db8::7]:9042       | false
        http.host=0.0.0.0;fix.host=2001:db8:0:0:0:0:0:1        | false
        http.host=0.0.0.0;cql.contact=a:1,b:2,c:3,d:4,e:5,f:6  | true
        """)
    void shouldExcludeIpv6OnlyWhereItWouldWidenAListener(final String lines, final boolean isIpv4Only)
        throws IOException, InterruptedException
    {
        for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16))
        {
            final Path config = Files.writeString(dir.resolve("bridge.properties"), lines.replace(';', '\n'), charset);
            final String command = run("", "bridge " + config);
            assertTrue(command.contains(" -Djava.net.preferIPv4Stack=" + isIpv4Only + " "), command);
        }
    }

    @Test
    void shouldSoonLookUpTheAddressOfAContainerThatStartedAgain() throws IOException, InterruptedException
    {
        final Matcher seconds = Pattern.compile("-Dsun\\.net\\.inetaddr\\.ttl=(\\d+)").matcher(command(""));
        assertTrue(seconds.find() && Integer.parseInt(seconds.group(1)) < 10, "Java's own value is 30");
    }

    @Test
    void shouldWriteTheArchiveWhileTheProcessRuns() throws IOException, InterruptedException
    {
        final String folder = dir.resolve("classes").toString();
        final String command = command(folder);
        assertFalse(command.contains("AtExit"), command);
        final Path first = archive(LISTS, command);
        assertTrue(Files.readString(first).startsWith("-Xshare:dump "));
        assertEquals(first, archive(READS, command(folder)));

        Files.writeString(jar, "another build");
        assertNotEquals(first, archive(LISTS, command(folder)));
        assertFalse(Files.exists(first), "archives of old builds must go");
    }
}
