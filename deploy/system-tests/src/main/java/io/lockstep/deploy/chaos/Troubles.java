package io.lockstep.deploy.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Steps the injectors of a settlement chaos run, each at its own pace. Not thread-safe. */
final class Troubles
{
    private final StoredEvents stored;
    private final List<Trouble> all = new ArrayList<>();
    private final BridgeTrouble bridge;
    /** Bridge faults not yet queued. They are spread over the replica faults, which take much longer. */
    private final Deque<Fault> bridgeFaults;
    private final int bridgeTotal;
    private final int replicaTotal;
    private int replicaDone;

    /**
     * @param replication in a replicated store only single replicas fail.
     * @param done called for each fault after its recovery.
     */
    Troubles(
        final Exchange exchange, final Replication replication, final FaultNumbers numbers, final Random random,
        final Consumer<Fault> done)
    {
        stored = new StoredEvents(exchange);
        final boolean hasBrokers = null != replication.brokers();
        final boolean hasCqlNodes = null != replication.cqlNodes();
        final Consumer<Fault> onReplica = done.andThen((fault) -> replicaDone++);
        // A generator per injector keeps its faults independent of the others' timing.
        final Trouble kafka = hasBrokers ? new BrokerTrouble(replication, exchange, stored, next(random), onReplica) :
            new StoreTrouble(Store.KAFKA, exchange, stored, next(random), done);
        final Trouble database = hasCqlNodes ?
            new CqlNodeTrouble(replication, exchange, stored, next(random), onReplica) :
            new StoreTrouble(Store.DATABASE, exchange, stored, next(random), done);
        bridge = new BridgeTrouble(exchange, stored, List.of(kafka, database), next(random), done);
        final LeaderTrouble leader = new LeaderTrouble(exchange, next(random), done);
        final WipeTrouble wipes = new WipeTrouble(exchange, stored, done);
        kafka.expect(hasBrokers ? numbers.brokers(random) : numbers.kafka(random));
        database.expect(hasCqlNodes ? numbers.cqlNodes(random) : numbers.database(random));
        bridgeFaults = new ArrayDeque<>(numbers.bridge(random));
        bridgeTotal = bridgeFaults.size();
        replicaTotal = (hasBrokers ? numbers.kafkaFaults() : 0) + (hasCqlNodes ? numbers.databaseFaults() : 0);
        leader.expect(numbers.leader());
        wipes.expect(numbers.stored());
        all.addAll(List.of(kafka, database, leader, wipes, bridge));
    }

    private static Random next(final Random random)
    {
        return new Random(random.nextLong());
    }

    /**
     * Advances all injectors.
     *
     * @param nowMs from a monotonic clock.
     * @return false once no fault is left and all components are healthy.
     */
    boolean step(final long nowMs)
    {
        stored.look();
        final long later = Math.max(0, replicaTotal - replicaDone - 1);
        while (bridgeFaults.size() > bridgeTotal * later / Math.max(1, replicaTotal))
        {
            bridge.expect(List.of(bridgeFaults.remove()));
        }
        boolean isBusy = false;
        for (final Trouble trouble : all)
        {
            isBusy |= trouble.step(nowMs);
        }
        return isBusy;
    }

    /** Discards the faults that have not started. */
    void calmDown()
    {
        bridgeFaults.clear();
        all.forEach(Trouble::calmDown);
    }
}
