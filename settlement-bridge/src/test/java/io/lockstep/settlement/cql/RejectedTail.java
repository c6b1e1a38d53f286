package io.lockstep.settlement.cql;

import io.lockstep.client.TailHaltedException;
import io.lockstep.settlement.source.EventSource;

/** Like a real tail, it learns of the rejection only after its first poll. */
final class RejectedTail implements EventSource.Tail
{
    private boolean hasAsked;

    @Override
    public int poll(final int limit)
    {
        if (hasAsked)
        {
            throw new TailHaltedException("the events are deleted");
        }
        hasAsked = true;
        return 0;
    }

    @Override
    public int currentNode()
    {
        return 1;
    }

    @Override
    public void close()
    {
    }
}
