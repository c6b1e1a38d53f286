package io.lockstep.gateway.stream;

import io.lockstep.gateway.security.Dialect;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A stream in one format. Instances are canonical, so the publisher checks for subscribers without a lookup.
 * Thread-safe.
 */
public final class Topic
{
    private final String name;
    private final TimeUnit timeUnit;
    private final Dialect dialect;
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasNewReader = new AtomicBoolean();

    Topic(final String name, final TimeUnit timeUnit, final Dialect dialect)
    {
        this.name = name;
        this.timeUnit = timeUnit;
        this.dialect = dialect;
    }

    public String name()
    {
        return name;
    }

    /** The unit of the timestamps in the topic's messages. */
    TimeUnit timeUnit()
    {
        return timeUnit;
    }

    /** The dialect of the topic's messages. Only account streams depend on it. */
    Dialect dialect()
    {
        return dialect;
    }

    /** Whether the topic has subscribers. */
    boolean isWanted()
    {
        return !subscriptions.isEmpty();
    }

    /** Tests and clears the flag for a new subscriber, which needs the current state. */
    static boolean takeNewReader(final List<Topic> topics)
    {
        boolean isNew = false;
        for (final Topic topic : topics)
        {
            isNew |= topic.hasNewReader.get() && topic.hasNewReader.getAndSet(false);
        }
        return isNew;
    }

    /** The free buffer space of the topic's fastest subscriber. */
    long roomBytes()
    {
        long most = 0;
        for (final Subscription subscription : subscriptions)
        {
            most = Math.max(most, subscription.reader().roomBytes());
        }
        return most;
    }

    void join(final Subscription subscription)
    {
        subscriptions.add(subscription);
        hasNewReader.set(true);
    }

    void leave(final Subscription subscription)
    {
        subscriptions.remove(subscription);
    }
}
