package io.lockstep.deploy.process;

import io.lockstep.logging.LogRotator;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Starts detached processes, waits until they are ready, and stops them. A process's only record is its {@link
 * PidFile}, so a later command can stop the processes of an earlier one.
 * <p>
 * Not thread-safe, except {@link #abort()}, which a shutdown hook may call at any time.
 */
public final class Supervisor
{
    /** Sentinel for an unknown exit code. */
    public static final int NO_EXIT_CODE = -1;

    private static final int CULPRIT_LINES = 25;
    private static final int LEAST_RESTARTS = 2;
    private static final long RESTART_DELAY_MS = 1_000;
    private static final long NO_PID = 0;
    private static final long EXIT_CODE_TIMEOUT_MS = 5_000;

    private final Path pidDirectory;
    private final Progress progress;
    private final Map<String, Process> children = new LinkedHashMap<>();
    private final Deque<String> startedHere = new ArrayDeque<>();
    private volatile boolean aborted;

    public Supervisor(final Path pidDirectory, final Progress progress)
    {
        this.pidDirectory = pidDirectory;
        this.progress = progress;
    }

    /** The pid file of a process, which need not exist. */
    public PidFile pidFile(final String name)
    {
        return new PidFile(pidDirectory.resolve(name + ".pid"));
    }

    /** The pid of the named process, if it is running. */
    public OptionalLong livePid(final String name)
    {
        return pidFile(name).livePid();
    }

    /**
     * Writes placeholder pid files for processes that are about to start, so that {@code status} does not report them
     * as left out. {@link #stopStarted} removes the files.
     */
    public void expect(final List<String> names)
    {
        synchronized (startedHere)
        {
            failIfAborted();
            for (final String name : names)
            {
                pidFile(name).write(NO_PID);
                startedHere.addLast(name);
            }
        }
    }

    /**
     * Starts a process without waiting for readiness.
     *
     * @throws CommandFailure if the program cannot be run.
     */
    public void start(final ProcessSpec spec)
    {
        spec.prepare().run();
        synchronized (startedHere)
        {
            failIfAborted();
            spawn(spec);
            startedHere.remove(spec.name());
            startedHere.addLast(spec.name());
        }
    }

    private void spawn(final ProcessSpec spec)
    {
        // A new session shields the process from this terminal's Ctrl-C and hang-up.
        final List<String> command = new ArrayList<>();
        if (Programs.has("setsid"))
        {
            command.add("setsid");
        }
        command.addAll(spec.command());
        final File log = spec.log().toFile();
        try
        {
            Files.createDirectories(spec.log().getParent());
            Files.createDirectories(spec.workingDirectory());
            final ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put(LogRotator.FOLDER_VARIABLE, log.getAbsoluteFile().getParent());
            final Process process = builder
                .directory(spec.workingDirectory().toFile())
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();
            pidFile(spec.name()).write(process.pid());
            children.put(spec.name(), process);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot start " + spec.name() + ": " + ex.getMessage(), ex);
        }
    }

    /**
     * Waits until all the given processes, which this object started, are ready.
     *
     * @param timeoutMs for all processes together.
     * @throws CommandFailure if one exits or times out, with its name and the tail of its log.
     */
    public void awaitReady(final List<ProcessSpec> specs, final long timeoutMs)
    {
        final List<ProcessSpec> pending = new ArrayList<>(specs);
        final Map<String, String> reasons = new LinkedHashMap<>();
        final WaitReporter waiting = new WaitReporter(progress::say);
        final Map<String, Long> retryAtMs = new LinkedHashMap<>();
        final Map<String, Integer> restarted = new LinkedHashMap<>();
        final long beginMs = nowMs();
        while (!pending.isEmpty())
        {
            for (final ProcessSpec spec : List.copyOf(pending))
            {
                failIfAborted();
                if (!isRunning(spec, retryAtMs, restarted, beginMs))
                {
                    reasons.put(spec.name(), "exited, restarting");
                    continue;
                }
                final String reason = spec.readiness().reasonNotReady();
                reasons.put(spec.name(), reason);
                if (reason.isEmpty())
                {
                    pending.remove(spec);
                    reasons.remove(spec.name());
                    progress.say(spec.name() + " ready" + (spec.endpoint().isEmpty() ? "" : " on " + spec.endpoint()));
                }
                else if (spec.readiness().isFinal(reason))
                {
                    throw failure(spec, "cannot become ready (" + reason + ")");
                }
                else if (nowMs() - beginMs > timeoutMs)
                {
                    throw failure(spec, "is not ready after " + timeoutMs / 1000 + " s (" + reason + ")");
                }
            }
            waiting.on(() -> join(reasons));
            Await.rest();
        }
    }

    private static String join(final Map<String, String> reasons)
    {
        return reasons.entrySet().stream().map((entry) -> entry.getKey() + " (" + entry.getValue() + ")")
            .collect(Collectors.joining(", "));
    }

    private boolean isRunning(
        final ProcessSpec spec, final Map<String, Long> retryAtMs, final Map<String, Integer> restarted,
        final long beginMs)
    {
        if (livePid(spec.name()).isPresent())
        {
            return true;
        }
        final Long retryAt = retryAtMs.get(spec.name());
        if (null != retryAt)
        {
            if (nowMs() >= retryAt)
            {
                retryAtMs.remove(spec.name());
                synchronized (startedHere)
                {
                    failIfAborted();
                    spawn(spec);
                }
            }
            return false;
        }
        final int restarts = restarted.getOrDefault(spec.name(), 0);
        if (0 == spec.retryForMs() || nowMs() - beginMs > spec.retryForMs() && restarts >= LEAST_RESTARTS)
        {
            throw failure(spec, "exited before it was ready" + exitCodeInWords(spec.name()));
        }
        progress.say(spec.name() + " exited" + exitCodeInWords(spec.name()) +
            " before it was ready; restarting it (log: " + spec.log() + ")");
        restarted.put(spec.name(), restarts + 1);
        retryAtMs.put(spec.name(), nowMs() + RESTART_DELAY_MS);
        return false;
    }

    private String exitCodeInWords(final String name)
    {
        final int code = exitCode(name);
        return NO_EXIT_CODE == code ? "" : " with exit code " + code;
    }

    /** The exit code of a terminated process, or {@link #NO_EXIT_CODE} if this object did not start it. */
    public int exitCode(final String name)
    {
        final Process child = children.get(name);
        try
        {
            // The kernel reports the exit slightly before this JVM has reaped the child.
            final boolean collected = null != child && child.waitFor(EXIT_CODE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            return collected ? child.exitValue() : NO_EXIT_CODE;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return NO_EXIT_CODE;
        }
    }

    private static CommandFailure failure(final ProcessSpec spec, final String what)
    {
        final StringBuilder text = new StringBuilder(spec.name()).append(' ').append(what);
        final List<String> lines = LogTail.lastLines(spec.log(), CULPRIT_LINES);
        text.append(lines.isEmpty() ? "; its log " : "; the end of its log ").append(spec.log());
        text.append(lines.isEmpty() ? " is empty" : ":");
        lines.forEach((line) -> text.append("\n    ").append(line));
        return new CommandFailure(text.toString());
    }

    /**
     * Stops a process with SIGTERM, or with SIGKILL after the timeout. Prints nothing if it is not running.
     *
     * @return false if it had to be killed.
     */
    public boolean stop(final String name, final long timeoutMs)
    {
        return signal(name) ? awaitStopped(name, timeoutMs) : forget(name);
    }

    private boolean forget(final String name)
    {
        pidFile(name).delete();
        return true;
    }

    /** Sends SIGTERM without waiting, and returns whether the process was running. */
    public boolean signal(final String name)
    {
        final OptionalLong pid = livePid(name);
        return pid.isPresent() && ProcessHandle.of(pid.getAsLong()).map(ProcessHandle::destroy).orElse(false);
    }

    /**
     * Waits for a signalled process to exit, and kills it after the timeout.
     *
     * @return false if it had to be killed.
     */
    public boolean awaitStopped(final String name, final long timeoutMs)
    {
        final PidFile pidFile = pidFile(name);
        final WaitReporter waiting = new WaitReporter(progress::say);
        final boolean clean = Await.until(timeoutMs, () ->
        {
            waiting.on(() -> name + " to exit");
            return pidFile.livePid().isEmpty();
        });
        if (clean)
        {
            progress.say(name + " stopped");
        }
        else
        {
            progress.say(name + " did not exit within " + timeoutMs / 1000 + " s of SIGTERM: killing it");
            kill(name);
        }
        pidFile.delete();
        return clean;
    }

    /**
     * Sends SIGKILL and waits for the exit. The pid file stays, as after a crash.
     *
     * @return whether the process was running.
     */
    public boolean kill(final String name)
    {
        final PidFile pidFile = pidFile(name);
        final OptionalLong pid = pidFile.livePid();
        if (pid.isEmpty())
        {
            return false;
        }
        ProcessHandle.of(pid.getAsLong()).ifPresent(ProcessHandle::destroyForcibly);
        Await.require(TimeUnit.SECONDS.toMillis(10), () -> pidFile.livePid().isEmpty(),
            () -> name + " (pid " + pid.getAsLong() + ") survives SIGKILL: it hangs in the kernel");
        return true;
    }

    /**
     * Stops the processes that this object started, newest first.
     *
     * @param timeoutMs per process.
     */
    public void stopStarted(final long timeoutMs)
    {
        final List<String> names = new ArrayList<>();
        synchronized (startedHere)
        {
            startedHere.descendingIterator().forEachRemaining(names::add);
            startedHere.clear();
        }
        final List<String> signalled = names.stream().filter(this::signal).toList();
        signalled.forEach((name) -> awaitStopped(name, timeoutMs));
        names.forEach(this::forget);
    }

    /** Prevents further starts, and makes {@link #awaitReady} fail. */
    public void abort()
    {
        synchronized (startedHere)
        {
            aborted = true;
        }
    }

    private void failIfAborted()
    {
        if (aborted)
        {
            throw new CommandFailure("interrupted");
        }
    }

    private static long nowMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
