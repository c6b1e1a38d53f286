package io.lockstep.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A child process whose output goes to a file. */
final class Program implements AutoCloseable
{
    private static final long DEADLINE_S = 300;

    private final Path outputFile;
    private final Process process;

    Program(final Path directory, final Path outputFile, final List<String> command) throws IOException
    {
        this.outputFile = outputFile;
        process = new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(outputFile.toFile())
            .start();
    }

    static String java()
    {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    String output()
    {
        try
        {
            return Files.readString(outputFile);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void awaitOutput(final String text)
    {
        Await.until(() -> text + " in: " + output(), () ->
        {
            final boolean isOver = !process.isAlive();
            if (output().contains(text))
            {
                return true;
            }
            if (isOver)
            {
                throw new AssertionError("ended without " + text + ": " + output());
            }
            return false;
        });
    }

    int awaitExit() throws InterruptedException
    {
        if (!process.waitFor(DEADLINE_S, TimeUnit.SECONDS))
        {
            throw new AssertionError("did not end in time: " + output());
        }
        return process.exitValue();
    }

    /** End it as Ctrl-C would. */
    void stop() throws InterruptedException
    {
        process.destroy();
        awaitExit();
    }

    /** {@inheritDoc} */
    public void close()
    {
        process.destroyForcibly();
    }
}
