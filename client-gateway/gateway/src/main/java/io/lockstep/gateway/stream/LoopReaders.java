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
 * Who reads what on one event loop, which is the only thread here. What waits when the loop is busy goes out in one
 * write for each reader, for a write costs more than the message.
 */
final class LoopReaders
{
    private final Map<Topic, Set<Subscription>> byTopic = new HashMap<>();
    private final Set<Reader> served = new HashSet<>();
    private final EventExecutor loop;

    LoopReaders(final EventExecutor loop)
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
                final SharedFrames frames = new SharedFrames(ByteBufAllocator.DEFAULT, message.json());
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
            // Behind the messages that wait here already.
            loop.execute(this::flush);
        }
    }

    private void flush()
    {
        served.forEach(Reader::onFramesEnd);
        served.clear();
    }
}
