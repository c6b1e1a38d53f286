package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * The inclusive upper bounds of the history that a model may lack. A model built from a node snapshot has no earlier
 * trades or closed orders.
 *
 * @param timeNs epoch time of the event {@code eventSeq}.
 */
public record HistoryGap(long orderId, long tradeId, long timeNs, long eventSeq)
{
    /** Saves {@code known}, or loads an instance. Null means that no history is missing. */
    public static HistoryGap image(final ModelSerializer image, final HistoryGap known)
    {
        if (!image.value(null != known))
        {
            return null;
        }
        final HistoryGap missing = null == known ? new HistoryGap(0, 0, 0, 0) : known;
        return image.shared(HistoryGap.class, new HistoryGap(
            image.value(missing.orderId), image.value(missing.tradeId), image.value(missing.timeNs),
            image.value(missing.eventSeq)));
    }
}
