package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;

import java.util.List;
import java.util.Map;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates approval rules, money commands around their thresholds, decisions, and the commands that use permits. */
final class ApprovalGenerator
{
    private static final Map<ApprovalKind, Command.Kind> COMMANDS = Map.of(
        ApprovalKind.WITHDRAWAL, Command.Kind.WITHDRAW, ApprovalKind.WITHDRAWAL_HOLD, Command.Kind.HOLD,
        ApprovalKind.ADJUSTMENT, Command.Kind.ADJUST, ApprovalKind.DEPOSIT, Command.Kind.DEPOSIT,
        ApprovalKind.TRANSFER, Command.Kind.TRANSFER);

    private final Workload workload;
    private final Chance chance;
    private final ModelApprovals approvals;

    ApprovalGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
        this.approvals = workload.exchange.approvals;
    }

    Command next()
    {
        final int kind = chance.below(100);
        if (kind < 18 || approvals.rules.isEmpty())
        {
            return rule();
        }
        if (kind < 50 || approvals.open.isEmpty())
        {
            return money();
        }
        final ModelApproval approval = chance.of(approvals.open);
        if (chance.oneIn(25) && NULL_VALUE != approval.expireTimeNs)
        {
            workload.jumpTo(approval.expireTimeNs - chance.below(2));
        }
        final boolean isPermitted = ApprovalStatus.PERMITTED == approval.status;
        return !approval.terms.transferId().isEmpty() && chance.percent(isPermitted ? 75 : 15) ?
            again(approval.terms) : decision(approval);
    }

    private Command rule()
    {
        final int assetId = chance.oneIn(12) ? chance.intEdge() : workload.ids.asset(1 + chance.below(2));
        final ModelApprovals.Rule before = approvals.rule(assetId);
        if (isAboutTransfers())
        {
            return workload.command(Command.Kind.TRANSFER_RULE, new Command.NewRule(assetId, new ModelApprovals.Rule(
                NULL_VALUE, NULL_VALUE, threshold(before.depositsAbove()), threshold(before.transfersAbove()))));
        }
        final ModelApprovals.Rule rule = chance.oneIn(6) ? ModelApprovals.Rule.NONE : new ModelApprovals.Rule(
            threshold(before.adjustmentsAbove()), threshold(before.withdrawalsAbove()), NULL_VALUE, NULL_VALUE);
        return workload.command(Command.Kind.APPROVAL_RULE, new Command.NewRule(assetId, rule));
    }

    private boolean isAboutTransfers()
    {
        return workload.exchange.limits.featureLevel >= 8 && chance.oneIn(3);
    }

    private long threshold(final long before)
    {
        final long near = Math.max(0, before) + chance.of(-1L, 1L);
        return chance.oneIn(12) ? chance.edge() : chance.of(before, before, near, NULL_VALUE, 0L, 100L, 1_000L);
    }

    private Command money()
    {
        final ApprovalKind kind = isAboutTransfers() ? chance.of(ApprovalKind.DEPOSIT, ApprovalKind.TRANSFER) :
            chance.of(ApprovalKind.WITHDRAWAL, ApprovalKind.WITHDRAWAL_HOLD, ApprovalKind.ADJUSTMENT);
        final boolean isAdjustment = ApprovalKind.ADJUSTMENT == kind;
        final Command command = workload.cashier().money(COMMANDS.get(kind));
        final MoneyCommand money = (MoneyCommand)command.content();
        money.assetId = chance.of(List.copyOf(approvals.rules.keySet()));
        final ModelApprovals.Rule rule = approvals.rule(money.assetId);
        final long threshold = Math.max(0, rule.threshold(kind));
        money.amount = (threshold + chance.of(0L, 1L, 1L, 500L)) * (isAdjustment && chance.oneIn(2) ? -1 : 1);
        if (isAdjustment && chance.oneIn(4))
        {
            // The balance no longer covers it when it is approved.
            money.amount = -workload.exchange.ledger.available(money.accountId, money.assetId);
            workload.then(() -> send(Command.Kind.TRANSFER, money.accountId, money.assetId, 1, workload.newId(), ""));
        }
        return command;
    }

    /** With a new request time. A permit covers neither another amount nor another kind. */
    private Command again(final ModelApproval.Terms terms)
    {
        final Command.Kind kind = !terms.kind().name().startsWith("WITHDRAWAL") ? COMMANDS.get(terms.kind()) :
            (ApprovalKind.WITHDRAWAL == terms.kind()) != chance.oneIn(10) ? Command.Kind.WITHDRAW : Command.Kind.HOLD;
        final Command command = send(
            kind, chance.oneIn(10) ? workload.account() : terms.accountId(), terms.assetId(),
            terms.amount() + (chance.oneIn(10) ? 1 : 0), chance.oneIn(10) ? workload.newId() : terms.transferId(),
            chance.oneIn(5) ? "another" : terms.note());
        if (Command.Kind.TRANSFER == kind && !chance.oneIn(5))
        {
            ((MoneyCommand)command.content()).toAccountId = terms.toAccountId();
        }
        return command;
    }

    private Command send(
        final Command.Kind kind,
        final long accountId,
        final int assetId,
        final long amount,
        final String transferId,
        final String note)
    {
        final MoneyCommand command = new MoneyCommand();
        command.accountId = accountId;
        command.toAccountId = workload.account();
        command.assetId = assetId;
        command.amount = amount;
        command.requestTimeNs = workload.nowNs();
        command.transferId.set(transferId);
        command.note.set(note);
        return workload.command(kind, command);
    }

    private Command decision(final ModelApproval approval)
    {
        final long approvalId = approval.approvalId + (chance.oneIn(12) ? chance.of(-1, 1) : 0);
        if (approval.terms.needsPermit() && isAboutTransfers())
        {
            workload.then(() -> again(approval.terms));
        }
        return workload.command(
            Command.Kind.DECIDE, new Command.Decision(approvalId, !chance.oneIn(6), !chance.oneIn(30)));
    }
}
