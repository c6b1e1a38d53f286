package io.lockstep.settlement.sink;

import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.UnknownEventException;
import io.lockstep.idle.Sleeper;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.journal.JournalDamagedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.StoppableLoop;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs one sink: reads the journal from the sink's position and writes it in batches. After a transient failure it
 * reopens the sink and resumes from the position recorded in the store.
 */
public final class SinkRunner extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(SinkRunner.class);
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * The maximum backoff before the first successful open. It is short, because the store is probably still starting.
     */
    private static final long MAX_FIRST_BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STANDBY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REFUSED_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_GATHERING_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** New events wake the runner early, so this only bounds the delay of the periodic checks. */
    private static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** How long an appended event may stay unreadable before the journal counts as corrupt. */
    private static final long HIDDEN_EVENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    /** How long the journal may lag the store, as during a journal rebuild, before the status reports it. */
    private static final long AHEAD_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final EventSink sink;
    private final SinkStatus status;
    private final EventJournal journal;
    private final Sleeper newEvents;
    private final EventSource recording;
    private final SinkCommands commands;
    private final Consumer<String> journalDamaged;
    private final int maxEvents;
    private final List<SettlementEvent> batch = new ArrayList<>();
    private final EventView view = new EventView();
    /** For {@link #onDurable}, which the sink may call on another thread. */
    private final EventView durableView = new EventView();
    private final RefusalTracker refusals = new RefusalTracker();
    private final ChainChecker chains;
    private Stage stage = Stage.CLOSED;
    /** The last event passed to the sink. The last durable event is in {@link #status}. */
    private SinkPosition position;
    /**
     * The store's last event, while it lies beyond {@link #position} and has not been verified against the cluster's
     * history.
     */
    private SinkPosition unproven;
    private Predicate<SinkPosition> isRecorded = (any) -> false;
    private Supplier<Fork> forks = () -> null;
    private EventJournal.Reader reader;
    private ArchiveEventReader recorded;
    /** The event that cut the last batch short, because its type is unknown or it is to be skipped. */
    private SettlementEvent heldBack;
    private boolean isChainProven;
    /**
     * Up to this eventSeq, each batch is flushed before the next is sent. It is set when the store rejects one of
     * several batches in flight, to find out which one.
     */
    private long flushUntil;
    /** After a batch is rejected, events up to this eventSeq are written singly to isolate the cause. */
    private long oneByOneUntil;
    /** A reset rewrites the events in (resetAfter, resetUntil]. Both are 0 when no reset is running. */
    private long resetAfter;
    private long resetUntil;
    private boolean isRewindDue;
    /** The pending skip command as "eventSeq reason", or null. */
    private String skipCommand;
    private long commandsReadNs;
    private long openedNs;
    private long checkedNs;
    private long nextBatchNs;
    /** When the journal was first seen to lag the store or to have an unreadable event; 0 while it is healthy. */
    private long suspectSinceNs;
    private long backoffNs = MIN_BACKOFF_NS;
    private String lastReason = "";

    /**
     * @param recording supplies events that have been purged from the journal.
     * @param journalDamaged called with the reason when the journal must be rebuilt.
     * @param maxEvents maximum events per batch.
     */
    public SinkRunner(
        final EventSink sink,
        final SinkStatus status,
        final EventJournal journal,
        final EventSource recording,
        final SinkCommands commands,
        final Consumer<String> journalDamaged,
        final int maxEvents)
    {
        super("sink-" + sink.name());
        this.sink = sink;
        this.status = status;
        this.journal = journal;
        chains = new ChainChecker(journal, recording);
        sink.rereadFrom(new EventFeed(journal, recording, journalDamaged));
        newEvents = journal.newSleeper();
        this.recording = recording;
        this.commands = commands;
        this.commandsReadNs = System.nanoTime() - CHECK_INTERVAL_NS;
        this.journalDamaged = journalDamaged;
        this.maxEvents = maxEvents;
    }

    /** Tells the runner, before it starts, which lost events are recorded, so that a rebuild may wipe them. */
    public SinkRunner recordedLosses(final Predicate<SinkPosition> test)
    {
        isRecorded = test;
        return this;
    }

    /** Tells the runner, before it starts, where to get the newest recorded fork, which may be null. */
    public SinkRunner recordedForks(final Supplier<Fork> newest)
    {
        forks = newest;

        return this;
    }

    /** Tells the runner, before it starts, that no cluster can confirm the journal, as in a benchmark. */
    public SinkRunner trustingJournal()
    {
        chains.trustJournal();
        return this;
    }

    public SinkStatus status()
    {
        return status;
    }

    public String name()
    {
        return sink.name();
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            try
            {
                executeCommands();
                stage = next();
            }
            catch (final JournalDamagedException ex)
            {
                onJournalDamaged(ex);
            }
            catch (final SinkHaltedException ex)
            {
                halt(ex.getMessage(), ex.eventSeq());
            }
            catch (final UnknownEventException ex)
            {
                halt(ex.getMessage(), null == heldBack ? 0 : heldBack.eventSeq());
            }
            catch (final TailHaltedException ex)
            {
                if (0 != resetUntil)
                {
                    // Drop the reset command. Otherwise it would fail again on every resume.
                    commands.done(SinkCommands.Command.RESET);
                }
                halt("the nodes' recording does not continue from the store's position (" + RebuildGuard.REMEDY +
                    "): " + ex.getMessage(), 0);
            }
            catch (final Exception ex)
            {
                reopenLater(ex);
            }
            catch (final Throwable ex)
            {
                LOG.error("sink {} failed", sink.name(), ex);
                halt(FailureText.describe(ex), 0);
            }
        }
        closeAll();
    }

    private Stage next() throws Exception
    {
        return switch (stage)
        {
            case CLOSED -> open();
            case STANDING_BY -> standBy();
            case WAITING -> awaitEvents();
            case SEEKING -> seek();
            case FOLLOWING -> follow();
            case REFILLING -> refill();
            case PAUSED, HALTED ->
            {
                pause(CHECK_INTERVAL_NS);
                yield stage;
            }
            case REFUSED ->
            {
                pause(CHECK_INTERVAL_NS);
                yield System.nanoTime() - openedNs > REFUSED_INTERVAL_NS ? Stage.CLOSED : stage;
            }
        };
    }

    /** Executes pending operator commands, at most once a second. */
    private void executeCommands() throws Exception
    {
        if (System.nanoTime() - commandsReadNs < CHECK_INTERVAL_NS)
        {
            return;
        }
        commandsReadNs = System.nanoTime();
        if (null != commands.read(SinkCommands.Command.RESUME))
        {
            // Clear the sink's halt causes only if it is halted. Resuming from a pause must not clear a loss that the
            // operator has not seen.
            if (Stage.HALTED == stage)
            {
                sink.resume();
            }
            commands.done(SinkCommands.Command.PAUSE);
            commands.done(SinkCommands.Command.RESUME);
            restart("resumes");
        }
        final String pause = commands.read(SinkCommands.Command.PAUSE);
        if (null != pause)
        {
            if (Stage.PAUSED != stage)
            {
                restart("is paused: " + pause);
                stage = Stage.PAUSED;
            }
            status.paused(pause);
            return;
        }
        final String rebuild = commands.read(SinkCommands.Command.REBUILD);
        if (null != rebuild)
        {
            restart(SinkCommands.UNDO.equals(rebuild) ? "undoes a lost history" : "is wiped and rebuilt: " + rebuild);
            new StoreRebuilder(sink, status, new EventFeed(journal, recording, journalDamaged), commands, isRecorded)
                .run(rebuild, forks);
        }
        else if (Stage.HALTED == stage && null != commands.read(SinkCommands.Command.SKIP) ||
            sink.isReopenRequested() ||
            0 == resetUntil && Stage.STANDING_BY != stage && null != commands.read(SinkCommands.Command.RESET))
        {
            restart("reopens for an operator command");
        }
        else if (0 != status.haltedEventSeq() && !status.groups().isEmpty())
        {
            skipInProjections();
        }
    }

    private void skipInProjections() throws Exception
    {
        skipCommand = commands.read(SinkCommands.Command.SKIP);
        if (skippedSeq() == status.haltedEventSeq())
        {
            LOG.warn("ALARM sink {} skips event {}", sink.name(), skipCommand);
            sink.skipInProjections(skippedSeq(), skipCommand.substring(skipCommand.indexOf(' ') + 1));
            commands.done(SinkCommands.Command.SKIP);
            skipCommand = null;
        }
    }

    private void restart(final String why)
    {
        LOG.info("sink {} {}", sink.name(), why);
        closeAll();
        resetAfter = 0;
        resetUntil = 0;
        stage = Stage.CLOSED;
    }

    private Stage open() throws Exception
    {
        openedNs = System.nanoTime();
        return begin(sink.open());
    }

    private Stage standBy() throws Exception
    {
        pause(STANDBY_INTERVAL_NS);
        return isStopped() ? Stage.STANDING_BY : begin(sink.tryAcquireLease());
    }

    private Stage begin(final SinkPosition held) throws Exception
    {
        position = afterReset(held);
        skipCommand = commands.read(SinkCommands.Command.SKIP);
        isRewindDue = 0 != resetUntil;
        if (isRewindDue || !sink.hasProjections())
        {
            status.position(position);
        }
        chains.requireClusterChain(held);
        status.synced(sink.check());
        checkedNs = System.nanoTime();
        lastReason = "";
        final String writer = sink.otherWriter();
        if (null != writer)
        {
            if (Stage.STANDING_BY != stage)
            {
                LOG.info("sink {} is on standby: {} holds the writer lease", sink.name(), writer);
            }
            status.standingBy(writer + " writes");
            return Stage.STANDING_BY;
        }
        status.running();
        LOG.info("sink {} opened at event {}", sink.name(), position.eventSeq());
        final SinkPosition furthest = sink.furthest();
        unproven = furthest.eventSeq() > position.eventSeq() ? furthest : null;
        return Stage.WAITING;
    }

    /**
     * Returns the start position. The chain hash of a reset's target event is unknown, so it reads from an earlier
     * checkpoint, or from event 1, and writes only the events after the target.
     */
    private SinkPosition afterReset(final SinkPosition held)
    {
        final String reset = commands.read(SinkCommands.Command.RESET);
        if (null == reset || null != sink.otherWriter())
        {
            return held;
        }
        resetAfter = Long.parseLong(reset);
        if (resetAfter >= held.eventSeq())
        {
            LOG.warn("sink {} ignores the reset: it has no event after {}", sink.name(), reset);
            resetAfter = 0;
            commands.done(SinkCommands.Command.RESET);
            return held;
        }
        resetUntil = held.eventSeq();
        return new SinkPosition(held.chainId(), recording.checkpointUpTo(resetAfter));
    }

    private void reopenLater(final Exception ex)
    {
        closeAll();
        stage = Stage.CLOSED;
        if (isStopped())
        {
            return;
        }
        final String refusal = refusals.onFailure(ex, status.batches(), System.nanoTime());
        if (null != refusal)
        {
            if (SinkStatus.State.HALTED != status.state())
            {
                halt(refusal, 0);
            }
            status.halted(refusal);
            stage = Stage.REFUSED;
            return;
        }
        final String reason = FailureText.describe(ex);
        if (!reason.equals(lastReason))
        {
            LOG.warn("sink {} will be reopened after a failure: {}", sink.name(), reason);
        }
        lastReason = reason;
        status.retrying(reason);
        final boolean ranWell = System.nanoTime() - openedNs > MAX_BACKOFF_NS * 2;
        backoffNs = ranWell ? MIN_BACKOFF_NS :
            Math.min(null == status.position() ? MAX_FIRST_BACKOFF_NS : MAX_BACKOFF_NS, backoffNs * 2);
        pause(backoffNs);
    }

    private void halt(final String reason, final long eventSeq)
    {
        // The events before the bad one should be in all tables, unless a group is paused or far behind.
        final long endNs = System.nanoTime() + MAX_BACKOFF_NS;
        while (0 != eventSeq && sink.hasProjections() && !isStopped() && System.nanoTime() - endNs < 0 &&
            status.position().eventSeq() < position.eventSeq())
        {
            pause(MAX_GATHERING_PAUSE_NS);
        }
        closeAll();
        stage = Stage.HALTED;
        status.halted(reason, eventSeq);
        LOG.error("ALARM sink {} halted: {}", sink.name(), reason);
    }

    private void onJournalDamaged(final JournalDamagedException ex)
    {
        if (!isBehindJournal())
        {
            LOG.warn("sink {} found the journal corrupt: {}", sink.name(), ex.getMessage());
            journalDamaged.accept(ex.getMessage());
        }
        leave(Stage.WAITING);
        stage = Stage.WAITING;
        pause(MIN_BACKOFF_NS);
    }

    /** Returns whether the journal has dropped the sink's next event. */
    private boolean isBehindJournal()
    {
        return null != position && position.eventSeq() + 1 < journal.firstEventSeq();
    }

    private void closeAll()
    {
        // Connections do not close cleanly while the thread is interrupted.
        Thread.interrupted();
        leave(Stage.CLOSED);
        sink.close();
    }

    /** Closes the readers, because an open reader keeps the journal's files from being deleted. */
    private Stage leave(final Stage to)
    {
        CloseHelper.quietCloseAll(reader, recorded, chains);
        reader = null;
        recorded = null;
        heldBack = null;
        suspectSinceNs = 0;
        return to;
    }

    /** Detects periodically that the store has lost acknowledged writes, which later writes would not reveal. */
    private void checkSink() throws Exception
    {
        if (System.nanoTime() - checkedNs > CHECK_INTERVAL_NS)
        {
            try
            {
                status.synced(sink.check());
            }
            catch (final SinkHaltedException | UnknownEventException ex)
            {
                requireNothingInFlight(position.eventSeq(), ex);
                throw ex;
            }
            checkedNs = System.nanoTime();
            endReset();
        }
    }

    /**
     * Handles a rejection while several batches are in flight, when any of them may be the cause. It throws an ordinary
     * failure, so that the sink is reopened and retries them one at a time. Does nothing if no earlier batch is in
     * flight.
     */
    private void requireNothingInFlight(final long lastEventSeq, final RuntimeException rejection)
    {
        if (!sink.hasProjections() && !isFlushing() && status.position().eventSeq() < position.eventSeq())
        {
            flushUntil = lastEventSeq;
            throw new IllegalStateException(
                "a batch was rejected; retrying without pipelining: " + rejection.getMessage(), rejection);
        }
    }

    /** Returns whether each batch must be durable before the next: during a reset, or to isolate a rejection. */
    private boolean isFlushing()
    {
        return 0 != resetUntil || position.eventSeq() < Math.max(flushUntil, oneByOneUntil);
    }

    /**
     * The sink may be ahead of a journal that is being rebuilt.
     */
    private Stage awaitEvents() throws Exception
    {
        checkSink();
        final long journaled = journal.lastEventSeq();
        chains.requireClusterChain(position);
        final long stored = (null == unproven ? position : unproven).eventSeq();
        if (null != unproven && journaled >= stored)
        {
            proveFurthest();
            return Stage.WAITING;
        }
        if (journaled > stored)
        {
            return 0 == position.chainId() ? confirmJournal() : Stage.SEEKING;
        }
        if (journaled == stored)
        {
            suspectSinceNs = 0;
            status.running();
        }
        else if (hasBeenSuspectFor(AHEAD_TIMEOUT_NS))
        {
            status.retrying(
                "store is at event " + stored + ", ahead of the journal's " + journaled + "; " + RebuildGuard.REMEDY);
        }
        newEvents.sleep(MAX_SLEEP_NS);
        return Stage.WAITING;
    }

    /**
     * Waits for the nodes to confirm the journal. An empty store has no chain id with which to reject the journal of
     * another chain.
     */
    private Stage confirmJournal() throws Exception
    {
        if (chains.pollConfirmation())
        {
            status.running();
            return leave(Stage.SEEKING);
        }
        if (hasBeenSuspectFor(AHEAD_TIMEOUT_NS))
        {
            status.retrying("store is empty, and the nodes have not confirmed the journal; start them, or " +
                "send any command");
        }
        pause(IDLE_NS);
        return Stage.WAITING;
    }

    /**
     * Checks that the store's last event is the cluster's too. The sink resumes before that event, so it would write
     * another history over the store's without noticing.
     */
    private void proveFurthest() throws Exception
    {
        if (unproven.eventSeq() < journal.firstEventSeq())
        {
            // Ask the nodes for the next event. They deliver it only if its hash follows from the store's last event.
            recorded = null == recorded ? new ArchiveEventReader(recording, unproven) : recorded;
            unproven = null == recorded.next() ? unproven : null;
        }
        else
        {
            try (EventJournal.Reader once = journal.reader())
            {
                final SettlementEvent event = once.seek(unproven.eventSeq()) ? once.next() : null;
                if (null != event)
                {
                    ChainChecker.requireSame(unproven, event);
                    unproven = null;
                }
            }
        }
        if (null == unproven)
        {
            leave(Stage.WAITING);
        }
        else
        {
            pause(IDLE_NS);
        }
    }

    private boolean hasBeenSuspectFor(final long durationNs)
    {
        suspectSinceNs = 0 == suspectSinceNs ? System.nanoTime() : suspectSinceNs;
        return System.nanoTime() - suspectSinceNs > durationNs;
    }

    private Stage seek() throws Exception
    {
        nextBatchNs = System.nanoTime();
        if (position.eventSeq() + 1 < journal.firstEventSeq())
        {
            LOG.info("sink {} replays from the nodes at event {}, because the journal starts at event {}",
                sink.name(), position.eventSeq() + 1, journal.firstEventSeq());
            recorded = new ArchiveEventReader(recording, position);
            suspectSinceNs = 0;
            return Stage.REFILLING;
        }
        reader = journal.reader();
        // The journal may have been rebuilt, so its chain is checked again.
        isChainProven = false;
        suspectSinceNs = 0;
        if (reader.seek(position.eventSeq() + 1))
        {
            return Stage.FOLLOWING;
        }
        pause(IDLE_NS);
        return leave(Stage.WAITING);
    }

    private Stage refill() throws Exception
    {
        checkSink();
        fill(recorded::next);
        if (!writeBatch())
        {
            pause(IDLE_NS);
        }
        final long journalBegin = journal.firstEventSeq();
        return 0 != journalBegin && position.eventSeq() + 1 >= journalBegin ? leave(Stage.WAITING) : Stage.REFILLING;
    }

    private Stage follow() throws Exception
    {
        if (!reader.isCurrent() || isBehindJournal())
        {
            return leave(Stage.WAITING);
        }
        checkSink();
        final long leftNs = nextBatchNs - System.nanoTime();
        if (leftNs > 0)
        {
            pause(Math.min(leftNs, MAX_GATHERING_PAUSE_NS));
            return Stage.FOLLOWING;
        }
        fill(reader::next);
        if (!batch.isEmpty() && !isChainProven)
        {
            ChainChecker.requireSuccessor(position, batch.get(0));
            isChainProven = true;
        }
        if (writeBatch())
        {
            suspectSinceNs = 0;
        }
        else
        {
            requireNothingHidden();
            newEvents.sleep(MAX_SLEEP_NS);
        }
        return Stage.FOLLOWING;
    }

    private void requireNothingHidden()
    {
        if (journal.lastEventSeq() > position.eventSeq() && reader.isCurrent() &&
            hasBeenSuspectFor(HIDDEN_EVENT_TIMEOUT_NS))
        {
            throw new JournalDamagedException("event " + (position.eventSeq() + 1) + " cannot be read");
        }
    }

    /** Returns false if there was nothing to write. */
    private boolean writeBatch() throws Exception
    {
        // Only an event after the target proves that the reset can be carried out.
        if (isRewindDue && position.eventSeq() >= resetAfter && (!batch.isEmpty() || null != heldBack))
        {
            isRewindDue = false;
            sink.rewind(position);
        }
        if (batch.isEmpty())
        {
            return null != heldBack && skip();
        }
        nextBatchNs = System.nanoTime() + (batch.size() < maxEvents ? sink.batchIntervalNs() : 0);
        final SettlementEvent last = batch.getLast();
        try
        {
            sink.append(batch, this::onDurable);
            if (isFlushing())
            {
                sink.flush();
            }
        }
        catch (final SinkHaltedException | UnknownEventException ex)
        {
            requireNothingInFlight(last.eventSeq(), ex);
            if (1 == batch.size())
            {
                throw new SinkHaltedException(last.eventSeq(),
                    "event " + last.eventSeq() + ": " + ex.getMessage() + "; remove the cause and resume, or skip it");
            }
            oneByOneUntil = last.eventSeq();
            throw new IllegalStateException("a batch was rejected; retrying its events singly: " +
                ex.getMessage(), ex);
        }
        moveTo(last);
        return true;
    }

    private void onDurable(final SettlementEvent last, final int events)
    {
        report(last);
        status.stored(events);
        EventLogger.stored(sink.name(), last.eventSeq(), events);
    }

    private void report(final SettlementEvent event)
    {
        status.wrote(SinkPosition.after(event), durableView.wrap(event.buffer(), 0).header().clusterTimeNs());
        status.running();
    }

    private void moveTo(final SettlementEvent event)
    {
        position = SinkPosition.after(event);
        endReset();
    }

    private void endReset()
    {
        if (0 != resetUntil && Math.min(position.eventSeq(), status.position().eventSeq()) >= resetUntil)
        {
            resetAfter = 0;
            resetUntil = 0;
            commands.done(SinkCommands.Command.RESET);
        }
    }

    /** Skips the held-back event if the operator has named it. Otherwise its type is unknown, and the sink halts. */
    private boolean skip() throws Exception
    {
        final SettlementEvent event = heldBack;
        try
        {
            sink.flush();
        }
        catch (final SinkHaltedException | UnknownEventException ex)
        {
            requireNothingInFlight(position.eventSeq(), ex);
            throw ex;
        }
        if (event.eventSeq() != skippedSeq())
        {
            view.wrap(event.buffer(), 0).requireKnown();
        }
        LOG.warn("ALARM sink {} skips event {}", sink.name(), skipCommand);
        sink.skip(event, skipCommand.substring(skipCommand.indexOf(' ') + 1));
        commands.done(SinkCommands.Command.SKIP);
        skipCommand = null;
        heldBack = null;
        if (!sink.hasProjections())
        {
            report(event);
        }
        moveTo(event);
        return true;
    }

    private long skippedSeq()
    {
        return null == skipCommand ? -1 : Long.parseLong(skipCommand.substring(0, skipCommand.indexOf(' ')));
    }

    /**
     * Reads the next batch. It ends before an unknown event that is not skippable, so that all earlier events are
     * written before the sink halts.
     */
    private void fill(final Supplier<SettlementEvent> next)
    {
        batch.clear();
        if (null != heldBack)
        {
            return;
        }
        final long skippedSeq = skippedSeq();
        final int limit = position.eventSeq() < oneByOneUntil ? 1 : maxEvents;
        int lengthBytes = 0;
        while (batch.size() < limit && lengthBytes < MAX_BATCH_BYTES)
        {
            final SettlementEvent event = next.get();
            if (null == event)
            {
                return;
            }
            if (event.eventSeq() == skippedSeq || !view.wrap(event.buffer(), 0).isKnown() && !view.isSkippable())
            {
                heldBack = event;
                return;
            }
            lengthBytes += event.bytes().length;
            if (event.eventSeq() <= resetAfter)
            {
                position = SinkPosition.after(event);
                continue;
            }
            batch.add(event);
        }
    }
}
