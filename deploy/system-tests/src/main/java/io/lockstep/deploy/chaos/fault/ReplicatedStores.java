package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.BrokerSet;
import io.lockstep.deploy.chaos.topology.ReplicaSet;

/**
 * The replicated stores of an exchange.
 *
 * @param brokers null if Kafka is not replicated.
 * @param cqlNodes null if Cassandra is not replicated.
 * @param failovers collects the times from the loss of a replica until settlement resumed.
 * @param pauses measures the longest pause of settlement during each replica fault.
 */
public record ReplicatedStores(
    BrokerSet brokers, ReplicaSet cqlNodes, OutageRecorder failovers, SettlementPauseSampler pauses)
{
}
