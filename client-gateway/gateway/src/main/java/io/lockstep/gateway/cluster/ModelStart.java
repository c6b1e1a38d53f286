package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.model.ReadModel;

/**
 * What the read model begins with.
 *
 * @param source     where it comes from.
 * @param model      to read on.
 * @param checkpoint after which events are read; the model may have the first of them.
 * @param last       event that a part of the model has already; 0 for none.
 * @param lastHash   of that event, unsigned.
 * @param past       begins earlier and knows more; null when nothing does.
 */
record ModelStart(Source source, ReadModel model, Checkpoint checkpoint, long last, long lastHash, ModelStart past)
{
    /** Where a start comes from. */
    enum Source
    {
        /** The gateway's own file. */
        FILE,
        /** A snapshot of a node. */
        SNAPSHOT,
        /** The first event. */
        FIRST_EVENT
    }

    static ModelStart ofFirstEvent()
    {
        return new ModelStart(Source.FIRST_EVENT, new ReadModel(), Checkpoint.START, 0, 0, null);
    }

    /** The same without references to models, so that a model that was replaced can be collected. */
    ModelStart withoutModels()
    {
        return new ModelStart(source, null, checkpoint, last, lastHash, null);
    }

    /** An event is about to be taken; the model may have it already. */
    void check(final long eventSeq, final long chainHash)
    {
        if (eventSeq == last && chainHash != lastHash)
        {
            throw new OtherHistoryException("it has another event " + eventSeq);
        }
    }
}
