package io.lockstep.gateway.stream;

import io.netty.util.concurrent.EventExecutor;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Between the one who publishes and those who read. The publisher never waits: it hands its messages to the event
 * loops, and each of them writes to its own readers.
 */
public final class StreamHub
{
    private static final List<TimeUnit> UNITS = List.of(TimeUnit.MILLISECONDS, TimeUnit.MICROSECONDS);

    private final Map<String, List<Topic>> topics = new ConcurrentHashMap<>();
    private final Queue<List<Topic>> newTopics = new ConcurrentLinkedQueue<>();
    private final Map<Long, List<Topic>> accountTopics = new ConcurrentHashMap<>();
    private final Map<EventExecutor, LoopReaders> loops = new ConcurrentHashMap<>();
    private final AtomicInteger pendingBarriers = new AtomicInteger();

    /**
     * A topic that everybody may read.
     *
     * @param name     of the stream; the caller has made sure that there is such a stream.
     * @param timeUnit milliseconds or microseconds.
     * @return the one topic of that name and unit.
     */
    public Topic topic(final String name, final TimeUnit timeUnit)
    {
        return topics(name).get(UNITS.indexOf(timeUnit));
    }

    /**
     * What happens to an account.
     *
     * @param accountId whose.
     * @param timeUnit  milliseconds or microseconds.
     * @return the one topic of that account and unit.
     */
    public Topic accountTopic(final long accountId, final TimeUnit timeUnit)
    {
        return accountTopics.computeIfAbsent(accountId, (id) -> both("account " + id)).get(UNITS.indexOf(timeUnit));
    }

    /**
     * Begin to deliver.
     *
     * @param subscription of a reader on this event loop.
     * @param loop         that the caller is on.
     */
    public void subscribe(final Subscription subscription, final EventExecutor loop)
    {
        if (loops.computeIfAbsent(loop, LoopReaders::new).add(subscription))
        {
            subscription.topic().join(subscription);
        }
    }

    /**
     * Deliver no more.
     *
     * @param subscription of a reader on this event loop.
     * @param loop         that the caller is on.
     */
    public void unsubscribe(final Subscription subscription, final EventExecutor loop)
    {
        final LoopReaders readers = loops.get(loop);
        if (null != readers && readers.remove(subscription))
        {
            subscription.topic().leave(subscription);
        }
    }

    /** A stream in every unit. */
    List<Topic> topics(final String name)
    {
        return topics.computeIfAbsent(name, (key) ->
        {
            final List<Topic> created = both(key);
            newTopics.add(created);
            return created;
        });
    }

    /** A stream that somebody has asked for since; null when there is none. */
    List<Topic> takeNewTopics()
    {
        return newTopics.poll();
    }

    /** An account's topics; null when nobody has ever listened to it. */
    List<Topic> accountTopics(final long accountId)
    {
        return accountTopics.get(accountId);
    }

    /** Messages go out in the order of the calls. */
    void publish(final List<StreamMessage> messages)
    {
        onLoops((readers) -> readers.deliver(messages));
    }

    /** What should have been published was not. */
    void loseAll()
    {
        onLoops(LoopReaders::loseAll);
    }

    /** Messages of one stream were discarded. */
    void lose(final List<Topic> lost)
    {
        onLoops((readers) -> readers.lose(lost));
    }

    /** Queues a barrier on every event loop, behind the messages published so far. */
    void postBarrier()
    {
        loops.keySet().stream().filter((loop) -> !loop.isShuttingDown()).forEach((loop) ->
        {
            pendingBarriers.incrementAndGet();
            loop.execute(pendingBarriers::decrementAndGet);
        });
    }

    boolean isBarrierPassed()
    {
        return 0 == pendingBarriers.get();
    }

    private void onLoops(final Consumer<LoopReaders> task)
    {
        loops.forEach((loop, readers) ->
        {
            if (!loop.isShuttingDown())
            {
                loop.execute(() -> task.accept(readers));
            }
        });
    }

    private static List<Topic> both(final String name)
    {
        return UNITS.stream().map((unit) -> new Topic(name, unit)).toList();
    }
}
