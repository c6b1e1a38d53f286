package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the other shards of a bridge closed while the first one undoes a lost history for all. An open shard would
 * write its lost position back. Thread-safe.
 */
public final class UndoBarrier
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final SinkCommands firstShard;
    private final Set<KeyRange> open = new HashSet<>();
    private final Set<KeyRange> waiting = new HashSet<>();

    public UndoBarrier(final SettlementConfiguration configuration)
    {
        firstShard = new SinkCommands(configuration.journalDir(), "cql");
    }

    /** @throws IllegalStateException if the shard must stay closed. */
    synchronized void onOpening(final KeyRange shard)
    {
        if (isBarred(shard))
        {
            waiting.add(shard);
            throw new IllegalStateException("waiting for the first shard, which undoes the lost events");
        }
        waiting.remove(shard);
        open.add(shard);
    }

    synchronized void onClosed(final KeyRange shard)
    {
        open.remove(shard);
        notifyAll();
    }

    /** A shard that has halted at the lost history reopens too, so it resumes after the undo. */
    synchronized boolean isReopenDue(final KeyRange shard)
    {
        return !waiting.contains(shard) && isBarred(shard);
    }

    private boolean isBarred(final KeyRange shard)
    {
        return 1 != shard.number() && SinkCommands.UNDO.equals(firstShard.read(SinkCommands.Command.REBUILD));
    }

    /** @throws IllegalStateException if a shard stays open, so that the undo must be repeated. */
    synchronized void awaitClosed() throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!open.isEmpty())
        {
            final long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0)
            {
                throw new IllegalStateException(
                    "undo postponed: shard " + open.iterator().next().number() + " is still writing");
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        }
    }
}
