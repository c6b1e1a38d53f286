package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.model.ReadModel;

/**
 * The state from which the read model starts.
 *
 * @param checkpoint events are read from here on; the model may already include the first of them.
 * @param last the latest event that any part of the model includes; 0 for none.
 * @param lastHash the unsigned chain hash of that event.
 * @param past an earlier start point from which the events that a snapshot skips can be read, or null.
 */
public record ModelStartPoint(
    Source source, ReadModel model, Checkpoint checkpoint, long last, long lastHash, ModelStartPoint past)
{
    public enum Source
    {
        /** The gateway's own file. */
        FILE,
        /** A snapshot of a node. */
        SNAPSHOT,
        /** An empty model, to replay from the first event. */
        FIRST_EVENT,
        /** An empty model that takes only the public trades, from the start of a {@link BackfillWindow}. */
        WINDOW
    }

    static ModelStartPoint ofFirstEvent()
    {
        return new ModelStartPoint(Source.FIRST_EVENT, new ReadModel(), Checkpoint.START, 0, 0, null);
    }

    /** A copy without references to models, so that a replaced model can be garbage-collected. */
    ModelStartPoint withoutModels()
    {
        return new ModelStartPoint(source, null, checkpoint, last, lastHash, null);
    }

    /** Throws if an incoming event is event {@code last} and its chain hash differs from the saved one. */
    void check(final long eventSeq, final long chainHash)
    {
        if (eventSeq == last && chainHash != lastHash)
        {
            throw new HistoryMismatchException("its chain hash differs from the cluster's at event " + eventSeq);
        }
    }
}
