package io.lockstep.gateway.api.backoffice;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.CommandNames;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One command of the audit trail. Its requester and reason are null unless it was attributed. So are its principal
 * and name, except for a setting that the cluster records in a CommandAttributed.
 *
 * @param eventSeq of its first audited event, as is {@code chainHash}.
 * @param accountId the first account that it names, or {@link AuditEvent#NO_ACCOUNT}.
 * @param reject null if it was applied.
 * @param changes as {@link AuditChanges} describes them.
 */
record AuditEntry(
    long eventSeq,
    long timeNs,
    long chainHash,
    String requestedBy,
    String reason,
    String principal,
    String command,
    long accountId,
    String reject,
    List<Map<String, Object>> changes)
{
    /** Maps the kind of an approval, or the reason of a balance change, to the name of its command. */
    private static final Map<Object, String> COMMANDS = Map.of(
        "ADJUSTMENT", "AdjustBalance", "WITHDRAWAL", "Withdraw", "WITHDRAWAL_HOLD", "HoldWithdrawal",
        "DEPOSIT", "Deposit", "RULE", "SetApprovalRule", "TRANSFER", "Transfer", "TRANSFER_RULE", "SetTransferRule",
        "FENCE", "SetPayoutFence");

    /**
     * Builds the entry from a command's audited events, oldest first. Returns null for a customer's own cancel or
     * reject.
     */
    static AuditEntry of(final Collection<AuditEvent> events, final EventView view, final ReferenceData names)
    {
        final AuditEvent first = events.iterator().next();
        final boolean isAttributed = CommandAttributedDecoder.TEMPLATE_ID == first.wrappedIn(view).templateId();
        final List<Map<String, Object>> changes = new ArrayList<>();
        long accountId = AuditEvent.NO_ACCOUNT;
        String reject = null;
        for (final AuditEvent event : events)
        {
            accountId = AuditEvent.NO_ACCOUNT == accountId ? event.accountId() : accountId;
            final Map<String, Object> change = AuditChanges.describe(event.wrappedIn(view), names);
            if (null != change)
            {
                changes.add(change);
            }
            else if (CommandRejectedDecoder.TEMPLATE_ID == view.templateId())
            {
                reject = view.rejected().code().name();
            }
            else if (isAttributed && CancelRequestedDecoder.TEMPLATE_ID == view.templateId())
            {
                changes.add(cancelOf(view.cancelRequested().orderId()));
            }
        }
        if (!isAttributed)
        {
            return changes.isEmpty() ? null : new AuditEntry(
                first.eventSeq(), first.timeNs(), first.chainHash(), null, null, null, null, accountId, reject,
                changes);
        }
        final CommandAttributedDecoder by = first.wrappedIn(view).attribution();

        return new AuditEntry(
            first.eventSeq(), first.timeNs(), first.chainHash(), by.requestedBy().isEmpty() ? null : by.requestedBy(),
            by.reason().isEmpty() ? null : by.reason(), by.principalId(), CommandNames.of(by.refTemplateId()),
            accountId, reject, changes);
    }

    /** Whether this is the named command, or the decision on such a command. */
    boolean isOf(final String name)
    {
        return name.equals(command) || changes.stream().anyMatch((change) -> name.equals(commandOf(change)));
    }

    /**
     * The name of the command that caused a change, even if the command was unattributed or waited for approval; null
     * if the change does not reveal it.
     */
    private String commandOf(final Map<String, Object> change)
    {
        if ("BalanceChanged".equals(change.get("event")))
        {
            return COMMANDS.get(change.get("reason"));
        }
        final boolean isDecision = "DecideApproval".equals(command) && "ApprovalChanged".equals(change.get("event")) &&
            !"EXPIRED".equals(change.get("status"));

        return isDecision ? COMMANDS.get(change.get("kind")) : null;
    }

    /** Builds the audit change that describes a cancel by staff. */
    static Map<String, Object> cancelOf(final long orderId)
    {
        final Map<String, Object> change = new LinkedHashMap<>();
        change.put("event", "CancelRequested");
        change.put("orderId", orderId);

        return change;
    }

    /** Whether the command names the account, or changes it. */
    boolean concerns(final long otherAccountId)
    {
        return accountId == otherAccountId ||
            changes.stream().anyMatch((change) -> Long.valueOf(otherAccountId).equals(change.get("accountId")));
    }
}
