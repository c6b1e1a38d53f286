package io.lockstep.gateway.stream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Queues the messages of account and trade streams, in order per stream, and encodes them when their command is
 * complete. One command can cause a million messages, so only its first {@link #BATCH_MESSAGES} are encoded at once,
 * and the rest go to a backlog per stream. Each duty cycle encodes a bounded part of the backlogs, round-robin, and no
 * faster than a stream's fastest subscriber reads. Not thread-safe.
 */
final class StreamEventQueue
{
    static final int BATCH_MESSAGES = 64;
    /**
     * How long a backlog waits for its subscribers to have buffer space. After that it is sent anyway, and slow
     * subscribers are disconnected.
     */
    static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_CREDIT_MESSAGES = 1_024;

    private final StreamHub hub;
    private final Outbox outbox;
    private final long maxMessages;
    private final List<Message> immediate = new ArrayList<>();
    private final Map<Topic, Backlog> backlogs = new HashMap<>();
    private final Deque<Backlog> turns = new ArrayDeque<>();
    private long backlogMessages;
    private int commandMessages;
    /**
     * Extra messages that the next drain may publish. Each message of a command's first batch that must join a backlog
     * adds one, so that backlogs shrink even under steady load.
     */
    private int creditMessages;

    private record Message(List<Topic> topics, Outbox.Event event)
    {
    }

    private static final class Backlog
    {
        private final List<Topic> topics;
        private Deque<Outbox.Event> events = new ArrayDeque<>();
        private boolean isStalled;
        private long stalledSinceNs;

        private Backlog(final List<Topic> topics)
        {
            this.topics = topics;
        }
    }

    /**
     * When all backlogs together exceed {@code maxMessages}, the subscribers of the longest backlog are disconnected.
     */
    StreamEventQueue(final StreamHub hub, final Outbox outbox, final long maxMessages)
    {
        this.hub = hub;
        this.outbox = outbox;
        this.maxMessages = maxMessages;
    }

    /** Adds an event of the current command. It may be encoded later, so later commands must not change its content. */
    void add(final List<Topic> topics, final Outbox.Event event)
    {
        if (!Outbox.isWanted(topics))
        {
            return;
        }
        final boolean isInFirstBatch = commandMessages++ < BATCH_MESSAGES;
        Backlog backlog = backlogs.get(topics.get(0));
        if (null == backlog && isInFirstBatch)
        {
            immediate.add(new Message(topics, event));
            return;
        }
        if (null == backlog)
        {
            backlog = new Backlog(topics);
            backlogs.put(topics.get(0), backlog);
            turns.addLast(backlog);
        }
        backlog.events.addLast(event);
        creditMessages = Math.min(MAX_CREDIT_MESSAGES, creditMessages + (isInFirstBatch ? 1 : 0));
        if (++backlogMessages > maxMessages)
        {
            final Backlog longest = Collections.max(turns, Comparator.comparingInt((known) -> known.events.size()));
            discard(longest);
            hub.lose(longest.topics);
        }
    }

    void onCommandEnd()
    {
        for (int i = 0; i < immediate.size(); i++)
        {
            outbox.add(immediate.get(i).topics(), immediate.get(i).event());
        }
        immediate.clear();
        commandMessages = 0;
    }

    boolean hasBacklog()
    {
        return !turns.isEmpty();
    }

    /** Publishes a bounded part of the backlogs. Call it between commands. */
    void drain(final long nowNs)
    {
        // A subscriber's free buffer space is accurate only after the previous batch has reached its event loop.
        if (turns.isEmpty() || !hub.isBarrierPassed())
        {
            return;
        }
        final int budget = BATCH_MESSAGES + creditMessages;
        int published = 0;
        for (int visits = Math.min(turns.size(), budget); visits > 0 && published < budget; visits--)
        {
            final Backlog backlog = turns.removeFirst();
            published += drain(backlog, budget - published, nowNs);
            if (backlog.events.isEmpty())
            {
                backlogs.remove(backlog.topics.get(0));
            }
            else
            {
                turns.addLast(backlog);
            }
        }
        if (published > 0)
        {
            creditMessages = 0;
            outbox.send();
            hub.postBarrier();
        }
    }

    private int drain(final Backlog backlog, final int limit, final long nowNs)
    {
        if (!Outbox.isWanted(backlog.topics))
        {
            discard(backlog);
            return 0;
        }
        long roomBytes = backlog.topics.stream().mapToLong(Topic::roomBytes).max().orElse(0);
        backlog.stalledSinceNs = backlog.isStalled ? backlog.stalledSinceNs : nowNs;
        backlog.isStalled = roomBytes <= 0;
        if (backlog.isStalled && nowNs - backlog.stalledSinceNs >= STALL_TIMEOUT_NS)
        {
            roomBytes = Long.MAX_VALUE;
        }
        int count = 0;
        for (; count < limit && roomBytes > 0 && !backlog.events.isEmpty(); count++)
        {
            backlogMessages--;
            roomBytes -= outbox.add(backlog.topics, backlog.events.removeFirst());
        }
        return count;
    }

    private void discard(final Backlog backlog)
    {
        backlogMessages -= backlog.events.size();
        backlog.events = new ArrayDeque<>();
    }

    void clear()
    {
        immediate.clear();
        backlogs.clear();
        turns.clear();
        backlogMessages = 0;
        commandMessages = 0;
    }
}
