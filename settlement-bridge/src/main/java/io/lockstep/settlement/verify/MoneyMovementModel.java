package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks balance changes outside trading: deposits, withdrawals, adjustments, the two adjacent events of a transfer,
 * and two-phase withdrawals. Single-threaded.
 */
final class MoneyMovementModel
{
    private final Ledger ledger;
    private final SiteModel site = new SiteModel();
    private final Check movements = new Check("money movements");
    private final Map<WithdrawalKey, Withdrawal> pendingWithdrawals = new HashMap<>();
    private TransferOut transfer;

    private record WithdrawalKey(long accountId, String transferId)
    {
    }

    private record Withdrawal(int assetId, long amount)
    {
    }

    private record TransferOut(
        long eventSeq, long accountId, long counterpartyAccountId, int assetId, long amount, String transferId)
    {
    }

    MoneyMovementModel(final Ledger ledger)
    {
        this.ledger = ledger;
    }

    /** Checks that a transfer's debit is followed immediately by its credit. */
    void begin(final EventView event)
    {
        site.onEvent(event, movements);
        if (null != transfer && !event.isSkippable() && (BalanceChangedDecoder.TEMPLATE_ID != event.templateId() ||
            BalanceReason.TRANSFER_IN != event.balance().reason()))
        {
            movements.fail("the transfer from account " + transfer.accountId + " in event " + transfer.eventSeq +
                " is not credited by the next event");
            transfer = null;
        }
    }

    void changed(final EventView event, final BalanceChangedDecoder change)
    {
        final long available = change.availableDelta();
        final long held = change.heldDelta();
        final BalanceReason reason = change.reason();
        final long counterparty = change.counterpartyAccountId();
        final boolean isTransfer = BalanceReason.TRANSFER_OUT == reason || BalanceReason.TRANSFER_IN == reason;
        final boolean isSound = switch (reason)
        {
            case DEPOSIT -> available > 0 && 0 == held;
            case WITHDRAWAL, TRANSFER_OUT -> available < 0 && 0 == held;
            case ADJUSTMENT -> 0 != available && 0 == held && !change.note().isEmpty();
            case TRANSFER_IN -> available > 0 && 0 == held && arrives(change);
            case WITHDRAWAL_HOLD -> held > 0 && available == -held && opens(change);
            case WITHDRAWAL_SETTLE -> held < 0 && 0 == available && completes(change);
            case WITHDRAWAL_RELEASE -> held < 0 && available == -held && completes(change);
            default -> false;
        };
        final long eventSeq = event.header().eventSeq();
        movements.require(isSound && isTransfer == (BalanceChangedDecoder.counterpartyAccountIdNullValue() !=
            counterparty) && counterparty != change.accountId() &&
            (BalanceReason.ADJUSTMENT == reason || change.note().isEmpty()),
            () -> "event " + eventSeq + " is not a valid " + reason + ": " + available + " available, " + held +
            " held");
        total(eventSeq, change, available, held);
        ledger.leg(0, change.accountId(), change.assetId(), available, held, change.balance(), word(reason),
            change.transferId(), counterparty, change.note());
    }

    /** Applies the change to the asset's totals. */
    private void total(
        final long eventSeq, final BalanceChangedDecoder change, final long available, final long held)
    {
        final int assetId = change.assetId();
        switch (change.reason())
        {
            case TRANSFER_OUT ->
            {
                transfer = new TransferOut(eventSeq, change.accountId(), change.counterpartyAccountId(), assetId,
                    -available, change.transferId());
                ledger.transit(assetId, -available);
            }
            case TRANSFER_IN ->
            {
                transfer = null;
                ledger.transit(assetId, -available);
            }
            default -> ledger.external(assetId, Math.addExact(available, held));
        }
    }

    private boolean arrives(final BalanceChangedDecoder change)
    {
        return null != transfer && transfer.accountId == change.counterpartyAccountId() &&
            transfer.counterpartyAccountId == change.accountId() && transfer.assetId == change.assetId() &&
            transfer.amount == change.availableDelta() && transfer.transferId.equals(change.transferId());
    }

    private boolean opens(final BalanceChangedDecoder change)
    {
        final Withdrawal withdrawal = new Withdrawal(change.assetId(), change.heldDelta());
        ledger.reserve(change.accountId(), change.assetId(), withdrawal.amount);
        return null == pendingWithdrawals.put(
            new WithdrawalKey(change.accountId(), change.transferId()), withdrawal);
    }

    private boolean completes(final BalanceChangedDecoder change)
    {
        final Withdrawal withdrawal =
            pendingWithdrawals.remove(new WithdrawalKey(change.accountId(), change.transferId()));
        if (null == withdrawal)
        {
            return false;
        }
        ledger.reserve(change.accountId(), withdrawal.assetId, -withdrawal.amount);
        return withdrawal.assetId == change.assetId() && withdrawal.amount == -change.heldDelta();
    }

    static String word(final BalanceReason reason)
    {
        return switch (reason)
        {
            case DEPOSIT -> "deposit";
            case WITHDRAWAL -> "withdraw";
            case WITHDRAWAL_HOLD -> "withdraw_lock";
            case WITHDRAWAL_SETTLE -> "withdraw_settle";
            case WITHDRAWAL_RELEASE -> "withdraw_unlock";
            case TRANSFER_OUT -> "transfer_out";
            case TRANSFER_IN -> "transfer_in";
            case ADJUSTMENT -> "adjustment";
            default -> "unknown";
        };
    }

    SiteModel site()
    {
        return site;
    }

    Check movements()
    {
        movements.note(pendingWithdrawals.size() + " withdrawals pending");
        return movements;
    }
}
