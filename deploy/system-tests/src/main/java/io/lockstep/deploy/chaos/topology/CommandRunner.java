package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.LogTail;
import io.lockstep.util.UncheckedIo;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs programs to completion, and appends their output to one log. Thread-safe. */
public final class CommandRunner
{
    private static final int LINES_SHOWN = 12;

    private final Path log;
    private final long runTimeoutMs;

    public CommandRunner(final Path log)
    {
        this(log, Await.TIMEOUT_MS);
    }

    public CommandRunner(final Path log, final long runTimeoutMs)
    {
        this.log = log;
        this.runTimeoutMs = runTimeoutMs;
    }

    /** @throws CommandFailure unless the exit code is 0. */
    public void run(final String... command)
    {
        run(List.of(command));
    }

    void run(final List<String> command)
    {
        final int code = exitCode(command, log, runTimeoutMs);
        if (0 != code)
        {
            throw new CommandFailure(String.join(" ", command) + " exited with code " + code + "; " + log +
                " ends with:\n    " + String.join("\n    ", LogTail.lastLines(log, LINES_SHOWN)));
        }
    }

    /** Runs a command of this checkout's or package's launcher. */
    public void lockstep(final String... arguments)
    {
        run(Stream.concat(Stream.of(LauncherScript.program()), Stream.of(arguments)).toList());
    }

    /** Runs a command of a launcher on a local instance. */
    public void runOn(final Instance instance, final String launcher, final String... arguments)
    {
        run(Stream.of(Stream.of(launcher), Stream.of(arguments), Stream.of("--dir=" + instance.dir()))
            .flatMap((words) -> words).toList());
    }

    /** Returns the output, whatever the exit code. */
    List<String> output(final String name, final List<String> command)
    {
        return output(name, command, Await.TIMEOUT_MS);
    }

    List<String> output(final String name, final List<String> command, final long timeoutMs)
    {
        final Path file = log.resolveSibling(name + ".log");
        DirectoryTree.delete(file);
        exitCode(command, file, timeoutMs);
        return UncheckedIo.get(() -> Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }

    /** Starts a program that runs until the namespaces end. Its standard input stays open. */
    Process start(final List<String> command)
    {
        try
        {
            return builder(command, log).start();
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot run " + command.get(0) + ": " + ex.getMessage(), ex);
        }
    }

    private static int exitCode(final List<String> command, final Path output, final long timeoutMs)
    {
        return Foreground.run(
            command.get(0), builder(command, output).redirectInput(new File("/dev/null")), timeoutMs);
    }

    private static ProcessBuilder builder(final List<String> command, final Path output)
    {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().put("LOCKSTEP_SKIP_BUILD", "1");
        return builder;
    }
}
