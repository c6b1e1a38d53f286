package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.FaultJournal;
import io.lockstep.deploy.chaos.fault.OutageRecorder;
import io.lockstep.deploy.chaos.fault.ReplicatedStores;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.SettlementPauseSampler;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.LocalBrokerSet;
import io.lockstep.deploy.chaos.topology.LocalCqlNodeSet;
import io.lockstep.deploy.chaos.topology.ReplicaSet;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The market simulator trades, and the stores are verified against the nodes' events after each round. */
final class MarketWorkload implements Workload
{
    private final Topology topology;
    private final LocalExchange exchange;
    private final OutageRecorder failovers;
    private final OutageRecorder pauses;
    private final Progress progress;
    private final StoreChecker stores;
    private LocalBrokerSet brokers;
    private LocalCqlNodeSet cqlNodes;
    private SettlementPauseSampler sampler;

    MarketWorkload(
        final Topology topology, final LocalExchange exchange, final Progress progress, final FaultJournal journal)
    {
        this.topology = topology;
        this.exchange = exchange;
        failovers = journal.outages("ms until settlement resumed without a replica");
        pauses = journal.outages("ms of the longest pause of settlement in a replica fault");
        this.progress = progress;
        stores = new StoreChecker(topology, progress);
    }

    @Override
    public void start(final int round, final long seed)
    {
        final Instance instance = topology.endpoints().instance();
        final StoreLayout layout = instance.settings().stores();
        brokers = layout.isReplicated(Instance.KAFKA) ? new LocalBrokerSet(instance) : null;
        new SystemStatus(instance, exchange.supervisor()).cqlStore()
            .ifPresent((store) -> progress.say("CQL store: " + store));
        cqlNodes = layout.isReplicated(Instance.CASSANDRA) ? new LocalCqlNodeSet(instance) : null;
        requireInSync(brokers, "brokers");
        requireInSync(cqlNodes, "CQL nodes");
        sampler = new SettlementPauseSampler(topology::takenSeqs, pauses);
        if (null != brokers || null != cqlNodes)
        {
            sampler.start();
        }
    }

    private static void requireInSync(final ReplicaSet replicas, final String name)
    {
        if (null != replicas && !Await.until(Await.TIMEOUT_MS, replicas::isInSync))
        {
            throw new CommandFailure("the " + name + " did not get in sync");
        }
    }

    /** The replicated stores of the current round. */
    ReplicatedStores replicas()
    {
        return new ReplicatedStores(brokers, cqlNodes, failovers, sampler);
    }

    /** There are no meters, because this workload's fault injectors watch the stores' progress instead. */
    @Override
    public Map<String, ResponseMeter> meters()
    {
        return Map.of();
    }

    @Override
    public boolean check(final boolean isLast)
    {
        close();
        if (isLast)
        {
            exchange.supervisor().stop(Instance.MARKET, Await.TIMEOUT_MS);
        }
        exchange.up(Set.of(Instance.BRIDGE, Instance.KAFKA, Instance.CASSANDRA));
        return stores.check();
    }

    @Override
    public List<String> summary()
    {
        return List.of(stores.findings().toString());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(sampler, brokers, cqlNodes);
        brokers = null;
        cqlNodes = null;
    }
}
