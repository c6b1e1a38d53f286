package io.lockstep.gateway.model;

/**
 * The inclusive upper bounds of the history that a model may lack. A model built from a node snapshot has no earlier
 * trades or closed orders.
 *
 * @param timeNs epoch time of the event {@code eventSeq}.
 */
record MissingHistory(long orderId, long tradeId, long timeNs, long eventSeq)
{
    /** Saves {@code known}, or loads an instance. Null means that no history is missing. */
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
