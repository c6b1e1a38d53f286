package io.lockstep.deploy.chaos;

import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One part that fails again and again, each time after it has recovered. Several parts take turns on one thread, so
 * their faults overlap.
 */
abstract class Trouble
{
    private enum Stage
    {
        /** It works; the next fault may begin. */
        WELL,
        /** It does not work. */
        FAILING,
        /** The cause is gone; it has not shown yet that it works. */
        RECOVERING
    }

    private static final long RECOVERS_WITHIN_MS = TimeUnit.MINUTES.toMillis(10);

    private final Deque<Fault> faults = new ArrayDeque<>();
    private final Consumer<Fault> done;
    private Stage stage = Stage.WELL;
    private Fault fault;
    private long untilMs;
    private long stepMs;

    Trouble(final Consumer<Fault> done)
    {
        this.done = done;
    }

    final void expect(final Collection<Fault> more)
    {
        faults.addAll(more);
    }

    /** Begin no other fault. */
    final void calmDown()
    {
        final Fault bound = faults.peek();
        faults.clear();
        if (null != bound && isBound())
        {
            faults.add(bound);
        }
    }

    /** @return true if nothing can keep the next fault from happening. */
    boolean isBound()
    {
        return false;
    }

    /** @return the fault that comes next, or null. */
    final Fault next()
    {
        return faults.peek();
    }

    /** @return the time of the present step. */
    final long nowMs()
    {
        return stepMs;
    }

    final boolean isWell()
    {
        return Stage.WELL == stage;
    }

    /**
     * Do what is due.
     *
     * @param nowMs by a clock that only runs forward.
     * @return false when no fault is left and the part works.
     */
    final boolean step(final long nowMs)
    {
        stepMs = nowMs;
        switch (stage)
        {
            case WELL ->
            {
                if (faults.isEmpty())
                {
                    return false;
                }
                fault = faults.remove();
                untilMs = nowMs + begin(fault);
                stage = Stage.FAILING;
            }
            case FAILING ->
            {
                if (isOver(fault, nowMs >= untilMs))
                {
                    fault = end(fault, nowMs);
                    untilMs = nowMs + RECOVERS_WITHIN_MS;
                    stage = Stage.RECOVERING;
                }
            }
            default ->
            {
                if (hasRecovered(fault, nowMs))
                {
                    done.accept(fault);
                    stage = Stage.WELL;
                }
                else if (nowMs >= untilMs)
                {
                    throw new CommandFailure("no recovery within " +
                        TimeUnit.MILLISECONDS.toMinutes(RECOVERS_WITHIN_MS) + " minutes after: " + fault.words());
                }
            }
        }
        return true;
    }

    /** @return for how many milliseconds at most the fault lasts. */
    abstract long begin(Fault which);

    boolean isOver(final Fault which, final boolean isDue)
    {
        return isDue;
    }

    /** @return the fault that it has been in fact. */
    abstract Fault end(Fault which, long nowMs);

    abstract boolean hasRecovered(Fault which, long nowMs);
}
