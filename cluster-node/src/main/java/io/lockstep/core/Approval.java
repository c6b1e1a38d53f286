package io.lockstep.core;

import io.lockstep.core.command.Requester;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;
import io.lockstep.core.types.Name;
import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** A command that needs a second person. Mutable and pooled; only the core may change it. */
public final class Approval
{
    public final RequestId transferId = new RequestId();
    /** An adjustment's note. */
    public final RequestId note = new RequestId();
    public final Name requestedBy = new Name();
    /** The requester's reason. For a key, its name. */
    public final long[] reason = new long[Requester.REASON_WORDS];
    public long approvalId;
    public ApprovalKind kind;
    public ApprovalStatus status;
    /** NULL_VALUE for a rule and a key. */
    public long accountId;
    /** 0 for a key. */
    public int assetId;
    /** For a rule, the threshold of adjustments. */
    public long amount;
    /** For a rule, the threshold of withdrawals. */
    public long withdrawalsAbove;
    /** For a transfer rule, its thresholds. */
    public long depositsAbove = NULL_VALUE;
    public long transfersAbove = NULL_VALUE;
    /** The payee of a transfer. */
    public long toAccountId = NULL_VALUE;
    /** The person who gave a permit at feature level 8 or above; otherwise 0. */
    public long approverId;
    public long requestTimeNs;
    /** NULL_VALUE for a key. */
    public long expireTimeNs;
    /** The person who asked. For a key that was not approved yet, that is its issuer. */
    public long personId;
    /**
     * The requester's own person id, even if it is a key that is not approved yet. For the approval of a key, that
     * key's id.
     */
    public long keyPersonId;

    Approval clear(final ApprovalKind newKind, final Requester requester, final long requesterId)
    {
        requestedBy.set(requester.name);
        System.arraycopy(requester.reason, 0, reason, 0, reason.length);
        kind = newKind;
        status = ApprovalStatus.WAITING;
        transferId.clear();
        note.clear();
        accountId = NULL_VALUE;
        assetId = 0;
        amount = NULL_VALUE;
        withdrawalsAbove = NULL_VALUE;
        depositsAbove = NULL_VALUE;
        transfersAbove = NULL_VALUE;
        toAccountId = NULL_VALUE;
        approverId = 0;
        expireTimeNs = NULL_VALUE;
        keyPersonId = requesterId;
        return this;
    }

    Approval set(final Approval other)
    {
        transferId.set(other.transferId);
        note.set(other.note);
        requestedBy.set(other.requestedBy);
        System.arraycopy(other.reason, 0, reason, 0, reason.length);
        approvalId = other.approvalId;
        kind = other.kind;
        status = other.status;
        accountId = other.accountId;
        assetId = other.assetId;
        amount = other.amount;
        withdrawalsAbove = other.withdrawalsAbove;
        depositsAbove = other.depositsAbove;
        transfersAbove = other.transfersAbove;
        toAccountId = other.toAccountId;
        approverId = other.approverId;
        requestTimeNs = other.requestTimeNs;
        expireTimeNs = other.expireTimeNs;
        personId = other.personId;
        keyPersonId = other.keyPersonId;
        return this;
    }

    /** Whether both ask for the same change, regardless of the person and the time. */
    boolean isSameRequest(final Approval other)
    {
        return kind == other.kind && accountId == other.accountId && assetId == other.assetId &&
            amount == other.amount && withdrawalsAbove == other.withdrawalsAbove && toAccountId == other.toAccountId &&
            depositsAbove == other.depositsAbove && transfersAbove == other.transfersAbove &&
            transferId.isSame(other.transferId) && note.isSame(other.note);
    }

    /** Whether this person has asked, in person or through a key that was not approved yet. */
    boolean isRequestedBy(final Name name, final boolean isApiKey)
    {
        return PersonIds.matches(personId, name, isApiKey) || PersonIds.matches(keyPersonId, name, isApiKey);
    }

    /** Whether it is the approval of the API key with exactly this name. */
    boolean isOfKey(final Name key)
    {
        boolean isSame = ApprovalKind.KEY == kind;
        for (int i = 0; isSame && i < Name.WORDS; i++)
        {
            isSame = reason[i] == key.word(i);
        }
        return isSame;
    }

    /** Whether it has terms that the released composite cannot hold. */
    public boolean isExtended()
    {
        return ApprovalKind.TRANSFER == kind || ApprovalKind.TRANSFER_RULE == kind;
    }

    boolean hasExpired(final long nowNs)
    {
        return NULL_VALUE != expireTimeNs && expireTimeNs <= nowNs;
    }
}
