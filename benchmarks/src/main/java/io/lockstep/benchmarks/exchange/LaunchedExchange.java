package io.lockstep.benchmarks.exchange;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An exchange that a checkout's {@code up} runs on free ports. Closing it, or JVM shutdown, deletes it. */
final class LaunchedExchange implements AutoCloseable
{
    private final Path launcher;
    private final Path dir;
    private boolean hasEnded;

    /** @param work the folder for the exchange's directory. */
    LaunchedExchange(final Path launcher, final Path work) throws IOException
    {
        this.launcher = launcher;
        dir = Files.createTempDirectory(Files.createDirectories(work), "exchange-").toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end-exchange"));
    }

    /** Runs a command of the exchange's own launcher, and returns its standard output. */
    String run(final String arguments) throws IOException
    {
        return run(launcher, arguments);
    }

    /**
     * Runs a command of any checkout's launcher on this exchange, and returns its standard output.
     *
     * @throws IOException with all its output, if the command fails.
     */
    String run(final Path script, final String arguments) throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.add(0, script.toString());
        command.add("--dir=" + dir);
        final Path progress = Files.createTempFile("lockstep-progress-", ".txt");
        try
        {
            final ProcessBuilder builder = new ProcessBuilder(command).redirectError(progress.toFile());
            builder.environment().put("LOCKSTEP_SKIP_BUILD", "1");
            final Process process = builder.start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (0 != process.onExit().join().exitValue())
            {
                throw new IOException(String.join(" ", command) + " failed:\n" + Files.readString(progress) + output);
            }
            return output;
        }
        finally
        {
            Files.delete(progress);
        }
    }

    @Override
    public synchronized void close()
    {
        try
        {
            if (!hasEnded)
            {
                hasEnded = true;
                run("down --purge");
            }
        }
        catch (final IOException ex)
        {
            System.err.println(ex.getMessage());
        }
    }
}
