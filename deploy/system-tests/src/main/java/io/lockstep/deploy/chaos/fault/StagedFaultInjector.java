package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Injects a queue of faults into one component, each after the component has recovered from the previous one. The
 * injector is a non-blocking state machine, so that several injectors can share a thread and their faults overlap.
 */
abstract class StagedFaultInjector
{
    private enum Stage
    {
        /** Healthy; the next fault may start. */
        HEALTHY,
        /** The fault is in effect. */
        FAILING,
        /** The cause is removed, but the component has not yet shown progress. */
        RECOVERING
    }

    private static final long RECOVERS_WITHIN_MS = TimeUnit.MINUTES.toMillis(10);

    private final Deque<ChaosFault> faults = new ArrayDeque<>();
    private final Consumer<ChaosFault> done;
    private Stage stage = Stage.HEALTHY;
    private ChaosFault fault;
    private long untilMs;
    private long stepMs;

    StagedFaultInjector(final Consumer<ChaosFault> done)
    {
        this.done = done;
    }

    final void enqueue(final Collection<ChaosFault> more)
    {
        faults.addAll(more);
    }

    /** Discards the queued faults, except one that is already armed. */
    final void cancelPending()
    {
        final ChaosFault bound = faults.peek();
        faults.clear();
        if (null != bound && isNextArmed())
        {
            faults.add(bound);
        }
    }

    /** Whether the next fault is already armed and can no longer be cancelled. */
    boolean isNextArmed()
    {
        return false;
    }

    /** The next queued fault, or null. */
    final ChaosFault next()
    {
        return faults.peek();
    }

    /** The {@code nowMs} argument of the current call to {@link #step}. */
    final long nowMs()
    {
        return stepMs;
    }

    final boolean isHealthy()
    {
        return Stage.HEALTHY == stage;
    }

    /**
     * Advances the state machine.
     *
     * @param nowMs from a monotonic clock.
     * @return false once no fault is left and the component is healthy.
     */
    final boolean step(final long nowMs)
    {
        stepMs = nowMs;
        switch (stage)
        {
            case HEALTHY ->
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
                    stage = Stage.HEALTHY;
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

    /** Starts the fault, and returns the milliseconds after which {@link #isOver} is called with {@code isDue} set. */
    abstract long begin(ChaosFault which);

    boolean isOver(final ChaosFault which, final boolean isDue)
    {
        return isDue;
    }

    /** Removes the cause, and returns the fault that actually occurred. */
    abstract ChaosFault end(ChaosFault which, long nowMs);

    abstract boolean hasRecovered(ChaosFault which, long nowMs);
}
