package io.lockstep.core.reference;

import io.lockstep.core.types.RejectCode;

/** Rejects a command in the reference model. Its checks precede its changes, except for those of approvals. */
final class Refused extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final RejectCode code;
    private final transient ModelOrder order;
    private final int limit;

    Refused(final RejectCode code, final ModelOrder order)
    {
        this(code, order, 0);
    }

    Refused(final RejectCode code, final ModelOrder order, final int limit)
    {
        super(code.name(), null, false, false);
        this.code = code;
        this.order = order;
        this.limit = limit;
    }

    static void when(final boolean isBroken, final RejectCode code)
    {
        if (isBroken)
        {
            throw new Refused(code, null);
        }
    }

    RejectCode code()
    {
        return code;
    }

    /** Of the orders in a span of time, when that is the reason. */
    int limit()
    {
        return limit;
    }

    /** The closed order that the reply reports, or null. */
    ModelOrder order()
    {
        return order;
    }
}
