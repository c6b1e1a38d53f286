package io.lockstep.benchmarks.cluster;

import io.lockstep.client.ExchangeClient;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * What a client needs to reach a benchmark's cluster.
 *
 * @param keyFile of a principal with all client roles.
 */
record ClusterAddress(String ingressEndpoints, Path keyFile)
{
    ExchangeClient.Context newContext()
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(ingressEndpoints)
            .keyFile(keyFile)
            .connectTimeoutNs(TimeUnit.MINUTES.toNanos(1));
    }
}
