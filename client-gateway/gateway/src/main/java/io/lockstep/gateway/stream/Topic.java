package io.lockstep.gateway.stream;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Something that clients subscribe to, in one unit of time. There is one object for each, so the publisher sees without
 * a search whether anybody listens. Any thread.
 */
public final class Topic
{
    private final String name;
    private final TimeUnit timeUnit;
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasNewReader = new AtomicBoolean();

    Topic(final String name, final TimeUnit timeUnit)
    {
        this.name = name;
        this.timeUnit = timeUnit;
    }

    /**
     * What clients call it.
     *
     * @return the stream's name.
     */
    public String name()
    {
        return name;
    }

    /** Unit of the times in its messages. */
    TimeUnit timeUnit()
    {
        return timeUnit;
    }

    /** Whether anybody listens. */
    boolean isWanted()
    {
        return !subscriptions.isEmpty();
    }

    /** Whether somebody has come who does not know the present state; true once. */
    static boolean takeNewReader(final List<Topic> topics)
    {
        boolean isNew = false;
        for (final Topic topic : topics)
        {
            isNew |= topic.hasNewReader.get() && topic.hasNewReader.getAndSet(false);
        }
        return isNew;
    }

    /** The bytes that its fastest reader can take now. */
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
