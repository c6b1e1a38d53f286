package io.lockstep.deploy.sandbox;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.SourceTree;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** The launcher, laid out as a package that every user can run, and instances whose gateway is an echo server. */
final class SandboxFixture implements AutoCloseable
{
    private static final String NOBODY = "65534";

    final Path root = Files.createTempDirectory(Path.of("/tmp"), "lockstep-sandbox");
    final HttpServer gateway = echoServer(0);

    /** UNPRIVILEGED differs from CALLER only if the tests run as root. */
    enum User
    {
        CALLER, UNPRIVILEGED
    }

    record Result(int exitCode, String out, String err)
    {
    }

    SandboxFixture() throws IOException
    {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        final Path scripts = SourceTree.find().defaultInstanceDir().resolve("../..").normalize();
        for (final String script : List.of("lockstep", "java.sh"))
        {
            DirectoryTree.copy(scripts.resolve(script), root.resolve("bin").resolve(script));
        }
        final List<String> entries = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator))
        {
            if (entry.endsWith(".jar") || entry.endsWith("/classes"))
            {
                entries.add("lib/" + entries.size());
                DirectoryTree.copy(Path.of(entry), root.resolve(entries.getLast()));
            }
        }
        Files.write(Files.createDirectory(root.resolve("classpath")).resolve("launcher"), entries);
        for (final User user : User.values())
        {
            instance(user).save(settings(gateway.getAddress().getPort()));
            if (isAnother(user))
            {
                new ProcessBuilder("chown", "-R", NOBODY, home(user).toString()).start().onExit().join();
            }
        }
    }

    /** Answers with the Host header and the request's body. */
    static HttpServer echoServer(final int port) throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", (exchange) ->
        {
            try (exchange)
            {
                final byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(
                    (exchange.getRequestHeaders().getFirst("Host") + "\n").getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    static InstanceSettings settings(final int gatewayPort)
    {
        return InstanceSettings.create(
            new PortLayout(gatewayPort, 1, 2, 3, 4, 5, List.of(10, 20, 30)), InstanceSettings.Profile.FAST);
    }

    Path home(final User user)
    {
        return root.resolve(user.name());
    }

    /** Its path needs quotes, and is too long for the address of a Unix socket. */
    Instance instance(final User user)
    {
        return new Instance(home(user).resolve("it's \"my\" $HOME " + "x".repeat(110)));
    }

    String uid(final User user) throws IOException
    {
        return Files.getAttribute(home(user), "unix:uid").toString();
    }

    ProcessBuilder run(final User user, final String... command) throws IOException
    {
        final ProcessBuilder builder = lockstep(user, "run", "--dir", instance(user).dir().toString(), "--");
        builder.command().addAll(List.of(command));
        return builder;
    }

    ProcessBuilder lockstep(final User user, final String... arguments) throws IOException
    {
        final List<String> words = new ArrayList<>();
        if (isAnother(user))
        {
            words.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        }
        words.add(root.resolve("bin/lockstep").toString());
        words.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(words).directory(home(user).toFile());
        builder.environment().put("HOME", home(user).toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    Result finish(final ProcessBuilder builder) throws IOException, InterruptedException
    {
        final Path out = Files.createTempFile(root, "out", "");
        final Path err = Files.createTempFile(root, "err", "");
        final Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try
        {
            assertTrue(process.waitFor(100, SECONDS), "it does not exit");
            return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    @Override
    public void close()
    {
        gateway.stop(0);
        DirectoryTree.delete(root);
    }

    private boolean isAnother(final User user) throws IOException
    {
        return User.UNPRIVILEGED == user && Files.getAttribute(root, "unix:uid").equals(0);
    }
}
