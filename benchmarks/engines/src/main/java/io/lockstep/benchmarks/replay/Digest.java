package io.lockstep.benchmarks.replay;

/**
 * The order-dependent digest of the stream format: {@code h ^= v; h *= 0x100000001b3; h ^= h >>> 29}.
 */
final class Digest
{
    private static final long START = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private long value = START;

    Digest mix(final long next)
    {
        value ^= next;
        value *= PRIME;
        value ^= value >>> 29;
        return this;
    }

    @Override
    public String toString()
    {
        return String.format("%016x", value);
    }
}
