package io.lockstep.node.standby;

/** What a standby is doing. */
public enum StandbyState
{
    /** It makes a new copy: its first, or one that replaces a copy that the nodes' purging has outrun. */
    SEEDING,
    FOLLOWING,
    /** It reaches no leader that continues the copy. */
    CUT_OFF,
    /** The cluster was restored or replaced, and does not continue the copy. */
    DIVERGED,
    /** The copy is final, and the standby closes the old cluster whenever it runs. */
    PROMOTED
}
