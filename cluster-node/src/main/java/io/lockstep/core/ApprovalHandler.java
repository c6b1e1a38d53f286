package io.lockstep.core;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.Requester;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Validates and applies the commands that set approval rules and decide approvals. */
final class ApprovalHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final Approvals approvals;
    private final Requester requester;
    private final ApprovalGate gate;
    private final MoneyCommandHandler money;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final MoneyCommand adjustment = new MoneyCommand();

    ApprovalHandler(
        final ExchangeState state,
        final Requester requester,
        final ApprovalGate gate,
        final MoneyCommandHandler money,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.approvals = state.approvals;
        this.requester = requester;
        this.gate = gate;
        this.money = money;
        this.events = events;
        this.outcome = outcome;
    }

    CommandOutcome setRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        if (null == state.referenceData.asset(assetId))
        {
            return reject(RejectCode.UNKNOWN_ASSET, assetId);
        }
        if (!isThreshold(adjustmentsAbove) || !isThreshold(withdrawalsAbove))
        {
            return reject(RejectCode.INVALID_AMOUNT, assetId);
        }
        final long oldAdjustments = approvals.adjustmentsAbove(assetId);
        final long oldWithdrawals = approvals.withdrawalsAbove(assetId);
        if (oldAdjustments == adjustmentsAbove && oldWithdrawals == withdrawalsAbove)
        {
            return outcome.duplicate();
        }
        if ((isLooser(adjustmentsAbove, oldAdjustments) || isLooser(withdrawalsAbove, oldWithdrawals)) &&
            !state.isCorrection(requester))
        {
            return reject(gate.requestRule(assetId, adjustmentsAbove, withdrawalsAbove), assetId);
        }
        applyRule(assetId, adjustmentsAbove, withdrawalsAbove);
        return outcome;
    }

    private static boolean isThreshold(final long amount)
    {
        return NULL_VALUE == amount || amount >= 0;
    }

    private static boolean isLooser(final long threshold, final long oldThreshold)
    {
        return NULL_VALUE != oldThreshold && (NULL_VALUE == threshold || threshold > oldThreshold);
    }

    private void applyRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        approvals.setRule(assetId, adjustmentsAbove, withdrawalsAbove);
        events.onApprovalRuleChanged(assetId, adjustmentsAbove, withdrawalsAbove);
    }

    CommandOutcome decline(final long approvalId)
    {
        gate.expire();
        final Approval approval = approvals.withId(approvalId);
        if (null == approval)
        {
            return reject(RejectCode.UNKNOWN_APPROVAL, 0);
        }
        if (ApprovalKind.KEY == approval.kind)
        {
            // Without this record the key would be a person of its own. To decline a key, revoke it.
            return reject(RejectCode.INVALID_COMBINATION, 0);
        }
        gate.end(approval, ApprovalStatus.DECLINED);
        return outcome;
    }

    CommandOutcome approve(final long approvalId)
    {
        gate.expire();
        final Approval approval = approvals.withId(approvalId);
        if (null == approval)
        {
            return reject(RejectCode.UNKNOWN_APPROVAL, 0);
        }
        if (gate.isRequesterRevoked())
        {
            return reject(RejectCode.UNKNOWN_API_KEY, approval.assetId);
        }
        if (approval.personId == requester.personId || approval.keyPersonId == requester.personId ||
            null != approvals.ofKey(requester.personId))
        {
            return reject(RejectCode.SAME_PERSON, approval.assetId);
        }
        if (ApprovalKind.WITHDRAWAL == approval.kind || ApprovalKind.WITHDRAWAL_HOLD == approval.kind)
        {
            return permit(approval);
        }
        if (ApprovalKind.RULE == approval.kind)
        {
            applyRule(approval.assetId, approval.amount, approval.withdrawalsAbove);
        }
        if (ApprovalKind.ADJUSTMENT != approval.kind || RejectCode.NONE == adjust(approval).code())
        {
            gate.end(approval, ApprovalStatus.APPLIED);
        }
        return outcome;
    }

    /**
     * A withdrawal is only permitted, not applied. Its sender has seen a reject, so a debit now might never be paid
     * out.
     */
    private CommandOutcome permit(final Approval approval)
    {
        if (ApprovalStatus.PERMITTED == approval.status)
        {
            return outcome.duplicate();
        }
        approval.status = ApprovalStatus.PERMITTED;
        approval.expireTimeNs = state.nowNs + ExchangeLimits.APPROVAL_TIMEOUT_NS;
        events.onApprovalChanged(approval);
        return outcome;
    }

    private CommandOutcome adjust(final Approval approval)
    {
        adjustment.accountId = approval.accountId;
        adjustment.assetId = approval.assetId;
        adjustment.amount = approval.amount;
        adjustment.requestTimeNs = state.nowNs;
        adjustment.transferId.set(approval.transferId);
        adjustment.note.set(approval.note);
        return money.adjustApproved(adjustment);
    }

    private CommandOutcome reject(final RejectCode code, final int assetId)
    {
        events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, 0, assetId, NO_REQUEST_ID);
        return outcome.reject(code);
    }
}
