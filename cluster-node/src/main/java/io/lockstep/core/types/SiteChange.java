package io.lockstep.core.types;

/** The subject of an event about the site. The codes match the SBE schema. */
public enum SiteChange
{
    EPOCH_BEGUN, KEYS_UNLOCKED, FENCE_SET, FENCE_LIFTED, HOLDS_CONFIRMED;

    public int code()
    {
        return ordinal();
    }
}
