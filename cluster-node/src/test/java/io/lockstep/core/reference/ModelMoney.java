package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's deposits, withdrawals, transfers and adjustments, and their deduplication. */
final class ModelMoney
{
    /** What is remembered of a command that was applied, or of a withdrawal that is on its way. */
    static final class Remembered
    {
        final String fields;
        final long accountId;
        final String transferId;
        final long appliedTimeNs;
        /** The first answer. */
        final Leg answer;
        /** Of a withdrawal in two phases. */
        boolean isTwoPhase;
        boolean isPending;
        boolean isUnconfirmed;
        boolean wasSettled;
        int assetId;
        long amount;
        long completedTimeNs = NULL_VALUE;
        Leg completion;
        long sequence;
        long completionSequence;

        Remembered(
            final String fields,
            final long accountId,
            final String transferId,
            final long appliedTimeNs,
            final Leg answer)
        {
            this.fields = fields;
            this.accountId = accountId;
            this.transferId = transferId;
            this.appliedTimeNs = appliedTimeNs;
            this.answer = answer;
        }
    }

    /**
     * An answer that can be given again.
     *
     * @param accountId  owner.
     * @param transferId id.
     * @param kind       0: of a command; 1: that a withdrawal was settled; 2: that it was released; 3: a decline.
     * @param timeNs     when it was given first.
     * @param sequence   of all answers, the how many.
     * @param answer     that.
     */
    record Record(long accountId, String transferId, int kind, long timeNs, long sequence, Leg answer)
    {
    }

    private final Limits limits;
    private final ModelCatalog catalog;
    private final ModelLedger ledger;
    private final ModelApprovals approvals;
    private final ModelEvents events;
    private final List<Record> declines = new ArrayList<>();
    /** By account and transfer id, oldest first. */
    final Map<String, Remembered> memory = new LinkedHashMap<>();
    private long nowNs;
    /** The time at which a request's age is measured. */
    private long ageAtNs;
    /** The leaps of the last seven days, which age nothing that is remembered. */
    long leapedNs;
    long leapEndNs;
    private boolean isClockBehind;
    private long answers;

    ModelMoney(
        final Limits limits, final ModelCatalog catalog, final ModelLedger ledger, final ModelApprovals approvals,
        final ModelEvents events)
    {
        this.limits = limits;
        this.catalog = catalog;
        this.ledger = ledger;
        this.approvals = approvals;
        this.events = events;
    }

    void advanceTime(final long timeNs, final long leaderTimeNs)
    {
        final boolean isLeap = limits.featureLevel >= 9 && 0 != nowNs && timeNs - nowNs > limits.leapNs;
        if (isLeap || timeNs - leapEndNs > limits.transferMemoryNs)
        {
            leapedNs = isLeap ? leapedNs + timeNs - nowNs : 0;
            leapEndNs = isLeap ? timeNs : 0;
        }
        nowNs = timeNs;
        isClockBehind = leaderTimeNs < timeNs;
        ageAtNs = 0 == leapedNs ? nowNs : Math.max(nowNs - leapedNs, leaderTimeNs);
        declines.removeIf(decline -> !isRemembered(decline.timeNs));
    }

    void onRestore()
    {
        if (!isClockBehind)
        {
            leapedNs = 0;
            leapEndNs = 0;
            advanceTime(nowNs, nowNs);
        }
    }

    void decline(final long accountId, final String transferId)
    {
        Refused.when(!hasRoomFor(1), RejectCode.BUSY);
        declines.add(new Record(accountId, transferId, 3, nowNs, answers++, new Leg(0, 0, 0)));
    }

    private void checkNotRejected(final MoneyCommand command, final BalanceReason kind)
    {
        if (!catalog.closure.isCorrection())
        {
            Refused.when(declines.stream().anyMatch(decline -> decline.accountId == command.accountId &&
                decline.transferId.equals(command.transferId.toString())), RejectCode.APPROVAL_DECLINED);
            final long leadNs = BalanceReason.ADJUSTMENT == kind ? 0 : TimeUnit.MINUTES.toNanos(1);
            Refused.when(BalanceReason.DEPOSIT != kind &&
                (command.hasKeyBeforeRestore || command.requestTimeNs < catalog.closure.site.requestFloorNs + leadNs),
                RejectCode.STALE_REQUEST);
        }
    }

    private void inherit(final Remembered remembered, final BalanceReason kind)
    {
        final ModelSite site = catalog.closure.site;
        if (0 != site.epoch && catalog.closure.isCorrection())
        {
            remembered.isUnconfirmed = remembered.isPending;
            site.inheritedUntilNs = BalanceReason.WITHDRAWAL == kind ? nowNs : site.inheritedUntilNs;
        }
    }

