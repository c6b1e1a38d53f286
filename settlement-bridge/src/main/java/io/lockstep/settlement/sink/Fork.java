package io.lockstep.settlement.sink;

import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Where a lost history leaves the cluster's, as the loss records tell it.
 *
 * @param shared the last event of both histories.
 * @param sharedTimeNs that event's cluster time.
 * @param highestOrderId the highest one up to that event.
 * @param isLost whether a store that ends at a position holds this lost history.
 * @param lostEvents passes on the lost events from the first, as far as they are known byte for byte.
 * @param state passes on the records of a snapshot that the cluster took at the fork or later.
 */
public record Fork(
    SinkPosition shared,
    long sharedTimeNs,
    long highestOrderId,
    Predicate<SinkPosition> isLost,
    Consumer<Consumer<SettlementEvent>> lostEvents,
    Consumer<ObjIntConsumer<DirectBuffer>> state)
{
    public long sharedSeq()
    {
        return shared.eventSeq();
    }
}
