package io.lockstep.settlement.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Runs named checks and prints one line for each as soon as it ends. Single-threaded. */
final class CheckReport
{
    static final int EXIT_FAILED = 1;
    static final int EXIT_NOT_CHECKED = 2;

    private final Consumer<String> out;
    private final List<String> failed = new ArrayList<>();
    private final List<String> unreachable = new ArrayList<>();
    private int passed;
    private int skipped;

    /** One check. It returns a short detail for its line, and throws to fail. */
    interface Probe
    {
        String run() throws Exception;
    }

    CheckReport(final Consumer<String> out)
    {
        this.out = out;
    }

    static void require(final boolean holds, final String failure)
    {
        if (!holds)
        {
            throw new CheckFailedException(failure);
        }
    }

    static void requireEqual(final String subject, final Object expected, final Object actual)
    {
        require(Objects.equals(expected, actual), subject + ": expected " + expected + ", got " + actual);
    }

    /** Returns whether the check passed, so that the caller can leave out checks that depend on it. */
    boolean check(final String name, final Probe probe)
    {
        return run(name, probe, failed, "FAIL  ");
    }

    /** Like {@link #check}, but a failure means that the store could not be checked at all. */
    boolean connect(final String name, final Probe probe)
    {
        return run(name, probe, unreachable, "ERROR ");
    }

    /** Reports a check that this store, or this user's permissions, do not allow. The exit code is unaffected. */
    void skip(final String name, final String reason)
    {
        skipped++;
        out.accept("skip  " + name + ": " + reason);
    }

    private boolean run(final String name, final Probe probe, final List<String> failures, final String label)
    {
        try
        {
            final String detail = probe.run();
            passed++;
            out.accept("ok    " + name + ": " + detail);
            return true;
        }
        catch (final Exception | LinkageError ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            failures.add(name);
            out.accept(label + name + ": " + reason(ex));
            return false;
        }
    }

    private static String reason(final Throwable failure)
    {
        final boolean isWrapper = failure instanceof ExecutionException || failure instanceof CompletionException;
        if (isWrapper && null != failure.getCause())
        {
            return reason(failure.getCause());
        }
        return null == failure.getMessage() ? failure.toString() : failure.getMessage().replaceAll("\\s+", " ");
    }

    List<String> failed()
    {
        return List.copyOf(failed);
    }

    /** Prints the last line and returns the exit code. A run without a passed check is never a success. */
    int finish()
    {
        final String counts = "all: " + passed + " passed, " + skipped + " skipped";
        final String notChecked = unreachable.isEmpty() ? "" : "; not checked: " + String.join(", ", unreachable);
        if (!failed.isEmpty())
        {
            out.accept("FAIL  " + counts + ", " + failed.size() + " failed: " + String.join(", ", failed) + notChecked);
            return EXIT_FAILED;
        }
        final boolean isComplete = unreachable.isEmpty() && passed > 0;
        out.accept((isComplete ? "ok    " : "ERROR ") + counts + notChecked);
        return isComplete ? 0 : EXIT_NOT_CHECKED;
    }
}
