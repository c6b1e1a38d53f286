package io.lockstep.benchmarks.replay;

/** The configuration in which Lockstep's core is timed. */
public enum CoreMode
{
    /** Events are encoded and hashed into memory, and upcoming commands are prefetched, as in a busy node. */
    CORE,
    /** As {@link #CORE}, without prefetching. */
    ONE_BY_ONE,
    /** As {@link #CORE}, but client order ids are not increasing, so each needs a duplicate look-up. */
    RANDOM_IDS,
    /** Events are disabled. */
    UNHEARD,
    /** Events are encoded, hashed and recorded on disk, as by a node's archive. */
    RECORDED
}
