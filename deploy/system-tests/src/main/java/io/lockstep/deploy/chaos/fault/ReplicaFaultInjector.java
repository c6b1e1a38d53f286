package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.ReplicaSet;
import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.deploy.process.CommandFailure;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Fails one replica of a store at a time. The replica stays down until the bridge has written to the store without it,
 * and the next fault waits until all replicas are in sync. Subclasses add store-specific faults.
 */
abstract class ReplicaFaultInjector extends StagedFaultInjector
{
    /** How a replica is taken down. */
    enum Outage
    {
        KILL, PAUSE, ROLLING_RESTART, OTHER
    }

    private static final long RESUMES_WITHIN_MS = TimeUnit.MINUTES.toMillis(3);
    private static final long RETURNS_WITHIN_MS = TimeUnit.MINUTES.toMillis(10);
    /**
     * The number of batches that prove that the store works without the replica. One batch is not enough, because it
     * may have been acknowledged before the fault.
     */
    private static final int BATCHES_AS_PROOF = 2;
    private static final int MAX_BRIEF_PAUSE_MS = 4_000;
    /** Outlasts the clients' request and heartbeat timeouts, so that they give the replica up. */
    private static final int MIN_LONG_PAUSE_MS = 15_000;

    final ExchangeControl exchange;
    final Random random;
    private final Store store;
    private final ReplicaSet replicas;
    private final StoreProgressTracker stored;
    private final OutageRecorder failovers;
    private final Deque<String> toRestart = new ArrayDeque<>();
    private String victim;
    private boolean isAway;
    private boolean isStopping;
    private boolean awaitsProof;
    private long sinceMs;
    private long batchesBefore;
    private int pauses;

    ReplicaFaultInjector(
        final Store store, final ReplicaSet replicas, final ExchangeControl exchange, final StoreProgressTracker stored,
        final OutageRecorder failovers, final Random random, final Consumer<ChaosFault> done)
    {
        super(done);
        this.store = store;
        this.replicas = replicas;
        this.exchange = exchange;
        this.stored = stored;
        this.failovers = failovers;
        this.random = random;
    }

    abstract Outage outage(ChaosFault which);

    /** Starts a store-specific fault, and returns its minimum duration in milliseconds. */
    abstract long beginOther(ChaosFault which);

    abstract void endOther(ChaosFault which);

    /** Called at each step of a store-specific fault. */
    void continueOther()
    {
    }

    final String anyReplica()
    {
        return replicas.processes().get(random.nextInt(replicas.processes().size()));
    }

    /** Extends the current fault until the store has acknowledged batches without the replica. */
    final void awaitProof(final String replica)
    {
        victim = replica;
        awaitsProof = true;
        sinceMs = nowMs();
        batchesBefore = stored.batches(store);
    }

    @Override
    final long begin(final ChaosFault which)
    {
        isAway = true;
        switch (outage(which))
        {
            case KILL ->
            {
                awaitProof(anyReplica());
                exchange.kill(victim);
                return 0;
            }
            case PAUSE ->
            {
                return pause();
            }
            case ROLLING_RESTART ->
            {
                final List<String> order = new ArrayList<>(replicas.processes());
                Collections.shuffle(order, random);
                toRestart.addAll(order);
                stopNext();
                return 0;
            }
            default ->
            {
                return beginOther(which);
            }
        }
    }

    /** Every second pause is as short as a GC pause, so that the replica resumes in the middle of the failover. */
    private long pause()
    {
        victim = anyReplica();
        exchange.freeze(victim);
        if (0 == ++pauses % 2)
        {
            return random.nextInt(MAX_BRIEF_PAUSE_MS);
        }
        awaitProof(victim);
        return MIN_LONG_PAUSE_MS;
    }

    private void stopNext()
    {
        victim = toRestart.remove();
        exchange.stop(victim);
        isAway = true;
        isStopping = true;
        sinceMs = nowMs();
    }

    @Override
    final boolean isOver(final ChaosFault which, final boolean isDue)
    {
        return switch (outage(which))
        {
            case ROLLING_RESTART -> isLastStopped(which);
            case OTHER ->
            {
                continueOther();
                yield hasResumed(which) && isDue;
            }
            default -> hasResumed(which) && isDue;
        };
    }

    /**
     * Advances a rolling restart. Returns true once the last replica is stopped and settlement has resumed without it;
     * {@link #end} then starts that replica.
     */
    private boolean isLastStopped(final ChaosFault which)
    {
        if (!isAway)
        {
            requireWithin(RETURNS_WITHIN_MS, victim + " is not in sync", which);
            if (isWhole(which))
            {
                stopNext();
            }
        }
        else if (isStopping)
        {
            requireWithin(RETURNS_WITHIN_MS, victim + " has not stopped", which);
            isStopping = exchange.isRunning(victim);
            if (!isStopping)
            {
                awaitProof(victim);
            }
        }
        else if (hasResumed(which))
        {
            if (toRestart.isEmpty())
            {
                return true;
            }
            exchange.start(victim);
            isAway = false;
            sinceMs = nowMs();
        }
        return false;
    }

    private boolean hasResumed(final ChaosFault which)
    {
        if (!awaitsProof)
        {
            return true;
        }
        if (stored.batches(store) < batchesBefore + BATCHES_AS_PROOF)
        {
            requireWithin(RESUMES_WITHIN_MS, "settlement has not resumed without " + victim, which);
            return false;
        }
        awaitsProof = false;
        failovers.add(which, nowMs() - sinceMs);
        return true;
    }

    private void requireWithin(final long limitMs, final String complaint, final ChaosFault which)
    {
        if (nowMs() - sinceMs > limitMs)
        {
            throw new CommandFailure(
                complaint + " within " + TimeUnit.MILLISECONDS.toMinutes(limitMs) + " minutes: " + which.words());
        }
    }

    @Override
    final ChaosFault end(final ChaosFault which, final long nowMs)
    {
        switch (outage(which))
        {
            case KILL, ROLLING_RESTART -> exchange.start(victim);
            case PAUSE -> exchange.thaw(victim);
            default -> endOther(which);
        }
        batchesBefore = stored.batches(store);
        return which;
    }

    @Override
    final boolean hasRecovered(final ChaosFault which, final long nowMs)
    {
        return isWhole(which) && stored.batches(store) > batchesBefore;
    }

    private boolean isWhole(final ChaosFault which)
    {
        for (final String process : replicas.processes())
        {
            if (!exchange.isRunning(process))
            {
                throw new CommandFailure(process + " exited unexpectedly after: " + which.words());
            }
        }
        return replicas.isInSync();
    }
}
