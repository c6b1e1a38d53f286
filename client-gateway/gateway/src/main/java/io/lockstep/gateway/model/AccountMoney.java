package io.lockstep.gateway.model;

import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Deposits and withdrawals of one account, and its balances at the end of each day. Mutable; only the read model's
 * thread touches it.
 */
public final class AccountMoney
{
    /** Deposits kept of one account, and withdrawals. */
    static final int MAX_MOVEMENTS = 1_000;
    /** Deposits and withdrawals kept of all accounts. */
    static final int MAX_ALL_MOVEMENTS = 100_000;
    /** Days kept of one account, of those on which its balances changed. */
    static final int MAX_DAYS = 31;
    /** Days kept of all accounts. */
    static final int MAX_ALL_DAYS = 100_000;
    static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private MissingHistory missing;
    /** Each is null until it has an entry. */
    private History<MoneyMovement> deposits;
    private History<MoneyMovement> withdrawals;
    private History<DayBalances> days;

    /** What all accounts share. */
    static final class Pools
    {
        private final HistoryPool<MoneyMovement> movements = new HistoryPool<>(MAX_MOVEMENTS, MAX_ALL_MOVEMENTS);
        private final HistoryPool<DayBalances> days = new HistoryPool<>(MAX_DAYS, MAX_ALL_DAYS);

        int entryCount()
        {
            return movements.entryCount() + days.entryCount();
        }
    }

    AccountMoney()
    {
    }

    private History<MoneyMovement> orEmpty(final History<MoneyMovement> movements)
    {
        return null != movements ? movements : History.lacking(missing, MissingHistory::eventSeq, false);
    }

    private History<DayBalances> days()
    {
        return null != days ? days : new History<>();
    }

    /** Money came in or left. What went between accounts and what was corrected is neither. */
    void changed(final Pools pools, final BalanceChangedDecoder event, final long eventSeq, final long timeNs)
    {
        final BalanceReason reason = event.reason();
        switch (reason)
        {
            case DEPOSIT, WITHDRAWAL, WITHDRAWAL_HOLD ->
            {
                final boolean isDeposit = BalanceReason.DEPOSIT == reason;
                final boolean isDone = BalanceReason.WITHDRAWAL_HOLD != reason;
                deposits = isDeposit ? orEmpty(deposits) : deposits;
                withdrawals = isDeposit ? withdrawals : orEmpty(withdrawals);
                pools.movements.add(isDeposit ? deposits : withdrawals, new MoneyMovement(
                    eventSeq, event.transferId(), isDeposit, event.assetId(), Math.abs(event.availableDelta()),
                    isDone ? MoneyMovement.State.DONE : MoneyMovement.State.HELD, timeNs, isDone ? timeNs : 0));
            }
            case WITHDRAWAL_SETTLE, WITHDRAWAL_RELEASE -> complete(event.transferId(), reason, timeNs);
            default ->
            {
                // Nothing to list.
            }
        }
    }

    /** The money that was held has left, or has come back. */
    private void complete(final String transferId, final BalanceReason reason, final long timeNs)
    {
        orEmpty(withdrawals).replace(
            (movement) -> MoneyMovement.State.HELD == movement.state() && movement.transferId().equals(transferId),
            (held) -> new MoneyMovement(
                held.eventSeq(), transferId, false, held.assetId(), held.amount(),
                BalanceReason.WITHDRAWAL_SETTLE == reason ? MoneyMovement.State.DONE : MoneyMovement.State.RELEASED,
                held.timeNs(), timeNs));
    }

    /** The balances of the account are about to change. */
    void beforeChange(final Pools pools, final AccountView account, final long timeNs)
    {
        final long lastChangeNs = account.updateTimeNs();
        if (0 != lastChangeNs && lastChangeNs / DAY_NS < timeNs / DAY_NS)
        {
            days = days();
            pools.days.add(days, new DayBalances(lastChangeNs / DAY_NS, List.copyOf(account.balances())));
        }
    }

    /** The past that the model lacks; null for none. */
    MissingHistory missing()
    {
        return missing;
    }

    void miss(final MissingHistory history)
    {
        missing = history;
    }

    void image(final ModelImage image, final Pools pools)
    {
        final UnaryOperator<MoneyMovement> movement = (known) -> known.image(image);
        final History<MoneyMovement> in = pools.movements.image(image, orEmpty(deposits), MoneyMovement.NONE, movement);
        final History<MoneyMovement> out =
            pools.movements.image(image, orEmpty(withdrawals), MoneyMovement.NONE, movement);
        final History<DayBalances> ends = pools.days.image(image, days(), DayBalances.NONE, (day) -> day.image(image));
        missing = MissingHistory.image(image, missing);
        if (image.isReading())
        {
            deposits = in.unlessLike(orEmpty(null));
            withdrawals = out.unlessLike(orEmpty(null));
            days = ends.unlessLike(days());
        }
    }

    /**
     * Deposits or withdrawals, the newest first.
     *
     * @param isDeposit whether deposits are wanted.
     * @param query     when they began, and how many at most.
     * @param filter    which of them.
     * @return them; not whole when some that are no longer kept may belong to the page.
     */
    public HistoryPage<MoneyMovement> movements(
        final boolean isDeposit, final HistoryQuery query, final Predicate<MoneyMovement> filter)
    {
        final History<MoneyMovement> movements = orEmpty(isDeposit ? deposits : withdrawals);
        final List<MoneyMovement> found = new ArrayList<>(movements.entries());
        Collections.reverse(found);
        final List<MoneyMovement> page =
            found.stream().filter(query::isWanted).filter(filter).limit(query.limit()).toList();
        return new HistoryPage<>(
            page, page.size() == query.limit() || !movements.mayHaveDropped(query, null),
            movements.highestDroppedId(), movements.lastDroppedNs(), movements.lastDroppedEventSeq());
    }

    /**
     * Balances at the end of a day.
     *
     * @param day     since the epoch, in UTC.
     * @param account that this belongs to.
     * @return them; null when there were none yet, or when they are no longer kept.
     */
    public Collection<BalanceView> atEndOf(final long day, final AccountView account)
    {
        if (0 != account.updateTimeNs() && account.updateTimeNs() / DAY_NS <= day)
        {
            return account.balances();
        }
        Collection<BalanceView> balances = null;
        for (final DayBalances known : days().entries())
        {
            if (known.day() <= day)
            {
                balances = known.balances();
            }
        }
        return balances;
    }
}
