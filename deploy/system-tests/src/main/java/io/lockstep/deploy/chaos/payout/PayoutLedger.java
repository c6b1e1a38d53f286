package io.lockstep.deploy.chaos.payout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The money that has really come and gone, at any site, and each breach of the promises. Thread-safe. */
final class PayoutLedger
{
    private final Map<Long, Long> balances = new HashMap<>();
    private final Set<String> paidIds = new HashSet<>();
    private final Set<Withdrawal> rejected = new HashSet<>();
    private final List<String> findings = new ArrayList<>();
    private int twiceCount;
    private int afterRejectCount;
    private int beyondBalanceCount;

    synchronized void onDeposit(final long accountId, final long amount)
    {
        balances.merge(accountId, amount, Long::sum);
    }

    synchronized void onReject(final Withdrawal withdrawal)
    {
        if (rejected.add(withdrawal))
        {
            count(paidIds.contains(withdrawal.id()), "rejected although it was paid", withdrawal);
        }
    }

    synchronized void pay(final Withdrawal withdrawal)
    {
        twiceCount += count(!paidIds.add(withdrawal.id()), "paid twice", withdrawal);
        afterRejectCount += count(rejected.contains(withdrawal), "paid after a reject", withdrawal);
        beyondBalanceCount += count(balances.merge(withdrawal.accountId(), -withdrawal.amount(), Long::sum) < 0,
            "paid beyond the balance", withdrawal);
    }

    private int count(final boolean isBreach, final String what, final Withdrawal withdrawal)
    {
        return isBreach && findings.add(what + ": " + withdrawal) ? 1 : 0;
    }

    synchronized boolean isPaid(final Withdrawal withdrawal)
    {
        return paidIds.contains(withdrawal.id());
    }

    synchronized boolean isRejected(final Withdrawal withdrawal)
    {
        return rejected.contains(withdrawal);
    }

    synchronized long balance(final long accountId)
    {
        return balances.get(accountId);
    }

    synchronized List<String> findings()
    {
        return List.copyOf(findings);
    }

    @Override
    public synchronized String toString()
    {
        return paidIds.size() + " withdrawals paid, " + rejected.size() + " rejected; paid twice " + twiceCount +
            ", paid after a reject " + afterRejectCount + ", paid beyond the balance " + beyondBalanceCount;
    }
}
