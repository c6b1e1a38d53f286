package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.types.ClosureReason;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Generates closures, approvals, keys and restarts between the other commands, and chooses the senders. */
final class ControlGenerator
{
    private final Workload workload;
    private final Chance chance;
    private final ReferenceExchange exchange;
    private final ApprovalGenerator approvals;
    private final KeyGenerator keys;
    /** The commands that come next, with their senders. */
    private final Deque<Command> script = new ArrayDeque<>();

    ControlGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
        this.exchange = workload.exchange;
        this.approvals = new ApprovalGenerator(workload);
        this.keys = new KeyGenerator(workload);
    }

    /** A command that comes between two of the workload's, or null. */
    Command next(final Sender sender)
    {
        if (!script.isEmpty())
        {
            return script.poll();
        }
        final boolean isClosed = exchange.closure.isClosed();
        if (chance.oneIn(isClosed ? 70 : 200))
        {
            return workload.command(Command.Kind.RESTART, "");
        }
        if (exchange.limits.featureLevel >= 8 && chance.oneIn(100))
        {
            return workload.command(Command.Kind.CLOSE_SESSION, sender.sessionId());
        }
        if (exchange.limits.featureLevel >= 8 && chance.oneIn(isClosed ? 6 : 20))
        {
            return site();
        }
        if (chance.oneIn(isClosed ? 12 : 50))
        {
            return closure();
        }
        if (isClosed && chance.oneIn(3))
        {
            return whileClosed();
        }
        return chance.oneIn(3) ? approvals.next() : chance.oneIn(4) ? keys.next(sender) : null;
    }

    Sender sender()
    {
        if (!script.isEmpty())
        {
            return script.peek().sender();
        }
        if (exchange.limits.featureLevel >= 8 && chance.oneIn(5))
        {
            return Sender.PREPARER;
        }
        return chance.oneIn(2) ? Sender.key(keys.name()) : chance.of(Sender.OPERATOR, Sender.CORRECTOR, Sender.CASHIER);
    }

    private Command site()
    {
        final List<ModelMoney.Remembered> holds = exchange.site.holds();
        final ModelMoney.Remembered hold = holds.isEmpty() || chance.oneIn(6) ? null : chance.of(holds);
        return switch (chance.below(exchange.closure.isClosed() ? 10 : 5))
        {
            case 0 -> workload.command(Command.Kind.CONFIRM, null == hold ? Command.Hold.ALL :
                new Command.Hold(chance.oneIn(4) ? workload.account() : hold.accountId, hold.transferId));
            case 1 -> chance.oneIn(6) ? inheritHold() : workload.cashier().complete();
            case 2, 3 -> workload.command(Command.Kind.FENCE, chance.oneIn(2));
            case 4, 5 -> workload.command(Command.Kind.CLAIM, exchange.site.tokenDigest + chance.of(0, 0, 0, 1));
            case 6 -> workload.command(Command.Kind.UNLOCK_KEYS, "");
            default -> workload.command(Command.Kind.BEGIN_EPOCH, (long)chance.below(9));
        };
    }

    private Command inheritHold()
    {
        script.add(workload.command(Command.Kind.CLOSE, new Command.NewClosure(ClosureReason.RESTORE, 0))
            .from(Sender.PREPARER));
        script.add(workload.command(Command.Kind.BEGIN_EPOCH, 1L));
        script.add(workload.command(Command.Kind.CLAIM, chance.of(1L, 1L, 1L, 2L)));
        script.add(workload.cashier().money(Command.Kind.DEPOSIT).from(Sender.key(keys.name())));
        script.add(workload.command(chance.of(Command.Kind.UNLOCK_KEYS, Command.Kind.TICK), ""));
        script.add(workload.command(Command.Kind.OPEN, ""));
        final Command hold = workload.cashier().money(Command.Kind.HOLD);
        final WithdrawalCompletion release = new WithdrawalCompletion();
        release.accountId = ((MoneyCommand)hold.content()).accountId;
        release.transferId.set(((MoneyCommand)hold.content()).transferId);
        release.isSettleKnown = true;
        script.add(workload.command(Command.Kind.COMPLETE, release));
        return hold;
    }

    private Command closure()
    {
        if (chance.percent(exchange.closure.isClosed() ? 60 : 15))
        {
            return workload.command(Command.Kind.OPEN, "");
        }
        final ClosureReason reason = chance.oneIn(4) ? chance.orNull(ClosureReason.NONE, ClosureReason.SUPERSEDED) :
            chance.of(ClosureReason.OPERATOR, ClosureReason.RESTORE, ClosureReason.RESTORE);
        return workload.command(Command.Kind.CLOSE, new Command.NewClosure(reason, idFloor()));
    }

    private long idFloor()
    {
        if (chance.oneIn(8))
        {
            return ModelClosure.MAX_ID_FLOOR + chance.of(1L, 1L, 0L, -1L - ModelClosure.MAX_ID_FLOOR);
        }
        final long nextId = chance.of(exchange.orders.nextOrderId, exchange.orders.nextTradeId);
        return chance.oneIn(2) ? 0 : Math.min(ModelClosure.MAX_ID_FLOOR, nextId + chance.of(-1L, 0L, 1L, 1_000_000L));
    }

    /** The commands that a closure concerns, and that a workload seldom has. */
    private Command whileClosed()
    {
        return switch (chance.below(8))
        {
            case 0 -> workload.command(Command.Kind.ACCOUNT, new Command.NewAccount(chance.between(500, 520), 0));
            case 1 -> workload.move();
            case 2 -> workload.administration().next();
            case 3 -> workload.cashier().complete();
            case 4 -> workload.cashier().outOf(chance.of(List.copyOf(exchange.catalog.accounts.keySet())));
            default -> workload.cashier().money(chance.of(
                Command.Kind.DEPOSIT, Command.Kind.WITHDRAW, Command.Kind.TRANSFER, Command.Kind.HOLD,
                Command.Kind.ADJUST));
        };
    }
}
