package io.lockstep.deploy.installers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The .deb as the build made it. Runs after the package phase. */
class DebCheck
{
    private static final Pattern EXEC_START = Pattern.compile(
        "(?m)^ExecStart=(\\S+) (\\S+)(?:.|\\\\\n)*? (/etc/\\S+)");
    private static final String FIREWALL = "/usr/lib/systemd/system/lockstep-firewall.service";

    private final Map<String, Archive> parts = read("lockstep");

    private static Path deb(final String name) throws IOException
    {
        try (Stream<Path> files = Files.list(Path.of("target")))
        {
            final List<Path> packages =
                files.filter((file) -> file.getFileName().toString().matches(name + "_.*deb")).toList();
            assertEquals(1, packages.size(), packages.toString());
            return packages.get(0);
        }
    }

    private static Map<String, Archive> read(final String name)
    {
        final Map<String, Archive> parts = new TreeMap<>();
        try (ArArchiveInputStream deb =
            new ArArchiveInputStream(new BufferedInputStream(Files.newInputStream(deb(name)))))
        {
            for (ArArchiveEntry part = deb.getNextEntry(); null != part; part = deb.getNextEntry())
            {
                if (part.getName().endsWith(".tar.gz"))
                {
                    final Archive archive = new Archive();
                    archive.addTarGz(deb);
                    parts.put(part.getName(), archive);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return parts;
    }

    @Test
    void shouldLeaveOnlyTheToolsOutOfTheServerPackage()
    {
        final Map<String, Archive> server = read("lockstep-server");
        final Archive data = server.get("data.tar.gz");
        final List<String> missing = new ArrayList<>(parts.get("data.tar.gz").paths("/"));
        assertTrue(missing.containsAll(data.paths("/")));
        missing.removeAll(data.paths("/"));

        assertEquals(
            List.of("benchmarks", "engines", "market", "system-tests"),
            missing.stream().filter((path) -> path.contains("/classpath/"))
            .map((path) -> Path.of(path).getFileName().toString()).toList());
        assertEquals(List.of(), missing.stream()
            .filter((path) -> !path.matches("/usr/share/lockstep/(classpath|lib|licences)/.*")).toList());
        assertEquals(List.of(), data.paths("/usr/share/lockstep/lib/").stream()
            .filter((path) -> path.matches(".*/(benchmarks|engines|market|system-tests|jmh-core)-.*")).toList());
        data.paths("/usr/share/lockstep/classpath/").stream().flatMap((path) -> data.text(path).lines())
            .forEach((jar) -> data.mode("/usr/share/lockstep/" + jar));
        assertTrue(server.get("control.tar.gz").text("/control").startsWith("Package: lockstep\n"));
    }

    @Test
    void shouldHoldWhatItsServicesStart()
    {
        final Archive data = parts.get("data.tar.gz");
        data.assertRunsFrom("/usr/share/lockstep");
        final List<String> units = data.paths("/usr/lib/systemd/system/lockstep-").stream()
            .filter((path) -> path.endsWith(".service") && !FIREWALL.equals(path)).toList();
        assertEquals(7, units.size(), units.toString());
        for (final String unit : units)
        {
            final Matcher start = EXEC_START.matcher(data.text(unit));
            assertTrue(start.find(), unit);
            assertEquals("/usr/share/lockstep/bin/run", start.group(1), unit);
            assertTrue(unit.endsWith("/lockstep-" + start.group(2) + ".service"), unit);
            assertTrue(data.text(unit).contains("\nConditionPathExists=" + start.group(3) + "\n"), unit);
            data.mode(start.group(3));
        }
    }

    @Test
    void shouldLoadTheFirewallBeforeEveryProcess()
    {
        final String unit = parts.get("data.tar.gz").text(FIREWALL);
        for (final String role : List.of("node", "gateway", "bridge", "feed", "standby"))
        {
            assertTrue(Pattern.compile("(?m)^Before=.*lockstep-" + role + "\\.service").matcher(unit).find(), role);
        }
    }

    /** By default, systemd stops the whole unit when the OOM killer ends any of its processes. */
    @Test
    void shouldKeepTheNodeRunningWhenItsSnapshotProcessIsKilled()
    {
        final String unit = parts.get("data.tar.gz").text("/usr/lib/systemd/system/lockstep-node.service");
        assertTrue(unit.contains("\nOOMPolicy=continue\n"), unit);
    }

    /** dpkg replaces every file that is not listed, with what its owner wrote in it. */
    @Test
    void shouldKeepSettingsOnAnUpgrade()
    {
        final List<String> settings = parts.get("data.tar.gz").paths("/etc/").stream()
            .filter((path) -> path.endsWith(".properties") || path.startsWith("/etc/default/")).sorted().toList();
        assertEquals(settings, parts.get("control.tar.gz").text("/conffiles").lines().sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "upgrade, usr/lib/jvm/a, 25, 0",
        "upgrade, usr/local, 26, 0",
        "upgrade, usr/lib/jvm/a, 24, 1",
        "upgrade, usr, 1.8, 1",
        "upgrade, opt/a, 25, 1",
        "install, usr/lib/jvm/a, 17, 0"})
    void shouldRejectAnUpgradeWithoutJava25(
        final String action, final String javaHome, final String version, final int exitCode, @TempDir final Path root)
        throws Exception
    {
        final Path java = Files.createDirectories(root.resolve(javaHome).resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho '    java.specification.version = " + version + "' >&2\n");
        assertTrue(java.toFile().setExecutable(true));
        final ProcessBuilder preinst = new ProcessBuilder(
            "sh", "-c", parts.get("control.tar.gz").text("/preinst"), "preinst", action, "0.7.0");
        preinst.environment().put("DPKG_ROOT", root.toString());

        final Process process = preinst.start();
        final String error = process.errorReader().readAllAsString();

        assertEquals(exitCode, process.waitFor(), error);
        assertEquals(0 != exitCode || "install".equals(action), error.contains("needs Java 25 or newer"), error);
    }

    /** The gateway's keys are put there before it first starts. */
    @Test
    void shouldMakeTheFolderForTheGatewaysKeys() throws IOException
    {
        final Properties gateway = new Properties();
        gateway.load(new StringReader(parts.get("data.tar.gz").text("/etc/lockstep/gateway.properties")));
        final Path folder = Path.of(gateway.getProperty("api.keys.file")).getParent();
        final String script = parts.get("control.tar.gz").text("/postinst");
        assertTrue(script.contains("\n  install -d -o lockstep -g lockstep -m 0750 " + folder + "\n"), script);
    }

    @Test
    void shouldHoldTheManualThatItsReadmeNames()
    {
        final Archive data = parts.get("data.tar.gz");
        final String index = "/usr/share/lockstep/docs/README.md";
        assertTrue(data.text("/usr/share/doc/lockstep/README.Debian").contains(index));
        assertTrue(data.text(index).contains("(operating/install.md)"));
        data.mode("/usr/share/lockstep/docs/operating/install.md");
    }
}
