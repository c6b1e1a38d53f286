package io.lockstep.sbe;

/** The values of SetLagLimit's {@code maxLagSeconds}. */
public final class LagLimit
{
    public static final int FEATURE_LEVEL = 9;
    public static final int NONE = 0;
    /** With its defaults, a healthy bridge in the compact layout acknowledges an event after about a minute. */
    public static final int MIN_SECONDS = 120;
    public static final int MAX_SECONDS = 86_400;
    /** The valid values, for error messages. */
    public static final String RANGE = MIN_SECONDS + " to " + MAX_SECONDS + ", or 0 for no limit";

    private LagLimit()
    {
    }

    public static boolean isValid(final long maxLagSeconds)
    {
        return NONE == maxLagSeconds || maxLagSeconds >= MIN_SECONDS && maxLagSeconds <= MAX_SECONDS;
    }
}
