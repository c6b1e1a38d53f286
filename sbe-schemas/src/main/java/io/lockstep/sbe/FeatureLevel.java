package io.lockstep.sbe;

/**
 * Says which commands a cluster takes. Nodes of different releases can share a cluster, because it refuses the commands
 * of levels that it has not reached.
 */
public final class FeatureLevel
{
    /** The level that this release has. */
    public static final int LATEST = 5;

    private FeatureLevel()
    {
    }

    /**
     * @param featureLevel any value.
     * @return whether this release has it.
     */
    public static boolean isKnown(final int featureLevel)
    {
        return featureLevel >= 0 && featureLevel <= LATEST;
    }
}
