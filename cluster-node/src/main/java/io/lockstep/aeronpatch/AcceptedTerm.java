package io.lockstep.aeronpatch;

/**
 * The latest term that a node has accepted. A node accepts a term once it holds all the entries with which that term's
 * leader was elected. A term of -1 means none.
 *
 * @param termId a term that the node has accepted.
 * @param pendingTermId the term of the leader from which the node copies entries.
 * @param pendingBasePosition the log position at which the pending term starts, and so is accepted.
 */
public record AcceptedTerm(long termId, long pendingTermId, long pendingBasePosition)
{
    /** The accepted term of a log that ends at this position. */
    long termIdAt(final long appendPosition)
    {
        return appendPosition >= pendingBasePosition ? Math.max(termId, pendingTermId) : termId;
    }
}
