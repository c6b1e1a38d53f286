package io.lockstep.gateway.stream;

import io.lockstep.gateway.security.Dialect;
import io.netty.util.concurrent.EventExecutor;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fans messages out from the publisher to the subscribers. The publisher never blocks: it hands its messages to the
 * event loops, and each loop writes to its own subscribers.
 */
public final class StreamHub
{
    private static final List<TimeUnit> UNITS = List.of(TimeUnit.MILLISECONDS, TimeUnit.MICROSECONDS);

    private final Map<String, List<Topic>> topics = new ConcurrentHashMap<>();
    private final Queue<List<Topic>> newTopics = new ConcurrentLinkedQueue<>();
    private final Map<Long, List<Topic>> accountTopics = new ConcurrentHashMap<>();
    private final Map<EventExecutor, EventLoopSubscribers> loops = new ConcurrentHashMap<>();
    private final Queue<MarketWatch> newWatches = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pendingBarriers = new AtomicInteger();

    /**
     * Returns the canonical topic of a public stream, in milliseconds or microseconds. The caller validates the name.
     */
    public Topic topic(final String name, final TimeUnit timeUnit)
    {
        return topics(name).get(UNITS.indexOf(timeUnit));
    }

    /** Returns the canonical topic of an account's user data stream, for a time unit and a dialect. */
    public Topic accountTopic(final long accountId, final TimeUnit timeUnit, final Dialect dialect)
    {
        final List<Topic> formats = accountTopics.computeIfAbsent(accountId, (id) ->
            Stream.of(Dialect.values()).flatMap((each) -> both("account " + id, each).stream()).toList());

        return formats.get(UNITS.indexOf(timeUnit) + dialect.ordinal() * UNITS.size());
    }

    /** Must be called on the subscriber's event loop. */
    public void subscribe(final Subscription subscription, final EventExecutor loop)
    {
        if (loops.computeIfAbsent(loop, EventLoopSubscribers::new).add(subscription))
        {
            subscription.topic().join(subscription);
        }
    }

    /** Must be called on the subscriber's event loop. */
    public void unsubscribe(final Subscription subscription, final EventExecutor loop)
    {
        final EventLoopSubscribers readers = loops.get(loop);
        if (null != readers && readers.remove(subscription))
        {
            subscription.topic().leave(subscription);
        }
    }

    /** Starts a watch of an instrument that the read model has. */
    public void watch(final MarketWatch watch)
    {
        newWatches.add(watch);
    }

    /** Polls the next watch to start; null if there is none. */
    MarketWatch takeNewWatch()
    {
        return newWatches.poll();
    }

    /** Returns a stream's topics, one per time unit, and creates them on first use. */
    List<Topic> topics(final String name)
    {
        return topics.computeIfAbsent(name, (key) ->
        {
            final List<Topic> created = both(key, Dialect.IDEMPOTENT);
            newTopics.add(created);
            return created;
        });
    }

    /** Polls the topics of the next newly created stream; null if there is none. */
    List<Topic> takeNewTopics()
    {
        return newTopics.poll();
    }

    /** Returns an account's topics; null if it has never had a subscriber. */
    List<Topic> accountTopics(final long accountId)
    {
        return accountTopics.isEmpty() ? null : accountTopics.get(accountId);
    }

    /** Messages are delivered in call order. */
    void publish(final List<StreamMessage> messages)
    {
        onLoops((readers) -> readers.deliver(messages));
    }

    /** Notifies all subscribers that messages were lost. */
    void loseAll()
    {
        onLoops(EventLoopSubscribers::loseAll);
    }

    /** Notifies the subscribers of one stream that messages were lost. */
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

    private void onLoops(final Consumer<EventLoopSubscribers> task)
    {
        loops.forEach((loop, readers) ->
        {
            if (!loop.isShuttingDown())
            {
                loop.execute(() -> task.accept(readers));
            }
        });
    }

    private static List<Topic> both(final String name, final Dialect dialect)
    {
        return UNITS.stream().map((unit) -> new Topic(name, unit, dialect)).toList();
    }
}
