package io.lockstep.deploy.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the scripts that root runs on a host, with stand-ins for the programs that would change this machine. */
class ShellScriptsTest
{
    @TempDir
    private Path dir;

    @BeforeEach
    void installJava() throws IOException
    {
        stub("java", "echo '    java.specification.version = 25' >&2");
        Files.createSymbolicLink(dir.resolve("usr"), dir);
    }

    @Test
    void shouldInstallNoPackageWithoutItsJava() throws Exception
    {
        final String bundle = TestClusters.directory(dir).bundle("n0").toString();
        stub("id", "echo 0");
        stub("ip", "exit 127");
        stub("apt-get", "echo installing; exit 1");
        stub("java", "echo '    java.specification.version = 24' >&2");

        TestClusters.directory(dir).init(TestClusters.full().debianPackage(TestClusters.deb(dir, "0.8.0")));
        assertEquals("lockstep: this host needs Java 25 or newer; install one in /usr/lib/jvm\n", run("sh", bundle));

        TestClusters.directory(dir).init(TestClusters.full().debianPackage(TestClusters.deb(dir, "0.7.0")));
        assertTrue(run("sh", bundle).contains("installing"));
    }

    @Test
    void shouldLookForJavaAsThePackageDoes() throws IOException
    {
        final String preinst = Files.readString(Path.of("../package/installers/src/deb/control/preinst"));
        assertTrue(preinst.contains(BundleScript.HAS_JAVA), preinst);
    }

    @Test
    void shouldInstallNoPackageOnAnotherHost() throws Exception
    {
        final Path deb = TestClusters.deb(dir);
        TestClusters.directory(dir).init(TestClusters.full().debianPackage(deb));
        final String bundle = TestClusters.directory(dir).bundle("n0").toString();
        stub("id", "echo 0");
        stub("apt-get", "echo installing; exit 1");

        stub("ip", "echo '2: eth0    inet 192.0.2.100/24 brd 192.0.2.10 scope global eth0'");
        final String output = run("sh", bundle);
        assertTrue(output.contains("bundle of n0 at 192.0.2.10"), output);
        assertFalse(output.contains("installing"), output);

        stub("ip", "echo '2: eth0    inet 192.0.2.10/24 scope global eth0'");
        assertTrue(run("sh", bundle).contains("installing"));
        stub("ip", "exit 127");
        assertTrue(run("sh", bundle).contains("installing"));
    }

    @Test
    void shouldCallATruncatedBundleDamagedBeforeItInstalls() throws Exception
    {
        TestClusters.directory(dir).init(TestClusters.full().debianPackage(TestClusters.deb(dir)));
        final byte[] bytes = Files.readAllBytes(TestClusters.directory(dir).bundle("n0"));
        stub("id", "echo 0");
        stub("ip", "exit 127");
        stub("apt-get", "echo installing; exit 1");

        for (final int length : List.of(150, 400, 1_000, bytes.length - 1))
        {
            final Path cut = Files.write(dir.resolve("cut"), Arrays.copyOf(bytes, length));
            assertEquals("lockstep: " + cut + " is damaged; copy it again\n", run("sh", cut.toString()));
        }
    }

    @Test
    void shouldAskTheInstalledReleaseBeforeItInstallsAnEarlierOne() throws Exception
    {
        TestClusters.directory(dir).init(TestClusters.full().debianPackage(TestClusters.deb(dir, "0.7.0")));
        final String bundle = TestClusters.directory(dir).bundle("n0").toString();
        stub("id", "echo 0");
        stub("ip", "exit 127");
        stub("dpkg-query", "echo 0.8.0");
        stub("dpkg", "exit 1");
        stub("apt-get", "echo \"apt-get $*\"; exit 1");

        stub("lockstep", "echo \"$*\"; exit 1");
        assertEquals("cluster join --before-install=0.7.0 --force -- " + bundle + "\n", run("sh", bundle, "--force"));

        stub("lockstep", "");
        assertTrue(run("sh", bundle).contains("--allow-downgrades"));
    }

    @Test
    void shouldGiveTheRunWithTheLentKeyAHomeBesideThatKey() throws Exception
    {
        stub("install", "");
        stub("mktemp", "mkdir " + dir + "/lent; echo " + dir + "/lent");
        stub("setpriv", "echo $HOME");
        final String function = "eval \"$(sed -n '/^run_with_lent_admin_key()/,/^}/p' ../lockstep)\"";

        assertEquals(dir + "/lent/home\n", run("bash", "-c", function + "; run_with_lent_admin_key open"));
    }

    private void stub(final String program, final String body) throws IOException
    {
        final Path file = Files.createDirectories(dir.resolve("bin")).resolve(program);
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String run(final String... command) throws IOException, InterruptedException
    {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PATH", dir.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("DPKG_ROOT", dir.toString());
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }
}
