package io.lockstep.gateway.model;

/**
 * Up to where a model may lack history. One that was made of a snapshot does not know what had ended before. Immutable.
 *
 * @param orderId  the last that may be missing.
 * @param tradeId  the last that may be missing.
 * @param timeNs   of the last event that may be missing, nanoseconds since the epoch.
 * @param eventSeq of that event.
 */
record MissingHistory(long orderId, long tradeId, long timeNs, long eventSeq)
{
    /** Writes what is known, or makes another; null when nothing is missing. */
    static MissingHistory image(final ModelImage image, final MissingHistory known)
    {
        if (!image.value(null != known))
        {
            return null;
        }
        final MissingHistory missing = null == known ? new MissingHistory(0, 0, 0, 0) : known;
        return image.shared(new MissingHistory(
            image.value(missing.orderId), image.value(missing.tradeId), image.value(missing.timeNs),
            image.value(missing.eventSeq)));
    }
}
