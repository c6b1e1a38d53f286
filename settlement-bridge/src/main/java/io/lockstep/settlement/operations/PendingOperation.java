package io.lockstep.settlement.operations;

/** An operation that the {@link CashierClient} is processing, with its reply once that arrives. Single-threaded. */
final class PendingOperation
{
    /** Sentinel correlation id: no command is in flight. */
    static final long NOT_SENT = 0;

    final BalanceOperation operation;
    long correlationId = NOT_SENT;
    OperationAnswer answer;
    /** From the SiteReport of the last attempt. */
    long siteEpoch;
    boolean isInherited;
    /** The pause after the last result that was withheld; 0 if there was none. */
    long backOffNs;
    long withheldAtNs;

    PendingOperation(final BalanceOperation operation)
    {
        this.operation = operation;
    }
}
