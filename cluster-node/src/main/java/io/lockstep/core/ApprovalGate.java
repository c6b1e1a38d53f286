package io.lockstep.core;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.Requester;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Name;
import io.lockstep.core.types.RejectCode;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Stops the commands that need a second person, and records them as approvals. */
final class ApprovalGate
{
    private static final long NS_PER_MS = 1_000_000;

    private final ExchangeState state;
    private final Approvals approvals;
    private final Requester requester;
    private final ExchangeEvents events;
    private final Approval request = new Approval();

    ApprovalGate(final ExchangeState state, final Requester requester, final ExchangeEvents events)
    {
        this.state = state;
        this.approvals = state.approvals;
        this.requester = requester;
        this.events = events;
    }

    /**
     * Decides on a money command that has passed all other checks.
     *
     * @return NONE if the caller must apply it, otherwise the reject code.
     */
    RejectCode admit(final MoneyCommand command, final BalanceReason reason)
    {
        final ApprovalKind kind = switch (reason)
        {
            case ADJUSTMENT -> ApprovalKind.ADJUSTMENT;
            case WITHDRAWAL -> ApprovalKind.WITHDRAWAL;
            case WITHDRAWAL_HOLD -> ApprovalKind.WITHDRAWAL_HOLD;
            case DEPOSIT -> ApprovalKind.DEPOSIT;
            default -> ApprovalKind.TRANSFER;
        };
        final long threshold = approvals.rule(command.assetId).threshold(kind);
        if (NULL_VALUE == threshold || Math.abs(command.amount) <= threshold)
        {
            return RejectCode.NONE;
        }
        request.clear(kind, requester, requesterId()).transferId.set(command.transferId);
        request.accountId = command.accountId;
        request.assetId = command.assetId;
        request.amount = command.amount;
        request.toAccountId = ApprovalKind.TRANSFER == kind ? command.toAccountId : NULL_VALUE;
        if (ApprovalKind.ADJUSTMENT == kind)
        {
            request.note.set(command.note);
        }
        return admitRequest();
    }

    /** Records a rule that needs approval, and returns the reject code. */
    RejectCode requestRule(final ApprovalKind kind, final int assetId, final long firstAbove, final long secondAbove)
    {
        request.clear(kind, requester, requesterId()).assetId = assetId;
        if (ApprovalKind.RULE == kind)
        {
            request.amount = firstAbove;
            request.withdrawalsAbove = secondAbove;
        }
        else
        {
            request.depositsAbove = firstAbove;
            request.transfersAbove = secondAbove;
        }
        return admitRequest();
    }

    /** The request names the first asset with a rule, because released consumers expect an asset. */
    RejectCode requestFenceLift()
    {
        request.clear(ApprovalKind.FENCE, requester, requesterId());
        while (!approvals.rule(request.assetId).isSet())
        {
            request.assetId++;
        }
        return admitRequest();
    }

    /**
     * Rejects money commands from a revoked or unapproved key. Otherwise one administrator could issue a cashier's key,
     * and use it before or after revoking it.
     */
    RejectCode checkKeyMayMoveMoney()
    {
        if (!isStrict())
        {
            return RejectCode.NONE;
        }
        if (isRequesterRevoked())
        {
            return RejectCode.UNKNOWN_API_KEY;
        }
        return isRequesterUnapproved() ? RejectCode.SAME_PERSON : RejectCode.NONE;
    }

    boolean isStrict()
    {
        return Feature.STRICT_APPROVALS.isOn(state.featureLevel);
    }

    private RejectCode admitRequest()
    {
        expire();
        final Approval known = approvals.like(request);
        if (null == known && isRequesterRevoked())
        {
            return RejectCode.UNKNOWN_API_KEY;
        }
        if (null == known)
        {
            request.expireTimeNs = state.nowNs + ExchangeLimits.APPROVAL_TIMEOUT_NS;
            add(person());
        }
        else if (ApprovalStatus.PERMITTED == known.status)
        {
            end(known, ApprovalStatus.APPLIED);
            return RejectCode.NONE;
        }
        return RejectCode.APPROVAL_REQUIRED;
    }

    /** Checks that the requester may create or rotate a staff key. */
    RejectCode checkIssue(final Name key)
    {
        if (!needsApproval(key))
        {
            return RejectCode.NONE;
        }
        if (isRequesterRevoked())
        {
            return RejectCode.UNKNOWN_API_KEY;
        }
        if (isRequesterUnapproved())
        {
            return RejectCode.SAME_PERSON;
        }
        return approvals.keyCount() < ExchangeLimits.MAX_UNAPPROVED_KEYS ? RejectCode.NONE : RejectCode.BUSY;
    }

