package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;

import java.util.List;

/** Generates money commands. */
final class MoneyGenerator
{
    private static final long DAYS_7_NS = 604_800_000_000_000L;

    private final Workload workload;
    private final Chance chance;

    MoneyGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        final int kind = chance.below(100);
        if (kind < 10)
        {
            return withAKnownId();
        }
        if (kind < 25)
        {
            return money(Command.Kind.DEPOSIT);
        }
        if (kind < 40)
        {
            return money(Command.Kind.WITHDRAW);
        }
        if (kind < 55)
        {
            return money(Command.Kind.TRANSFER);
        }
        if (kind < 70)
        {
            return money(Command.Kind.HOLD);
        }
        if (kind < 80)
        {
            return money(Command.Kind.ADJUST);
        }
        if (kind < 97)
        {
            return complete();
        }
        sevenDays();
        return money(Command.Kind.HOLD);
    }

    /** Money that is to leave an account. */
    Command outOf(final long accountId)
    {
        final Command command = money(chance.of(Command.Kind.WITHDRAW, Command.Kind.TRANSFER, Command.Kind.HOLD));
        ((MoneyCommand)command.content()).accountId = accountId;
        return command;
    }

    /** What was sent before as something else. */
    private Command withAKnownId()
    {
        final Command command = money(chance.of(
            Command.Kind.DEPOSIT, Command.Kind.WITHDRAW, Command.Kind.TRANSFER, Command.Kind.HOLD,
            Command.Kind.ADJUST));
        final List<ModelMoney.Remembered> known = List.copyOf(workload.exchange.money.memory.values());
        if (!known.isEmpty())
        {
            final ModelMoney.Remembered other = chance.of(known);
            ((MoneyCommand)command.content()).accountId = other.accountId;
            ((MoneyCommand)command.content()).transferId.set(other.transferId);
        }
        return command;
    }

    Command money(final Command.Kind kind)
    {
        final MoneyCommand command = new MoneyCommand();
        command.accountId = chance.oneIn(25) ? 1 : workload.account();
        command.toAccountId = chance.oneIn(30) ? 1 : workload.account();
        command.assetId = workload.ids.asset(1 + chance.below(WorkloadSetUp.ASSETS));
        command.amount = amount(command, kind);
        command.requestTimeNs = workload.nowNs() - chance.between(0, 1_000_000_000L);
        command.transferId.set(workload.newId());
        command.note.set(chance.oneIn(30) ? "" : "ticket-" + chance.below(9));
        if (chance.oneIn(3))
        {
            workload.mutations.spoil(command, Command.Kind.ADJUST == kind);
        }
        return workload.command(kind, command);
    }

    private long amount(final MoneyCommand command, final Command.Kind kind)
    {
        final long available = workload.exchange.ledger.available(command.accountId, command.assetId);
        final long little = Math.max(1, available / 50);
        if (chance.oneIn(15))
        {
            return chance.of(available, available + 1, Math.max(1, available - 1));
        }
        final long amount = chance.between(1, little + 1_000);
        return Command.Kind.ADJUST == kind && chance.oneIn(2) ? -amount : amount;
    }

    Command complete()
    {
        final List<ModelMoney.Remembered> withdrawals = workload.exchange.money.memory.values().stream()
            .filter(known -> known.isTwoPhase && (known.isPending || chance.oneIn(4))).toList();
        final WithdrawalCompletion command = new WithdrawalCompletion();
        command.isSettle = chance.oneIn(2);
        command.isSettleKnown = !chance.oneIn(40);
        final List<ModelMoney.Remembered> any = withdrawals.isEmpty() || chance.oneIn(12) ?
            List.copyOf(workload.exchange.money.memory.values()) : withdrawals;
        command.accountId = workload.account();
        if (!any.isEmpty())
        {
            final ModelMoney.Remembered known = chance.of(any);
            command.accountId = chance.oneIn(20) ? chance.of(workload.account(), 0L, 99L) : known.accountId;
            command.transferId.set(chance.oneIn(40) ? "" : known.transferId);
        }
        return workload.command(Command.Kind.COMPLETE, command);
    }

    /** What is remembered for seven days, on both sides of the last nanosecond of them. */
    private void sevenDays()
    {
        workload.then(() ->
        {
            final Command first =
                money(chance.of(Command.Kind.DEPOSIT, Command.Kind.HOLD, Command.Kind.TRANSFER, Command.Kind.ADJUST));
            final long fromNs = workload.nowNs();
            final long laterNs = fromNs + DAYS_7_NS + chance.of(-1L, 0L, 1L, 59_999_999_999L, 60_000_000_000L);
            if (chance.oneIn(3))
            {
                ((MoneyCommand)first.content()).requestTimeNs =
                    fromNs + chance.of(0L, 60_000_000_000L, 30_000_000_000L);
            }
            if (workload.exchange.limits.featureLevel >= 9 && !chance.oneIn(4))
            {
                // Without this tick the seven days are a leap.
                workload.then(() ->
                {
                    workload.jumpTo(fromNs + DAYS_7_NS / 2);
                    return workload.tick();
                });
            }
            workload.then(() ->
            {
                workload.jumpTo(laterNs);
                return workload.command(first.kind(), first.content());
            });
            workload.then(() ->
            {
                final MoneyCommand late = Mutations.copy((MoneyCommand)first.content());
                late.requestTimeNs = workload.nowNs();
                return workload.command(first.kind(), late);
            });
            workload.then(this::complete);
            return first;
        });
    }
}
