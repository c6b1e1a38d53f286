package io.lockstep.benchmarks.jmh;

/** The commands that {@link BookLatencyBenchmark} samples, and the effect that each must have. */
public enum BookCommand
{
    /** A limit order that rests at a random price. */
    LIMIT(1, 0),
    /** A cancel of a random order. */
    CANCEL(-1, 0),
    /** A move of a random order to a random price. */
    MOVE(0, 0),
    /** A reduction of a random order's quantity. */
    AMEND(0, 0),
    /** A replacement of a random order, at a random price. */
    REPLACE(0, 0),
    /** A GTC order that fills the best resting order. The next three commands fill it too. */
    MATCH(-1, 1),
    IOC(-1, 1),
    FOK(-1, 1),
    MARKET(-1, 1),
    /** An IOC order that fills the ten orders of the best level. */
    SWEEP(-10, 10),
    ICEBERG(1, 0),
    /** A stop order that stays untriggered. The next command's order stays untriggered too. */
    STOP(1, 0),
    TRAILING_STOP(1, 0),
    OCO(2, 0),
    OTOCO(3, 0),
    /** A cancel of an OCO list. */
    LIST_CANCEL(-2, 0),
    /** A replacement of five bids and five asks, all at other prices. */
    QUOTES(0, 0),
    /** A cancel of an account's ten orders. */
    MASS_CANCEL(-10, 0);

    /** The change in the number of open orders. */
    final int addedOrders;
    final int trades;

    BookCommand(final int addedOrders, final int trades)
    {
        this.addedOrders = addedOrders;
        this.trades = trades;
    }
}
