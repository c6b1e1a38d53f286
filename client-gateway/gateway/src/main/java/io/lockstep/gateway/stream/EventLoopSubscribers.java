package io.lockstep.gateway.stream;

import io.lockstep.gateway.stream.Subscription.Reader;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.EventExecutor;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The subscriptions of one Netty event loop, confined to that loop. Messages that queue up while the loop is busy go
 * out in one flush per subscriber, since the system call costs more than a message.
 */
final class EventLoopSubscribers
{
    private final Map<Topic, Set<Subscription>> byTopic = new HashMap<>();
    private final Set<Reader> served = new HashSet<>();
    private final EventExecutor loop;

    EventLoopSubscribers(final EventExecutor loop)
    {
        this.loop = loop;
    }

    boolean add(final Subscription subscription)
    {
        return byTopic.computeIfAbsent(subscription.topic(), (key) -> new LinkedHashSet<>()).add(subscription);
    }

    boolean remove(final Subscription subscription)
    {
        final Set<Subscription> subscriptions = byTopic.get(subscription.topic());
        if (null == subscriptions || !subscriptions.remove(subscription))
        {
            return false;
        }
        if (subscriptions.isEmpty())
        {
            byTopic.remove(subscription.topic());
        }
        return true;
    }

    void loseAll()
    {
        lose(byTopic.keySet());
    }

    void lose(final Collection<Topic> topics)
    {
        final Set<Reader> readers = new HashSet<>();
        topics.forEach((topic) ->
            byTopic.getOrDefault(topic, Set.of()).forEach((subscription) -> readers.add(subscription.reader())));
        readers.forEach(Reader::onLoss);
    }

    void deliver(final List<StreamMessage> messages)
    {
        final boolean isFlushDue = !served.isEmpty();
        for (final StreamMessage message : messages)
        {
            final Set<Subscription> subscriptions = byTopic.get(message.topic());
            if (null != subscriptions)
            {
                final SharedFrameEncoder frames = new SharedFrameEncoder(ByteBufAllocator.DEFAULT, message.json());
                for (final Subscription subscription : subscriptions)
                {
                    subscription.reader().onFrame(frames.in(subscription.opening()));
                    served.add(subscription.reader());
                }
                frames.release();
            }
        }
        if (!isFlushDue && !served.isEmpty())
        {
            // Flush after the deliveries that are already queued on this loop.
            loop.execute(this::flush);
        }
    }

    private void flush()
    {
        served.forEach(Reader::onFramesEnd);
        served.clear();
    }
}
