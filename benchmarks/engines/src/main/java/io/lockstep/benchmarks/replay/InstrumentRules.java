package io.lockstep.benchmarks.replay;

/** The fees and filters of the instruments in a replay. */
enum InstrumentRules
{
    /** No fees and no price band, as the other engine's expected results assume. */
    PLAIN(0, 0, 0, 0),
    /** Maker and taker fees, a price band and a minimum notional. Timed runs use these. */
    FULL(200, 400, 10_000, 1);

    final int makerFeePpm;
    final int takerFeePpm;
    final int priceBandBps;
    final long minNotional;

    InstrumentRules(final int makerFeePpm, final int takerFeePpm, final int priceBandBps, final long minNotional)
    {
        this.makerFeePpm = makerFeePpm;
        this.takerFeePpm = takerFeePpm;
        this.priceBandBps = priceBandBps;
        this.minNotional = minNotional;
    }
}
