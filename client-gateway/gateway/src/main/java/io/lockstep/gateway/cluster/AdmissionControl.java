package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.cluster.ModelQuery.Awaited;
import org.agrona.collections.Hashing;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * Bounds the requests in flight per lane. The last quarter of the query and cancel lanes is reserved for clients with
 * few requests in flight, so one client cannot fill them. Order reads may have to wait until the events that a lagging
 * model lacks have been prefetched. So they have a separate lane, of which one client gets at most half. Thread-safe.
 */
public final class AdmissionControl
{
    public static final int MIN_RESERVE = 256;
    /** Clients are counted by hash, which bounds the memory. A collision matters only near a limit. */
    private static final int CLIENT_SLOTS = 4_096;
    private static final int FEW_REQUESTS = 32;
    /**
     * The limit on withdrawals in flight. A node can hold back twice as many results, which leaves room for one resend
     * of each.
     */
    private static final int MAX_PAYOUTS = 2_048;
    private static final Lane[] LANES = Lane.values();
    private static final int ORDER_READS = LANES.length;
    private static final int LANE_COUNT = LANES.length + 1;

    private final AtomicIntegerArray byLane = new AtomicIntegerArray(LANE_COUNT);
    private final AtomicIntegerArray byClient = new AtomicIntegerArray(LANE_COUNT * CLIENT_SLOTS);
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
        return Arrays.stream(LANES).mapToInt((lane) -> capacity(lane, maxInFlight)).sum() +
            orderReadCapacity(maxInFlight);
    }

    private static int orderReadCapacity(final int maxInFlight)
    {
        return 2 * Math.max(maxInFlight, MIN_RESERVE);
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
        final int ofLane = byLane.incrementAndGet(laneIndexOf(request));
        final int ofClient = byClient.incrementAndGet(slotOf(request));
        final boolean isAdmitted = hasRoom(request, ofLane, ofClient);
        if (!isAdmitted)
        {
            release(request);
        }
        return isAdmitted;
    }

    private boolean hasRoom(final PendingRequest request, final int ofLane, final int ofClient)
    {
        if (ORDER_READS == laneIndexOf(request))
        {
            final int capacity = orderReadCapacity(maxInFlight);
            return ofClient <= capacity / 2 && hasSharedRoom(capacity, ofLane, ofClient);
        }
        final int capacity = capacity(request.caller.lane(), maxInFlight);
        return switch (request.caller.lane())
        {
            case QUERY, CANCEL -> hasSharedRoom(capacity, ofLane, ofClient);
            case TRADE -> ofLane <= capacity && (request.isRead() || trading() <= concurrencyLimit.limit());
            case PAYOUT, ADMIN, HALT -> ofLane <= capacity;
        };
    }

    private static boolean hasSharedRoom(final int capacity, final int ofLane, final int ofClient)
    {
        return ofLane <= (ofClient <= FEW_REQUESTS ? capacity : capacity - capacity / 4);
    }

    void release(final PendingRequest request)
    {
        byLane.decrementAndGet(laneIndexOf(request));
        byClient.decrementAndGet(slotOf(request));
    }

    /** Orders and transfers in flight. */
    int trading()
    {
        return byLane.get(Lane.TRADE.ordinal());
    }

    int total()
    {
        return IntStream.range(0, LANE_COUNT).map(byLane::get).sum();
    }

    private static int laneIndexOf(final PendingRequest request)
    {
        return request.isRead() && Awaited.ORDERS == request.query.awaited() ?
            ORDER_READS : request.caller.lane().ordinal();
    }

    private static int slotOf(final PendingRequest request)
    {
        return laneIndexOf(request) * CLIENT_SLOTS + Hashing.hash(request.caller.clientId(), CLIENT_SLOTS - 1);
    }
}
