package io.lockstep.core.command;

import io.lockstep.core.types.RequestId;

/**
 * Identifies the order list to cancel: by list id, or by client list id when the list id is NULL_VALUE. Mutable and
 * reused.
 */
public final class ListReference
{
    public long accountId;
    /** A list in a different instrument is not found. */
    public int instrumentId;
    /** List id, or NULL_VALUE. */
    public long listId;
    public final RequestId clientListId = new RequestId();

    /** The client's id of a cancel itself, or null. */
    public RequestId cancelId;
}
