package io.lockstep.gateway.stream;

import io.netty.util.concurrent.EventExecutor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Watches that get the same data. A delivery costs the publisher one task per event loop, however many they are.
 * Confined to the read model's thread.
 */
final class WatchGroup
{
    /** The lists are immutable, so that a queued delivery does not reach a watch that starts later. */
    private final Map<EventExecutor, List<MarketWatch>> byLoop = new HashMap<>();

    void add(final MarketWatch watch)
    {
        byLoop.merge(watch.loop, List.of(watch), (known, one) -> Stream.concat(known.stream(), one.stream()).toList());
    }

    boolean isEmpty()
    {
        return byLoop.isEmpty();
    }

    Stream<MarketWatch> watches()
    {
        return byLoop.values().stream().flatMap(List::stream);
    }

    void removeCancelled()
    {
        if (!isEmpty() && watches().anyMatch(MarketWatch::isCancelled))
        {
            byLoop.replaceAll((loop, watches) -> watches.stream().filter((watch) -> !watch.isCancelled()).toList());
            byLoop.values().removeIf(List::isEmpty);
        }
    }

    void deliver(final Consumer<MarketWatch> delivery)
    {
        byLoop.forEach((loop, watches) ->
        {
            if (!loop.isShuttingDown())
            {
                loop.execute(() -> watches.stream().filter((watch) -> !watch.isCancelled()).forEach(delivery));
            }
        });
    }

    void clear()
    {
        byLoop.clear();
    }

    /** Ends all watches, and notifies them that data was lost. */
    void lose()
    {
        deliver((watch) -> watch.listener.onLoss());
        clear();
    }
}
