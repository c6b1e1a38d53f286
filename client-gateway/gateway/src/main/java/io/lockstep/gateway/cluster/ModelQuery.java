package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.ReadModel;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A pending read of the model. Exactly one of its two functions runs, and completes the future.
 */
record ModelQuery<T>(Function<ReadModel, T> query, Supplier<T> fallback, Awaited awaited, CompletableFuture<T> result)
{
    /** What must have caught up with the cluster's replies before the query runs. */
    enum Awaited
    {
        NOTHING, KEYS, ORDERS, MODEL
    }

    void run(final ReadModel model)
    {
        complete(() -> query.apply(model));
    }

    void runFallback()
    {
        complete(fallback);
    }

    private void complete(final Supplier<T> function)
    {
        try
        {
            result.complete(function.get());
        }
        catch (final Throwable ex)
        {
            // Catch errors too: the agent must still answer the requests behind this one.
            result.completeExceptionally(ex);
        }
    }
}
