package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.BrokerSet;
import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;

import java.util.Random;
import java.util.function.Consumer;

/** Injects faults into one Kafka broker at a time. */
final class BrokerFaultInjector extends ReplicaFaultInjector
{
    /**
     * Longer than two limits of 10 s each: the producer's request timeout, and the age at which a broker rejects a
     * record.
     */
    static final int MIN_HELD_MS = 14_000;
    /** Some followers resume while still in the ISR, others after they have dropped out of it. */
    private static final int MAX_HELD_MS = 24_000;

    private final BrokerSet brokers;
    private String held;
    private int holds;

    BrokerFaultInjector(
        final ReplicatedStores replication, final ExchangeControl exchange, final StoreProgressTracker stored,
        final Random random, final Consumer<ChaosFault> done)
    {
        super(Store.KAFKA, replication.brokers(), exchange, stored, replication.failovers(), random, done);
        this.brokers = replication.brokers();
    }

    @Override
    Outage outage(final ChaosFault which)
    {
        return switch (which)
        {
            case BROKER_KILLED -> Outage.KILL;
            case BROKER_PAUSED -> Outage.PAUSE;
            case BROKERS_RESTARTED -> Outage.ROLLING_RESTART;
            default -> Outage.OTHER;
        };
    }

    @Override
    long beginOther(final ChaosFault which)
    {
        if (ChaosFault.LEADERSHIP_MOVED == which)
        {
            brokers.moveLeadership();
            return 0;
        }
        // Every second fault is the worst case: it holds back the broker that leads the writer lease's partition. A
        // leader does not fetch its own partition, so the bridge can still retake the lease. Meanwhile the high
        // watermarks of the other partitions stall, and hide the bridge's last records.
        held = 1 == ++holds % 2 ? brokers.leaseLeader() : anyReplica();
        brokers.holdBack(held);
        return MIN_HELD_MS + random.nextInt(MAX_HELD_MS - MIN_HELD_MS);
    }

    @Override
    void endOther(final ChaosFault which)
    {
        if (ChaosFault.BROKER_SLOW == which)
        {
            brokers.release(held);
        }
    }
}
