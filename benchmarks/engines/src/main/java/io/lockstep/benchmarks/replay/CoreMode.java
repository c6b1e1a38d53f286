package io.lockstep.benchmarks.replay;

/**
 * How our core is run.
 */
public enum CoreMode
{
    /** Events encoded and hashed into memory; the core is shown the next few commands, as in a busy node. */
    CORE,
    /** The same, but no command is known until it is given. */
    ONE_BY_ONE,
    /** As {@link #CORE}, but client order ids do not count up, so each is looked up. */
    RANDOM_IDS,
    /** Events told to nobody. */
    UNHEARD,
    /** Events encoded, hashed and recorded on disk, as a node's archive does. */
    RECORDED
}
