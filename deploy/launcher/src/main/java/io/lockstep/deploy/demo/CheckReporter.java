package io.lockstep.deploy.demo;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.WaitReporter;
import io.lockstep.tools.ToolException;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Counts assertions and prints each as an {@code ok} or {@code FAIL} line. A failed assertion does not end its step; an
 * exception does, and all later steps are skipped. Single-threaded.
 */
public final class CheckReporter
{
    /** A named group of assertions. */
    @FunctionalInterface
    public interface Step
    {
        /** Runs the step. An exception counts as a failure and skips all later steps. */
        void run() throws Exception;
    }

    private final PrintStream out;
    private final long timeoutMs;
    private final long beginNs = System.nanoTime();
    private int passed;
    private int failed;
    private int omitted;
    private boolean broken;

    public CheckReporter(final PrintStream out)
    {
        this(out, Await.TIMEOUT_MS);
    }

    /** @param timeoutMs timeout of {@link #eventually}. */
    public CheckReporter(final PrintStream out, final long timeoutMs)
    {
        this.out = out;
        this.timeoutMs = timeoutMs;
    }

    /** Runs a step, unless an earlier step threw an exception or called {@link #skipLaterSteps}. */
    public void step(final String name, final Step step)
    {
        if (broken)
        {
            out.println("     (skipped: " + name + ")");
            return;
        }
        out.println();
        out.println(String.format(Locale.ROOT, "[%5.1fs] %s", seconds(), name));
        try
        {
            step.run();
        }
        catch (final Exception ex)
        {
            broken = true;
            failed++;
            out.println("FAIL " + name + " could not be finished: " +
                (ex instanceof ToolException ? ex.getMessage() : ex.toString()));
        }
        out.flush();
    }

    /** Call it after a failure that would make all later steps fail too. */
    public void skipLaterSteps()
    {
        broken = true;
    }

    /** Asserts that two values are equal. Numbers are compared by their text, so an Integer can equal a Long. */
    public void equal(final String what, final Object expected, final Object actual)
    {
        final boolean same = expected instanceof Number && actual instanceof Number ?
            expected.toString().equals(actual.toString()) : Objects.equals(expected, actual);
        report(same, what + (same ? " = " + actual : ": expected " + expected + " but got " + actual));
    }

    /** Asserts a condition, and prints {@code details} if it is false. */
    public void that(final String what, final boolean holds, final String details)
    {
        report(holds, holds ? what : what + ": " + details);
    }

    /**
     * Polls until a condition holds, and fails at the timeout.
     *
     * @param problem returns the reason why the condition does not hold yet; empty once it does.
     * @return true if the condition held in time.
     */
    public boolean eventually(final String what, final Supplier<String> problem)
    {
        final long fromNs = System.nanoTime();
        final String[] last = {""};
        final WaitReporter waiting = new WaitReporter(this::note);
        final boolean held = Await.until(timeoutMs, () ->
        {
            last[0] = problem.get();
            waiting.on(() -> last[0].isEmpty() ? "" : what + ": " + last[0]);
            return last[0].isEmpty();
        });
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
        report(held, held ? what + " after " + tookMs + " ms" :
            what + ": not within " + timeoutMs / 1000 + " s, " + last[0]);
        return held;
    }

    /** Reports a check that could not be made. It neither passes nor fails, and the summary counts it. */
    public void omit(final String what)
    {
        omitted++;
        out.println("SKIP " + what);
        out.flush();
    }

    /** Prints a line that is not an assertion. */
    public void note(final String text)
    {
        out.println("     " + text);
        out.flush();
    }

    private void report(final boolean ok, final String text)
    {
        if (ok)
        {
            passed++;
        }
        else
        {
            failed++;
        }
        out.println((ok ? "ok   " : "FAIL ") + text);
        out.flush();
    }

    /** Prints the totals, and returns {@link #allPassed()}. */
    public boolean summary()
    {
        out.println();
        out.println(String.format(Locale.ROOT, "%s: %d checks passed, %d failed, %sin %.1f s",
            allPassed() ? "PASSED" : "FAILED", passed, failed, 0 == omitted ? "" : omitted + " skipped, ", seconds()));
        out.flush();
        return allPassed();
    }

    /** Returns true if at least one assertion ran and none failed. */
    public boolean allPassed()
    {
        return 0 == failed && 0 < passed;
    }

    private double seconds()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) / 1000.0;
    }
}
