package io.lockstep.core.reference;

import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The reference model's dead man's switches. */
final class ModelCountdowns
{
    /**
     * One countdown.
     *
     * @param accountId    whose orders.
     * @param instrumentId where, or 0 for everywhere.
     * @param deadlineNs   when.
     */
    record Countdown(long accountId, int instrumentId, long deadlineNs)
    {
    }

    private final ModelCatalog catalog;
    private final ModelOrderHandler desk;
    private final List<Countdown> countdowns = new ArrayList<>();

    ModelCountdowns(final ModelCatalog catalog, final ModelOrderHandler desk)
    {
        this.catalog = catalog;
        this.desk = desk;
    }

    Answer set(final CancelAllAfter command, final long nowNs)
    {
        catalog.account(command.accountId);
        if (0 != command.instrumentId)
        {
            catalog.instrument(command.instrumentId);
        }
        Refused.when(
            command.countdownNs < 0 || command.countdownNs > ExchangeLimits.MAX_COUNTDOWN_NS,
            RejectCode.INVALID_EXPIRY);
        countdowns.removeIf(countdown ->
            countdown.accountId == command.accountId && countdown.instrumentId == command.instrumentId);
        if (0 != command.countdownNs)
        {
            countdowns.add(new Countdown(command.accountId, command.instrumentId, nowNs + command.countdownNs));
        }
        return Answer.done();
    }

    /** After orders have expired, and before anything else happens. */
    void end(final long nowNs)
    {
        for (final Countdown due : inOrder())
        {
            if (due.deadlineNs <= nowNs)
            {
                countdowns.remove(due);
                desk.cancelAll(
                    order -> order.account.accountId == due.accountId &&
                        (0 == due.instrumentId || order.instrument.definition.instrumentId() == due.instrumentId),
                    CloseReason.COUNTDOWN);
            }
        }
    }

    /** From the one that ends first to the last. */
    List<Countdown> inOrder()
    {
        return countdowns.stream()
            .sorted(Comparator.comparingLong(Countdown::deadlineNs).thenComparingLong(Countdown::accountId)
                .thenComparingInt(Countdown::instrumentId))
            .toList();
    }
}
