package io.lockstep.deploy.chaos;

/**
 * The replicated stores of an exchange.
 *
 * @param brokers   null if there is only one.
 * @param cqlNodes  null if there is only one.
 * @param failovers collects the times from the loss of a replica until settlement went on without it.
 */
record Replication(BrokerSet brokers, ReplicaSet cqlNodes, Outages failovers)
{
    static Replication none()
    {
        return new Replication(null, null, new Outages());
    }
}
