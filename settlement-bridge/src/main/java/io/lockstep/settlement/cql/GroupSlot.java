package io.lockstep.settlement.cql;

import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.UnknownEventException;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.SinkStatus.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/** Whether and where one group of tables is being written. The state of a {@link ProjectionScheduler}'s thread. */
final class GroupSlot
{
    private static final Logger LOG = LoggerFactory.getLogger(GroupSlot.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    final GroupProgress progress;
    final CqlWriterLease lease;
    /** Whether "main" and "synced" wait for the group. Passes read this. */
    volatile boolean isCounted;
    ProjectionPass pass;
    /** Why this bridge does not write the group, or null if it does. */
    String standby = "";
    /** Whether a store node may have lost rows that are not rewritten yet. */
    boolean isSuspect;
    /** The generation that begins once the pass has ended. */
    GroupPhase nextPhase;

    private final String sink;
    private final SinkCommands commands;
    private String pause;
    private String halt;
    private String error = "";
    private long haltedSeq;
    private long skippedSeq;
    private long singlyUntil;
    private long retryNs = System.nanoTime();

    GroupSlot(final ShardStore store, final GroupProgress progress, final String owner)
    {
        this.progress = progress;
        sink = store.name();
        lease = new CqlWriterLease(store.range().rowId(name()), owner, System::nanoTime);
        commands = new SinkCommands(store.configuration().journalDir(), sink + "." + name());
        isCounted = !progress.phase().isFilling();
    }

    String name()
    {
        return progress.group().word();
    }

    boolean isLocal()
    {
        return null == standby;
    }

    /** Returns whether the group waits for an operator. */
    boolean isStopped()
    {
        return null != pause || null != halt;
    }

    private boolean isRunnable()
    {
        return isLocal() && !isStopped() && null == nextPhase;
    }

    boolean needsPass()
    {
        return null == pass && isRunnable() && !isSuspect && System.nanoTime() - retryNs >= 0;
    }

    /** Returns the eventSeq up to which the group is written in a pass of its own, one event at a time; or 0. */
    long singlyUntil()
    {
        return progress.acknowledged().eventSeq() < singlyUntil ? singlyUntil : 0;
    }

    /**
     * Returns the skipped event that this group itself rejected, while the group is written one event at a time. The
     * compact layout's pages omit no other skipped event, because a rewrite that included it would split the pages
     * differently.
     */
    Set<Long> ownSkippedSeqs()
    {
        return 0 == singlyUntil() || 0 == skippedSeq ? Set.of() : Set.of(skippedSeq);
    }

    void readCommands()
    {
        if (null != commands.read(SinkCommands.Command.RESUME))
        {
            commands.done(SinkCommands.Command.PAUSE);
            commands.done(SinkCommands.Command.RESUME);
            halt = null;
        }
        final String reason = commands.read(SinkCommands.Command.PAUSE);
        if (isLocal() && (null == reason) != (null == pause))
        {
            LOG.info("sink {} {} the tables {}", sink, null == reason ? "resumes" : "pauses", name());
        }
        pause = reason;
        abortUnlessRunnable();
    }

    void abortUnlessRunnable()
    {
        if (null != pass && !isRunnable())
        {
            pass.abort();
        }
    }

    void load(final StoreProgress stored, final String nodes)
    {
        if (null != nextPhase)
        {
            progress.phase(nextPhase);
            isCounted = !nextPhase.isFilling();
            nextPhase = null;
            singlyUntil = 0;
        }
        progress.load(stored, nodes);
    }

    static boolean isRejection(final Throwable failure)
    {
        return failure instanceof SinkHaltedException || failure instanceof UnknownEventException;
    }

    /**
     * Handles the end of the group's pass. Any event of any group in the pass may have caused a rejection, so each
     * group first continues alone, one event at a time.
     *
     * @param trySkip skips an event from now on if an operator has ordered that, and returns whether it does.
     */
    void onEnded(final LongPredicate trySkip)
    {
        final Throwable failure = pass.failure();
        final long eventSeq = pass.givenSeq();
        if (isRejection(failure) && eventSeq > pass.storedSeq())
        {
            if (eventSeq > singlyUntil)
            {
                LOG.info("sink {} writes the tables {} singly, because a batch was rejected", sink, name());
                singlyUntil = eventSeq;
            }
            else if (eventSeq != skippedSeq && trySkip.test(eventSeq))
            {
                skippedSeq = eventSeq;
            }
            else
            {
                halt(eventSeq,
                    "event " + eventSeq + ": " + failure.getMessage() + "; remove the cause and resume, or skip it");
            }
        }
        else if (failure instanceof TailHaltedException)
        {
            halt(0, "the nodes do not supply the events after " + eventSeq + "; check events.archive.dir: " +
                failure.getMessage());
        }
        else if (isRejection(failure) || failure instanceof Error)
        {
            halt(0, isRejection(failure) ? failure.getMessage() : failure.toString());
        }
        else if (null != failure)
        {
            if (!failure.toString().equals(error))
            {
                LOG.warn("sink {} will retry the tables {}: {}", sink, name(), failure.toString());
            }
            error = failure.toString();
            retryNs = System.nanoTime() + RETRY_NS;
        }
        pass = null;
    }

    private void halt(final long eventSeq, final String reason)
    {
        LOG.error("ALARM sink {} halted for the tables {}: {}", sink, name(), reason);
        halt = reason;
        haltedSeq = eventSeq;
    }

    void onSkipped(final long eventSeq)
    {
        halt = haltedSeq == eventSeq ? null : halt;
    }

    /** @param limitSeq the last event that there is to write. */
    SinkStatus.Group status(final long limitSeq)
    {
        if (null != pass && !pass.isEnding() && pass.hasWorked(limitSeq))
        {
            error = "";
        }
        final String retry = null == pass || pass.error().isEmpty() ? error : pass.error();
        final State state = null != pause && null == pass ? State.PAUSED : !isLocal() ? State.STANDBY :
            null != halt ? State.HALTED : retry.isEmpty() ? State.RUNNING : State.RETRYING;
        final String reason = switch (state)
        {
            case PAUSED -> pause;
            case STANDBY -> standby;
            case HALTED -> halt;
            case RUNNING, RETRYING -> retry;
        };
        return new SinkStatus.Group(name(), progress.acknowledged().eventSeq(), state, reason,
            State.HALTED == state ? haltedSeq : 0, progress.phase().isFilling());
    }
}
