package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.ReferenceData;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Passes on the reference data after each command that changes it. Subscribers may come and go on any thread. */
public final class ReferenceDataWatcher implements ModelObserver
{
    private final Set<Consumer<ReferenceData>> subscribers = new HashSet<>();
    private ReadModel model;
    private ReferenceData data = ReferenceData.EMPTY;

    /** Returns the data that precedes the subscriber's first change. */
    synchronized ReferenceData subscribe(final Consumer<ReferenceData> subscriber)
    {
        subscribers.add(subscriber);
        return data;
    }

    synchronized void unsubscribe(final Consumer<ReferenceData> subscriber)
    {
        subscribers.remove(subscriber);
    }

    @Override
    public void onReady(final ReadModel readModel, final long nowNs)
    {
        model = readModel;
        onCommandEnd();
    }

    @Override
    public void onCommandEnd()
    {
        if (data != model.referenceData())
        {
            publish();
        }
    }

    private synchronized void publish()
    {
        data = model.referenceData();
        subscribers.forEach((subscriber) -> subscriber.accept(data));
    }
}