    /** @param lastCheck runs after all other checks, and may throw. */
    Answer move(final MoneyCommand command, final BalanceReason kind, final Runnable lastCheck)
    {
        final boolean isTransfer = BalanceReason.TRANSFER_OUT == kind;
        final boolean isAdjustment = BalanceReason.ADJUSTMENT == kind;
        final String fields = new Line(kind.name()).with("asset", command.assetId).with("amount", command.amount)
            .with("to", isTransfer ? command.toAccountId : 0).with("note", isAdjustment ? command.note : "").toString();
        Refused.when(
            !command.transferId.isValid() || (isAdjustment && !command.note.isValid()),
            RejectCode.INVALID_REQUEST_ID);
        final ModelAccount account = catalog.account(command.accountId);
        final ModelAccount payee = isTransfer ? catalog.account(command.toAccountId) : null;
        final Remembered known = find(command.accountId, command.transferId.toString());
        if (null != known)
        {
            Refused.when(!known.fields.equals(fields) || !isAnswerKnown(known), RejectCode.DUPLICATE_TRANSFER_ID);
            return Answer.duplicate(known.answer.available(), known.answer.held());
        }
        checkNotRejected(command, kind);
        Refused.when(command.mayBeForgottenCopy, RejectCode.STALE_REQUEST);
        checkTime(command.requestTimeNs);
        Refused.when(account == payee, RejectCode.INVALID_COMBINATION);
        Refused.when(!catalog.assets.containsKey(command.assetId), RejectCode.UNKNOWN_ASSET);
        Refused.when(isAmountInvalid(command.amount, isAdjustment), RejectCode.INVALID_AMOUNT);
        Refused.when(catalog.closure.isGatewayBarred(), RejectCode.EXCHANGE_CLOSED);
        approvals.checkKeyMayMoveMoney();
        final boolean isIn = BalanceReason.DEPOSIT == kind || (isAdjustment && command.amount > 0);
        if (isIn)
        {
            Refused.when(
                ledger.netDeposits(command.assetId) > Long.MAX_VALUE - command.amount, RejectCode.AMOUNT_OVERFLOW);
        }
        else
        {
            if (!isAdjustment && !catalog.closure.isCorrection())
            {
                catalog.closure.checkOpen();
                Refused.when(AccountStatus.SUSPENDED == account.status, RejectCode.ACCOUNT_NOT_ACTIVE);
            }
            // Compared as negatives: the least long has no opposite.
            Refused.when(
                -ledger.available(command.accountId, command.assetId) > -Math.abs(command.amount),
                RejectCode.INSUFFICIENT_BALANCE);
        }
        final boolean isHold = BalanceReason.WITHDRAWAL_HOLD == kind;
        Refused.when(
            !hasRoomFor(isHold ? 2 : 1) || !ledger.hasRoomFor(1) ||
            (isHold && pendingWithdrawals() >= limits.maxPendingWithdrawals), RejectCode.BUSY);
        lastCheck.run();
        final Leg after = apply(command, kind);
        final Remembered remembered =
            new Remembered(fields, command.accountId, command.transferId.toString(), nowNs, after);
        remembered.sequence = answers++;
        remembered.isTwoPhase = BalanceReason.WITHDRAWAL_HOLD == kind;
        remembered.isPending = remembered.isTwoPhase;
        remembered.assetId = command.assetId;
        remembered.amount = command.amount;
        inherit(remembered, kind);
        // Not in the place of one that was forgotten.
        memory.remove(key(command.accountId, command.transferId.toString()));
        memory.put(key(command.accountId, command.transferId.toString()), remembered);
        return Answer.money(after.available(), after.held());
    }

    private static boolean isAmountInvalid(final long amount, final boolean isAdjustment)
    {
        return isAdjustment ? 0 == amount : amount <= 0;
    }

    /** One that was ahead when it was applied, and is forgotten, must be too old by then. */
    private void checkTime(final long requestTimeNs)
    {
        Refused.when(
            requestTimeNs < ageAtNs - (limits.transferMemoryNs - limits.maxRequestTimeAheadNs) ||
            requestTimeNs > nowNs + limits.maxRequestTimeAheadNs, RejectCode.STALE_REQUEST);
    }

    /** So many answers more can be remembered, besides those that pending withdrawals will get. */
    private boolean hasRoomFor(final int count)
    {
        return memory.values().stream().mapToInt(this::answers).sum() + pendingWithdrawals() + count <=
            limits.maxTransfers - declines.size();
    }

    private int answers(final Remembered known)
    {
        return (isAnswerKnown(known) ? 1 : 0) + (isCompletionKnown(known) ? 1 : 0);
    }

    private boolean isCompletionKnown(final Remembered known)
    {
        return null != known.completion && isRemembered(known.completedTimeNs);
    }

    private long pendingWithdrawals()
    {
        return memory.values().stream().filter(known -> known.isPending).count();
    }

