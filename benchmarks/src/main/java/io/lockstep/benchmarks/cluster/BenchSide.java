package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.client.ExchangeClient;

/** A cluster and a kind of session, which take turns with the others. Sides of one kind share their cluster. */
enum BenchSide
{
    EXCHANGE(Kind.EXCHANGE),
    WITHOUT_PROOF(Kind.EXCHANGE),
    BASELINE(Kind.BASELINE),
    ECHO(Kind.ECHO);

    final Kind kind;

    BenchSide(final Kind kind)
    {
        this.kind = kind;
    }

    ExchangeClient.Context configure(final ExchangeClient.Context context)
    {
        return context.proofOfSender(hasProof());
    }

    boolean runs(final BenchLoad load)
    {
        return true;
    }

    boolean hasProof()
    {
        return WITHOUT_PROOF != this;
    }
}
