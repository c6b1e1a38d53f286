package io.lockstep.benchmarks.load;

/** Receives the orders whose latency to the stores is measured. */
public interface OrderEventListener
{
    /** Ignores all orders. */
    OrderEventListener NONE = (eventSeq, intendedNs) ->
    {
    };

    /** Registers an answered order, with its last event's sequence number and its scheduled time. */
    void onOrder(long eventSeq, long intendedNs);
}
