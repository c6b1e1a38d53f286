package io.lockstep.service.session;

import java.util.function.LongPredicate;

/**
 * Tells whether all accounts of a session are suspended. It looks at accounts only after one has changed, and then
 * begins with the one that it last found active. The answer is a function of replicated state. Allocation-free.
 */
public final class SuspensionTracker
{
    private long checkedRevision = -1;
    private long activeAccountId;

    /** @param revision at least 0. It must change whenever the status of an account does. */
    public boolean areAllSuspended(final Principal principal, final long revision, final LongPredicate isActive)
    {
        if (revision != checkedRevision)
        {
            checkedRevision = revision;
            final long fromId = activeAccountId;
            activeAccountId = principal.findAccount(fromId, isActive);
            if (0 == activeAccountId && 0 != fromId)
            {
                activeAccountId = principal.findAccount(0, isActive);
            }
        }
        return 0 == activeAccountId && principal.hasAccounts();
    }
}
