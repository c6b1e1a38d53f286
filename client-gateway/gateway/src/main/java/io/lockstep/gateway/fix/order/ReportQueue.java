package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A session's outgoing application messages, in the order of their submission from any thread. One command can cause
 * more reports than the socket takes, so they are encoded only while it is writable. None is ever skipped: a session
 * that falls too far behind is logged out.
 */
final class ReportQueue
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ReportQueue.class);
    private static final String ADVICE = "; reports may be missing, so query your orders";

    private final FixSession session;
    private final ReportWriter writer;
    private final Budget budget;
    private final Deque<Supplier<FixWriter>> backlog = new ArrayDeque<>();
    /** The acknowledgements to come, with their counts; null if the session gets every report. */
    private final Map<String, Integer> awaited;
    /** Missed reports, which precede the backlog. */
    private final Deque<Supplier<FixWriter>> replayed = new ArrayDeque<>();
    private Runnable onReplayed;
    private long replayedEventSeq;
    private boolean isHeld;
    private Runnable onDrained;
    private boolean isClosed;
    private boolean isDraining;

    /**
     * Bounds the total backlog of all sessions. While the total exceeds {@code maxMessages}, no session may hold more
     * than a hundredth of that limit.
     */
    record Budget(long maxMessages, AtomicLong usedMessages)
    {
        Budget(final long maxMessages)
        {
            this(maxMessages, new AtomicLong());
        }

        boolean tryAdd(final int backlogMessages)
        {
            return usedMessages.incrementAndGet() <= maxMessages || backlogMessages <= maxMessages / 100;
        }
    }

    ReportQueue(final FixSession session, final ReportWriter writer, final Budget budget, final boolean hasOnlyAcks)
    {
        this.session = session;
        this.writer = writer;
        this.budget = budget;
        this.awaited = hasOnlyAcks ? new HashMap<>() : null;
    }

    /** Lets the first report with this key through to a session that wants only acknowledgements. On the event loop. */
    void await(final String ackKey)
    {
        if (null != awaited)
        {
            awaited.merge(ackKey, 1, Integer::sum);
        }
    }

    /** Undoes {@link #await} for a request that has failed. Ignores null. */
    void forget(final String ackKey)
    {
        execute(() -> isWanted(ackKey));
    }

    private boolean isWanted(final String ackKey)
    {
        if (null == awaited)
        {
            return true;
        }
        final boolean isAwaited = awaited.containsKey(ackKey);
        awaited.computeIfPresent(ackKey, (key, count) -> 1 == count ? null : count - 1);
        return isAwaited;
    }

    void addReports(final List<Report> reports)
    {
        execute(() ->
        {
            for (final Report report : reports)
            {
                if (writer.isSent(report) && (null == awaited || isWanted(report.ackKey())))
                {
                    offer(() -> isReplayed(report) ? null : encode(report));
                }
            }
        });
    }

    private boolean isReplayed(final Report report)
    {
        return report instanceof Report.OfOrder change && change.report().eventSeq() <= replayedEventSeq;
    }

    /**
     * Encodes a report, and records its id for the session's next message. The result must therefore be the next
     * message that is sent.
     */
    FixWriter encode(final Report report)
    {
        final FixWriter message = writer.write(report);
        if (report instanceof Report.OfOrder change)
        {
            session.onReport(change.report().eventSeq(), change.report().order().orderId());
        }
        return message;
    }

    /**
     * Holds back all messages except those of {@link #replay}, until {@link #release}. Call all three on the event
     * loop.
     */
    void hold()
    {
        isHeld = true;
    }

    /** Sends messages ahead of the backlog, and then runs a task. */
    void replay(final List<Supplier<FixWriter>> messages, final Runnable task)
    {
        replayed.addAll(messages);
        onReplayed = task;
        drain();
    }

    /** Resumes sending the backlog, and skips its reports up to and including this event. */
    void release(final long eventSeq)
    {
        replayedEventSeq = eventSeq;
        isHeld = false;
        drain();
    }

    private void send(final Supplier<FixWriter> supplier)
    {
        final FixWriter message = supplier.get();
        if (null != message)
        {
            session.send(message);
        }
    }

    void add(final FixWriter message)
    {
        execute(() -> offer(() -> message));
    }

    /** The suppliers run later, on the event loop. */
    void addAll(final List<Supplier<FixWriter>> messages)
    {
        execute(() -> messages.forEach(this::offer));
    }

    /** Runs a task on the event loop, after those submitted before. A failure logs the session out. */
    void execute(final Runnable task)
    {
        try
        {
            session.channel().eventLoop().execute(() -> guard(task));
        }
        catch (final RejectedExecutionException ex)
        {
            LOGGER.debug("the event loop has stopped, and has closed the session", ex);
        }
    }

    /** Runs a task on this thread. If it fails, the client may never get a message, so it is logged out. */
    void guard(final Runnable task)
    {
        try
        {
            task.run();
        }
        catch (final RuntimeException ex)
        {
            LOGGER.error("FIX session {} failed", session.id(), ex);
            session.logout("the gateway has failed" + ADVICE);
        }
    }

    /** Runs a task on the event loop once all earlier messages are written. */
    void whenDrained(final Runnable task)
    {
        execute(() ->
        {
            onDrained = task;
            drain();
        });
    }

    void logOut(final String reason)
    {
        execute(() -> end(reason));
    }

    private void end(final String reason)
    {
        if (!isClosed)
        {
            close();
            session.logout(reason + ADVICE);
        }
    }

    private void offer(final Supplier<FixWriter> message)
    {
        if (isClosed)
        {
            return;
        }
        if (!isHeld && backlog.isEmpty() && session.isWritable())
        {
            send(message);
            return;
        }
        backlog.addLast(message);
        if (!budget.tryAdd(backlog.size()))
        {
            end(backlog.size() + " messages are unread");
        }
    }

    /** Call it on the event loop. It may be re-entered, because a send may flush. */
    void drain()
    {
        if (!isDraining)
        {
            isDraining = true;
            guard(() ->
            {
                while (!replayed.isEmpty() && session.isWritable())
                {
                    send(replayed.removeFirst());
                }
                if (replayed.isEmpty() && !isClosed && null != onReplayed)
                {
                    execute(onReplayed);
                    onReplayed = null;
                }
                while (!isHeld && !backlog.isEmpty() && session.isWritable())
                {
                    budget.usedMessages().decrementAndGet();
                    send(backlog.removeFirst());
                }
                if (!isHeld && backlog.isEmpty() && !isClosed && null != onDrained)
                {
                    onDrained.run();
                }
            });
            isDraining = false;
        }
    }

    /** On the event loop. */
    void close()
    {
        isClosed = true;
        budget.usedMessages().addAndGet(-backlog.size());
        backlog.clear();
    }
}
