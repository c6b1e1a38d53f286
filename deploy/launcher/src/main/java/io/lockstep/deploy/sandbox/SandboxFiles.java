package io.lockstep.deploy.sandbox;

import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.stream.Collectors;

/** The files that all sandboxes of an instance share. */
record SandboxFiles(Path dir)
{
    Path identity()
    {
        return dir.resolve("server.p12");
    }

    Path ca()
    {
        return dir.resolve("ca.pem");
    }

    Path javaTrustStore()
    {
        return dir.resolve("ca.jks");
    }

    Path pythonPath()
    {
        return dir.resolve("python");
    }

    /** Writes the files. Sandboxes may start at the same time, and running ones keep reading them. */
    void update() throws IOException, GeneralSecurityException
    {
        Files.createDirectories(pythonPath().resolve("certifi"));
        try (FileChannel lock =
            FileChannel.open(dir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
        {
            lock.lock();
            final ServerIdentity identity = ServerIdentity.readOrIssue(identity(), BinanceHosts.NAMES);
            replace(ca(), identity.caPem());
            DurableFiles.writeWithoutFsync(javaTrustStore(), identity.javaTrustStore());
            replace(pythonPath().resolve("certifi/__init__.py"), resource("certifi.py"));
            replace(dir.resolve("hosts"), hosts());
            replace(dir.resolve("nsswitch.conf"), nameServiceSwitch());
            // For a TLS proxy in a container.
            Files.deleteIfExists(dir.resolve("server.pem"));
            SecretFile.create(dir.resolve("server.pem"), identity.serverPem());
        }
    }

    static String resource(final String name)
    {
        return UncheckedIo.resource(SandboxFiles.class, name);
    }

    private static String hosts() throws IOException
    {
        final String machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        return "127.0.0.1 localhost " + machine + "\n::1 ip6-localhost\n" +
            BinanceHosts.NAMES.stream().map((name) -> "127.0.0.1 " + name + "\n").collect(Collectors.joining());
    }

    /** Other sources of host names, such as systemd-resolved, are outside the sandbox and know the real addresses. */
    private static String nameServiceSwitch() throws IOException
    {
        final Path system = Path.of("/etc/nsswitch.conf");
        final String text = Files.isReadable(system) ? Files.readString(system, StandardCharsets.ISO_8859_1) : "";
        return text.replaceAll("(?m)^\\s*hosts\\s*:.*$", "") + "\nhosts: files\n";
    }

    private static void replace(final Path file, final String text) throws IOException
    {
        if (!Files.exists(file) || !Files.readString(file).equals(text))
        {
            DurableFiles.writeWithoutFsync(file, text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
