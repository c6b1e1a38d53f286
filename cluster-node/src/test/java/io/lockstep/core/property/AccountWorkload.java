package io.lockstep.core.property;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.types.AccountStatus;

import java.util.SplittableRandom;

/** Generates the account, money and fee commands of a {@link Workload}. Allocation-free after construction. */
final class AccountWorkload
{
    private static final int FEE_GROUPS = 3;
    private static final int HOLDS = 256;

    private final MoneyCommand money = new MoneyCommand();
    private final WithdrawalCompletion completion = new WithdrawalCompletion();
    private final AccountUpdate update = new AccountUpdate();
    private final long[] holdAccounts = new long[HOLDS];
    private final long[] holdSequences = new long[HOLDS];
    private final Workload workload;
    private final SplittableRandom random;
    private final int accounts;
    private final int instruments;
    private final int assets;
    private long holdCount;
    private long completedCount;

    AccountWorkload(
        final Workload workload,
        final SplittableRandom random,
        final int accounts,
        final int instruments,
        final int assets)
    {
        this.workload = workload;
        this.random = random;
        this.accounts = accounts;
        this.instruments = instruments;
        this.assets = assets;
    }

    CommandOutcome command(final ExchangeStateMachine machine)
    {
        switch (random.nextInt(28))
        {
            case 0:
            case 1:
            case 2:
                return machine.setFees(
                    workload.edge() ? edgeGroup() : random.nextInt(FEE_GROUPS + 1),
                    workload.edge() ? random.nextInt() : random.nextInt(instruments + 1),
                    workload.edge() ? (int)workload.edgeValue() : random.nextInt(4_000) - 1_000,
                    workload.edge() ? (int)workload.edgeValue() : random.nextInt(4_000));

            case 3:
            case 4:
            case 5:
                return machine.updateAccount(update());

            case 6:
            case 7:
                return machine.holdWithdrawal(hold());

            case 8:
            case 9:
            case 10:
            case 11:
                return machine.completeWithdrawal(completion());

            case 12:
            case 13:
            case 14:
            case 15:
                return machine.transfer(money());

            case 16:
            case 17:
            case 18:
                return machine.adjustBalance(money());

            case 19:
            case 20:
            case 21:
            case 22:
                return machine.withdraw(money());

            default:
                return machine.deposit(money());
        }
    }

    private MoneyCommand money()
    {
        money.accountId = workload.account();
        money.toAccountId = workload.account();
        money.assetId = workload.edge() ? random.nextInt() : 1 + random.nextInt(assets);
        money.amount = workload.edge() ? workload.edgeValue() : random.nextLong(1, 100_000);
        money.requestTimeNs =
            workload.edge() ? workload.edgeValue() : workload.nowNs() - random.nextLong(1_000_000_000L);
        workload.id(
            money.transferId, random.nextInt(10) == 0 ? random.nextLong(workload.sequence()) : workload.sequence());
        workload.id(money.note, 1);
        if (random.nextInt(4) == 0)
        {
            money.amount = -money.amount;
        }
        return money;
    }

    private MoneyCommand hold()
    {
        money();
        money.amount = Math.abs(money.amount);
        workload.id(money.transferId, workload.sequence());
        holdAccounts[(int)(holdCount % HOLDS)] = money.accountId;
        holdSequences[(int)(holdCount % HOLDS)] = workload.sequence();
        holdCount++;
        return money;
    }

    /** The oldest that was not completed, as a rule, so that few stay pending; else one of those held lately. */
    private WithdrawalCompletion completion()
    {
        final boolean isNext = completedCount < holdCount && random.nextInt(4) > 0;
        final long chosen = isNext ? completedCount++ : Math.max(0, holdCount - 1 - random.nextInt(HOLDS));
        completion.accountId = !isNext && workload.edge() ? workload.account() : holdAccounts[(int)(chosen % HOLDS)];
        completion.isSettle = random.nextBoolean();
        completion.isSettleKnown = isNext || !workload.edge();
        Workload.nthId(completion.transferId, holdSequences[(int)(chosen % HOLDS)]);
        return completion;
    }

    /** Few, so that a long run knows them all before long. */
    private int edgeGroup()
    {
        return random.nextBoolean() ? Integer.MAX_VALUE : Integer.MIN_VALUE + random.nextInt(2);
    }

    private AccountUpdate update()
    {
        final int what = random.nextInt(8);
        update.hasStatus = what < 5;
        // Those that trade most come back soonest.
        final int status = random.nextInt(5);
        update.accountId = status < 2 ? 100 + random.nextInt(accounts) : workload.account();
        update.status = workload.edge() ? AccountStatus.of(random.nextInt(5)) :
            status > 1 ? AccountStatus.ACTIVE : status > 0 ? AccountStatus.CANCEL_ONLY : AccountStatus.SUSPENDED;
        update.hasFeeGroup = what > 3 && what < 7;
        update.feeGroupId = workload.edge() ? edgeGroup() : random.nextInt(FEE_GROUPS + 1);
        update.isCancelOrders = random.nextInt(4) == 0;
        update.isCancelOrdersKnown = !workload.edge();
        return update;
    }
}
