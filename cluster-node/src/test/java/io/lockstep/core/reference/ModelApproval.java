package io.lockstep.core.reference;

import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** A request for a second person in the reference model. */
final class ModelApproval
{
    /** What is asked for. The rule has only the thresholds that a request for a rule names. */
    record Terms(
        ApprovalKind kind, long accountId, long toAccountId, int assetId, long amount, ModelApprovals.Rule rule,
        String transferId, String note)
    {
        static Terms of(final ApprovalKind kind, final int assetId, final ModelApprovals.Rule rule)
        {
            return new Terms(kind, NULL_VALUE, NULL_VALUE, assetId, rule.adjustmentsAbove(), rule, "", "");
        }

        boolean needsPermit()
        {
            return !transferId.isEmpty() && ApprovalKind.ADJUSTMENT != kind;
        }
    }

    final Terms terms;
    final Sender sender;
    /** The persons who cannot approve it. For a key, the first is its issuer and the second the key. */
    List<String> persons;
    /** The sender's reason; for a key, its name. */
    String reason;
    String approver;
    long approvalId;
    long requestTimeNs;
    long expireTimeNs = NULL_VALUE;
    ApprovalStatus status = ApprovalStatus.WAITING;

    ModelApproval(final Terms terms, final Sender sender)
    {
        this.terms = terms;
        this.sender = sender;
        this.reason = sender.reason();
    }

    Line line(final String word)
    {
        return new Line(word).with("id", approvalId).with("kind", terms.kind).with("status", status)
            .with("account", terms.accountId).with("asset", terms.assetId).with("amount", terms.amount)
            .with("withdrawals", terms.rule.withdrawalsAbove()).with("to", terms.toAccountId)
            .with("deposits", terms.rule.depositsAbove()).with("transfers", terms.rule.transfersAbove())
            .with("transfer", terms.transferId).with("note", terms.note)
            .with("requested", requestTimeNs).with("expires", expireTimeNs).with("by", sender.name())
            .with("reason", reason);
    }
}
