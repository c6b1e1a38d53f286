package io.lockstep.sbe;

/**
 * The feature level gates the commands and rules that releases add. A cluster rejects commands above its current level,
 * so nodes of different releases stay identical during a rolling upgrade.
 */
public final class FeatureLevel
{
    /** The highest level that this release supports. */
    public static final int LATEST = 9;

    private FeatureLevel()
    {
    }

    /** Whether this release supports the level. */
    public static boolean isKnown(final int featureLevel)
    {
        return featureLevel >= 0 && featureLevel <= LATEST;
    }
}
