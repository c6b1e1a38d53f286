package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Programs;
import io.lockstep.util.Threads;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Re-executes the launcher in private network, mount and PID namespaces. The kernel removes them when the command
 * exits, even if it is killed. Stateless.
 */
public final class NamespaceIsolation
{
    private static final List<String> UNSHARE =
        List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");
    private static final long END_TIMEOUT_S = 60;
    private static final int INTERRUPTED = 130;

    private NamespaceIsolation()
    {
    }

    /** Why this machine or user cannot create the namespaces; empty if it can. */
    public static String reasonMissing()
    {
        try
        {
            if (!Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid")))
            {
                return "needs root";
            }
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return "needs Linux";
        }
        for (final String program : List.of("unshare", "nsenter", "ip", "mount"))
        {
            if (!Programs.has(program))
            {
                return "needs the program " + program;
            }
        }
        final List<String> trial = new ArrayList<>(UNSHARE);
        trial.add("true");
        return 0 == Foreground.run("unshare", new ProcessBuilder(trial), Await.TIMEOUT_MS) ? "" :
            "needs a kernel and a container that allow namespaces";
    }

    /** Runs the launcher with these arguments in new namespaces, and returns its exit code. */
    public static int run(final List<String> arguments)
    {
        final List<String> command = new ArrayList<>(UNSHARE);
        command.add(LauncherScript.program());
        command.addAll(arguments);
        try
        {
            // Standard input stays a pipe from this process: see endWithCaller.
            final Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            return AbortShutdownHook.during(() -> end(process), () -> await(process));
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot run " + command.get(0) + ": " + ex.getMessage(), ex);
        }
    }

    private static int await(final Process process)
    {
        try
        {
            return process.waitFor();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", ex);
        }
    }

    private static void end(final Process process)
    {
        try
        {
            process.getOutputStream().close();
            process.onExit().completeOnTimeout(process, END_TIMEOUT_S, TimeUnit.SECONDS).join();
        }
        catch (final IOException ex)
        {
            System.err.println("lockstep: cannot stop the isolated process: " + ex.getMessage());
        }
        process.destroyForcibly();
    }

    /** Makes the isolated process exit when its standard input closes, which happens even if the caller is killed. */
    public static void endWithCaller()
    {
        Threads.daemon("caller-watch", () ->
        {
            try
            {
                System.in.transferTo(OutputStream.nullOutputStream());
            }
            catch (final IOException ex)
            {
                System.err.println("lockstep: the parent process is gone: " + ex.getMessage());
            }
            System.exit(INTERRUPTED);
        }).start();
    }
}
