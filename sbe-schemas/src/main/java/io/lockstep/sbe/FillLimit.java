package io.lockstep.sbe;

/** The special values of SetFillLimit's {@code maxFills}. */
public final class FillLimit
{
    public static final int UNLIMITED = 0;
    /** For one instrument: removes its own limit, so that the exchange-wide limit applies. */
    public static final int EXCHANGE_WIDE = -1;
    /** The exchange-wide limit that the launcher and the gateway set after a genesis. */
    public static final int OF_NEW_EXCHANGE = 500;

    private FillLimit()
    {
    }
}
