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
    private final SiteHandler site;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final MoneyCommand adjustment = new MoneyCommand();

    ApprovalHandler(
        final ExchangeState state,
        final Requester requester,
        final ApprovalGate gate,
        final MoneyCommandHandler money,
        final SiteHandler site,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.approvals = state.approvals;
        this.requester = requester;
        this.gate = gate;
        this.money = money;
        this.site = site;
        this.events = events;
        this.outcome = outcome;
    }

    /** See {@link Approvals#setRule}. */
    CommandOutcome setRule(final ApprovalKind kind, final int assetId, final long firstAbove, final long secondAbove)
    {
        if (null == state.referenceData.asset(assetId))
        {
            return reject(RejectCode.UNKNOWN_ASSET, assetId);
        }
        if (!isThreshold(firstAbove) || !isThreshold(secondAbove))
        {
            return reject(RejectCode.INVALID_AMOUNT, assetId);
        }
        final ApprovalRule old = approvals.rule(assetId);
        final long oldFirst = ApprovalKind.RULE == kind ? old.adjustmentsAbove : old.depositsAbove;
        final long oldSecond = ApprovalKind.RULE == kind ? old.withdrawalsAbove : old.transfersAbove;
        if (oldFirst == firstAbove && oldSecond == secondAbove)
        {
            return outcome.duplicate();
        }
        if ((isLooser(firstAbove, oldFirst) || isLooser(secondAbove, oldSecond)) &&
            !state.recovery.isCorrection(requester))
        {
            return reject(gate.requestRule(kind, assetId, firstAbove, secondAbove), assetId);
        }
        applyRule(kind, assetId, firstAbove, secondAbove);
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

    private void applyRule(final ApprovalKind kind, final int assetId, final long firstAbove, final long secondAbove)
    {
        approvals.setRule(kind, assetId, firstAbove, secondAbove);
        events.onApprovalRuleChanged(assetId, approvals.rule(assetId));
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
            // Declining would remove this record, and the key would then count as an approved, separate person. To
            // decline a key, revoke it.
            return reject(RejectCode.INVALID_COMBINATION, 0);
        }
        if (gate.isStrict() && approval.kind.needsResend() && !money.decline(approval.accountId, approval.transferId))
        {
            return reject(RejectCode.BUSY, 0);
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
        if (approval.isRequestedBy(requester.name, requester.isApiKey) || gate.isRequesterUnapproved())
        {
            return reject(RejectCode.SAME_PERSON, approval.assetId);
        }
        if (approval.kind.needsResend())
        {
            return permit(approval);
        }
        if (ApprovalKind.RULE == approval.kind)
        {
            applyRule(approval.kind, approval.assetId, approval.amount, approval.withdrawalsAbove);
        }
        else if (ApprovalKind.TRANSFER_RULE == approval.kind)
        {
            applyRule(approval.kind, approval.assetId, approval.depositsAbove, approval.transfersAbove);
        }
        else if (ApprovalKind.FENCE == approval.kind)
        {
            site.setFence(false, true);
        }
        else if (ApprovalKind.ADJUSTMENT == approval.kind)
        {
            adjust(approval);
        }
        if (RejectCode.NONE == outcome.code())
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
        approval.approverId = gate.isStrict() ? gate.requesterId() : 0;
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
