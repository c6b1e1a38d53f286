package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.Caller.Lane;
import org.agrona.collections.Hashing;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Bounds the requests in flight per lane. The last quarter of the query and cancel lanes is reserved for clients with
 * few requests in flight, so one client cannot fill them. Thread-safe.
 */
final class AdmissionControl
{
    static final int MIN_RESERVE = 256;
    /** Clients are counted by hash, which bounds the memory. A collision matters only when a lane is nearly full. */
    private static final int CLIENT_SLOTS = 4_096;
    private static final int FEW_REQUESTS = 32;
    /** A node holds twice as many results, which leaves room for one resend of each. */
    private static final int MAX_PAYOUTS = 2_048;
    private static final Lane[] LANES = Lane.values();

    private final AtomicIntegerArray byLane = new AtomicIntegerArray(LANES.length);
    private final AtomicIntegerArray byClient = new AtomicIntegerArray(LANES.length * CLIENT_SLOTS);
    private final AdaptiveConcurrencyLimit concurrencyLimit;
    private final int maxInFlight;

    AdmissionControl(final int maxInFlight, final AdaptiveConcurrencyLimit concurrencyLimit)
    {
        this.maxInFlight = maxInFlight;
        this.concurrencyLimit = concurrencyLimit;
    }

    /** The maximum number of requests in flight over all lanes. */
    static int totalCapacity(final int maxInFlight)
    {
        return Arrays.stream(LANES).mapToInt((lane) -> capacity(lane, maxInFlight)).sum();
    }

    private static int capacity(final Lane lane, final int maxInFlight)
    {
        return switch (lane)
        {
            case QUERY -> maxInFlight;
            // The extra capacity is reserved for the model reads that complete an order's response.
            case TRADE -> maxInFlight + MIN_RESERVE;
            case CANCEL, ADMIN -> Math.max(maxInFlight, MIN_RESERVE);
            case PAYOUT -> Math.min(maxInFlight, MAX_PAYOUTS);
            case HALT -> MIN_RESERVE;
        };
    }

    /** Every admitted request must be {@link #release}d exactly once. */
    boolean tryAcquire(final PendingRequest request)
    {
        final Lane lane = request.caller.lane();
        final int capacity = capacity(lane, maxInFlight);
        final int ofLane = byLane.incrementAndGet(lane.ordinal());
        final int ofClient = byClient.incrementAndGet(slotOf(request.caller));
        final boolean isAdmitted = ofLane <= capacity && switch (lane)
        {
            case QUERY, CANCEL -> ofLane <= capacity - capacity / 4 || ofClient <= FEW_REQUESTS;
            case TRADE -> request.isRead() || trading() <= concurrencyLimit.limit();
            case PAYOUT, ADMIN, HALT -> true;
        };
        if (!isAdmitted)
        {
            release(request);
        }
        return isAdmitted;
    }

    void release(final PendingRequest request)
    {
        byLane.decrementAndGet(request.caller.lane().ordinal());
        byClient.decrementAndGet(slotOf(request.caller));
    }

    /** Orders and transfers in flight. */
    int trading()
    {
        return byLane.get(Lane.TRADE.ordinal());
    }

    int total()
    {
        return Arrays.stream(LANES).mapToInt((lane) -> byLane.get(lane.ordinal())).sum();
    }

    private static int slotOf(final Caller caller)
    {
        return caller.lane().ordinal() * CLIENT_SLOTS + Hashing.hash(caller.clientId(), CLIENT_SLOTS - 1);
    }
}
