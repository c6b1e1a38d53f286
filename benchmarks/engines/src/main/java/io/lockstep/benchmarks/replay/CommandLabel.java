package io.lockstep.benchmarks.replay;

/** The kinds of command for which service times are reported separately. */
public enum CommandLabel
{
    /** Account creation and balance changes. */
    OTHER,
    /** A limit order that may rest. */
    PLACE_GTC,
    /** An immediate-or-cancel limit order. */
    IOC,
    /** A fill-or-kill order with a limit on its total cost. */
    FOK_BUDGET,
    CANCEL,
    MOVE,
    /** Reduces an order. In Lockstep, reducing it to zero is a cancel. */
    REDUCE;

    private static final CommandLabel[] VALUES = values();

    static CommandLabel of(final int ordinal)
    {
        return VALUES[ordinal];
    }

    static CommandLabel ofOrder(final int orderType)
    {
        return CommandStream.GTC == orderType ? PLACE_GTC : CommandStream.IOC == orderType ? IOC : FOK_BUDGET;
    }

    /** Returns the label for a {@link CommandStream} command type and order type. */
    public static CommandLabel of(final int type, final int orderType)
    {
        return switch (type)
        {
            case CommandStream.PLACE -> ofOrder(orderType);
            case CommandStream.CANCEL -> CANCEL;
            case CommandStream.MOVE -> MOVE;
            case CommandStream.REDUCE -> REDUCE;
            default -> OTHER;
        };
    }
}
