package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.process.Await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A private rsyslogd with the shipped configuration, isolated from the machine's logs. */
final class Rsyslog implements AutoCloseable
{
    private final Path folder;
    private final Path output;
    private final List<String> command = new ArrayList<>();
    private Process process;
    private int read;

    /**
     * @param folder for its files.
     * @param text   of the configuration.
     * @param before the program: a command that starts it.
     */
    Rsyslog(final Path folder, final String text, final List<String> before) throws IOException
    {
        this.folder = folder;
        output = folder.resolve("rsyslogd.log");
        final Path work = Files.createDirectories(folder.resolve("work"));
        // As /etc/rsyslog.conf does before it includes the others.
        final Path configuration =
            Files.writeString(folder.resolve("rsyslog.conf"), "$WorkDirectory " + work + "\n" + text);
        OwnDisk.run("rsyslogd", "-N1", "-f", configuration.toString());
        command.addAll(before);
        command.addAll(
            List.of("rsyslogd", "-n", "-i", folder.resolve("pid").toString(), "-f", configuration.toString()));
    }

    void start()
    {
        try
        {
            process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Wait until it has found nobody at a port, since it was asked before. */
    void awaitRefusal(final int port)
    {
        final String text = "cannot connect to 127.0.0.1:" + port;
        if (!Await.until(TimeUnit.MINUTES.toMillis(2), () -> messages().indexOf(text, read) >= 0))
        {
            throw new AssertionError("rsyslogd does not say '" + text + "': " + messages());
        }
        read = messages().length();
    }

    private String messages()
    {
        try
        {
            return Files.readString(output);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        process.destroy();
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
