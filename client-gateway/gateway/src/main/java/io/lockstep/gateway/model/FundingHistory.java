package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** One account's recent money movements and end-of-day balances. Confined to the read model's thread. */
public final class FundingHistory
{
    /** Deposits retained per account; the same limit applies to withdrawals and to internal movements. */
    static final int MAX_MOVEMENTS = 1_000;
    /** Deposits and withdrawals retained across all accounts. */
    static final int MAX_ALL_MOVEMENTS = 100_000;
    /** End-of-day balances retained per account. Days without a balance change take no entry. */
    static final int MAX_DAYS = 31;
    /** End-of-day balances retained across all accounts. */
    static final int MAX_ALL_DAYS = 100_000;
    static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private HistoryGap missing;
    /** Differs from {@link #missing} in a model from a file whose format had no internal movements. */
    private HistoryGap missingInternal;
    /** Each history is null until its first entry. */
    private BoundedHistory<MoneyMovement> deposits;
    private BoundedHistory<MoneyMovement> withdrawals;
    private BoundedHistory<MoneyMovement> internal;
    private BoundedHistory<EndOfDayBalances> days;

    /** The history pools that all accounts share. */
    static final class Pools
    {
        private final HistoryEvictor<MoneyMovement> movements = new HistoryEvictor<>(MAX_MOVEMENTS, MAX_ALL_MOVEMENTS);
        private final HistoryEvictor<EndOfDayBalances> days = new HistoryEvictor<>(MAX_DAYS, MAX_ALL_DAYS);

        int entryCount()
        {
            return movements.entryCount() + days.entryCount();
        }
    }

    FundingHistory()
    {
    }

    private BoundedHistory<MoneyMovement> orEmpty(final BoundedHistory<MoneyMovement> movements)
    {
        return null != movements ? movements : BoundedHistory.lacking(missing, HistoryGap::eventSeq, false);
    }

    private BoundedHistory<MoneyMovement> internal()
    {
        return null != internal ? internal : noInternal();
    }

    private BoundedHistory<MoneyMovement> noInternal()
    {
        return BoundedHistory.lacking(missingInternal, HistoryGap::eventSeq, false);
    }

    private BoundedHistory<EndOfDayBalances> days()
    {
        return null != days ? days : new BoundedHistory<>();
    }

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
                internal = internal();
                pools.movements.add(internal, MoneyMovement.internal(
                    eventSeq, event.transferId(), event.assetId(), event.availableDelta(), timeNs,
                    BalanceReason.ADJUSTMENT == reason));
            }
        }
    }

    /** Marks a held withdrawal as settled or released. */
    private void complete(final String transferId, final BalanceReason reason, final long timeNs)
    {
        orEmpty(withdrawals).replace(
            (movement) -> MoneyMovement.State.HELD == movement.state() && movement.transferId().equals(transferId),
            (held) -> new MoneyMovement(
                held.eventSeq(), transferId, false, held.assetId(), held.amount(),
                BalanceReason.WITHDRAWAL_SETTLE == reason ? MoneyMovement.State.DONE : MoneyMovement.State.RELEASED,
                held.timeNs(), timeNs));
    }

    /** Saves the end-of-day balances before the first balance change of a new day. */
    static void beforeChange(final Pools pools, final AccountView account, final long timeNs)
    {
        final long lastChangeNs = account.updateTimeNs();
        if (0 != lastChangeNs && lastChangeNs / DAY_NS < timeNs / DAY_NS)
        {
            final FundingHistory money = account.money();
            money.days = money.days();
            pools.days.add(money.days, new EndOfDayBalances(lastChangeNs / DAY_NS, List.copyOf(account.balances())));
        }
    }

    /** The history that this account lacks after a start from a node snapshot, or null. */
    HistoryGap missing()
    {
        return missing;
    }

    void markMissing(final HistoryGap history)
    {
        missing = history;
        missingInternal = history;
    }

    void markInternalMissing(final HistoryGap history)
    {
        missingInternal = history;
    }

    void imageOfInternal(final ModelSerializer image, final Pools pools)
    {
        final BoundedHistory<MoneyMovement> saved = pools.movements.image(
            image, image.isReading() ? new BoundedHistory<>() : internal(), MoneyMovement.NONE,
            (known) -> known.image(image));
        missingInternal = HistoryGap.image(image, missingInternal);
        if (image.isReading())
        {
            internal = saved.nullIfEquivalent(noInternal());
        }
    }

    void image(final ModelSerializer image, final Pools pools)
    {
        final UnaryOperator<MoneyMovement> movement = (known) -> known.image(image);
        final BoundedHistory<MoneyMovement> in =
            pools.movements.image(image, orEmpty(deposits), MoneyMovement.NONE, movement);
        final BoundedHistory<MoneyMovement> out =
            pools.movements.image(image, orEmpty(withdrawals), MoneyMovement.NONE, movement);
        final BoundedHistory<EndOfDayBalances> ends =
            pools.days.image(image, days(), EndOfDayBalances.NONE, (day) -> day.image(image));
        missing = HistoryGap.image(image, missing);
        if (image.isReading())
        {
            deposits = in.nullIfEquivalent(orEmpty(null));
            withdrawals = out.nullIfEquivalent(orEmpty(null));
            days = ends.nullIfEquivalent(days());
        }
    }

    /**
     * Returns a page of deposits or withdrawals, newest first. The query's times apply to the start of a movement. The
     * page is not whole if evicted entries could belong to it.
     */
    public HistoryPage<MoneyMovement> movements(
        final boolean isDeposit, final HistoryQuery query, final Predicate<MoneyMovement> filter)
    {
        return page(orEmpty(isDeposit ? deposits : withdrawals), query, filter);
    }

    /** As {@link #movements}, for the internal movements in both directions. */
    public HistoryPage<MoneyMovement> internalMovements(final HistoryQuery query, final Predicate<MoneyMovement> filter)
    {
        return page(internal(), query, filter);
    }

    private static HistoryPage<MoneyMovement> page(
        final BoundedHistory<MoneyMovement> movements, final HistoryQuery query, final Predicate<MoneyMovement> filter)
    {
        final List<MoneyMovement> found = new ArrayList<>(movements.entries());
        Collections.reverse(found);
        final List<MoneyMovement> page =
            found.stream().filter(query::isWanted).filter(filter).limit(query.limit()).toList();
        return new HistoryPage<>(
            page, page.size() == query.limit() || !movements.mayHaveDropped(query, null),
            movements.highestDroppedId(), movements.lastDroppedNs(), movements.lastDroppedEventSeq());
    }

    /**
     * Returns the balances at the end of a UTC day, counted from the epoch. Returns null if the account had none yet or
     * they were evicted.
     */
    public Collection<BalanceView> atEndOf(final long day, final AccountView account)
    {
        if (0 != account.updateTimeNs() && account.updateTimeNs() / DAY_NS <= day)
        {
            return account.balances();
        }
        Collection<BalanceView> balances = null;
        for (final EndOfDayBalances known : days().entries())
        {
            if (known.day() <= day)
            {
                balances = known.balances();
            }
        }
        return balances;
    }
}
