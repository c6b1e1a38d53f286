package io.lockstep.settlement.operations;

/**
 * An operation on its way through the {@link CashDesk}. Mutable, single-threaded.
 */
final class PendingOperation
{
    /** No command is under way. */
    static final long NOT_SENT = 0;

    final BalanceOperation operation;
    long correlationId = NOT_SENT;
    OperationAnswer answer;

    PendingOperation(final BalanceOperation operation)
    {
        this.operation = operation;
    }
}
