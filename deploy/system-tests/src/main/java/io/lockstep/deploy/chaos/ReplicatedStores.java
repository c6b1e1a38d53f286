package io.lockstep.deploy.chaos;

/**
 * The replicated stores of an exchange.
 *
 * @param brokers null if Kafka is not replicated.
 * @param cqlNodes null if Cassandra is not replicated.
 * @param failovers collects the times from the loss of a replica until settlement resumed.
 */
record ReplicatedStores(BrokerSet brokers, ReplicaSet cqlNodes, OutageRecorder failovers)
{
    static ReplicatedStores none()
    {
        return new ReplicatedStores(null, null, new OutageRecorder());
    }
}
