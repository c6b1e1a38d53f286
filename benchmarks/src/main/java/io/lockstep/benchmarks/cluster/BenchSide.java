package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.client.ExchangeClient;

/**
 * One side of the comparison: a kind of cluster and a session configuration. The sides' runs are interleaved, and sides
 * of the same kind share one cluster.
 */
enum BenchSide
{
    EXCHANGE(Kind.EXCHANGE),
    WITHOUT_PROOF(Kind.EXCHANGE),
    BASELINE(Kind.BASELINE),
    /** Without batches. */
    ECHO(Kind.ECHO),
    BATCHED_ECHO(Kind.ECHO),
    /** Without batches, because the trace follows single orders. */
    TRACED(Kind.TRACED);

    final Kind kind;

    BenchSide(final Kind kind)
    {
        this.kind = kind;
    }

    ExchangeClient.Context configure(final ExchangeClient.Context context)
    {
        if (ECHO == this || TRACED == this)
        {
            context.batchThreshold(Integer.MAX_VALUE);
        }
        return context.proofOfSender(hasProof());
    }

    /** Whether this side runs the load. The batched echo skips light loads, because they form hardly any batches. */
    boolean runs(final BenchLoad load)
    {
        return BATCHED_ECHO != this || load.inFlight > 1;
    }

    boolean hasProof()
    {
        return WITHOUT_PROOF != this;
    }
}