    private Leg apply(final MoneyCommand command, final BalanceReason kind)
    {
        final long amount = command.amount;
        switch (kind)
        {
            case DEPOSIT:
            case ADJUSTMENT:
                ledger.onMoneyIn(command.assetId, amount);
                return change(command, kind, command.accountId, NULL_VALUE, amount, 0);

            case WITHDRAWAL:
                ledger.onMoneyIn(command.assetId, -amount);
                return change(command, kind, command.accountId, NULL_VALUE, -amount, 0);

            case WITHDRAWAL_HOLD:
                return change(command, kind, command.accountId, NULL_VALUE, -amount, amount);

            default:
                final Leg after = change(
                    command, BalanceReason.TRANSFER_OUT, command.accountId, command.toAccountId, -amount, 0);
                change(command, BalanceReason.TRANSFER_IN, command.toAccountId, command.accountId, amount, 0);
                return after;
        }
    }

    private Leg change(
        final MoneyCommand command,
        final BalanceReason reason,
        final long accountId,
        final long counterpartyAccountId,
        final long availableDelta,
        final long heldDelta)
    {
        final Leg after = ledger.change(accountId, command.assetId, availableDelta, heldDelta);
        events.balanceChanged(
            reason, accountId, counterpartyAccountId, command.assetId, availableDelta, heldDelta,
            command.transferId.toString(), BalanceReason.ADJUSTMENT == reason ? command.note.toString() : "", after);
        return after;
    }

    Answer complete(final WithdrawalCompletion command)
    {
        Refused.when(!command.transferId.isValid(), RejectCode.INVALID_REQUEST_ID);
        Refused.when(!command.isSettleKnown, RejectCode.INVALID_ENUM_VALUE);
        catalog.account(command.accountId);
        final Remembered known = find(command.accountId, command.transferId.toString());
        if (null != known && known.isPending)
        {
            Refused.when(catalog.closure.isGatewayBarred(), RejectCode.EXCHANGE_CLOSED);
            if (!command.isSettle)
            {
                catalog.closure.checkRestored();
                Refused.when(known.isUnconfirmed && !catalog.closure.isCorrection(), RejectCode.HOLD_UNCONFIRMED);
            }
            approvals.checkKeyMayMoveMoney();
            return complete(known, command.isSettle);
        }
        if (null != known && known.isTwoPhase && known.wasSettled == command.isSettle)
        {
            return Answer.duplicate(known.completion.available(), known.completion.held());
        }
        Refused.when(null != known, RejectCode.WRONG_TRANSFER_STATE);
        throw new Refused(RejectCode.UNKNOWN_TRANSFER, null);
    }

    private Answer complete(final Remembered withdrawal, final boolean isSettle)
    {
        withdrawal.isPending = false;
        withdrawal.wasSettled = isSettle;
        withdrawal.completedTimeNs = nowNs;
        withdrawal.completionSequence = answers++;
        final long back = isSettle ? 0 : withdrawal.amount;
        withdrawal.completion = ledger.change(withdrawal.accountId, withdrawal.assetId, back, -withdrawal.amount);
        if (isSettle)
        {
            ledger.onMoneyIn(withdrawal.assetId, -withdrawal.amount);
        }
        events.balanceChanged(
            isSettle ? BalanceReason.WITHDRAWAL_SETTLE : BalanceReason.WITHDRAWAL_RELEASE, withdrawal.accountId,
            NULL_VALUE, withdrawal.assetId, back, -withdrawal.amount, withdrawal.transferId, "",
            withdrawal.completion);
        return Answer.money(withdrawal.completion.available(), withdrawal.completion.held());
    }

    private Remembered find(final long accountId, final String transferId)
    {
        final Remembered known = memory.get(key(accountId, transferId));
        return null == known || isForgotten(known) ? null : known;
    }

    boolean isAnswerKnown(final Remembered known)
    {
        return isRemembered(known.appliedTimeNs);
    }

    private boolean isRemembered(final long sinceNs)
    {
        return nowNs - leapedNs - sinceNs <= limits.transferMemoryNs;
    }

    private boolean isForgotten(final Remembered known)
    {
        if (known.isPending || isAnswerKnown(known))
        {
            return false;
        }
        return !isCompletionKnown(known);
    }

    void forget()
    {
        memory.values().removeIf(this::isForgotten);
    }

    /** All answers that can be given again, oldest first. */
    List<Record> records()
    {
        final List<Record> records = new ArrayList<>(declines);
        for (final Remembered known : memory.values())
        {
            if (isAnswerKnown(known))
            {
                records.add(new Record(
                    known.accountId, known.transferId, 0, known.appliedTimeNs, known.sequence, known.answer));
            }
            if (isCompletionKnown(known))
            {
                records.add(new Record(known.accountId, known.transferId, known.wasSettled ? 1 : 2,
                    known.completedTimeNs, known.completionSequence, known.completion));
            }
        }
        records.sort(Comparator.comparingLong(Record::sequence));
        return records;
    }

    private static String key(final long accountId, final String transferId)
    {
        return accountId + "/" + transferId;
    }
}