    /**
     * A gateway admits a key until it has read the revocation. By then the key's link to its issuer is gone, so it
     * would count as another person.
     */
    boolean isRequesterRevoked()
    {
        return requester.isApiKey && state.apiKeys.isRevoked(requester.name);
    }

    /** Whether the requester is a key that waits for its own approval. */
    boolean isRequesterUnapproved()
    {
        return null != waitingKey(requester.name, requester.isApiKey);
    }

    long requesterId()
    {
        return PersonIds.of(requester.name, requester.isApiKey, state.featureLevel);
    }

    private long keyId(final Name key)
    {
        return PersonIds.of(key, true, state.featureLevel);
    }

    /** Returns the approval that this person waits for as a key, or null. */
    private Approval waitingKey(final Name name, final boolean isApiKey)
    {
        if (!comparesNames())
        {
            return approvals.ofKeyId(PersonIds.of(name, isApiKey, state.featureLevel));
        }
        return isApiKey ? approvals.ofKey(name) : null;
    }

    private boolean comparesNames()
    {
        return Feature.DISTINCT_HASHES.isOn(state.featureLevel);
    }

    /**
     * Whether a newly issued key needs approval. A key that rotates itself does not, because it remains the same
     * person.
     */
    private boolean needsApproval(final Name key)
    {
        final boolean isRequester =
            comparesNames() ? requester.isApiKey && key.equals(requester.name) : keyId(key) == requesterId();
        return approvals.hasRules() && !isRequester;
    }

    /**
     * Records that a person has created or rotated a staff key, and so knows its secret. Otherwise one administrator
     * could issue a second key and approve with it.
     *
     * @param issuer the API key that issued it in a lost history; null for the requester.
     */
    void onKeyIssued(final Name key, final Name issuer)
    {
        if (needsApproval(key))
        {
            onKeyRevoked(key);
            request.clear(ApprovalKind.KEY, requester, requesterId()).keyPersonId = keyId(key);
            for (int i = 0; i < Requester.REASON_WORDS; i++)
            {
                request.reason[i] = i < Name.WORDS ? key.word(i) : 0;
            }
            final boolean isOwn = null == issuer || isStrict() && !state.recovery.isCorrection(requester);
            add(isOwn ? requesterId() : keyId(issuer));
        }
    }

    /**
     * Expires the approvals that a staff key has requested or permitted, because its old secret may have leaked. A
     * permit from below feature level 8 does not name its approver, so it expires too.
     */
    void onSecretWithdrawn(final Name key)
    {
        for (int i = approvals.size() - 1; i >= 0 && isStrict(); i--)
        {
            final Approval approval = approvals.at(i);
            final boolean isItsPermit = ApprovalStatus.PERMITTED == approval.status &&
                (PersonIds.matches(approval.approverId, key, true) || 0 == approval.approverId);
            if (ApprovalKind.KEY != approval.kind && (isItsPermit || approval.isRequestedBy(key, true)))
            {
                end(approval, ApprovalStatus.EXPIRED);
            }
        }
    }

    void onKeyRevoked(final Name key)
    {
        final Approval waiting = waitingKey(key, true);
        if (null != waiting)
        {
            end(waiting, ApprovalStatus.DECLINED);
        }
    }

    /** The requester. A key that is not approved yet counts as the person who issued it. */
    private long person()
    {
        final Approval key = waitingKey(requester.name, requester.isApiKey);
        return null == key ? requesterId() : key.personId;
    }

    private void add(final long personId)
    {
        for (int i = 0; ExchangeLimits.MAX_APPROVALS == approvals.size(); i++)
        {
            if (ApprovalKind.KEY != approvals.at(i).kind)
            {
                end(approvals.at(i), ApprovalStatus.EXPIRED);
            }
        }
        // The id follows the clock, so that an id from before a restore cannot name another request.
        approvals.lastApprovalId = Math.max(approvals.lastApprovalId + 1, state.nowNs / NS_PER_MS);
        request.approvalId = approvals.lastApprovalId;
        request.requestTimeNs = state.nowNs;
        request.personId = personId;
        events.onApprovalChanged(approvals.add(request));
    }

    /** Removes the approvals that have timed out. Only commands that use approvals pay for this. */
    void expire()
    {
        for (int i = approvals.size() - 1; i >= 0; i--)
        {
            if (approvals.at(i).hasExpired(state.nowNs))
            {
                end(approvals.at(i), ApprovalStatus.EXPIRED);
            }
        }
    }

    void end(final Approval approval, final ApprovalStatus status)
    {
        approval.status = status;
        events.onApprovalChanged(approval);
        approvals.remove(approval);
    }
}
