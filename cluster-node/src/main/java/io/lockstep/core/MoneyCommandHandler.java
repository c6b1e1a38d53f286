package io.lockstep.core;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.Requester;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Validates and applies money commands, at most once per transfer id. Checks run in the order of
 * docs/api/rejects.md.
 */
final class MoneyCommandHandler
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final TransferLog transfers;
    private final PendingWithdrawals withdrawals;
    private final Requester requester;
    private final ApprovalGate gate;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final BalanceChange change = new BalanceChange();

    MoneyCommandHandler(
        final ExchangeState state,
        final Requester requester,
        final ApprovalGate gate,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.requester = requester;
        this.gate = gate;
        this.ubs = state.ubs;
        this.transfers = state.transfers;
        this.withdrawals = state.withdrawals;
        this.events = events;
        this.outcome = outcome;
    }

    /** Applies a command of the kind DEPOSIT, WITHDRAWAL, WITHDRAWAL_HOLD, TRANSFER_OUT or ADJUSTMENT. */
    CommandOutcome move(final MoneyCommand command, final BalanceReason reason)
    {
        return move(command, reason, state.recovery.isCorrection(requester));
    }

    CommandOutcome adjustApproved(final MoneyCommand command)
    {
        return move(command, BalanceReason.ADJUSTMENT, true);
    }

    private CommandOutcome move(final MoneyCommand command, final BalanceReason reason, final boolean isApproved)
    {
        final int accountIndex = ubs.accountIndex(command.accountId);
        RejectCode code = check(command, reason, accountIndex);
        if (RejectCode.NONE == code && !outcome.isDuplicate() && !isApproved)
        {
            code = gate.admit(command, reason);
        }
        if (RejectCode.NONE != code)
        {
            return reject(code, command.accountId, command.assetId, command.transferId);
        }
        if (outcome.isDuplicate())
        {
            return outcome;
        }
        change.transferId.set(command.transferId);
        change.assetId = command.assetId;
        apply(command, reason, ubs.openBalance(accountIndex, command.assetId));
        if (0 != state.site.epoch && state.recovery.isCorrection(requester))
        {
            inherit(command, reason);
        }
        final long fingerprint = fingerprint(command, reason, Feature.DISTINCT_HASHES.isOn(state.featureLevel));
        transfers.add(
            command.accountId, command.transferId, TransferLog.COMMAND, state.nowNs, fingerprint,
            change.after.available(), change.after.held());
        outcome.withBalance(change.after.available(), change.after.held());
        events.onBalanceChanged(change);
        if (BalanceReason.TRANSFER_OUT == reason)
        {
            receive(command);
        }
        return outcome;
    }

    /**
     * Marks a withdrawal that a correction repeats as inherited, because the lost history may have paid it out already.
     */
    private void inherit(final MoneyCommand command, final BalanceReason reason)
    {
        if (BalanceReason.WITHDRAWAL_HOLD == reason)
        {
            withdrawals.mark(withdrawals.find(command.accountId, command.transferId), true);
        }
        else if (BalanceReason.WITHDRAWAL == reason)
        {
            state.site.inheritedUntilNs = state.nowNs;
        }
    }

    /** Rejects a transfer id from now on. Returns false if the log of transfers is full. */
    boolean decline(final long accountId, final RequestId transferId)
    {
        final boolean hasRoom = transfers.hasRoomFor(withdrawals.size() + 1);
        if (hasRoom)
        {
            transfers.add(accountId, transferId, TransferLog.DECLINED, state.nowNs, 0, 0, 0);
        }
        return hasRoom;
    }

    /** Changes the balance and fills in {@link #change}. */
    private void apply(final MoneyCommand command, final BalanceReason reason, final int balance)
    {
        final long amount = command.amount;
        final boolean isIn = BalanceReason.DEPOSIT == reason || (BalanceReason.ADJUSTMENT == reason && amount > 0);
        final boolean isHold = BalanceReason.WITHDRAWAL_HOLD == reason;
        final boolean isTransfer = BalanceReason.TRANSFER_OUT == reason;
        final long moved = Math.abs(amount);
        if (isIn)
        {
            ubs.deposit(balance, moved, change.after);
        }
        else if (isHold)
        {
            ubs.hold(balance, moved, change.after);
            withdrawals.add(command.accountId, command.transferId, command.assetId, moved);
        }
        else if (isTransfer)
        {
            ubs.transferOut(balance, moved, change.after);
        }
        else
        {
            ubs.withdraw(balance, moved, change.after);
        }
        describe(
            command.accountId, isTransfer ? command.toAccountId : NULL_VALUE, reason, isIn ? moved : -moved,
            isHold ? moved : 0);
        if (BalanceReason.ADJUSTMENT == reason)
        {
            change.note.set(command.note);
        }
    }

    private void receive(final MoneyCommand command)
    {
        final int balance = ubs.openBalance(ubs.accountIndex(command.toAccountId), command.assetId);
        ubs.transferIn(balance, command.amount, change.after);
        describe(command.toAccountId, command.accountId, BalanceReason.TRANSFER_IN, command.amount, 0);
        events.onBalanceChanged(change);
    }

    private void describe(
        final long accountId,
        final long counterpartyAccountId,
        final BalanceReason reason,
        final long availableDelta,
        final long heldDelta)
    {
        change.accountId = accountId;
        change.counterpartyAccountId = counterpartyAccountId;
        change.reason = reason;
        change.availableDelta = availableDelta;
        change.heldDelta = heldDelta;
        change.siteEpoch = state.site.epoch;
        change.note.clear();
    }

    private RejectCode check(final MoneyCommand command, final BalanceReason reason, final int accountIndex)
    {
        final boolean isTransfer = BalanceReason.TRANSFER_OUT == reason;
        if (!command.transferId.isValid() || (BalanceReason.ADJUSTMENT == reason && !command.note.isValid()))
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        if (UBSCore.NO_ACCOUNT == accountIndex ||
            (isTransfer && UBSCore.NO_ACCOUNT == ubs.accountIndex(command.toAccountId)))
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        final RejectCode known = checkKnown(command, reason);
        if (RejectCode.NONE != known || outcome.isDuplicate())
        {
            return known;
        }
        final RejectCode earlier =
            state.recovery.isCorrection(requester) ? RejectCode.NONE : checkRejected(command, reason);
        if (RejectCode.NONE != earlier)
        {
            return earlier;
        }
        if (command.mayBeForgottenCopy || command.requestTimeNs < state.retention.earliestRequestTimeNs(state.nowNs) ||
            command.requestTimeNs > state.nowNs + ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS)
        {
            return RejectCode.STALE_REQUEST;
        }
        if (isTransfer && command.accountId == command.toAccountId)
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (null == state.referenceData.asset(command.assetId))
        {
            return RejectCode.UNKNOWN_ASSET;
        }
        if (BalanceReason.ADJUSTMENT == reason ? 0 == command.amount : command.amount <= 0)
        {
            return RejectCode.INVALID_AMOUNT;
        }
        final RejectCode code = checkFunds(command, reason, accountIndex);
        return RejectCode.NONE == code && !hasRoom(reason) ? RejectCode.BUSY : code;
    }

    /**
     * Rejects a command that was declined, or that predates a restore, which may have lost its final reject. A deposit
     * from before the restore passes, because a payment system recovers a lost deposit by resending it.
     */
    private RejectCode checkRejected(final MoneyCommand command, final BalanceReason reason)
    {
        // Adjustments use the earlier of the two floors, because staff need them right after the corrections.
        final long floorNs =
            BalanceReason.ADJUSTMENT == reason ? state.site.requestFloorNs : state.site.payoutFloorNs();
        final boolean isBeforeRestore = command.hasKeyBeforeRestore || command.requestTimeNs < floorNs;
        if (transfers.isDeclined(command.accountId, command.transferId))
        {
            return RejectCode.APPROVAL_DECLINED;
        }
        return isBeforeRestore && BalanceReason.DEPOSIT != reason ? RejectCode.STALE_REQUEST : RejectCode.NONE;
    }

    /** Checks for an earlier use of the transfer id: a resend is a duplicate, and a different command is rejected. */
    private RejectCode checkKnown(final MoneyCommand command, final BalanceReason reason)
    {
        final int index = transfers.find(command.accountId, command.transferId);
        if (TransferLog.NONE != index && isFingerprintOf(transfers.fingerprint(index), command, reason))
        {
            outcome.duplicate().withBalance(transfers.available(index), transfers.held(index));
            return RejectCode.NONE;
        }
        return TransferLog.NONE != index ||
            TransferLog.NONE != transfers.findCompletion(command.accountId, command.transferId) ||
            PendingWithdrawals.NONE != withdrawals.find(command.accountId, command.transferId) ?
            RejectCode.DUPLICATE_TRANSFER_ID : RejectCode.NONE;
    }

    private RejectCode checkFunds(final MoneyCommand command, final BalanceReason reason, final int accountIndex)
    {
        if (state.recovery.isDistrusted(requester))
        {
            return RejectCode.EXCHANGE_CLOSED;
        }
        final RejectCode ofKey = gate.checkKeyMayMoveMoney();
        if (RejectCode.NONE != ofKey)
        {
            return ofKey;
        }
        final boolean isAdjustment = BalanceReason.ADJUSTMENT == reason;
        if (BalanceReason.DEPOSIT == reason || (isAdjustment && command.amount > 0))
        {
            return ubs.canDeposit(command.assetId, command.amount) ? RejectCode.NONE : RejectCode.AMOUNT_OVERFLOW;
        }
        final boolean isExempt = isAdjustment || state.recovery.isCorrection(requester);
        if (state.isClosed() && !isExempt)
        {
            return RejectCode.EXCHANGE_CLOSED;
        }
        if (AccountStatus.SUSPENDED == ubs.accountAt(accountIndex).status() && !isExempt)
        {
            return RejectCode.ACCOUNT_NOT_ACTIVE;
        }
        // The sum cannot overflow: the available amount is not negative, and a positive adjustment returned above.
        final long available = ubs.available(ubs.balance(accountIndex, command.assetId));
        final boolean isCovered = isAdjustment ? available + command.amount >= 0 : available >= command.amount;
        return isCovered ? RejectCode.NONE : RejectCode.INSUFFICIENT_BALANCE;
    }

    private boolean hasRoom(final BalanceReason reason)
    {
        final boolean isHold = BalanceReason.WITHDRAWAL_HOLD == reason;
        // Each pending withdrawal reserves a record for its completion. The money may have left already, so the second
        // phase must never be rejected for lack of room.
        return transfers.hasRoomFor(withdrawals.size() + (isHold ? 2 : 1)) && ubs.hasRoomFor(1) &&
            (!isHold || withdrawals.hasRoom());
    }

    BalanceReason withdrawalState(final long accountId, final RequestId transferId)
    {
        final int index = transfers.findCompletion(accountId, transferId);
        if (TransferLog.NONE == index)
        {
            return BalanceReason.WITHDRAWAL_HOLD;
        }
        return TransferLog.SETTLED == transfers.kind(index) ?
            BalanceReason.WITHDRAWAL_SETTLE : BalanceReason.WITHDRAWAL_RELEASE;
    }

    /** Applies the second phase of a withdrawal. */
    CommandOutcome complete(final WithdrawalCompletion command)
    {
        RejectCode code = checkCompletion(command);
        if (RejectCode.NONE == code)
        {
            final int pending = withdrawals.find(command.accountId, command.transferId);
            code = PendingWithdrawals.NONE == pending ? checkCompleted(command) : checkPending(command, pending);
            if (PendingWithdrawals.NONE != pending && RejectCode.NONE == code)
            {
                return complete(command, pending);
            }
        }
        return RejectCode.NONE == code ? outcome : reject(code, command.accountId, 0, command.transferId);
    }

    private RejectCode checkPending(final WithdrawalCompletion command, final int pending)
    {
        if (!state.recovery.mayCompleteWithdrawal(requester, command.isSettle))
        {
            return RejectCode.EXCHANGE_CLOSED;
        }
        if (!command.isSettle && withdrawals.isUnconfirmed(pending) && !state.recovery.isCorrection(requester))
        {
            return RejectCode.HOLD_UNCONFIRMED;
        }
        return gate.checkKeyMayMoveMoney();
    }

    private RejectCode checkCompletion(final WithdrawalCompletion command)
    {
        if (!command.transferId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        if (!command.isSettleKnown)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        return UBSCore.NO_ACCOUNT == ubs.accountIndex(command.accountId) ? RejectCode.UNKNOWN_ACCOUNT : RejectCode.NONE;
    }

    /** Answers the completion of a withdrawal that is not pending. It may have been completed before. */
    private RejectCode checkCompleted(final WithdrawalCompletion command)
    {
        final int index = transfers.findCompletion(command.accountId, command.transferId);
        if (TransferLog.NONE != index && transfers.kind(index) == kind(command))
        {
            outcome.duplicate().withBalance(transfers.available(index), transfers.held(index));
            return RejectCode.NONE;
        }
        return TransferLog.NONE != index || TransferLog.NONE != transfers.find(command.accountId, command.transferId) ?
            RejectCode.WRONG_TRANSFER_STATE : RejectCode.UNKNOWN_TRANSFER;
    }

    private static int kind(final WithdrawalCompletion command)
    {
        return command.isSettle ? TransferLog.SETTLED : TransferLog.RELEASED;
    }

    private CommandOutcome complete(final WithdrawalCompletion command, final int pending)
    {
        final long amount = withdrawals.amount(pending);
        final int assetId = withdrawals.assetId(pending);
        final int balance = ubs.balance(ubs.accountIndex(command.accountId), assetId);
        if (command.isSettle)
        {
            ubs.withdrawHeld(balance, amount, change.after);
            describe(command.accountId, NULL_VALUE, BalanceReason.WITHDRAWAL_SETTLE, 0, -amount);
        }
        else
        {
            ubs.release(balance, amount, change.after);
            describe(command.accountId, NULL_VALUE, BalanceReason.WITHDRAWAL_RELEASE, amount, -amount);
        }
        withdrawals.remove(pending);
        change.assetId = assetId;
        change.transferId.set(command.transferId);
        transfers.add(
            command.accountId, command.transferId, kind(command), state.nowNs, 0,
            change.after.available(), change.after.held());
        events.onBalanceChanged(change);
        return outcome.withBalance(change.after.available(), change.after.held());
    }

    private CommandOutcome reject(
        final RejectCode code, final long accountId, final int assetId, final RequestId transferId)
    {
        events.onCommandRejected(code, accountId, NULL_VALUE, 0, assetId, transferId);
        return outcome.reject(code);
    }

    /** Accepts both forms, because the feature level may have been raised since the transfer. */
    private static boolean isFingerprintOf(final long stored, final MoneyCommand command, final BalanceReason reason)
    {
        return stored == fingerprint(command, reason, true) || stored == fingerprint(command, reason, false);
    }

    /** Hashes the business fields, to distinguish a resend from a different command with the same transfer id. */
    private static long fingerprint(final MoneyCommand command, final BalanceReason reason, final boolean hasDigest)
    {
        long hash = Hashing64.mix(Hashing64.mix(reason.code(), command.assetId), command.amount);
        if (BalanceReason.TRANSFER_OUT == reason)
        {
            hash = Hashing64.mix(hash, command.toAccountId);
        }
        if (BalanceReason.ADJUSTMENT == reason)
        {
            hash = Hashing64.mix(hash, hasDigest ? command.note.digest(0, 0) : command.note.hash(0));
        }
        return Hashing64.finish(hash);
    }
}
