package io.lockstep.settlement.sink;

import io.lockstep.client.TailHaltedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Carries out a sink's rebuild command: an undo of the lost history where that is possible, or else a wipe. */
final class StoreRebuilder
{
    private static final Logger LOG = LoggerFactory.getLogger(StoreRebuilder.class);
    /** A rebuild that names this many topics wipes all that are made from events. */
    private static final int REBUILT_TOPICS = 3;

    private final EventSink sink;
    private final SinkStatus status;
    private final EventFeed feed;
    private final SinkCommands commands;
    private final RebuildGuard guard;

    StoreRebuilder(
        final EventSink sink,
        final SinkStatus status,
        final EventFeed feed,
        final SinkCommands commands,
        final Predicate<SinkPosition> isRecorded)
    {
        this.sink = sink;
        this.status = status;
        this.feed = feed;
        this.commands = commands;
        guard = new RebuildGuard(feed.recording(), feed.journal(), feed.journalDamaged(), isRecorded, System::nanoTime);
    }

    /** The command stays pending until it is done, so a restart repeats it. */
    void run(final String argument, final Supplier<Fork> forks) throws Exception
    {
        final SinkPosition recent = sink.recentPosition();
        final Fork newest = 0 == recent.eventSeq() || SinkCommands.UNDO.equals(argument) ? null : forks.get();
        if (null != newest && newest.isLost().test(recent))
        {
            sink.cutRecentBackTo(newest.shared());
        }
        if (SinkCommands.RECENT.equals(argument))
        {
            wipeToRecent();
        }
        else if (!SinkCommands.UNDO.equals(argument))
        {
            wipe(argument, "");
        }
        else
        {
            try
            {
                undo(forks.get());
            }
            catch (final UndoRejectedException ex)
            {
                LOG.warn("sink {} cannot undo the lost events, and is rebuilt instead: {}", sink.name(),
                    ex.getMessage());
                wipe("", "; an undo is not possible either: " + ex.getMessage() +
                    "; once that has changed, run lockstep loss realign --again");
            }
        }
        commands.done(SinkCommands.Command.REBUILD);
    }

    private void wipe(final String topics, final String note) throws Exception
    {
        final String objection = guard.objection(SinkPosition.EMPTY, sink::furthest,
            topics.isEmpty() || Arrays.stream(topics.split(" ")).distinct().count() >= REBUILT_TOPICS);
        if (null != objection)
        {
            throw reject(objection + note);
        }
        guard.discardLostJournal();
        sink.wipe(topics);
    }

    private void wipeToRecent() throws Exception
    {
        final SinkPosition start = sink.recentPosition();
        final String objection = 0 == start.eventSeq() ?
            "this bridge has kept no recent event; rebuild without --recent" :
            guard.objection(start, sink::furthest, true);
        if (null != objection)
        {
            throw reject(objection);
        }
        beginJournalAt(start, "beginning again after event " + start.eventSeq());
        try
        {
            sink.wipeToRecent();
        }
        catch (final UndoRejectedException ex)
        {
            throw reject(ex.getMessage());
        }
    }

    /**
     * Drops the command. If it stayed pending, it would wipe the store unexpectedly once the cause of the reject is
     * gone.
     */
    private SinkHaltedException reject(final String reason)
    {
        commands.done(SinkCommands.Command.REBUILD);
        return new SinkHaltedException("rebuild rejected, and the store is unchanged: " + reason);
    }

    private void undo(final Fork fork) throws Exception
    {
        if (null == fork)
        {
            throw new UndoRejectedException("no record has the position of the fork");
        }
        final SinkPosition furthest = sink.furthest();
        final boolean isBeyond = furthest.eventSeq() > fork.sharedSeq();
        if (0 != furthest.eventSeq() && !(isBeyond && fork.isLost().test(furthest)))
        {
            if (!(isBeyond && feed.holds(furthest)))
            {
                requireNext(furthest);
            }
            if (isBeyond)
            {
                LOG.info("sink {} has nothing to undo: its event {} is the cluster's", sink.name(),
                    furthest.eventSeq());
                return;
            }
        }
        final SettlementEvent next = requireNext(fork.shared());
        beginJournalAt(fork.shared(), "undoing the events after " + fork.sharedSeq());
        sink.undo(fork, next);
        LOG.warn("sink {} has undone the events after {}", sink.name(), fork.sharedSeq());
    }

    /**
     * Restarts the journal at a position. Otherwise the tail would fill it from event 1, and new events would have to
     * wait.
     */
    private void beginJournalAt(final SinkPosition start, final String activity) throws InterruptedException
    {
        status.position(start);
        status.retrying(activity);
        guard.discardLostJournal();
        if (feed.journal().lastEventSeq() < start.eventSeq())
        {
            feed.journalDamaged().accept("it begins anew after event " + start.eventSeq());
        }
    }

    private SettlementEvent requireNext(final SinkPosition position) throws Exception
    {
        try
        {
            return guard.eventAfter(position);
        }
        catch (final TailHaltedException ex)
        {
            throw new UndoRejectedException(
                "the nodes do not continue event " + position.eventSeq() + ": " + ex.getMessage());
        }
    }
}
