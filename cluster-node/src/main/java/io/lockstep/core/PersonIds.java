package io.lockstep.core;

import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Name;
import io.lockstep.feature.Feature;

/**
 * Derives the ids by which an approval remembers its requester and its approver. An administrator can choose a key's
 * name so that its id equals another's. Equal ids may therefore forbid a command, but must never allow one.
 */
final class PersonIds
{
    private PersonIds()
    {
    }

    static long of(final Name name, final boolean isApiKey, final int featureLevel)
    {
        return ofHash(Feature.DISTINCT_HASHES.isOn(featureLevel) ? name.digest() : name.hash(), isApiKey);
    }

    /** Accepts both forms of an id, because an approval may be older than the feature level. */
    static boolean matches(final long personId, final Name name, final boolean isApiKey)
    {
        return personId == ofHash(name.digest(), isApiKey) || personId == ofHash(name.hash(), isApiKey);
    }

    private static long ofHash(final long nameHash, final boolean isApiKey)
    {
        return Hashing64.mix(nameHash, isApiKey ? 1 : 2);
    }
}
