package io.lockstep.benchmarks.replay;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.types.RejectCode;

/**
 * Checks that Lockstep also rejects a cancel of an order that the other engine reports as unknown. These cancels are
 * not among the timed commands.
 */
final class UnknownOrderChecker
{
    /** Higher than any order id that the core assigns in a replay. */
    private static final long NEVER_GIVEN = 1L << 52;

    private final ExchangeStateMachine machine;
    private final OrderReference cancel = new OrderReference();

    UnknownOrderChecker(final ExchangeStateMachine machine)
    {
        this.machine = machine;
    }

    /**
     * Tries to cancel the order, and returns true if nothing was cancelled.
     *
     * @param accountId 0 for an unknown user.
     * @param ourOrderId the order's former Lockstep id, or null if it never had one.
     */
    boolean isUnknown(final long accountId, final Long ourOrderId, final int instrumentId)
    {
        cancel.accountId = accountId;
        cancel.orderId = null == ourOrderId ? NEVER_GIVEN : ourOrderId;
        cancel.instrumentId = instrumentId;
        final CommandOutcome outcome = machine.cancelOrder(cancel);
        return RejectCode.NONE != outcome.code() || outcome.isDuplicate();
    }
}
