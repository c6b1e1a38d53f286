package io.lockstep.deploy.monitoring;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Foreground;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Serves the output of {@code verify --metrics-file} unchanged, as node_exporter's textfile collector does. */
final class VerifyFile implements AutoCloseable
{
    private final Path file;
    private final HttpServer server;
    private volatile boolean isInstallation;

    VerifyFile(final Path file)
    {
        this.file = file;
        try
        {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        server.createContext("/metrics", (request) ->
        {
            final ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (final Path each : List.of(file, backupFile()))
            {
                all.write(Files.exists(each) ? Files.readAllBytes(each) : new byte[0]);
            }
            // The test's nodes listen on loopback, so none of them reports an installation.
            all.write((isInstallation ? "lockstep_node_trial 0\n" : "").getBytes(StandardCharsets.US_ASCII));
            final byte[] text = all.toByteArray();
            request.sendResponseHeaders(200, 0 == text.length ? -1 : text.length);
            request.getResponseBody().write(text);
            request.close();
        });
        server.start();
    }

    int port()
    {
        return server.getAddress().getPort();
    }

    /** Compare everything. */
    void run(final FaultyExchange exchange)
    {
        // Its exit code says what the file says.
        Foreground.run("verify", new ProcessBuilder(exchange.parts().verifyCommand("--metrics-file", file.toString()))
            .directory(exchange.instance().dir().toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(exchange.instance().log("verify").toFile())),
            Await.TIMEOUT_MS);
    }

    /** Make a backup, of which one is kept. */
    void backUp(final FaultyExchange exchange)
    {
        final Path folder = file.resolveSibling("backups");
        final int code = Foreground.run("backup", new ProcessBuilder(exchange.parts().scheduledBackupCommand(
            List.of("--keep", "1", "--metrics-file", backupFile().toString()), folder)).inheritIO(), Await.TIMEOUT_MS);
        if (0 != code)
        {
            throw new AssertionError("no backup was made: " + code);
        }
    }

    /** As on an installation on which neither job has run. */
    void forget() throws IOException
    {
        Files.deleteIfExists(file);
        Files.deleteIfExists(backupFile());
        isInstallation = true;
    }

    void runBoth(final FaultyExchange exchange)
    {
        run(exchange);
        backUp(exchange);
    }

    private Path backupFile()
    {
        return file.resolveSibling("backup.prom");
    }

    /** As if nothing had been compared for some days. */
    void age(final int days) throws IOException
    {
        age(file, days);
    }

    /** As if no backup had been made for some days. */
    void ageBackup(final int days) throws IOException
    {
        age(backupFile(), days);
    }

    private static void age(final Path file, final int days) throws IOException
    {
        Files.writeString(file, Pattern.compile("(?<=^lockstep_(verify|backup)_time_seconds )\\d+", Pattern.MULTILINE)
            .matcher(Files.readString(file)).replaceFirst((time) ->
                Long.toString(Long.parseLong(time.group()) - TimeUnit.DAYS.toSeconds(days))));
    }

    @Override
    public void close()
    {
        server.stop(0);
    }
}
