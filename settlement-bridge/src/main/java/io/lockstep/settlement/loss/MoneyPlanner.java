package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.sbe.event.BalanceChangedDecoder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Plans the corrections of balances. Deposits, withdrawals, transfers and adjustments are repeated in their order, with
 * their ids. Trades cannot be repeated, so their sum for each balance becomes an adjustment at the end.
 * <p>
 * If a movement spent the proceeds of trades, that adjustment is made before the movement. Debits always precede the
 * credits that they pay for, so an asset's total never exceeds the lost history's, and cannot overflow.
 * Single-threaded.
 */
final class MoneyPlanner
{
    private record MovementId(long accountId, String transferId)
    {
    }

    /** The net effect of trades and fees on one balance that no correction covers yet. */
    private static final class TradeSum
    {
        private final long accountId;
        private final int assetId;
        private long units;
        private long lastSeq;

        private TradeSum(final long accountId, final int assetId)
        {
            this.accountId = accountId;
            this.assetId = assetId;
        }
    }

    private final MarketNames names;
    private final String idPrefix;
    /** By asset and account. */
    private final Map<Integer, Map<Long, TradeSum>> sums = new TreeMap<>();
    /** By asset, the sums that have been negative since their last correction. */
    private final Map<Integer, Set<TradeSum>> debtors = new HashMap<>();
    /** The indexes of the corrections that belong to the last use of each id: one, or a hold and its end. */
    private final Map<MovementId, List<Integer>> lastUses = new HashMap<>();
    private final Set<MovementId> heldInBackup = new HashSet<>();
    private final List<Correction> corrections = new ArrayList<>();

    /** @param key distinguishes the transfer ids that are made up here from those of other records. */
    MoneyPlanner(final MarketNames names, final long key)
    {
        idPrefix = "restore-" + Long.toHexString(key) + "-";
        this.names = names;
    }

    private TradeSum sum(final long accountId, final int assetId)
    {
        return sums.computeIfAbsent(assetId, (any) -> new TreeMap<>())
            .computeIfAbsent(accountId, (any) -> new TradeSum(accountId, assetId));
    }

    private Set<TradeSum> debtors(final int assetId)
    {
        return debtors.computeIfAbsent(assetId, (any) -> new LinkedHashSet<>());
    }

    void onTrade(final EventView trade)
    {
        LedgerLegs.forEach(trade, (leg) ->
        {
            final TradeSum sum = sum(leg.accountId(), leg.assetId());
            sum.units = Math.addExact(sum.units, leg.availableDelta() + leg.heldDelta());
            sum.lastSeq = leg.eventSeq();
            if (sum.units < 0)
            {
                debtors(leg.assetId()).add(sum);
            }
        });
    }

    void onMovement(final long eventSeq, final BalanceChangedDecoder change)
    {
        final TradeSum sum = sum(change.accountId(), change.assetId());
        if (change.availableDelta() < 0 && sum.units > Math.max(0, change.balance().available()))
        {
            credit(sum);
        }
        final long units = Math.max(Math.abs(change.availableDelta()), Math.abs(change.heldDelta()));
        switch (change.reason())
        {
            case DEPOSIT -> add(eventSeq, CorrectionAction.DEPOSIT, change, units, "");
            case WITHDRAWAL -> add(eventSeq, CorrectionAction.WITHDRAW, change, units, "");
            case WITHDRAWAL_HOLD -> add(eventSeq, CorrectionAction.HOLD_WITHDRAWAL, change, units, "");
            case WITHDRAWAL_SETTLE -> add(eventSeq, CorrectionAction.SETTLE_WITHDRAWAL, change, units, "");
            case WITHDRAWAL_RELEASE -> add(eventSeq, CorrectionAction.RELEASE_WITHDRAWAL, change, units, "");
            case TRANSFER_OUT -> add(
                eventSeq, CorrectionAction.TRANSFER, change, units, " toAccountId=" + change.counterpartyAccountId());
            case ADJUSTMENT ->
                add(eventSeq, CorrectionAction.ADJUST, change, change.availableDelta(), " note=" + change.note());
            case TRANSFER_IN ->
            {
                // The correction for the payer's side of a transfer also credits the payee.
            }
            default -> throw new LossException("event " + eventSeq + " moves money for an unknown reason");
        }
    }

    private void add(
        final long eventSeq,
        final CorrectionAction action,
        final BalanceChangedDecoder change,
        final long units,
        final String moreArguments)
    {
        add(eventSeq, action, sum(change.accountId(), change.assetId()), units, transferId(action, change),
            moreArguments);
    }

    /**
     * An id may be used again after seven days, but the corrections are applied within minutes. The last use keeps the
     * id, because only that may still be retried or completed. A hold in the backup keeps its id in any case.
     */
    private String transferId(final CorrectionAction action, final BalanceChangedDecoder change)
    {
        final MovementId id = new MovementId(change.accountId(), change.transferId());
        final List<Integer> use = lastUses.computeIfAbsent(id, (any) -> new ArrayList<>());
        final String substitute = idPrefix + corrections.size();
        String transferId = id.transferId();
        if (CorrectionAction.SETTLE_WITHDRAWAL == action || CorrectionAction.RELEASE_WITHDRAWAL == action)
        {
            if (use.isEmpty())
            {
                heldInBackup.add(id);
            }
            else
            {
                transferId = corrections.get(use.get(0)).transferId();
            }
        }
        else
        {
            if (heldInBackup.contains(id))
            {
                transferId = substitute;
            }
            else
            {
                use.forEach((index) -> corrections.set(index, corrections.get(index).withTransferId(substitute)));
            }
            use.clear();
        }
        use.add(corrections.size());
        return transferId;
    }

    private void credit(final TradeSum creditor)
    {
        long unpaidUnits = creditor.units;
        final Iterator<TradeSum> rest = debtors(creditor.assetId).iterator();
        while (unpaidUnits > 0 && rest.hasNext())
        {
            final TradeSum debtor = rest.next();
            rest.remove();
            if (debtor.units < 0)
            {
                unpaidUnits += debtor.units;
                settle(debtor);
            }
        }
        settle(creditor);
    }

    private void settle(final TradeSum sum)
    {
        add(sum.lastSeq, CorrectionAction.SETTLE_TRADES, sum, sum.units, idPrefix + corrections.size(),
            " note=lost-trades");
        sum.units = 0;
    }

    /** Settles the remaining sums, and returns all corrections. */
    List<Correction> finish()
    {
        for (final Map<Long, TradeSum> asset : sums.values())
        {
            asset.values().stream().filter((sum) -> sum.units < 0).forEach(this::settle);
            asset.values().stream().filter((sum) -> sum.units > 0).forEach(this::settle);
        }
        return corrections;
    }

    private void add(
        final long eventSeq,
        final CorrectionAction action,
        final TradeSum balance,
        final long units,
        final String transferId,
        final String moreArguments)
    {
        corrections.add(new Correction(eventSeq, action, balance.accountId, names.asset(balance.assetId).code(),
            names.amount(units, balance.assetId), transferId,
            Correction.arguments("assetId", balance.assetId, "units", units) + moreArguments));
    }
}
