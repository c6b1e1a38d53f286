package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.snapshot.PendingWithdrawalRecordDecoder;
import org.agrona.collections.Long2LongCounterMap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * All withdrawals that wait to be settled or released. Unlike history, they are never evicted. Confined to the read
 * model's thread.
 */
public final class WaitingWithdrawals
{
    /** Selects the withdrawals of every account. */
    public static final long ALL_ACCOUNTS = 0;

    private static final int FIRST_FORMAT = 8;
    private static final Comparator<WaitingWithdrawal> BY_AGE = Comparator.comparingLong(WaitingWithdrawal::position);

    private final NavigableSet<WaitingWithdrawal> byAge = new TreeSet<>(BY_AGE);
    private final NavigableSet<WaitingWithdrawal> byAccount =
        new TreeSet<>(Comparator.comparingLong(WaitingWithdrawal::accountId).thenComparing(BY_AGE));
    private final NavigableSet<WaitingWithdrawal> byTransferId = new TreeSet<>(
        Comparator.comparingLong(WaitingWithdrawal::accountId).thenComparing(WaitingWithdrawal::transferId));
    private final Long2LongCounterMap counts = new Long2LongCounterMap(0);
    private int unconfirmedCount;
    private boolean isComplete = true;

    WaitingWithdrawals()
    {
    }

    /** Returns the oldest withdrawals after a position, of one account or of {@link #ALL_ACCOUNTS}. */
    public List<WaitingWithdrawal> after(final long accountId, final long position, final int limit)
    {
        final WaitingWithdrawal from = WaitingWithdrawal.at(accountId, position);
        final Iterator<WaitingWithdrawal> later = (ALL_ACCOUNTS == accountId ? byAge.tailSet(from, false) :
            byAccount.subSet(from, false, WaitingWithdrawal.at(accountId, Long.MAX_VALUE), true)).iterator();
        final List<WaitingWithdrawal> found = new ArrayList<>();
        while (found.size() < limit && later.hasNext())
        {
            found.add(later.next());
        }
        return found;
    }

    public long countOf(final long accountId)
    {
        return counts.get(accountId);
    }

    /** False if the model came from a file of an earlier release, whose history may have lacked some of them. */
    public boolean isComplete()
    {
        return isComplete;
    }

    int size()
    {
        return byAge.size();
    }

    public int unconfirmedCount()
    {
        return unconfirmedCount;
    }

    void changed(final BalanceChangedDecoder event, final long eventSeq, final long timeNs, final boolean isInherited)
    {
        final BalanceReason reason = event.reason();
        if (BalanceReason.WITHDRAWAL_HOLD == reason)
        {
            add(new WaitingWithdrawal(
                eventSeq, event.accountId(), event.transferId(), event.assetId(), event.heldDelta(), timeNs,
                isInherited));
        }
        else if (BalanceReason.WITHDRAWAL_SETTLE == reason || BalanceReason.WITHDRAWAL_RELEASE == reason)
        {
            remove(event.accountId(), event.transferId());
        }
    }

    /** Returns null if there is no such withdrawal. */
    private WaitingWithdrawal remove(final long accountId, final String transferId)
    {
        final WaitingWithdrawal key = new WaitingWithdrawal(0, accountId, transferId, 0, 0, 0, false);
        final WaitingWithdrawal found = byTransferId.floor(key);
        if (!byTransferId.remove(key))
        {
            return null;
        }
        byAccount.remove(found);
        byAge.remove(found);
        counts.decrementAndGet(accountId);
        unconfirmedCount -= found.isUnconfirmed() ? 1 : 0;
        return found;
    }

    void mark(final long accountId, final String transferId, final boolean isUnconfirmed)
    {
        final WaitingWithdrawal old = remove(accountId, transferId);
        if (null != old)
        {
            add(old.marked(isUnconfirmed));
        }
    }

    void markAll(final LongPredicate accounts, final boolean isUnconfirmed)
    {
        byAge.stream().filter((hold) -> isUnconfirmed != hold.isUnconfirmed() && accounts.test(hold.accountId()))
            .toList().forEach((hold) -> mark(hold.accountId(), hold.transferId(), isUnconfirmed));
    }

    /**
     * Restores a withdrawal from a snapshot, which lists them oldest first. Its ordinal serves as its position. Each
     * hold was an event, so the ordinals are lower than the eventSeq of any later hold.
     */
    void restore(final PendingWithdrawalRecordDecoder record)
    {
        add(new WaitingWithdrawal(
            size() + 1, record.accountId(), record.transferId(), record.assetId(), record.amount(), 0, false));
    }

    private void add(final WaitingWithdrawal withdrawal)
    {
        if (byTransferId.add(withdrawal))
        {
            byAccount.add(withdrawal);
            byAge.add(withdrawal);
            counts.incrementAndGet(withdrawal.accountId());
            unconfirmedCount += withdrawal.isUnconfirmed() ? 1 : 0;
        }
    }

    /** Saves or loads the state that belongs to no account. */
    void image(final ModelSerializer image)
    {
        if (image.isSince(FIRST_FORMAT))
        {
            isComplete = image.value(isComplete);
        }
    }

    /** Saves or loads an account's withdrawals, after its balances and its history. */
    void image(final ModelSerializer image, final AccountView account)
    {
        final long accountId = account.accountId();
        if (image.isSince(FIRST_FORMAT))
        {
            final List<WaitingWithdrawal> known =
                0 == countOf(accountId) ? new ArrayList<>() : after(accountId, 0, Integer.MAX_VALUE);
            image.each(known, WaitingWithdrawal.at(accountId, 0), (withdrawal) -> withdrawal.image(image));
            if (image.isReading())
            {
                known.forEach(this::add);
            }
        }
        else if (image.isReading() && account.balances().stream().anyMatch((balance) -> 0 != balance.held()))
        {
            final HistoryPage<MoneyMovement> held = account.money().movements(
                false, HistoryQuery.newest(HistoryQuery.EVERYWHERE, Integer.MAX_VALUE),
                (movement) -> MoneyMovement.State.HELD == movement.state());
            held.entries().forEach((hold) -> add(new WaitingWithdrawal(
                hold.eventSeq(), accountId, hold.transferId(), hold.assetId(), hold.amount(), hold.timeNs(), false)));
            isComplete &= held.isWhole();
        }
    }
}
