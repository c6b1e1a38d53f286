package io.lockstep.market;

/**
 * Generates the client order ids of one run. They are deterministic, and unique on the exchange because they contain
 * the run number. Single-threaded.
 */
final class ClientOrderIdGenerator
{
    private final String prefix;
    private long count;

    ClientOrderIdGenerator(final long run)
    {
        prefix = "market-" + run + "-";
    }

    String next()
    {
        return prefix + ++count;
    }
}
