package io.lockstep.deploy.chaos;

import java.util.Random;
import java.util.function.Consumer;

/** The faults of single brokers. */
final class BrokerTrouble extends ReplicaTrouble
{
    /** Longer than the producer's request timeout and the age at which a broker rejects a record, 10 s each. */
    static final int MIN_HELD_MS = 14_000;
    /** Some followers return while they are in the ISR, others after they have dropped out of it. */
    private static final int MAX_HELD_MS = 24_000;

    private final BrokerSet brokers;
    private String held;
    private int holds;

    BrokerTrouble(
        final Replication replication, final Exchange exchange, final StoredEvents stored, final Random random,
        final Consumer<Fault> done)
    {
        super(Store.KAFKA, replication.brokers(), exchange, stored, replication.failovers(), random, done);
        this.brokers = replication.brokers();
    }

    @Override
    Outage outage(final Fault which)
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
    long beginOther(final Fault which)
    {
        if (Fault.LEADERSHIP_MOVED == which)
        {
            brokers.moveLeadership();
            return 0;
        }
        // The worst case comes every second time. The lease's leader does not follow that partition, so the bridge can
        // take the lease again while the high watermarks of the other partitions hide its last records.
        held = 1 == ++holds % 2 ? brokers.leaseLeader() : anyReplica();
        brokers.holdBack(held);
        return MIN_HELD_MS + random.nextInt(MAX_HELD_MS - MIN_HELD_MS);
    }

    @Override
    void endOther(final Fault which)
    {
        if (Fault.BROKER_SLOW == which)
        {
            brokers.release(held);
        }
    }
}
