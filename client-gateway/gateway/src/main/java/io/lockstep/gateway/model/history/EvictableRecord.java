package io.lockstep.gateway.model.history;

/** An entry of a {@link BoundedHistory}, such as a closed order or a trade. */
public interface EvictableRecord
{
    /** The id by which entries are paged, such as the order id or trade id. */
    long entryId();

    /** The account's order to which the entry belongs, or {@link HistoryQuery#ANY_ORDER}. */
    long orderId();

    /** Epoch time of the entry; for an order, of its last change. */
    long timeNs();

    /** The last event that changed the entry. */
    long eventSeq();
}
