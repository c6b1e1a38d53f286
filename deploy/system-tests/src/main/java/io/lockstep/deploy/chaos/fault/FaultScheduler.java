package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Steps the injectors of bridge, stores and leader, so that their faults overlap. Not thread-safe. */
public final class FaultScheduler implements FaultInjector
{
    private final StoreProgressTracker stored;
    private final List<StagedFaultInjector> all = new ArrayList<>();
    private final BridgeFaultInjector bridge;
    /** Bridge faults not yet queued. They are spread over the replica faults, which take much longer. */
    private final Deque<ChaosFault> bridgeFaults;
    private final int bridgeTotal;
    private final int replicaTotal;
    private int replicaDone;

    /**
     * @param replication the replicated stores. In such a store, only one replica fails at a time.
     * @param done called for each fault after its recovery.
     */
    public FaultScheduler(
        final ExchangeControl exchange, final ReplicatedStores replication, final SettlementFaultPlan numbers,
        final Random random, final Consumer<ChaosFault> done)
    {
        stored = new StoreProgressTracker(exchange, replication.pauses());
        final boolean hasBrokers = null != replication.brokers();
        final boolean hasCqlNodes = null != replication.cqlNodes();
        final Consumer<ChaosFault> onReplica = done.andThen((fault) -> replicaDone++);
        // Each injector has its own random generator, so that its faults do not depend on the other injectors' timing.
        final StagedFaultInjector kafka = hasBrokers ?
            new BrokerFaultInjector(replication, exchange, stored, next(random),
                onReplica.andThen((fault) -> replication.pauses().onRecovered(Store.KAFKA, fault))) :
            new StoreFaultInjector(Store.KAFKA, exchange, stored, next(random), done);
        final StagedFaultInjector database = hasCqlNodes ?
            new CqlNodeFaultInjector(replication, exchange, stored, next(random),
                onReplica.andThen((fault) -> replication.pauses().onRecovered(Store.DATABASE, fault))) :
            new StoreFaultInjector(Store.DATABASE, exchange, stored, next(random), done);
        bridge = new BridgeFaultInjector(exchange, stored, List.of(kafka, database), next(random), done);
        final LeaderFaultInjector leader = new LeaderFaultInjector(exchange, next(random), done);
        final WipeFaultInjector wipes = new WipeFaultInjector(exchange, stored, done);
        kafka.enqueue(hasBrokers ? numbers.brokers(random) : numbers.kafka(random));
        database.enqueue(hasCqlNodes ? numbers.cqlNodes(random) : numbers.database(random));
        bridgeFaults = new ArrayDeque<>(numbers.bridge(random));
        bridgeTotal = bridgeFaults.size();
        replicaTotal = (hasBrokers ? numbers.kafkaFaults() : 0) + (hasCqlNodes ? numbers.databaseFaults() : 0);
        leader.enqueue(numbers.leader());
        wipes.enqueue(numbers.stored());
        all.addAll(List.of(kafka, database, leader, wipes, bridge));
    }

    private static Random next(final Random random)
    {
        return new Random(random.nextLong());
    }

    @Override
    public boolean step(final long nowMs)
    {
        stored.poll();
        final long later = Math.max(0, replicaTotal - replicaDone - 1);
        while (bridgeFaults.size() > bridgeTotal * later / Math.max(1, replicaTotal))
        {
            bridge.enqueue(List.of(bridgeFaults.remove()));
        }
        boolean isBusy = false;
        for (final StagedFaultInjector injector : all)
        {
            isBusy |= injector.step(nowMs);
        }
        return isBusy;
    }

    @Override
    public void cancelPending()
    {
        bridgeFaults.clear();
        all.forEach(StagedFaultInjector::cancelPending);
    }
}
